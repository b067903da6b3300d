// The Play page. Embeds, lessons and Compare reuse its headline, playback and fault controls.
import { appStarted, openApp, waitInPage } from "../support/app.mjs";
import { reload } from "../support/navigation.mjs";
import { expect } from "../support/test.mjs";
import { Stage } from "./stage.mjs";
import { Timeline } from "./timeline.mjs";

const byRole = (role) => (root, name) => root.getByRole(role, { name, exact: true });
const [button, dialog, group, region, select] = ["button", "dialog", "group", "region", "combobox"].map(byRole);

export class PlayPage {
  /** `root` is a frame or a locator, for controls that are inside one. */
  constructor(page, root = page) {
    this.page = page;
    this.root = root;
    this.stage = new Stage(root);
    this.timeline = new Timeline(root);
    this.html = root.locator("html");
    this.main = root.getByRole("main");

    // Header
    this.header = root.locator(".site-header");
    this.navigation = root.getByRole("navigation", { name: "Main navigation" });
    this.toolsButton = button(this.header, "Tools");
    this.shareButton = button(this.header, "Share");
    this.menuButton = button(this.header, "Menu");
    /** Whichever menu is open. */
    this.menu = root.locator(".menu");
    this.menuItems = this.menu.locator(".menu-item:visible");
    this.closeSheetButton = button(this.menu, "Close");
    this.themeButton = root.getByRole("button", { name: /^Theme: / });
    this.loadError = root.locator(".load-error");

    // Headline and notices
    /** The pickers, the headline and the hint. */
    this.story = root.locator(".story");
    this.headline = root.locator(".headline");
    this.title = this.headline.locator("h1");
    this.explanation = root.locator(".headline-why");
    this.warningBadge = root.locator(".warning-badge");
    this.whyButton = button(this.headline, "Details");
    this.failoverRows = root.getByRole("list", { name: "The failover, step by step" }).getByRole("listitem");
    this.stallRows = root.getByRole("list", { name: "The stall, step by step" }).getByRole("listitem");
    this.answerRows = root.getByRole("list", { name: "The action, step by step" }).getByRole("listitem");
    this.earlier = region(root, "Earlier actions");
    this.earlierLines = this.earlier.locator("li > button:visible");
    this.writeStatus = root.locator(".headline-writes");
    this.allRowsButton = button(this.headline, "All steps");
    this.phases = root.getByRole("list", { name: "Where the time went" }).getByRole("listitem");
    this.timeoutButton = button(this.story.locator(".pickers"), "Timeout");
    this.timeoutSlider = root.getByRole("slider", { name: "Failure detection timeout" });
    this.hint = root.locator(".hint-card");
    this.hideHintButton = button(this.hint, "Hide the hints");
    /** The highlighted button that suggests what to try next. */
    this.suggestedAction = root.locator(".primary:visible");
    this.notice = root.locator(".notice");
    this.announcements = root.locator("#spoken");
    this.alarms = root.locator("#alarms");
    this.glossaryNote = root.locator(".word-note");

    // Playback. The play button is the same element whether it reads Play or Pause.
    this.playButton = button(root, /^(Play|Pause)$/).first();
    this.previousChangeButton = button(root, "Previous change");
    this.nextChangeButton = button(root, "Next change");
    this.speed = select(root, "Speed");
    this.clockButton = button(root, /^Simulated time/);
    this.clock = root.locator(".clock b");
    this.slowMotion = root.locator(".slow-motion");
    this.fastForward = root.locator(".fast-forward");
    this.seekProgress = root.getByRole("progressbar", { name: "Simulating…" });
    this.cancelSeekButton = button(root.locator(".work-progress"), "Cancel");

    // Above the message diagram
    this.stepBackButton = button(root, "Step back one event");
    this.stepButton = button(root, "Step forward one event");
    this.startButton = button(root, "Go to the start");
    this.liveButton = button(root, "Jump to live");
    this.previousMilestoneButton = button(root, "Previous milestone");
    this.nextMilestoneButton = button(root, "Next milestone");
    this.milestoneType = select(root, "Milestone type");

    // The action bar, and the menus of nodes and links
    this.actionBar = group(root, "Faults and actions");
    this.writeButtons = button(this.actionBar, /^Write/);
    this.crashButton = button(this.actionBar, /^Crash /);
    this.pauseNodeButton = button(this.actionBar, /^Pause /);
    this.resumeButton = button(this.actionBar, /^Resume /);
    this.partitionButton = button(this.actionBar, "Partition");
    this.cutButton = button(this.actionBar, "Cut");
    this.healButton = button(this.actionBar, "Heal");
    this.moreButton = button(this.actionBar, "More");
    this.contextMenu = group(root, /^Actions for /);

    // The pickers, and the fields in their menus
    this.algorithmPicker = button(root, /^Algorithm: /);
    this.clusterPicker = button(root.locator(".pickers"), /^\d+ (nodes?|regions)$/);
    this.algorithms = root.locator("[data-algorithm]");
    this.timing = select(root, /^Timing/);
    this.scenario = select(root, /^Scenario/);
    this.seed = root.getByRole("textbox", { name: "Seed" });
    this.nextSeedButton = button(root, "Start a new run with the current seed +1");

    // Dialogs
    this.openDialog = root.locator("dialog[open]");
    this.advancedDialog = dialog(root, "Advanced settings");
    this.settingFilter = this.advancedDialog.getByRole("searchbox");
    this.settingSliders = this.advancedDialog.getByRole("slider");
    this.timingWarning = this.advancedDialog.getByRole("status").filter({ hasText: /^Warning:/ });
    this.workload = select(this.advancedDialog, /^Workload/);
    this.duelDialog = dialog(root, "Stage a duel");
    this.proposalValues = this.openDialog.getByRole("textbox", { name: "Value" });
    this.networkDialog = dialog(root, "Links");
    this.linkChoice = this.networkDialog.getByRole("combobox");
    this.linkState = this.networkDialog.getByRole("status");
    this.shortcutsDialog = dialog(root, "Keyboard shortcuts");
    this.letterShortcutsSwitch = root.getByRole("switch", { name: "Enable single-letter shortcuts" });
    this.eventLogSearch = root.getByLabel("Search the events");
    this.eventLogRows = root.locator(".log-row");
    this.eventLogEvents = this.eventLogRows.locator(".ev");
    this.eventLogWhyButtons = button(this.eventLogRows, /^Why\?/);

    // The side panel
    this.tabs = group(root, "Side panel").getByRole("button");
    /** The tab whose page is in the side panel. Log switches the board and has no page. */
    this.openTab = group(root, "Side panel")
      .getByRole("button", { expanded: true })
      .and(root.locator("[aria-controls=side-panel]"));
    this.sidePanel = root.locator("#side-panel");
    this.tabContent = this.sidePanel.locator(".panel-content");
    this.eventsPanel = region(root, "Events");
    this.recentEvents = root.locator(".recent-events .ev");
    this.explainEventButton = button(this.eventsPanel, /^Explain/);
    this.inspector = region(root, "Selection");
    this.inspectorBadge = this.inspector.locator(".chip");
    this.deselectButton = button(this.inspector, "Deselect");
    this.whyLeaderButton = button(this.inspector, /^Why is(n't)? it the leader\?$/);
    this.whySentButton = button(this.inspector, /^Why sent\?/);
    this.whyPropertyButtons = button(region(root, "Safety properties"), /^Why\?/);
    this.violatedProperties = root.locator(".property-list .broken");
    this.unguaranteedProperties = root.locator(".property-list .no");
    this.nodeTable = region(root, "Node table");
    this.nodeTableRows = this.nodeTable.locator("tbody tr");

    // The explanation panel
    this.whyPanel = root.locator(".why-panel:not(.tale)");
    this.whyQuestion = this.whyPanel.getByRole("heading", { level: 2 });
    this.whySummary = this.whyPanel.locator(".why-summary");
    this.whyRuleToggles = this.whyPanel.locator("summary:visible");
    this.whyChain = this.whyPanel.getByRole("list");
    this.whySteps = this.whyPanel.locator("button.why-step");
    this.whyStepTimes = this.whySteps.locator(".ev-at");
    this.whyRules = this.whyPanel.locator(".why-rule");
    this.relatedQuestions = group(this.whyPanel, "Related questions").getByRole("button");
    this.replayWithAllRulesButton = button(this.whyPanel, "Replay with all rules enabled");
    this.closeWhyButton = button(this.whyPanel, "Close the explanation");

    // Presentation mode
    this.presentation = root.locator(".projecting");
    this.subtitle = root.locator('[data-panel="subtitle"]');
    this.pointerRing = root.locator(".pointer-ring");
  }

  navLink = (name) => this.navigation.getByRole("link", { name, exact: true });
  /** An item of whichever menu is open. */
  menuItem = (name) => this.menu.getByRole("button", { name }).or(this.menu.getByRole("link", { name }));
  dialogButton = (name) => button(this.openDialog, name);
  /** Takes an algorithm's ID, such as "raft". */
  algorithm = (id) => this.root.locator(`[data-algorithm="${id}"]`);
  scenariosIn = (name) => this.scenario.locator(`optgroup[label="${name}"] option`);
  /** The inputs of an advanced setting. Takes the setting's ID, such as "pre_vote". */
  setting = (id) => this.advancedDialog.locator(`[data-setting="${id}"]`).locator("input,select");
  linkAction = (name) => this.networkDialog.getByRole("button", { name });
  tab = (name) => button(group(this.root, "Side panel"), name);
  closePanelButton = (name) => button(this.root, `Close the ${name} panel`);
  nodeTableButton = (name) => button(this.nodeTable, name);
  glossaryTerm = (name) => button(this.headline, name);

  /** Opens a route. The default is a paused Raft run in which N1 leads. See `openApp` for the options. */
  open(route = "#/play/raft?t=900", options = {}) {
    return openApp(this.page, route, options);
  }

  async reload() {
    await reload(this.page);
    await appStarted(this.page);
  }

  async press(...keys) {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  async builtInAlgorithmIds() {
    await this.algorithmPicker.click();
    await this.algorithms.first().waitFor();
    const ids = await this.algorithms.evaluateAll((buttons) => buttons.map((button) => button.dataset.algorithm));
    await this.press("Escape");
    return ids.filter((id) => id !== "custom" && id !== "single-decree");
  }

  /** The simulated time in milliseconds. */
  async time() {
    return Number((await this.withTimeline(() => this.clock.textContent())).replace(/\D/g, ""));
  }

  /** A retrying assertion on the simulated time: `await play.expectTime().toBe(250)`. */
  expectTime(message = "simulated time in ms") {
    return expect.poll(() => this.time(), { message });
  }

  seek(ms) {
    return this.withTimeline(async () => {
      await this.clockButton.click();
      await this.root.getByLabel("Time to jump to, in milliseconds").fill(String(ms));
      await this.press("Enter");
    });
  }

  /** Starts playback unless it is running. `speed` is a label of the Speed list, such as "1/2", without the multiplication sign. */
  async play(speed) {
    if (speed) await this.withTimeline(() => this.speed.selectOption({ label: `${speed}×` }));
    if ((await this.playButton.getAttribute("aria-label")) === "Play") await this.playButton.click();
  }

  async pause() {
    if ((await this.playButton.getAttribute("aria-label")) === "Pause") await this.playButton.click();
    await this.expectPaused();
  }

  expectPaused = () => expect(this.playButton).toHaveAccessibleName("Play");
  expectPlaying = () => expect(this.playButton).toHaveAccessibleName("Pause");
  expectLeader = () =>
    expect(this.title).toHaveText(/^N\d+ (is the leader|took over|leads again|was established as leader)/);
  /** Checks the most recent action, as the Undo item in More describes it. */
  expectLastAction = (pattern) => expect(this.actionBar).toHaveAttribute("data-last-action", pattern);
  expectNoActions = () => this.expectLastAction("");

  /** Crashes the leader with the mouse. No other node may be selected. */
  async crashLeader() {
    await this.expectLeader();
    await this.crashButton.click();
  }

  /** Crashes a node with the keyboard. The node stays selected. */
  async crashNode(number) {
    await this.press(String(number), "k");
    await expect(this.stage.node(number).and(this.stage.crashedNodes)).toBeAttached();
  }

  /** Crashes the leader and counts the animation frames until the stage shows it, up to 10. */
  framesToShowCrash() {
    return this.crashButton.evaluate(async (button) => {
      button.click();
      let frames = 0;
      for (; frames < 10 && !document.querySelector(".stage .st-down"); frames += 1)
        await new Promise(requestAnimationFrame);
      return frames;
    });
  }

  /** Steps forward until an uncovered message is in flight, and returns its position. */
  async stepToMessage() {
    for (let steps = 0; steps < 80; steps += 1) {
      await waitInPage(this.page);
      const point = await this.stage.freeMessagePoint();
      if (point) return point;
      await this.press("ArrowRight");
    }
    throw new Error("No message appeared in 80 steps");
  }

  chooseFromMenu = (name) => this.#choose(this.menuButton, name);
  chooseFromMore = (name) => this.#choose(this.moreButton, name);
  chooseTool = (name) => this.#choose(this.toolsButton, name);
  chooseNodeCount = (count) => this.#choose(this.clusterPicker, `${count} nodes`);
  undo = () => this.chooseFromMore(/^Undo/);
  redo = () => this.chooseFromMore("Redo");
  reset = () => this.chooseFromMore("Start the run again");

  async #choose(opener, name) {
    await opener.click();
    await this.revealMenuItem(name);
    await this.menuItem(name).click();
  }

  /** Opens the submenu of the open menu that has this item, if it is in one. */
  async revealMenuItem(name) {
    await this.menu.waitFor();
    if (await this.menuItem(name).count()) return;
    const item = this.root.getByRole("button", { name, includeHidden: true });
    await this.menu.locator(".submenu").filter({ has: item }).locator("summary").click();
  }

  /** Takes an algorithm's ID, such as "raft". */
  async chooseAlgorithm(id) {
    await this.algorithmPicker.click();
    await this.algorithm(id).click();
  }

  /** Takes a built-in scenario's ID, or "" for none. */
  async chooseScenario(id) {
    await this.algorithmPicker.click();
    await this.scenario.selectOption(id);
  }

  /** Whether the page has the phone layout, in which More has the timeline, the cluster's settings and the tabs. */
  isPhone = () => this.root.locator(".play > .site-header > nav:not(:visible)").count().then(Boolean);

  /** Opens the menu with the cluster's size and layout. */
  async openClusterMenu() {
    if (await this.isPhone()) return this.chooseFromMore(/^\d+ (nodes?|regions)$/);
    await this.clusterPicker.click();
  }

  /** Runs `use` with the timeline in view. */
  async withTimeline(use) {
    if (!(await this.isPhone()) || (await this.speed.isVisible())) return use();
    await this.moreButton.click();
    const result = await use();
    await this.closeSheetButton.click();
    return result;
  }

  /** Opens a tab of the side panel, unless it is open. */
  async showTab(name) {
    if (await this.isPhone()) {
      await this.moreButton.click();
      const isOpen = (await this.menuItem(name).first().getAttribute("aria-pressed")) === "true";
      return (isOpen ? this.closeSheetButton : this.menuItem(name).first()).click();
    }
    if ((await this.tab(name).getAttribute("aria-expanded")) !== "true") await this.tab(name).click();
    await expect(this.tab(name)).toHaveAttribute("aria-expanded", "true");
  }

  /** Separates the leader and one follower from the other nodes. */
  async partitionLeaderIntoMinority() {
    await this.partitionButton.click();
    await this.stage.nodeDrawings.locator("[data-slot][aria-pressed=false]:not([aria-label*=crashed])").first().click();
    await this.cutButton.click();
  }
}

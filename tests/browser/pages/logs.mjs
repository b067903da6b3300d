// The Logs page.
import { expect } from "../support/test.mjs";
import { PlayPage } from "./play.mjs";

export class LogsPage {
  constructor(page) {
    this.page = page;
    // The German tests use these four, so they don't depend on an English name.
    this.pasteField = page.locator(".logs-paste").getByRole("textbox");
    this.analyze = page.locator("[data-act=ReadLines]");
    this.error = page.getByRole("main").getByRole("alert");
    this.report = page.locator(".logs-story");

    this.fileInput = page.locator("input[type=file][multiple]");
    this.folderInput = page.locator("input[webkitdirectory]");
    this.showExample = this.button("Show an example");
    this.reading = page.getByRole("status").getByText(/^Reading /);
    this.addLogs = this.button("Add more logs");
    this.backToReport = this.button("Back to the report");
    this.openOtherLogs = this.button("Open other logs").first();
    this.inputSummary = page.locator(".logs-what");

    this.stage = page.getByRole("region", { name: "Cluster state at the selected time" });
    this.headline = this.stage.getByRole("heading", { level: 1 });
    this.headlineDetails = this.stage.locator(".headline-why");
    this.unreachableLabel = this.stage.locator(".scene").getByText("unreachable", { exact: true });
    this.pausedBadge = this.stage.locator(".st-badge");
    this.why = this.stage.getByRole("button", { name: "Why?" });
    this.play = this.button("Play");
    this.previousEvent = this.button("Previous change");
    this.clock = page.getByRole("region", { name: "Playback controls" }).getByRole("status");
    this.timeline = page.getByRole("slider", { name: "Selected time" });
    this.legend = page.getByRole("list", { name: "Legend" });

    this.panel = page.locator(".panel-content");
    this.diagnosis = page.getByRole("region", { name: "Diagnosis" });
    this.cause = this.diagnosis.locator(".logs-cause");
    this.causeLead = this.cause.getByRole("strong");
    this.checks = this.diagnosis.locator("ul:not([data-panel]) > li");
    this.nearbyWarnings = page.locator('[data-panel="nearby-warnings"] > li');
    this.simulateCause = this.diagnosis.getByRole("link", { name: "Simulate a similar incident" });
    this.citations = page.locator(".logs-cited");
    this.contextLines = page.locator(".logs-context");
    this.totals = page.locator(".logs-sum");
    this.group = page.getByRole("combobox", { name: "Report on" });
    this.violation = page.getByRole("region", { name: "Safety properties" }).locator(".broken");
    this.copyReport = this.button(/^(Copy report|Copied)$/);
    this.exportSvg = this.button("Export SVG");
    this.exportTrace = this.button("Export trace");
    this.simulate = this.button("Simulate 1,000 runs");
    this.simulatedOutcomes = page.locator(".logs-runs");
    this.continueInSimulator = this.button("Continue in the simulator");

    this.search = page.getByRole("searchbox", { name: "Search the events" });
    this.eventList = this.panel.locator(".log-list");
    this.events = this.eventList.locator(".ev");
    this.currentEvent = this.events.and(page.locator("[aria-current]"));
    this.explanation = page.getByRole("dialog", { name: /^Why/ });
    this.explanationTitle = this.explanation.getByRole("heading", { level: 2 });
    this.explanationSteps = this.explanation.locator(".why-step");
  }

  button(name) {
    return this.page.getByRole("button", { name, exact: true });
  }

  showTab = (name) => new PlayPage(this.page).showTab(name);

  event(text) {
    return this.events.filter({ hasText: text });
  }

  citation(index) {
    const root = this.citations.nth(index);
    return {
      toggle: root.locator("summary"),
      firstLine: root.locator("code").first(),
      citedNumbers: root.locator(".logs-quote mark"),
      /** Each shown line as [number, text]. */
      lines: () =>
        root
          .locator(".logs-passage p")
          .evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent))),
    };
  }

  async submit(text) {
    await this.pasteField.fill(text);
    await this.analyze.click();
  }

  /** Submits `text` and waits for the report. */
  async paste(text) {
    await this.submit(text);
    await expect(this.report).toBeVisible();
  }

  /** `files` maps file names to their contents. */
  openFiles(files) {
    const toFile = ([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
    return this.fileInput.setInputFiles(Object.entries(files).map(toFile));
  }

  /** `files` maps file names to their contents. */
  dropFiles(files) {
    return this.page.evaluate((files) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
      document.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    }, files);
  }

  /** A script can't put a folder in a DataTransfer, so this uses the DevTools protocol. */
  async dropFolder(path) {
    const devtools = await this.page.context().newCDPSession(this.page);
    const data = { items: [], files: [path], dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"])
      await devtools.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
  }

  expectMembers(count) {
    return expect(this.inputSummary).toContainText(`, ${count} known member`);
  }
}

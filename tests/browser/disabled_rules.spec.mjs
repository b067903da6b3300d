// Disabling an algorithm's rules, and searching for a run that shows why a rule is needed.
import { clippedControls } from "./pages/control_layout.mjs";
import { CounterexamplePanel } from "./pages/counterexample.mjs";
import { Embed } from "./pages/embed.mjs";
import { PlayPage } from "./pages/play.mjs";
import { PseudocodePanel } from "./pages/pseudocode.mjs";
import { RulesDialog, SearchDialog } from "./pages/rules.mjs";
import { playUntil } from "./support/playback.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function open(page, route) {
  const play = new PlayPage(page);
  await play.open(route, { firstVisit: true });
  return { play, rules: new RulesDialog(page), counterexample: new CounterexamplePanel(page) };
}

test("a disabled rule can be undone, survives a reload and is named in an embed", async ({ page }) => {
  const { play, rules } = await open(page);
  const warning = "You disabled a rule, so servers vote without checking the candidate's log";
  await rules.disable("no_log_check");
  await expect(rules.disabledRules).toContainText("without checking the candidate's log");
  await expect(rules.definitionLink).toHaveAttribute("href", /rules\.html#r-5$/);
  await expectAccessible(page, { within: RulesDialog.SELECTOR });
  await play.press("Escape");
  await expect(play.headline).toContainText(warning);
  await expect(page).toHaveURL(/\?s=/);
  await play.reload();
  await expect(play.headline).toContainText(warning);

  const [run] = /s=[^&]+/.exec(page.url());
  await play.press("Control+z");
  await expect(play.headline).not.toContainText("disabled");
  await expect(page).not.toHaveURL((url) => url.hash.includes(run));
  await play.reload();
  await play.redo();
  await expect(play.headline).toContainText(warning);

  await page.goto(`./#/embed/raft?${run}&caption=Mine`);
  await expect(new Embed(page).title).toHaveText(
    "Mine (one rule disabled, so servers vote without checking the candidate's log)",
  );
});

test("the explanation of a violation can replay the run with all rules enabled", async ({ page }) => {
  const { play, rules } = await open(page, "#/play/raft?scenario=raft-members-2015&t=8000");
  await expect(play.headline).toContainText("violated");
  await play.press("q");
  await expect(play.whyQuestion).toHaveText(/^Why was “.+” violated\?$/);
  await play.replayWithAllRulesButton.click();
  await expect(play.headline).not.toContainText("violated");
  await rules.open();
  await expect(rules.rules.first()).toBeVisible();
  await expect(rules.disabledRules).toHaveCount(0);
});

test("another algorithm lists its own rules and their purposes", async ({ page }) => {
  const { rules } = await open(page, "#/play/ring?t=1s");
  await rules.disable("no_skipping");
  await expect(rules.rules).toHaveCount(3);
  await expect(rules.rules.last()).toContainText("The node with the highest ID wins");
  await rules.otherRulesToggle.click();
  await expect(rules.rules).toHaveCount(6);

  await test.step("the other rules are expanded while one of them is disabled", async () => {
    await rules.ruleSwitch("no_end").click();
    await page.keyboard.press("Escape");
    await rules.open();
    await expect(rules.disabledRules).toHaveCount(2);
  });
});

test("a suggested rule plays past its violation to two leaders", async ({ page }) => {
  const { play, rules, counterexample } = await open(page, "#/play/raft?t=1s");
  await rules.open();
  await expect(rules.rules).toHaveCount(3);
  await rules.playButton("forget_vote").click();
  await expect(counterexample.steps.filter({ hasText: "N2 restarts and has forgotten its vote" })).toHaveCount(1);
  await expect(counterexample.reachedOutcome).toHaveCount(0);
  await playUntil(page, () => expect(counterexample.reachedOutcome).toBeInViewport());
  await expect(counterexample.outcome).toContainText("N1 and N3 are acting as leader at the same time, in term 1.");
  await expect(play.stage.leader).toHaveCount(2);
  await play.expectTime().toBe(270);
});

test("a search finds a counterexample that can be stepped through and survives a reload", async ({ page }) => {
  test.slow();
  const { play, rules, counterexample } = await open(page);
  const search = new SearchDialog(page);
  await rules.disable("plurality");
  await play.press("Escape");
  await search.open();
  await search.search.click();
  await expect(counterexample.title).toHaveText("Two leaders elected in one term", { timeout: 100_000 });
  await expect(counterexample.cause).toContainText("Require votes from a majority of all servers");
  await expect(counterexample.turningPoint).toHaveText(/was (still avoidable until|unavoidable from the start)/);
  await expectAccessible(page, { within: CounterexamplePanel.SELECTOR });
  await playUntil(page, () => expect(counterexample.reachedOutcome).toBeVisible());
  const steps = await counterexample.steps.count();
  for (let step = 0; step < steps; step += 1) await counterexample.nextStep.click();
  await expect(play.headline).toContainText("violated");
  await expect(counterexample.outcome).toContainText("Election Safety violated");

  await expect(page).toHaveURL(/\?s=/);
  await play.reload();
  await expect(play.headline).toContainText("One rule is disabled");
  await expect(counterexample.title).toHaveText("Two leaders elected in one term");
  await expect(counterexample.steps).toHaveCount(steps);
  await counterexample.close.click();
  await expect(counterexample.root).toHaveCount(0);
});

test("a search rejects an unknown goal, takes a choice of faults and can be stopped", async ({ page }) => {
  await open(page);
  const search = new SearchDialog(page);
  await search.open();
  await search.goal.selectOption("Custom goal…");
  await search.customGoal.fill("two kings");
  await search.search.click();
  await expect(search.status).toContainText('unknown goal "two kings"');
  await search.goal.selectOption("Safety violation");
  await search.faultsToggle.click();
  await search.faults.first().click();
  await expect(search.faultsToggle).toHaveText("Faults to inject: custom");
  await search.search.click();
  await search.stop.click();
  await expect(search.search).toBeVisible();

  await page.reload();
  await search.open();
  await expect(search.faultsToggle).toHaveText("Faults to inject: custom");
  await search.goal.selectOption("Custom goal…");
  await expect(search.customGoal).toHaveValue("two kings");
});

test("the pseudocode and a counterexample share the side panel and clip no controls", async ({ page }) => {
  const { play, counterexample } = await open(page);
  const pseudocode = new PseudocodePanel(page);
  await play.showTab("Pseudocode");
  await pseudocode.ruleSwitch("no_log_check").click();
  await pseudocode.findCounterexample.click();
  await expect(counterexample.root).toBeVisible();
  await expect(play.openTab).toHaveText("Result");
  await expect(pseudocode.root).toBeHidden();
  await expect.poll(() => clippedControls(page)).toEqual([]);
  await play.showTab("Pseudocode");
  await expect(pseudocode.root).toBeVisible();
  await expect(counterexample.root).toBeHidden();
  await expect.poll(() => clippedControls(page)).toEqual([]);
  await play.showTab("Result");
  await expect(counterexample.root).toBeVisible();
});

// Counterexamples play from their cause to their outcome.
import { ComparePage } from "./pages/compare.mjs";
import { controlsCoveredBy } from "./pages/control_layout.mjs";
import { CounterexamplePanel } from "./pages/counterexample.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { reload } from "./support/navigation.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function openCounterexample(page, algorithm, rule) {
  await openApp(page, `#/play/${algorithm}?t=0`, { firstVisit: true });
  const panel = new CounterexamplePanel(page);
  await panel.findWithout(rule);
  await expect(panel.title).toBeVisible();
  await expect(panel.reachedOutcome).toHaveCount(0);
  await playUntil(page, () => expect(panel.reachedOutcome).toBeVisible());
  return { panel, play: new PlayPage(page) };
}

test("a counterexample shows the logs, and where the rule would have applied", async ({ page }) => {
  const { panel, play } = await openCounterexample(page, "raft", "no_log_check");
  await expect(play.headline).toContainText("Leader Completeness violated");
  await expect(panel.title).toHaveText("Loss of a committed entry");
  await expect(panel.property).toHaveText("Violated property: Leader Completeness");
  await expect(play.stage.board).toHaveAccessibleName(/known to be committed/);
  await expect(panel.cause).toContainText(/N2 .*N3.*would have applied here: Vote only for an up-to-date log/);
  await expectAccessible(page, { within: CounterexamplePanel.SELECTOR });
  await panel.cause.getByRole("button").click();
  await expect(play.headline).not.toContainText("violated");
  await expect(page).toHaveURL(/\?s=/);
});

test("a replay continues past an earlier violation, and so does the comparison with the rule", async ({ page }) => {
  const { panel, play } = await openCounterexample(page, "paxos", "promises_forgotten");
  await expect(play.headline).toContainText("Agreement violated");
  await checkScreens(page, {
    viewports: ["embed", "phone", "projector", "desktop"],
    axe: false,
    check: () => expect.poll(() => controlsCoveredBy(panel.root)).toEqual([]),
  });
  await panel.replay.click();
  await expect(panel.reachedOutcome).toHaveCount(0);
  await playUntil(page, () => expect(panel.reachedOutcome).toBeVisible());
  await expect(play.headline).toContainText("Agreement violated");

  await reload(page);
  await panel.compare.click();
  const { left, right, ruleEffect } = new ComparePage(page);
  await playUntil(page, () => expect(left.headline).toContainText("Agreement violated"));
  await expect(ruleEffect).toHaveText(/diverge at 250 ms.*The violation doesn't happen/);
  await expect(left.ruleLabel).toHaveText("Rule disabled");
  await expect(right.ruleLabel).toHaveText("Rule enabled");
  await expect(right.headline).not.toContainText("violated");
});

// A first visit shows the stage and one suggestion. Panels and menus open on request.
import { visibleControls } from "./pages/measurements.mjs";
import { PlayPage } from "./pages/play.mjs";
import { presetStorage } from "./support/navigation.mjs";
import { checkScreens, expectAccessible, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function firstVisit(page) {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  return play;
}

test("the first screen says what the app is, suggests one action and has at most 26 controls", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("", { firstVisit: true });
  await play.expectLeader();
  await play.pause();
  const check = async () => {
    await expect(play.hint).toContainText(/Five servers must agree on one leader\. Click the leader and crash it/);
    await expect(play.hint).toBeInViewport({ ratio: 0.99 });
    await expect(play.suggestedAction).toHaveText(["Crash the leader"]);
    const controls = await visibleControls(page);
    expect(controls).toContain("More");
    expect(controls.length, controls.join(", ")).toBeLessThanOrEqual(26);
  };
  await checkScreens(page, { viewports: ["desktop", "phone"], check });
});

test("a first visit has no open panels and suggests crashing the leader, which can be undone", async ({ page }) => {
  const play = await firstVisit(page);
  const check = async () => {
    await expect(play.sidePanel).toBeHidden();
    await expect(play.timeline.slider).toHaveCount(0);
    await expect(play.suggestedAction).toHaveAccessibleName(/^Crash/);
  };
  // The smallest window has no room for the hint.
  await checkScreens(page, { viewports: ["desktop", "projector", "phone", "embed"], axe: false, check });

  for (const viewport of ["narrowEmbed", "embed", "phone", "desktop"]) {
    await test.step(`undo, ${viewport}`, async () => {
      await showOn(page, viewport);
      await play.crashLeader();
      await expect(play.stage.crashedNodes).toHaveCount(1);
      await play.undo();
      await expect(play.stage.crashedNodes).toHaveCount(0);
    });
  }
});

test("no fault is suggested during an election", async ({ page }) => {
  const play = await firstVisit(page);
  await expect(play.suggestedAction).toHaveCount(1);
  await play.chooseFromMore("Split the vote");
  await expect.poll(() => play.stage.candidates.count()).toBeGreaterThan(1);
  await expect(play.suggestedAction).toHaveText(["Continue"]);
});

test("the side panel and the message diagram stay open until they are closed, even across a reload", async ({
  page,
}) => {
  const play = await firstVisit(page);
  await play.showTab("Inspect");
  await expect(play.eventsPanel).toBeVisible();
  await play.chooseFromMore("Show the message diagram");
  await expect(play.menu).toHaveCount(0);
  await expect(play.moreButton).toBeFocused();

  await play.reload();
  await expect(play.eventsPanel).toBeVisible();
  await expect(play.timeline.canvas).toBeVisible();
  await play.closePanelButton("Inspect").click();
  await expect(play.sidePanel).toBeHidden();
  await play.chooseFromMore("Hide the message diagram");
  await expect(play.timeline.slider).toHaveCount(0);

  await play.reload();
  await expect(play.timeline.overview).toBeVisible();
  await expect(play.sidePanel).toBeHidden();
  await expect(play.timeline.slider).toHaveCount(0);
  await play.press("a");
  await expect(play.openTab).toHaveText("Inspect");
});

test("the panels that an earlier release stored open Inspect and the message diagram", async ({ page }) => {
  await presetStorage(page, { "conclave.panels": "events node promises logs messages setup" });
  const play = await firstVisit(page);
  await expect(play.openTab).toHaveText("Inspect");
  await expect(play.eventsPanel).toBeVisible();
  await expect(play.stage.board).toContainText("N1");
  await expect(play.timeline.canvas).toBeVisible();
});

test("the main menu works with the keyboard", async ({ page }) => {
  const play = await firstVisit(page);
  await play.menuButton.press("Enter");
  await expect(play.menu).toBeVisible();
  await expectAccessible(page);
  const item = play.menuItem("Presentation mode");
  await expect(async () => {
    await play.press("ArrowDown");
    expect(await item.evaluate((button) => button === document.activeElement)).toBe(true);
  }).toPass({ intervals: [0], timeout: 30_000 });
  await play.press("Enter");
  await expect(play.presentation).toBeVisible();
  await play.press("j");
  await play.chooseFromMenu("Keyboard shortcuts");
  await expect(play.shortcutsDialog).toBeVisible();
});

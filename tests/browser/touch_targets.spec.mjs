// The controls on a phone are large enough to tap.
import { smallTouchTargets } from "./pages/measurements.mjs";
import { PlayPage } from "./pages/play.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test.describe("on a phone", () => {
  test.use({ viewport: VIEWPORTS.phone, hasTouch: true });

  async function tapLargeTarget(locator) {
    await expect(locator).toBeVisible();
    const { width, height } = await locator.boundingBox();
    expect(Math.min(width, height), "size of the touch target").toBeGreaterThanOrEqual(43.9);
    await locator.tap();
  }

  test("taps crash a node and cut a link, but don't move a slider", async ({ page }) => {
    const play = new PlayPage(page);
    await play.open();
    await play.stage.node(2).tap();
    await tapLargeTarget(play.menuItem("Crash"));
    await expect(play.stage.crashedNodes).toHaveCount(1);
    await play.expectLastAction(/crashed N2/);

    const { x, y } = await play.stage.freeLinkPoint();
    await page.touchscreen.tap(x, y);
    await tapLargeTarget(play.menuItem("Cut both ways"));
    await play.expectLastAction(/cut the link/);

    // Users touch a slider's track when they scroll past it.
    await play.press("u");
    const slider = play.settingSliders.first();
    await slider.scrollIntoViewIfNeeded();
    const [value, track] = [await slider.inputValue(), await slider.boundingBox()];
    await page.touchscreen.tap(track.x + track.width * 0.9, track.y + track.height / 2);
    await expect(slider).toHaveValue(value);
    await play.press("Escape");

    await play.chooseFromMore("Timeout");
    const timeout = await play.timeoutSlider.inputValue();
    await play.timeoutSlider.tap({ position: { x: 20, y: 20 } });
    await expect(play.timeoutSlider, "the Timeout sheet's track takes taps").not.toHaveValue(timeout);
    await play.closeSheetButton.tap();
    await play.pause();

    await tapLargeTarget(play.playButton);
    await play.expectPlaying();
  });

  test("the header stays in reach while a sheet is open, and Android's Back closes the sheet", async ({ page }) => {
    // The gesture asks the latest watcher to close.
    await page.addInitScript(() => {
      window.CloseWatcher = class extends window.CloseWatcher {
        constructor() {
          super();
          window.latestWatcher = this;
        }
      };
    });
    const play = new PlayPage(page);
    await play.open(undefined, { firstVisit: true });
    await play.algorithmPicker.tap();
    await play.menuButton.tap();
    await expect(play.menu).toHaveAccessibleName("Menu");
    await play.menuButton.tap();
    await expect(play.menu).toBeHidden();

    await play.moreButton.tap();
    await expect(play.menu).toBeVisible();
    await page.evaluate(() => window.latestWatcher.requestClose());
    await expect(play.menu).toBeHidden();

    await play.chooseFromMore("Timeout");
    await play.shareButton.tap();
    await expect(play.openDialog).toBeVisible();
    await expect(play.menu).toHaveCount(0);
  });

  test("a tap on a lesson's arrow reveals the last option", async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await new PlayPage(page).open("#/learn/what-a-leader-is-for/4", { firstVisit: true });
    const lastOption = page.locator(".quiz-choice").last();
    await expect(lastOption).toBeVisible();
    await expect(lastOption).not.toBeInViewport({ ratio: 1 });
    const card = await page.locator(".learn-text").boundingBox();
    await page.touchscreen.tap(card.x + card.width - 14, card.y + card.height - 16);
    await expect(lastOption).toBeInViewport({ ratio: 1 });
  });

  test("every menu and panel opens within two taps, and has touch-friendly controls", async ({ page }) => {
    const play = new PlayPage(page);
    await play.open(undefined, { firstVisit: true });
    const expectLargeTargets = (message) => expect.poll(() => smallTouchTargets(page), { message }).toEqual([]);
    for (const opener of [play.algorithmPicker, play.menuButton, play.moreButton]) {
      await opener.tap();
      await expect(play.menu).toBeVisible();
      await expect(play.menu.locator(".submenu")).toHaveCount(0);
      await expectLargeTargets(await opener.textContent());
      await expectAccessible(page);
      await play.press("Escape");
      await expect(opener).toBeFocused();
    }
    for (const [item, menu] of Object.entries({ "5 nodes": "Cluster", Timeout: "Timeout", Legend: "Legend" })) {
      await play.moreButton.tap();
      await play.menuItem(item).tap();
      await expect(play.menu).toHaveAccessibleName(menu);
      await expectLargeTargets(menu);
      await play.closeSheetButton.tap();
      await expect(play.moreButton).toBeFocused();
    }
    for (const name of ["Fencing", "Inspect"]) {
      await play.showTab(name);
      await expect(play.tabContent).toContainText(/\w/);
      await expect(play.tabContent).toBeFocused();
      await expectLargeTargets(name);
    }
    await play.nodeTableButton("N2").tap();
    await expect(play.deselectButton).toBeVisible();
    await expectLargeTargets("N2 selected");
    await play.crashButton.tap();
    await play.expectLastAction(/crashed N2/);
    await play.moreButton.tap();
    await play.revealMenuItem("Links");
    await tapLargeTarget(play.menuItem("Links"));
    await expect(play.linkChoice.getByRole("option")).toHaveCount(10);
  });
});

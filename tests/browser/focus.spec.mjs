// When the focused element disappears, the focus moves to a nearby one.
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const containsFocus = (locator) => locator.evaluate((element) => element.contains(document.activeElement));

/** Presses a button with the keyboard, and waits until another element has the focus. */
async function expectFocusToMoveOn(button) {
  const pressed = await button.elementHandle();
  await button.press("Enter");
  await button.page().waitForFunction((pressed) => ![pressed, document.body].includes(document.activeElement), pressed);
}

test("the focus survives hiding the hint and the message diagram", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await expectFocusToMoveOn(play.hideHintButton);
  expect(await containsFocus(play.story)).toBe(true);
  await expectFocusToMoveOn(play.timeline.hideDiagramButton);
  expect(await containsFocus(play.timeline.bar)).toBe(true);
});

test("the focus survives selecting, deselecting and closing panels", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?scene=raft-stale-leader&t=1600");
  await play.nodeTableButton("N2").press("Enter");
  await expect(play.nodeTableButton("N2")).toBeFocused();
  await expectFocusToMoveOn(play.deselectButton);
  await expectFocusToMoveOn(play.closePanelButton("Inspect"));
  await expect(play.tab("Inspect")).toBeFocused();
});

test("a node's menu reports its state, fits a phone, and lets Tab continue from the node", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize(VIEWPORTS.phone);
  await play.open();
  const node = play.stage.node(3);
  await node.press("Enter");
  await expect(node).toHaveAttribute("aria-expanded", "true");
  await expect(play.menuItems.first()).toBeFocused();
  await expect(play.contextMenu).toBeInViewport({ ratio: 0.999 });
  await play.press("Tab");
  await expect(play.contextMenu).toHaveCount(0);
  await expect(node).toHaveAttribute("aria-expanded", "false");
  expect(await containsFocus(play.header)).toBe(false);
  expect(await page.evaluate(() => document.activeElement === document.body)).toBe(false);
});

test("Space presses the focused button on a page without a run", async ({ page }) => {
  const { html, menuButton, themeButton } = new PlayPage(page);
  await openApp(page, "#/learn");
  await menuButton.focus();
  await page.keyboard.press("Space");
  await themeButton.focus();
  await page.keyboard.press("Space");
  await page.keyboard.press("Space");
  await expect(html).toHaveAttribute("data-theme", "dark");
});

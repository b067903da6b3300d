// The focus is never lost: when what had it goes, something near has it.
import assert from "node:assert/strict";
import { test } from "./harness.mjs";
import { leads } from "./leader.mjs";


/** Presses it by keyboard, and waits until something else has the focus. */
async function press(page, selector) {
  const button = page.locator(selector).locator("visible=true").first();
  await button.focus();
  const pressed = await button.elementHandle();
  await page.keyboard.press("Enter");
  await page.waitForFunction((pressed) => ![pressed, document.body].includes(document.activeElement), pressed);
}

test("the focus outlives the hint, the way back to now, and the offer of work", { calm: true, seconds: 60 }, async ({ page }) => {
  await leads(page);
  await press(page, '[data-act="Hint"]');
  assert.ok(await page.evaluate(() => document.querySelector(".headline").contains(document.activeElement)), "it stays near");
  await page.keyboard.press("Space");
  await page.keyboard.press("Home");
  await press(page, '[data-act="Live"]');
  await page.keyboard.press("k");
  await page.keyboard.press("Space");
  await press(page, ".work-offers .btn");
});

test("the focus outlives what is put away, let go of and healed", { at: "#/play/raft?scene=raft-stale-leader&t=1600" }, async ({ page }) => {
  await press(page, ".part-tag");
  await press(page, '[data-pick="N2"]');
  await press(page, ".selected .push");
  await press(page, '[data-panel="events"] .put-away');
  await page.keyboard.press("v");
  await press(page, ".table-close");
});

test("the menu of a node says that it is open, stays in the window however long it is, and Tab goes on from its node", { viewport: "phone" }, async ({ page }) => {
  await leads(page);
  const node = page.locator('[data-slot="2"]');
  await node.focus();
  await page.keyboard.press("Enter");
  await page.locator(".menu").waitFor();
  assert.equal(await node.getAttribute("aria-expanded"), "true");
  await page.locator(".menu button").last().click();
  await page.waitForFunction(() => {
    const menu = document.querySelector(".menu");
    const { top, bottom } = menu.getBoundingClientRect();
    return menu.contains(document.activeElement) && menu.childElementCount > 6 && top >= 0 && bottom <= innerHeight;
  });
  await page.keyboard.press("Tab");
  await page.locator(".menu").waitFor({ state: "detached" });
  assert.equal(await node.getAttribute("aria-expanded"), "false");
  assert.ok(await page.evaluate(() => !document.querySelector("header").contains(document.activeElement) && document.activeElement !== document.body));
});

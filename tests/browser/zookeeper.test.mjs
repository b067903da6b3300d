// The recipe and Zab on the stage: the queue, the ensemble's box, votes below their servers.
import assert from "node:assert/strict";
import { expectAccessible, test, testLooks } from "./harness.mjs";

const queue = (page) => page.locator(".queue").getAttribute("aria-label");

test("the queue of znodes says who watches whom", { at: "#/play/zookeeper" }, async ({ page }) => {
  await page.waitForFunction(() => document.querySelectorAll(".queue .zn").length >= 3);
  await page.waitForFunction(() => document.querySelectorAll(".queue .watch").length >= 2);
  const words = await queue(page);
  assert.match(words, /^Queue: N\d owns znode 0; N\d owns znode 1 and watches N\d's znode/);
  assert.equal(await page.locator(".queue .zn.first").count(), 1);
});

test("the ensemble opens to its three servers and closes again, by keyboard", { at: "#/play/zookeeper" }, async ({ page }) => {
  await page.waitForSelector(".node.pip");
  assert.equal(await page.locator(".node.server.pip").count(), 3);
  assert.match(await page.locator(".ensemble-line").innerText(), /3 of 3 up/);
  const button = page.locator(".ensemble-open");
  assert.match(await button.getAttribute("title"), /modeled as an outage/);
  await button.focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.querySelectorAll(".node.server:not(.pip)").length === 3);
  assert.equal(await button.getAttribute("aria-expanded"), "true");
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.querySelectorAll(".node.server.pip").length === 3);
});

testLooks("the recipe is accessible and fits", { at: "#/play/zookeeper" }, async ({ page }) => {
  await page.waitForFunction(() => document.querySelectorAll(".queue .zn").length >= 3);
  await expectAccessible(page, { within: ".stage" });
  const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(over <= 0, `the page is ${over} px too wide`);
});

for (const [family, says] of [["lease", /^Lease: held by N\d\. History: acquired 1×, written \d+×\.$/], ["appointed", /^Controller: leader N1, epoch 1\. ISR: N1 N2 N3 N4 N5\.$/]])
  testLooks(`the box of ${family} says what its service has on record`, { at: `#/play/${family}?t=3000`, viewports: ["desktop", "phone", "embed"] }, async ({ page }) => {
    await page.waitForFunction(() => document.querySelectorAll(".queue .record").length > 4);
    assert.match(await queue(page), says);
    const clear = await page.evaluate(() => {
      const box = document.querySelector("rect.ensemble").getBoundingClientRect();
      const { x, y, width, height } = document.querySelector(".node.server").getBoundingClientRect();
      const [across, down] = [x + width / 2, y + height / 2];
      const isBeside = (it) => it.right < across - 13 || it.left > across + 13 || it.top > down + 13;
      const words = [...document.querySelectorAll(".queue .record")].map((it) => it.getBoundingClientRect());
      return words.every((it) => it.left > box.left && it.right < box.right && it.top > box.top && it.bottom < box.bottom && isBeside(it));
    });
    assert.ok(clear, "the words lie in the box and beside the server");
  });

test("families without a service name no queue", { at: "#/play/raft?t=1000" }, async ({ page }) => {
  await page.locator(".node").first().waitFor();
  assert.equal(await page.locator(".queue:not([aria-hidden=true])").count(), 0);
});

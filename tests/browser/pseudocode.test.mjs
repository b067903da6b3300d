// The live pseudocode panel on the Play page, in lessons, in exercises and in embeds.
import assert from "node:assert/strict";
import { becomes, expectAccessible, test } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const row = (page, text) => page.locator(".code-lines li", { hasText: text }).first();
const line = (page, text) => row(page, text).locator(".code-line");
const status = (page) => page.locator(".pseudocode-status").textContent();
const LOG_CHECK = "the candidate's log is behind mine";
const OUTDATED_CANDIDATE = "raft?scene=raft-log-check&t=0";

async function open(page) {
  await act(page, "Pseudocode").click();
  await page.locator(".code-lines").waitFor();
}

test("Pseudocode: a line runs to its next execution and shows the deciding values", { calm: true, at: `#/play/${OUTDATED_CANDIDATE}` }, async ({ page, requests }) => {
  assert.ok(!requests.some((url) => /pseudocode.*\.(ftl|wasm)/.test(url)), "the panel loads on demand");
  await open(page);
  await act(page, "PseudocodeNode").selectOption("N1");
  await line(page, LOG_CHECK).press("Enter");
  await page.locator(".decided", { hasText: "lastLogTerm 1 = 1, lastLogIndex 1 < 2: reject" }).waitFor();
  assert.match(await status(page), /^N1 made its last decision/);
  await expectAccessible(page, { within: ".pseudocode" });
  await page.keyboard.press("ArrowLeft");
  await becomes(() => page.locator(".decided").count(), 0);
  await act(page, "ClosePseudocode").click();
  await page.locator(".pseudocode").waitFor({ state: "detached" });
});

test("Pseudocode: a line that doesn't run leaves the run where it is", { calm: true, at: "#/play/bully?t=2s" }, async ({ page }) => {
  await open(page);
  const clock = () => page.locator(".clock").first().textContent();
  const before = await clock();
  await line(page, "start the election again").click();
  assert.match(await page.locator(".not-found").textContent(), /^No node runs line \d+ in the next/);
  assert.equal(await clock(), before);
});

test("Pseudocode: a switch disables a rule and enables it again", { calm: true, at: `#/play/${OUTDATED_CANDIDATE}` }, async ({ page }) => {
  await open(page);
  const decoration = () => row(page, LOG_CHECK).locator(".code-text").evaluate((text) => getComputedStyle(text).textDecorationLine);
  await page.locator('[data-switch="no_log_check"]').click();
  await becomes(decoration, "line-through");
  await line(page, "become leader").click();
  await page.locator(".decided", { hasText: "N5 leads term 7" }).waitFor();
  await page.locator('[data-switch="no_log_check"]').click();
  await becomes(decoration, "none");
});

test("Pseudocode: a locked embed shows the listing without switches", { at: `#/embed/${OUTDATED_CANDIDATE}&show=code&lock=1`, viewport: "embed" }, async ({ page }) => {
  await line(page, LOG_CHECK).click();
  await page.locator(".decided", { hasText: ": reject" }).waitFor();
  assert.equal(await page.locator(".code-switch").count(), 0);
});

test("Pseudocode: a lesson switches to free play, and an exercise has no switches", { calm: true, at: "#/learn/raft-election/1" }, async ({ page }) => {
  await open(page);
  await line(page, "become leader").click();
  await page.locator(".learn.free").waitFor();
  await page.evaluate(() => (location.hash = "#/learn/exercises"));
  await page.locator(".pseudocode").waitFor({ state: "detached" });
  await page.locator('.learn-text a[href^="#/learn/exercise"]:not([href*="new"])').first().click();
  await page.locator(".code-lines").waitFor();
  assert.equal(await page.locator(".code-switch").count(), 0);
});

for (const viewport of ["desktop", "phone", "embed"])
  test(`Pseudocode: the panel covers no controls (${viewport})`, {
    at: "#/play/raft?t=2s",
    viewport,
    before: (page) => page.addInitScript(() => location.protocol !== "about:" && (localStorage["conclave.panels"] = "code")),
  }, async ({ page }) => {
    await page.locator(".code-lines").waitFor();
    const covered = () => {
      const panel = document.querySelector(".pseudocode").getBoundingClientRect();
      const overlaps = (box) => box.right > panel.left + 1 && box.bottom > panel.top + 1;
      const controls = [...document.querySelectorAll(".play :is(button,select,a)")].filter((control) => control.checkVisibility({ visibilityProperty: true }));
      return controls.filter((control) => overlaps(control.getBoundingClientRect())).map((control) => control.textContent);
    };
    await becomes(() => page.evaluate(covered), []);
  });

test("Pseudocode: the Share dialog adds it to an embed", { calm: true, at: "#/play/raft?t=2s" }, async ({ page }) => {
  await act(page, "Share").click();
  await page.getByRole("tab", { name: "Embed" }).click();
  await act(page, "ShowCode").check();
  await page.frameLocator(".share-preview iframe").locator(".code-lines").waitFor();
  assert.match(await page.locator(".dialog[open] textarea:visible").inputValue(), /show=store(,|%2C)say(,|%2C)code/);
});

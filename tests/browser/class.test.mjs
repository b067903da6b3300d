// Exercises that judge themselves, made by a teacher and handed in as links; the trainer; incidents; worksheets.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expectAccessible, test } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const reached = (page) => page.locator('.goal li[data-state="Reached"]').first().waitFor({ timeout: 40_000 });

test("Class: an exercise is solved by its solution, and the answer is a link", { at: "#/learn/exercises/two-leaders", seconds: 90 }, async ({ page }) => {
  await page.locator('.goal li[data-state="Open"]').waitFor();
  assert.match(await page.locator(".allowed").textContent(), /isolate nodes \(once\)/);
  await act(page, "Solution").click();
  await reached(page);
  assert.match(await page.locator(".feedback").textContent(), /This is the reference solution/);
  assert.match(await page.locator(".pager-count").textContent(), /^1 fault$/);
  await act(page, "Begin").click();
  await page.locator('.goal li[data-state="Open"]').waitFor();
});

test("Class: every exercise opens, with its task, its goal and a run", { at: "#/learn/exercises", seconds: 180 }, async ({ page }) => {
  await page.locator(".exercise-cards a").first().waitFor();
  const cards = await page.locator(".exercise-cards a").evaluateAll((links) => links.map((link) => [link.hash, link.querySelector("b").textContent]));
  assert.ok(cards.length >= 20);
  for (const [address, title] of cards) {
    await page.evaluate((hash) => (location.hash = hash), address);
    await page.locator(".exercise h1").filter({ hasText: title }).waitFor();
    await page.locator(".goal li").first().waitFor();
    await page.locator(".learn-stage [data-slot]").first().waitFor();
    assert.ok((await page.locator(".exercise .question").textContent()).length > 20, title);
    assert.equal(await page.locator('.exercise [role="alert"]').count(), 0, title);
  }
});

test("Class: an exercise is solved by hand", { at: "#/learn/exercises/two-leaders", seconds: 90 }, async ({ page }) => {
  await page.locator(".learn-line", { hasText: / of \d votes/ }).waitFor({ timeout: 40_000 });
  await page.keyboard.press("c");
  await reached(page);
  await page.locator(".feedback", { hasText: "You used 1 fault, which matches par" }).waitFor();
  assert.match(await page.locator(".pager-count").textContent(), /^1 fault$/);
});

test("Class: a teacher makes an exercise of the run in Play", { at: "#/play/raft?n=5&seed=3&t=2s", seconds: 90 }, async ({ page }) => {
  await page.keyboard.press("c");
  await page.locator(".headline h1", { hasText: "No node hears from" }).waitFor();
  await act(page, "Share").click();
  await page.locator('dialog a[href*="exercises/new"]').click();
  await page.locator(".made .point", { hasText: "Two nodes act as leader" }).waitFor({ timeout: 60_000 });
});

test("Class: a fault that is not allowed is told at once", { at: "#/learn/exercises/two-leaders", seconds: 60 }, async ({ page }) => {
  await page.locator(".goal li").first().waitFor();
  await page.locator(".learn-line", { hasText: / of \d votes/ }).waitFor({ timeout: 40_000 });
  await page.keyboard.press("k");
  await page.locator(".feedback", { hasText: `the action “crash nodes”, which isn't allowed` }).waitFor();
});

test("Class: a teacher makes an exercise from a run and hands it out", { at: "#/learn/exercises", seconds: 90 }, async ({ page }) => {
  const made = JSON.parse(readFileSync("assets/exercises/two-leaders.en.json", "utf8"));
  await page.locator(".from-link input").fill(JSON.stringify({ ...made.base, interventions: made.solution }));
  await act(page, "Make").click();
  await page.locator(".made .point", { hasText: "Two nodes act as leader" }).waitFor();
  await page.locator('.made input[type="text"]').fill("For class 4b");
  const address = await page.locator(".made .copied textarea").first().inputValue();
  await page.evaluate((hash) => (location.hash = hash), address.slice(address.indexOf("#")));
  await page.locator("h1", { hasText: "For class 4b" }).waitFor();
  assert.equal(await page.locator('[data-act="Solution"]').count(), 0, "the solution was handed out too");
});

test("Class: what was missed is remembered, and can be erased", { at: "#/learn/interview/isr" }, async ({ page }) => {
  await act(page, "Phase").click();
  await act(page, "Phase").click();
  await act(page, "Missed").click();
  await page.evaluate(() => (location.hash = "#/learn/trainer"));
  const row = page.locator(".trainer tbody tr", { hasText: "Interview" });
  assert.match(await row.textContent(), /101$/);
  await page.locator(".trainer", { hasText: "1 more is due later" }).waitFor();
  await act(page, "Erase").click();
  await page.locator('[role="status"]', { hasText: "Progress deleted" }).waitFor();
  assert.match(await row.textContent(), /000$/);
});

test("Class: a worksheet holds its answers back until they are wanted", { at: "#/learn/worksheet/split-brain" }, async ({ page }) => {
  await page.locator(".tasks li").first().waitFor();
  assert.ok(!(await page.locator(".answers").isVisible()));
  await act(page, "Answers").check();
  assert.ok(await page.locator(".answers").isVisible());
});

for (const at of ["#/learn/exercises", "#/learn/exercises/time-outs", "#/learn/trainer", "#/learn/incident/kafka-lost-message", "#/learn/worksheet/zab"]) {
  for (const viewport of ["desktop", "phone"]) {
    test(`Class: ${at} fits and can be used by all, ${viewport}`, { at, viewport }, async ({ page }) => {
      await page.locator(".learn-text h1").waitFor();
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page scrolls sideways");
      await expectAccessible(page);
    });
  }
}

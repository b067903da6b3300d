// Solving an exercise, handing it in, and opening an answer link.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expectAccessible, test } from "./harness.mjs";

const RECORDED = readFileSync("tests/compat/fixtures/expected/answer-links.jsonl", "utf8").trim().split("\n").map((line) => JSON.parse(line));
const recordedLink = (name) => RECORDED.find((entry) => entry.name === name).args[1];
const action = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const open = (page, url) => page.evaluate((hash) => (location.hash = hash), url.slice(url.indexOf("#")));
const savedProgress = (page) => page.evaluate(() => localStorage.getItem("conclave.trainer") ?? "");
const clockMs = async (page) => Number((await page.locator(".learn-time .clock").textContent()).replace(/\D/g, ""));

test("Exercises: solving shows par, an answer link and the next exercise", { at: "#/learn/exercises/no-majority?seed=17", seconds: 90 }, async ({ page }) => {
  const tools = page.locator(".exercise-tools");
  await tools.waitFor();
  assert.deepEqual(await tools.locator(".btn").evaluateAll((buttons) => buttons.map((button) => button.dataset.act)), ["CrashOrRestart", "More", "Undo", "Redo"]);
  assert.doesNotMatch(await page.locator(".learn-text").innerText(), /\b3\b(?<!Hint 3)/, "par gives away the answer");
  for (let crashes = 1; crashes <= 3; crashes++) {
    await page.locator(".exercise-tools .hand-of", { hasText: /^N\d$/ }).waitFor({ timeout: 40_000 });
    await action(page, "CrashOrRestart").click();
    await page.locator(".pager-count", { hasText: `${crashes} fault` }).waitFor();
  }
  const lastCrash = await clockMs(page);
  await page.locator(".verdict-card", { hasText: "You used 3 faults, which matches par" }).waitFor();
  assert.ok((await clockMs(page)) < lastCrash + 10_000, "the verdict waited for the simulated settling time");
  assert.match(await savedProgress(page), /exercise\/no-majority/);
  assert.equal(await action(page, "NextExercise").getAttribute("href"), "#/learn/exercises/bully-takes-over");
  const link = await page.locator(".verdict-card textarea").inputValue();
  assert.match(link, /#\/learn\/exercises\/no-majority\?seed=17&answer=1\./);
  await action(page, "Solution").click();
  await page.locator(".feedback", { hasText: "This is the reference solution. Your own run is kept." }).waitFor();
  await page.getByRole("button", { name: "Back to my run" }).click();
  assert.equal(await page.locator(".verdict-card textarea").inputValue(), link);
  await open(page, link);
  await page.locator('.answer .verdict-card[data-right="true"]', { hasText: "3 faults and seed 17" }).waitFor();
  assert.equal(await page.locator(".answer-actions li").count(), 3);
  assert.equal(await tools.count(), 0);
});

test("Exercises: an answer link shows its verdict and leaves the viewer's progress alone", { at: recordedLink("built-in, solved") }, async ({ page }) => {
  await page.locator('.verdict-card[data-right="true"] h2', { hasText: "Solved" }).waitFor();
  await page.locator("h1", { hasText: "Two leaders with one fault" }).waitFor();
  await expectAccessible(page);
  await open(page, recordedLink("custom, not solved"));
  await page.locator("h1", { hasText: "For class 4b" }).waitFor();
  await page.locator('.verdict-card[data-right="false"]', { hasText: "The run doesn't meet the goal “two nodes act as leader at once”." }).waitFor();
  assert.doesNotMatch(await savedProgress(page), /exercise\//);
});

test("Exercises: a truncated answer link says what is wrong", { at: recordedLink("built-in, solved").slice(0, -9) }, async ({ page }) => {
  await page.locator('.exercise [role="alert"]', { hasText: "may have been truncated" }).waitFor();
  await action(page, "Try").click();
  await page.locator(".exercise-tools").waitFor();
});

test("Exercises: a teacher gets links to hand out and to grade", { at: "#/learn/exercises/two-leaders" }, async ({ page }) => {
  await page.locator(".for-teachers summary").click();
  await page.locator(".assign-seed input").fill("17");
  assert.match(await page.locator(".for-teachers textarea").inputValue(), /#\/learn\/exercises\/two-leaders\?seed=17$/);
  assert.equal(await action(page, "Grade").getAttribute("href"), "#/learn/grade?exercise=two-leaders");
  await open(page, `#/learn/exercises/new?s=${recordedLink("built-in, solved").split("answer=")[1]}`);
  const payload = (await page.locator(".made textarea[readonly]").first().inputValue()).split("own?e=")[1];
  assert.equal(await action(page, "Grade").getAttribute("href"), `#/learn/grade?e=${payload}`);
});

// Getting to the answer: in practice, in lessons, after a mock interview and on the cheat sheet.
import assert from "node:assert/strict";
import { expectAccessible, test } from "./harness.mjs";

const action = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();

/** Picks the first choice, then presses the button `name` before the run can reach the result. */
async function answerAndPress(page, name) {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await action(page, "Answer").waitFor();
  await page.evaluate((act) => {
    document.querySelector('[data-act="Answer"]').click();
    document.querySelector(`[data-act="${act}"]`).click();
  }, name);
}

test("Answers: the main button in practice reveals the result before it moves on", { at: "#/learn/practice", viewport: "phone" }, async ({ page }) => {
  await action(page, "Family").selectOption("lease");
  await page.locator(".caption", { hasText: "Lease:" }).waitFor();
  await answerAndPress(page, "Deal");
  await page.locator(".feedback").waitFor();
  await page.locator(".pager-count", { hasText: "of 1 correct" }).waitFor();
  await action(page, "Deal").click();
  await page.locator(".feedback").waitFor({ state: "detached" });
});

test("Answers: skipping the wait in a lesson shows the verdict", { at: "#/learn/what-a-leader-is-for/1" }, async ({ page }) => {
  await answerAndPress(page, "Next");
  await page.locator(".feedback").waitFor();
  assert.match(page.url(), /what-a-leader-is-for\/1$/);
});

test("Answers: mock interview results link each point to its own card and keep the model answers", { at: "#/learn/interview/mock/fail-over", seconds: 90 }, async ({ page }) => {
  for (let press = 0; press < 11; press += 1) await action(page, "Phase").click();
  const link = (text) => page.locator(".missed li", { hasText: text }).locator("a");
  assert.match(await link("unknown outcome").getAttribute("href"), /five-cut/);
  assert.equal(await link("lagging replicas").count(), 0);
  await page.locator(".mock-answer summary").nth(2).click();
  await page.locator(".aloud p", { hasText: "asynchronous by default" }).waitFor();
  await expectAccessible(page);
});

test("Answers: a phone can skip the cheat sheet's table", { at: "#/learn/sheet", viewport: "phone" }, async ({ page }) => {
  await page.locator(".trade").waitFor();
  await page.locator(".facts").waitFor();
  await action(page, "SkipTable").click();
  await page.waitForFunction(() => document.querySelector(".facts h2").getBoundingClientRect().top < 200);
});

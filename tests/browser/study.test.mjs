// The Learn index, course progress, interview study plans, mock interviews and the collapsible stage.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { becomes, expectAccessible, test } from "./harness.mjs";

const action = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const heading = (page, text) => page.locator(".learn-text h1", { hasText: text }).waitFor();
const go = (page, hash) => page.evaluate((fragment) => (location.hash = fragment), hash);
const withStorage = (items) => (page) =>
  page.addInitScript((stored) => {
    if (location.protocol === "about:") return;
    for (const [key, value] of Object.entries(stored)) localStorage[key] ??= value;
  }, items);
const OLD_STORAGE = JSON.parse(readFileSync("tests/compat/fixtures/browser/local-storage.json", "utf8"));

test("Study: a phone shows all three entrances, and Continue follows the course", { at: "#/learn", viewport: "phone", seconds: 90 }, async ({ page }) => {
  for (const name of ["Continue", "Interview", "Teachers"]) {
    const { y, height } = await action(page, name).boundingBox();
    assert.ok(y + height <= 812, `${name} is below the fold`);
  }
  await action(page, "Continue").click();
  await heading(page, "Why a cluster needs a leader");
  await go(page, "#/learn/what-a-leader-is-for/6");
  await page.locator(".lesson-end", { hasText: "1 of 25 lessons finished" }).locator(".primary").click();
  await heading(page, "Heartbeats");
  await go(page, "#/learn/heartbeats/3");
  await page.locator(".step-of", { hasText: "step 3" }).waitFor();
  await go(page, "#/learn");
  await page.reload();
  assert.equal(await action(page, "Continue").getAttribute("href"), "#/learn/heartbeats/3");
  assert.equal(await page.locator(".study-mark.finished").count(), 1);
  await expectAccessible(page);
});

test("Study: progress from before the course is kept", { at: "#/learn", before: withStorage({ ...OLD_STORAGE, "conclave.practice": "3/5" }) }, async ({ page }) => {
  assert.equal(await action(page, "Continue").getAttribute("href"), "#/learn/heartbeats/1");
  await go(page, "#/learn/practice");
  await page.locator(".pager-count", { hasText: "3 of 5 correct" }).waitFor();
  await page.locator('.practice-tabs a[href="#/learn/trainer"]').click();
  await action(page, "Erase").click();
  await page.locator('.practice-tabs a[href="#/learn/practice"]').click();
  await page.locator(".pager-count", { hasText: "No answers yet" }).waitFor();
});

test("Study: the 15-minute plan leads from page to page and keeps its progress", { at: "#/learn/interview", seconds: 90 }, async ({ page }) => {
  await action(page, "Continue").click();
  await heading(page, "How would you elect a leader");
  await action(page, "NextInPlan").click();
  await heading(page, "split brain");
  await page.reload();
  await page.locator(".plan-position", { hasText: "Step 2 of 5" }).click();
  await page.locator(".study-meter", { hasText: "1 of 5 steps finished, 12 min left" }).waitFor();
  await expectAccessible(page);
  await action(page, "Continue").click();
  for (const title of ["split brain", "fencing token", "Raft", "cheat sheet"]) {
    await heading(page, title);
    await action(page, "NextInPlan").click();
  }
  await page.locator(".study-meter", { hasText: "All 5 steps finished" }).waitFor();
  await action(page, "Begin").click();
  await page.locator(".study-meter", { hasText: "0 of 5" }).waitFor();
});

test("Study: a mock interview survives Back and reload", { at: "#/learn/interview/mock/fail-over", seconds: 90 }, async ({ page }) => {
  const checked = () => page.locator(".point input").evaluateAll((boxes) => boxes.map((box) => box.checked));
  await action(page, "Phase").click();
  await page.locator(".countdown").waitFor();
  await action(page, "Phase").click();
  assert.match(await page.locator(".aloud").textContent(), /RPO of zero and an RTO of thirty seconds/);
  await page.locator(".point input").last().check();
  await action(page, "Phase").click();
  await page.reload();
  await page.locator(".prompt", { hasText: "Part 2 of 5" }).locator(".countdown").waitFor();
  await action(page, "Phase").click();
  await page.locator(".point input").first().check();
  await page.locator('.prompt a[href^="#/learn/interview/"]').click();
  await heading(page, "heartbeat interval");
  await page.goBack();
  await becomes(checked, [true, false]);
  await action(page, "Previous").click();
  await becomes(checked, [false, true]);
  await expectAccessible(page);
});

const blockStorage = (page) =>
  page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });

test("Study: a mock interview works when the browser refuses to store it", { at: "#/learn/interview/mock/scheduler", before: blockStorage }, async ({ page }) => {
  await action(page, "Phase").click();
  await page.locator(".countdown").waitFor();
});

test("Study: on a phone the stage starts collapsed, and the rating follows the answer", { at: "#/learn/interview/split-brain", viewport: "phone" }, async ({ page }) => {
  await action(page, "Reveal").click();
  assert.ok(await page.locator(".learn-stage").isHidden());
  const [answer, rating] = await Promise.all([".aloud", ".verdict"].map((selector) => page.locator(selector).boundingBox()));
  assert.ok(rating.y >= answer.y + answer.height);
  await action(page, "ShowStage").click();
  await page.locator(".learn-stage .nd").first().waitFor();
  await expectAccessible(page);
  await action(page, "ToggleStage").click();
  await page.locator(".learn-stage").waitFor({ state: "hidden" });
});

test("Study: the cheat sheet labels its myths and says which store is corrupted", { at: "#/learn/sheet" }, async ({ page }) => {
  assert.match(await page.locator(".trade td", { hasText: "93 of 100" }).first().textContent(), /without fencing/);
  await page.locator(".trade th", { hasText: "Unfenced external store corrupted (partition)" }).waitFor();
  await page.locator(".myths li").first().waitFor();
  for (const line of await page.locator(".myths li").allTextContents()) assert.match(line, /^Myth: .+ Fact: .+/);
});

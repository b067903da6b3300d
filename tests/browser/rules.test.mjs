// Rules taken out: the panel, how a run without one of them is marked and kept, and the search for a run that shows it.
import assert from "node:assert/strict";
import { expectAccessible, started, test } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const marked = (page) => page.locator(".headline", { hasText: "One rule is disabled. Servers vote without checking the candidate's log" }).waitFor();

async function takeOut(page, rule) {
  await act(page, "Menu").click();
  await act(page, "TakeOut").click();
  await page.locator(`[data-rule="${rule}"]`).click();
  await page.locator(".removable .out").waitFor();
}

test("a rule is taken out like any other act, and the run says so wherever it goes", { calm: true, seconds: 120 }, async ({ page, url }) => {
  await takeOut(page, "no_log_check");
  assert.match(await page.locator(".removable .out").textContent(), /without checking the candidate's log/);
  assert.match(await page.locator(".removable .out .src").getAttribute("href"), /rules\.html#r-5$/);
  await expectAccessible(page, { within: ".dialog[open]" });
  await page.keyboard.press("Escape");
  await marked(page);
  await page.waitForFunction(() => location.hash.includes("?s="));
  await page.reload();
  await started(page);
  await marked(page);
  const link = /s=[^&]+/.exec(page.url())[0];
  await page.keyboard.press("Control+z");
  await page.locator(".headline", { hasText: "One rule is disabled" }).waitFor({ state: "detached" });
  // Redo still works after a reload.
  await page.waitForFunction((before) => !location.hash.includes(before), link);
  await page.reload();
  await act(page, "Redo").click();
  await marked(page);
  // A promise that broke for want of a rule: the answer to why plays the run again with it.
  await page.goto(`${url}#/play/raft?scenario=raft-members-2015&t=8000`);
  const broken = page.locator(".headline", { hasText: "violated" });
  await broken.waitFor();
  await page.keyboard.press("q");
  await page.locator(".why-panel h2", { hasText: /^Why was “.+” violated\?$/ }).waitFor();
  await act(page, "WithEveryRule").click();
  await broken.waitFor({ state: "detached" });
  await act(page, "Menu").click();
  await act(page, "TakeOut").click();
  await page.locator(".removable li").first().waitFor();
  assert.equal(await page.locator(".removable .out").count(), 0);
  await page.keyboard.press("Escape");
  // Another page: it is opened anew by itself.
  await page.goto(`${url}#/embed/raft?${link}&caption=Mine`);
  await page.locator(".embed-top h1", { hasText: "Mine (one rule disabled, so servers vote without checking the candidate's log)" }).waitFor();
});

test("every family has its rules, each with what it is for", { at: "#/play/ring", seconds: 60 }, async ({ page }) => {
  await takeOut(page, "no_skipping");
  assert.equal(await page.locator(".removable li").count(), 6);
  assert.match(await page.locator(".removable li").first().textContent(), /The node with the highest ID wins/);
});

test("the lab's workers find a run that shows what a rule is for, and it is told step by step", { calm: true, seconds: 120 }, async ({ page }) => {
  await takeOut(page, "plurality");
  await page.keyboard.press("Escape");
  await act(page, "Menu").click();
  await act(page, "Find").click();
  await act(page, "Search").click();
  const tale = page.locator(".tale");
  await tale.waitFor({ timeout: 100_000 });
  assert.equal(await tale.locator("h2").textContent(), "Two leaders elected in one term");
  assert.match(await tale.locator(".tale-cause").textContent(), /Require votes from a majority of all servers/);
  assert.match(await tale.locator(".tale-turn").textContent(), /was (still avoidable until|unavoidable from the start)/);
  await expectAccessible(page, { within: ".tale" });
  const steps = await tale.locator(".why-step").count();
  for (let step = 0; step < steps; step += 1) await act(page, "NextOfTale").click();
  await page.locator(".headline", { hasText: "violated" }).waitFor();
  assert.match(await tale.locator(".tale-end").textContent(), /Election Safety violated/);
  // It is a run like any other: whoever opens its address has it.
  await page.waitForFunction(() => location.hash.includes("?s="));
  await page.reload();
  await page.locator(".headline", { hasText: "One rule is disabled" }).waitFor();
  // The story goes on, until it is closed.
  await tale.locator("h2", { hasText: "Two leaders elected in one term" }).waitFor();
  assert.equal(await tale.locator(".why-step").count(), steps);
  await act(page, "CloseTale").click();
  await tale.waitFor({ state: "detached" });
});

test("a search can be told what to look for and with what, and be stopped", { calm: true, seconds: 60 }, async ({ page }) => {
  await act(page, "Menu").click();
  await act(page, "Find").click();
  await act(page, "Goal").selectOption({ label: "Custom goal…" });
  await act(page, "OwnGoal").fill("two kings");
  await act(page, "Search").click();
  await page.locator(".search-said", { hasText: 'unknown goal "two kings"' }).waitFor();
  await act(page, "Goal").selectOption({ label: "Safety violation" });
  await page.locator(".search-faults summary").click();
  await page.locator(".search-faults input").first().click();
  await page.locator(".search-faults summary", { hasText: "Faults to inject: custom" }).waitFor();
  await act(page, "Search").click();
  await act(page, "StopSearch").click();
  await act(page, "Search").waitFor();
});

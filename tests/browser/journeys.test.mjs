// The main user journeys. They run on every kind of build (development, Trunk and release), so they must not depend on code
// splitting. They select elements by attribute, class and role, never by text, so they don't depend on wording either.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { becomes, expectAccessible, started, test } from "./harness.mjs";

const action = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const leader = (page) => page.locator(".stage .node:has(.seal) [data-slot]");
const crashedNode = (page) => page.locator(".stage .node:has(.dead) [data-slot]");
const slotOf = (node) => node.getAttribute("data-slot");

async function crashSecondNode(page) {
  await leader(page).waitFor();
  await page.keyboard.press("2");
  await page.keyboard.press("k");
  await crashedNode(page).waitFor();
}

test("Play: crashing the leader causes a failover", { calm: true }, async ({ page }) => {
  const first = await slotOf(leader(page));
  await action(page, "CrashOrRestart").click();
  assert.equal(await slotOf(crashedNode(page)), first);
  assert.notEqual(await slotOf(leader(page)), first);
});

test("Play: every algorithm loads its text and elects a leader", { at: "#/play/raft", seconds: 120 }, async ({ page, url }) => {
  const algorithms = await page.locator("[data-algorithm]").evaluateAll((all) => all.map((button) => button.dataset.algorithm));
  assert.ok(algorithms.length >= 5, `found only ${algorithms}`);
  for (const algorithm of algorithms) {
    await page.goto(`${url}#/play/${algorithm}?t=20s`);
    await page.locator(`[data-algorithm="${algorithm}"][aria-checked="true"]`).waitFor({ state: "attached" });
    await leader(page).first().waitFor();
    const fetched = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.ok(fetched.some((file) => file.endsWith(`/${algorithm}.txt`)), `the ${algorithm} catalog was not fetched`);
  }
});

test("Play: a fault can be undone and redone", { at: "#/play/raft?t=2s" }, async ({ page }) => {
  await crashSecondNode(page);
  await action(page, "Undo").click();
  await crashedNode(page).waitFor({ state: "detached" });
  await action(page, "Redo").click();
  await crashedNode(page).waitFor();
});

test("Play: the explanation panel traces an election to its causes", { at: "#/play/raft?t=2s" }, async ({ page }) => {
  await action(page, "WhyRun").click();
  await page.locator(".why-panel button.why-step").first().waitFor();
});

test("Play: fencing protects the store from a stale leader", { at: "#/play/raft?scenario=raft-minority-writes&t=2300" }, async ({ page }) => {
  await page.locator(".ledger.corrupted").waitFor();
  await action(page, "Replay").click();
  await page.locator('[data-act="Fencing"]:checked').first().waitFor({ state: "attached" });
  await page.locator(".ledger:not(.corrupted)").waitFor();
});

for (const [viewport, theme] of [["desktop", "light"], ["phone", "dark"]]) {
  test(`Play: passes accessibility checks (${viewport}, ${theme})`, { at: "#/play/raft?t=2s", viewport, theme }, async ({ page }) => {
    await leader(page).waitFor();
    await expectAccessible(page);
  });
}

test("Share: a link reproduces the run", { at: "#/play/raft?t=2s" }, async ({ page }) => {
  await crashSecondNode(page);
  const crashed = await slotOf(crashedNode(page));
  await page.keyboard.press("s");
  const link = await page.locator("dialog.share[open] .copied textarea").inputValue();
  await page.goto("about:blank");
  await page.goto(link);
  assert.equal(await slotOf(crashedNode(page)), crashed);
});

test("Share: a run can be exported and imported", { at: "#/play/raft?t=2s" }, async ({ page }) => {
  await crashSecondNode(page);
  await page.keyboard.press("o");
  const [download] = await Promise.all([page.waitForEvent("download"), action(page, "SaveRun").click()]);
  await page.keyboard.press("Escape");
  await page.locator('[data-algorithm="bully"]').click();
  await crashedNode(page).waitFor({ state: "detached" });
  await page.keyboard.press("o");
  const buffer = readFileSync(await download.path());
  await page.locator(".file-input").setInputFiles({ name: download.suggestedFilename(), mimeType: "application/json", buffer });
  await crashedNode(page).waitFor();
});

test("Embed: shows a running cluster", { at: "#/embed/raft?t=2s", viewport: "embed" }, async ({ page }) => {
  await page.locator(".embed").waitFor();
  await leader(page).waitFor();
});

test("Compare: shows two algorithms side by side", { at: "#/compare/raft+bully/minority?t=5000", viewport: "projector" }, async ({ page }) => {
  for (const side of ["left", "right"]) await page.locator(`[data-side="${side}"] .seal`).first().waitFor();
  await page.locator(".measured tbody tr").first().waitFor();
});

test("Learn: a lesson opens from the index and grades a prediction", { at: "#/learn" }, async ({ page }) => {
  await page.locator('.lesson-card[href="#/learn/what-a-leader-is-for/1"]').click();
  await action(page, "Answer").click();
  await page.locator(".feedback").waitFor();
});

test("Learn: the solution of an exercise reaches its goal", { at: "#/learn/exercises/two-leaders" }, async ({ page }) => {
  await page.locator('.goal li[data-state="Open"]').waitFor();
  await action(page, "Solution").click();
  await page.locator('.goal li[data-state="Reached"]').first().waitFor();
});

test("Learn: an interview question reveals its answer", { at: "#/learn/interview/fencing-token" }, async ({ page }) => {
  await leader(page).or(page.locator(".stage .nd")).first().waitFor();
  await page.keyboard.press("Space");
  await page.locator(".countdown").waitFor();
  await page.keyboard.press("Space");
  await page.locator(".points").waitFor();
});

test("Learn: a real system's page lists its defaults", { at: "#/learn/wild/kraft" }, async ({ page }) => {
  await page.locator(".defaults", { hasText: "controller.quorum.fetch.timeout.ms" }).waitFor({ state: "attached" });
});

test("Lab: an experiment runs and fills its table", { at: "#/lab/wide-area?seeds=1..5&table=1" }, async ({ page }) => {
  await page.locator('.lab-progress[data-phase="Done"]').waitFor();
  await becomes(() => page.locator(".lab-table tbody tr").count(), 3);
});

test("Search: finds a counterexample for a disabled rule", { calm: true, seconds: 120 }, async ({ page }) => {
  await action(page, "Menu").click();
  await action(page, "TakeOut").click();
  await page.locator('[data-rule="plurality"]').click();
  await action(page, "FindWithout").click();
  await page.locator(".tale .why-step").first().waitFor({ timeout: 100_000 });
});

test("Logs: imported etcd logs are analyzed", { at: "#/logs" }, async ({ page }) => {
  await action(page, "OpenLogs").waitFor();
  await page.setInputFiles("input[type=file]", ["n1", "n2", "n3"].map((member) => `tests/golden/logs/etcd-majority-lost/${member}.log`));
  await page.locator(".logs-story").waitFor();
  assert.match(await page.locator(".logs-what").textContent(), /3\.4\.23/);
});

test("Rule reference: a disabled rule links to its definition", { calm: true }, async ({ page, url }) => {
  await action(page, "Menu").click();
  await action(page, "TakeOut").click();
  await page.locator('[data-rule="no_log_check"]').click();
  const href = await page.locator(".removable .out a.src").getAttribute("href");
  await page.goto(new URL(href, url).href);
  await page.locator("h3#r-5:target").waitFor();
});

test("Languages: the German site has its own lessons", { at: "#/learn" }, async ({ page, url }) => {
  const firstLesson = () => page.locator(".lesson-card").first().innerText();
  const english = await firstLesson();
  assert.ok((await page.goto(`${url}de/#/learn`)).ok(), "the build has no de/ folder");
  await started(page);
  assert.equal(await page.locator("html").getAttribute("lang"), "de");
  assert.notEqual(await firstLesson(), english);
});

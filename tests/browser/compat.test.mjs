// Links and browser storage saved with release d6b4b17 keep working. See tests/compat/fixtures/README.md.
// These tests check structure, numbers and the user's own text, never the app's wording.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { becomes, passes, started, test } from "./harness.mjs";

const FIXTURES = "tests/compat/fixtures";
const fixture = (name) => JSON.parse(readFileSync(`${FIXTURES}/browser/${name}.json`, "utf8"));
const LINKS = fixture("links");
const LOCAL = fixture("local-storage");
const SESSION = fixture("session-storage");

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const clock = async (page) => Number((await page.locator(".clock b").first().textContent()).replace(/\D/g, ""));
const crashed = (page) => page.locator(".stage .nd.dead").count();
const trainerCounts = (page) => page.locator(".trainer tbody td").allTextContents();
const TRAINER_COUNTS = ["2", "1", "1", "1", "0", "1", "1", "1", "0", "1", "0", "0"];

/** Test options for a browser that has the recorded localStorage. */
const withLocalStorage = (at) => ({
  at,
  calm: true,
  before: (page) =>
    page.addInitScript((items) => {
      if (location.protocol === "about:") return;
      for (const [key, value] of Object.entries(items)) localStorage[key] ??= value;
    }, LOCAL),
});

/** Reloads the tab with the recorded sessionStorage, as if the app had been updated while it was open. */
async function reloadWith(page, items, hash) {
  await page.addInitScript(
    ([stored, fragment]) => {
      sessionStorage.clear();
      for (const [key, value] of Object.entries(stored)) sessionStorage.setItem(key, value);
      history.replaceState("", "", location.pathname + fragment);
    },
    [items, hash],
  );
  await page.reload();
  await started(page);
}

for (const [name, run] of Object.entries(LINKS.runs)) {
  test(`Compatibility: the link "${name}" opens at the same state`, { at: run.link }, async ({ page }) => {
    await becomes(() => clock(page), run.ms);
    await becomes(() => crashed(page), run.crashed);
    assert.equal(await page.locator(".complaints-lines:visible").count(), 0);
  });
}

test("Compatibility: a teacher's exercise link opens", { at: LINKS.exercise }, async ({ page }) => {
  await page.locator("h1", { hasText: "For class 4b" }).waitFor();
  await page.locator('.goal li[data-state="Open"]').waitFor();
});

test("Compatibility: a link to scenes opens", { at: LINKS.scenes }, async ({ page }) => {
  await page.locator(".scene-question", { hasText: "Which node times out first?" }).waitFor();
  await becomes(() => clock(page), LINKS.runs.raft.ms);
});

test("Compatibility: saved scenes are listed", withLocalStorage("#/learn/scenes"), async ({ page }) => {
  const captions = () => page.locator('[data-act="Caption"]').evaluateAll((fields) => fields.map((field) => field.value));
  const saved = JSON.parse(LOCAL["conclave.scenes"]).scenes.map((scene) => scene.caption);
  await becomes(captions, saved);
});

test("Compatibility: trainer progress is kept, and its entries still exist", withLocalStorage("#/learn/trainer"), async ({ page }) => {
  await becomes(() => trainerCounts(page), TRAINER_COUNTS);
  for (const [hash, selector] of [
    ["#/learn/exercises/two-leaders", ".goal li"],
    ["#/learn/interview/isr", '[data-act="Phase"]'],
  ]) {
    await page.evaluate((fragment) => (location.hash = fragment), hash);
    await page.locator(selector).first().waitFor();
  }
});

test("Compatibility: exported trainer progress can be imported", { at: "#/learn/trainer" }, async ({ page }) => {
  const file = { name: "conclave-trainer.json", mimeType: "application/json", buffer: Buffer.from(LOCAL["conclave.trainer"]) };
  await page.locator('.trainer input[type="file"]').setInputFiles(file);
  await becomes(() => trainerCounts(page), TRAINER_COUNTS);
});

test("Compatibility: the practice score is kept", withLocalStorage("#/learn/practice"), async ({ page }) => {
  await becomes(async () => (await page.locator(".pager-count").textContent()).match(/\d+/g), ["0", "1"]);
});

test("Compatibility: preferences are kept", withLocalStorage("#/play/raft?t=2s"), async ({ page }) => {
  await page.locator('html[data-theme="dark"]').waitFor();
  // Single-letter shortcuts are turned off, so K must not crash the leader.
  await page.keyboard.press("k");
  await passes(page, 300);
  assert.equal(await crashed(page), 0);
  await act(page, "LookCloser").click();
  const open = page.locator('[data-act="Look"][aria-pressed="true"]');
  await becomes(() => open.evaluateAll((buttons) => buttons.map((button) => button.dataset.panel)), ["node", "promises", "key"]);
});

test("Compatibility: a saved session is restored with its redo history", async ({ page }) => {
  await reloadWith(page, SESSION.savedSession, SESSION.savedSession["conclave.kept"].split("\n")[0]);
  await becomes(() => clock(page), 3296);
  await becomes(() => crashed(page), 1);
  // The undone action restarted the crashed node.
  await act(page, "Redo").click();
  await becomes(() => crashed(page), 0);
});

test("Compatibility: a history entry gets the actions that its URL was missing", async ({ page }) => {
  const [key] = Object.keys(SESSION.historyEntry);
  await reloadWith(page, SESSION.historyEntry, key.slice(key.indexOf("#")));
  await becomes(() => crashed(page), 2);
});

test("Compatibility: actions taken while the app was loading are restored", { reducedMotion: true }, async ({ page }) => {
  await reloadWith(page, SESSION.earlyActions, "");
  await becomes(() => crashed(page), 1);
  await becomes(() => clock(page), 1500);
});

test("Compatibility: a counterexample keeps its steps", { calm: true }, async ({ page }) => {
  await reloadWith(page, SESSION.counterexample, LINKS.counterexample);
  await act(page, "NextOfTale").waitFor();
  const steps = await page.locator(".tale .why-step").allTextContents();
  assert.equal(steps.filter((step) => step.includes("becomes the leader")).length, 2);
  assert.match(steps.at(-1), /Election Safety violated/);
});

test("Compatibility: analyzed logs are restored", { at: "#/logs" }, async ({ page }) => {
  await reloadWith(page, SESSION.logs, "#/logs");
  await page.locator(".logs-what", { hasText: "3.5.1" }).waitFor();
});

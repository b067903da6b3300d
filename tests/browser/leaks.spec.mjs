// Leaving a page frees its DOM nodes, its listeners and its workers. lab.spec.mjs covers the Lab's workers.
import { CodeEditor } from "./pages/code_editor.mjs";
import { ComparePage } from "./pages/compare.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LearnIndex, LessonPage } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { SearchDialog } from "./pages/rules.mjs";
import { SearchPage } from "./pages/site_search.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { MODULE_SCRIPT, holdDownloads } from "./support/network.mjs";
import { expectWorkers, retainedObjects } from "./support/resources.mjs";
import { expect, test } from "./support/test.mjs";

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

/** Ten routes, each with an element that shows that its page has loaded. */
const TOUR = {
  "#/learn": (page) => new LearnIndex(page).continueCourse,
  "#/logs": (page) => new LogsPage(page).report,
  "#/play/custom": (page) => new CodeEditor(page).field,
  "#/learn/heartbeats/2": (page) => new LessonPage(page).currentStep,
  "#/compare/raft+bully/crash": (page) => new ComparePage(page).right.headline,
  "#/lab/figure-16-range?seeds=1..2": (page) => new LabPage(page).findings.first(),
  "#/play/lease?t=2s": (page) => new PlayPage(page).algorithmPicker.filter({ hasText: "Lease" }),
  "#/learn/split-brain": (page) => new LessonPage(page).currentStep,
  "#/search?q=split+brain": (page) => new SearchPage(page).results.first(),
  "#/play/raft?t=2s": (page) => new PlayPage(page).recentEvents.first(),
};

async function visit(page, route) {
  await goToRoute(page, route);
  await expect(TOUR[route](page), route).toBeVisible();
}

test("20 page changes add at most 2% to the DOM nodes and listeners", async ({ page }) => {
  test.slow();
  const routes = Object.keys(TOUR);
  const logs = new LogsPage(page);
  await openApp(page, "#/logs");
  await logs.showExample.click();
  await expect(logs.report).toBeVisible();
  for (const route of routes) await visit(page, route);
  const before = await retainedObjects(page);

  for (let change = 0; change < 20; change += 1) await visit(page, routes[change % routes.length]);
  const after = await retainedObjects(page);
  for (const kind of ["nodes", "listeners"]) {
    expect.soft(after[kind], `${kind}, from ${before[kind]}`).toBeLessThanOrEqual(1.02 * before[kind]);
  }
  await expectWorkers(page).toBe(0);
});

async function searchForCounterexample(page) {
  const dialog = new SearchDialog(page);
  await dialog.open();
  await dialog.search.click();
}

for (const [task, route, start] of [
  ["log analysis", "#/logs", (page) => new LogsPage(page).submit("a line")],
  ["Find my bug", "#/play/custom", (page) => new CodeEditor(page).findBug.click()],
  ["a counterexample search", "#/play/raft?t=2s", searchForCounterexample],
]) {
  test(`leaving the page during ${task} ends its workers`, async ({ page }) => {
    await openApp(page, "#/learn", { firstVisit: true });
    // This keeps the workers from finishing by themselves.
    const held = await holdDownloads(page, MODULE_SCRIPT);
    await goToRoute(page, route);
    await start(page);
    await held.requested();
    await expectWorkers(page).toBeGreaterThan(0);
    await visit(page, "#/learn");
    await expectWorkers(page).toBe(0);
  });
}

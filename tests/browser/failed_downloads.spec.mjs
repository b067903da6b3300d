// When a worker or an experiment fails to load, the app shows its usual notice and offers a way to recover.
import { CodeEditor } from "./pages/code_editor.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LearnIndex } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { SearchDialog } from "./pages/rules.mjs";
import { LoadError } from "./pages/start.mjs";
import { appStarted, openApp } from "./support/app.mjs";
import { redeploy } from "./support/network.mjs";
import { expect, test } from "./support/test.mjs";

const BROWSER_ERROR = /Failed to (fetch|load resource|execute)|dynamically imported|TypeError|conclave-[0-9a-f]{16}/;

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });
test.beforeEach(({ allowErrors }) => allowErrors(/Failed to (fetch|load resource)/, /HTTP status code is not ok/));

async function expectNotice(page) {
  const error = new LoadError(page);
  const rawError = page.getByText(BROWSER_ERROR);
  await expect(error.root.or(rawError).first()).toBeAttached();
  expect(await rawError.allTextContents(), "raw browser errors").toEqual([]);
  await expect(error.message).toContainText("reload the page to get the latest version");
  for (const part of [error.message, error.retry, error.reload, error.close]) await expect(part).toBeInViewport();
  await expect(rawError).toHaveCount(0);
}

/** Each function opens a page, replaces the site, and then starts work in a new worker. */
const WORKER_TASKS = {
  "Start in the Lab": async (page) => {
    const lab = new LabPage(page);
    await openApp(page, "#/lab/figure-16-range?seeds=1..2");
    await lab.expectFinished(10);
    // The Lab keeps its workers while it is open, so only a later visit needs new ones.
    await new PlayPage(page).navLink("Learn").click();
    await expect(new LearnIndex(page).continueCourse).toBeVisible();
    await redeploy(page);
    await page.goBack();
    await expectNotice(page);
    await new LoadError(page).close.click();
    await expect(lab.startOrStop).toHaveText(/^Start/);
    await lab.startOrStop.click();
  },
  "Find my bug": async (page) => {
    const editor = new CodeEditor(page);
    await openApp(page, "#/play/custom", { firstVisit: true });
    await editor.expectRunning();
    await expect(editor.field).toBeVisible();
    await page.waitForLoadState("networkidle");
    await redeploy(page);
    await editor.findBug.click();
  },
  "Show an example in Logs": async (page) => {
    const logs = new LogsPage(page);
    await openApp(page, "#/logs");
    // This uses up the worker that the page started in advance.
    await logs.showExample.click();
    await expect(logs.report).toBeVisible();
    await redeploy(page);
    await logs.openOtherLogs.click();
    await logs.showExample.click();
  },
  "the counterexample search": async (page) => {
    const search = new SearchDialog(page);
    await new PlayPage(page).open(undefined, { firstVisit: true });
    await search.open();
    await expect(search.search).toBeVisible();
    await redeploy(page);
    await search.search.click();
  },
};

for (const [name, start] of Object.entries(WORKER_TASKS)) {
  test(`after a redeploy, ${name} offers to reload`, async ({ page }) => {
    const [play, error] = [new PlayPage(page), new LoadError(page)];
    await start(page);
    await expectNotice(page);

    await Promise.all([page.waitForEvent("load"), error.reload.click()]);
    await appStarted(page);
    await expect(play.main).toBeVisible();
    await expect(error.root).toBeHidden();
  });
}

test("Retry loads a Lab experiment whose download failed", async ({ page }) => {
  const [lab, error] = [new LabPage(page), new LoadError(page)];
  await page.route("**/lab/figure-16-range.json", (route) => route.abort(), { times: 1 });
  await page.goto("./#/lab/figure-16-range?seeds=1..2");
  await expect(error.message).toBeInViewport();
  await error.retry.click();
  await lab.expectFinished(10);
  await expect(error.root).toBeHidden();
});

// Moving between the app's pages without reloading the document, and retrying downloads that fail on the way.
import { CodeEditor } from "./pages/code_editor.mjs";
import { ComparePage } from "./pages/compare.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LearnIndex, LessonPage } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { LoadError, LoadingScreen } from "./pages/start.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const RUN = "#/play/raft?seed=7&t=3000";
const APP_TITLE = "Conclave: leader election, simulated";

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

/** For each page, how the user gets there, an element that identifies it, and its title. Only Learn leads to a lesson. */
const PAGES = {
  Play: {
    open: (play) => play.navLink("Play").click(),
    landmark: (page) => new PlayPage(page).algorithmPicker.filter({ hasText: "Raft" }),
    title: APP_TITLE,
  },
  Learn: {
    open: (play) => play.navLink("Learn").click(),
    landmark: (page) => new LearnIndex(page).continueCourse,
    title: /^Learn.* \| Conclave$/,
  },
  Lesson: {
    open: (play) => new LearnIndex(play.page).continueCourse.click(),
    landmark: (page) => new LessonPage(page).currentStep,
    title: /^(?!Learn).*leader.* \| Conclave$/i,
  },
  Compare: {
    open: (play) => play.chooseTool(/^Compare/),
    landmark: (page) => new ComparePage(page).right.root,
    title: "Compare | Conclave",
  },
  Lab: {
    open: (play) => play.chooseTool(/^Lab/),
    landmark: (page) => new LabPage(page).settings,
    title: "Which algorithm should I use? | Conclave",
  },
  "Code editor": {
    open: (play) => play.chooseTool(/^Code editor/),
    landmark: (page) => new CodeEditor(page).field,
    title: APP_TITLE,
  },
  "Incident analysis": {
    open: (play) => play.chooseTool(/^Incident analysis/),
    landmark: (page) => new LogsPage(page).pasteField,
    title: "Incident analysis | Conclave",
  },
};
const [, ...OTHER_PAGES] = Object.keys(PAGES);

async function expectPage(page, name) {
  await expect(PAGES[name].landmark(page), name).toBeVisible();
  await expect(page).toHaveTitle(PAGES[name].title);
  await expect(new PlayPage(page).header).toHaveCount(1);
}

async function visit(play, name) {
  await PAGES[name].open(play);
  await expectPage(play.page, name);
}

/** Opens the app, and returns a check that the document has not been replaced since. */
async function openOnce(page, route = RUN) {
  await openApp(page, route, { firstVisit: true });
  const loadedAt = () => page.evaluate(() => performance.timeOrigin);
  const first = await loadedAt();
  return async () => expect(await loadedAt(), "the time at which the document loaded").toBe(first);
}

/** Checks that K crashes the leader. A second handler would add a second action, which one Undo would leave behind. */
async function expectOneKeyHandler(play) {
  await play.press("k");
  await play.expectLastAction(/crashed N\d/);
  await waitInPage(play.page, 200);
  await expect(play.stage.crashedNodes).toHaveCount(1);
  await play.undo();
  await play.expectNoActions();
}

test("the header, Back and Forward reach every page in one document", async ({ page }) => {
  test.slow();
  const play = new PlayPage(page);
  const expectSameDocument = await openOnce(page);
  for (const name of OTHER_PAGES) await test.step(`open ${name}`, () => visit(play, name));
  for (const name of Object.keys(PAGES).reverse().slice(1)) {
    await test.step(`Back to ${name}`, async () => {
      await page.goBack();
      await expectPage(page, name);
    });
  }
  await play.expectTime().toBe(3000);
  await expectOneKeyHandler(play);
  for (const name of OTHER_PAGES) {
    await test.step(`Forward to ${name}`, async () => {
      await page.goForward();
      await expectPage(page, name);
    });
  }
  await visit(play, "Play");
  await play.seek(3000);
  await play.expectLeader();
  await expectOneKeyHandler(play);
  await expectSameDocument();
});

for (const name of ["Compare", "Code editor"]) {
  test(`Back from ${name} restores the run with its actions, and closes an open dialog`, async ({ page }) => {
    const play = new PlayPage(page);
    const expectSameDocument = await openOnce(page);
    await play.crashNode(2);
    await play.crashNode(3);
    await visit(play, name);

    await play.chooseFromMenu("Keyboard shortcuts");
    await expect(play.shortcutsDialog).toBeVisible();
    await page.goBack();
    await expectPage(page, "Play");
    await expect(play.openDialog).toHaveCount(0);
    await play.expectTime().toBe(3000);
    await expect(play.stage.crashedNodes).toHaveCount(2);
    await play.expectLastAction(/crashed N3/);
    await play.undo();
    await play.expectLastAction(/crashed N2/);

    await new ShareDialog(page).open();
    await page.goForward();
    await expectPage(page, name);
    await expect(play.openDialog).toHaveCount(0);
    // A modal dialog that stayed open would make the header inert.
    await play.menuButton.click();
    await expect(play.themeButton).toBeVisible();
    await expectSameDocument();
  });
}

test.describe("a failed download", () => {
  test.beforeEach(({ allowErrors }) => allowErrors(/ERR_FAILED/, /Failed to fetch/));

  /** Makes the matching requests fail. Returns a function that restores the network. */
  async function disconnect(page, pattern) {
    await page.route(pattern, (route) => route.abort());
    return () => page.unroute(pattern);
  }

  /** Retries once while the download still fails, and once after `reconnect`. */
  async function retry(page, reconnect) {
    const error = new LoadError(page);
    await expect(error.message).toContainText("Part of the app failed to load");
    await Promise.all([page.waitForEvent("requestfailed"), error.retry.click()]);
    await expect(error.message).toBeVisible();
    await reconnect();
    await error.retry.click();
  }

  for (const [name, chunk] of Object.entries({ Learn: "learn", Compare: "compare" })) {
    const pattern = new RegExp(String.raw`[0-9a-f]-${chunk}\.wasm$`);

    test(`of the chunk for ${name} can be retried`, async ({ page }) => {
      const expectSameDocument = await openOnce(page);
      const reconnect = await disconnect(page, pattern);
      await PAGES[name].open(new PlayPage(page));
      await retry(page, reconnect);
      await expectPage(page, name);
      await expect(new LoadError(page).root).toBeHidden();
      await expectSameDocument();
    });
  }

  for (const [file, pattern] of Object.entries({
    chunk: /[0-9a-f]-share\.wasm$/,
    catalog: /\/catalogs\/.+\/share\.txt$/,
    "style sheet": /\/share[^/]*\.css$/,
  })) {
    test(`of a dialog's ${file} can be retried`, async ({ page }) => {
      const [share, error] = [new ShareDialog(page), new LoadError(page)];
      const reconnect = await disconnect(page, pattern);
      const expectSameDocument = await openOnce(page);
      await new PlayPage(page).shareButton.click();
      await expect(error.root).toBeInViewport({ ratio: 1 });
      await expect(share.root).toBeHidden();
      if (file === "catalog") await expectAccessible(page);
      const loaded = page.waitForEvent("requestfinished", (request) => pattern.test(request.url()));
      await retry(page, reconnect);
      await loaded;
      await expect(share.root).toContainText("Saves the simulator and this run as a single HTML file");
      await expect(error.root).toBeHidden();
      await expectSameDocument();
    });
  }

  test("of a lesson can be retried", async ({ page }) => {
    const lesson = new LessonPage(page);
    const reconnect = await disconnect(page, /\/lessons\/.*heartbeats/);
    const expectSameDocument = await openOnce(page, "#/learn/heartbeats");
    await expect(lesson.alert).toContainText("Couldn't load this page");
    await reconnect();
    await lesson.button("Retry").click();
    await expect(lesson.currentStep).toBeVisible();
    await expect(lesson.alert).toHaveCount(0);
    await expectSameDocument();
  });

  for (const [name, file] of [
    ["main module", /_bg\.wasm$/],
    ["first style sheet", /startup-.*\.css$/],
  ]) {
    test(`of the ${name} can be retried, and keeps the URL's run`, async ({ page, allowErrors }) => {
      allowErrors(/the styles could not be loaded/);
      const loading = new LoadingScreen(page);
      const reconnect = await disconnect(page, file);
      await page.goto(`./${RUN}`);
      await expect(loading.status).toHaveText("The simulator could not start because a download failed.");
      await reconnect();
      await loading.retry.click();
      await expectPage(page, "Play");
      await new PlayPage(page).expectTime().toBe(3000);
    });
  }
});

// Leaving a page or a dialog while it waits for a download never crashes the app.
import { CodeEditor } from "./pages/code_editor.mjs";
import { CrashScreen, TextEditor } from "./pages/files.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LearnIndex, LessonPage } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { appStarted, openApp, waitInPage } from "./support/app.mjs";
import { download } from "./support/files.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { MODULE_SCRIPT, holdDownloads } from "./support/network.mjs";
import { readRepoFile, repoPath } from "./support/repo.mjs";
import { expectWorkers } from "./support/resources.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

const PLAY_CONTROLS = /-controls\.wasm$/;

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

const expectLearn = (page) => expect(new LearnIndex(page).continueCourse).toBeVisible();

/** Releases the downloads and runs `steps`, which must outlast the interrupted work. Fails at once after a panic. */
async function expectRecovery(page, held, steps) {
  held.release();
  await Promise.race([steps(), new CrashScreen(page).root.waitFor()]);
  await expectNoPanic(page);
}

async function expectNoPanic(page) {
  await waitInPage(page);
  expect(await new PlayPage(page).html.getAttribute("data-failure"), "panic").toBeNull();
}

test.describe("leaving Logs", () => {
  test.beforeEach(({ page }) => openApp(page, "#/learn", { firstVisit: true }));

  async function openLogs(page) {
    await new PlayPage(page).chooseTool(/^Incident analysis/);
    return new LogsPage(page);
  }

  test("while it reads a file", async ({ page }) => {
    const held = await holdDownloads(page, MODULE_SCRIPT);
    const logs = await openLogs(page);
    await logs.fileInput.setInputFiles(`${BUILD}/logs/example.log`);
    await expect(logs.reading).toBeVisible();
    await held.requested();
    await expectWorkers(page).toBe(1);
    await page.goBack();
    await expectLearn(page);
    await expectRecovery(page, held, () => expectWorkers(page).toBe(0));
  });

  test("while it downloads the example", async ({ page }) => {
    const held = await holdDownloads(page, /example\.log$/);
    const logs = await openLogs(page);
    await logs.showExample.click();
    await held.requested();
    await page.goBack();
    await expectLearn(page);
    await expectRecovery(page, held, async () => {
      await page.goForward();
      await logs.showExample.click();
      await expect(logs.report).toBeVisible();
    });
  });

  test("while it exports an image", async ({ page }) => {
    const logs = await openLogs(page);
    await logs.showExample.click();
    await expect(logs.report).toBeVisible();
    const held = await holdDownloads(page, /\.css$/);
    await logs.exportSvg.click();
    await held.requested();
    await new PlayPage(page).navLink("Learn").click();
    await expectLearn(page);
    await expectRecovery(page, held, async () => {
      await page.goBack();
      expect((await download(logs.exportSvg)).text).toContain("<svg");
    });
  });
});

test.describe("Escape works after Play was left while it loaded", () => {
  async function closeMenuWithEscape(play) {
    await appStarted(play.page);
    await play.press("Escape");
    await play.moreButton.click();
    await expect(play.menu).toBeVisible();
    await play.press("Escape");
    await expect(play.menu).toBeHidden();
  }

  test("for the code editor", async ({ page }) => {
    const play = new PlayPage(page);
    const held = await holdDownloads(page, PLAY_CONTROLS);
    await play.open("#/learn/heartbeats/2", { firstVisit: true });
    await expect(new LessonPage(page).currentStep).toBeVisible();
    await play.navLink("Play").click();
    await held.requested();
    await play.chooseTool(/^Code editor/);
    await expect(page).toHaveURL(/#\/play\/custom/);
    await expectRecovery(page, held, async () => {
      await expect(new CodeEditor(page).field).toBeVisible();
      await closeMenuWithEscape(play);
    });
  });

  test("for an earlier run", async ({ page }) => {
    const play = new PlayPage(page);
    await play.open(undefined, { firstVisit: true });
    await play.chooseAlgorithm("bully");
    await expect(page).toHaveURL(/#\/play\/bully/);
    await play.navLink("Learn").click();
    await expectLearn(page);
    const held = await holdDownloads(page, PLAY_CONTROLS);
    await play.reload();
    await expectLearn(page);
    await page.goBack();
    await held.requested();
    await page.goBack();
    await expect(page).toHaveURL(/#\/play\/raft/);
    await expectRecovery(page, held, async () => {
      await expect(play.algorithmPicker).toHaveText(/Raft/);
      await closeMenuWithEscape(play);
    });
  });
});

test('closing "Edit as text" while Apply waits for the protocols', async ({ page }) => {
  const editor = new TextEditor(page);
  const held = await holdDownloads(page, /conclave-[0-9a-f]+-zab\.wasm$/);
  await openApp(page, "", { firstVisit: true });
  await editor.open();
  await editor.apply.click();
  await held.requested();
  await editor.close();
  await expectRecovery(page, held, async () => {
    await editor.open();
    await expect(editor.status).toHaveText("No errors found.");
  });
});

test("leaving the scene editor while it reads a file", async ({ page }) => {
  await openApp(page, "#/learn/scenes", { firstVisit: true });
  await page.evaluate(() => {
    const read = Blob.prototype.arrayBuffer;
    const released = new Promise((resolve) => (window.releaseFile = resolve));
    Blob.prototype.arrayBuffer = async function () {
      return (await Promise.all([read.call(this), released]))[0];
    };
  });
  await page.locator("input[type=file]").setInputFiles(repoPath("tests/golden/scenes_1.json"));
  await new PlayPage(page).navLink("Learn").click();
  await expectLearn(page);
  await page.evaluate(() => window.releaseFile());
  await expectNoPanic(page);
});

test.describe("a field with uncommitted text disappears", () => {
  test("when the Lab's next experiment arrives", async ({ page }) => {
    const { settings } = new LabPage(page);
    await openApp(page, "#/lab/trade-off?seeds=1..1");
    const field = settings.getByRole("textbox", { name: "Pause duration" });
    await expect(field).toBeVisible();
    const held = await holdDownloads(page, /split-votes\.json$/);
    await page.getByRole("combobox", { name: "Experiment" }).selectOption("split-votes");
    await held.requested();
    await field.pressSequentially("1");
    await expectRecovery(page, held, () => expect(field).toBeHidden());
  });

  test("when Back leaves the Lab", async ({ page }) => {
    await openApp(page, "#/learn", { firstVisit: true });
    await goToRoute(page, "#/lab/trade-off?seeds=1..1");
    await new LabPage(page).settings.getByRole("textbox", { name: "Pause duration" }).pressSequentially("1");
    await page.goBack();
    await expectLearn(page);
    await expectNoPanic(page);
  });

  test("when Escape closes the settings, which applies the text", async ({ page }) => {
    const play = new PlayPage(page);
    await play.open("#/play/raft?t=2s");
    await play.press("u");
    const field = page.getByRole("textbox", { name: "Heartbeat interval" });
    await field.selectText();
    await page.keyboard.type("41ms");
    await play.press("Escape");
    await expectNoPanic(page);
    await play.press("u");
    await expect(field).toHaveValue(/^41/);
  });
});

test("Escape cancels a dialog that is still loading", async ({ page }) => {
  const play = new PlayPage(page);
  const held = await holdDownloads(page, /-dialogs\.wasm$/);
  await play.open(undefined, { firstVisit: true });
  await play.press("l");
  await held.requested();
  await play.press("Escape");
  await expectRecovery(page, held, async () => {
    await expect(page.locator("dialog")).toBeAttached();
    await expect(page.locator("dialog")).toBeHidden();
  });
});

test("pasted logs survive a reload until they have been analyzed", async ({ page }) => {
  const logs = new LogsPage(page);
  const field = page.getByRole("textbox");
  await openApp(page, "#/logs");
  await field.fill("not a log");
  await page.reload();
  await expect(field).toHaveValue("not a log");
  await logs.showExample.click();
  await logs.openOtherLogs.click();
  await expect(field).toHaveValue("not a log");
  await logs.paste(readRepoFile("assets/logs/example.log"));
  expect(await page.evaluate(() => sessionStorage["conclave.pasted-logs"])).toBeUndefined();
});

// Every kind of stored data, with a second tab, with full storage and with blocked storage.
import { CodeEditor, TaskList, firstStepSolution, sample } from "./pages/code_editor.mjs";
import { CounterexamplePanel } from "./pages/counterexample.mjs";
import { ExercisePage } from "./pages/exercises.mjs";
import { InterviewPage } from "./pages/interview.mjs";
import { PracticePage } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ScenesPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import { download } from "./support/files.mjs";
import { asksBeforeLeaving, goToRoute, reload, storedItem } from "./support/navigation.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const RUN = "#/play/raft?seed=4&t=3s";
const TASK = "#/play/custom?task=write-1";
const LOG = readRepoFile("tests/golden/logs/etcd/n1.log");
const solution = (comment) => `${comment}\n${firstStepSolution()}`;

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

const open = (page, route) => openApp(page, route, { firstVisit: true });

/** Uses up the quota of each named storage area. This runs in the page. */
function fill(areas) {
  for (const storage of areas.map((name) => window[name])) {
    let text = storage.getItem("filler") ?? "";
    for (let size = 1 << 22; size >= 1; size >>= 1) {
      try {
        storage.setItem("filler", text + "x".repeat(size));
        text += "x".repeat(size);
      } catch {
        // Try a smaller piece.
      }
    }
  }
}

/** Makes each named storage area throw, as it does when the user blocks site data. This runs in the page. */
function block(areas) {
  const get = () => {
    throw new DOMException("blocked", "SecurityError");
  };
  for (const name of areas) Object.defineProperty(window, name, { get });
}

const fillLocalStorage = (page) => page.evaluate(fill, ["localStorage"]);
const freeLocalStorage = (page) => page.evaluate(() => localStorage.removeItem("filler"));
const addScene = (page) => new PlayPage(page).chooseFromMenu("Add this moment to My scenes");

async function missQuestion(page, id) {
  const card = new InterviewPage(page);
  await goToRoute(page, `#/learn/interview/${id}`);
  await card.showAnswer.click();
  await card.missedIt.click();
}

async function solveTask(editor, comment) {
  await editor.replaceCode(solution(comment));
  await editor.check.click();
  await expect(editor.explanation).toBeVisible();
}

for (const [condition, breakStorage] of Object.entries({ full: fill, blocked: block })) {
  test(`with ${condition} storage, everything works and unsaved work is reported`, async ({ page }) => {
    test.slow();
    const [play, editor, review] = [new PlayPage(page), new CodeEditor(page), new PracticePage(page)];
    await page.addInitScript(breakStorage, ["localStorage", "sessionStorage"]);
    await open(page, RUN);
    await test.step("the run", async () => {
      await play.crashNode(2);
      await expect(page).toHaveURL(/\?s=/);
      await play.reload();
      await play.expectLastAction(/crashed N2/);
    });
    await test.step("preferences and scenes", async () => {
      await play.press("d", "d");
      await expect(play.html).toHaveAttribute("data-theme", "dark");
      await addScene(page);
      await expect(play.notice).toContainText("only in this tab");
      expect(await asksBeforeLeaving(page), "an unsaved scene").toBe(true);
      await goToRoute(page, "#/learn/scenes");
      await download(new ScenesPage(page).export);
      await goToRoute(page, RUN);
      await expect(play.headline).toBeVisible();
    });
    await test.step("a counterexample", async () => {
      const panel = new CounterexamplePanel(page);
      await panel.findWithout("no_log_check");
      await expect(panel.outcome).toContainText("Leader Completeness");
    });
    await test.step("a draft, consent to run it, and a solved task", async () => {
      await goToRoute(page, TASK);
      await expect(editor.firstLine).toBeVisible();
      expect(await asksBeforeLeaving(page), "nothing was edited").toBe(false);
      await solveTask(editor, "// Mine");
      expect(await asksBeforeLeaving(page)).toBe(true);
      await expect(editor.draftWarning).toBeVisible();
      await expect(editor.taskWarning).toBeVisible();
    });
    await test.step("progress", async () => {
      await missQuestion(page, "isr");
      await expectAccessible(page);
      const { text } = await download(review.unsavedWarning.getByRole("button"));
      expect(JSON.parse(text).entries["interview/isr"].missed).toBe(1);
    });
    await test.step("an answer", async () => {
      const exercise = new ExercisePage(page);
      await goToRoute(page, "#/learn/exercises/no-majority");
      await exercise.tools.first().waitFor();
      expect(await asksBeforeLeaving(page), "everything is exported").toBe(false);
      await play.press("2", "k");
      await expect(exercise.main).toContainText("This work isn't saved");
      expect(await asksBeforeLeaving(page), "an unsaved answer").toBe(true);
    });
    await test.step("logs", async () => {
      const logs = new LogsPage(page);
      await goToRoute(page, "#/logs");
      await logs.paste(LOG);
      await expect(logs.report).toBeVisible();
    });
  });
}

test("the tab asks before it closes on a draft that is neither saved nor exported", async ({ page }) => {
  const editor = new CodeEditor(page);
  await open(page, TASK);
  await editor.replaceCode("// Saved");
  await fillLocalStorage(page);
  expect(await asksBeforeLeaving(page), "saved").toBe(false);
  await editor.replaceCode("// Too long for the storage");
  await expect(editor.draftWarning).toBeVisible();
  expect(await asksBeforeLeaving(page), "unsaved").toBe(true);
  await download(editor.download);
  expect(await asksBeforeLeaving(page), "downloaded").toBe(false);
  await editor.replaceCode("// Edited after the download");
  await goToRoute(page, "#/learn/trainer");
  expect(await asksBeforeLeaving(page), "on another page").toBe(true);
  await download(new PracticePage(page).exportProgress);
  expect(await asksBeforeLeaving(page), "exported with the progress").toBe(false);

  await goToRoute(page, TASK);
  await editor.replaceCode("// Edited after the export");
  const prompt = page.waitForEvent("dialog");
  await page.close({ runBeforeUnload: true });
  expect((await prompt).type()).toBe("beforeunload");
  await (await prompt).dismiss();
  await freeLocalStorage(page);
  await editor.replaceCode("// Saved again");
  await expect(editor.draftWarning).toHaveCount(0);
  expect(await asksBeforeLeaving(page), "saved again").toBe(false);
});

test("two tabs keep their own runs, and lose none of each other's scenes or progress", async ({ page, context }) => {
  test.slow();
  const other = await context.newPage();
  const [play, otherPlay] = [new PlayPage(page), new PlayPage(other)];
  await Promise.all([open(page, RUN), open(other, RUN)]);
  await test.step("runs, counterexamples and preferences", async () => {
    const panel = new CounterexamplePanel(other);
    await play.crashNode(2);
    await panel.findWithout("no_log_check");
    await expect(panel.outcome).toContainText("Leader Completeness");
    await otherPlay.press("d", "d");
    await play.reload();
    await play.expectLastAction(/crashed N2/);
    await expect(play.html).toHaveAttribute("data-theme", "dark");
    await expect(new CounterexamplePanel(page).root).toHaveCount(0);
  });
  await test.step("scenes", async () => {
    const scenes = new ScenesPage(page);
    await addScene(page);
    await goToRoute(page, "#/learn/scenes");
    await scenes.removeButtons.click();
    await expect(scenes.undo).toBeVisible();
    await addScene(other);
    await expect(scenes.rows).toHaveCount(1);
    await scenes.undo.click();
    await expect(scenes.rows, "Undo keeps the other tab's scene").toHaveCount(2);
  });
  await test.step("progress, while one tab's is unsaved", async () => {
    const review = new PracticePage(page);
    await fillLocalStorage(page);
    await missQuestion(page, "isr");
    await goToRoute(page, "#/learn/trainer");
    await reload(page);
    await expect(review.unsavedWarning).toBeVisible();
    expect(await asksBeforeLeaving(page), "after a reload").toBe(true);
    await freeLocalStorage(page);
    await missQuestion(other, "split-brain");
    await expect(review.totals("Interview")).toHaveText(["2", "0", "2"]);
    await missQuestion(page, "fencing-token");
    await expect(review.unsavedWarning).toHaveCount(0);
    await goToRoute(other, "#/learn/trainer");
    await expect(new PracticePage(other).totals("Interview")).toHaveText(["3", "0", "3"]);
  });
  await test.step("logs", async () => {
    await Promise.all([goToRoute(page, "#/logs"), goToRoute(other, "#/logs")]);
    await new LogsPage(page).paste(LOG);
    await expect(new LogsPage(page).report).toBeVisible();
    await reload(other);
    await expect(new LogsPage(other).pasteField).toBeVisible();
  });
});

test("two tabs follow each other's draft, and keep both versions if they diverge", async ({ page, context }) => {
  test.slow();
  const other = await context.newPage();
  const [editor, otherEditor] = [new CodeEditor(page), new CodeEditor(other)];
  await Promise.all([open(page, TASK), open(other, TASK)]);
  await editor.replaceCode(solution("// From A"));
  await expect(otherEditor.firstLine).toHaveText("// From A");
  await otherEditor.field.press("ControlOrMeta+Home");
  await other.keyboard.insertText("// From B ");
  await expect(editor.firstLine).toHaveText("// From B // From A");
  await expect(editor.switchVersion).toHaveCount(0);

  await fillLocalStorage(page);
  await solveTask(editor, "// Unsaved in A, because storage is full");
  await reload(page);
  await expect(editor.firstLine).toContainText("// Unsaved in A");
  await expect(editor.draftWarning).toBeVisible();
  await freeLocalStorage(other);
  await otherEditor.replaceCode("// Saved in B");
  await other.evaluate(() => localStorage.setItem("conclave.code-course", "bug-1"));
  await expect.poll(() => storedItem(page, "conclave.code-course")).toBe("bug-1");
  await editor.check.click();
  await expect(editor.explanation).toBeVisible();
  await expect(editor.draftWarning).toHaveCount(0);
  await expect.poll(() => storedItem(other, "conclave.code-course")).toBe("bug-1 write-1");

  await expect(otherEditor.firstLine).toContainText("// Unsaved in A");
  await otherEditor.switchVersion.click();
  await expect(editor.firstLine).toHaveText("// Saved in B");
  await expectAccessible(page, { within: CodeEditor.SELECTOR });
  await editor.discardVersion.click();
  await expect(otherEditor.firstLine).toContainText("// Unsaved in A");
  await expect(otherEditor.switchVersion).toHaveCount(0);
});

test("an export carries drafts and solved tasks, and an import neither replaces nor runs code", async ({ page }) => {
  const [editor, review] = [new CodeEditor(page), new PracticePage(page)];
  const stored = JSON.parse(readRepoFile("tests/compat/fixtures/f00c62f/browser/local-storage.json"));
  await open(page, "#/learn/trainer");
  await page.evaluate((items) => Object.assign(localStorage, items), stored);
  const { name, bytes: buffer } = await download(review.exportProgress);
  const importFile = () => review.progressFile.setInputFiles({ name, mimeType: "application/json", buffer });
  await importFile();
  await expect(review.status, "this browser already has the code").toHaveText("Progress imported.");

  await page.evaluate(
    (text) => {
      localStorage.clear();
      localStorage["conclave.draft.bug-2"] = JSON.stringify({ text, starter: "", run_code: text });
    },
    `// On the new device\n${sample("raft.js")}`,
  );
  await importFile();
  await expect(review.status).toContainText("choose Switch version");
  await goToRoute(page, "#/learn");
  await expect(new TaskList(page).finished).toHaveAttribute("href", /task=write-1$/);
  await goToRoute(page, "#/play/custom?task=bug-2");
  await expect(editor.firstLine).toHaveText("// On the new device");
  await editor.switchVersion.click();
  await expect(editor.firstLine).toHaveText("// My attempt");
  await expect(editor.edited).toBeVisible();
  expect((await download(editor.download)).text).toBe(JSON.parse(stored["conclave.draft.bug-2"]).text);

  await goToRoute(page, "#/play/custom");
  await expect(editor.firstLine).toHaveText(sample("raft.js").split("\n")[0]);
  for (const firstLine of ["// My unfinished draft", "// My copy of a shared script"]) {
    await editor.switchVersion.click();
    await expect(editor.firstLine).toHaveText(firstLine);
  }
});

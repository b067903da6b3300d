// Recorded figures, links and browser storage from release de7134c9 keep working. See tests/compat/fixtures/README.md.
// These tests check structure, numbers and the user's own text, never the app's wording.
import { CodeEditor, TaskList } from "./pages/code_editor.mjs";
import { ComparePage } from "./pages/compare.mjs";
import { CounterexamplePanel } from "./pages/counterexample.mjs";
import { FilesDialog, TextEditor } from "./pages/files.mjs";
import { LearnIndex } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { RecordedFigure, test } from "./pages/recorded_figure.mjs";
import { StepsPage } from "./pages/steps.mjs";
import { PrintoutPage, ScenesPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import {
  expectCaptions,
  expectHistoryEntry,
  expectRun,
  expectScenario,
  expectSavedScenes,
  loadRelease,
  readFixture,
  reloadWith,
  withCurrentNames,
} from "./support/compat.mjs";
import { download } from "./support/files.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { expect } from "./support/test.mjs";

const { links, local, session } = loadRelease("de7134c9/browser");
const readHtml = (name) => readFixture(`de7134c9/html/${name}.html`);
const readExport = (name) => JSON.parse(readFixture(`de7134c9/exported/${name}.json`));

// With reduced motion, nothing plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

/** Reads the actions from an export, because the text editor may show unapplied text. */
async function exportedActions(page) {
  const files = new FilesDialog(page);
  await files.open();
  const { text } = await download(files.exportRun);
  await files.close();
  return JSON.parse(text).interventions;
}

/** Downloads the code to check all of it, because the editor draws only the visible lines. */
async function expectCode(page, text) {
  const editor = new CodeEditor(page);
  await expect(editor.firstLine).toHaveText(text.split("\n")[0]);
  expect((await download(editor.download)).text).toBe(text);
}

test("recorded figures play with their placeholders, steps and IDs", async ({ page, openPage }) => {
  const names = ["placeholders", "placeholders-button", "raft-steps", "ring-ids"];
  await openPage(names.map(readHtml).join(""));
  const [placeholders, button, steps, ring] = names.map((_, index) => new RecordedFigure(page, index));

  await placeholders.root.scrollIntoViewIfNeeded();
  await expectCaptions(placeholders, [
    "db-1 leads term 1.",
    "db-1 crashes, and {these} braces stay.",
    "zürich replaces db-1 in term 2.",
  ]);

  await button.root.scrollIntoViewIfNeeded();
  await button.button("Pull the plug").click();
  await expectCaptions(button, ["worker-a is down.", "worker-b takes over from worker-a with token 2."]);

  // The captions of steps are part of the recording, so they keep their wording.
  const stepCaptions = readHtml("raft-steps").match(/Step \d: [^.<]+/g);
  expect(stepCaptions).toHaveLength(5);
  await steps.root.scrollIntoViewIfNeeded();
  await expectCaptions(steps, stepCaptions);

  await ring.root.scrollIntoViewIfNeeded();
  await expectCaptions(ring, ["P7 starts an election.", "P90 has the highest ID."]);
  for (const name of ["P7", "P90", "P3", "P25"]) await expect(ring.picture).toContainText(name);
});

test("links open with their logs, steps, IDs, placeholders and settings", async ({ page }) => {
  await openApp(page, "#/play/raft?t=1", { firstVisit: true });
  for (const [name, run] of Object.entries(links.runs)) {
    await test.step(name, async () => {
      await goToRoute(page, run.link);
      await expectRun(page, run);
      await expectScenario(page, readExport(name));
      if (name.startsWith("steps-")) await expect(new StepsPage(page).list).toBeVisible();
    });
  }
  await test.step("the handout for initial logs", async () => {
    await goToRoute(page, links.handout);
    const rows = new PrintoutPage(page).sheet.getByRole("table").first().locator("tbody tr");
    await expect(rows).toHaveText(["N11124", "N211222", "N31"]);
  });
  await test.step("a Compare question with the user's own fault", async () => {
    const { left, right } = new ComparePage(page);
    await goToRoute(page, links.compare.link);
    for (const [side, algorithm] of [
      [left, "raft"],
      [right, "bully"],
    ]) {
      await expect(side.algorithm).toHaveValue(algorithm);
      await expect(side.stage.crashedNodes).toHaveCount(1);
    }
  });
});

test("a tab keeps its undo groups, unapplied text, logs, history and counterexample", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), new TextEditor(page)];
  const { items, actions, actionCounts, unappliedText } = session.savedSession;
  await reloadWith(page, items, items["conclave.kept"].split("\n")[0]);
  await expectRun(page, session.savedSession);

  await test.step("unapplied text", async () => {
    await editor.open();
    await expect(editor.field).toHaveValue(unappliedText);
    await editor.close();
  });
  await test.step("undo groups", async () => {
    // The user dragged two nodes, chose Deliver all twice, and undid once. `actionCounts` has the total after each.
    await play.redo();
    await expect.poll(() => exportedActions(page)).toMatchObject(withCurrentNames(actions));
    for (const count of actionCounts.toReversed().slice(1)) {
      await play.press("ControlOrMeta+z");
      await expect.poll(() => exportedActions(page)).toHaveLength(count);
    }
  });
  await test.step("analyzed logs", async () => {
    await goToRoute(page, "#/logs");
    await expect(new LogsPage(page).inputSummary).toContainText("3.5.1");
  });
  await test.step("a history entry", () =>
    expectHistoryEntry(page, session.historyEntry.items, session.historyEntry.crashed));
  await test.step("a counterexample", async () => {
    await reloadWith(page, session.counterexample.items, session.counterexample.link);
    await expect(new CounterexamplePanel(page).steps.first()).toBeVisible();
  });
  await test.step("actions taken while the app was loading", async () => {
    await reloadWith(page, session.earlyActions.items, "");
    await expect(play.stage.crashedNodes).toHaveCount(session.earlyActions.crashed);
  });
});

test("preferences, progress, scenes, drafts and unsaved work are kept", async ({ page }) => {
  const { items } = session.unsavedWork;
  await presetStorage(page, local);
  await page.addInitScript((items) => location.protocol === "about:" || Object.assign(sessionStorage, items), items);
  await openApp(page, "#/learn", { firstVisit: true });
  await expect(new PlayPage(page).html).toHaveAttribute("data-theme", "dark");
  // The user has read the guide, which covers the first unit.
  await expect(new LearnIndex(page).continueCourse).toHaveAttribute("href", "#/learn/short-and-long/1");
  await expect(new TaskList(page).finished).toHaveAttribute("href", /task=write-1$/);

  await expectSavedScenes(page, local);
  await expect(new ScenesPage(page).previews).toHaveCount(2);
  await expect(new ScenesPage(page).questionFields.first()).toHaveValue("Why not ID 25?");

  await goToRoute(page, "#/logs");
  await expect(new LogsPage(page).pasteField).toHaveValue(items["conclave.pasted-logs"]);

  for (const [key, query] of Object.entries({ "": "", "bug-2": "?task=bug-2", write: "?task=write-1" })) {
    await goToRoute(page, `#/play/custom${query}`);
    await expectCode(page, JSON.parse({ ...local, ...items }[`conclave.draft.${key}`]).text);
  }
  await new CodeEditor(page).switchVersion.click();
  await expectCode(page, JSON.parse(local["conclave.draft-versions.write"])[0]);
});

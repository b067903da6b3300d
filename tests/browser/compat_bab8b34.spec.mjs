// Recorded figures, links and browser storage from release bab8b34 keep working. See tests/compat/fixtures/README.md.
// These tests check structure, numbers and the user's own text, never the app's wording.
import { load } from "js-yaml";
import { CodeEditor, TaskList } from "./pages/code_editor.mjs";
import { DesignPage } from "./pages/designs.mjs";
import { LearnIndex } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { test } from "./pages/recorded_figure.mjs";
import { ScenesPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import {
  expectHistoryEntry,
  expectRun,
  expectScenario,
  expectSavedScenes,
  expectSessionWithRedo,
  expectTrainerProgress,
  loadRelease,
  readFixture,
} from "./support/compat.mjs";
import { download } from "./support/files.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { expect } from "./support/test.mjs";

const { links, local, session } = loadRelease("bab8b34/browser");
const readHtml = (name) => readFixture(`bab8b34/html/${name}.html`);
const readScenario = (name) => load(readFixture(`bab8b34/scenarios/${name}.yaml`));

/** Steps backward through the script's captions, and checks that the recording plays them, not the live figure. */
async function expectCaptions(figure, script) {
  await figure.slider.press("End");
  for (const { caption } of script.toReversed()) {
    await figure.slider.press("ArrowLeft");
    await expect(figure.caption).toHaveText(caption);
  }
  await expect(figure.frame).toHaveCount(0);
}

test.describe("recorded figures", () => {
  test("a figure plays with its names, captions and events", async ({ openPage }) => {
    const figure = await openPage(readHtml("figure"));
    await expect.poll(figure.position).toBeGreaterThan(0);
    await expect(figure.still).toBeHidden();
    for (const name of ["scheduler-a", "scheduler-b", "postgres"]) await expect(figure.picture).toContainText(name);
    await figure.slider.press("End");
    expect((await figure.events("leader")).at(-1)).toMatchObject({ reign: "2" });
    expect(await figure.events("refused")).toMatchObject([{ token: "1", seen: "2" }]);
    await expectCaptions(figure, readScenario("figure").script);
  });

  test("a button plays its branch", async ({ openPage }) => {
    const { label, captions } = readScenario("button").figure.button;
    const figure = await openPage(readHtml("button"));
    await expect(figure.caption).toHaveText("The leader sends heartbeats.");
    await expect(figure.crashedNodes).toHaveCount(0);
    await figure.button(label).click();
    await expect(figure.crashedNodes).toHaveCount(1);
    await expectCaptions(figure, captions);
  });

  test("every option plays its own run and links to it", async ({ openPage }) => {
    const scenario = readScenario("choices");
    const figure = await openPage(readHtml("choices"));
    await expect(figure.player).toContainText(scenario.figure.choices.label);
    await expect(figure.option("The link")).toBeChecked();
    for (const { label, script, nodes = scenario.nodes } of scenario.figure.choices.options) {
      await figure.option(label).press("Space");
      await expectCaptions(figure, script);
      for (const name of nodes) await expect(figure.picture).toContainText(name);
      expect(await figure.link.getAttribute("href")).toContain(links.options[label]);
    }
  });

  test("a German figure plays on a German page", async ({ openPage }) => {
    const figure = await openPage(readHtml("german"), { root: 'lang="de"' });
    await expect(figure.picture).toContainText("zürich");
    await expectCaptions(figure, readScenario("german").script);
  });
});

test("links open with their choices, regions, settings and values", async ({ page }) => {
  await openApp(page, "#/play/raft?t=0", { firstVisit: true });
  for (const [name, run] of Object.entries(links.runs)) {
    await test.step(name, async () => {
      await goToRoute(page, run.link);
      await expectRun(page, run);
      await expectScenario(page, run.scenario);
    });
  }
});

test.describe("browser storage", () => {
  test("a saved session keeps its regions, settings and redo history", async ({ page }) => {
    await expectSessionWithRedo(page, session.savedSession.items, session.savedSession);
    await expectScenario(page, session.savedSession.scenario);
  });

  test("a history entry keeps its Paxos values and the actions that its URL was missing", async ({ page }) => {
    await expectHistoryEntry(page, session.historyEntry.items, session.historyEntry.crashed);
    await expectScenario(page, session.historyEntry.scenario);
  });

  test("the theme, scenes and progress are kept", async ({ page }) => {
    const [index, mock] = [new LearnIndex(page), new DesignPage(page)];
    await presetStorage(page, local);
    await openApp(page, "#/learn");
    await expect(new PlayPage(page).html).toHaveAttribute("data-theme", "dark");
    await expect(index.continueCourse).toHaveAttribute("href", "#/learn/heartbeats/3");
    await expect(index.finishedLessons).toHaveCount(1);
    await expect(new TaskList(page).finished).toHaveAttribute("href", /task=write-1$/);
    await expectSavedScenes(page, local);
    await expect(new ScenesPage(page).previews).toHaveCount(2);
    await expect(new ScenesPage(page).questionFields.first()).toHaveValue("Café or thé?");
    await expectTrainerProgress(page, [1, 0, 1, 1, 0, 1, 0, 0, 0, 2, 0, 0], [0, 1]);
    await goToRoute(page, "#/learn/interview/mock/fail-over");
    await mock.previous.click();
    await expect.poll(() => mock.checkedPoints()).toEqual([false, true]);
  });

  test("every code draft opens whole", async ({ page }) => {
    const editor = new CodeEditor(page);
    await presetStorage(page, local);
    await openApp(page, "#/learn");
    for (const [key, query] of Object.entries({ write: "?task=write-1", "bug-2": "?task=bug-2", "": "" })) {
      const { text } = JSON.parse(local[`conclave.draft.${key}`]);
      await goToRoute(page, `#/play/custom${query}`);
      await expect(editor.firstLine).toHaveText(text.split("\n")[0]);
      // The editor draws only the visible lines.
      expect((await download(editor.download)).text).toBe(text);
    }
  });
});

// Loads the data that earlier releases saved, and checks what the app makes of it.
import { load } from "js-yaml";
import { AlertBar, TextEditor } from "../pages/files.mjs";
import { PracticePage } from "../pages/learn.mjs";
import { PlayPage } from "../pages/play.mjs";
import { ScenesPage } from "../pages/teaching.mjs";
import { openApp } from "./app.mjs";
import { goToRoute } from "./navigation.mjs";
import { readRepoFile } from "./repo.mjs";
import { expect } from "./test.mjs";

export const readFixture = (path) => readRepoFile(`tests/compat/fixtures/${path}`);

export function loadRelease(folder) {
  const read = (name) => JSON.parse(readFixture(`${folder}/${name}.json`));
  return { links: read("links"), local: read("local-storage"), session: read("session-storage") };
}

/** Reloads the tab with the recorded sessionStorage, as if the app had been updated while it was open. */
export async function reloadWith(page, items, route) {
  if (page.url() === "about:blank") await openApp(page, "#/learn", { firstVisit: true });
  // The app saves its own state as the page unloads, so the new page has to replace it.
  await page.addInitScript(
    ([items, route]) => {
      sessionStorage.clear();
      for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value);
      history.replaceState("", "", location.pathname + route);
    },
    [items, route],
  );
  await new PlayPage(page).reload();
}

/** Steps backward through the captions, and checks that the recording plays them, not the live figure. */
export async function expectCaptions(figure, captions) {
  await figure.slider.press("End");
  for (const caption of captions.toReversed()) {
    await figure.slider.press("ArrowLeft");
    await expect(figure.caption).toContainText(caption);
  }
  await expect(figure.frame).toHaveCount(0);
}

export async function expectRun(page, { ms, crashed }) {
  const play = new PlayPage(page);
  await play.expectTime().toBe(ms);
  await expect(play.stage.crashedNodes).toHaveCount(crashed);
  const errors = new AlertBar(page).root.filter({ hasNotText: /diverges from the original|no longer exist/ });
  await expect(errors).toBeHidden();
}

/** Recorded JSON, with the field names that the app writes today. */
export const withCurrentNames = (recorded) =>
  JSON.parse(
    JSON.stringify(recorded)
      .replaceAll('"appointed"', '"kafka"')
      .replaceAll('"wires":', '"network":')
      .replaceAll('"mend":', '"heal_link":'),
  );

/** Checks that the open run has every field of `scenario`. */
export async function expectScenario(page, scenario) {
  const editor = new TextEditor(page);
  await editor.open();
  await expect.poll(async () => load(await editor.field.inputValue())).toMatchObject(withCurrentNames(scenario));
  await editor.close();
}

export async function expectSessionWithRedo(page, items, run) {
  await reloadWith(page, items, items["conclave.kept"].split("\n")[0]);
  await expectRun(page, run);
  // The undone action restarted the crashed node.
  const play = new PlayPage(page);
  await play.redo();
  await expect(play.stage.crashedNodes).toHaveCount(0);
}

export async function expectHistoryEntry(page, items, crashed) {
  const [key] = Object.keys(items);
  await reloadWith(page, items, key.slice(key.indexOf("#")));
  await expect(new PlayPage(page).stage.crashedNodes).toHaveCount(crashed);
}

export async function expectSavedScenes(page, local) {
  await goToRoute(page, "#/learn/scenes");
  const titles = JSON.parse(local["conclave.scenes"]).scenes.map((scene) => scene.caption.split("\n")[0]);
  await expect.poll(() => new ScenesPage(page).titles()).toEqual(titles);
}

export async function expectTrainerProgress(page, totals, score) {
  const practice = new PracticePage(page);
  await goToRoute(page, "#/learn/trainer");
  await expect(practice.allTotals).toHaveText(totals.map(String));
  await goToRoute(page, "#/learn/practice");
  await expect.poll(async () => (await practice.score.textContent()).match(/\d+/g)?.map(Number)).toEqual(score);
}

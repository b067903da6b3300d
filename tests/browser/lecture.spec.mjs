// Playing into scenes, and the presenter window.
import { PlayPage } from "./pages/play.mjs";
import { StepsPage } from "./pages/steps.mjs";
import { ScenesPage, TeachersPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { openOfflineExport } from "./support/offline_export.mjs";
import { playUntil } from "./support/playback.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { expect, test } from "./support/test.mjs";

async function presentLecture(page, { isOffline = false } = {}) {
  const teachers = new TeachersPage(page);
  const scenes = new ScenesPage(page);
  await openApp(page, "#/learn/teachers");
  if (isOffline) await openOfflineExport(teachers.saveOffline);
  await teachers.present.click();
  await expect(scenes.skipAhead).toBeVisible();
  await playUntil(page, () => expect(scenes.classQuestion).toBeVisible());
  return scenes;
}

test("Page Down plays into the crash and holds, and a second press skips ahead", async ({ page }) => {
  const scenes = await presentLecture(page);
  await page.keyboard.press("PageDown");
  await expect(scenes.stepTitle).toHaveText("The leader crashes");
  expect(await scenes.time()).toBeLessThan(800);
  await expect(scenes.classQuestion).toBeHidden();
  await playUntil(page, () => expect(scenes.classQuestion).toBeVisible());
  expect(await scenes.time()).toBe(910);
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(scenes.stepTitle).toHaveText("A follower starts an election");
  expect(await scenes.time()).toBeGreaterThan(940);

  await test.step("the scene can be continued step by step", async () => {
    const steps = new StepsPage(page);
    await scenes.button(/^Try it yourself/).click();
    await steps.speed.selectOption({ label: "Step by step" });
    await steps.mainButton.click();
    await expect(steps.stepTitle).toContainText("votes for");
    await page.keyboard.press("PageDown");
    await expect(steps.list).toHaveCount(0);
  });
});

for (const isOffline of [false, true]) {
  test(`the presenter window follows and controls the lecture ${isOffline ? "offline" : "online"}`, async ({
    page,
  }) => {
    test.slow();
    const scenes = await presentLecture(page, { isOffline });
    const popup = await scenes.openPresenter();
    const notes = popup.getByRole("main");
    await expect(notes).toContainText(/booking system.*both sell it.*The leader crashes/);
    await expect(notes).toHaveCSS("display", "grid");
    await expect(notes.getByRole("img")).toBeVisible();
    await expect(notes).toContainText(/Planned: minutes 0–\d+ of 50/);
    await expect(notes.getByRole("timer")).toHaveText(/^\d+:\d\d elapsed$/);
    await expect(notes.getByRole("timer")).not.toHaveText("0:00 elapsed");
    await expect(scenes.main).not.toContainText("both sell it");
    await popup.keyboard.press("PageDown");
    await expect(scenes.stepTitle).toHaveText("The leader crashes");
    await page.keyboard.press("PageUp");
    await expect(notes).toContainText("Scene 1 of 10");

    // An offline file has to replace its window after a reload.
    const presenter = () => page.context().pages().at(-1);
    const reload = (tab) =>
      Promise.all([isOffline && page.waitForEvent("popup"), tab.evaluate(() => location.reload())]);
    await Promise.all([page.waitForEvent("load"), reload(page)]);
    await expect(scenes.presentation).toBeVisible();
    await presenter().getByRole("button", { name: "Next" }).click();
    await expect(scenes.stepTitle).toHaveText("The leader crashes");
    await (isOffline ? reload(presenter()) : presenter().reload());
    await expect(presenter().getByRole("main")).toContainText("Scene 2 of 10");
    await presenter().close();
    await page.evaluate(() => (sessionStorage["conclave.presenter-start"] = Date.now() - 23 * 60_000));
    const reopened = await scenes.openPresenter();
    await expect(reopened.getByRole("timer")).toHaveText(/^2\d:\d\d elapsed$/);
    await expect(reopened.getByRole("main")).toContainText("Scene 2 of 10");
    await goToRoute(page, "#/learn/teachers");
    await expect.poll(() => reopened.isClosed()).toBe(true);
  });
}

test("a teacher's notes appear as plain text, and a blocked window is reported", async ({ page }) => {
  const scenes = new ScenesPage(page);
  await presetStorage(page, { "conclave.scenes": readRepoFile("tests/golden/scenes_1.json") });
  await openApp(page, "#/learn/scenes");
  await scenes.rows.first().getByText("Notes for the presenter window").click();
  await scenes.rows.first().getByLabel("Speaker notes").fill("Ask <b>why</b>");
  await scenes.rows.first().getByLabel("Planned minutes").fill("7");
  await scenes.present.click();
  const popup = await scenes.openPresenter();
  await expect(popup.getByRole("main")).toContainText(/minutes 0–7 of 7.*Ask <b>why<\/b>/s);
  await scenes.button(/^Scene 2/).click();
  await expect(popup.getByRole("button", { name: "Next" })).toBeDisabled();
  await popup.close();
  await page.evaluate(() => (window.open = () => null));
  await scenes.presenterButton.click();
  await expect(new PlayPage(page).notice).toContainText("Allow pop-ups");
});

// Scenes: moments that a teacher saves from Play, reorders, presents, prints and shares.
import { PlayPage } from "./pages/play.mjs";
import { printedPageCount, PrintoutPage, ScenesPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import { download, dropFile } from "./support/files.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { openOfflineExport } from "./support/offline_export.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

/** Two scenes: "Cut off", which is locked, and "Break it", which lets students use the controls. */
const SAVED_SCENES = readRepoFile("tests/golden/scenes_1.json");
const viewports = ["desktop", "phone"];

async function openSavedScenes(page, path = "") {
  await presetStorage(page, { "conclave.scenes": SAVED_SCENES });
  await openApp(page, `#/learn/scenes${path}`);
  return new ScenesPage(page);
}

test("a moment saved from Play can be captioned and presented", async ({ page }) => {
  await openApp(page, "#/play/raft?n=3&seed=4&t=3s");
  const [play, scenes] = [new PlayPage(page), new ScenesPage(page)];
  await play.chooseFromMenu("Add this moment to My scenes");
  await expect(play.notice).toContainText("You now have 1 scene under");
  await goToRoute(page, "#/learn/scenes");
  await page.reload();
  await expect(scenes.previews).toBeVisible();
  await scenes.captionFields.fill("Three nodes\nOne of them leads.");
  await scenes.questionFields.fill("How many may fail?");
  await scenes.present.click();
  await expect(scenes.stepTitle).toHaveText("Three nodes");
  await expect(scenes.classQuestion).toHaveText("How many may fail?");
  await expect(scenes.presentation).toBeVisible();
  await expect.poll(() => scenes.time()).toBe(3000);
});

test("Page Down and Page Up move between a locked scene and an interactive one", async ({ page }) => {
  const scenes = await openSavedScenes(page, "/1");
  await expect(scenes.stepTitle).toHaveText("Cut off");
  await expect(scenes.controls).toBeHidden();
  await page.keyboard.press("PageDown");
  await expect(scenes.stepTitle).toHaveText("Break it");
  await expect(page).toHaveURL(/#\/learn\/scenes\/2$/);
  await expect(scenes.actionBar).toBeVisible();
  await expect(scenes.classQuestion).toContainText("What did you break");
  await checkScreens(page, { viewports });
  await showOn(page, "desktop");
  await page.keyboard.press("k");
  await expect(scenes.stepTitle).not.toHaveText("Break it");
  await page.keyboard.press("PageUp");
  await expect(scenes.stepTitle).toHaveText("Cut off");
});

test("scenes can be reordered, removed and restored, and they survive a reload", async ({ page }) => {
  const scenes = await openSavedScenes(page);
  const expectTitles = (...titles) => expect.poll(() => scenes.titles()).toEqual(titles);
  await expectTitles("Cut off", "Break it");
  await scenes.moveDown(1).click();
  await expectTitles("Break it", "Cut off");
  await expect(scenes.moveDown(2)).toBeFocused();
  await scenes.removeButtons.first().click();
  await expectTitles("Cut off");
  await page.reload();
  await scenes.undo.click();
  await expectTitles("Break it", "Cut off");
  await page.reload();
  await expectTitles("Break it", "Cut off");
  await expect(scenes.previews).toHaveCount(2);
  await checkScreens(page, { viewports });
});

test("a link shares the scenes, and a list that is too long for a link can be exported", async ({ page }) => {
  const scenes = await openSavedScenes(page);
  await expect(scenes.shareLink).toHaveValue(/#\/learn\/scenes\/1\?e=1\./);
  const link = await scenes.shareLink.inputValue();
  const longScene = { ...JSON.parse(SAVED_SCENES).scenes[0], caption: "x".repeat(400), question: "y".repeat(400) };
  await scenes.importField.fill(JSON.stringify({ scenes: Array(10).fill(longScene) }));
  await scenes.add.click();
  await expect(scenes.main).toContainText("Links over 8,000 characters can get truncated");
  await expect(scenes.shareLink).toBeHidden();
  expect(JSON.parse((await download(scenes.export)).text).scenes).toHaveLength(12);
  await goToRoute(page, link);
  await expect(scenes.stepTitle).toHaveText("Cut off");
  await expect(scenes.addToMyScenes).toBeVisible();
});

test("a scenes file dropped on Play opens the presentation", async ({ page }) => {
  await openApp(page, "#/play/raft?t=2s");
  await dropFile(new PlayPage(page).headline, "monday.json", SAVED_SCENES);
  await expect(new ScenesPage(page).stepTitle).toHaveText("Cut off");
});

test("the handout fits two scenes on a page, each with a picture and room to write", async ({ page }) => {
  await openSavedScenes(page, "/handout");
  const handout = new PrintoutPage(page);
  await expect(handout.pictures).toHaveCount(2);
  await expect(handout.answerLines).toHaveCount(2);
  await expect(handout.pictures.first()).toHaveAccessibleName(/.{11}/);
  expect(await printedPageCount(page)).toBe(1);
  await checkScreens(page, { viewports });
});

test("the offline file contains the scenes and the lessons", async ({ page }) => {
  test.slow();
  await openOfflineExport((await openSavedScenes(page)).saveOffline);
  const scenes = new ScenesPage(page);
  await expect(scenes.stepTitle).toHaveText("Cut off");
  await goToRoute(page, "#/learn/heartbeats/1");
  await expect(scenes.title).toContainText("Heartbeats");
  await goToRoute(page, "#/learn/scenes");
  await expect(scenes.bundledScenes).toHaveText(["Cut off", "Break it"]);
});

test("the scenes that an offline file starts on are listed, and can be opened and copied", async ({ page }) => {
  const scenes = await openSavedScenes(page);
  await expect(scenes.shareLink).toHaveValue(/#\/learn\/scenes\/1\?e=1\./);
  const { hash } = new URL(await scenes.shareLink.inputValue());
  await scenes.removeButtons.first().click();
  await expect(scenes.rows).toHaveCount(1);
  await scenes.removeButtons.click();
  await expect(scenes.main).toContainText("Create your first scene");
  await goToRoute(page, "#/learn/teachers");
  await expect(scenes.title).toHaveText("For teachers");
  await page.evaluate((content) => {
    document.head.append(Object.assign(document.createElement("meta"), { name: "offline-start", content }));
  }, hash);
  await goToRoute(page, "#/learn/scenes");
  await expect(scenes.bundledScenes).toHaveText(["Cut off", "Break it"]);
  await expect(scenes.main).not.toContainText("Create your first scene");
  await checkScreens(page, { viewports });
  await showOn(page, "desktop");
  await scenes.addToMyScenes.click();
  await expect.poll(() => scenes.titles()).toEqual(["Cut off", "Break it"]);
  await scenes.link("Break it").click();
  await expect(scenes.stepTitle).toHaveText("Break it");
});

test("a fault in a presented scene survives a reload and Back", async ({ page }) => {
  const [scenes, play] = [await openSavedScenes(page, "/2"), new PlayPage(page)];
  await expect(scenes.stepTitle).toHaveText("Break it");
  await play.crashNode(2);
  const restart = page.getByRole("button", { name: "Restart N2" });
  await play.reload();
  await expect(restart).toBeVisible();
  await play.press("PageUp");
  await expect(scenes.stepTitle).toHaveText("Cut off");
  await page.goBack();
  await expect(restart).toBeVisible();
});

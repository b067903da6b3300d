// Lessons: steps, predictions, free play and presentation mode.
import { LessonPage } from "./pages/learn.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { playUntil } from "./support/playback.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function openLesson(page, route) {
  await openApp(page, `#/learn/${route}`);
  const lesson = new LessonPage(page);
  await lesson.expectMode("Held");
  return lesson;
}

test("Page Down and Page Up move between steps and update the URL", async ({ page }) => {
  const lesson = await openLesson(page, "heartbeats/1");
  await expect(lesson.title).toContainText("Heartbeats");
  await lesson.expectStep(1);
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await lesson.expectStep(2);
  await lesson.expectMode("Held");
  await expect(page).toHaveURL(/#\/learn\/heartbeats\/2$/);

  await page.keyboard.press("PageUp");
  await lesson.expectStep(1);
  await page.goBack();
  await lesson.expectStep(2);
});

test("a wrong prediction gets the correct answer, the deciding event and its causes", async ({ page }) => {
  const lesson = await openLesson(page, "vote-on-disk/4");
  await expect(lesson.title).toContainText("Why votes must be persisted");
  await lesson.choices.filter({ hasText: "No new leader is elected" }).click();
  await playUntil(page, () => expect(lesson.feedback).toContainText(/Not quite\. N\d became leader .+ later/));
  await expect(lesson.feedback).toContainText(/Deciding event: N\d receives N\d's vote/);
  await expect(lesson.correctChoice).toHaveCount(1);
  await lesson.causesToggle.click();
  await expect(lesson.causes.first()).toBeVisible();
  await lesson.expectMode("Held");
});

test("the first lesson shows only what it has taught, until free play starts", async ({ page }) => {
  const lesson = await openLesson(page, "what-a-leader-is-for/1");
  const picture = lesson.simulation.locator(".stage");
  const fencingTab = lesson.simulation.getByRole("button", { name: "Fencing", exact: true });
  await expect(picture).toContainText("×2");
  await expect(picture).not.toContainText(/leader|follower|term|token|timer/i);
  await expect(fencingTab).toBeHidden();

  await lesson.steps.nth(3).click();
  await expect(picture).toContainText("Follower");
  await lesson.choices.first().click();
  await playUntil(page, () => expect(lesson.feedback).toContainText("Not quite. The followers first have to notice"));
  await expect(lesson.correctChoice).toContainText("Sales stop for a moment");
  await expect(picture).not.toContainText(/term|token|timer|quorum/i);

  await lesson.tryIt.click();
  await expect(picture).toContainText(/term \d/);
  await expect(fencingTab).toBeVisible();
  await lesson.leaveFreePlay.click();
  await expect(picture).not.toContainText(/term|token|timer|quorum/i);
});

test("Replay, the scrubber and Space control a step, and its text follows", async ({ page }) => {
  const lesson = await openLesson(page, "split-vote/5");
  await expect(lesson.main).toContainText("Step 5 of 6");
  await lesson.replay.click();
  const { watch } = JSON.parse(readRepoFile("assets/lessons/split-vote.en.json")).steps[4];
  await expect(lesson.caption).toHaveText(watch);

  await lesson.position.press("End");
  await expect(lesson.caption).toContainText("is now the leader");
  await lesson.position.fill("100");
  await expect(lesson.caption).toHaveText(watch);
  await page.keyboard.press("Space");
  await expect(lesson.caption).toContainText("is now the leader");
});

test("a question leaves the stage its size, and its answer retires the caption", async ({ page }) => {
  const lesson = await openLesson(page, "split-vote/1");
  const picture = page.locator(".stage");
  for (const viewport of [VIEWPORTS.desktop, VIEWPORTS.phone]) {
    await page.setViewportSize(viewport);
    await goToRoute(page, "#/learn/split-vote/1");
    await lesson.expectStep(1);
    const stage = await picture.boundingBox();
    await goToRoute(page, "#/learn/split-vote/2");
    await expect(lesson.choices.first()).toBeInViewport();
    await expect(lesson.caption).toContainText("term 1");
    expect(await picture.boundingBox()).toEqual(stage);
    await lesson.answerAndClick(lesson.skip);
    await expect(lesson.feedback).toBeInViewport();
    await expect(page, "skipping the wait stays on the step").toHaveURL(/split-vote\/2$/);
    await expect(lesson.caption).toBeHidden();
    expect(await picture.boundingBox()).toEqual(stage);
  }
});

test("Escape starts free play, which has the action bar and its Partition shortcut", async ({ page }) => {
  const lesson = await openLesson(page, "raft-election/5");
  const cancel = lesson.actionBar.getByRole("button", { name: "Cancel" });
  await page.keyboard.press("x");
  await page.keyboard.press("Escape");
  await expect(lesson.nextChange).toBeVisible();
  await expect(lesson.actionBar.getByRole("button", { name: "Partition" })).toBeVisible();
  await expect(cancel).toBeHidden();
  await page.keyboard.press("x");
  await expect(cancel).toBeVisible();
});

test("a prediction, and then a fault in free play, survive a reload", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openApp(page, "#/learn/what-a-leader-is-for/4");
  const lesson = new LessonPage(page);
  await lesson.choices.first().click();
  await page.reload();
  await expect(lesson.feedback).toBeVisible();
  await lesson.button("Try it yourself").click();
  await page.getByRole("button", { name: "Crash N1" }).click();
  await page.reload();
  await expect(page.getByRole("button", { name: "Restart N1" })).toBeVisible();
});

test("free play fast-forwards through idle time", async ({ page }) => {
  const lesson = await openLesson(page, "lease/2");
  await lesson.expectStep(2);
  await page.keyboard.press("k");
  await lesson.expectMode("Free");
  await page.keyboard.press("Space");
  await expect(lesson.fastForward).toBeVisible();
});

test("a step highlights part of the stage until free play starts, and a teacher's link locks the run", async ({
  page,
}) => {
  const lesson = await openLesson(page, "split-brain/4");
  await expect(lesson.highlightedStore).toHaveCSS("stroke-width", "3.5px");
  await checkScreens(page);
  await page.setViewportSize({ width: 1280, height: 800 });
  await lesson.tryIt.click();
  await expect(lesson.highlightedStore).toHaveCount(0);

  await goToRoute(page, "#/learn/split-brain/3?lock=1&controls=none&ask=0");
  await page.reload();
  await lesson.expectStep(3);
  await expect(lesson.controls).toBeHidden();
  await expect(lesson.question).toHaveCount(0);
  await page.keyboard.press("k");
  await waitInPage(page);
  await lesson.expectMode("Held");
});

test("free play can show the run as a space-time diagram", async ({ page }) => {
  const lesson = await openLesson(page, "heartbeats/2");
  await expect(lesson.controls).toBeHidden();
  await lesson.tryIt.click();
  await expect(lesson.scrubber).toBeVisible();
  await expect(lesson.diagram).toHaveCount(0);
  await lesson.chooseFromMore("Show the message diagram");
  await expect(lesson.diagram).toBeVisible();
  await expect(lesson.scrubber).toHaveCount(0);
  const before = await lesson.time();
  await lesson.diagram.press("Home");
  await expect.poll(() => lesson.time()).toBeLessThan(before);
  await checkScreens(page, {
    viewports: ["desktop", "projector"],
    check: async () => expect((await lesson.diagram.boundingBox()).height).toBeGreaterThan(100),
  });
  await lesson.chooseFromMore("Hide the message diagram");
  await expect(lesson.diagram).toHaveCount(0);
});

test("presentation mode enters and leaves full screen from the menu and by key", async ({ page }) => {
  const lesson = await openLesson(page, "heartbeats/1");
  const expectFullScreen = (is) => expect.poll(() => page.evaluate(() => !!document.fullscreenElement)).toBe(is);
  for (const toggle of [() => lesson.togglePresentation(), () => page.keyboard.press("j")]) {
    await toggle();
    await expectFullScreen(true);
    await expect(lesson.presentation).toBeVisible();
    await toggle();
    await expectFullScreen(false);
    await expect(lesson.presentation).toHaveCount(0);
  }

  await test.step("the button still works after the browser has left full screen", async () => {
    await lesson.togglePresentation();
    await expectFullScreen(true);
    await page.evaluate(() => document.exitFullscreen());
    await expectFullScreen(false);
    await lesson.togglePresentation();
    await expect(lesson.presentation).toHaveCount(0);
  });
});

test("present=1 doesn't request full screen, and a blocked request shows a notice", async ({ page }) => {
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError("blocked"));
  });
  const lesson = await openLesson(page, "heartbeats/1?present=1");
  await expect(lesson.presentation).toBeVisible();
  await expect(lesson.stepTitle).toBeVisible();
  expect(await lesson.notice.filter({ hasText: "full-screen" }).count()).toBe(0);

  await page.keyboard.press("j");
  await expect(lesson.presentation).toHaveCount(0);
  await lesson.togglePresentation();
  await expect(lesson.notice).toContainText("blocked full-screen mode");
  await expect(lesson.presentation).toBeVisible();
});

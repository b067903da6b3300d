// The Learn index, course progress, practice and the reference pages.
import { LearnIndex, LearnPage, LessonPage, PracticePage, RealSystemPage } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { playUntil } from "./support/playback.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("Learn loads on demand from Play, lists lessons with thumbnails and links back", async ({ page, requests }) => {
  await openApp(page, "#/play/raft?t=2s");
  expect(requests.filter((url) => /lessons|interview|wild/.test(url))).toEqual([]);
  const index = new LearnIndex(page);
  await index.navLink("Learn").click();
  await expect(index.title).toHaveText("Learn");
  await expect(page).toHaveTitle("Learn | Conclave");
  await expect(index.lessons.nth(11)).toBeAttached();
  const thumbnail = index.thumbnail("Split brain and fencing tokens");
  await expect(thumbnail.leaders).toHaveCount(2);
  await expect(thumbnail.nodes).toHaveCount(5);
  await index.navLink("Play").click();
  await expect(new PlayPage(page).clusterPicker).toBeVisible();
});

/** Goes back one step, and then on to the last one again. */
async function finishFromLastStep(page) {
  await expect(new LessonPage(page).courseProgress).toBeVisible();
  const steps = page.locator(".step-dots button");
  // A phone hides the dots.
  await steps.nth(-2).dispatchEvent("click");
  await expect(steps.nth(-2)).toHaveAttribute("aria-current", "step");
  await steps.last().dispatchEvent("click");
}

test("a phone shows all three entry points, and Continue resumes the course", async ({ page }) => {
  await page.setViewportSize(VIEWPORTS.phone);
  await openApp(page, "#/learn");
  const [index, lesson] = [new LearnIndex(page), new LessonPage(page)];
  for (const link of [index.continueCourse, index.interviewPrep, index.forTeachers])
    await expect(link).toBeInViewport({ ratio: 1 });
  await index.continueCourse.click();
  await expect(lesson.title).toContainText("Why a cluster needs a leader");

  // Loading a step past the end opens the last step.
  await page.goto("about:blank");
  await openApp(page, "#/learn/what-a-leader-is-for/9");
  await expect(lesson.courseProgress, "a link doesn't finish the lesson").toContainText(/\b0 of \d+ lessons/);
  await finishFromLastStep(page);
  await expect(lesson.courseProgress).toContainText(/\b1 of \d+ lessons finished/);
  await lesson.nextLesson.click();
  await expect(lesson.title).toContainText("Heartbeats");
  await lesson.expectStep(1);
  await goToRoute(page, "#/learn/heartbeats/3");
  await lesson.expectStep(3);

  await goToRoute(page, "#/learn");
  await page.reload();
  await expect(index.continueCourse).toHaveAttribute("href", "#/learn/heartbeats/3");
  await expect(index.finishedLessons).toHaveCount(1);
  await checkScreens(page);
});

test("the course continues after the guide, and Practice after the lessons", async ({ page }) => {
  await openApp(page, "#/learn/bully/10");
  await finishFromLastStep(page);
  const [index, practice] = [new LearnIndex(page), new PracticePage(page)];
  await index.link("Practice questions").click();
  await expect(practice.caption).toContainText("Bully:");
  await practice.reviewTab.click();
  await practice.deleteProgress.click();
  await goToRoute(page, "#/learn");
  await expect(index.link("Read the guide")).toBeVisible();
  await page.evaluate(() => localStorage.setItem("conclave.guide-read", "1"));
  await page.reload();
  await expect(index.continueCourse).toHaveAttribute("href", "#/learn/short-and-long/1");
  await expect(index.link("Read the guide")).toHaveCount(0);
});

test("progress from an earlier release is kept and can be deleted", async ({ page }) => {
  const stored = JSON.parse(readRepoFile("tests/compat/fixtures/browser/local-storage.json"));
  await presetStorage(page, { ...stored, "conclave.practice": "3/5" });
  await openApp(page, "#/learn");
  await expect(new LearnIndex(page).continueCourse).toHaveAttribute("href", "#/learn/heartbeats/1");
  await goToRoute(page, "#/learn/practice");
  const practice = new PracticePage(page);
  await expect(practice.score).toContainText("3 of 5 correct");
  await practice.reviewTab.click();
  await practice.deleteProgress.click();
  await practice.questionsTab.click();
  await expect(practice.score).toContainText("No answers yet");
});

test("practice hides the outcome, grades the answer and keeps the score", async ({ page }) => {
  await openApp(page, "#/learn/practice");
  const practice = new PracticePage(page);
  await practice.algorithm.selectOption("raft");
  await practice.difficulty.selectOption("Easy");
  await expect(practice.caption).toContainText("Raft:");
  await expect(practice.headlineDetails).toBeHidden();
  await practice.choices.first().click();
  await playUntil(page, () => expect(practice.feedback).toBeVisible());
  const feedback = await practice.feedback.textContent();
  await page.reload();
  await expect(practice.feedback).toHaveText(feedback);
  await expect(practice.algorithm).toHaveValue("raft");
  await practice.algorithm.selectOption("zab");
  await expect(practice.difficulty, "Zab has no easy question").toHaveValue("0");
  await expect(practice.feedback).toHaveCount(0);
  await expect(practice.score).toContainText("of 1 correct");
});

test("the main button in practice reveals the result before it moves on", async ({ page }) => {
  await openApp(page, "#/learn/practice");
  const practice = new PracticePage(page);
  await practice.algorithm.selectOption("lease");
  await expect(practice.caption).toContainText("Lease:");
  await checkScreens(page);
  await practice.answerAndClick(practice.nextQuestion);
  await expect(practice.feedback).toBeVisible();
  await expect(practice.score).toContainText("of 1 correct");
  await practice.nextQuestion.click();
  await expect(practice.feedback).toHaveCount(0);
});

test("a real system's page replays its failures beside its default settings", async ({ page }) => {
  await openApp(page, "#/learn/wild/kraft");
  const system = new RealSystemPage(page);
  await expect(system.title).toContainText("KRaft");
  await system.steps.nth(2).click();
  await expect(system.caption).toContainText("2 active controllers");
  await expect(system.defaults).toContainText("controller.quorum.fetch.timeout.ms");
  await system.scenarios.nth(1).click();
  await expect(system.steps).toHaveCount(3);
  await checkScreens(page);
});

test("an unknown mock interview or lesson shows an error", async ({ page, allowErrors }) => {
  allowErrors(/404/);
  await openApp(page, "#/learn/interview/mock/zz");
  const learn = new LearnPage(page);
  await expect(learn.title).toHaveText("Page not found");
  await expect(learn.link("All lessons")).toBeVisible();
  await expect(learn.announcement).toHaveText("");
  await goToRoute(page, "#/learn/nothing-here/1");
  await expect(learn.alert).toContainText("This page doesn't exist");
});

test("an incident page is accessible and fits the screen", async ({ page }) => {
  await openApp(page, "#/learn/incident/kafka-lost-message");
  await expect(new LearnPage(page).steps.first()).toBeVisible();
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("Back closes an open dialog", async ({ page }) => {
  const play = new PlayPage(page);
  await openApp(page, "#/learn/exercises");
  await goToRoute(page, "#/learn/exercises/two-leaders");
  await play.chooseFromMore("Links");
  await expect(play.networkDialog).toBeVisible();
  await page.goBack();
  await expect(play.openDialog).toHaveCount(0);
});

test("a fault in a practice question survives a reload with its answer, but not the next question", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  // The time picks the question.
  await page.addInitScript(() => (Date.now = () => 1_800_000_000_000));
  await openApp(page, "#/learn/practice");
  const [practice, play] = [new PracticePage(page), new PlayPage(page)];
  await practice.choices.first().click();
  await expect(practice.feedback).toBeVisible();
  await play.crashNode(2);
  await expect(practice.actionBar).toBeVisible();
  const headline = await practice.headline.textContent();
  await play.reload();
  await expect(practice.actionBar).toBeVisible();
  await expect(practice.headline).toHaveText(headline);
  await expect(practice.feedback).toBeVisible();
  await practice.nextQuestion.click();
  await expect(practice.actionBar).toBeHidden();
});

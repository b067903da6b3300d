// Solving an exercise, handing it in, opening an answer link and creating an exercise.
import { ExercisePage } from "./pages/exercises.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { StepsPage } from "./pages/steps.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute, reload, storedItem } from "./support/navigation.mjs";
import { playUntil } from "./support/playback.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens, expectAccessible, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const RECORDED = readRepoFile("tests/compat/fixtures/expected/answer-links.jsonl")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
const recordedLink = (name) => RECORDED.find((entry) => entry.name === name).args[1];
const savedProgress = async (page) => (await storedItem(page, "conclave.trainer")) ?? "";

async function openExercises(page, route) {
  await openApp(page, route);
  return new ExercisePage(page);
}

test("the list opens an exercise with its task, goals and run", async ({ page }) => {
  const exercise = await openExercises(page, "#/learn/exercises");
  await expect(exercise.cards.nth(19)).toBeVisible();
  await checkScreens(page, { viewports: ["desktop", "phone"] });
  await showOn(page, "desktop");
  const { title, about } = JSON.parse(readRepoFile("assets/exercises/time-outs.en.json"));
  await exercise.cards.filter({ hasText: title }).click();
  await expect(exercise.title).toHaveText(title);
  await expect(exercise.task).toHaveText(about);
  await expect(exercise.goals.first()).toBeVisible();
  await expect(exercise.stage.nodes.first()).toBeVisible();
  await expect(exercise.alert).toHaveCount(0);
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("the reference solution reaches the goals, and a forbidden fault is reported", async ({ page }) => {
  const exercise = await openExercises(page, "#/learn/exercises/two-leaders");
  await expect(exercise.allowedActions).toContainText("isolate nodes (once)");
  await exercise.showSolution.click();
  await playUntil(page, () => expect(exercise.reachedGoals.first()).toBeVisible());
  await expect(exercise.feedback).toContainText("This is the reference solution");
  await expect(exercise.faultCount).toHaveText("1 fault");

  await exercise.startOver.click();
  await expect(exercise.openGoals.first()).toBeVisible();
  await expect(exercise.targetActions.first()).toBeVisible();
  await page.keyboard.press("k");
  await expect(exercise.feedback).toContainText("the action “crash nodes”, which isn't allowed");

  await exercise.startOver.click();
  await expect(exercise.faultCount).toHaveText("0 faults");
});

test("solving an exercise shows par, an answer link and the next exercise", async ({ page }) => {
  const exercise = await openExercises(page, "#/learn/exercises/no-majority?seed=17");
  await expect(exercise.tools).toHaveText([/^Crash/, "More"]);
  expect(await exercise.main.innerText(), "par would give away the answer").not.toMatch(/\b3\b(?<!Hint 3)/);
  for (let crashes = 1; crashes <= 3; crashes++) {
    await exercise.crashTarget.click();
    await expect(exercise.faultCount).toContainText(`${crashes} fault`);
  }
  const lastCrash = await exercise.time();
  await expect(exercise.verdict).toContainText("You used 3 faults, which matches par");
  expect(await exercise.time(), "the verdict doesn't wait for the run to settle").toBeLessThan(lastCrash + 10_000);
  expect(await savedProgress(page)).toContain("exercise/no-majority");
  await expect(exercise.nextExercise).toHaveAttribute("href", "#/learn/exercises/bully-takes-over");
  const link = await exercise.answerLink.inputValue();
  expect(link).toContain("#/learn/exercises/no-majority?seed=17&answer=1.");

  await exercise.showSolution.click();
  await expect(exercise.feedback).toContainText("This is the reference solution. Your own run is kept.");
  await exercise.backToMyRun.click();
  await expect(exercise.answerLink).toHaveValue(link);

  await goToRoute(page, link);
  await expect(exercise.verdict).toContainText("3 faults and seed 17");
  await expect(exercise.verdictTitle).toHaveText("Solved");
  await expect(exercise.submittedActions).toHaveCount(3);
  await expect(exercise.actionBar).toHaveCount(0);

  await test.step("the answer survives Back, a reload and starting over in a second tab", async () => {
    await page.goBack();
    await expect(exercise.answerLink).toHaveValue(link);
    const other = await openExercises(await page.context().newPage(), "#/learn/exercises/no-majority?seed=17");
    await expect(other.answerLink).toHaveValue(link);
    await other.startOver.click();
    await other.crashTarget.click();
    await expect(exercise.otherVersions).toHaveText(["Unfinished, with 1 fault"]);
    await reload(page);
    await expect(exercise.answerLink).toHaveValue(link);
    await other.otherVersions.click();
    await expect(other.answerLink).toHaveValue(link);
  });
});

test("an answer link shows its verdict without changing the viewer's progress", async ({ page }) => {
  const exercise = await openExercises(page, recordedLink("built-in, solved"));
  await expect(exercise.verdictTitle).toHaveText("Solved");
  await expect(exercise.title).toHaveText("Two leaders with one fault");
  await expectAccessible(page);
  await goToRoute(page, recordedLink("custom, not solved"));
  await expect(exercise.title).toHaveText("For class 4b");
  await expect(exercise.verdictTitle).toHaveText("Not solved");
  await expect(exercise.verdict).toContainText("doesn't meet the goal “two nodes act as leader at once”");
  expect(await savedProgress(page)).not.toContain("exercise/");

  await test.step("a truncated link shows an error and offers the exercise", async () => {
    await goToRoute(page, recordedLink("built-in, solved").slice(0, -9));
    await expect(exercise.alert).toContainText("may have been truncated");
    await exercise.tryExercise.click();
    await expect(exercise.actionBar).toBeVisible();
  });
});

test("a teacher gets links for students and for grading, for built-in and custom exercises", async ({ page }) => {
  const exercise = await openExercises(page, "#/learn/exercises/two-leaders");
  await exercise.forTeachers.click();
  await exercise.seed.fill("17");
  await expect(exercise.studentLink).toHaveValue(/#\/learn\/exercises\/two-leaders\?seed=17$/);
  await expect(exercise.gradingLink).toHaveAttribute("href", "#/learn/grade?exercise=two-leaders");

  await goToRoute(page, "#/learn/exercises");
  const { base, solution } = JSON.parse(readRepoFile("assets/exercises/two-leaders.en.json"));
  await exercise.runLink.fill(JSON.stringify({ ...base, interventions: solution }));
  await exercise.create.click();
  await expect(exercise.goalOption("Two nodes act as leader")).toBeVisible();
  await exercise.titleField.fill("For class 4b");
  await expect(exercise.gradingLink).toBeVisible();
  const link = await exercise.studentLink.inputValue();
  await reload(page);
  await expect(exercise.studentLink).toHaveValue(link);
  await expect(exercise.gradingLink).toHaveAttribute("href", `#/learn/grade?e=${link.split("own?e=")[1]}`);
  await goToRoute(page, link);
  await expect(exercise.title).toHaveText("For class 4b");
  await expect(exercise.showSolution).toHaveCount(0);
  await goToRoute(page, "#/learn/exercises");
  await exercise.link("For class 4b").click();
  await expect(exercise.studentLink).toHaveValue(link);
});

test("the Share dialog turns the run on the Play page into an exercise", async ({ page }) => {
  await openApp(page, "#/play/raft?n=5&seed=3&t=2s");
  const play = new PlayPage(page);
  await page.keyboard.press("c");
  await expect(play.headline).toContainText("You isolated leader N2");
  await play.shareButton.click();
  await new ShareDialog(page).createExercise.click();
  await expect(new ExercisePage(page).goalOption("Two nodes act as leader")).toBeVisible();
});

test("an exercise that was made step by step gives students the step list", async ({ page }) => {
  const [steps, exercise] = [new StepsPage(page), new ExercisePage(page)];
  const splitVote = async () => {
    for (const node of ["N1", "N2", "N3"]) await steps.choose(`Time out ${node}`);
    await steps.deliver("RequestVote", "N1", "N2");
  };
  await steps.start("#/play/raft?n=3&t=0");
  await splitVote();
  await steps.shareButton.click();
  await page.getByRole("tab", { name: "Link" }).click();
  await new ShareDialog(page).createExercise.click();
  await expect(exercise.goalOption(/vote/)).toBeChecked();
  await goToRoute(page, await exercise.studentLink.inputValue());
  await expect(exercise.tools).toHaveText(["More"]);
  await page.keyboard.press("b");
  await expect(steps.notice).toContainText("one node at a time");
  await splitVote();
  await expect(exercise.verdictTitle).toHaveText("Solved");
  await reload(page);
  await expect(exercise.verdictTitle).toHaveText("Solved");
  await expect(steps.list).toBeVisible();
});

test("an opened hint stays open after a reload", async ({ page }) => {
  const exercise = await openExercises(page, "#/learn/exercises/time-outs");
  await exercise.main.getByText("Hint 2").click();
  await expect.poll(() => page.evaluate(() => history.state)).toContain("hint 2");
  await reload(page);
  await expect(exercise.main.locator("details[open] summary")).toHaveText("Hint 2");
});

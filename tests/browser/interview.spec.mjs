// Interview questions, study plans and the cheat sheet.
import { CheatSheetPage, InterviewPage } from "./pages/interview.mjs";
import { PracticePage } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { printedPageCount } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens, expectAccessible, showOn, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("Space moves from the question to the timer to the answer and its simulation", async ({ page }) => {
  await openApp(page, "#/learn/interview/fencing-token");
  const card = new InterviewPage(page);
  await expect(card.title).toContainText("fencing token");
  await expect(card.points).toHaveCount(0);
  await checkScreens(page);
  await showOn(page, "desktop");
  await page.keyboard.press("Space");
  await expect(card.timer).toBeVisible();
  await expect(card.hints).toHaveCount(3);
  await page.keyboard.press("Space");
  await expect(card.caption).toContainText("with token 33");
  await expect(card.points).toHaveCount(0);
  await card.checklist.click();
  await expect(card.points.nth(3)).toBeVisible();
  await card.button("Step through it").click();
  await expect(card.picture).toContainText(/1\/\d/);
  await checkScreens(page);
});

test("a missed question is scheduled for review until progress is deleted", async ({ page }) => {
  await openApp(page, "#/learn/interview/isr");
  const [card, review] = [new InterviewPage(page), new PracticePage(page)];
  await card.startTimer.click();
  await card.showAnswer.click();
  await card.gotIt.click();
  await page.reload();
  await card.missedIt.click();
  await goToRoute(page, "#/learn/trainer");
  await expect(review.totals("Interview")).toHaveText(["1", "0", "1"]);
  await expect(review.main).toContainText("1 card comes back in 10 minutes");
  await checkScreens(page, { viewports: ["desktop", "phone"] });
  await review.deleteProgress.click();
  await expect(review.status).toContainText("Progress deleted");
  await expect(review.allTotals).toHaveCount(0);
  await page.reload();
  await review.button("Undo delete").click();
  await expect(review.main).toContainText("1 card comes back in 10 minutes");
});

test.describe("on a phone", () => {
  test.use({ viewport: VIEWPORTS.phone, hasTouch: true });

  test("every answer has its picture and three lines on the first screen", async ({ page }) => {
    test.slow();
    await openApp(page, "#/learn/interview");
    const card = new InterviewPage(page);
    const { topics, questions } = JSON.parse(readRepoFile("assets/interview/index.en.json"));
    await expect(card.topics).toContainText(topics.map((topic) => topic.title));
    await expect(card.questionLinks).toHaveText(questions.map((question) => question.title));
    for (const { id, title } of questions) {
      await goToRoute(page, `#/learn/interview/${id}?ask=0`);
      await expect(card.title).toHaveText(title);
      await expect(card.stage.nodes.first()).toBeInViewport();
      await expect.soft(card.takeaway.getByRole("listitem").nth(2), id).toBeInViewport({ ratio: 1 });
      await expect(card.main.locator("details[open]").or(card.checklist)).toHaveCount(0);
    }
  });
});

test("the 15-minute plan shows at most 1,500 words, counting its pictures and buttons", async ({ page }) => {
  await openApp(page, "#/learn/interview");
  const plan = new InterviewPage(page);
  await plan.startPlan.click();
  let words = 0;
  for (const title of ["elect a leader", "split brain", "fencing token", "Raft", "cheat sheet"]) {
    await expect(plan.title).toContainText(title);
    await expect(plan.main.locator("svg text").first()).toBeVisible();
    words += (await plan.main.innerText()).split(/\s+/).length;
    await plan.nextInPlan.click();
  }
  await expect(page.locator("#spoken p, #alarms p"), "announcements about earlier pages").toHaveCount(0);
  expect(words).toBeLessThanOrEqual(1500);
});

for (const folder of ["", "de/"]) {
  test(`/${folder} prints the whole cheat sheet on one page, in 9 pt or more`, async ({ page }) => {
    await page.goto(`./${folder}#/learn/sheet?plan=15-minutes`);
    await page.emulateMedia({ media: "print" });
    await expect(page.getByRole("row")).toHaveCount(9);
    await expect(page.locator(".fencing-drawing")).toBeVisible();
    for (const format of ["A4", "Letter"]) expect(await printedPageCount(page, format), format).toBe(1);
    const sizes = await page
      .locator(".cheat-sheet :visible")
      .evaluateAll((elements) => elements.map((element) => parseFloat(getComputedStyle(element).fontSize)));
    expect(Math.min(...sizes) * 0.75).toBeGreaterThanOrEqual(9);
  });
}

test("the 15-minute plan leads from page to page and keeps its progress", async ({ page }) => {
  await openApp(page, "#/learn/interview");
  const plan = new InterviewPage(page);
  await expect(plan.startPlan).toBeVisible();
  await checkScreens(page);
  await showOn(page, "desktop");
  await plan.startPlan.click();
  await expect(plan.title).toContainText("How would you elect a leader");
  await plan.nextInPlan.click();
  await expect(plan.title).toContainText("split brain");
  await page.reload();
  await expect(plan.planPosition).toContainText("Step 2 of 5");
  await plan.planPosition.click();
  await expect(plan.progress).toContainText(/1 of 5 steps finished, \d+ min left/);
  await expectAccessible(page);
  await plan.continuePlan.click();
  for (const title of ["split brain", "fencing token", "Raft", "cheat sheet"]) {
    await expect(plan.title).toContainText(title);
    await plan.nextInPlan.click();
  }
  await expect(plan.progress).toContainText("All 5 steps finished");
  await plan.startOver.click();
  await expect(plan.progress).toContainText("0 of 5");
  await plan.button("Undo start over").click();
  await expect(plan.progress).toContainText("All 5 steps finished");
});

test("the cheat sheet shows measured results and links to its runs", async ({ page }) => {
  const { rows } = JSON.parse(readRepoFile("assets/interview/trade-off.en.json"));
  await openApp(page, "#/learn/sheet");
  const sheet = new CheatSheetPage(page);
  await expect(sheet.rows).toContainText(rows.map((row) => row.fail_over[0]));
  await expect(sheet.main).not.toContainText(/corrupt| of 100/);
  await expect(sheet.myths.first()).toBeVisible();
  for (const myth of await sheet.myths.allTextContents()) expect(myth).toMatch(/^Myth: .+ Fact: .+/);
  await expect(sheet.drawing).toBeVisible();
  await checkScreens(page);

  await test.step("a number opens its run", async () => {
    await showOn(page, "desktop");
    const [text, fragment] = rows[1].fail_over;
    await sheet.rows.nth(1).getByRole("link", { name: text, exact: true }).click();
    const play = new PlayPage(page);
    await play.clusterPicker.click();
    await expect(play.seed).toHaveValue(/run=(\d+)/.exec(fragment)[1]);
  });
});

test("the comparison answer and the static pages share the trade-off table, as cards on a phone", async ({ page }) => {
  const { rows } = JSON.parse(readRepoFile("assets/interview/trade-off.en.json"));
  const table = page.getByRole("group", { name: "Trade-offs" });
  await page.setViewportSize(VIEWPORTS.phone);
  for (const path of [
    "#/learn/interview/compare?ask=0&find=trade-off-table",
    "reference/questions/compare/",
    "reference/cheat-sheet/",
  ]) {
    await page.goto(`./${path}`);
    await expect(table.locator("tbody tr")).toContainText(rows.map((row) => row.when));
    await expect(table.locator("thead")).toBeHidden();
    expect(await table.evaluate((element) => element.scrollWidth - element.clientWidth), path).toBe(0);
  }
});

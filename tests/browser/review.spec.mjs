// Reviewing what was missed, and keeping the progress.
import { DesignPage } from "./pages/designs.mjs";
import { InterviewPage } from "./pages/interview.mjs";
import { openApp } from "./support/app.mjs";
import { download } from "./support/files.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { checkScreens, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

function makeDue(page, keys) {
  const entries = keys.map((key, index) => [key, { right: 0, missed: 1, last_s: 1, step: 0, due_s: 1 + index }]);
  const progress = JSON.stringify({ kind: "conclave-trainer", entries: Object.fromEntries(entries) });
  return page.addInitScript((text) => (localStorage["conclave.trainer"] ??= text), progress);
}

test("what is due is at the top, and a review goes from card to card", async ({ page }) => {
  await makeDue(page, ["interview/isr", "point/fail-over/1/1", "practice/bully-crash/winner", "interview/cap"]);
  await page.setViewportSize(VIEWPORTS.phone);
  await openApp(page, "#/learn");
  const review = new InterviewPage(page);
  await expect(review.reviewNotice).toBeInViewport({ ratio: 1 });
  await goToRoute(page, "#/learn/interview");
  await expect(review.reviewNotice).toBeInViewport({ ratio: 1 });
  await expect(review.reviewNotice).toContainText("4 cards are due");
  await review.startReview.click();

  await review.showAnswer.dblclick({ position: { x: 20, y: 20 } });
  await expect(review.picture).toBeVisible();
  await review.gotIt.click();
  await expect(review.title).toHaveText("Which phase of a failover takes the longest?");
  await review.showAnswer.click();
  await expect(review.main).toContainText("Waiting for the timeout usually takes much longer");
  await review.missedIt.click();
  await page.reload();
  await expect(review.stage.nodes.first()).toBeVisible();
  await checkScreens(page, { viewports: ["desktop", "phone"] });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await review.main.locator(".quiz-choice").last().click();
  await review.button("Next").click();
  await review.button("Skip").click();

  await expect(review.main).toContainText("You got 1 of 3.");
  await review.startReview.click();
  await expect(review.title).toContainText("CAP");
});

test("a design that is entered in the middle is saved, follows Back and can be finished", async ({ page }) => {
  await openApp(page, "#/learn/interview/mock/kafka?part=3");
  const design = new DesignPage(page);
  await expect(design.modelAnswer).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem("conclave.trainer"))).toBeNull();
  await design.advance.dblclick();
  await design.options.first().click();
  await design.advance.dblclick();
  await expect(design.screen).toHaveText("Say it");
  await page.goBack();
  await expect(design.screen).toHaveText("Watch");
  await page.goForward();
  await expect(design.screen).toHaveText("Say it");
  await design.advance.click();
  await design.button("Start over").click();
  await design.button("Undo start over").click();
  await expect(design.main).toContainText("The recommended design");
  await design.link("Interview prep").click();
  await expect(design.link(/Kafka topic/)).toContainText("Finished");
});

test("unreadable progress is reported and can be exported after more work", async ({ page }) => {
  const damaged = '{"kind":"conclave-trainer","entries":{';
  await page.addInitScript((text) => localStorage.setItem("conclave.trainer", text), damaged);
  await openApp(page, "#/learn/interview/isr");
  const card = new InterviewPage(page);
  await expect(card.alert).toContainText("Couldn't read");
  await card.showAnswer.click();
  await card.missedIt.click();
  expect((await download(card.button("Export raw data"))).text).toBe(damaged);
  await card.button("Delete raw data").click();
  await expect(card.alert).toHaveCount(0);
});

for (const [name, engine, grants, requests, warnings] of [
  ["grants it", "AppleWebKit", true, 1, 0],
  ["refuses", "AppleWebKit", false, 1, 1],
  ["would prompt", "Gecko", true, 0, 1],
  ["lacks the API", "AppleWebKit", null, 0, 1],
]) {
  test(`persistent storage, in a browser that ${name}`, async ({ page }) => {
    await page.addInitScript(
      ([engine, grants]) => {
        window.requests = 0;
        const storage = { persisted: async () => false, persist: async () => ++window.requests > 0 && grants };
        Object.defineProperty(navigator, "userAgent", { value: engine });
        Object.defineProperty(navigator, "storage", { value: grants === null ? undefined : storage });
      },
      [engine, grants],
    );
    await openApp(page, "#/learn/interview/isr");
    const card = new InterviewPage(page);
    await card.showAnswer.click();
    expect(await page.evaluate(() => window.requests)).toBe(0);
    await card.missedIt.click();
    await expect.poll(() => page.evaluate(() => window.requests)).toBe(requests);
    await goToRoute(page, "#/learn/trainer");
    await expect(card.button("Export")).toBeVisible();
    await expect(card.main.getByText("may delete your saved work")).toHaveCount(warnings);
  });
}

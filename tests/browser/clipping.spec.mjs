// Nothing is hidden, broken or too small on a phone.
import { appStarted, waitInPage } from "./support/app.mjs";
import { findClipping, PHONES } from "./support/clipping.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { expect, test } from "./support/test.mjs";

const DESIGNS = "#/learn/interview/mock";

test.use({
  viewport: PHONES.portrait,
  hasTouch: true,
  contextOptions: { reducedMotion: "reduce" },
  actionTimeout: 30_000,
});

/** Waits for `selector`, and then checks the screen at each size. */
async function expectNoClipping(page, stop, selector) {
  await expect(page.locator(selector).first(), stop).toBeVisible();
  for (const [name, size] of Object.entries(PHONES)) {
    await page.setViewportSize(size);
    await waitInPage(page);
    expect.soft(await findClipping(page), `${stop}, ${name}`).toEqual([]);
  }
  await page.setViewportSize(PHONES.portrait);
}

for (const [language, folder] of Object.entries({ English: "", German: "de/" })) {
  test(`Learn fits on phones in ${language}`, async ({ page }) => {
    test.slow();
    const tap = (selector) => page.locator(selector).first().tap();
    const check = (stop, selector) => expectNoClipping(page, stop, selector);
    async function visit(route, selector) {
      await goToRoute(page, route);
      await check(route, selector);
    }

    await page.goto(`./${folder}#/learn/bully/3`);
    await appStarted(page);
    await check("a prediction", ".quiz-choice");
    await tap(".quiz-choice");
    await check("its answer", ".feedback");
    await visit("#/learn/paxos-duel/3", ".st-board.wanted");
    await tap(".lesson [data-act=Take]");
    await check("free play in a lesson", ".action-bar");

    await visit(`${DESIGNS}/kafka?part=1&screen=choose`, ".design-options");
    await expect(page.locator(".design-options button").last()).toBeInViewport({ ratio: 1 });
    await tap(".design-options button");
    await check("Watch", ".design-results");
    await expect(page.locator("#stage")).not.toContainText("…");
    await tap("[data-act=Phase]");
    await check("Say it", ".design-marks");

    await visit(`${DESIGNS}/lock-service?part=scorecard`, ".scorecard-results[aria-busy=false]");
    await tap(".scorecard-table tbody th button");
    await check("an open failure", ".scorecard-actions .primary");
    await tap(".scorecard-actions .primary");
    await check("its worst run", ".design-beats button");
    await visit(`${DESIGNS}/lock-service?part=scorecard&break=1`, ".action-bar");

    await visit("#/learn/exercises/two-leaders", ".goal");
    await tap(".phone-controls [aria-expanded]");
    await check("the timeline and the tabs", ".panel-tabs");
    await visit("#/learn/practice", ".quiz-choice");
    await visit("#/learn/interview/cap", ".answer-card .primary");
  });
}

// Nothing is hidden, broken or too small on a phone.
import { appStarted, waitInPage } from "./support/app.mjs";
import { findClipping, PHONES } from "./support/clipping.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { expect, test } from "./support/test.mjs";

const DESIGNS = "#/learn/interview/mock";
const MORE = ".action-bar > [data-menu]";
const MAX_SUGGESTIONS = 8;
/** Enough simulated time for a failover in each algorithm. */
const FAILOVER_MS = {
  raft: 2000,
  paxos: 2000,
  zab: 3000,
  bully: 3000,
  ring: 3000,
  zookeeper: 3000,
  lease: 3000,
  appointed: 3000,
};

test.use({
  viewport: PHONES.portrait,
  hasTouch: true,
  contextOptions: { reducedMotion: "reduce" },
  actionTimeout: 30_000,
});

/** A menu or a dialog is meant to cover the page, so only its own content is checked. */
const OVERLAY = ".menu, dialog[open]";

/** Waits for `selector`, and then checks the screen at each size. `checkMore` gets the name of the size. */
async function expectNoClipping(page, stop, selector, checkMore) {
  await expect(page.locator(selector).first(), stop).toBeVisible();
  const within = (await page.locator(OVERLAY).count()) > 0 ? OVERLAY : "body";
  for (const [name, size] of Object.entries(PHONES)) {
    await page.setViewportSize(size);
    await waitInPage(page);
    expect.soft(await findClipping(page, { within }), `${stop}, ${name}`).toEqual([]);
    await checkMore?.(name);
  }
  await page.setViewportSize(PHONES.portrait);
}

/** Goes `ms` ahead with the clock in More. It uses no labels, so it works in each language. */
async function advance(page, ms) {
  await page.locator(MORE).tap();
  const now = Number((await page.locator(".menu .clock b").textContent()).replace(/\D/g, ""));
  await page.locator(".menu .clock").tap();
  await page.locator(".clock-field").fill(String(now + ms));
  await page.keyboard.press("Enter");
  await page.locator(".sheet-close").tap();
}

for (const [language, folder] of Object.entries({ English: "", German: "de/" })) {
  for (const [algorithm, failoverMs] of Object.entries(FAILOVER_MS)) {
    test(`the suggestions for ${algorithm} fit on phones in ${language}`, async ({ page }) => {
      test.slow();
      const mainButton = page.locator(".next-step .primary:visible");
      const bottoms = {};
      async function expectButtonToStayPut(size) {
        if (!(await mainButton.isVisible())) return;
        const { y, height } = await mainButton.boundingBox();
        bottoms[size] ??= y + height;
        expect.soft(y + height, `the main button's position, ${size}`).toBeCloseTo(bottoms[size], 0);
      }

      await page.goto(`./${folder}#/play/${algorithm}?t=3s`);
      await appStarted(page);
      await expectNoClipping(page, "the start", ".next-step .primary", expectButtonToStayPut);
      for (let taps = 0; taps < MAX_SUGGESTIONS && (await mainButton.isVisible()); taps += 1) {
        if (await mainButton.evaluate((button) => button.matches("a"))) break;
        const label = await mainButton.textContent();
        await mainButton.tap();
        await advance(page, failoverMs);
        await appStarted(page);
        await expectNoClipping(page, `after "${label}"`, ".headline", expectButtonToStayPut);
      }
    });
  }

  test(`Play's menus, panels and other runs fit on phones in ${language}`, async ({ page }) => {
    test.slow();
    const tap = (selector) => page.locator(selector).first().tap();
    const check = (stop, selector) => expectNoClipping(page, stop, selector);
    async function visit(route, selector) {
      await goToRoute(page, route);
      await check(route, selector);
    }

    await page.goto(`./${folder}`);
    await appStarted(page);
    await check("the first screen", ".next-step .primary");
    await visit("#/play/raft?n=9&t=3s", ".stage [data-slot='8']");
    await tap(".action-bar > .btn:nth-of-type(4)");
    await advance(page, 1000);
    await check("a write", ".failover");
    await tap(".why-ask");
    await check("Details", ".why-panel");
    await page.keyboard.press("Escape");
    for (const opener of [MORE, ".site-header > .picker", ".site-header [data-menu]:visible >> nth=-1"]) {
      await page.locator(opener).tap();
      await check(opener, ".menu .menu-item, .menu [data-algorithm]");
      await tap(".sheet-close");
    }
    await tap("[data-act=Share]");
    await check("Share", "dialog[open] .primary");
    await page.keyboard.press("Escape");
    await page.keyboard.press("x");
    await check("choosing a partition", ".partition-bar");
    await page.keyboard.press("Escape");

    await visit("#/play/bully?t=3s", ".story .election-cases");
    await visit("#/play/paxos?timing=single_decree&t=0", ".st-board.wanted");
    await visit("#/play/raft?n=3&t=0", ".stage");
    await page.locator(MORE).tap();
    await page.locator(".menu .speed").selectOption("steps");
    await check("Step by step", ".step-list button");
  });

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

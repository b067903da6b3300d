// Recorded figures, links and browser storage from release 0fa1ffc3 keep working. See tests/compat/fixtures/README.md.
import { DesignPage } from "./pages/designs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { RecordedFigure, test } from "./pages/recorded_figure.mjs";
import { openApp } from "./support/app.mjs";
import { expectCaptions, expectRun, loadRelease, readFixture, reloadWith } from "./support/compat.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { expect } from "./support/test.mjs";

const { links, local, session } = loadRelease("0fa1ffc3/browser");
const readHtml = (name) => readFixture(`0fa1ffc3/html/${name}.html`);

const LAST_CAPTIONS = {
  "app-patroni": ["The primary crashes.", "is promoted."],
  invoices: ["The invoice is sent, but not recorded.", "takes over."],
  payments: ["The holder pauses before a payment.", "It resumes."],
  "wait-captions": ["times out first.", "has a majority.", "a restarts.", "It has the same log again."],
};

// With reduced motion, nothing plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

test("recorded figures play with their app, invoices, payments and event captions", async ({ page, openPage }) => {
  await openPage(Object.keys(LAST_CAPTIONS).map(readHtml).join(""));
  for (const [index, captions] of Object.values(LAST_CAPTIONS).entries()) {
    const figure = new RecordedFigure(page, index);
    await figure.root.scrollIntoViewIfNeeded();
    await expectCaptions(figure, captions);
  }
});

test("links and a saved session open with their systems and actions", async ({ page }) => {
  const play = new PlayPage(page);
  const { items, crashed } = session.savedSession;
  await reloadWith(page, items, items["conclave.kept"].split("\n")[0]);
  await expectRun(page, session.savedSession);
  await expect(new DesignPage(page).drawing).toContainText("Proxy");
  await play.redo();
  await expect(play.stage.crashedNodes).toHaveCount(crashed + 1);

  for (const [name, run] of Object.entries(links.runs)) {
    await test.step(name, async () => {
      await goToRoute(page, run.link);
      await expectRun(page, run);
    });
  }
});

test("review cards and an unfinished design are kept", async ({ page }) => {
  const { entries } = JSON.parse(local["conclave.trainer"]);
  const dueTimes = Object.values(entries).flatMap((entry) => entry.due_s ?? []);
  await page.addInitScript((now) => (Date.now = () => now), 1000 * (Math.max(...dueTimes) + 1));
  await presetStorage(page, local);
  await openApp(page, "#/learn/interview", { firstVisit: true });
  const design = new DesignPage(page);
  // The user missed two points of the database design, and one interview question.
  await expect(design.reviewNotice).toContainText(/\b3 /);

  await goToRoute(page, "#/learn/interview/mock/scheduler");
  await expect(design.part).toContainText("2");
  await expect(design.covered.first()).toHaveAttribute("aria-pressed", "true");
});

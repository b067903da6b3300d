// Recorded figures, links and browser storage from release 9b97be6b keep working. See tests/compat/fixtures/README.md.
import { ScorecardPage } from "./pages/designs.mjs";
import { ElementHost } from "./pages/embed.mjs";
import { ExercisePage } from "./pages/exercises.mjs";
import { AlertBar } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { RecordedFigure, test } from "./pages/recorded_figure.mjs";
import { openApp } from "./support/app.mjs";
import { expectCaptions, expectRun, loadRelease, readFixture, reloadWith } from "./support/compat.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { expect } from "./support/test.mjs";

const { links, local, session } = loadRelease("9b97be6b/browser");
const readHtml = (name) => readFixture(`9b97be6b/html/${name}.html`);

// With reduced motion, nothing plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

test("recorded figures play with their values and the app's triggers", async ({ page, openPage }) => {
  await openPage(["values", "app-triggers"].map(readHtml).join(""));
  const [values, app] = [0, 1].map((index) => new RecordedFigure(page, index));
  await values.root.scrollIntoViewIfNeeded();
  await expect(values.picture).toContainText("shop");
  await app.root.scrollIntoViewIfNeeded();
  await expectCaptions(app, ["The primary crashes.", "Checkout waits.", "Checkout writes again."]);
});

test("only a link whose run has changed gets a notice, and only once", async ({ page }) => {
  const play = new PlayPage(page);
  const alert = new AlertBar(page).root;
  await openApp(page, links.runs.values.link);
  await expectRun(page, links.runs.values);
  await expect(alert).toBeHidden();

  await goToRoute(page, links.runs["etcd-partition"].link);
  await expect(alert.getByText("diverges")).toHaveCount(1);
  await play.reload();
  await expectRun(page, links.runs["etcd-partition"]);
  await expect(alert).toBeHidden();
});

test("a published embed opens without a notice", async ({ page }) => {
  const html = readHtml("retired-player").replace(/ link="[^"]+"/, ` link="${links.runs["retired-patroni"].link}"`);
  const { player } = (await ElementHost.open(page, html)).element();
  await expect(player.nodes).toHaveCount(4);
  await player.expectTime(9000);
  await expect(
    page
      .frames()
      .at(-1)
      .getByText(/diverges|no longer/),
  ).toHaveCount(0);
});

test("a saved session with retired settings keeps its action", async ({ page }) => {
  const { items } = session.savedSession;
  await reloadWith(page, items, items["conclave.kept"].split("\n")[0]);
  await expectRun(page, session.savedSession);
});

test("scorecard choices are kept, and an old answer still solves its exercise", async ({ page }) => {
  await presetStorage(page, local);
  await openApp(page, "#/learn/interview/mock/fail-over?part=scorecard", { firstVisit: true });
  const card = new ScorecardPage(page);
  for (const choice of ["Strict sync", "With an ID", "Three"]) await expect(card.choice(choice)).toBeChecked();

  await goToRoute(page, links.answer);
  await expect(new ExercisePage(page).verdictTitle).toHaveText(/^Solved/);
});

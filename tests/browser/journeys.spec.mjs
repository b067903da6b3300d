// The main user journeys. They run on the development build and on Trunk's, so they must not depend on code splitting.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ComparePage } from "./pages/compare.mjs";
import { CounterexamplePanel } from "./pages/counterexample.mjs";
import { ElementHost, Embed } from "./pages/embed.mjs";
import { ExercisePage } from "./pages/exercises.mjs";
import { FilesDialog } from "./pages/files.mjs";
import { InterviewPage } from "./pages/interview.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LearnIndex, RealSystemPage } from "./pages/learn.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { RulesDialog, targetedRule } from "./pages/rules.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { Store } from "./pages/store.mjs";
import { appStarted, openApp } from "./support/app.mjs";
import { checkScreens } from "./support/screens.mjs";
import { ROOT, expect, test } from "./support/test.mjs";

test("Play: crashing the leader causes a failover, which is explained and can be undone", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open();
  await play.crashLeader();
  await expect(stage.node(1).and(stage.crashedNodes)).toBeVisible();
  await play.undo();
  await expect(stage.crashedNodes).toHaveCount(0);
  await play.redo();
  await play.play("1/2");
  await expect(play.title).toHaveText(/^N[2-5] took over/);
  await play.pause();
  await play.whyButton.click();
  await expect(play.whySteps.first()).toBeVisible();
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("Play: an action that costs no leader is explained too", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?t=2s");
  await play.crashNode(2);
  await expect(play.answerRows.first()).toContainText("N2");
});

test("Play: every algorithm loads its text and elects a leader", async ({ page, requests }) => {
  const play = new PlayPage(page);
  await play.open();
  const algorithms = await play.builtInAlgorithmIds();
  expect(algorithms.length).toBeGreaterThanOrEqual(5);
  let previous = "";
  for (const id of algorithms) {
    await page.goto(`./#/play/${id}?t=20s`);
    await play.expectTime().toBe(20_000);
    await expect(play.algorithmPicker).not.toHaveText(previous);
    previous = await play.algorithmPicker.textContent();
    await expect(play.stage.leader.first()).toBeVisible();
    await expect.poll(() => requests).toContainEqual(expect.stringContaining(`/${id}.txt`));
  }
});

test("Play: fencing protects the store from a stale leader", async ({ page }) => {
  const store = new Store(page);
  await openApp(page, "#/play/raft?scenario=raft-minority-writes&t=2300");
  await expect(store.card).toContainText("×2");
  await store.open();
  await store.replayButton.click();
  await expect(store.fencingSwitch).toBeChecked();
  await expect(store.card).not.toContainText("×2");
});

test("Share: a link and an exported file reproduce the run", async ({ page }) => {
  const [play, share, files] = [new PlayPage(page), new ShareDialog(page), new FilesDialog(page)];
  const crashedNode = play.stage.node(2).and(play.stage.crashedNodes);
  await play.open();
  await play.crashNode(2);
  await share.open();
  const link = await share.output.inputValue();
  await page.goto("about:blank");
  await page.goto(link);
  await appStarted(page);
  await expect(crashedNode).toBeVisible();

  await files.open();
  const [download] = await Promise.all([page.waitForEvent("download"), files.exportRun.click()]);
  await files.close();
  await play.chooseAlgorithm("bully");
  await expect(crashedNode).toHaveCount(0);
  await files.open();
  await files.import(download.suggestedFilename(), readFileSync(await download.path()));
  await expect(crashedNode).toBeVisible();
});

test("Embed: shows a cluster with a leader", async ({ page }) => {
  await openApp(page, "#/embed/raft?t=2s");
  await expect(new Embed(page).openLink).toBeVisible();
  await expect(new PlayPage(page).stage.leader).toBeVisible();
});

test("Embed: what a scenario needs beyond Raft is registered before its run opens", async ({ page }) => {
  const patroni = "algorithm: lease, settings: { preset: patroni }, app: true";
  const values = "algorithm: raft, script: [{ at: 1s, request: x=1 }], figure: { show: [roles, values] }";
  for (const [scenario, at, text] of [
    [values, "2s", /Client.*x=1.*confirmed/],
    [`${patroni}, script: [{ at: 20s, crash: leader }]`, "90s", /Proxy/],
    ["algorithm: paxos, settings: { preset: single_decree }", "1s", /propos/i],
  ]) {
    const element = `<leader-election start="${at}"><pre>{ ${scenario} }</pre></leader-election>`;
    const { player } = (await ElementHost.open(page, element)).element();
    await expect(player.html).toContainText(text);
  }
});

test("Compare: shows two algorithms side by side", async ({ page }) => {
  const compare = new ComparePage(page);
  await openApp(page, "#/compare/raft+bully/minority?t=5000");
  for (const side of compare.sides) await expect(side.stage.leader.first()).toBeVisible();
  await compare.showResults();
  await expect(compare.results.getByRole("cell").last()).toBeVisible();
});

test("Learn: a lesson, an exercise, an interview question and a real system open", async ({ page }) => {
  const index = new LearnIndex(page);
  await openApp(page, "#/learn");
  await index.lessons.first().click();
  await index.steps.nth(3).click();
  await index.choices.first().click();
  await expect(index.feedback).toBeVisible();

  const exercise = new ExercisePage(page);
  await page.goto("./#/learn/exercises/two-leaders");
  await expect(exercise.openGoals).toBeVisible();
  await exercise.showSolution.click();
  await expect(exercise.reachedGoals.first()).toBeVisible();

  const interview = new InterviewPage(page);
  await page.goto("./#/learn/interview/fencing-token");
  await interview.startTimer.click();
  await expect(interview.timer).toBeVisible();
  await interview.showAnswer.click();
  await expect(interview.takeaway).toBeVisible();

  await page.goto("./#/learn/wild/kraft");
  await expect(new RealSystemPage(page).main).toContainText("controller.quorum.fetch.timeout.ms");
});

test("Lab: an experiment runs and fills its table", async ({ page }) => {
  const lab = new LabPage(page);
  await openApp(page, "#/lab/wide-area?seeds=1..5&table=1");
  await lab.expectFinished(15);
  await expect(lab.rows).toHaveCount(3);
});

test("Rules: a disabled rule has a counterexample and links to its definition", async ({ page }) => {
  test.slow();
  const rules = new RulesDialog(page);
  await openApp(page, "#/play/raft?t=900", { firstVisit: true });
  await rules.disable("plurality");
  const definition = new URL(await rules.definitionLink.getAttribute("href"), page.url());
  await rules.findCounterexample.click();
  await expect(new CounterexamplePanel(page).steps.first()).toBeVisible({ timeout: 100_000 });
  await page.goto(definition.href);
  await expect(targetedRule(page)).toBeVisible();
});

test("Logs: imported etcd logs are analyzed", async ({ page }) => {
  const logs = new LogsPage(page);
  await openApp(page, "#/logs");
  const folder = join(ROOT, "tests/golden/logs/etcd-majority-lost");
  await logs.fileInput.setInputFiles(["n1.log", "n2.log", "n3.log"].map((name) => join(folder, name)));
  await expect(logs.report).toBeVisible();
  await expect(logs.inputSummary).toContainText("3.4.23");
});

test("Languages: the German site has its own lessons", async ({ page }) => {
  const firstLesson = new LearnIndex(page).lessons.first();
  await openApp(page, "#/learn");
  const english = await firstLesson.textContent();
  await openApp(page, "de/#/learn");
  await expect(new PlayPage(page).html).toHaveAttribute("lang", "de");
  await expect(firstLesson).not.toHaveText(english);
});

// The Lab: running and stopping experiments, their settings, exports, and the links from results to runs.
import { LabPage } from "./pages/lab.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { download } from "./support/files.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function openLab(page, route) {
  await openApp(page, `#/lab/${route}`);
  return new LabPage(page);
}

test("an experiment runs on opening, can be rerun or stopped, and is plotted and summarized", async ({ page }) => {
  const lab = await openLab(page, "figure-16-range");
  await lab.expectFinished("2,500");
  await expect(lab.trials).toHaveValue("500");
  await expect(lab.startOrStop).toHaveText("Start 2,500 runs");
  await expect(page, "the preview isn't recorded in the URL").not.toHaveURL(/seeds=/);
  await lab.run(100);
  await lab.expectFinished(500);
  await expect(lab.readout).toContainText(/150–300 ms: median \d+ ms \(95% CI: \d+ ms to \d+ ms\), p99 \d+ ms/);
  await expect(lab.findings).toHaveCount(5);
  await expect.poll(() => lab.plotColors()).toBeGreaterThan(10);
  await expect(page).toHaveURL(/#\/lab\/figure-16-range\?seeds=1\.\.100$/);

  await test.step("stopping keeps the results so far", async () => {
    await lab.run(100_000);
    await expect(lab.progress).toHaveText(/left$/);
    await expect(lab.readout).toContainText(/median \d/);
    await lab.startOrStop.click();
    await expect(lab.progress).toHaveText(/^Stopped after [\d,]+ of 500,000 runs\.$/);
    await expect(lab.readout).toContainText(/median \d/);
  });

  await test.step("leaving the Lab while it runs stops its workers", async () => {
    const play = new PlayPage(page);
    await lab.run(100_000);
    await expect(lab.progress).toHaveText(/left$/);
    expect(page.workers().length).toBeGreaterThan(0);
    await play.navLink("Play").click();
    await expect(play.clusterPicker).toBeVisible();
    await expect.poll(() => page.workers().length).toBe(0);
  });
});

test("the exported CSV matches the CLI's, and the plot and the table are accessible", async ({ page }) => {
  const lab = await openLab(page, "wide-area?seeds=1..5");
  await lab.expectFinished(15);
  const csv = await download(lab.exportCsv);
  expect(csv.name).toBe("conclave-wide-area.csv");
  expect(csv.text).toBe(readRepoFile("tests/golden/lab_wide_area.csv"));
  expect((await download(lab.exportPng)).bytes.subarray(1, 4).toString()).toBe("PNG");
  await checkScreens(page);
  await lab.showTable.click();
  await expect(lab.rows).toHaveCount(3);
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("a link reproduces the results, and a number in the table opens its run", async ({ page }) => {
  const lab = await openLab(page, "wide-area?seeds=1..40&table=1");
  await lab.expectFinished(120);
  await expect(lab.rows).toHaveCount(3);
  const results = await lab.rows.allInnerTexts();
  expect(results[0]).toMatch(/all up\s+40\s+4\d\d ms/);

  const seed = /run=(\d+)/.exec(await lab.runLinks.first().getAttribute("href"))[1];
  const play = new PlayPage(page);
  await test.step("the URL keeps naming the run while it downloads, even across a reload", async () => {
    let release;
    const released = new Promise((resolve) => (release = resolve));
    // The reload cancels the first request, so continuing it fails.
    await page.route(/lab\/wide-area\.json/, (route) => released.then(() => route.continue()).catch(() => {}));
    await lab.runLinks.first().click();
    await expect(play.clusterPicker).toBeVisible();
    await waitInPage(page, 1_300);
    expect(page.url()).toMatch(new RegExp(`#/play/raft\\?lab=wide-area&case=0&run=${seed}$`));
    await page.reload();
    await play.clusterPicker.click();
    await expect(play.seed).not.toHaveValue(seed);
    release();
    await expect(play.seed).toHaveValue(seed);
  });

  // The reload emptied the result cache, so the experiment runs again.
  await page.goBack();
  await lab.expectFinished(120);
  await expect.poll(() => lab.rows.allInnerTexts()).toEqual(results);
});

test("a point in a plot opens its run", async ({ page }) => {
  const lab = await openLab(page, "split-votes?seeds=1..20");
  await expect(lab.progress).toContainText("Finished");
  await Promise.all([page.waitForURL(/#\/play\/raft\?lab=split-votes&case=\d+&run=\d+/), lab.clickRunInPlot()]);
  await expect(new PlayPage(page).stage.nodes.first()).toBeVisible();
});

test("a changed setting goes into the URL, an invalid one is reported, and both can be reset", async ({ page }) => {
  const lab = await openLab(page, "figure-16-range?seeds=1..2");
  const source = page.getByText("Reference data:");
  await expect(source).toBeVisible();
  await lab.openSettings();
  await lab.latency.fill("30 ms to 40 ms");
  await lab.latency.press("Enter");
  await expect(page).toHaveURL(/set\.wires\.latency=/);
  await expect(source, "published results are for the original network").toBeHidden();
  await expect(page, "the runs per case stay").toHaveURL(/seeds=1\.\.2&/);
  await lab.expectFinished(10);

  await lab.latency.fill("quick");
  await lab.startOrStop.dblclick();
  const expectRejected = async () => {
    await expect(lab.errors).toContainText("One-way latency: must be a duration");
    await expect(lab.latency).toHaveValue("quick");
    await expect(lab.progress).toHaveText("No runs yet.");
    await expect(lab.recommendation).toHaveText("No answer yet");
    await expect(lab.exportCsv).toBeDisabled();
  };
  await expectRejected();
  await page.reload();
  await lab.openSettings();
  await lab.startOrStop.click();
  await expectRejected();

  await lab.reset.click();
  await expect(page).not.toHaveURL(/set\./);
  await lab.expectFinished(10);
  await page.goBack();
  await expect(lab.errors).toContainText("One-way latency");
});

test("typed text survives a reload, and settings survive a visit to another experiment", async ({ page }) => {
  const lab = await openLab(page, "wide-area?seeds=1..2");
  await lab.expectFinished(6);
  await lab.openSettings();
  await lab.trials.fill("3");
  await lab.latency.fill("31ms");
  await page.reload();
  await lab.expectFinished(9);
  await lab.openSettings();
  await expect(lab.latency).toHaveValue("31ms");

  await lab.picker.selectOption("own");
  await lab.nodes.fill("99");
  await lab.nodes.press("Enter");
  await expect(lab.errors).toContainText("Nodes: must be a whole number");
  await expect(lab.progress).toHaveText("No runs yet.");
  await lab.picker.selectOption("wide-area");
  await lab.expectFinished(9);
  await expect(page).toHaveURL(/31ms/);
});

test("a slider changes its setting and keeps the focus", async ({ page }) => {
  const lab = await openLab(page, "trade-off?seeds=1..1");
  await lab.settingsToggle.click();
  const [minimum, maximum] = [lab.slider("One-way latency, minimum"), lab.slider("One-way latency, maximum")];
  await expect(lab.latency).toHaveValue("5ms to 15ms");
  await maximum.focus();
  for (let press = 0; press < 3; press++) await page.keyboard.press("ArrowRight");
  await expect(page).toHaveURL(/set\.wires\.latency=/);
  await expect(lab.latency).toHaveValue(/^5ms to (1[6-9]|2\d)(\.\d+)?ms$/);
  await expect(maximum).toBeFocused();
  // Raising the minimum past the maximum raises both.
  await minimum.fill("150");
  await expect(lab.latency).toHaveValue(/^5[67]ms to 5[67]ms$/);
  for (const name of ["Slow messages", "Packet loss", "Average time between pauses", "Pause duration, maximum"])
    await expect(lab.slider(name)).toBeVisible();
  await lab.reset.click();
  await expect(lab.latency).toHaveValue("5ms to 15ms");
});

test("a custom experiment compares two algorithms", async ({ page }) => {
  const lab = await openLab(page, "own");
  await lab.compareWith.selectOption("paxos.lan");
  await expect(page).toHaveURL(/b=paxos\.lan/);
  await lab.parameter.selectOption("wires.latency");
  await expect(page).toHaveURL(/vary=wires\.latency/);
  await expect(lab.errors).toHaveCount(0);
  await lab.run(5);
  await lab.expectFinished(40);
  await lab.showTable.click();
  await expect(lab.rows).toHaveCount(8);
});

test("the Tools menu leads to an answer, then a chart, and the table on request", async ({ page }) => {
  await openApp(page, "#/play/raft?t=2s");
  await new PlayPage(page).chooseTool(/^Lab/);
  const lab = new LabPage(page);
  await lab.expectFinished("2,400");
  await expect(lab.recommendation).toContainText("add fencing");
  await expect(lab.bars.filter({ hasText: "Bully" }).getByRole("link")).toHaveText(["100%", "100%", "0%"]);
  await expect(lab.bars.filter({ hasText: "Raft" }).getByRole("link")).toHaveText(["0%", "100%", "0%"]);
  await expect(lab.answer).toContainText("For a job scheduler");
  await expect(lab.bars.nth(1)).toHaveText("A majority elects the leader");
  await expect(lab.settings.getByRole("textbox")).toHaveCount(0);
  await expect(lab.startOrStop).toBeHidden();
  await expect(lab.rows).toHaveCount(0);
  await checkScreens(page, { viewports: ["desktop", "phone"] });
  await lab.showTable.click();
  await expect(lab.rows).toHaveCount(24);
});

test("the failover chart names its timeouts, and an unusable one gets the allowed range", async ({ page }) => {
  const lab = await openLab(page, "failover?seeds=1..1");
  await expect(lab.bars.first()).toContainText("3,000 ms timeout");
  const timeout = lab.settings.getByRole("textbox", { name: "Your timeout" });
  await timeout.fill("50ms");
  await timeout.press("Enter");
  await expect(lab.errors).toHaveText("Enter a timeout with its unit, from 500ms to 4s.");
});

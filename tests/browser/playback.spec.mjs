// Playback on the Play page: its controls, its speed, and when it stops working in the background.
import { CrashScreen } from "./pages/files.mjs";
import { countActivity, layoutShift } from "./pages/measurements.mjs";
import { PlayPage } from "./pages/play.mjs";
import { waitInPage } from "./support/app.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the default run elects a leader within four seconds, without layout shifts", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("");
  await play.expectLeader();
  await waitInPage(page, 1000);
  expect(await layoutShift(page)).toBeLessThan(0.02);

  // The real time is calculated from the run, because playback slows down on a busy machine.
  await play.pause();
  await play.milestoneType.selectOption("Leader changes");
  await play.startButton.click();
  await play.expectTime().toBe(0);
  await play.nextMilestoneButton.click();
  await play.expectTime().toBeGreaterThan(0);
  // "Auto" doesn't name the speed, but one step faster and one step slower does.
  await play.press("]", "[");
  const speed = await play.speed.evaluate((select) => select.selectedOptions[0].textContent);
  const [numerator, denominator = 1] = speed.replace("×", "").split("/").map(Number);
  expect(((await play.time()) * denominator) / numerator).toBeLessThanOrEqual(4000);
});

test("the playback controls work with the mouse and the keyboard", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();

  await test.step("keyboard", async () => {
    await play.press("Home");
    await play.expectTime().toBe(0);
    await play.press("Shift+ArrowRight");
    await play.expectTime().toBeGreaterThan(0);
    const milestone = await play.time();
    await play.press("ArrowRight", "ArrowLeft");
    await play.expectTime().toBe(milestone);
    await play.press("Shift+ArrowRight", "Shift+ArrowLeft");
    await play.expectTime().toBe(milestone);
    await play.press("End");
    await play.expectTime().toBeGreaterThanOrEqual(900);
    const speed = await play.speed.inputValue();
    await play.press("]");
    await expect(play.speed).not.toHaveValue(speed);
    await play.press("Space");
    await play.expectPlaying();
    await play.press("Space");
    await play.expectPaused();
  });

  await test.step("mouse", async () => {
    await play.seek(899);
    await play.expectTime().toBe(899);
    await play.stepBackButton.click();
    await play.expectTime().toBeLessThan(899);
    const before = await play.time();
    await play.stepButton.click({ clickCount: 2 });
    await play.expectTime().toBeGreaterThan(before);
    await play.startButton.click();
    await play.expectTime().toBe(0);
    await expect(play.title).toContainText("no leader yet");
    await play.nextMilestoneButton.click();
    await play.expectTime().toBeGreaterThan(0);
    await play.liveButton.click();
    await play.expectTime().toBeGreaterThanOrEqual(900);
  });

  await test.step("milestones can be filtered by type", async () => {
    await play.pause();
    await play.milestoneType.selectOption("Elections");
    await play.previousMilestoneButton.click();
    await expect(play.title).toHaveText(/is asking for votes$|starts a PreVote round$/);
    const election = await play.time();
    await play.milestoneType.selectOption("Leader changes");
    await play.press("Shift+ArrowRight");
    await play.expectLeader();
    const elected = await play.time();
    expect(elected).toBeGreaterThan(election);
    await play.milestoneType.selectOption("Safety violations");
    await play.nextMilestoneButton.click();
    await expect(play.notice).toContainText("No matching milestone");
    expect(await play.time()).toBe(elected);
  });

  await test.step("playback continues from a typed time", async () => {
    await play.seek(250);
    await play.expectTime().toBe(250);
    await play.play("1/50");
    await play.expectTime().toBeGreaterThan(251);
  });
});

/** Returns a function that tells whether the slow-motion indicator has been on since this call. */
async function watchSlowMotion(play) {
  await play.slowMotion.evaluate((indicator) => {
    const record = () => (window.wasSlowed ||= indicator.classList.contains("on"));
    window.wasSlowed = false;
    new MutationObserver(record).observe(indicator, { attributeFilter: ["class"] });
  });
  return () => play.page.evaluate(() => window.wasSlowed);
}

test("the automatic speed slows an election down, even after a reload", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  await play.crashLeader();
  await expect(page).toHaveURL(/\?s=/);
  await play.reload();
  await expect(play.speed).toHaveValue("auto");
  const wasSlowed = await watchSlowMotion(play);
  await play.play();
  await expect(play.title).toContainText("took over after");
  expect(await wasSlowed()).toBe(true);
  await expect(play.slowMotion).toBeHidden();
});

test("the page is idle while it is paused, hidden or scrolled out of view", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  const activity = async () => {
    const start = await play.time();
    const { frames, repaints } = await countActivity(page);
    return { frames, repaints, simulatedMs: (await play.time()) - start };
  };
  const expectIdle = () => expect.poll(activity).toEqual({ frames: 0, repaints: 0, simulatedMs: 0 });
  const expectRunning = () => expect.poll(async () => (await activity()).simulatedMs).toBeGreaterThan(0);
  const setHidden = (hidden) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, "hidden", { configurable: true, get: () => hidden });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);

  await test.step("hidden", async () => {
    await play.play();
    await expectRunning();
    await setHidden(true);
    await expectIdle();
    await setHidden(false);
    await expectRunning();
  });

  await test.step("scrolled out of view", async () => {
    await page.evaluate(() => (document.body.style.paddingTop = "3000px"));
    await expectIdle();
    await play.stage.view.evaluate((stage) => stage.scrollIntoView());
    await expectRunning();
  });

  await test.step("paused", async () => {
    await play.pause();
    await expectIdle();
  });
});

test("with reduced motion, the run opens paused and has a leader", async ({ page }) => {
  const play = new PlayPage(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await play.open("");
  await play.expectLeader();
  await play.expectPaused();
});

test("after a panic, the crash screen shows a report and can rewind the run", async ({ page }) => {
  const [play, crashScreen] = [new PlayPage(page), new CrashScreen(page)];
  await play.open();
  await crashScreen.simulatePanic();
  await expect(crashScreen.report).toContainText("panicked in a test");
  await expectAccessible(page);
  await crashScreen.goBack.click();
  await expect(crashScreen.root).toBeHidden();
  // The run is paused, so that the same panic doesn't repeat immediately.
  await play.expectPaused();
  await play.play("1");
  await play.expectLeader();
});

test("an embed opens paused and doesn't take the focus", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize(VIEWPORTS.embed);
  await play.open("#/embed/raft");
  await play.expectPaused();
  expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
  await expectAccessible(page);

  await play.play();
  await play.expectPlaying();
});

test("a long seek shows its progress and can be canceled", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?n=25&t=120s");
  await play.expectTime().toBe(120_000);
  await play.previousChangeButton.click();
  await play.expectTime().toBeLessThan(2000);

  await play.seek(3_600_000);
  await expect(play.seekProgress).toBeVisible();
  await play.cancelSeekButton.click();
  await expect(play.seekProgress).toBeHidden();
  await play.expectTime().toBeGreaterThan(2000);
  expect(await play.time()).toBeLessThan(3_600_000);
});

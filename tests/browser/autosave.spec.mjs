// The run survives a reload, Back and Forward, a lost connection and a panic.
import { CrashScreen, FilesDialog } from "./pages/files.mjs";
import { LearnIndex } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { appStarted, waitInPage } from "./support/app.mjs";
import { URL_DELAY_MS, describeRun } from "./support/links.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

/** Opens a paused run and crashes N2. */
async function openChangedRun(page) {
  const play = new PlayPage(page);
  await play.open();
  await play.crashNode(2);
  return play;
}

/** Advances the run, then pauses N3 in the past, which starts a second run. */
async function branch(play) {
  await play.press("ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowLeft", "ArrowLeft", "3", "p");
  await play.expectLastAction(/paused N3/);
  await waitInPage(play.page);
}

test("a reload keeps the time, the actions, the speed and the other runs", async ({ page }) => {
  const [play, files] = [await openChangedRun(page), new FilesDialog(page)];
  await branch(play);
  await play.speed.selectOption({ label: "1/50×" });
  await files.open();
  await files.otherRunNames.fill("Before the pause");
  await files.otherRunNames.press("Enter");
  await expect(files.switchTo("Before the pause")).toBeVisible();
  await files.close();
  const before = await describeRun(play);
  await play.reload();
  await expect.poll(() => describeRun(play)).toEqual(before);
  await expect(play.speed.getByRole("option", { selected: true })).toHaveText("1/50×");
  await files.open();
  await expectAccessible(page);
  await files.switchTo("Before the pause").click();
  await expect(play.notice).toHaveText("Switched to Before the pause.");
  await expect(files.runs).toHaveCount(2);
  await files.close();
  await play.expectLastAction(/crashed N2/);
});

test("Back returns to the previous scenario as it was left, and Forward returns again", async ({ page }) => {
  const [play, files] = [await openChangedRun(page), new FilesDialog(page)];
  const historyLength = () => page.evaluate(() => history.length);
  await branch(play);
  const [before, entries] = [await describeRun(play), await historyLength()];
  await play.chooseScenario("raft-split-vote");
  await expect(page).toHaveURL(/scene=raft-split-vote/);
  await waitInPage(page, URL_DELAY_MS);
  expect(await historyLength(), "updating the URL adds no entry").toBe(entries + 1);
  await play.chooseNodeCount(3);
  await expect(play.stage.nodes).toHaveCount(3);
  await page.goBack();
  await expect(play.stage.nodes).toHaveCount(5);
  await play.algorithmPicker.click();
  await expect(play.scenario).toHaveValue("raft-split-vote");
  await page.goBack();
  await expect.poll(() => describeRun(play)).toEqual(before);
  await files.open();
  await expect(files.runs).toHaveCount(2);
  await files.close();
  await page.goForward();
  await page.goForward();
  await expect(play.stage.nodes).toHaveCount(3);
  await play.reset();
  expect(await historyLength(), "restarting the same run adds no entry").toBe(entries + 2);
});

test("the URL has the time of a paused default run, and changes at most once a second", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("");
  await play.expectLeader();
  await play.pause();
  await expect(page).toHaveURL(/#\/play\/raft\?n=5&seed=\d+&timing=wide&t=[\d.]+(ms)?$/);
  const paused = await play.time();
  await page.goto("about:blank");
  await page.goBack();
  await appStarted(page);
  await play.expectTime().toBe(paused);

  const updates = await page.evaluateHandle(() => {
    const [times, replaceState] = [[], history.replaceState.bind(history)];
    history.replaceState = (...args) => {
      times.push(performance.now());
      replaceState(...args);
    };
    return times;
  });
  while ((await updates.jsonValue()).length < 3) {
    await play.press("ArrowRight", "w");
    await waitInPage(page, 100);
  }
  const times = await updates.jsonValue();
  for (const index of [1, 2]) expect(times[index] - times[index - 1]).toBeGreaterThan(900);
});

test("an action survives a reload even if autosave hasn't loaded yet", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("");
  await play.expectLeader();
  // Autosave loads when the pointer approaches. A scripted click doesn't trigger that, as on a slow connection.
  await play.crashButton.evaluate((button) => {
    document.addEventListener("click", (event) => event.stopPropagation(), { once: true });
    button.click();
  });
  await page.reload();
  await play.expectLastAction(/crashed N/);
  await expect(page).toHaveURL(/s=1\./);
});

test("autosave doesn't overwrite a URL whose algorithm is still loading", async ({ page }) => {
  const play = new PlayPage(page);
  /** Holds back a chunk. Returns a function that lets it through. */
  const hold = async (pattern) => {
    let release;
    const released = new Promise((resolve) => (release = resolve));
    await page.route(pattern, (route) => released.then(() => route.continue()));
    return () =>
      Promise.all([page.waitForEvent("requestfinished", (request) => pattern.test(request.url())), release()]);
  };
  const [releaseAutosave, releaseZab] = [await hold(/-keeping\.wasm/), await hold(/-zab\.wasm/)];
  await play.open("");
  await play.pause();
  await page.goto("#/play/zab?seed=4");
  await releaseAutosave();
  await waitInPage(page, URL_DELAY_MS);
  await releaseZab();
  await expect(play.algorithmPicker).toHaveText("Zab");
  await expect(page).toHaveURL(/#\/play\/zab.*seed=4/);
});

test("without a connection, the page keeps its run and its URL", async ({ page, context, allowErrors }) => {
  allowErrors(/net::ERR_INTERNET_DISCONNECTED/, /Failed to fetch/);
  const play = await openChangedRun(page);
  await expect(page).toHaveURL(/s=1\./);
  await waitInPage(page, URL_DELAY_MS);
  const [url, before] = [page.url(), await describeRun(play)];
  // The menus are also a download.
  await play.toolsButton.click();
  await expect(play.menu).toBeVisible();
  await play.press("Escape");
  await context.setOffline(true);
  for (const leave of [
    () => play.navLink("Learn").click(),
    () => play.chooseTool(/^Lab/),
    () => play.chooseTool(/^Compare/),
  ]) {
    await leave();
    await expect(play.loadError).toContainText("Part of the app failed to load");
    await play.loadError.getByRole("button", { name: "Close" }).click();
    await expect(page).toHaveURL(url);
  }
  expect(await describeRun(play)).toEqual(before);
  await context.setOffline(false);

  await test.step("an action just before leaving is kept, and a lesson loads once the connection is back", async () => {
    const tryAgain = page.getByRole("button", { name: /^(Try again|Retry)$/ });
    const lesson = new LearnIndex(page).lessons.first();
    await play.press("3", "p");
    await play.navLink("Learn").click();
    await expect(lesson).toBeVisible();
    await context.setOffline(true);
    await lesson.click();
    await expect(tryAgain).toBeVisible();
    await context.setOffline(false);
    await expect(tryAgain).toHaveCount(0);
    await page.goBack();
    await page.goBack();
    await play.expectLastAction(/paused N3/);
  });
});

test("after a panic, going back ten seconds keeps the user's actions", async ({ page }) => {
  const [play, crashScreen] = [await openChangedRun(page), new CrashScreen(page)];
  await expect(page).toHaveURL(/s=1\./);
  // This is what the app's panic hook does.
  await page.evaluate(() => {
    document.documentElement.dataset.failure = "panicked in a test";
    dispatchEvent(new Event("conclave-failed"));
  });
  await expect(crashScreen.report).toContainText("#/play/raft?s=1.");
  await Promise.all([page.waitForEvent("load"), crashScreen.goBack.click()]);
  await appStarted(page);
  await expect(page).toHaveURL(/s=1\./);
  await play.expectLastAction(/crashed N2/);
  await play.expectTime().toBe(0);
});

test("a slow reload keeps an action that had not reached the URL", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.crashNode(2);
  await expect(page).toHaveURL(/\?s=/);
  // The URL is updated a second after an action, which is while this response is still pending.
  await page.route(page.url().split("#")[0], (route) => setTimeout(() => route.continue(), 2000));
  await play.crashNode(3);
  await play.reload();
  await expect(play.stage.crashedNodes).toHaveCount(2);
});

// The Compare page: two runs that share one clock and one set of faults.
import { ComparePage } from "./pages/compare.mjs";
import { PlayPage } from "./pages/play.mjs";
import { appStarted, openApp, waitInPage } from "./support/app.mjs";
import { dropFile } from "./support/files.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens, expectAccessible, expectNoSidewaysScroll, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const HAS_LEADER = / is the (leader|lease holder)/;

/** Compare has the same header and playback controls as the Play page. */
async function openCompare(page, route) {
  await openApp(page, `#/compare/${route}`);
  const compare = new ComparePage(page);
  await expect(compare.overviews).toHaveCount(2);
  return { compare, controls: new PlayPage(page) };
}

test("with the leader in a minority, Raft rejects stale writes and Bully has two leaders", async ({ page }) => {
  await page.setViewportSize(VIEWPORTS.projector);
  const { compare } = await openCompare(page, "raft+bully/minority?sync=1&t=5000");
  await expect(compare.right.headline).toHaveText(/sold twice|Two leaders/);
  await compare.showResults();
  await expect(compare.result("Seats sold twice").last()).toHaveText(/^[1-9]\d*$/);
  await expect(compare.result("Stale writes")).toHaveText([/^[1-9]/, "No tokens"]);
  await expect(compare.result("Time with two leaders, even if one is paused").last()).toHaveText(/so far$/);
  await expect(compare.conclusion).toContainText("The timeouts differ (300 ms and 310 ms)");
  await expect(compare.verdicts.first()).toContainText(/Fencing rejected \d+ write/);
  await expect(compare.right.store.card).toContainText("×2");

  await checkScreens(page, { viewports: ["desktop", "phone"] });
  for (const width of [360, 320]) {
    await page.setViewportSize({ width, height: 812 });
    await expectNoSidewaysScroll(page);
  }
});

test("both runs and their verdicts are in view without scrolling", async ({ page }) => {
  await openApp(page, "#/compare/raft+bully/minority?sync=1&t=5000", { firstVisit: true });
  const { verdicts, sides } = new ComparePage(page);
  await expect(verdicts).toHaveText([/^Fencing rejected/, /twice without fencing/]);
  for (const size of [VIEWPORTS.desktop, { width: 1024, height: 640 }, VIEWPORTS.phone])
    await test.step(`${size.width}x${size.height}`, async () => {
      await page.setViewportSize(size);
      await waitInPage(page);
      for (const verdict of await verdicts.all()) await expect(verdict).toBeInViewport({ ratio: 0.99 });
      for (const { stage } of sides) await expect(stage.view).toBeInViewport({ ratio: 0.99 });
    });
});

test("a comparison without fencing offers to turn it on for both runs", async ({ page }) => {
  const { compare, controls: play } = await openCompare(
    page,
    "raft+bully/minority?fencing=off,off&sync=1&t=1400&stop=2300&autoplay=1",
  );
  for (const { fencing } of compare.sides) await expect(fencing).toHaveValue("off");
  await playUntil(page, () =>
    expect(compare.verdicts).toHaveText(Array(2).fill("1 seat was sold twice without fencing.")),
  );
  await play.expectPaused();
  await expect(compare.conclusion).toContainText("neither store checks fencing tokens");
  await compare.conclusion.getByRole("button", { name: "Turn fencing on for both" }).click();
  await playUntil(page, () => expect(compare.verdicts).toHaveText([/^Fencing rejected/, /^Fencing rejected/]));
  await expect(compare.conclusion).toContainText("The token check protects the store");
  await play.expectPaused();
});

test("stepping, seeking and playing move both runs, and the URL chooses them", async ({ page }) => {
  const { compare, controls } = await openCompare(page, "raft+paxos/none?t=2000");
  await controls.stepButton.click();
  await expect.poll(() => controls.time()).toBeGreaterThan(2000);
  const afterStep = await controls.time();
  await controls.stepBackButton.click();
  await expect.poll(() => controls.time()).toBeLessThan(afterStep);
  await page.keyboard.press("Home");
  await expect.poll(() => controls.time()).toBe(0);
  for (const side of compare.sides) await expect(side.headline).toContainText("no leader yet");
  await controls.play("1");
  for (const side of compare.sides) await expect(side.headline).toHaveText(HAS_LEADER);

  await test.step("one algorithm can be compared with fencing off and on", async () => {
    await goToRoute(page, "#/compare/raft+raft/minority?fencing=off,on&t=5000");
    await expect(compare.conclusion).toContainText("Only the store in Raft with fencing");
    await compare.showResults();
    await expect(compare.result("Seats sold twice")).toHaveText([/^[1-9]\d*$/, "0"]);
    await compare.right.fencing.selectOption("off");
    await expect(page).toHaveURL(/fencing=off,off/);
  });

  await goToRoute(page, "#/compare/zab+raft/crash?sync=1&t=8000");
  await expect(compare.conclusion).toContainText("Zab didn't wait for its timeout");

  await goToRoute(page, "#/compare/raft+paxso/crsh");
  await expect(compare.problems).toContainText("algorithm=paxso is not valid; using bully instead.");
  await expect(compare.problems).toContainText("faults=crsh is not valid; using minority instead.");
});

test("the way to a distant time shows its progress, and Cancel stops both runs", async ({ page }) => {
  const { controls } = await openCompare(page, "raft+zab/crash?t=2000");
  await controls.seek(3_600_000);
  await expect(controls.seekProgress).toBeVisible();
  await controls.cancelSeekButton.click();
  await expect(controls.seekProgress).toBeHidden();
  await controls.expectTime().toBeGreaterThan(2000);
  expect(await controls.time()).toBeLessThan(3_600_000);
  const [left, right] = await page.getByRole("slider").all();
  await expect(right).toHaveAttribute("aria-valuenow", await left.getAttribute("aria-valuenow"));
});

test("Next stops at the nearest change on either side, and quick presses each count", async ({ page }) => {
  const { compare, controls } = await openCompare(page, "lease+raft/none?t=5000");
  await compare.crash.click();
  const button = (name) => page.locator(".timeline-bar").getByRole("button", { name });
  const stops = [5000];
  for (let presses = 0; presses < 3; presses++) {
    await button("Next change").click();
    await controls.expectTime().toBeGreaterThan(stops.at(-1));
    stops.push(await controls.time());
  }
  // Raft reacts long before the lease runs out.
  expect(stops[1]).toBeGreaterThan(5100);
  expect(stops[3]).toBeLessThan(6000);
  await button("Previous change").evaluate((previous) => [previous.click(), previous.click()]);
  await controls.expectTime().toBe(stops[1]);
});

test("playback fast-forwards through idle time until both sides have a new leader", async ({ page }) => {
  const { compare, controls } = await openCompare(page, "raft+lease/none?t=3000");
  await compare.crash.click();
  await controls.playButton.click();
  await expect(controls.fastForward).toBeVisible();
  await playUntil(page, () => expect(compare.right.headline).toHaveText(HAS_LEADER));
});

test("a fault targets each side's leader or the selected node, and a message only its own side", async ({ page }) => {
  const { compare, controls } = await openCompare(page, "raft+bully/none?t=2000");
  const expectCrashed = async (count) => {
    for (const side of compare.sides) await expect(side.stage.crashedNodes).toHaveCount(count);
  };
  await compare.crash.click();
  await expectCrashed(1);
  await expect(compare.resume).toBeHidden();
  await compare.crash.click();
  await expect(compare.left.note).toHaveText("This run has no leader, so the action was skipped.");
  await compare.undo();
  await expectCrashed(0);

  await test.step("dropping a message", async () => {
    const { stage } = compare.left;
    for (let steps = 0; steps < 60 && !(await stage.freeMessagePoint()); steps++) await controls.stepButton.click();
    await stage.messageControl.press("Enter");
    await expect(controls.menu).toContainText("This affects only this run.");
    await controls.menuItem("Drop").click();
    await expect(controls.notice).toHaveText(/^Dropped: /);
  });

  await test.step("crashing a selected node", async () => {
    await compare.left.stage.node(3).click();
    await expect(compare.crash).toContainText("N3");
    await compare.crash.click();
    for (const side of compare.sides) await expect(side.stage.node(3)).toHaveAccessibleName(/crashed|down/);
  });
});

test("the navigation leads to Compare, its pickers update the URL, and a dropped run opens in Play", async ({
  page,
}) => {
  await openApp(page, "#/play/raft?t=2s");
  const [play, compare] = [new PlayPage(page), new ComparePage(page)];
  await play.chooseTool(/^Compare/);
  await compare.left.algorithm.selectOption("zab");
  await play.toolsButton.click();
  await expect(play.menuItem(/^Compare/)).toHaveAttribute("aria-current", "page");
  await play.press("Escape");
  await page.getByRole("button", { name: "More" }).click();
  await play.menuItem("Other scenarios").click();
  await expect(play.menu).toHaveCount(0);
  await compare.scenario.selectOption("crash");
  await expect(page).toHaveURL(/#\/compare\/zab\+bully\/crash/);

  await dropFile(compare.left.root, "dropped.json", '{ "algorithm": "zab", "nodes": 3 }');
  await expect(play.algorithmPicker).toHaveText(/Zab/);
  await expect(compare.left.root).toHaveCount(0);
});

test("the copied link restores both runs and their faults, however it is opened", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { compare, controls } = await openCompare(page, "raft+bully/none?t=2000");
  await compare.crash.click();
  await expect(page).toHaveURL(/#\/compare\/raft\+bully\/none\?s=1\./);
  const state = () => Promise.all([...compare.sides.map((side) => side.headline.textContent()), controls.time()]);
  const original = await state();
  await controls.shareButton.click();
  await expect(controls.notice).toContainText("Copied a link to both runs, including their faults.");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toMatch(/#\/compare\/raft\+bully\/none\?s=1\./);
  expect(link.length).toBeLessThan(600);

  await test.step("shortcuts still work, because Share opens no dialog", async () => {
    await page.keyboard.press("d");
    await page.keyboard.press("d");
    await expect.poll(() => page.evaluate(() => document.documentElement.dataset.theme)).toBe("dark");
  });

  const payload = link.split("?s=")[1];
  const load = async (url) => {
    await page.goto("about:blank");
    await page.goto(url);
    await appStarted(page);
  };
  const ways = {
    "in the query": () => load(`./?s=${payload}`),
    "as the fragment": () => load(`./#s=${payload}`),
    "after a reload": () => page.reload(),
    "pasted into the Play page": async () => {
      await goToRoute(page, "#/play/raft?t=1s");
      await expect(compare.left.root).toHaveCount(0);
      await goToRoute(page, `#s=${payload}`);
    },
  };
  for (const [name, open] of Object.entries(ways))
    await test.step(name, async () => {
      await open();
      await expect.poll(state).toEqual(original);
      await expect(compare.problems).toHaveCount(0);
    });
  await compare.undo();
  await expect(compare.left.headline).toHaveText(HAS_LEADER);
  await expectAccessible(page);
});

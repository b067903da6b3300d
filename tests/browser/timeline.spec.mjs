// The timeline: seeking and zooming with the mouse, the keyboard and touch.
import { countActivity } from "./pages/measurements.mjs";
import { PlayPage } from "./pages/play.mjs";
import { waitInPage } from "./support/app.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the mouse opens a message, seeks and zooms", async ({ page }) => {
  const play = new PlayPage(page);
  const { timeline } = play;
  await play.open();
  const timeAt = async (x) => {
    await timeline.dragTo(x);
    await waitInPage(page);
    return play.time();
  };
  const wheelAt = async (x, delta) => {
    const point = await timeline.point(x, 90);
    await page.mouse.move(point.x, point.y);
    await page.mouse.wheel(0, delta);
    await waitInPage(page);
  };

  await test.step("clicking a message jumps to it and selects it", async () => {
    await expect.poll(() => timeline.hoverTooltip(62, /N\d/)).toBe(true);
    await page.mouse.down();
    await page.mouse.up();
    await play.expectTime().toBeLessThan(900);
    await expect(play.inspectorBadge).toHaveText(/^N\d to N\d$/);
  });

  const before = await timeAt(450);
  await wheelAt(250, -120);
  expect(await timeAt(450)).toBeLessThan(before);
});

test("the timeline is a keyboard slider", async ({ page }) => {
  const play = new PlayPage(page);
  const { slider } = play.timeline;
  await play.open();
  await slider.press("Home");
  await play.expectTime().toBe(0);
  await play.press("End");
  await expect(slider).toHaveAttribute("aria-valuetext", "900 milliseconds. N1 is the leader in term 1");
  await expect(slider).toHaveAttribute("aria-valuenow", await slider.getAttribute("aria-valuemax"));
});

test("during playback, the timeline limits its repaints and its announcements", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.play();
  await play.expectTime().toBeGreaterThan(900);
  await play.timeline.slider.evaluate((slider) => {
    window.valueChanges = 0;
    const observer = new MutationObserver((changes) => (window.valueChanges += changes.length));
    observer.observe(slider, { attributeFilter: ["aria-valuenow", "aria-valuetext"] });
  });
  await expect(async () => {
    const { repaints, seconds } = await countActivity(page, 1500);
    expect(repaints).toBeGreaterThan(0);
    expect(repaints / seconds).toBeLessThanOrEqual(10);
  }).toPass({ timeout: 30_000 });
  expect(await page.evaluate(() => window.valueChanges)).toBeLessThanOrEqual(2);
});

test("one finger seeks and two fingers zoom", async ({ page, context }) => {
  const play = new PlayPage(page);
  const cdp = await context.newCDPSession(page);
  await cdp.send("Emulation.setTouchEmulationEnabled", { enabled: true, maxTouchPoints: 2 });
  await page.setViewportSize(VIEWPORTS.phone);
  await play.open("#/play/ring?t=3s");
  await play.moreButton.click();
  await play.timeline.slider.hover({ trial: true });
  const origin = await play.timeline.point(0, -10);
  const touch = (type, ...offsets) => {
    const touchPoints = offsets.map((x, id) => ({ x: origin.x + x, y: origin.y, id }));
    return cdp.send("Input.dispatchTouchEvent", { type, touchPoints });
  };
  const timeAt = async (x) => {
    await touch("touchStart", x - 12);
    await touch("touchMove", x - 4);
    await touch("touchMove", x);
    await touch("touchEnd");
    await waitInPage(page, 100);
    return play.time();
  };
  const timeSpan = async () => -(await timeAt(110)) + (await timeAt(190));

  const before = await timeSpan();
  expect(before).toBeGreaterThan(0);
  await touch("touchStart", 120, 180);
  for (const spread of [20, 40, 60]) await touch("touchMove", 120 - spread, 180 + spread);
  await touch("touchEnd");
  expect(await timeSpan()).toBeLessThan(before * 0.8);
});

test("the overview is repainted when the system switches to dark mode", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  // Reads a pixel near the right end, which the run hasn't reached. The track is translucent ink, which is dark on a
  // light page.
  const ink = () =>
    play.timeline.overviewCanvas.evaluate((canvas) => {
      const copy = new OffscreenCanvas(1, 1).getContext("2d");
      copy.drawImage(canvas, canvas.width * 0.9, canvas.height / 2, 1, 1, 0, 0, 1, 1);
      const [red, , , alpha] = copy.getImageData(0, 0, 1, 1).data;
      if (alpha === 0) return "none";
      return red > 128 ? "light" : "dark";
    });
  await expect.poll(ink).toBe("dark");
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(ink).toBe("light");
});

// Three nodes with `"reads": "local"`. N3 is isolated and serves a stale read at 950 ms.
const STALE_READ =
  "#/play/raft?s=1.BwABAAEMBQIDAeABBgABAALwkwmQTgAFAKDCHgARA3g9MQAA4NwqAAcKAIDqMAARA3g9MgAAoPc2ABIBeAYA8P05ABIBeAoBF0EgcmVhZCB0aGF0IGFza3Mgbm9ib2R5AAAAAAAAAAA.fcWU7&t=1100ms";

test("the client lane explains a stale read and jumps to it", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(STALE_READ);
  await play.timeline.slider.press("0");
  // The client lane is the lowest one.
  const explanation = /returned x=1 at .*, but the write of x=2 had already been acknowledged/;
  await expect.poll(() => play.timeline.hoverTooltip(-34, explanation)).toBe(true);
  await page.mouse.down();
  await page.mouse.up();
  await play.expectTime().toBe(950);
});

test("an embed, which has no client lane, reports a stale read in its headline", async ({ page }) => {
  await page.goto(`./${STALE_READ.replace("play", "embed")}`);
  await expect(new PlayPage(page).headline).toContainText("the write of x=2 had already been acknowledged");
});

// The recorded opening plays until the simulator takes over, without a visible change and without losing a press.
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { LoadingScreen, Opening } from "./pages/start.mjs";
import { appStarted, presetOpenPanels, waitInPage } from "./support/app.mjs";
import { holdDownloads } from "./support/network.mjs";
import { finger, mouse, offset } from "./support/pointers.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const PHONE = { viewport: VIEWPORTS.phone, hasTouch: true };

/** Opens `url` without the first module, and returns the function that lets the simulator start. */
async function openEarly(page, url = "./") {
  const held = await holdDownloads(page, /_bg\.wasm$/);
  await page.goto(url, { waitUntil: "commit" });
  return () => {
    held.release();
    return appStarted(page);
  };
}

/** The text and the place of everything that is visible in `selector`, apart from the timeline's canvas. */
function describePage(selector) {
  const elements = [...document.querySelectorAll(`${selector} :is(h1, p, li, a, button, text, circle, path)`)];
  const isDrawn = (element) =>
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.closest(".lanes, .clock, .slow-motion, .st-target, .gone, .st-timer, .st-hit, [role=button]");
  const describe = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { name: `${element.tagName} ${element.textContent}`, box: [x, y, width, height] };
  };
  return elements.filter(isDrawn).map(describe);
}

async function centerOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Makes each frame last 50 ms, and stops the clock once the opening has played for `limitMs`. */
function playUpTo(limitMs) {
  const request = window.requestAnimationFrame;
  let time = 0;
  const tick = () => {
    if (document.querySelector("#opening:not(.waiting)")) time = Math.min(time + 50, limitMs);
    window.hasStopped = time === limitMs;
    request(tick);
  };
  tick();
  window.requestAnimationFrame = (callback) => request(() => callback(time));
}

for (const [name, options, url, limitMs, title] of [
  ["a laptop", {}, "./", 3000, /^N1 is asking/],
  ["a large screen", { viewport: { width: 1900, height: 990 }, colorScheme: "dark" }, "./de/", 8000, /^N1 .*Leader/],
  ["a phone", PHONE, "./", 8000, /^N1 is the leader/],
  ["a phone in landscape", { ...PHONE, viewport: { width: 700, height: 350 } }, "./de/", 4300, /^N1 bittet/],
  ["a screen with reduced motion", { contextOptions: { reducedMotion: "reduce" } }, "./", 500, /^N1 is the leader/],
]) {
  test.describe(`on ${name}`, () => {
    test.use(options);

    test("the simulator takes over with everything in the same place", async ({ page }) => {
      const opening = new Opening(page);
      await page.addInitScript(playUpTo, limitMs);
      const start = await openEarly(page, url);
      await page.waitForFunction(() => window.hasStopped);
      await waitInPage(page);
      await expect(opening.title).toHaveText(title);
      await page.waitForFunction(() => document.getAnimations().length === 0);
      const before = await page.evaluate(describePage, "#opening");
      const time = await opening.time();
      await start();
      await expect(page.locator("html")).toHaveAttribute("data-at", String(time));
      const after = await page.evaluate(describePage, ".frame");
      const isNear = (a, b) => a.name === b.name && a.box.every((value, index) => Math.abs(value - b.box[index]) < 2);
      const lacking = (list, other) => list.filter((item) => !other.some((it) => isNear(item, it)));
      expect(before.length).toBeGreaterThan(40);
      expect([...lacking(before, after), ...lacking(after, before)]).toEqual([]);
    });
  });
}

test("an early press is marked, and happens once, at the moment that was on screen", async ({ page }) => {
  const [opening, play] = [new Opening(page), new PlayPage(page)];
  const start = await openEarly(page);
  await opening.button("Crash N1").dblclick();
  await expect(opening.earlyPresses).toHaveText(["Crash N1"]);
  await expect(new LoadingScreen(page).status).toContainText("still loading");
  const time = await opening.time();
  await opening.button("Share").click();
  expect(await opening.time()).toBe(time);
  await start();
  await expect(play.stage.crashedNodes).toHaveCount(1);
  await expect(new ShareDialog(page).output).toBeVisible();
});

test("an early action names and hits the node that was tapped", async ({ page }) => {
  const [opening, play] = [new Opening(page), new PlayPage(page)];
  await page.addInitScript(playUpTo, 500);
  const start = await openEarly(page);
  await expect(opening.title).toBeVisible();
  await mouse(page).tap(await centerOf(opening.nodes.nth(2)));
  await opening.button("Crash N3").dblclick();
  await mouse(page).tap(await centerOf(opening.nodes.nth(3)));
  await opening.button("Crash N4").click();
  await page.keyboard.press("5");
  await opening.button("Crash N5").click();
  await opening.button("Write to N5").click();
  await start();
  await expect(page.locator(".stage .notice")).toHaveText(/^Skipped.*: Write to N5$/);
  await expect(play.stage.crashedNodes).toHaveCount(3);
  for (const [index, name] of [/^N3/, /^N4/, /^N5/].entries()) {
    await expect(play.stage.crashedNodes.nth(index)).toHaveAccessibleName(name);
  }
  await expect(play.contextMenu).toBeHidden();
});

test("after an early Partition, exactly the marked nodes are ticked", async ({ page }) => {
  const opening = new Opening(page);
  await page.addInitScript(playUpTo, 500);
  const start = await openEarly(page);
  await opening.button("Partition").click();
  await mouse(page).tap(await centerOf(opening.nodes.nth(1)));
  await page.keyboard.press("Escape");
  await expect(opening.earlyPresses).toHaveCount(0);
  await opening.button("Partition").click();
  await expect(opening.root.locator(".press-mark.pressed-early")).toHaveCount(1);
  for (const index of [2, 0, 3]) await mouse(page).tap(await centerOf(opening.nodes.nth(index)));
  await opening.button("Partition").click();
  await expect(opening.root.locator(".press-mark.pressed-early")).toHaveCount(2);
  await start();
  await page.getByRole("button", { name: "Cut", exact: true }).click();
  await expect(page.locator(".story")).toContainText("You cut off N3 and N4");
});

test("an early Pause turns into Play, which lets the opening go on", async ({ page }) => {
  const [opening, play] = [new Opening(page), new PlayPage(page)];
  const start = await openEarly(page);
  await opening.button("Pause").click();
  const time = await opening.time();
  await opening.button("Play").click();
  await expect.poll(() => opening.time()).toBeGreaterThan(time);
  await page.keyboard.press("Space");
  await expect(opening.button("Play")).toBeVisible();
  await start();
  await expect(play.playButton).toHaveAccessibleName("Play");
});

test("an early press stays marked until what it opens has arrived", async ({ page }) => {
  const start = await openEarly(page);
  const dialogCode = await holdDownloads(page, /-share\.wasm$/);
  await new Opening(page).button("Share").click();
  await start();
  const button = page.getByRole("button", { name: "Share" });
  await expect(button).toHaveCSS("outline-style", "dotted");
  await expect(page.locator("html")).toHaveAttribute("data-downloading");
  dialogCode.release();
  await expect(new ShareDialog(page).output).toBeVisible();
  await expect(page.locator(".pressed-early, [data-downloading]")).toHaveCount(0);
});

test("pressing a waiting button again doesn't close what it opens", async ({ page }) => {
  const play = new PlayPage(page);
  const start = await openEarly(page);
  await new Opening(page).button("Menu").click();
  const menuCode = await holdDownloads(page, /-menus?\.wasm$/);
  await start();
  await play.menuButton.click();
  await expect(page.locator("html")).toHaveAttribute("data-downloading");
  menuCode.release();
  await expect(play.menuItems.first()).toBeVisible();
});

test("an early action is still there after an early visit to another page", async ({ page }) => {
  const opening = new Opening(page);
  const start = await openEarly(page);
  await opening.button("Crash N1").click();
  await opening.root.getByRole("link", { name: "Learn" }).click();
  await start();
  await expect(page.getByRole("main")).toContainText("Short lessons");
  await page.goBack();
  await expect(new PlayPage(page).stage.crashedNodes).toHaveAccessibleName(/^N1/);
});

test("a link with another site's tracking parameters gets the opening", async ({ page }) => {
  const start = await openEarly(page, "./?utm_source=newsletter&ref=blog");
  await expect(new Opening(page).title).toBeVisible();
  await start();
});

test.describe("after the election", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("each early press does what its button said", async ({ page }) => {
    const [opening, play] = [new Opening(page), new PlayPage(page)];
    const start = await openEarly(page);
    await expect(opening.title).toBeVisible();
    await opening.button("Crash N1").click();
    await opening.button("Crash the leader").click();
    await opening.button("Menu").click();
    await page.keyboard.press("Escape");
    await expect(opening.earlyPresses).toHaveText(["Crash the leader", "Crash N1"]);
    await start();
    await waitInPage(page, 200);
    await expect(play.stage.crashedNodes).toHaveAccessibleName(/^N1/);
    await expect(play.playButton).toHaveAccessibleName("Play");
    await expect(play.menu).toBeHidden();
  });

  test("an early tap on the background deselects the node, and Ctrl+Z undoes a press", async ({ page }) => {
    const [opening, play] = [new Opening(page), new PlayPage(page)];
    const start = await openEarly(page);
    await mouse(page).tap(await centerOf(opening.nodes.nth(2)));
    await expect(opening.button("Crash N3")).toBeVisible();
    await opening.root.locator(".stage").click({ position: { x: 5, y: 5 } });
    await opening.button("Crash N1").click();
    await page.keyboard.press("2");
    await opening.button("Crash N2").click();
    await page.keyboard.press("Control+z");
    await start();
    await waitInPage(page, 500);
    await expect(play.stage.crashedNodes).toHaveAccessibleName(/^N1/);
  });

  test("an early press that can be repeated counts each time", async ({ page }) => {
    const start = await openEarly(page);
    await new Opening(page).button("Write to N1").click({ clickCount: 2 });
    await start();
    await expect(new PlayPage(page).stage.client).toContainText("x=2");
  });
});

test("early typing and the focus carry over", async ({ page }) => {
  const start = await openEarly(page);
  await expect(new Opening(page).title).toBeVisible();
  await page.keyboard.type("/fenc");
  await start();
  await page.keyboard.type("ing");
  await expect(page.getByLabel("Search", { exact: true })).toHaveValue("fencing");
});

test("what is typed before the opening appears isn't lost", async ({ page }) => {
  const recording = await holdDownloads(page, /\/opening\/.*\.json$/);
  const start = await openEarly(page);
  await expect(new LoadingScreen(page).root).toHaveAttribute("hidden");
  await page.keyboard.type("/ka");
  recording.release();
  await expect(new Opening(page).title).toBeVisible();
  await page.keyboard.type("fka");
  await start();
  await expect(page.getByLabel("Search", { exact: true })).toHaveValue("kafka");
});

test("a tap doesn't cancel an early drag whose code is still downloading", async ({ page }) => {
  const [opening, pointer] = [new Opening(page), mouse(page)];
  const start = await openEarly(page);
  const gestureCode = await holdDownloads(page, /-gestures\.wasm$/);
  await expect(opening.title).toBeVisible();
  const node = await centerOf(opening.nodes.first());
  await pointer.hold(node, offset(node, -160, 0));
  await pointer.release();
  await opening.root.locator(".stage").click({ position: { x: 5, y: 5 } });
  await start();
  await waitInPage(page, 200);
  gestureCode.release();
  await expect(new PlayPage(page).stage.sides).toContainText("1 of 5");
});

test("after an early drag, a tap follows its node and a second drag is reported as skipped", async ({ page }) => {
  const [opening, play, pointer] = [new Opening(page), new PlayPage(page), mouse(page)];
  await page.addInitScript(playUpTo, 500);
  const start = await openEarly(page);
  await expect(opening.title).toBeVisible();
  for (const index of [0, 1]) {
    const node = await centerOf(opening.nodes.nth(index));
    await pointer.hold(node, offset(node, index ? 160 : -160, 0));
    await pointer.release();
  }
  await pointer.tap(await centerOf(opening.nodes.nth(3)));
  await opening.button("Crash N4").click();
  await start();
  await expect(page.locator(".stage .notice")).toHaveText(/^Skipped.*: your gesture in the picture$/);
  await expect(play.stage.crashedNodes).toHaveAccessibleName(/^N4/);
  await expect(play.stage.sides).toContainText("1 of 5");
});

test("an early dialog opens after the keys that it would block", async ({ page }) => {
  const start = await openEarly(page);
  await new Opening(page).button("Share").click();
  await page.keyboard.type("2k");
  await start();
  await expect(new ShareDialog(page).output).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(new PlayPage(page).stage.crashedNodes).toHaveAccessibleName(/^N2/);
});

test("an early Pause keeps its moment, and the menu that was pressed before it", async ({ page }) => {
  const [opening, play] = [new Opening(page), new PlayPage(page)];
  const start = await openEarly(page);
  await opening.button("More").click();
  await opening.button("Pause").click();
  const heldMs = Number(await opening.root.getAttribute("data-now")) / 1000;
  await start();
  await expect(play.menu).toBeVisible();
  await expect(play.playButton).toHaveAccessibleName("Play");
  await play.expectTime().toBe(Math.floor(heldMs));
  await expect(play.announcements).not.toContainText("Playing");
});

test("a menu whose button an early Partition has replaced doesn't open", async ({ page }) => {
  const opening = new Opening(page);
  const start = await openEarly(page);
  await opening.button("Partition").click();
  await opening.button("More").click();
  await start();
  await expect(page.locator(".stage .notice")).toHaveText(/^Skipped.*: More/);
});

test("a drag that begins in the opening and ends after the handover cuts the node off", async ({ page }) => {
  const [opening, pointer] = [new Opening(page), mouse(page)];
  const start = await openEarly(page);
  await expect(opening.title).toBeVisible();
  const node = await centerOf(opening.nodes.first());
  await pointer.hold(node, offset(node, -160, 0));
  const started = start();
  await expect(new LoadingScreen(page).root).toHaveCount(0);
  await pointer.release();
  await started;
  await expect(new PlayPage(page).stage.sides).toContainText("1 of 5");
});

test.describe("by touch", () => {
  test.use({ ...PHONE, viewport: { width: 412, height: 700 } });

  test("the card stays until the code of Details has arrived", async ({ page }) => {
    const start = await openEarly(page);
    await start();
    const panelCode = await holdDownloads(page, /-dialogs\.wasm$/);
    await page.getByRole("button", { name: "Details" }).tap();
    await expect(page.locator("html")).toHaveAttribute("data-downloading");
    await expect(page.locator("#side-panel")).toBeHidden();
    panelCode.release();
    await expect(page.getByRole("dialog").getByRole("heading", { level: 2 })).toBeFocused();
  });

  test("an early Pause adds no button at the handover", async ({ page }) => {
    await page.addInitScript(playUpTo, 500);
    const start = await openEarly(page);
    await new Opening(page).button("Pause").tap();
    await start();
    await expect(new PlayPage(page).playButton).toHaveAccessibleName("Play");
    await expect(new PlayPage(page).suggestedAction).toHaveCount(0);
  });

  test("an early Crash acts once, although a drag has put Heal in its place", async ({ page }) => {
    const [opening, play, pointer] = [new Opening(page), new PlayPage(page), await finger(page)];
    await page.addInitScript(playUpTo, 500);
    const start = await openEarly(page);
    await expect(opening.title).toBeVisible();
    const node = await centerOf(opening.nodes.first());
    await pointer.hold(node, offset(node, -160, 0));
    await pointer.release();
    await pointer.tap(await centerOf(opening.nodes.nth(2)));
    await opening.button("Crash N3").dblclick();
    await start();
    await expect(play.stage.crashedNodes).toHaveAccessibleName(/^N3/);
    await waitInPage(page, 500);
    await expect(play.stage.crashedNodes).toHaveCount(1);
    await expect(play.stage.sides).toContainText("1 of 5");
  });

  test("an early tap on a node opens its menu", async ({ page }) => {
    const opening = new Opening(page);
    const start = await openEarly(page);
    await expect(opening.title).toBeVisible();
    await (await finger(page)).tap(await centerOf(opening.nodes.nth(2)));
    await expect(opening.earlyPresses).toBeVisible();
    await start();
    await expect(new PlayPage(page).contextMenu).toHaveAccessibleName(/^Actions for N3/);
  });
});

test("following a link in the opening shows the progress bar, and then that page", async ({ page }) => {
  const opening = new Opening(page);
  const start = await openEarly(page);
  await opening.root.getByRole("link", { name: "Learn" }).click();
  await expect(opening.root).toHaveCount(0);
  await expect(new LoadingScreen(page).progress).toBeVisible();
  await start();
  await expect(page.getByRole("main")).toContainText("Short lessons");
});

for (const url of ["./#/play/bully", "./?alg=ring", "./#/embed/raft", "./ with open panels"]) {
  test(`${url} shows a progress bar instead of the default run`, async ({ page, requests }) => {
    if (url.includes("panels")) await presetOpenPanels(page);
    const held = await holdDownloads(page, /_bg\.wasm$/);
    await page.goto(url.split(" ")[0], { waitUntil: "commit" });
    await expect.poll(() => requests).toContainEqual(expect.stringContaining("common.txt"));
    await expect(new LoadingScreen(page).progress).toBeVisible();
    expect(requests.filter((request) => request.includes("/opening/"))).toEqual([]);
    held.release();
    await appStarted(page);
  });
}

test("after a failed download, the actions are disabled until Retry", async ({ page, allowErrors }) => {
  allowErrors(/ERR_FAILED/, /Failed to fetch/);
  await page.route(/_bg\.wasm$/, (route) => route.abort());
  await page.goto("./");
  await expect(new Opening(page).root.locator("button", { hasText: "Crash N1" })).toHaveAttribute("inert");
  await page.unroute(/_bg\.wasm$/);
  await page.getByRole("button", { name: "Retry" }).click();
  await appStarted(page);
});

test("the app starts if the opening fails to load", async ({ page, allowErrors }) => {
  allowErrors(/ERR_FAILED/);
  await page.route("**/opening/**", (route) => route.abort());
  await page.goto("./");
  await appStarted(page);
  await new PlayPage(page).expectLeader();
});

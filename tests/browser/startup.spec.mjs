// The app starts from static files, and explains why if it can't.
import { measureDownloads, visitFiles } from "../../scripts/build/size.mjs";
import { PlayPage } from "./pages/play.mjs";
import { LoadError, LoadingScreen, Opening } from "./pages/start.mjs";
import { appStarted } from "./support/app.mjs";
import { holdDownloads } from "./support/network.mjs";
import { mouse, offset } from "./support/pointers.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

test("the app loads each file once, and only files that the size ceiling counts", async ({
  page,
  appUrl,
  requests,
}) => {
  const play = new PlayPage(page);
  await play.open("", { firstVisit: true });
  await expect(play.main).toBeVisible();
  await expect(page).toHaveTitle(/^Conclave/);
  await page.waitForLoadState("networkidle");
  const loaded = requests.map((url) => url.slice(appUrl.length) || "index.html");
  expect(loaded).toEqual([...new Set(loaded)]);
  const counted = new Set(visitFiles(BUILD));
  expect(loaded.filter((file) => !counted.has(file) && !file.startsWith("opening/"))).toEqual([]);
});

test("with gzip, a visit with no interaction stays under 900 KiB, and its opening under 80 KiB", () => {
  const { visitKiB, openingKiB } = measureDownloads(BUILD);
  expect(visitKiB).toBeLessThan(900);
  expect(openingKiB).toBeLessThan(80);
});

for (const route of ["", "#/play/raft?t=2s", "#/embed/raft?t=2s"]) {
  test(`all that "${route}" needs is requested before the first module has arrived`, async ({ page, requests }) => {
    const held = await holdDownloads(page, /_bg\.wasm$/);
    await page.goto(`./${route}`, { waitUntil: "commit" });
    await expect.poll(() => requests).toContainEqual(expect.stringMatching(/-shared-base\.wasm$/));
    // Anything that is first requested from here on never arrives.
    await page.waitForTimeout(500);
    const early = new Set(requests);
    await page.route(
      ({ href }) => !early.has(href),
      () => {},
    );
    held.release();
    await appStarted(page);
    await expect(new PlayPage(page).stage.nodes).toHaveCount(5);
  });
}

test("the Content Security Policy blocks inline scripts", async ({ page, allowErrors }) => {
  allowErrors(/Content Security Policy/);
  await new PlayPage(page).open();
  const didRun = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.didRun = true";
    document.head.append(script);
    return window.didRun ?? false;
  });
  expect(didRun).toBe(false);
});

test("if the controls fail to load, the opening goes on, and Retry starts the app", async ({ page, allowErrors }) => {
  allowErrors(/ERR_FAILED/, /Failed to fetch/);
  const error = new LoadError(page);
  const controls = /-controls\.wasm$/;
  await page.route(controls, (route) => route.abort());
  await page.goto("./");
  await expect(error.message).toContainText("failed to load");
  await expect(new Opening(page).title).toHaveText(/^N1 is the leader/);
  await page.unroute(controls);
  await error.retry.click();
  await appStarted(page);
  await new PlayPage(page).expectLeader();
});

test("a dragged node stays visible until the preview has loaded to draw it", async ({ page }) => {
  const play = new PlayPage(page);
  const held = await holdDownloads(page, /-gestures\.wasm$/);
  await play.open(undefined, { firstVisit: true });
  const center = await play.stage.nodeCenter(1);
  await mouse(page).hold(center, offset(center, -120, 0));
  await page.waitForFunction(() =>
    [...document.styleSheets].some(({ cssRules }) => cssRules[0]?.selectorText === ".gesture"),
  );
  const dragged = play.stage.nodeDrawings.first();
  await expect(dragged).toHaveCSS("opacity", "1");
  held.release();
  await expect(play.stage.preview).toContainText("Drop to cut N1 off");
  await expect(dragged).toHaveCSS("opacity", "0");
});

test("if WebAssembly is blocked, the page says so and plays the opening", async ({ page, allowErrors }) => {
  allowErrors(/WebAssembly is missing/);
  await page.addInitScript(() => delete globalThis.WebAssembly);
  await page.goto("./");
  await expect(new Opening(page).title).toHaveText(/^N1 is the leader/);
  const { status } = new LoadingScreen(page);
  await expect(status).toHaveText("The simulator could not start because this browser blocks WebAssembly.");
  await expect(status).toBeInViewport();
  await expectAccessible(page);
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("the page names its requirements, and links to the guide", async ({ page }) => {
    const loading = new LoadingScreen(page);
    await page.goto("./");
    expect(await loading.root.innerText()).toContain("needs JavaScript and WebAssembly");
    await expect(loading.root.getByRole("link")).toHaveAttribute("href", "guide/");
    await expect(loading.status).toBeHidden();
  });
});

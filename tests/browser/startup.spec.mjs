// The app starts from static files, and explains why if it can't.
import { firstLoad, measureDownloads, nextLoad } from "../../scripts/build/size.mjs";
import { PlayPage } from "./pages/play.mjs";
import { Placeholder } from "./pages/start.mjs";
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
  const counted = new Set([...firstLoad(BUILD), ...nextLoad(BUILD)]);
  expect(loaded.filter((file) => !counted.has(file))).toEqual([]);
});

test("a visit with no interaction stays under 900 KiB with gzip", () => {
  expect(measureDownloads(BUILD).visitKiB).toBeLessThan(900);
});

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

test("if the controls fail to load, the cluster still runs and an error says so", async ({ page, allowErrors }) => {
  allowErrors(/ERR_FAILED/, /Failed to fetch/);
  const play = new PlayPage(page);
  await page.route(/controls[^/]*\.(wasm|css)$/, (route) => route.abort());
  await page.goto("./");
  await expect(play.loadError).toContainText("failed to load");
  await play.expectLeader();
});

test("a drag can cut off the leader before the controls have loaded", async ({ page }) => {
  const play = new PlayPage(page);
  const held = await holdDownloads(page, /-controls\.wasm$/);
  await page.goto("./");
  await held.requested();
  await play.expectLeader();
  const leader = await play.stage.nodeCenter(1);
  await mouse(page).drag(leader, offset(leader, -120, 0));
  await expect(play.stage.sides).toContainText("1 of 5");
  await expect(play.title).toHaveText(/^N\d took over after/);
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

test("if WebAssembly is blocked, the page says so and keeps its picture", async ({ page, allowErrors }) => {
  allowErrors(/WebAssembly is missing/);
  const placeholder = new Placeholder(page);
  await page.addInitScript(() => delete globalThis.WebAssembly);
  await page.goto("./");
  await expect(placeholder.status).toHaveText(
    "The simulator could not start because this browser blocks WebAssembly. The picture shows the initial scenario.",
  );
  await expect(placeholder.picture).toBeVisible();
  await expectAccessible(page);
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("the page shows a picture and names its requirements", async ({ page }) => {
    const placeholder = new Placeholder(page);
    await page.goto("./");
    await expect(placeholder.picture).toBeVisible();
    expect(await placeholder.root.innerText()).toContain("needs JavaScript and WebAssembly");
    await expect(placeholder.status).toBeHidden();
  });
});

// Text catalogs: one WebAssembly build serves every language, and each chunk fetches its catalogs when it is first used.
import { LearnIndex } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { LoadError } from "./pages/start.mjs";
import { TranslatedPage } from "./pages/translated.mjs";
import { openApp } from "./support/app.mjs";
import { expect, test } from "./support/test.mjs";

const RUN = "#/play/raft?t=2s";
const REQUEST_FAILED = /Failed to load resource/;

const catalogPattern = (name) => `**/catalogs/*/*/${name}.txt`;
const catalogNames = (requests) => requests.flatMap((url) => /\/catalogs\/.+\/(\w+)\.txt$/.exec(url)?.[1] ?? []);

test("the English and German pages request the same .wasm URLs", async ({ page, requests }) => {
  const wasmRequests = async (folder) => {
    const before = requests.length;
    await openApp(page, folder + RUN, { firstVisit: true });
    await page.waitForLoadState("networkidle");
    return requests
      .slice(before)
      .filter((url) => url.endsWith(".wasm"))
      .sort();
  };
  const english = await wasmRequests("");
  expect(english).not.toEqual([]);
  expect(await wasmRequests("de/")).toEqual(english);
});

test("an untouched visit skips the lazy catalogs, and opening Learn fetches its own", async ({ page, requests }) => {
  await openApp(page, "", { firstVisit: true });
  await page.waitForLoadState("networkidle");
  const fetched = catalogNames(requests);
  expect(fetched).toContain("common");
  expect(fetched.filter((name) => ["learn", "lab", "logs", "paxos"].includes(name))).toEqual([]);

  await new PlayPage(page).navLink("Learn").click();
  await expect(new LearnIndex(page).main).toContainText("Short lessons then take you further");
  expect(catalogNames(requests)).toContain("learn");
});

test("each language reports a startup catalog that fails to load", async ({ page, allowErrors }) => {
  allowErrors(REQUEST_FAILED, /the text catalogs could not be loaded/);
  await page.route(catalogPattern("stage"), (route) => route.abort());
  const app = new TranslatedPage(page);
  for (const [url, message] of [
    ["./", "The simulator could not start because a download failed."],
    ["./de/", "Der Simulator konnte nicht starten, weil ein Download fehlgeschlagen ist."],
  ]) {
    await page.goto(url);
    await expect(app.loadingStatus).toContainText(message);
    await expect(app.loadingStatus).toBeVisible();
  }
});

test("a lazy catalog loads on the next try after an HTTP error", async ({ page, requests, allowErrors }) => {
  allowErrors(REQUEST_FAILED);
  const fail = (route) => route.fulfill({ status: 503, body: "Service Unavailable" });
  await page.route(catalogPattern("share"), fail, { times: 1 });
  await openApp(page, RUN, { firstVisit: true });
  const [play, share, error] = [new PlayPage(page), new ShareDialog(page), new LoadError(page)];
  await play.shareButton.click();
  await expect(error.message).toContainText("Part of the app failed to load");
  await error.close.click();
  await expect(error.root).toBeHidden();
  await expect(share.root).toBeHidden();

  await play.shareButton.click();
  await expect(share.root).toContainText("Saves the simulator and this run as a single HTML file");
  expect(catalogNames(requests).filter((name) => name === "share")).toHaveLength(2);
});

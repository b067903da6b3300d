// Text catalogs: one WebAssembly build serves every language, and each chunk fetches its catalogs when it is first used.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { started, test } from "./harness.mjs";

const RUN = "#/play/raft?seed=7&t=3000";
const ENGLISH_HEADLINE = /^N\d is the leader in term 1$/;
const GERMAN_HEADLINE = /^N\d ist Leader in Term 1$/;
const REQUEST_FAILED = /Failed to load resource/;

const control = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const waitForText = (page, selector, text) => page.locator(selector, { hasText: text }).waitFor();
const language = (page) => page.locator("html").getAttribute("lang");
const catalogPattern = (name) => `**/catalogs/*/*/${name}.txt`;
const catalogNames = (requests) => requests.flatMap((url) => /\/catalogs\/.+\/(\w+)\.txt$/.exec(url)?.[1] ?? []);

/** Opens the URL in a new tab and returns the .wasm URLs it requests, sorted. */
async function wasmRequests(context, url) {
  const page = await context.newPage();
  const urls = [];
  page.on("request", (request) => urls.push(request.url()));
  await page.goto(url);
  await started(page);
  await page.waitForLoadState("networkidle");
  await page.close();
  return urls.filter((requested) => requested.endsWith(".wasm")).sort();
}

test("Catalogs: the English and German pages request the same .wasm URLs", { calm: true }, async ({ page, context, url }) => {
  await page.close();
  const english = await wasmRequests(context, url);
  assert.ok(english.length > 0, "the English page requested no .wasm file");
  assert.deepEqual(await wasmRequests(context, `${url}de/`), english);
});

test("Catalogs: an untouched visit skips the lazy catalogs, and opening Learn fetches its own", { calm: true }, async ({ page, requests }) => {
  await page.waitForLoadState("networkidle");
  const fetched = catalogNames(requests);
  assert.ok(fetched.includes("common"), `expected the startup catalogs, got: ${fetched}`);
  assert.deepEqual(fetched.filter((name) => ["learn", "lab", "logs", "paxos"].includes(name)), []);

  await page.locator(".pages a", { hasText: "Learn" }).click();
  await waitForText(page, ".learn-text", "Learn leader election in short lessons");
  assert.ok(catalogNames(requests).includes("learn"));
});

for (const [name, at, message] of [
  ["English", "", "The simulator could not start because a download failed."],
  ["German", "de/", "Der Simulator konnte nicht starten, weil ein Download fehlgeschlagen ist."],
]) {
  const before = (page) => page.route(catalogPattern("stage"), (route) => route.abort());
  const errors = [REQUEST_FAILED, /the text catalogs could not be loaded/];
  test(`Catalogs: the ${name} page reports a startup catalog that fails to load`, { at, before, errors, starts: false }, async ({ page }) => {
    await waitForText(page, "#still-status", message);
    assert.ok(await page.locator("#still svg").isVisible());
  });
}

for (const [failure, fail] of [
  ["a network error", (route) => route.abort()],
  ["an HTTP error", (route) => route.fulfill({ status: 503, body: "Service Unavailable" })],
]) {
  const before = (page) => page.route(catalogPattern("share"), fail, { times: 1 });
  test(`Catalogs: a lazy catalog loads on the next try after ${failure}`, { before, errors: [REQUEST_FAILED], calm: true }, async ({ page, requests }) => {
    await control(page, "Share").click();
    await waitForText(page, ".notice", "Part of the app failed to load");
    assert.equal(await page.locator("dialog.share[open]").count(), 0);

    await control(page, "Share").click();
    await waitForText(page, "dialog.share[open]", "Saves the simulator and this run as a single HTML file");
    assert.equal(catalogNames(requests).filter((name) => name === "share").length, 2);
  });
}

/** Records the text that workers send to the page in `window.workerReplies`. */
const recordWorkerReplies = (page) =>
  page.addInitScript(() => {
    window.workerReplies = [];
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args);
        this.addEventListener("message", ({ data }) => window.workerReplies.push(data.error ?? data.text ?? ""));
      }
    };
  });

async function expectWorkerReply(page, text) {
  const replies = await page.evaluate(() => window.workerReplies);
  assert.ok(replies.some((reply) => reply.includes(text)), `no worker replied with "${text}"`);
}

test("Catalogs: the German Lab and its workers answer in German", { at: "de/#/lab/wide-area?seeds=1..5", before: recordWorkerReplies }, async ({ page }) => {
  await waitForText(page, ".lab-progress", /^15 Läufe in [\d\s]+ ms abgeschlossen\.$/);

  // A Lab worker sends text only when it fails, so ask it for a case that doesn't exist.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (task) {
      postMessage.call(this, "case" in task ? { ...task, case: 999 } : task);
    };
  });
  await control(page, "Trials").fill("10");
  await control(page, "RunLab").click();
  const error = "Dieser Fall gehört nicht zum Experiment.";
  await page.getByText(error).first().waitFor();
  await expectWorkerReply(page, error);
});

test("Catalogs: the German log reader and its worker answer in German", { at: "de/#/logs", before: recordWorkerReplies }, async ({ page }) => {
  const analyze = async (text) => {
    await page.locator(".logs-paste textarea").fill(text);
    await control(page, "ReadLines").click();
  };
  await analyze("This is not a log.\n");
  const error = "Keine Zeile passt zu einem unterstützten Logformat.";
  await waitForText(page, ".logs-wrong", error);
  await expectWorkerReply(page, error);

  await analyze(readFileSync("tests/golden/logs/etcd/n1.log", "utf8"));
  await waitForText(page, ".logs-story", "Die Logs reichen von");
});

test("Catalogs: lang=en on the German page redirects to English", { at: `de/${RUN}&lang=en`, calm: true, starts: false }, async ({ page, url }) => {
  await waitForText(page, ".headline h1", ENGLISH_HEADLINE);
  assert.ok(page.url().startsWith(`${url}#/play/raft?`), page.url());
  assert.equal(await language(page), "en");
});

test("Catalogs: an unknown language stays in English and shows a notice", { at: `${RUN}&lang=xx`, calm: true }, async ({ page, url }) => {
  await page.getByText("lang=xx is not valid; using en instead.").first().waitFor();
  await waitForText(page, ".headline h1", ENGLISH_HEADLINE);
  assert.ok(page.url().startsWith(`${url}#/play/raft?`), page.url());
  assert.equal(await language(page), "en");
});

const HOST_PAGE = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script src="de/embed.js" defer></script>
<leader-election seed="7" start="3000" load="click"></leader-election>`;
const serveHostPage = (page) => page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body: HOST_PAGE }));

test("Catalogs: de/embed.js frames the German page", { at: "host.html", before: serveHostPage, starts: false }, async ({ page, url }) => {
  await page.getByRole("button", { name: "Simulation anzeigen" }).click();

  const frame = page.frameLocator("iframe");
  await waitForText(frame, ".embed-line", GERMAN_HEADLINE);
  assert.equal(await language(frame), "de");
  assert.ok((await page.locator("iframe").getAttribute("src")).startsWith(`${url}de/index.html#/embed/`));
});

test("Catalogs: the offline file exported from the German page runs from disk in German", { at: `de/${RUN}`, calm: true, seconds: 120 }, async ({ page, context }) => {
  await control(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), control(page, "Offline").click()]);
  const path = resolve("test-output/german-offline.html");
  await download.saveAs(path);

  const offlineContext = await context.browser().newContext({ offline: true });
  try {
    const offlinePage = await offlineContext.newPage();
    const errors = [];
    offlinePage.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    offlinePage.on("pageerror", (error) => errors.push(String(error)));
    await offlinePage.goto(pathToFileURL(path).href);
    await started(offlinePage);
    await waitForText(offlinePage, ".headline h1", GERMAN_HEADLINE);
    assert.equal(await language(offlinePage), "de");

    // The lazy catalogs must be in the file too.
    await offlinePage.keyboard.press("q");
    await waitForText(offlinePage, ".why-panel h2", /^Warum/);
    assert.deepEqual(errors, []);
  } finally {
    await offlineContext.close();
  }
});

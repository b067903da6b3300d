// The German pages, and switching between languages.
import { clippedControls } from "./pages/control_layout.mjs";
import { Embed } from "./pages/embed.mjs";
import { LabPage } from "./pages/lab.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { TranslatedPage } from "./pages/translated.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { openOfflineExport } from "./support/offline_export.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { expect, test } from "./support/test.mjs";

const RUN = "#/play/raft?seed=7&t=3000";
const ENGLISH_HEADLINE = /N\d is the leader in term 1/;
const GERMAN_HEADLINE = /N\d ist Leader in Term 1/;

test("the menu switches a run to German, whose labels fit their controls, and back", async ({ page }) => {
  await openApp(page, RUN, { firstVisit: true });
  const app = new TranslatedPage(page);
  await expect(app.headline).toHaveText(ENGLISH_HEADLINE);
  await app.switchLanguage();
  await expect(page).toHaveURL(/\/de\/#\/play.*(s=|seed=7)/);
  await app.expectShown("de", GERMAN_HEADLINE);
  for (const [width, height] of [
    [360, 640],
    [390, 664],
    [1280, 800],
  ]) {
    await page.setViewportSize({ width, height });
    await waitInPage(page);
    await expect.poll(() => clippedControls(page), { message: `clipped at ${width} px` }).toEqual([]);
  }
  await app.switchLanguage();
  await expect(page).not.toHaveURL(/\/de\//);
  await app.expectShown("en", ENGLISH_HEADLINE);
});

test("lang=de in a Learn route redirects to German", async ({ page }) => {
  await page.goto("./#/learn/heartbeats?lang=de");
  await expect(page).toHaveURL(/\/de\//);
  await expect(page.getByRole("heading", { name: "Läuft der Leader noch?" })).toBeVisible();
});

test("lang=de in the query string redirects to German", async ({ page }) => {
  await page.goto("./?alg=paxos&t=2s&lang=de");
  await expect(page).toHaveURL(/\/de\//);
  await new TranslatedPage(page).expectShown("de", /ist Leader in Ballot/);
});

test("lang=en on the German page redirects to English", async ({ page, appUrl }) => {
  await page.goto(`./de/${RUN}&lang=en`);
  await expect(page).toHaveURL(({ href }) => href.startsWith(`${appUrl}#/play/raft?`));
  await new TranslatedPage(page).expectShown("en", ENGLISH_HEADLINE);
});

test("an unknown language stays in English and is reported", async ({ page, appUrl }) => {
  await openApp(page, `${RUN}&lang=xx`, { firstVisit: true });
  await expect(page.getByText("lang=xx is not valid; using en instead.").first()).toBeVisible();
  await new TranslatedPage(page).expectShown("en", ENGLISH_HEADLINE);
  expect(page.url()).toContain(`${appUrl}#/play/raft?`);
});

/** Records the text that workers send to the page in `window.workerReplies`. */
function recordWorkerReplies(page) {
  return page.addInitScript(() => {
    window.workerReplies = [];
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args);
        this.addEventListener("message", ({ data }) => window.workerReplies.push(data.error ?? data.text ?? ""));
      }
    };
  });
}

const workerReplies = (page) => page.evaluate(() => window.workerReplies.join("\n"));

test("the German Lab and its workers answer in German", async ({ page }) => {
  await recordWorkerReplies(page);
  await openApp(page, "de/#/lab/wide-area?seeds=1..5");
  const lab = new LabPage(page);
  await expect(lab.progress).toHaveText(/^15 Läufe in .+ abgeschlossen\.$/);

  // A Lab worker sends text only when it fails, so ask it for a case that doesn't exist.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (task) {
      postMessage.call(this, "case" in task ? { ...task, case: 999 } : task);
    };
  });
  await lab.run(10);
  const error = "Dieser Fall gehört nicht zum Experiment.";
  await expect(page.getByText(error).first()).toBeVisible();
  expect(await workerReplies(page)).toContain(error);
});

test("the German Logs page and its worker answer in German", async ({ page }) => {
  await recordWorkerReplies(page);
  await openApp(page, "de/#/logs");
  const logs = new LogsPage(page);
  await logs.submit("This is not a log.\n");
  const error = "Keine Zeile passt zu einem unterstützten Logformat.";
  await expect(logs.error).toContainText(error);
  expect(await workerReplies(page)).toContain(error);
  await logs.paste(readRepoFile("tests/golden/logs/etcd/n1.log"));
  await expect(logs.report).toContainText("Die Logs reichen von");
});

test("de/embed.js embeds the German page", async ({ page, appUrl }) => {
  const body = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><script src="de/embed.js" defer></script>
    <leader-election seed="7" start="3000" load="click"></leader-election>`;
  await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./host.html");
  await page.getByRole("button", { name: "Simulation anzeigen" }).click();
  await expect.poll(() => page.frames()[1]?.url()).toContain(`${appUrl}de/index.html#/embed/`);
  const frame = page.frames()[1];
  await expect(new Embed(frame).headline).toHaveText(GERMAN_HEADLINE);
  expect(await frame.evaluate(() => document.documentElement.lang)).toBe("de");
});

test("the offline file exported from the German page runs from disk in German", async ({ page }) => {
  test.slow();
  await openApp(page, `de/${RUN}`, { firstVisit: true });
  const app = new TranslatedPage(page);
  await app.share.click();
  await openOfflineExport(app.saveOffline);
  await app.expectShown("de", GERMAN_HEADLINE);
  // The lazily loaded catalogs must be in the file too.
  await page.keyboard.press("q");
  await expect(page.getByRole("dialog", { name: /^Warum/ })).toBeVisible();
});

// The Share dialog: links, embed codes, images and the offline file.
import { readFileSync } from "node:fs";
import { fitsWidth } from "./pages/files.mjs";
import { LogsPage } from "./pages/logs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog, enter } from "./pages/share.mjs";
import { appStarted, openApp, waitInPage } from "./support/app.mjs";
import { envWithCli } from "./support/cli.mjs";
import { download } from "./support/files.mjs";
import { openFromDisk, saveOfflineExport } from "./support/offline_export.mjs";
import { expectAccessible, showOn } from "./support/screens.mjs";
import { expectSuccess, run } from "./support/sites.mjs";
import { expect, test } from "./support/test.mjs";

const RUN = "#/play/raft?scene=raft-stale-leader";
const ROUTE = `${RUN}&t=2000`;

test.use({ permissions: ["clipboard-read", "clipboard-write"] });
test.beforeEach(({ page }) => openApp(page, ROUTE, { firstVisit: true }));

const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

async function openTab(context, url) {
  const tab = await context.newPage();
  await tab.goto(url);
  await appStarted(tab);
  return tab;
}

test("a copied link opens the same moment, with the user's actions", async ({ page, context, appUrl }) => {
  const [play, share] = [new PlayPage(page), new ShareDialog(page)];
  await play.shareButton.press("Enter");
  await expect(share.output).toHaveValue(appUrl + ROUTE);
  await expect(share.root).toContainText(`${(appUrl + ROUTE).length} characters`);
  await share.button("Copy").click();
  await expect(share.button("Copied")).toBeVisible();
  expect(await clipboard(page)).toBe(appUrl + ROUTE);
  await share.close();
  await expect(play.shareButton).toBeFocused();

  await page.keyboard.press("k");
  await play.expectLastAction(/crashed/);
  await share.open();
  await expect(share.output).toHaveValue(/#\/play\/raft\?s=1\./);
  const other = new PlayPage(await openTab(context, await share.output.inputValue()));
  await expect(other.title).toHaveText(await play.title.textContent());
});

test("a link opens the sender's tabs, in a new window or over another run", async ({ page, context, appUrl }) => {
  const [play, share] = [new PlayPage(page), new ShareDialog(page)];
  await play.tab("Log").click();
  await play.tab("Inspect").click();
  await share.open();
  await expect(share.output).toHaveValue(`${appUrl}${ROUTE}&tab=log,inspect`);
  await page.evaluate(() => localStorage.removeItem("conclave.panels"));
  const other = new PlayPage(await openTab(context, await share.output.inputValue()));
  await expect(other.openTab).toHaveText("Inspect");
  await expect(other.tab("Log")).toHaveAttribute("aria-expanded", "true");

  await other.page.goto(`${appUrl}#/play/raft?n=3&tab=pseudocode`);
  await expect(other.openTab).toHaveText("Pseudocode");
  await other.page.goto(`${appUrl}#/play/zab`);
  await expect(other.algorithmPicker).toContainText("Zab");
  await expect(other.openTab).toHaveText("Pseudocode");
});

test("the dialog stays open if it is reopened before the browser reports that it closed", async ({ page }) => {
  const share = new ShareDialog(page);
  await share.open();
  await share.root.evaluate((dialog) => {
    const closed = new Promise((done) => dialog.addEventListener("close", () => done()));
    dialog.requestClose();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "s", bubbles: true }));
    return closed;
  });
  await waitInPage(page);
  expect(await share.root.isVisible()).toBe(true);
});

test("a link or an embed can start at any event", async ({ page, context, appUrl }) => {
  const share = new ShareDialog(page);
  await share.open();
  await share.startAtEvent.check();
  await enter(share.eventNumber, 73);
  await expect(share.output).toHaveValue(`${appUrl}${RUN}&t=e73`);
  const other = new PlayPage(await openTab(context, await share.output.inputValue()));
  expect(await other.time()).toBeGreaterThan(0);
  expect(await other.time()).toBeLessThan(2000);
  await other.page.close();

  await share.tab("Embed").click();
  await share.select("Start at").selectOption({ label: "Event" });
  await enter(share.eventNumber, 20);
  await expect(share.output).toHaveValue(/&amp;t=e20"/);
});

test("the embed code and its preview follow the options", async ({ page, context, appUrl }) => {
  const share = new ShareDialog(page);
  await share.open("Embed");
  await expect(share.previewEmbed.title).toBeVisible();
  const title = await share.previewEmbed.title.textContent();
  expect(await share.output.inputValue()).toContain(
    `<iframe src="${appUrl}#/embed/raft?scene=raft-stale-leader&amp;t=2000" title="${title}" width="640" height="400"`,
  );

  await test.step("an option changes while the preview is still loading", async () => {
    const stalled = page.waitForRequest(/_bg\.wasm$/);
    await context.route(/_bg\.wasm$/, () => {}, { times: 1 });
    await share.disableFaults.check();
    await stalled;
    await share.theme.selectOption("dark");
    await share.select("Size").selectOption({ label: "320 x 480" });
    await expect(share.previewEmbed.title).toBeVisible();
    await share.previewEmbed.expectTheme("dark");
    await expect(share.output).toHaveValue(/&amp;theme=dark&amp;lock=1" .*width="320" height="480"/);
  });

  await share.select("Size").selectOption({ label: "Custom" });
  await enter(share.width, 500);
  await enter(share.height, 300);
  await expect(share.output).toHaveValue(/ width="500" height="300"/);
  expect(await share.previewFrame.evaluate((frame) => [frame.clientWidth, frame.clientHeight])).toEqual([500, 300]);
  for (const [format, pattern] of Object.entries({
    "Custom element":
      /<script src=".*embed\.js" defer><\/script>\n<leader-election scenario="raft-stale-leader" .*theme="dark" lock height="300" style="width:500px">/,
    Markdown: new RegExp(String.raw`^\[!\[${title}\]\(conclave-raft-seed-1\.svg\)\]\(http`),
    mdBook: /additional-js/,
    Docusaurus: /style=\{\{border: 0/,
    MkDocs: /extra_javascript/,
  })) {
    await share.button(format).click();
    await expect(share.output).toHaveValue(pattern);
  }
});

test("links and embed codes use the given URL, caption and stop time", async ({ page }) => {
  const share = new ShareDialog(page);
  await share.open();
  await enter(share.baseUrl, "docs.example/conclave");
  await expect(share.output).toHaveValue(`https://docs.example/conclave/${ROUTE}`);
  await enter(share.baseUrl, "not a URL");
  await expect(share.root).toContainText("Enter a valid URL");
  await share.tab("Embed").click();
  await enter(share.stopAt, "soon");
  await expect(share.root).toContainText("Enter a stop time, such as 1400 or 2.5s.");
  await enter(share.stopAt, "1.5s");
  await expect(share.root).toContainText("The stop time must be after the start (2,000 ms)");
  await expect(share.output).not.toHaveValue(/stop=/);
  await enter(share.stopAt, "2.5s");
  await enter(share.caption, "Two at once");
  await expect(share.output).toHaveValue(
    /^<iframe src="https:\/\/docs\.example\/conclave\/#\/embed\/raft\?.*caption=Two%20at%20once&amp;stop=2500" title="Two at once"/,
  );
  await expect(share.previewEmbed.title).toHaveText("Two at once");
});

test("choices survive other tabs, closing and a reload, and times stay with their run", async ({ page }) => {
  const share = new ShareDialog(page);
  await share.open();
  await share.startAtEvent.check();
  await share.tab("Image").click();
  await share.chooseExport("Sequence diagram");
  await share.select("Moment").selectOption({ index: 3 });
  await share.setRange(1300, 1400);
  await share.tab("Embed").click();
  await share.theme.selectOption("dark");
  await share.stopAt.fill("2.5s");
  await share.close();
  await share.open("Embed");
  await share.caption.fill("Still typing");
  await page.reload();
  await appStarted(page);
  await new PlayPage(page).shareButton.click();
  await expect(share.startAtEvent).toBeChecked();
  await share.tab("Image").click();
  await expect(share.startTime).toHaveValue("1300");
  await expect(share.select("Moment")).toHaveValue("typed");
  await share.tab("Embed").click();
  await expect(share.output).toHaveValue(/caption=Still%20typing&amp;stop=2500&amp;theme=dark/);

  await page.evaluate(() => (location.hash = "#/play/raft?n=3"));
  await expect(new PlayPage(page).stage.nodes).toHaveCount(3);
  await share.open("Embed");
  await expect(share.theme).toHaveValue("dark");
  await expect(share.stopAt).toHaveValue("");
});

test("an embed draws the client and its values, and the logs if they were open", async ({ page }) => {
  const input = `{algorithm: raft, nodes: 3, names: {app: shop}, script: [{at: 1s, request: x=1}], figure: {show: [values]}}`;
  const link = expectSuccess(run("conclave-cli", ["link", "-"], { input, env: envWithCli() })).trim();
  await openApp(page, `${link.slice(link.indexOf("#"))}&t=2s`);
  const share = new ShareDialog(page);
  await share.open("Embed");
  await expect(share.previewEmbed.scene).toContainText(/shop.*x=1.*confirmed/s);
  await expect(share.previewEmbed.scene.locator(".st-board.wanted")).toHaveCount(0);
  await share.close();
  await new PlayPage(page).tab("Log").click();
  await share.open("Embed");
  await expect(share.previewEmbed.scene.locator(".st-board.wanted")).toHaveCount(1);
});

test("images are saved as SVG and PNG, and a sequence diagram is copied as Mermaid", async ({ page }) => {
  const share = new ShareDialog(page);
  await share.open("Image");
  await expect(share.previewImage).toBeVisible();
  const svg = await download(share.button("Save SVG"));
  expect(svg.name).toBe("conclave-raft-seed-1.svg");
  for (const text of ["Conclave, Raft, seed 1", "Two leaders: N1 and N5", RUN]) expect(svg.text).toContain(text);
  expect(svg.text).not.toMatch(/var\(--|<script|url\(http/);
  const { bytes } = await download(share.button("Save PNG"));
  expect(bytes.subarray(1, 4).toString()).toBe("PNG");
  expect(bytes.readUInt32BE(16), "twice the stage's width").toBe(936 * 2);

  await share.chooseExport("Animation");
  await share.previewImage.evaluate((image) => image.decode());
  expect((await download(share.button("Save SVG"))).text).toContain("@keyframes");

  await share.chooseExport("Sequence diagram");
  await share.button("Copy as Mermaid").click();
  await expect(share.button("Copied")).toBeVisible();
  expect(await clipboard(page)).toMatch(/^---\ntitle: "A stale leader in the minority"\n---\nsequenceDiagram/);
  await enter(share.startTime, 5000);
  await expect(share.previewError).toContainText("must be after its start");
});

test("every export is identical to the CLI's export of the same link", async ({ page }) => {
  const share = new ShareDialog(page);
  const compare = async () => {
    await share.open();
    const link = await share.output.inputValue();
    await share.tab("Image").click();
    const names = new Set();
    for (const [type, options] of Object.entries({
      "Still image": ["--svg"],
      Animation: ["--animated-svg"],
      "Sequence diagram": ["--sequence"],
      "Space-time diagram": ["--space-time"],
      Transcript: ["--transcript"],
    })) {
      await share.chooseExport(type);
      const { name, text } = await download(share.button(type === "Transcript" ? "Save transcript" : "Save SVG"));
      const result = run("conclave-cli", ["export", link, ...options], { env: envWithCli(), maxBuffer: 64e6 });
      expect(text, type).toBe(expectSuccess(result));
      names.add(name);
    }
    expect(names.size, "each type has its own file name").toBe(5);
    await share.close();
  };
  await test.step("a built-in scenario", compare);
  await page.keyboard.press("k");
  await new PlayPage(page).expectLastAction(/crashed/);
  for (let steps = 0; steps < 9; steps++) await page.keyboard.press("ArrowRight");
  await test.step("after an action, at a time that is not a whole millisecond", compare);
});

test("a run with captions shows the current one, and its still defaults to the key moment", async ({ page }) => {
  const link = expectSuccess(run("conclave-cli", ["link", "docs/examples/figure.yaml"], { env: envWithCli() })).trim();
  await openApp(page, `${link.slice(link.indexOf("#"))}&t=2s`);
  await expect(page.getByText("It pauses just before it starts job 2.")).toBeVisible();
  const share = new ShareDialog(page);
  await share.open("Image");
  await expect(share.previewImage).toBeVisible();
  expect((await download(share.button("Save SVG"))).text).toContain(">postgres has seen token 2, so it rejects the write.<");
  await share.select("Moment").selectOption("Current moment");
  expect((await download(share.button("Save SVG"))).text).toContain(">It pauses just before it starts job 2.<");
});

test("the offline file opens from disk without a network", async ({ page, requests }) => {
  test.slow();
  const share = new ShareDialog(page);
  await share.open();
  const path = await saveOfflineExport(share.saveOffline);
  await expect(share.button("Saved")).toBeVisible();
  const [, policy] = readFileSync(path, "utf8").match(/Content-Security-Policy" content="([^"]+)"/);
  expect(policy).toMatch(
    /^default-src 'none'; script-src ('sha256-[^']+' )+'wasm-unsafe-eval'; style-src ('sha256-[^']+' ?)+;/,
  );
  expect(policy).not.toMatch(/connect-src|https?:/);

  await page.goto("about:blank");
  const earlier = requests.length;
  await openFromDisk(page, path);
  await appStarted(page);
  const play = new PlayPage(page);
await expect(play.title).toHaveText("“lost” can't commit");
  await play.nextChangeButton.click();
  await expect.poll(() => play.time()).toBeGreaterThan(2000);
  await new LogsPage(page).dropFiles({ "n1.log": "a line" });
  await expect(page.getByText("This offline file doesn't include log analysis")).toBeVisible();
  await test.step("the header offers only the pages that are in the file", async () => {
    await expect(play.navigation.locator("a:visible")).toHaveText(["Play"]);
    await play.toolsButton.click();
    await expect(play.menu.getByRole("link")).toHaveText([/^Compare/, /^Code editor/, /^Step by step/, /^Who can be elected/]);
  });
  expect(requests.slice(earlier)).toEqual([]);
});

test("every tab is accessible and fits on a desktop and a phone", async ({ page }) => {
  const share = new ShareDialog(page);
  await share.open();
  for (const tab of ["Link", "Embed", "Image"]) {
    await share.tab(tab).click();
    if (tab === "Embed") await expect(share.previewEmbed.title).toBeVisible();
    if (tab === "Image") await share.chooseExport("Transcript");
    for (const [viewport, theme] of Object.entries({ desktop: "light", phone: "dark" })) {
      await test.step(`${tab}, ${viewport}`, async () => {
        await showOn(page, viewport, theme);
        await expectAccessible(page, { within: ShareDialog.SELECTOR });
        expect(await fitsWidth(share.content)).toBe(true);
      });
    }
  }
});

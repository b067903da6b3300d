// The "Import or export" dialog, and files that are dropped on the page.
import { AlertBar, FilesDialog, fitsWidth } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { download, dragFile, dropFile } from "./support/files.mjs";
import { GOLDEN_LINKS } from "./support/links.mjs";
import { checkScreens, expectAccessible, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function open(page, route) {
  const play = new PlayPage(page);
  await play.open(route);
  return { play, files: new FilesDialog(page) };
}

test("a run can be exported as a scenario, as JSON Lines and for ShiViz", async ({ page }) => {
  const { play, files } = await open(page);
  await play.crashNode(2);
  await files.open();
  const run = await download(files.exportRun);
  expect(run.name).toMatch(/^conclave-raft-\d+\.json$/);
  expect(JSON.parse(run.text).interventions).toMatchObject([{ crash: 2 }]);
  const lines = (await download(files.exportJsonLines)).text.trim().split("\n");
  const events = lines.map((line) => JSON.parse(line));
  expect(events.map(({ event }) => event)).toEqual([...events.keys()]);
  expect(events.map(({ kind }) => kind)).toContain("crashed");
  expect((await download(files.exportShiViz)).text).toMatch(/^\(\?<host>/);
});

test("a file's errors name the line and the field, and a file may hold a link", async ({ page }) => {
  const { play, files } = await open(page);
  await files.open();
  await files.import("typo.json", '{ "algorithm": "raft",\n"nods": 3,\n"script": [ { "at": "1s", "crash": 9 } ] }');
  await expect(files.error).toContainText('typo.json: nods: unknown field "nods"; did you mean "nodes"? (line 2)');
  await expect(files.error).toContainText("script[0].crash: this scenario has no node 9 (line 3)");
  await expectAccessible(page);

  await files.import("link.txt", `https://example.org/#s=${GOLDEN_LINKS[1].slice(0, -1)}`);
  await expect(files.error).toContainText("link.txt: This link has an invalid checksum");
  await files.import("link.txt", `https://example.org/#s=${GOLDEN_LINKS[1]}\n`);
  await expect(play.notice).toHaveText("Imported link.txt.");
  await play.expectTime().toBe(250);

  await files.open();
  await files.import("link.txt", "https://example.org/#/play/zab?seed=4\n");
  await expect(play.algorithmPicker).toHaveText(/Zab/);
  await play.clusterPicker.click();
  await expect(play.seed).toHaveValue("4");
});

test("the pickers show an imported scenario until another one is chosen", async ({ page }) => {
  const { play, files } = await open(page);
  const imported = play.scenario.getByRole("option", { name: "Eight nodes" });
  const scenario = { title: "Eight nodes", algorithm: "raft", nodes: 8, script: [{ at: "2s", crash: "leader" }] };
  await files.open();
  await files.import("eight.json", JSON.stringify(scenario));
  await expect(play.clusterPicker).toHaveText("8 nodes");
  await play.algorithmPicker.click();
  await expect(imported).toHaveJSProperty("selected", true);
  await play.scenario.selectOption("raft-split-vote");
  await expect(play.clusterPicker).toHaveText("5 nodes");
  await play.algorithmPicker.click();
  await expect(play.scenario).toHaveValue("raft-split-vote");
  await expect(imported).toHaveCount(0);
});

test("the dialog recommends a file when the link has more than 2,000 characters", async ({ page }) => {
  const { files } = await open(page);
  const write = (_, index) => ({ at: `${1000 + index * 7}ms`, request: `w${index}`, to: 1 + (index % 5) });
  const interventions = Array.from({ length: 600 }, write);
  await files.open();
  await files.import("long.json", JSON.stringify({ algorithm: "raft", interventions }));
  await expect(files.root).toBeHidden();
  await files.open();
  await expect(files.root).toContainText(/The link to this run is \d+,\d+ characters long\..* export a file instead\./);
});

test("a file that is dropped on the page is imported", async ({ page }) => {
  const { play, files } = await open(page);
  await dragFile(play.stage.view, "dragover", "dropped.json");
  await expect(files.dropHint).toBeVisible();
  await dropFile(play.stage.view, "dropped.json", '{ "algorithm": "zab", "nodes": 3 }');
  await expect(play.notice).toHaveText("Imported dropped.json.");
  await expect(files.dropHint).toHaveCount(0);
  await expect(play.algorithmPicker).toHaveText(/Zab/);
  await dropFile(play.stage.view, "dropped.json", "{ nonsense");
  await expect(new AlertBar(page).root).toContainText("dropped.json: ");
});

test("the dialog and the alert bar are accessible and fit", async ({ page }) => {
  const { files } = await open(page, "?n=77&speed=fast&seed=x&theme=pink&lang=xx&timing=fastest&scene=none&t=900");
  const { root: alerts } = new AlertBar(page);
  await expect(alerts).toContainText("n=77");
  await expect(alerts).toContainText(/There (is 1 more problem|are \d more problems)\./);
  await showOn(page, "phone", "dark");
  await expectAccessible(page);
  await files.openFromMenu();
  await expect(files.runs).toHaveCount(1);
  await checkScreens(page, {
    viewports: ["phone", "desktop", "projector"],
    check: async () => {
      for (const part of [alerts, files.root, files.content]) expect(await fitsWidth(part), String(part)).toBe(true);
    },
  });
});

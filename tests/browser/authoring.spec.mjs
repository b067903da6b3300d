// The Figure tab of the Share dialog. The logic behind it and the gallery's captions are tested natively.
import * as yaml from "js-yaml";
import { marked } from "marked";
import { TextEditor } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { FigureTab, ShareDialog } from "./pages/share.mjs";
import { appStarted, openApp } from "./support/app.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("Next event stops where the app recovers", async ({ page }) => {
  const share = new ShareDialog(page);
  // Raft with an app, whose leader crashes at 1 s.
  const link = "#/play/raft?s=1.EwIBAAADAUABAMCEPQAAAAGCAQAAAAAAAAAA.8oxyq";
  await openApp(page, `${link}&t=1420`);
  await share.open("Figure");
  await share.button("Next event").click();
  await expect(share.root).toContainText("New caption at 1,440 ms");
});

test("an author turns a run into a figure, which outlasts the dialog and a reload", async ({ page }) => {
  const [share, figure] = [new ShareDialog(page), new FigureTab(page)];
  await openApp(page, "#/play/raft?n=3&seed=2&t=500");
  await page.keyboard.press("k");
  await new PlayPage(page).expectLastAction(/crashed/);
  await share.open("Figure");
  await figure.addCaption("The leader <b>crashes</b>.");
  await expect(figure.previewCaption).toHaveText("The leader <b>crashes</b>.");
  await figure.addCaption("Twice");
  await expect(share.root).toContainText("There is already a caption at 500 ms.");
  await share.button("Next event").click();
  await share.button("Add").click();
  await expect(figure.captions).toHaveCount(2);
  await figure.captions.last().fill("An election starts.");
  await figure.layer("Votes").uncheck();
  await share.select("Action").selectOption("Restart");
  await share.select("Target").selectOption("N1");
  await figure.buttonLabel.fill("Bring it back");
  await expect(figure.preview.getByRole("button", { name: "Bring it back" })).toBeVisible();
  await expect(figure.previewCaption).toHaveText("An election starts.");

  await figure.newCaption.fill("Not added yet");
  await share.close();
  await share.open("Figure");
  await expect(figure.newCaption).toHaveValue("Not added yet");
  await page.reload();
  await appStarted(page);
  await share.open("Figure");
  const [block] = marked.lexer(await figure.codeBlock.inputValue());
  expect(block.lang).toBe("conclave");
  expect(yaml.load(block.text)).toMatchObject({
    script: [
      { at: "500ms", crash: 1 },
      { at: "500ms", caption: "The leader <b>crashes</b>." },
      { caption: "An election starts." },
    ],
    figure: { show: ["roles", "terms", "timers", "messages"], button: { label: "Bring it back", restart: 1 } },
  });

  await share.button("Delete the caption at 500 ms").click();
  await expect(figure.codeBlock).not.toHaveValue(/crashes/);
  await share.button("HTML").click();
  const html = await figure.html.inputValue();
  expect(html).toMatch(/^<script src=".*embed\.js"[^]*<leader-election [^]*An election starts\./);
  expect(marked.lexer(html).filter(({ type }) => type !== "html" && type !== "space")).toEqual([]);

  await expect(share.root.getByRole("slider")).toHaveCount(1);
  await expect(share.root).toContainText("a local address");
  const download = page.waitForEvent("download");
  await share.root.getByRole("link", { name: "Download embed.js" }).click();
  expect((await download).suggestedFilename()).toBe("embed.js");
  await expect(figure.html).toHaveValue(/^<script src="embed\.js"/);
  await expect(share.root).not.toContainText("a local address");
});

test("the gallery loads on demand, and Back restores the run that an example replaced", async ({ page }) => {
  const [share, figure] = [new ShareDialog(page), new FigureTab(page)];
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await openApp(page, "#/play/raft?n=3&seed=2&t=500");
  await share.open("Figure");
  await figure.addCaption("My own caption");
  expect(requests.filter((url) => url.includes("figures/"))).toEqual([]);

  await share.button("Start from an example").click();
  await share.root.getByRole("button", { name: /^Fenced write/ }).click();
  await expect(figure.codeBlock).toHaveValue(/nodes: \[scheduler-a, scheduler-b\]/);
  await expect(figure.previewCaption).toContainText("scheduler-a");
  await figure.captionTimes.last().click();
  await expect(figure.previewCaption).toContainText("rejects the write");
  await checkScreens(page, { viewports: ["desktop", "phone"], axe: { within: ShareDialog.SELECTOR } });
  await share.chooseExport("GIF");

  await page.goBack();
  await expect(share.root).toBeHidden();
  await share.open("Figure");
  await expect(figure.captions).toHaveValue("My own caption");
});

test("the tab leaves Play where it is after the run has passed the figure's end", async ({ page }) => {
  const [share, play, editor] = [new ShareDialog(page), new PlayPage(page), new TextEditor(page)];
  await openApp(page, "#/play/raft?t=3s");
  await editor.open();
  await editor.field.fill("algorithm: raft\nuntil: 1s\n");
  await editor.apply.click();
  await expect(editor.status).toContainText("Changes applied");
  await editor.close();
  await share.open("Figure");
  await expect(share.root).toContainText("New caption at 1,000 ms");
  await share.close();
  expect(await play.time()).toBe(3000);
});

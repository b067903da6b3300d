// Share's exports run in a worker, and give the same result without one.
import { readFileSync } from "node:fs";
import { FigureTab, ShareDialog } from "./pages/share.mjs";
import { TextEditor } from "./pages/files.mjs";
import { openApp } from "./support/app.mjs";
import { holdDownloads } from "./support/network.mjs";
import { expect, test } from "./support/test.mjs";

/** Counts the results that workers send. Setting `window.hasNoWorkers` keeps new ones from starting. */
function watchWorkers() {
  window.workerResults = 0;
  window.Worker = class extends Worker {
    constructor(...args) {
      if (window.hasNoWorkers) throw new Error("No workers");
      super(...args);
      this.addEventListener("message", ({ data }) => (window.workerResults += Number("text" in data)));
    }
  };
}

test("an export shows its progress, and choosing another one cancels it", async ({ page }) => {
  const share = new ShareDialog(page);
  await openApp(page, "#/play/raft?t=2s");
  const worker = await holdDownloads(page, /lab-worker\.js$/);
  await share.open("Image");
  const still = await share.previewImage.getAttribute("src");
  await share.button("Animation").click();
  await expect(share.preview.getByRole("progressbar")).toBeVisible();
  await share.button("Still image").click();
  worker.release();
  await expect(share.previewImage).toHaveAttribute("src", still);
  await expect.poll(() => page.workers()).toEqual([]);
});

test("Save right after typing a time saves the new range", async ({ page }) => {
  const share = new ShareDialog(page);
  await openApp(page, "#/play/raft?t=2s");
  await share.open("Image");
  await share.chooseExport("Sequence diagram");
  const before = await share.previewImage.getAttribute("src");
  await share.endTime.fill(String(Number(await share.startTime.inputValue()) + 60));
  const [file] = await Promise.all([page.waitForEvent("download"), share.button("Save SVG").click({ delay: 100 })]);
  const after = await share.previewImage.getAttribute("src");
  expect(after).not.toBe(before);
  expect(readFileSync(await file.path(), "utf8")).toBe(await (await fetch(after)).text());
});

test("a range can be typed while the preview is being prepared", async ({ page }) => {
  const share = new ShareDialog(page);
  await openApp(page, "#/play/raft?t=2s");
  const worker = await holdDownloads(page, /lab-worker\.js$/);
  await share.open("Image");
  await share.button("Transcript").click();
  await share.setRange(310, 390);
  worker.release();
  await expect(share.preview).toContainText(/310.*390/);
});

test("Copy leaves the clipboard alone if the export fails", async ({ page, context }) => {
  const share = new ShareDialog(page);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openApp(page, "#/play/raft?t=2s");
  await page.evaluate(() => navigator.clipboard.writeText("Mine"));
  await share.open("Image");
  await share.chooseExport("Transcript");
  await share.setRange(900, 500);
  for (const [type, button] of [
    ["Transcript", "Copy"],
    ["Sequence diagram", "Copy as Mermaid"],
  ]) {
    await share.button(type).click();
    await expect(share.previewError).toBeVisible();
    await share.button(button).click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe("Mine");
  }
});

test("Save GIF right after an edit of the figure saves it", async ({ page }) => {
  const [share, figure] = [new ShareDialog(page), new FigureTab(page)];
  await openApp(page, "#/play/raft?t=400");
  await share.open("Figure");
  await figure.addCaption("First");
  await share.button("GIF").click();
  await expect(share.saveGif).toBeEnabled();
  await figure.captions.fill("Second");
  await Promise.all([page.waitForEvent("download"), share.saveGif.click()]);
  await expect(share.gifStatus).toContainText("Saved the GIF");
});

for (const format of ["Code block", "HTML"]) {
  test(`Copy right after an edit copies the edited figure: ${format}`, async ({ page, context }) => {
    const [share, figure] = [new ShareDialog(page), new FigureTab(page)];
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await openApp(page, "#/play/raft?t=1s");
    await share.open("Figure");
    await share.button(format).click();
    await figure.addCaption("First");
    await expect(share.root.getByRole("textbox", { name: format })).toHaveValue(/First/);
    await figure.captions.fill("Second");
    await share.button("Copy").dispatchEvent("click");
    await expect(share.button("Copied")).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("Second");
  });
}

for (const scenario of [
  "algorithm: zab, script: [{ at: 1s, request: x=1, caption: A write }], figure: { show: [roles, values] }",
  "algorithm: lease, settings: { preset: patroni }, app: true, script: [{ at: 3s, crash: leader, caption: Down }]",
]) {
  test(`a worker exports what the page would: ${scenario}`, async ({ page }) => {
    const [share, figure, editor] = [new ShareDialog(page), new FigureTab(page), new TextEditor(page)];
    await page.addInitScript(watchWorkers);
    await openApp(page, "#/play/raft?t=1s");
    await editor.open();
    await editor.field.fill(`{ ${scenario} }`);
    await editor.apply.click();
    await editor.close();
    const exportBoth = async () => {
      await share.open("Image");
      await share.chooseExport("Animation");
      const animation = await share.previewImage.getAttribute("src");
      await share.tab("Figure").click();
      await share.button("HTML").click();
      const html = await figure.html.inputValue();
      await share.close();
      return { animation, html };
    };
    const fromWorkers = await exportBoth();
    expect(await page.evaluate(() => window.workerResults)).toBeGreaterThanOrEqual(2);
    await page.evaluate(() => (window.hasNoWorkers = true));
    expect(await exportBoth()).toEqual(fromWorkers);
  });
}

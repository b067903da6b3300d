// GIF export in the Share dialog.
import { ShareDialog } from "./pages/share.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { envWithCli } from "./support/cli.mjs";
import { download } from "./support/files.mjs";
import { expectAccessible, showOn } from "./support/screens.mjs";
import { run } from "./support/sites.mjs";
import { expect, test } from "./support/test.mjs";

async function openGifPanel(page) {
  await openApp(page, "#/play/raft?scene=raft-stale-leader&t=2000", { firstVisit: true });
  const share = new ShareDialog(page);
  await share.open("Image");
  await share.chooseExport("GIF");
  return share;
}

/** Decodes a GIF in the browser. Returns its frame count, its width and the color of its bottom right pixel. */
function decode(page, bytes) {
  return page.evaluate(async (base64) => {
    const data = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const decoder = new window.ImageDecoder({ data, type: "image/gif" });
    const { image } = await decoder.decode();
    const canvas = new OffscreenCanvas(image.displayWidth, image.displayHeight).getContext("2d");
    canvas.drawImage(image, 0, 0);
    const corner = [...canvas.getImageData(image.displayWidth - 1, image.displayHeight - 1, 1, 1).data];
    return { frames: decoder.tracks.selectedTrack.frameCount, width: image.displayWidth, corner };
  }, bytes.toString("base64"));
}

/**
 * Makes an export wait every few frames, so that it can't finish before the test interrupts it. The exporter loads
 * their shapes as one image. `next` lets the waiting image load, and resolves once the exporter has handled it.
 */
function holdFrames(page) {
  return page.evaluateHandle(() => {
    const original = Object.getOwnPropertyDescriptor(HTMLImageElement.prototype, "src");
    const waiting = [];
    Object.defineProperty(HTMLImageElement.prototype, "src", {
      ...original,
      set(url) {
        waiting.push([this, url]);
      },
    });
    return {
      waiting,
      next() {
        const [image, url] = waiting.shift();
        original.set.call(image, url);
        return new Promise((done) => image.addEventListener("load", () => setTimeout(done)));
      },
      restore: () => void Object.defineProperty(HTMLImageElement.prototype, "src", original),
    };
  });
}

test("a GIF is saved in the page's theme and at the chosen width", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  const share = await openGifPanel(page);
  const firstFrame = decodeURIComponent(await share.previewImage.getAttribute("src"));
  expect(firstFrame, "frames include the app's font").toMatch(/@font-face[^}]*url\(data:font\/woff2;base64,d09GMg/);
  await share.setRange(980, 1020);
  await share.select("Width").selectOption("480");
  const file = await download(share.saveGif);
  expect(file.name).toBe("conclave-raft-seed-1.gif");
  const { frames, ...picture } = await decode(page, file.bytes);
  expect(picture).toEqual({ width: 480, corner: [0x16, 0x1c, 0x24, 255] });
  expect(frames).toBeGreaterThan(4);
  await expect(share.gifStatus).toHaveText(/Saved the GIF \(\d+ kB\)/);
  await expect(share.previewImage).toHaveAttribute("src", /^blob:/);

  await test.step("changing an option discards the result", async () => {
    await share.theme.selectOption("light");
    await expect(share.gifStatus).toHaveText("");
  });

  await test.step("the panel is accessible on a phone", async () => {
    await showOn(page, "phone");
    await expectAccessible(page, { within: ShareDialog.SELECTOR });
  });

  await test.step("a time range that is too long names the limit", async () => {
    await share.setRange(0, 3_000_000);
    await expect(share.previewError).toContainText("more than 50,000 events");
    await expect(share.saveGif).toBeDisabled();
  });
});

test("a GIF export shows progress and stops when it is canceled or the dialog closes", async ({ page }) => {
  const downloads = [];
  page.on("download", (file) => downloads.push(file));
  const share = await openGifPanel(page);
  const frames = await holdFrames(page);
  const waitingFrames = () => frames.evaluate(({ waiting }) => waiting.length);
  const nextFrame = () => frames.evaluate(({ next }) => next());
  const start = async () => {
    await share.saveGif.click();
    await expect.poll(waitingFrames).toBe(1);
    while ((await share.gifProgress.evaluate((bar) => bar.value)) === 0) {
      await nextFrame();
      await expect.poll(waitingFrames).toBe(1);
    }
  };
  const expectStopped = async () => {
    await nextFrame();
    await waitInPage(page);
    expect(await waitingFrames(), "frames started after the export was stopped").toBe(0);
  };

  await start();
  await share.button("Cancel").press("Enter");
  await expect(share.gifStatus).toHaveText("Export canceled.");
  await expect(share.saveGif).toBeFocused();
  await expectStopped();

  await start();
  await share.close();
  await expectStopped();

  await frames.evaluate(({ restore }) => restore());
  await share.open("Image");
  await share.chooseExport("GIF");
  await share.setRange(0, 10);
  const { bytes } = await download(share.saveGif);
  expect(bytes.readUInt16LE(6), "width").toBe(800);
  expect(downloads, "only the last export finished").toHaveLength(1);
});

test("a figure's GIF includes the press of its button, unless that is turned off", async ({ page }) => {
  const input = "algorithm: raft\nfigure: { button: { label: Crash it, crash: leader } }";
  await openApp(page, run("conclave-cli", ["link", "-"], { input, env: envWithCli() }).stdout.trim());
  const share = new ShareDialog(page);
  await share.open("Image");
  await share.chooseExport("GIF");
  const end = async () => Number(await share.endTime.inputValue());
  await expect(share.saveGif).toBeVisible();
  const withPress = await end();
  await share.root.getByLabel("Include a press of “Crash it”").uncheck();
  await expect.poll(end).toBeLessThan(withPress);
});

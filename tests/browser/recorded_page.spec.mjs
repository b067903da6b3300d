// How a recorded figure fits into the page around it: its size, its styles, and what is left without JavaScript.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { deflateSync, gzipSync, inflateSync } from "node:zlib";
import { RecordedFigure, SCRIPT, test } from "./pages/recorded_figure.mjs";
import { waitInPage } from "./support/app.mjs";
import { checkScreens } from "./support/screens.mjs";
import { ROOT, expect } from "./support/test.mjs";

const GALLERY = join(ROOT, "assets/figures");
const gallery = (name) => readFileSync(join(GALLERY, `${name}.yaml`), "utf8");
const withCaption = (caption, nodes = "3") =>
  `algorithm: raft\nnodes: ${nodes}\nscript: [{ at: 1s, caption: ${JSON.stringify(caption)} }]\nfigure: {}`;

test("a page with any gallery figure takes at most 30 KiB with gzip", async ({ record }) => {
  for (const file of readdirSync(GALLERY).filter((file) => file.endsWith(".yaml"))) {
    const html = await record(readFileSync(join(GALLERY, file), "utf8"));
    expect(html, file).toContain(" recording=");
    expect(gzipSync(html).length + gzipSync(SCRIPT()).length, file).toBeLessThanOrEqual(30 * 1024);
  }
});

for (const width of [390, 800]) {
  test(`the page doesn't shift when the script arrives, ${width} pixels wide`, async ({ page, record, openPage }) => {
    await page.setViewportSize({ width, height: 2400 });
    const html = await Promise.all(["heartbeat", "fenced-write"].map((name) => record(gallery(name))));
    const script = new Promise((resolve) => page.route("**/embed.js", resolve));
    const figure = await openPage(html.join("") + (await record(withCaption("Short"))), { waitUntil: "commit" });
    await expect(figure.still).toBeVisible();
    const before = await page.locator("#after").boundingBox();
    await (await script).continue();
    await expect(page.locator("leader-election .picture svg")).toHaveCount(3);
    await expect(figure.still).toBeHidden();
    expect(await page.locator("#after").boundingBox()).toEqual(before);
  });
}

test("a figure leaves no gap for a long list of captions on a phone", async ({ page, record, openPage }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openPage(`<style>li { line-height: 2 }</style>${await record(gallery("fenced-write"))}`);
  await expect(figure.picture).toBeVisible();
  const [slider, after] = await Promise.all([figure.slider, page.locator("#after")].map((it) => it.boundingBox()));
  expect(after.y - slider.y - slider.height).toBeLessThan(24);
});

test("a figure works under a strict Content Security Policy, and is accessible", async ({ page, record, openPage }) => {
  const headers = { "content-security-policy": "default-src 'self'; require-trusted-types-for 'script'" };
  const figure = await openPage(`<h1>Post</h1>${await record(gallery("heartbeat"), "autoplay=0")}`, { headers });
  await expect(figure.picture.locator(".st-link").first()).toHaveCSS("fill", "none");
  const check = async ({ viewport }) => {
    await expect(figure.picture).toHaveAttribute("viewBox", viewport === "phone" ? /^0 0 340 / : /^0 0 560 /);
  };
  await checkScreens(page, { viewports: ["desktop", "phone"], check });
});

test("each figure takes its own surroundings' colors and font, and no other styles", async ({
  page,
  record,
  openPage,
}) => {
  const html = await record(withCaption("Calm", "[scheduler-a, scheduler-b]"), "autoplay=0");
  const style = `<style>body { color: #3b2f2f; font-family: monospace; letter-spacing: 1em; text-transform: uppercase }
    svg, text, button, input, p { display: none; fill: lime } aside { background: #131416; color: #cfd0d0; --conclave-accent: gold }</style>`;
  const figure = await openPage(`${style}${html}<aside>${html}</aside>`);
  const other = new RecordedFigure(page, 1);
  await expect(figure.caption).toHaveCSS("color", "rgb(59, 47, 47)");
  await expect(figure.caption).toHaveCSS("text-transform", "none");
  await expect(other.caption).toHaveCSS("color", "rgb(207, 208, 208)");
  const fills = ({ picture }) =>
    picture.locator("path").evaluateAll((all) => all.map((it) => getComputedStyle(it).fill));
  expect(await fills(other)).toContain("rgb(255, 215, 0)");
  expect(await fills(figure)).not.toContain("rgb(255, 215, 0)");

  const name = figure.picture.getByText("scheduler-a").first();
  await expect(name).toHaveCSS("font-family", "monospace");
  const overflow = await name.evaluate((text) => text.getBBox().width / text.dataset.width);
  expect(overflow, "a wide font is condensed").toBeLessThan(1.07);
});

test("captions are text with their own direction", async ({ page, record, openPage }) => {
  const captions = ["<img src=x> {{x}} & more", "etcd בחר מנהיג חדש!"];
  const html = await Promise.all(captions.map((caption) => record(withCaption(caption))));
  const figure = await openPage(html.join(""), { root: 'dir="rtl"' });
  await expect(figure.caption).toHaveText(captions[0]);
  await expect(figure.caption).toHaveCSS("direction", "ltr");
  await expect(figure.picture).toHaveCSS("direction", "ltr");
  await expect(new RecordedFigure(page, 1).caption).toHaveCSS("direction", "rtl");
});

test("a recording can only draw", async ({ page, record, openPage }) => {
  const html = (await record(withCaption("Calm"))).replace(/(?<=recording="1\.)[^"]+/, (data) => {
    const recording = JSON.parse(inflateSync(Buffer.from(data, "base64url")));
    const active = [
      ["script", {}, "window.ran = true"],
      ["a", { href: "#x", onclick: "window.ran = true" }],
    ];
    recording.shapes = recording.shapes.map(() => active);
    return deflateSync(JSON.stringify(recording)).toString("base64url");
  });
  const figure = await openPage(html);
  await expect(figure.caption).toHaveText("Calm");
  await waitInPage(page);
  await expect(figure.picture.locator("script, a, [href], [onclick]")).toHaveCount(0);
});

test("print has the still in the page's colors, and every caption", async ({ page, record, openPage }) => {
  const figure = await openPage(
    `<style>main { --conclave-accent: gold }</style>${await record(gallery("fenced-write"))}`,
  );
  await expect(figure.picture).toBeVisible();
  await page.emulateMedia({ media: "print" });
  await expect(figure.player).toBeHidden();
  await expect(figure.still).toBeVisible();
  await expect(figure.fallbackCaptions.last()).toBeVisible();
  await expect(figure.still.locator('[fill^="var(--conclave-term-1"]').first()).toHaveCSS("fill", "rgb(255, 215, 0)");
});

test("screen readers and print get the selected option, in dark ink", async ({ page, record, openPage }) => {
  const script = "[{ at: 1s, crash: leader, caption: Gone }, { at: 2s, caption: Stuck }]";
  const choices = `{ choices: { label: Nodes, options: [{ label: Three }, { label: Two, nodes: 2, script: ${script} }] } }`;
  const html = await record(withCaption("Calm").replace("{}", choices));
  const figure = await openPage(`<style>body { color: #eee; background: #111 }</style>${html}`);
  const ink = "rgb(23, 32, 42)";
  await expect(figure.player.locator(".picture")).toHaveAccessibleName(/^Three\. Raft, 3 nodes/);
  await page.emulateMedia({ media: "print" });
  await expect(figure.still).toHaveCSS("color", ink);

  await page.emulateMedia({ media: "screen" });
  await figure.player.getByRole("radio", { name: "Two" }).click();
  await expect(figure.player.locator(".picture")).toHaveAccessibleName(/^Two\. Raft, 2 nodes/);
  const captions = figure.root.getByRole("listitem");
  await expect(captions).toHaveText(["Gone", "Stuck"]);
  await page.emulateMedia({ media: "print" });
  await expect(figure.still).toBeHidden();
  await expect(captions.last()).toHaveCSS("color", ink);
  await expect(figure.root.locator(".transcript .st-down")).toBeVisible();
});

// Never regenerate this file. It stands for the recordings in published pages.
test("a recording in the first version of the format still plays", async ({ openPage }) => {
  const figure = await openPage(readFileSync(join(import.meta.dirname, "fixtures/recording_1.txt"), "utf8"));
  await figure.button("Crash it").click();
  await expect(figure.caption).toHaveText("Gone");
  await expect(figure.crashedNodes).toHaveCSS("stroke-dasharray", /\d/);
});

// The guide as a reader gets it. crates/learn/tests/learn/guide.rs checks that its captions are true.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as yaml from "js-yaml";
import { readGuide } from "../../scripts/pages/guide-source.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

const KIB = 1024;
const WHOLE_GUIDE_BUDGET = 200 * KIB;
/** Slow 4G delivers this much in 0.3 s, which leaves the rest of a second for the round trips. */
const FIRST_SCREEN_BUDGET = 60 * KIB;

const gzipSize = (content) => gzipSync(content).length;
const lastCaption = (entries) => entries.findLast(({ caption }) => caption).caption;

/** For each figure, the runs that a reader can see: the role and name of the control, and the last caption. */
function figureRuns(language) {
  const blocks = readGuide(language).tokens.filter(({ type }) => type === "code");
  return blocks.map(({ text }) => {
    const { script, figure } = yaml.load(text);
    if (figure.button) return [{ role: "button", name: figure.button.label, end: lastCaption(figure.button.captions) }];
    const options = figure.choices?.options ?? [{ script }];
    return options.map(({ label, script }) => ({ role: label && "radio", name: label, end: lastCaption(script) }));
  });
}

for (const [language, path, viewport] of [
  ["en", "guide/", "desktop"],
  ["de", "de/guide/", "phone"],
]) {
  test.describe(`${path} (${viewport})`, () => {
    test.use({ viewport: VIEWPORTS[viewport] });

    test("every control works without moving the text, in 200 KiB and with no WebAssembly", async ({
      page,
      requests,
      baseURL,
    }) => {
      test.slow();
      await page.goto(path);
      const figures = page.locator("leader-election");
      const runs = figureRuns(language);
      await expect(figures).toHaveCount(runs.length);
      for (const [index, figure] of (await figures.all()).entries()) {
        await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
        await expect(figure.getByRole("slider")).toBeVisible();
        const { height } = await figure.boundingBox();
        for (const { role, name, end } of runs[index]) {
          if (role) await figure.getByRole(role, { name, exact: true }).click();
          await figure.getByRole("slider").press("End");
          await expect(figure.getByRole("status")).toHaveText(end);
          expect((await figure.boundingBox()).height, `the height of figure ${index + 1}`).toBe(height);
        }
      }
      const brokenMarks = await page.evaluate(() => [...document.images].filter((image) => !image.naturalWidth).length);
      expect(brokenMarks).toBe(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(VIEWPORTS[viewport].width);

      const files = [...new Set(requests)].map((url) => url.replace(baseURL, "").replace(/\/$/, "/index.html"));
      expect(files.filter((file) => /\.wasm$|conclave-|\.css$/.test(file))).toEqual([]);
      const size = files.reduce((sum, file) => sum + gzipSize(readFileSync(join(BUILD, file))), 0);
      expect(size).toBeLessThanOrEqual(WHOLE_GUIDE_BUDGET);
    });

    test("the first screen needs only the start of the page, and stays in place when the script arrives", async ({
      page,
    }) => {
      const html = readFileSync(join(BUILD, path, "index.html"), "utf8");
      const start = html.slice(0, html.indexOf("<h2"));
      const assets = [...start.matchAll(/<(?:link|script|img) [^>]*?(?:href|src)="(\.\.\/[^"]+)"/g)];
      const sizes = assets.map(([, url]) => gzipSize(readFileSync(join(BUILD, path, url))));
      expect(assets.map(([, url]) => url).join()).toMatch(/\.woff2.*embed\.js.*leader\.svg/);
      expect(sizes.reduce((sum, size) => sum + size, gzipSize(start))).toBeLessThan(FIRST_SCREEN_BUDGET);

      let releaseScript;
      const isMeasured = new Promise((resolve) => (releaseScript = resolve));
      await page.route("**/embed.js", (route) => isMeasured.then(() => route.continue()));
      await page.goto(path, { waitUntil: "commit" });
      await expect(page.getByRole("contentinfo")).toBeAttached();
      await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
      const [figure, nextHeading] = [page.locator("leader-election").first(), page.locator("h2").first()];
      await expect(figure.getByRole("img", { name: /\w/ })).toBeInViewport({ ratio: 0.5 });
      // A figure may give up spare height if the text below it isn't on the screen yet.
      const { y, height } = await figure.boundingBox();
      const landmark = y + height < page.viewportSize().height ? nextHeading : figure;
      const before = (await landmark.boundingBox()).y;
      releaseScript();
      await expect(figure.getByRole("slider")).toBeAttached();
      expect((await landmark.boundingBox()).y).toBe(before);
    });
  });
}

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false, colorScheme: "dark", viewport: VIEWPORTS.phone });

  test("each figure has a still and the outcome of every choice, and the page prints in black on white", async ({
    page,
  }) => {
    await page.goto("guide/");
    const figures = page.locator("leader-election");
    for (const [index, runs] of figureRuns("en").entries()) {
      const figure = figures.nth(index);
      await expect(figure.getByRole("img", { name: /\w/ })).toBeVisible();
      for (const { name = "", end } of runs) {
        await expect(figure.getByRole("listitem").filter({ hasText: end }).last()).toBeVisible();
        await expect(figure).toContainText(name);
      }
    }
    await expect(page.getByRole("button", { name: "Share" })).toHaveCount(0);

    const header = page.getByRole("banner");
    await header.getByText("Menu").click();
    await header.getByRole("link", { name: "Deutsch" }).click();
    await expect(page).toHaveURL(/\/some\/path\/de\/guide\/$/);
    await expect(figures).toHaveCount(figureRuns("de").length);

    await expect(page.locator("body")).toHaveCSS("background-color", "rgb(22, 28, 36)");
    await page.emulateMedia({ media: "print" });
    await expect(page.locator("body")).toHaveCSS("color", "rgb(23, 32, 42)");
    await expect(header).toBeHidden();
  });
});

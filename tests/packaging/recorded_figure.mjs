// A recorded figure for the site generators' tests, and what readers should get from it.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { RecordedFigure } from "../browser/pages/recorded_figure.mjs";
import { expect } from "../browser/support/test.mjs";

/** Captions that Vue, MDX, Go templates or an HTML parser would interpret. */
const CAPTIONS = ["{{x}} and {y} stay text", '<b>1 < 2</b> & "q" {% z %}', "*Done* `now` $a$"];
const LISTED = CAPTIONS.with(2, `${CAPTIONS[2]} (pictured)`);

export const FIGURE = `algorithm: standby
nodes: ["{{a}}", "<b>"]
script:
  - { when: followed, caption: ${JSON.stringify(CAPTIONS[0])} }
  - { at: 1s, crash: leader, caption: ${JSON.stringify(CAPTIONS[1])} }
  - { when: elected, caption: ${JSON.stringify(CAPTIONS[2])} }
figure: {}`;

/** Opens a page, and checks that its figure plays from its first caption to its last without the web app. */
export async function expectPlayer(page, url, [first, last] = [CAPTIONS[0], CAPTIONS[2]]) {
  await page.goto(url);
  const { root, picture, slider, caption, frame } = new RecordedFigure(page);
  await root.scrollIntoViewIfNeeded();
  await expect(picture).toBeVisible();
  await slider.press("End");
  await expect(caption).toHaveText(last);
  await slider.press("Home");
  await expect(caption).toHaveText(first);
  await expect(frame).toHaveCount(0);
}

/** Checks the page that each example has. */
export const expectExampleFigure = (page, url) => expectPlayer(page, url, [/is the primary/, /takes over/]);

/** Checks a page that was built from `FIGURE`, with and without JavaScript. */
export async function expectFigure(page, url) {
  const context = await page.context().browser().newContext({ javaScriptEnabled: false });
  try {
    const reader = await context.newPage();
    await reader.goto(url);
    const { still, fallbackCaptions } = new RecordedFigure(reader);
    await expect(still).toBeVisible();
    await expect(fallbackCaptions).toHaveText(LISTED);
  } finally {
    await context.close();
  }
  await expectPlayer(page, url);
}

/** Checks that an RSS feed's one item has each caption of `FIGURE` once, after a reader has removed what it distrusts. */
export async function expectFeed(page, feed) {
  const lines = await page.evaluate((xml) => {
    const parser = new DOMParser();
    const html = parser.parseFromString(xml, "text/xml").querySelector("item description").textContent;
    const { body } = parser.parseFromString(html, "text/html");
    body.querySelectorAll("svg, script, style").forEach((element) => element.remove());
    body.querySelectorAll("li").forEach((item) => item.append("\n"));
    return body.textContent.split("\n").map((line) => line.trim());
  }, feed);
  expect(lines.filter(Boolean)).toEqual(LISTED);
}

/** Checks that the search index in `directory` has the example figure's captions, but not its picture's labels. */
export function expectOnlyCaptions(directory, name) {
  const file = readdirSync(directory).find((file) => name.test(file));
  const index = readFileSync(join(directory, file), "utf8");
  expect(index).toMatch(/\btakes?\b/);
  expect(index).not.toMatch(/\b(down|pictured)\b/i);
}

// Recorded figures, and a page to put them in.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openEngine } from "../../../npm/engine.mjs";
import { BUILD, test as base, expect } from "../support/test.mjs";
import { Embed } from "./embed.mjs";

export const SCRIPT = () => readFileSync(join(BUILD, "embed.js"), "utf8");

/** Logs every element's events in `window.events`. They don't bubble, so it captures them. */
function logEvents() {
  window.events = [];
  for (const type of ["ready", "statechange", "time", "leader", "splitbrain", "refused", "error", "resize"]) {
    const log = ({ detail }) => detail && window.events.push({ type, ...detail });
    document.addEventListener(type, log, { capture: true });
  }
}

export const test = base.extend({
  engine: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const engine = openEngine(pathToFileURL(`${BUILD}/`));
      await use(engine);
      await engine.close();
    },
    { scope: "worker" },
  ],

  /** `await record(scenario, options)` returns the HTML of a code block, for a page that `openPage` opens. */
  record: ({ engine }, use) =>
    use(async (scenario, options = "") => {
      const { value, problems } = await engine.html({ scenario, options, site: "../" });
      expect(problems).toEqual([]);
      return value;
    }),

  /** `await openPage(html, options)` opens a page with the element's script, and returns its first figure. */
  openPage: async ({ page }, use) => {
    await page.addInitScript(logEvents);
    await use(async (html, { root = 'lang="en"', headers, waitUntil } = {}) => {
      const head = `<meta charset="utf-8"><title>Host</title><script src="../embed.js" defer></script>`;
      const body = `<!doctype html><html ${root}>${head}<body><main>${html}<p id="after">The text goes on.</p></main>`;
      await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
      await page.route("**/host/", (route) => route.fulfill({ contentType: "text/html", body, headers }));
      await page.goto("host/", { waitUntil });
      return new RecordedFigure(page);
    });
  },
});

export class RecordedFigure {
  constructor(page, index = 0) {
    this.page = page;
    this.root = page.locator("leader-election").nth(index);
    this.player = this.root.locator(".player");
    this.picture = this.player.locator(".picture svg");
    this.crashedNodes = this.picture.locator(".st-down");
    this.hotspots = this.picture.locator(".hotspot");
    this.caption = this.player.getByRole("status");
    this.slider = this.player.getByRole("slider", { name: "Position" });
    this.stops = this.player.locator(".stops i");
    this.link = this.player.getByRole("link", { name: "Open in the simulator" });
    this.still = this.root.locator(".conclave-still");
    this.fallbackCaptions = this.root.locator(".conclave-captions li");
    this.error = this.root.getByRole("alert");
    this.frame = this.root.locator("iframe");
    this.live = new Embed(this.root.frameLocator("iframe"));
  }

  button = (name) => this.player.getByRole("button", { name, exact: true });
  option = (name) => this.player.getByRole("radio", { name });
  call = (method, argument) => this.root.evaluate((element, [name, value]) => element[name](value), [method, argument]);
  position = async () => Number(await this.slider.inputValue());
  events = (type) => this.page.evaluate((type) => window.events.filter((event) => event.type === type), type);
}

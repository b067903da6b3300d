// How readers and scripts control a recorded figure, and when the live figure takes over.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { RecordedFigure, SCRIPT, test } from "./pages/recorded_figure.mjs";
import { waitInPage } from "./support/app.mjs";
import { ROOT, expect } from "./support/test.mjs";

const FAILOVER = `algorithm: raft
nodes: 3
script:
  - { at: 1s, caption: Calm }
  - { at: 2s, crash: leader, caption: Gone }
  - { when: elected, caption: Back }
figure: {}`;
const BUTTON = `algorithm: raft
nodes: 3
until: 1200ms
script: [{ at: 1s, caption: Calm }]
figure: { button: { label: Crash it, crash: leader, caption: Gone } }`;
const CHOICES = `algorithm: raft
nodes: 2
script: [{ at: 1s, caption: Pair }]
figure:
  choices:
    label: Nodes
    options: [{ label: Two }, { label: Five, nodes: 5, script: [{ at: 1s, caption: Crowd }] }]`;

test.use({ viewport: { width: 700, height: 700 } });

test("a figure plays only while it and its caption are on screen", async ({ page, record, openPage }) => {
  const figure = await openPage(`<div style="height:480px"></div>${await record(FAILOVER)}<div style="height:200vh">`);
  await expect(figure.picture).toBeInViewport({ ratio: 0.5 });
  await waitInPage(page, 300);
  expect(await figure.position(), "the caption is below the fold").toBe(0);
  await figure.slider.scrollIntoViewIfNeeded();
  await expect.poll(figure.position).toBeGreaterThan(0);

  await page.evaluate(() => scrollTo(0, 1e4));
  await waitInPage(page, 100);
  const position = await figure.position();
  await waitInPage(page, 300);
  expect(await figure.position()).toBe(position);
});

test("the scrubber stops at captions, by keyboard and by pointer", async ({ page, record, openPage }) => {
  const figure = await openPage(await record(FAILOVER));
  await expect(figure.stops).toHaveCount(3);
  await figure.slider.press("End");
  await expect(figure.button("Replay")).toBeVisible();
  await figure.slider.press("ArrowLeft");
  await expect(figure.slider).toHaveAttribute("aria-valuetext", "Back");
  await figure.slider.press("ArrowLeft");
  await expect(figure.caption).toHaveText("Gone");
  await expect(figure.crashedNodes).toHaveCount(1);
  const stop = await figure.position();
  await figure.slider.press("Home");
  await expect(figure.crashedNodes).toHaveCount(0);

  const { x, y } = await figure.stops.nth(1).boundingBox();
  await page.mouse.click(x - 2, y);
  expect(await figure.position()).toBe(stop);
  await figure.button("Play").click();
  await expect(figure.caption).toHaveText("Back");
});

test("timers, countdowns and messages move between events", async ({ record, openPage }) => {
  const lease = "algorithm: lease\nnodes: 2\nscript: [{ at: 1s, crash: leader, caption: Gone }]\nfigure: {}";
  const first = await openPage((await record(FAILOVER, "autoplay=0 start=1s")) + (await record(lease, "autoplay=0")));
  const second = new RecordedFigure(first.page, 1);
  const gaugeAt = async (figure, ms, attribute) => {
    await figure.call("seek", ms);
    return parseFloat(await figure.picture.locator(`[data-gauge=${attribute}]`).first().getAttribute(attribute));
  };
  await expect(second.picture).toBeVisible();
  expect(await gaugeAt(first, 2090, "stroke-dasharray")).toBeLessThan(await gaugeAt(first, 2040, "stroke-dasharray"));
  expect(await gaugeAt(second, 2000, "width")).toBeLessThan(await gaugeAt(second, 1100, "width"));
  await first.call("seek", 1000);
  await first.call("play");
  const messages = () => first.picture.locator("g[transform]").evaluateAll((all) => all.map((g) => g.outerHTML).join());
  await expect.poll(messages, { intervals: [30] }).toMatch(/<title>\w/);
  const seen = new Set();
  await expect.poll(async () => seen.add(await messages()).size, { intervals: [30] }).toBeGreaterThan(5);
});

test("at each caption, a recording shows what the engine draws", async ({ engine, record, openPage }) => {
  /** The labels, and the lengths of bars and rings. */
  const describe = (root, markup) => {
    const svg = markup ? new DOMParser().parseFromString(markup, "image/svg+xml") : root;
    const all = (selector) => [...svg.querySelectorAll(selector)];
    // A recording updates the countdown's number in steps.
    const labels = all("text").map((text) => text.textContent.replace(/[\d.]+ m?s$/, ""));
    const sizes = (selector, name) => all(selector).map((shape) => parseFloat(shape.getAttribute(name)));
    return {
      labels: labels.sort(),
      sizes: [...sizes("rect", "width"), ...sizes(".st-timer", "stroke-dasharray")].sort((a, b) => a - b),
    };
  };
  for (const name of ["lease-expiry", "minority-partition"]) {
    const scenario = readFileSync(join(ROOT, `assets/figures/${name}.yaml`), "utf8");
    const figure = await openPage(await record(scenario, "autoplay=0"));
    await figure.slider.press("Home");
    for (let stop = await figure.stops.count(); stop > 1; stop--) {
      await figure.slider.press("ArrowRight");
      const at = `${Math.round((await figure.events("time")).at(-1).ms * 1000)}us`;
      const { value } = await engine.parts({ scenario, at, stills: [{}] });
      const drawn = await figure.picture.evaluate(describe, value.stills[0].svg);
      const recorded = await figure.picture.evaluate(describe);
      expect(recorded.labels, `${name} at ${at}`).toEqual(drawn.labels);
      expect(recorded.sizes).toEqual(drawn.sizes.map((size) => expect.closeTo(size, -0.4)));
    }
  }
});

test("a button waits at its branch point, and an early press fast-forwards to it", async ({ record, openPage }) => {
  const figure = await openPage(await record(BUTTON));
  await expect.poll(() => figure.events("statechange")).toMatchObject([{ playing: true }, { playing: false }]);
  expect((await figure.events("statechange"))[1].ms).toBeCloseTo(1200, 1);
  await expect(figure.caption).toHaveText("Calm");
  await expect(figure.crashedNodes).toHaveCount(0);
  await figure.button("Crash it").click();
  await expect(figure.caption).toHaveText("Gone");
  await expect(figure.crashedNodes).toHaveCount(1);

  await figure.slider.press("End");
  await expect(figure.button("Crash it")).toBeDisabled();
  await figure.slider.press("Home");
  await expect(figure.crashedNodes).toHaveCount(0);
  await figure.button("Crash it").click();
  await expect(figure.crashedNodes).toHaveCount(1);
});

test("each choice is its own run with its own link, in the same space", async ({ page, record, openPage }) => {
  const figure = await openPage(await record(CHOICES));
  await expect(figure.caption).toHaveText("Pair");
  const [box, link] = [await figure.root.boundingBox(), await figure.link.getAttribute("href")];
  await figure.option("Two").focus();
  await page.keyboard.press("ArrowRight");
  await expect(figure.option("Five")).toBeChecked();
  await expect(figure.caption).toHaveText("Crowd");
  await expect(figure.picture).toContainText("N5");
  await expect(figure.button("Pause")).toBeVisible();
  expect(await figure.root.boundingBox()).toEqual(box);
  await expect(figure.link).toHaveAttribute("href", /\/#\/play\/raft\?s=/);
  await expect(figure.link).not.toHaveAttribute("href", link);
});

test("with reduced motion, a figure rests on its key moment until it is played", async ({ page, record, openPage }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const figure = await openPage(await record(FAILOVER));
  await expect(figure.caption).toHaveText("Back");
  await figure.button("Play").click();
  await expect(figure.caption).toHaveText("Calm");
});

test("a recording has the element's methods and events", async ({ record, openPage, requests }) => {
  const fenced = readFileSync(join(ROOT, "assets/figures/fenced-write.yaml"), "utf8");
  const figure = await openPage(await record(fenced, "autoplay=false start=0s"));
  await expect.poll(() => figure.events("ready")).toMatchObject([{ title: "Fenced write", ms: 0, figure: true }]);
  await figure.call("seek", 100);
  expect((await figure.events("time")).at(-1).ms).toBe(100);
  await figure.call("play");
  await figure.call("pause");
  expect(await figure.events("statechange")).toMatchObject([{ playing: true }, { playing: false }]);
  await figure.slider.press("End");
  expect(await figure.events("leader")).toMatchObject([{ reign: "1" }, { reign: "2" }]);
  expect(await figure.events("refused")).toMatchObject([{ token: "1", seen: "2" }]);
  expect(await figure.events("resize")).toMatchObject([{ height: expect.any(Number) }]);
  expect(requests.filter((url) => !/host\/$|embed\.js$|favicon/.test(url))).toEqual([]);
});

test("a method that needs the engine switches to the live figure at the same moment", async ({ record, openPage }) => {
  const figure = await openPage(await record(FAILOVER, "autoplay=false"));
  await figure.call("seek", 2010);
  await figure.call("stepForward");
  await expect(figure.live.caption).toHaveText("Gone");
  await expect(figure.frame).toBeVisible();
  await expect(figure.player).toHaveCount(0);
});

test("another link, or a damaged recording, loads the live figure", async ({ page, record, openPage }) => {
  const html = await record(FAILOVER, "autoplay=false");
  const figure = await openPage(html.replace(/recording="1\..{20}/, 'recording="1.') + html);
  await expect(figure.live.caption).toHaveText("Back");
  const second = new RecordedFigure(page, 1);
  await second.root.scrollIntoViewIfNeeded();
  await expect(second.caption).toHaveText("Back");
  await second.root.evaluate((element) => element.setAttribute("link", "#/play/raft?scene=raft-split-vote"));
  await expect(second.live.title).toHaveText(/^Split votes/);
});

for (const [name, prefix, head, message] of [
  ["only the script", "globalThis.conclaveScriptOnly=true;", "", /only embed\.js was copied/],
  ["a wrong path", "", `<meta name="conclave-site" content="../missing/">`, /web app was not found at .*missing/],
]) {
  test(`with ${name}, such a method reports why, and the recording plays on`, async ({
    page,
    record,
    openPage,
    allowErrors,
  }) => {
    allowErrors(message, /404/);
    await page.route("**/embed.js", (route) =>
      route.fulfill({ contentType: "text/javascript", body: prefix + SCRIPT() }),
    );
    const figure = await openPage(head + (await record(FAILOVER, "autoplay=false")));
    await figure.call("setSpeed", "1/50");
    await expect
      .poll(() => figure.events("error"))
      .toEqual([{ type: "error", message: expect.stringMatching(message) }]);
    await expect(figure.error).toBeHidden();
    await expect(figure.link).toHaveCount(prefix ? 0 : 1);
    await figure.call("seek", 1000);
    await expect(figure.caption).toHaveText("Calm");
  });
}

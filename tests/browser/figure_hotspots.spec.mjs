// Clicking the node or the link that a figure's button or choice acts on.
import { test } from "./pages/recorded_figure.mjs";
import { expect } from "./support/test.mjs";

const CLUSTER = "algorithm: raft\nnodes: 2\nuntil: 1200ms\nscript: [{ at: 1s, caption: Calm }]\n";
const withButton = (action) => `${CLUSTER}figure: { button: { label: Go, ${action}, caption: Done } }`;
const CHOICES = `${CLUSTER}figure:
  choices:
    options: [{ label: Nothing }, { label: Crash, script: [{ at: 1s, crash: N2, caption: Gone }] }]`;

/** Points near the edge of a target that is 44 pixels high. */
async function pointAt(page, hotspot) {
  await expect(hotspot).toHaveCSS("cursor", "pointer");
  const { x, y, width, height } = await hotspot.boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2 + 21);
  await expect(hotspot).toHaveCSS("stroke-opacity", "0.14");
}

async function click(page, hotspot) {
  await pointAt(page, hotspot);
  await page.mouse.down();
  await page.mouse.up();
}

test.use({ viewport: { width: 390, height: 664 } });

for (const [subject, action] of Object.entries({ node: "crash: leader", link: "cut: { from: N1, to: N2 }" })) {
  test(`a click on the ${subject} presses the button once`, async ({ page, record, openPage }) => {
    const figure = await openPage(await record(withButton(action), "autoplay=0"));
    await click(page, figure.hotspots);
    await expect(figure.caption).toHaveText("Done");
    await expect(figure.hotspots).toHaveCount(0);
    await figure.slider.press("Home");
    await expect(figure.hotspots).toHaveCount(1);
  });
}

test("a click on a node picks the choice that acts on it", async ({ page, record, openPage }) => {
  const figure = await openPage(await record(CHOICES, "autoplay=0"));
  await click(page, figure.hotspots);
  await expect(figure.option("Crash")).toBeChecked();
});

test("a figure without controls has nothing to click", async ({ record, openPage }) => {
  const figure = await openPage(await record(withButton("crash: leader"), "controls=none"));
  await expect(figure.picture).toBeVisible();
  await expect(figure.hotspots).toHaveCount(0);
});

test("a click on the node presses a live figure's button", async ({ page, record, openPage }) => {
  const figure = await openPage(await record(withButton("crash: leader"), "live=true"));
  await expect(figure.live.caption).toHaveText("Calm");
  await click(page, figure.frame.contentFrame().locator(".hotspot"));
  await expect(figure.live.caption).toHaveText("Done");
});

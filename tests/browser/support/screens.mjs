// Checks a loaded page at several sizes, in both themes, and with axe.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { waitInPage } from "./app.mjs";
import { expect, test } from "./test.mjs";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export const VIEWPORTS = {
  desktop: { width: 1280, height: 800 },
  projector: { width: 1920, height: 1080 },
  phone: { width: 390, height: 664 },
  embed: { width: 640, height: 400 },
  narrowEmbed: { width: 320, height: 480 },
};

/** The sizes at which `checkScreens` runs axe, and the theme for each. Other sizes are checked in the light theme. */
const AXE_THEMES = { desktop: "light", phone: "dark" };

/** Resizes the loaded page, sets its theme and waits for the new layout. */
export async function showOn(page, viewport, theme = "light") {
  await page.setViewportSize(VIEWPORTS[viewport]);
  await page.emulateMedia({ colorScheme: theme });
  await waitInPage(page);
}

/**
 * Shows the loaded page at each size. At each, it calls `check({ viewport, theme })` and checks that the page doesn't
 * scroll sideways. It runs axe on the desktop in the light theme and on the phone in the dark theme. `axe` holds the
 * options of `expectAccessible`, or is false.
 */
export async function checkScreens(page, { viewports = Object.keys(VIEWPORTS), axe = {}, check } = {}) {
  for (const viewport of viewports) {
    const theme = AXE_THEMES[viewport] ?? "light";
    await test.step(`${viewport}, ${theme}`, async () => {
      await showOn(page, viewport, theme);
      await check?.({ viewport, theme });
      await expectNoSidewaysScroll(page);
      if (axe && viewport in AXE_THEMES) await expectAccessible(page, axe);
    });
  }
}

export async function expectNoSidewaysScroll(page) {
  const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  await expect.poll(overflow, { message: "horizontal overflow in pixels" }).toBeLessThanOrEqual(0);
}

/** Fails with a list of what axe finds. Give a reason beside each rule in `disable`. `within` is a CSS selector. */
export async function expectAccessible(page, { disable = [], within } = {}) {
  // The page's Content Security Policy blocks an injected script tag.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  const rules = Object.fromEntries(disable.map((rule) => [rule, { enabled: false }]));
  const violations = await page.evaluate(
    async ([scope, rules]) => {
      // A color in mid-transition has the wrong contrast.
      for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
      const { violations } = await window.axe.run(scope ?? document, { rules, resultTypes: ["violations"] });
      return violations.flatMap(({ id, nodes }) =>
        nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`),
      );
    },
    [within, rules],
  );
  expect(violations, "axe violations").toEqual([]);
}

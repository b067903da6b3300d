// Acts on a page as a user would. Playwright's locators would run on the main thread and add to the time measured.
/* global document, requestIdleCallback, MutationObserver */

/**
 * @typedef {object} Step Has one of these properties.
 * @property {string} [go] A URL, relative to the site.
 * @property {string} [click] The start of a control's label or text. In an open dialog, only its own controls count.
 * @property {string} [focus] A CSS selector.
 * @property {string} [type] Text for the focused field. `\n` presses Enter.
 * @property {string} [upload] The path of a file for the page's file field.
 * @property {string} [wait] A CSS selector that must match.
 * @property {string} [read] Text that must appear.
 * @property {number} [idleMs]
 */

/** The page has finished reacting once it hasn't changed for this long. */
const QUIET_MS = 250;

/**
 * Takes the steps, and waits until the page has finished reacting to the last one.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} siteUrl
 * @param {Step[]} steps
 */
export async function takeSteps(page, siteUrl, steps) {
  for (const step of steps) {
    if (step.go !== undefined) await page.goto(siteUrl + step.go);
    else if (step.type) await page.keyboard.type(step.type);
    else if (step.upload) await upload(page, step.upload);
    else if (step.idleMs) await page.waitForTimeout(step.idleMs);
    else await page.evaluate(actWhenPossible, step);
  }
  // A run that is playing never comes to rest.
  if (!steps.at(-1)?.idleMs) await page.evaluate(waitUntilQuiet, QUIET_MS);
}

/**
 * @param {import("playwright-core").Page} page
 * @param {string} path
 */
async function upload(page, path) {
  const field = await page.evaluateHandle(() => document.querySelector("main input[type=file]"));
  await field.asElement()?.setInputFiles(path);
}

/**
 * Runs in the page.
 *
 * @param {Step} step
 */
async function actWhenPossible({ click, focus, wait, read }) {
  const find = () => {
    const scope = document.querySelector("dialog[open]") ?? document.body;
    if (read) return scope.textContent.includes(read) ? scope : null;
    if (!click) return document.querySelector(String(focus ?? wait));
    const controls = [...scope.querySelectorAll(":is(button, a, summary):not(:disabled, [aria-disabled=true])")];
    const named = controls.filter((control) => (control.ariaLabel ?? control.textContent).trim().startsWith(click));
    return named.find((control) => control.checkVisibility());
  };
  let element;
  while (!element) {
    await new Promise((resolve) => setTimeout(resolve, 100));
    element = /** @type {HTMLElement | undefined} */ (find());
  }
  if (click) element.click();
  if (focus) element.focus();
}

/**
 * Runs in the page.
 *
 * @param {number} quietMs
 */
async function waitUntilQuiet(quietMs) {
  let hasChanged = true;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
  while (hasChanged || document.querySelector("#loading, #opening, [aria-busy=true]")) {
    hasChanged = false;
    await new Promise((resolve) => setTimeout(() => requestIdleCallback(resolve, { timeout: quietMs }), quietMs));
  }
  observer.disconnect();
}

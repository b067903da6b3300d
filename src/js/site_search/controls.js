// Takes the user to a control on the Play page. It opens menus, dialogs and panels, but never changes the run.

/**
 * @typedef {object} Control
 * @property {string} place A key of `AREAS`, or the `data-menu` of a menu's button.
 * @property {string[]} labels The control's text contains one of these. With none, the place itself is shown.
 * @property {boolean} [opens] Whether to press the control, because it only opens something.
 * @property {string} [otherwise] If the menu lacks the control, the action bar's button with one of `labels` or this one.
 */

const AREAS = new Map([
  ["bar", ".action-bar"],
  ["header", ".site-header"],
  ["tabs", ".panel-tabs"],
  ["timeline", ".transport"],
]);
/** Play has downloaded and drawn its controls. */
const PLAY_IS_READY = ".play .action-bar button";
const MAX_WAIT_MS = 30_000;

/** @returns {string} The URL fragment of the user's run, which the header links to unless it is being shown. */
export function playUrl() {
  const link = document.querySelector(".site-header nav a[href^='#/play']");
  return link?.getAttribute("href") ?? (location.hash || "#/play/raft");
}

/** @param {MouseEvent} event A click anywhere, which may be on a link to a control. */
export function followControlLink(event) {
  const link = event.target instanceof Element ? event.target.closest("a[data-control]") : null;
  if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (document.querySelector(PLAY_IS_READY)) event.preventDefault();
  showControl(JSON.parse(String(link.dataset.control)));
}

/** @param {Control} control */
async function showControl({ place, labels, opens, otherwise }) {
  if (!(await waitFor(PLAY_IS_READY))) return;
  const area = AREAS.get(place);
  if (!area) (await waitFor(`[data-menu=${place}]`))?.click();
  const scope = await waitFor(area ?? ".menu");
  if (!scope || (!area && labels.length === 0)) return;
  const control = findControl(scope, labels);
  if (!control) {
    if (!otherwise) return;
    scope.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
    const fallback = findControl(await waitFor(".action-bar"), [...labels, otherwise]);
    if (fallback) highlight(fallback);
    return;
  }
  const submenu = control.closest("details");
  if (submenu) submenu.open = true;
  highlight(control);
  const isOpen = control.matches("summary,[aria-expanded=true],[aria-pressed=true]");
  if (opens && !isOpen) control.click();
}

/**
 * @param {HTMLElement | null} scope
 * @param {string[]} labels
 * @returns {HTMLElement | undefined} A button, or else a submenu. Without labels, the first button.
 */
function findControl(scope, labels) {
  const controls = /** @type {HTMLElement[]} */ (
    ["button", "summary"].flatMap((tag) => [...(scope?.querySelectorAll(tag) ?? [])])
  );
  const has = (/** @type {string} */ label) => (/** @type {HTMLElement} */ control) =>
    control.textContent.toLowerCase().includes(label.toLowerCase());
  return labels.length === 0 ? controls[0] : labels.map((label) => controls.find(has(label))).find(Boolean);
}

/** @param {HTMLElement} control It stays highlighted for as long as it has the focus. */
function highlight(control) {
  control.dataset.foundControl = "";
  control.addEventListener("blur", () => delete control.dataset.foundControl, { once: true });
  control.focus();
}

/**
 * @param {string} selector
 * @returns {Promise<HTMLElement | null>} The element, a frame after it has appeared, or null if it never does
 *   or the user leaves Play.
 */
async function waitFor(selector) {
  const deadline = performance.now() + MAX_WAIT_MS;
  let hasLeft = false;
  const onUrlChange = () => (hasLeft ||= !location.hash.startsWith("#/play"));
  addEventListener("hashchange", onUrlChange);
  try {
    while (performance.now() < deadline) {
      const element = document.querySelector(selector);
      await new Promise(requestAnimationFrame);
      if (hasLeft) break;
      if (element instanceof HTMLElement && element.isConnected) return element;
    }
    return null;
  } finally {
    removeEventListener("hashchange", onUrlChange);
  }
}

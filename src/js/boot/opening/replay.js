// Repeats the opening's presses on the same controls of the simulator.
import { NODE } from "./page.js";

const CONTROLS = "button, a, input, select, [role=slider], .stage";
const NOTICE_MS = 8000;

/**
 * @typedef {object} Press
 * @property {string} name Identifies the control. It is empty for a key.
 * @property {(control: HTMLElement, point?: { x: number, y: number }) => void} repeat `point` moves a tap.
 * @property {number} [nodeIndex] The node that was tapped.
 * @property {string} [label] What a button said that it does. After an earlier press, it may do something else, such as
 *   Restart instead of Crash.
 * @property {string | null} [shortcut] The key that does the same, in case the button makes way for another one.
 * @property {Element} [mark] Shows that the press is waiting.
 * @property {boolean} [opensPopup] It is repeated last, because a menu or a dialog would block other presses.
 * @property {boolean} [isAwaited] It changes what the next press hits, but only once its code has downloaded.
 * @property {Element} [ticks] The node that it has ticked for Partition, until another press unticks it.
 */

/**
 * Moves the focus and the typed text from the opening to `app`, and repeats the presses there in order.
 *
 * @param {HTMLElement} root
 * @param {HTMLElement} app
 * @param {Press[]} earlyPresses
 */
export async function replay(root, app, earlyPresses) {
  const controls = [...app.querySelectorAll(CONTROLS)].filter((control) => control.getClientRects().length > 0);
  const find = (/** @type {string} */ name) =>
    /** @type {HTMLElement | undefined} */ (controls.find((control) => nameOf(control) === name));
  const focused = document.activeElement?.closest(CONTROLS);
  const typed = root.querySelector("input");
  const field = typed?.value && find(nameOf(typed));
  const presses = earlyPresses
    .toSorted((first, second) => Number(first.opensPopup ?? false) - Number(second.opensPopup ?? false))
    .map((press) => ({ ...press, control: press.name ? find(press.name) : app }));
  // The marks stay while the simulator downloads what the presses open.
  const marks = presses.flatMap(({ mark, control }) => (mark?.matches(".press-mark") ? mark : mark && control) ?? []);
  document.body.append(...marks.filter((mark) => root.contains(mark)));
  for (const mark of marks) mark.classList.add("pressed-early");
  root.remove();
  if (focused) find(nameOf(focused))?.focus();
  if (field) Object.assign(field, { value: typed.value }).dispatchEvent(new Event("input", { bubbles: true }));
  const [done, skipped] = [new Set(), new Set()];
  for (const { control, repeat, label, shortcut, isAwaited, nodeIndex } of presses) {
    // A partition rearranges the nodes. A tap follows its node, but any other stroke has lost its meaning.
    if (control?.matches(".stage") && control.querySelector(".st-part-backdrop > *")) {
      if (nodeIndex === undefined) skipped.add("{{page-press-picture}}");
      else repeat(control, await restingCenter(control.querySelectorAll(NODE)[nodeIndex]));
    } else if (shortcut && !app.querySelector(`[aria-keyshortcuts="${shortcut}"]`)) {
      if (!done.has(label))
        app.dispatchEvent(new KeyboardEvent("keydown", { key: shortcut.toLowerCase(), bubbles: true }));
      done.add(label);
    } else {
      const isValid = control && (!label || (control.checkVisibility() && labelOf(control) === label));
      if (isValid) repeat(control);
      (isValid ? done : skipped).add(label);
    }
    await new Promise(requestAnimationFrame);
    if (isAwaited) await downloadsFinished();
    if (control && label && labelOf(control) !== label) control.classList.remove("pressed-early");
  }
  // The second half of a double click asks for nothing new.
  reportSkipped(app, [...skipped.difference(done)].filter(Boolean));
  await downloadsFinished();
  for (const mark of marks) {
    if (mark.matches(".press-mark")) mark.remove();
    else mark.classList.remove("pressed-early");
  }
}

/** @param {Element} node */
async function restingCenter(node) {
  const moves = node.closest(".st-node")?.getAnimations() ?? [];
  await Promise.allSettled(moves.map((move) => move.finished));
  const { x, y, width, height } = node.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

async function downloadsFinished() {
  while (document.documentElement.hasAttribute("data-downloading")) await new Promise(requestAnimationFrame);
}

/**
 * @param {HTMLElement} app
 * @param {string[]} labels
 */
function reportSkipped(app, labels) {
  if (labels.length === 0) return;
  const textContent = "{{page-press-skipped}}".replace("{buttons}", labels.join(", "));
  const notice = Object.assign(document.createElement("p"), { className: "notice", role: "alert", textContent });
  app.querySelector(".stage")?.append(notice);
  setTimeout(() => notice.remove(), NOTICE_MS);
}

/**
 * What a button says that it does. The clock says the time instead.
 *
 * @param {Element} button
 */
export function labelOf(button) {
  return button.getAttribute("data-act") ?? button.ariaLabel ?? button.textContent;
}

/**
 * Identifies a control in both pages. Labels come last, because some change as the run goes on.
 *
 * @param {Element} control
 */
export function nameOf(control) {
  const ids = ["data-act", "data-menu", "aria-keyshortcuts", "aria-label"].map((name) => control.getAttribute(name));
  return `${control.tagName} ${ids.find(Boolean) ?? control.textContent}`;
}

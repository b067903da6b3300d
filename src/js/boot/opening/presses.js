// Collects what the user does during the opening.
import { NODE, PLAY_BUTTON } from "./page.js";
import { labelOf, nameOf, replay } from "./replay.js";

/** These are used by pointing and dragging. */
const SURFACES = ".stage, [role=slider]";
/** These only open something. Any other press is about the moment on screen, so the run waits there. */
const OPENERS = ".site-header *, [aria-haspopup], [aria-controls]";
/** These open a menu, a dialog or another page, which would block a press on any other button. */
const POPUPS = ".site-header :is(button, a), [aria-haspopup]";
/** After Partition, a tap ticks a node instead of selecting it. */
const PICKER = "[aria-keyshortcuts=X]";
/** The keys that can be shortcuts. Enter and Tab work as in any page. */
const SHORTCUT = /^(.|Arrow(Left|Right)|Page(Up|Down))$/;
const UNDO_KEY = /^[yz]$/i;
/** A tap's click comes this soon after the finger has lifted. */
const CLICK_DELAY_MS = 100;
/** As in src/ui/features/stage/pointer_input.rs. */
const CLICK_SLOP_PX = 12;

/** @import { Press } from "./replay.js" */

export class EarlyPresses {
  #root;
  #page;
  #report;
  /** @type {Press[]} */
  #presses = [];
  /** @type {{ surface: Element, events: PointerEvent[] } | undefined} */
  #stroke;
  #releasedAt = -Infinity;
  #hasNodeMenu = false;

  /**
   * @param {HTMLElement} root
   * @param {import("./page.js").RecordedPage} page
   * @param {(isWaiting: boolean) => void} report Is told whether any press is waiting, after each change.
   */
  constructor(root, page, report) {
    this.#root = root;
    this.#page = page;
    this.#report = report;
    const listeners = new AbortController();
    this.stopListening = () => listeners.abort();
    root.addEventListener("click", (event) => this.#onClick(event));
    root.addEventListener("change", (event) => this.#onChange(event));
    root.addEventListener("input", () => report(true));
    root.addEventListener("submit", (event) => this.#onSubmit(event));
    for (const type of /** @type {const} */ (["pointerdown", "pointermove", "pointerup", "pointercancel"])) {
      root.addEventListener(type, (event) => this.#onPointer(event));
    }
    addEventListener("keydown", (event) => this.#onKey(event), { capture: true, signal: listeners.signal });
  }

  /** @param {KeyboardEvent[]} keys They were typed before the opening appeared. */
  addKeys(keys) {
    for (const key of keys) {
      const field = this.#root.querySelector("input");
      if (field !== document.activeElement || !field) this.#onKey(key);
      else if (key.key.length === 1) field.value += key.key;
    }
  }

  /** Whether a waiting press is about the moment on screen. */
  get holdsRun() {
    return this.#presses.some(({ mark }) => !mark?.matches(OPENERS));
  }

  /** Whether the Play button has been left paused. */
  get pausesRun() {
    return this.#presses.filter(({ mark }) => mark?.matches(PLAY_BUTTON)).length % 2 === 1;
  }

  /** Whether a pointer is down, or the list of speeds is open. */
  get isInProgress() {
    return performance.now() < this.#releasedAt + CLICK_DELAY_MS || this.#root.querySelector(":is(select:open)");
  }

  /** @param {HTMLElement} app Gets a waiting Pause at once, so that it doesn't run ahead of the picture. */
  pauseIn(app) {
    const pause = this.#presses.find(({ mark }) => mark?.matches(PLAY_BUTTON));
    if (!pause || !this.pausesRun) return;
    pause.repeat(/** @type {HTMLElement} */ (app.querySelector(PLAY_BUTTON)));
    Object.assign(pause, { repeat() {}, mark: undefined });
  }

  /** @param {HTMLElement} app Takes the opening's place. */
  replayIn(app) {
    this.stopListening();
    return replay(this.#root, app, this.#presses);
  }

  /** @param {Press[]} presses */
  #setPresses(presses) {
    for (const { mark } of this.#presses) mark?.classList.remove("pressed-early");
    for (const { mark } of presses) mark?.classList.add("pressed-early");
    this.#presses = presses;
    this.#report(presses.length > 0);
  }

  /** @param {Press} press */
  #add(press) {
    this.#setPresses([...this.#presses, press]);
  }

  /** As in the simulator, a tap in the picture or a second menu closes the first. */
  #cancelPopups() {
    this.#setPresses(this.#presses.filter(({ opensPopup }) => !opensPopup));
  }

  /** A node's menu opens and closes again, because that leaves the node selected. */
  #closeNodeMenu() {
    if (this.#hasNodeMenu) this.#addKey({ key: "Escape", bubbles: true });
    this.#hasNodeMenu = false;
  }

  /** The position of a waiting Partition, or -1. */
  get #pickerIndex() {
    return this.#presses.findIndex(({ mark }) => mark?.matches(PICKER));
  }

  /** As in the simulator, Escape closes a menu, or else cancels Partition, or else clears the selection. */
  #escape() {
    if (this.#presses.some(({ opensPopup }) => opensPopup)) return this.#cancelPopups();
    if (this.#hasNodeMenu) return this.#closeNodeMenu();
    if (this.#pickerIndex >= 0) return this.#setPresses(this.#presses.slice(0, this.#pickerIndex));
    if (this.#presses.length === 0) return;
    this.#page.showSelection(-1);
    this.#addKey({ key: "Escape", bubbles: true });
  }

  /** @param {KeyboardEventInit} key */
  #addKey(key) {
    this.#add({ name: "", repeat: (app) => app.dispatchEvent(new KeyboardEvent("keydown", key)) });
  }

  /** @param {MouseEvent} event */
  #onClick(event) {
    // Following a link at once would drop the waiting actions.
    const waiting = this.holdsRun ? "button, a[href^='#']" : "button, .skip-link";
    const button = /** @type {Element} */ (event.target).closest(waiting);
    if (!button) return;
    event.preventDefault();
    const opensPopup = button.matches(POPUPS);
    if (opensPopup) this.#cancelPopups();
    this.#closeNodeMenu();
    if (button.matches(PLAY_BUTTON)) return this.#togglePlayback();
    // A second press would close or reset what the first one opens.
    if (button.matches(`${OPENERS}, ${PICKER}`) && this.#presses.some(({ mark }) => mark === button)) return;
    const repeat = (/** @type {HTMLElement} */ control) => control.click();
    const isPicker = button.matches(PICKER);
    const press = { name: nameOf(button), label: labelOf(button), shortcut: button.ariaKeyShortcuts, repeat };
    this.#add({ ...press, mark: button, opensPopup, isAwaited: isPicker });
    if (!isPicker) return;
    // The simulator begins with one node ticked.
    const node = this.#page.targetNode;
    this.#add({ name: "", repeat() {}, mark: this.#createRing(event, node), ticks: node });
  }

  #togglePlayback() {
    const button = /** @type {Element} */ (this.#root.querySelector(PLAY_BUTTON));
    this.#page.togglePlayButton();
    if (this.#presses.at(-1)?.mark === button) return this.#setPresses(this.#presses.slice(0, -1));
    this.#add({ name: nameOf(button), repeat: (control) => control.click(), mark: button });
  }

  /** @param {Event} event */
  #onChange({ target }) {
    if (!(target instanceof HTMLSelectElement)) return;
    const { value } = target;
    const repeat = (/** @type {HTMLElement} */ control) =>
      Object.assign(control, { value }).dispatchEvent(new Event("change", { bubbles: true }));
    this.#add({ name: nameOf(target), repeat, mark: target });
  }

  /** @param {SubmitEvent} event */
  #onSubmit(event) {
    event.preventDefault();
    const field = /** @type {HTMLFormElement} */ (event.target).elements[0];
    this.#add({ name: nameOf(field), repeat: (control) => control.closest("form")?.requestSubmit(), mark: field });
  }

  /** @param {PointerEvent} event */
  #onPointer(event) {
    if (!event.isPrimary) return;
    const target = /** @type {Element} */ (event.target);
    if (event.type === "pointerdown" && event.button === 0 && !target.closest("select")) {
      this.#releasedAt = Infinity;
      const surface = target.closest(SURFACES);
      this.#stroke = surface ? { surface, events: [] } : undefined;
      surface?.setPointerCapture(event.pointerId);
    }
    const stroke = this.#stroke;
    stroke?.events.push(event);
    if (event.type === "pointerdown" || event.buttons > 0 || this.#releasedAt !== Infinity) return;
    this.#releasedAt = performance.now();
    this.#stroke = undefined;
    if (!stroke || event.type !== "pointerup") return;
    const [start] = stroke.events;
    /** @type {Press["repeat"]} */
    const repeat = (control, point) => {
      const send = (/** @type {string} */ type, /** @type {PointerEvent} */ original) => {
        const { pointerId, pointerType, button, buttons } = original;
        const moved = point && { pointerId, pointerType, button, buttons, clientX: point.x, clientY: point.y };
        control.dispatchEvent(new PointerEvent(type, moved ? { ...moved, isPrimary: true, bubbles: true } : original));
      };
      for (const original of stroke.events) send(original.type, original);
      send("click", event);
    };
    const isTap = stroke.surface.matches(".stage") && Math.hypot(event.x - start.x, event.y - start.y) <= CLICK_SLOP_PX;
    const node = nodeAt(start);
    const press = { name: nameOf(stroke.surface), repeat };
    if (isTap) this.#addTap(press, start, node);
    else this.#add({ ...press, mark: this.#createRing(start, node), isAwaited: stroke.surface.matches(".stage") });
  }

  /**
   * @param {Press} press
   * @param {PointerEvent} event
   * @param {Element} [node] A tap selects it. After Partition, a tap ticks or unticks it instead.
   */
  #addTap(press, event, node) {
    this.#cancelPopups();
    const isPicking = this.#pickerIndex >= 0;
    const index = [...this.#root.querySelectorAll(NODE)].findIndex((it) => it === node);
    if (node) press.nodeIndex = index;
    if (!isPicking) {
      this.#hasNodeMenu = Boolean(node);
      this.#page.showSelection(index);
    }
    const tick = node && this.#presses.find(({ ticks }) => ticks === node);
    if (!tick) return this.#add({ ...press, mark: this.#createRing(event, node), ticks: isPicking ? node : undefined });
    tick.mark?.remove();
    Object.assign(tick, { mark: undefined, ticks: undefined });
    this.#add(press);
  }

  /**
   * Creates a ring around the node, or else around the pointer.
   *
   * @param {MouseEvent} event
   * @param {Element} [node]
   */
  #createRing({ x, y }, node) {
    const box = node?.getBoundingClientRect() ?? new DOMRect(x, y);
    const mark = Object.assign(document.createElement("div"), { className: "press-mark" });
    const [left, top, width] = [box.x + box.width / 2, box.y + box.height / 2, box.width].map((px) => `${px}px`);
    Object.assign(mark.style, { left, top, width });
    return this.#root.appendChild(mark);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key === "Escape") return this.#escape();
    const isTyping = /** @type {Element} */ (event.target).matches("input, select, #loading *");
    const hasModifier = event.altKey || ((event.ctrlKey || event.metaKey) && !UNDO_KEY.test(event.key));
    if (!this.#root.isConnected || isTyping || hasModifier || !SHORTCUT.test(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    const field = this.#root.querySelector("input");
    if (event.key === "/" && field?.offsetParent) return field.focus();
    if (event.repeat) return;
    if (event.key === " ") return this.#togglePlayback();
    const node = Number(event.key) - 1;
    if (this.#root.querySelectorAll(NODE)[node]) this.#page.showSelection(node);
    this.#addKey(event);
  }
}

/** @param {PointerEvent} event */
function nodeAt({ x, y }) {
  return document
    .elementsFromPoint(x, y)
    .map((element) => element.closest(NODE))
    .find((node) => node !== null);
}

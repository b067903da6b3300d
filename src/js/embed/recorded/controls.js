// The caption and the controls below a recorded figure's picture.
import { create } from "../box.js";
import { createSvg } from "./shapes.js";

const ICONS = {
  play: "M8 5.5v13l10-6.5z",
  pause: "M8.5 6v12M15.5 6v12",
  replay: "M6 12a6.5 6.5 0 1 0 2.3-5M8 3v4.5h4.5",
  open: "M8 16l8-8M9 8h7v7",
};
/** The pointer snaps to a caption within this many pixels. */
const SNAP_PX = 10;
/** The direction in which each key moves through the captions. */
const KEY_DIRECTIONS = new Map(Object.entries({ ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }));

/**
 * @typedef {import("./playback.js").Playback} Playback
 * @typedef {object} Actions
 * @property {() => void} toggle
 * @property {() => void} press
 * @property {(position: number) => void} scrub
 * @property {(index: number) => void} choose
 */

export class Controls {
  caption = create("p", { className: "caption" });
  rows = create("div", { className: "controls" });
  #text = create("span", { role: "status" });
  #toggle = create("button", { type: "button", className: "toggle" });
  #button = create("button", { type: "button", className: "action" });
  #slider = create("input", { type: "range", step: "any" });
  #stops = create("div", { className: "stops" });
  #link = create("a", { target: "_blank", rel: "noopener" });
  #words;
  /** @type {Playback | undefined} */
  #playback;

  /**
   * @param {import("./format.js").Recording} recording
   * @param {Actions} actions
   */
  constructor(recording, actions) {
    this.#words = recording.words;
    this.caption.part.add("caption");
    // Invisible copies of all captions reserve the room for the longest.
    const texts = new Set(recording.runs.flatMap((run) => run.captions[1].map(([text]) => text)));
    const reserve = (/** @type {string} */ text) => {
      const span = create("span", { ariaHidden: "true" });
      span.dataset.reserved = text;
      return span;
    };
    this.caption.append(this.#text, ...[...texts].map(reserve));

    this.#toggle.addEventListener("click", actions.toggle);
    this.#button.addEventListener("click", () => this.#playback?.isUsed || actions.press());
    this.#slider.ariaLabel = recording.words.position;
    this.#slider.addEventListener("input", () => actions.scrub(this.#snap(this.#slider.valueAsNumber)));
    // On iOS, a tap beside the thumb doesn't move a slider.
    this.#slider.addEventListener("click", ({ clientX, detail }) => {
      const { left, width } = this.#stops.getBoundingClientRect();
      if (detail) actions.scrub(this.#snap(((clientX - left) / width) * Number(this.#slider.max)));
    });
    this.#slider.addEventListener("keydown", (event) => this.#onKey(event, actions));
    const scrubber = create("div", { className: "scrubber" });
    scrubber.append(this.#stops, this.#slider);
    const transport = create("div", { className: "transport" });
    transport.part.add("transport");
    transport.append(this.#toggle, scrubber, this.#link);
    this.rows.append(recording.runs.length > 1 ? createChoices(recording, actions) : this.#button, transport);
    // A slide deck would also act on the keys that operate a control.
    this.rows.addEventListener(
      "keydown",
      (event) => /^( |Enter|Home|End|Arrow.*)$/.test(event.key) && event.stopPropagation(),
    );
  }

  /** Whether the reader can press the button or pick a choice now. */
  get canActivate() {
    if (this.#playback?.run.button) return !this.#button.hidden && !this.#playback.isUsed;
    return !this.rows.hidden;
  }

  /** @param {number} run Picks this choice, or presses the button if there are no choices. */
  activate(run) {
    (this.rows.querySelector(".options")?.querySelectorAll("input")[run] ?? this.#button).click();
  }

  /** @param {Playback} playback */
  setRun(playback) {
    this.#playback = playback;
    this.#slider.max = String(playback.duration);
    this.#button.hidden = playback.branch === Infinity;
    this.#button.textContent = playback.run.button?.label ?? "";
    this.#button.dir = "auto";
    const dot = (/** @type {number} */ position) => {
      const element = create("i");
      element.style.left = `${(100 * position) / playback.duration}%`;
      return element;
    };
    this.#stops.replaceChildren(...playback.stops.map(dot));
  }

  /** @param {{ href: string, text: string } | undefined} link */
  setLink(link) {
    this.#link.hidden = !link;
    if (!link) return;
    Object.assign(this.#link, { href: link.href, title: link.text, ariaLabel: link.text });
    this.#link.replaceChildren(
      create("span", { className: "long", textContent: link.text }),
      create("span", { className: "short", textContent: "{{page-embed-simulator}}" }),
      createIcon("open"),
    );
  }

  /** @param {Playback} playback */
  update(playback) {
    this.#slider.value = String(playback.position);
    const [text, direction] = playback.captions.at(playback.time) ?? ["", "ltr"];
    if (this.#text.textContent !== text) Object.assign(this.#text, { textContent: text, dir: direction });
    const valueText = text || `${Math.round((100 * playback.position) / playback.duration)}%`;
    if (this.#slider.ariaValueText !== valueText) this.#slider.ariaValueText = valueText;
    this.#button.ariaDisabled = playback.isUsed ? "true" : null;
    const idleState = playback.isOver ? "replay" : "play";
    const state = playback.isPlaying ? "pause" : idleState;
    if (this.#toggle.dataset.state === state) return;
    this.#toggle.dataset.state = state;
    this.#toggle.title = this.#toggle.ariaLabel = this.#words[state];
    this.#toggle.replaceChildren(createIcon(state));
  }

  /** @param {number} position */
  #snap(position) {
    if (!this.#playback) return position;
    const { stops, duration } = this.#playback;
    const distance = (/** @type {number} */ stop) => Math.abs(stop - position);
    const [nearest] = [0, ...stops, duration].sort((a, b) => distance(a) - distance(b));
    return distance(nearest) * this.#stops.offsetWidth <= SNAP_PX * duration ? nearest : position;
  }

  /**
   * @param {KeyboardEvent} event
   * @param {Actions} actions
   */
  #onKey(event, actions) {
    if (!this.#playback || event.altKey || event.ctrlKey || event.metaKey) return;
    const { stops, duration, position } = this.#playback;
    const direction = KEY_DIRECTIONS.get(event.key);
    if (direction) {
      // Without captions, it moves in tenths.
      const targets = stops.length ? stops : Array.from({ length: 10 }, (_, tenth) => (duration * tenth) / 10);
      const ahead = targets.filter((stop) => (stop - position) * direction > 0);
      actions.scrub(direction > 0 ? (ahead[0] ?? duration) : (ahead.at(-1) ?? 0));
    } else if (event.key === " ") actions.toggle();
    else return;
    event.preventDefault();
  }
}

/** @param {keyof typeof ICONS} name */
function createIcon(name) {
  return createSvg("svg", { viewBox: "0 0 24 24", class: name, "aria-hidden": "true" }, ["path", { d: ICONS[name] }]);
}

/**
 * @param {import("./format.js").Recording} recording
 * @param {Actions} actions
 */
function createChoices(recording, actions) {
  const options = create("div", { className: "options" });
  recording.runs.forEach((run, index) => {
    const input = create("input", { type: "radio", name: "run", checked: index === recording.default });
    // Unlike `change`, this also restarts the option that is already chosen.
    input.addEventListener("click", () => actions.choose(index));
    options.appendChild(create("label")).append(input, create("span", { textContent: run.label, dir: "auto" }));
  });
  const group = create("div", { className: "choices", role: "radiogroup", ariaLabel: recording.choices || null });
  if (recording.choices) group.append(create("b", { textContent: recording.choices, dir: "auto", ariaHidden: "true" }));
  group.append(options);
  return group;
}

// The element's shadow tree: the fallback content, the player on top of it, and their size.
/* global CONCLAVE_CSS */
import { fixedHeight } from "./attributes.js";

// @ts-expect-error The bundler replaces this name with the text of box.css.
const sheet = createSheet(CONCLAVE_CSS);

/** Heights in pixels until the player reports its own. */
const INITIAL_HEIGHT = { wide: 400, narrow: 480, figure: 214 };
const NARROW_WIDTH = 480;
const BORDER = 2;
const MIN_PLAYER_HEIGHT = 200;
const MAX_HEIGHT = 2000;
/** A live figure shrinks by up to this many pixels to fit the space of its still. Its caption may wrap differently. */
const MAX_SHRINK = 40;
/** A recorded figure leaves at most this many pixels empty to keep the page from shifting. */
const MAX_SLACK = 150;
/** The keys that the player hands back, with the legacy codes that reveal.js reads. */
const KEY_CODES = new Map(
  Object.entries({ PageUp: 33, PageDown: 34, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40 }),
);

/**
 * Unlike a <style> element, this needs no exception in the page's Content Security Policy.
 *
 * @param {string} css
 */
export function createSheet(css) {
  const created = new CSSStyleSheet();
  created.replaceSync(css);
  return created;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} [properties]
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function create(tag, properties) {
  return Object.assign(document.createElement(tag), properties);
}

export class Box {
  root = create("div", { className: "box", tabIndex: -1 });
  slot = create("slot");
  button = create("button", { type: "button" });
  isFigure = false;
  /** Whether the full player has started, which has its own size even if the fallback content is a figure's. */
  isPlayer = false;
  /** Whether the box has a recorded figure, or is about to. */
  isRecorded = false;
  /** The height that the player has asked for, or 0. */
  wantedHeight = 0;
  #fallback = create("div", { className: "fallback" });
  #error = create("p", { className: "error", role: "alert", hidden: true });
  #element;
  #slideHeight = 0;
  /** The width at which a recorded figure took the place of the fallback content. */
  #heldWidth = 0;
  /** Whether a live figure has given up the height of its fallback content. */
  #hasOwnHeight = false;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.#element = element;
    const shadow = element.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = [sheet];
    this.#fallback.append(this.slot, this.button);
    this.root.append(this.#fallback, this.#error);
    shadow.append(this.root);
  }

  /** Whether the fallback content is the still of a figure, which reserves the space for the live one. */
  get hasStill() {
    return !this.isPlayer && this.#element.querySelector("figure.conclave-figure,.conclave-still") !== null;
  }

  get hasImage() {
    return this.#element.querySelector("img,svg") !== null;
  }

  /**
   * Shows the fallback content again. `frame` replaces the previous player, and stays invisible until `reveal`.
   *
   * @param {HTMLIFrameElement} [frame]
   */
  reset(frame) {
    this.root.querySelector("iframe")?.remove();
    if (frame) this.root.append(frame);
    this.isPlayer = false;
    this.root.classList.remove("live", "failed");
    this.#error.hidden = true;
    const hasButton = this.#element.getAttribute("controls") !== "none";
    const hasPoster = this.#element.querySelector("figure.conclave-figure") !== null;
    const keepsStill = hasPoster && hasButton && matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.root.classList.toggle("poster", keepsStill);
    this.layOut();
  }

  /**
   * Shows a recorded figure instead of the fallback content. If the reader would see the rest of the page move, the
   * figure takes the fallback content's space, whatever its own height.
   *
   * @param {HTMLElement} figure
   */
  showRecording(figure) {
    const { classList, style } = this.root;
    const wasShowing = classList.contains("playing");
    const reserved = this.root.offsetHeight;
    this.removeRecording();
    this.#error.before(figure);
    classList.add("playing");
    const needed = figure.offsetHeight;
    const isBottomSeen = this.#isSeen(reserved);
    if (wasShowing || !this.hasStill || !isBottomSeen || !reserved || reserved - needed > MAX_SLACK) return;
    classList.add("held");
    style.minHeight = `${needed - MAX_SHRINK}px`;
    this.#heldWidth = this.root.offsetWidth;
  }

  /**
   * Whether the reader could notice a change at this distance from the top of the box.
   *
   * @param {number} offset
   */
  #isSeen(offset) {
    return this.root.getBoundingClientRect().top + offset < innerHeight;
  }

  /** After a change of width, the page has moved anyway. */
  releaseSpace() {
    if (this.root.offsetWidth === this.#heldWidth) return;
    this.root.classList.remove("held");
    this.root.style.minHeight = "";
  }

  removeRecording() {
    this.root.querySelector(".recording")?.remove();
    this.root.classList.remove("playing", "held");
    this.root.style.minHeight = "";
  }

  /** With reduced motion, the still stays in place of the live picture until this is called. */
  dismissPoster() {
    this.root.classList.remove("poster");
  }

  /** Shows the player. The focus stays where it is, unless the button had it. */
  reveal() {
    const hadFocus = this.#element.shadowRoot?.activeElement === this.button;
    this.root.classList.add("live");
    if (hadFocus) this.root.querySelector("iframe")?.focus();
  }

  /**
   * Moves the focus from the player to the host page, which then gets the key press. Escape only moves the focus.
   *
   * @param {string} key
   */
  takeKey(key) {
    this.root.focus({ preventScroll: true });
    const keyCode = KEY_CODES.get(key);
    if (keyCode)
      this.#element.dispatchEvent(new KeyboardEvent("keydown", { key, keyCode, bubbles: true, composed: true }));
  }

  /**
   * Shows the fallback content again. A reader who has a picture doesn't get the message, which is for the author.
   *
   * @param {string} message
   */
  showFailure(message) {
    this.reset();
    this.root.classList.add("failed");
    this.#error.hidden = this.hasImage;
    this.#error.replaceChildren(create("b", { textContent: "{{page-embed-failed}}" }), " ", message);
  }

  /**
   * A frame is transparent only if its color scheme matches that of the page in it. The still follows it too.
   *
   * @param {string} theme
   * @param {boolean} followsPage
   */
  setTheme(theme, followsPage) {
    this.root.style.setProperty("--scheme", ["light", "dark"].includes(theme) ? theme : "light dark");
    this.root.classList.toggle("opaque", !followsPage);
  }

  layOut() {
    const { classList, style } = this.root;
    const { hasStill } = this;
    const isFigure = this.isFigure || hasStill || this.isRecorded;
    classList.toggle("recorded", this.isRecorded);
    classList.toggle("figure", isFigure);
    const hasList = this.#element.querySelector(".conclave-still") !== null;
    classList.toggle("still", hasStill);
    classList.toggle("listed", hasList);
    classList.toggle("printable", this.hasImage);
    this.button.textContent = this.#element.getAttribute("label") || "{{page-embed-show}}";
    this.button.hidden = isFigure && this.#element.getAttribute("load") !== "click";

    const fixed = fixedHeight(this.#element);
    const wanted = Math.min(this.wantedHeight, MAX_HEIGHT);
    style.setProperty("--wanted-height", wanted ? `${wanted}px` : "none");
    if (fixed) {
      style.height = fixed;
    } else if (this.isRecorded) {
      style.height = "";
    } else if (hasStill) {
      // A list of captions is taller than the figure.
      if (hasList && wanted) this.#hasOwnHeight ||= !this.#isSeen(Math.min(wanted, this.root.offsetHeight));
      const takesOwnHeight = this.#hasOwnHeight || wanted > this.#fallback.offsetHeight + MAX_SHRINK;
      style.height = wanted && takesOwnHeight ? `${wanted}px` : "";
    } else if (isFigure) {
      style.height = `${wanted || INITIAL_HEIGHT.figure}px`;
    } else {
      const initial = INITIAL_HEIGHT[this.#element.clientWidth < NARROW_WIDTH ? "narrow" : "wide"];
      style.height = `${Math.max(wanted || initial, MIN_PLAYER_HEIGHT) + BORDER}px`;
    }
    if (!fixed) this.#fitSlide();
  }

  /** Shrinks the box by as much as its reveal.js slide is too tall. */
  #fitSlide() {
    const slide = this.#element.closest(".reveal .slides section");
    const deck = slide?.closest(".slides");
    if (!slide || !deck?.clientHeight) return;
    const excess = slide.scrollHeight - deck.clientHeight;
    const height = this.root.offsetHeight;
    if (excess > 0 && height > MIN_PLAYER_HEIGHT) {
      this.root.style.height = `${Math.max(height - excess, MIN_PLAYER_HEIGHT)}px`;
    }
    // reveal.js centers its slides again when the window is resized.
    if (slide.scrollHeight !== this.#slideHeight) dispatchEvent(new Event("resize"));
    this.#slideHeight = slide.scrollHeight;
  }
}

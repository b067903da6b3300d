// Reads the colors and the font of the page around the element, for the player's `setStyle` command.

/** @typedef {{ text?: string, background?: string, accent?: string, font?: string, [term: `term${number}`]: string }} Style */
/** @typedef {number[]} Color Red, green, blue and opacity, each from 0 to 1. */

/** Below this contrast ratio, the text must be on something other than the background color, such as an image. */
const MIN_CONTRAST = 3;
/** The relative luminance that has the same contrast with black as with white. */
const MIDDLE_LUMINANCE = 0.18;

/**
 * @param {HTMLElement} box The element's content box. Its own styles apply the CSS variables.
 * @param {string | null} theme The `theme` attribute.
 * @param {boolean} isFigure
 * @returns {{ theme: string, style: Style }}
 */
export function readHostStyle(box, theme, isFigure) {
  const computed = getComputedStyle(box);
  const [ownText, ownBackground, ownAccent, ownFont] = ["text", "background", "accent", "font"].map((name) =>
    computed.getPropertyValue(`--conclave-${name}`).trim(),
  );
  const followsPage = theme ? theme === "page" : isFigure || Boolean(ownText || ownBackground);
  const accent = CSS.supports("color", ownAccent) ? toHex(resolve(box, ownAccent)) : undefined;
  const font = followsPage || ownFont ? plainFamilies(computed.fontFamily) : undefined;
  const terms = termColors(box, computed);
  if (!followsPage) return { theme: theme || "auto", style: { accent, font, ...terms } };

  const background = backgroundBehind(box);
  const text = blend(resolve(box, computed.color), background);
  const [textLevel, backgroundLevel] = [text, background].map(luminance);
  const contrast = (Math.max(textLevel, backgroundLevel) + 0.05) / (Math.min(textLevel, backgroundLevel) + 0.05);
  /** @type {Style} */
  const style = { text: toHex(text), background: toHex(background), accent, font, ...terms };
  let isDark = textLevel > backgroundLevel;
  // The player chooses a color that suits the remaining one.
  if (contrast < MIN_CONTRAST && !ownBackground) {
    style.background = undefined;
    isDark = textLevel > MIDDLE_LUMINANCE;
  } else if (contrast < MIN_CONTRAST && !ownText) {
    style.text = undefined;
    isDark = backgroundLevel < MIDDLE_LUMINANCE;
  }
  return { theme: isDark ? "dark" : "light", style };
}

/**
 * @param {HTMLElement} box
 * @param {CSSStyleDeclaration} computed
 * @returns {Style} The fields `term1` to `term6`, for the variables that the page sets.
 */
function termColors(box, computed) {
  const colors = [1, 2, 3, 4, 5, 6].flatMap((term) => {
    const color = computed.getPropertyValue(`--conclave-term-${term}`).trim();
    return CSS.supports("color", color) ? [[`term${term}`, toHex(resolve(box, color))]] : [];
  });
  return Object.fromEntries(colors);
}

/**
 * Calls `onChange`, at most once per frame, after anything that may have changed the page's colors.
 *
 * @param {HTMLElement} element
 * @param {() => void} onChange
 * @param {AbortSignal} signal
 */
export function watchHostStyle(element, onChange, signal) {
  let request = 0;
  const schedule = () => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(onChange);
  };
  const observer = new MutationObserver(schedule);
  const ancestors = withAncestors(element);
  for (const ancestor of ancestors) observer.observe(ancestor, { attributes: true });
  observer.observe(document.head, { attributes: true, childList: true, subtree: true });
  signal.addEventListener("abort", () => observer.disconnect());
  document.head.addEventListener("load", schedule, { capture: true, signal });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", schedule, { signal });
  // Many sites fade from one theme to the other.
  addEventListener("transitionend", ({ target }) => ancestors.some((node) => node === target) && schedule(), {
    signal,
  });
}

/**
 * @param {Element} element
 * @returns {Element[]} From the element up to the root, across shadow trees.
 */
function withAncestors(element) {
  const { parentNode } = element;
  const parent = parentNode instanceof ShadowRoot ? parentNode.host : element.parentElement;
  return [element, ...(parent ? withAncestors(parent) : [])];
}

/**
 * @param {string} families
 * @returns {string | undefined} Those that the player accepts.
 */
function plainFamilies(families) {
  const plain = families.split(",").filter((family) => !/[\\;{}()<>]/.test(family));
  return plain.join(",") || undefined;
}

/** @param {HTMLElement} box */
function backgroundBehind(box) {
  const canvas = resolve(box, "Canvas", getComputedStyle(document.documentElement).colorScheme);
  const layers = withAncestors(box).map((element) => resolve(box, getComputedStyle(element).backgroundColor));
  return layers.reduceRight((below, layer) => blend(layer, below), canvas);
}

/**
 * Lets the browser convert any CSS color to sRGB.
 *
 * @param {HTMLElement} box
 * @param {string} color
 * @returns {Color}
 */
function resolve(box, color, colorScheme = "") {
  const probe = box.appendChild(document.createElement("span"));
  probe.hidden = true;
  Object.assign(probe.style, { colorScheme, color });
  probe.style.color = `color-mix(in srgb, ${color}, ${color})`;
  const computed = getComputedStyle(probe).color;
  probe.remove();
  const [red = 0, green = 0, blue = 0, opacity = 1] = computed.match(/-?[\d.]+(e-?\d+)?/g)?.map(Number) ?? [];
  const scale = computed.startsWith("rgb") ? 255 : 1;
  return [...[red, green, blue].map((channel) => Math.min(Math.max(channel / scale, 0), 1)), opacity];
}

/**
 * @param {Color} color
 * @param {Color} below An opaque color.
 */
function blend(color, below) {
  return below.map((channel, index) => (index < 3 ? channel + (color[index] - channel) * color[3] : 1));
}

/** @param {Color} color */
function luminance([red, green, blue]) {
  return 0.2126 * red ** 2.2 + 0.7152 * green ** 2.2 + 0.0722 * blue ** 2.2;
}

/** @param {Color} color */
function toHex(color) {
  const digits = color.slice(0, 3).map((channel) => (256 + Math.round(channel * 255)).toString(16).slice(1));
  return `#${digits.join("")}`;
}

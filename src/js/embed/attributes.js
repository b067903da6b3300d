// Turns the element's attributes into the player's URL.
/* global CONCLAVE_TRANSLATIONS */

/** The attributes that have the same name and meaning as a URL parameter. */
const OPTIONS = ["n", "seed", "timing", "stop", "speed", "caption", "controls", "show"];
const FLAGS = ["autoplay", "loop", "lock"];
/** The attributes that name a complete run. */
export const SOURCES = ["src", "scenario", "link", "trace"];
/** The attributes that describe a run without a script. */
export const SETTINGS = ["algorithm", "n", "seed", "timing"];

/**
 * The tags of the site's translations, without English. scripts/build/element.mjs supplies them.
 *
 * @type {string[]}
 */
// @ts-expect-error The bundler defines this name.
const TRANSLATIONS = CONCLAVE_TRANSLATIONS;

/**
 * Splits any URL of the web app.
 *
 * @param {string} link
 * @returns {{ path: string[], parameters: URLSearchParams, namesRun: boolean }} `path` leaves out the page's name.
 */
export function parseLink(link) {
  const [before, fragment = ""] = link.trim().split("#");
  const [route, query = ""] = fragment.startsWith("s=") ? ["", fragment] : fragment.split("?");
  const parameters = new URLSearchParams(`${before.split("?")[1] ?? ""}&${query}`);
  const [page, ...path] = route.split("/").filter(Boolean);
  const hasRunParameter = ["alg", "scene", "scenario", ...SETTINGS].some((name) => parameters.has(name));
  const namesRun = parameters.has("s") || (page ? ["play", "embed"].includes(page) : hasRunParameter);
  return { path, parameters, namesRun };
}

/**
 * @param {HTMLElement} element
 * @param {string} theme
 * @returns {string} The fragment of the player's URL.
 */
export function playerFragment(element, theme) {
  if (element.hasAttribute("trace")) return `#/logs?frame=1&theme=${encodeURIComponent(theme)}`;
  const { path, parameters } = playerParameters(element, theme);
  return `#/embed/${path.join("/") || "raft"}?${parameters}`;
}

/**
 * Merges the attributes into the path and the parameters of the `link` attribute.
 *
 * @param {HTMLElement} element
 * @param {string} theme
 */
export function playerParameters(element, theme) {
  const { path, parameters } = parseLink(element.getAttribute("link") ?? "");
  /** @type {(attribute: string, parameter?: string, convert?: (value: string) => string) => void} */
  const copy = (attribute, parameter = attribute, convert = String) => {
    const value = element.getAttribute(attribute);
    if (value !== null) parameters.set(parameter, convert(value));
  };
  copy("scenario", "scene");
  copy("start", "t");
  copy("theme", "theme", () => theme);
  copy("lang", "lang", primaryLanguage);
  for (const name of OPTIONS) copy(name);
  for (const name of FLAGS) copy(name, name, (value) => (isOn(value) ? "1" : "0"));
  const algorithm = element.getAttribute("algorithm");
  if (algorithm) path[0] = encodeURIComponent(algorithm);
  return { path, parameters };
}

/** @param {string | null} value The value of a Boolean attribute. */
export function isOn(value) {
  return value !== null && !/^(false|0|no|off)$/i.test(value.trim());
}

/**
 * @param {HTMLElement} element
 * @returns {string | undefined} The language of the surrounding text, if the site has been translated into it.
 */
export function inheritedLanguage(element) {
  const language = primaryLanguage(element.closest("[lang]")?.getAttribute("lang") ?? "");
  return TRANSLATIONS.find((tag) => tag === language);
}

/** @param {string} tag Such as `de-DE`. */
function primaryLanguage(tag) {
  return tag.split("-")[0].toLowerCase();
}

/**
 * @param {HTMLElement} element
 * @returns {string | undefined} The `height` attribute as a CSS length. It is empty for `auto`, and undefined if invalid.
 */
export function fixedHeight(element) {
  const height = element.getAttribute("height")?.trim() || "auto";
  if (height === "auto") return "";
  const [, number, unit = "px"] = height.match(/^(\d+(?:\.\d+)?)(px|r?em|vh)?$/) ?? [];
  return Number(number) > 0 ? number + unit : undefined;
}

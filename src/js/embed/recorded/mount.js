// Puts a recorded figure into its element, and decides whether the element needs the live figure after all.
import { SETTINGS, SOURCES, inheritedLanguage, isOn, playerParameters } from "../attributes.js";
import { lacksApp, simulatorLink, siteUrl } from "../site.js";
import { RecordedFigure } from "./figure.js";

/** The attributes that ask for another run than the recorded one. */
const RUN_ATTRIBUTES = [...SOURCES.filter((name) => name !== "link"), ...SETTINGS];

/**
 * @param {HTMLElement} element
 * @param {boolean} hasLiveFailed
 */
const canGoLive = (element, hasLiveFailed) => !hasLiveFailed && !lacksApp(siteUrl(element));

/**
 * A recording also stands in for a live player that the site doesn't have.
 *
 * @param {HTMLElement} element
 * @param {boolean} hasLiveFailed
 */
export function usesRecording(element, hasLiveFailed) {
  if (RUN_ATTRIBUTES.some((name) => element.hasAttribute(name))) return false;
  const prefersLive = isOn(element.getAttribute("live")) || element.hasAttribute("speed");
  return !prefersLive || !canGoLive(element, hasLiveFailed);
}

/**
 * @param {HTMLElement} element
 * @param {import("./format.js").Recording} recording
 * @param {boolean} hasLiveFailed
 * @returns {string | undefined} Why the recording isn't what the page asks for.
 */
export function mismatch(element, { range, lang, runs }, hasLiveFailed) {
  if (["start", "stop"].some((name, index) => element.getAttribute(name) !== range[index])) {
    return "{{page-embed-other-range}}";
  }
  // The live figure speaks the page's language, but it has no choices.
  const language = inheritedLanguage(element) ?? lang;
  if (language !== lang && runs.length === 1 && canGoLive(element, hasLiveFailed)) {
    return "{{page-embed-other-language}}".replace("{language}", language);
  }
}

/**
 * @param {HTMLElement} element
 * @param {import("./format.js").Recording} recording
 */
export function createFigure(element, recording) {
  const stillDescription = element.querySelector(".conclave-still")?.getAttribute("aria-label");
  return new RecordedFigure(recording, {
    parameters: playerParameters(element, "").parameters,
    describe(run) {
      const isDefault = run === recording.runs[recording.default];
      const picture = isDefault ? stillDescription : (run.description ?? run.captions[1].at(-1)?.[0]);
      const text = element.getAttribute("caption") || picture || "{{page-embed-title}}";
      return run.label ? `${run.label}. ${text}` : text;
    },
    link: (fragment) => simulatorLink(element, fragment),
    dispatch: (event, detail) => element.dispatchEvent(new CustomEvent(event, { detail })),
  });
}

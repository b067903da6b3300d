// Puts a recorded figure into its element, and decides whether the element needs the live figure after all.
import { SETTINGS, SOURCES, inheritedLanguage, isOn, playerParameters } from "../attributes.js";
import { lacksApp, simulatorLink, siteUrl } from "../site.js";
import { RecordedFigure } from "./figure.js";

/** The attributes that ask for another run than the recorded one, or for another pace. */
const ENGINE_ATTRIBUTES = [...SOURCES.filter((name) => name !== "link"), ...SETTINGS, "speed"];

/** @param {HTMLElement} element */
export function usesRecording(element) {
  const isLive = isOn(element.getAttribute("live")) || ENGINE_ATTRIBUTES.some((name) => element.hasAttribute(name));
  return element.hasAttribute("recording") && !isLive;
}

/**
 * @param {HTMLElement} element
 * @param {import("./format.js").Recording} recording
 * @returns {string | undefined} Why the recording isn't what the page asks for.
 */
export function mismatch(element, { range, lang, runs }) {
  if (["start", "stop"].some((name, index) => element.getAttribute(name) !== range[index])) {
    return "{{page-embed-other-range}}";
  }
  // The live figure speaks the page's language, but it has no choices.
  const language = inheritedLanguage(element) ?? lang;
  if (language !== lang && runs.length === 1 && !lacksApp(siteUrl(element))) {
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

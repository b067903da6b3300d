// All captions of the selected run, for screen readers. For an option that the element's fallback content doesn't picture,
// it also has a still, and takes the place of that content in print.
import { create } from "../box.js";
import { Playback } from "./playback.js";
import { Stage } from "./stage.js";

/**
 * @param {import("./format.js").Recording} recording
 * @param {Playback} playback
 * @param {CSSStyleSheet[]} pictureSheets
 * @returns {HTMLElement[]}
 */
export function createTranscript(recording, { run, branch }, pictureSheets) {
  const poster = new Playback(run, branch !== Infinity);
  poster.showPoster();
  const { captions, clock } = poster;
  const list = create("ol", { dir: captions.values[0]?.[1] ?? "auto" });
  captions.values.forEach((caption, index) => {
    const [text, dir] = caption;
    if (!text || clock.positionOf(captions.times[index]) > poster.duration) return;
    const item = list.appendChild(create("li", { textContent: text, dir }));
    if (caption === captions.at(poster.time)) item.dataset.mark = recording.words.pictured ?? "";
  });
  const label = [recording.choices, run.label].filter(Boolean).join(": ");
  const parts = [create("b", { textContent: label, dir: "auto" }), list].filter((part) => part.textContent);
  if (run === recording.runs[recording.default]) return parts;

  // Without the page's classes, the stage has its light colors.
  const [still, box] = [create("div", { className: "still" }), create("div", { className: "stage" })];
  const stage = new Stage(run.stages[1], run.height, recording.shapes);
  stage.draw(clock.pictureAt(poster.position));
  stage.svg.classList.remove("st-moving");
  box.append(stage.svg);
  Object.assign(still.attachShadow({ mode: "open" }), { adoptedStyleSheets: pictureSheets }).append(box);
  return [still, ...parts];
}

// Downloads the parts of the opening that this device needs. scripts/opening writes them.

/**
 * @typedef {object} PageRecording Play's page around the picture.
 * @property {string} html The first frame.
 * @property {[ms: number, ...change: Change][]} patches In chronological order.
 * @property {Change[][]} playButtonChanges What the first and the second press do to the Play button.
 * @property {string[][]} actionLabels The labels of the action buttons while each node is selected.
 *
 * @typedef {[path: number[], attribute: string | null, value: string | null]} Change Sets or removes an attribute of
 *   the element that the child indexes in `path` lead to. Without an attribute, it sets the element's HTML.
 *
 * @typedef {object} PictureRecording The picture at one size, in the format of recorded figures.
 * @property {number} start
 * @property {number} poster The time that is shown with reduced motion.
 * @property {import("../../embed/recorded/format.js").Run["clock"]} clock
 * @property {number[]} viewBox
 * @property {import("../../embed/recorded/format.js").Layout} layout
 * @property {import("../../embed/recorded/format.js").Shape[][]} shapes
 *
 * @typedef {[width: number, height: number]} Size In sixteenths of a rem.
 */

/** @type {HTMLMetaElement | null} Only the release build has an opening. */
const meta = document.querySelector("meta[name=opening]");
const matches = (/** @type {string} */ query) => matchMedia(query).matches;
/** The query is `PHONE_LAYOUT` in src/ui/browser/media.rs. */
const layout = matches("(max-width: 47.9em), (max-height: 30em)") ? "phone" : "laptop";

export const isStill = matches("(prefers-reduced-motion: reduce)");
export const hasOpening = () => meta !== null;

/** @returns {Promise<PageRecording>} */
export function fetchPage() {
  return fetchFile([layout, matches("(pointer: coarse)") ? "touch" : "mouse", isStill ? "still" : "moving"]);
}

/**
 * @param {Size} room
 * @returns {Size | undefined} The largest recorded size that fits into it.
 */
export function pictureSize([width, height]) {
  /** @type {Record<string, Record<"widths" | "heights", number[]>>} */
  const { [layout]: sizes } = JSON.parse(meta?.dataset.sizes ?? "{}");
  const fittingWidth = sizes.widths.findLast((recorded) => recorded <= width);
  const fittingHeight = sizes.heights.findLast((recorded) => recorded <= height);
  return fittingWidth && fittingHeight ? [fittingWidth, fittingHeight] : undefined;
}

/**
 * @param {Size} size
 * @returns {Promise<PictureRecording>}
 */
export function fetchPicture(size) {
  return fetchFile([layout, ...size]);
}

/** @param {(string | number)[]} nameParts */
async function fetchFile(nameParts) {
  const response = await fetch(`${meta?.content}/${nameParts.join("-")}.json`);
  return response.json();
}

// The searchable passages for what the app can do. src/js/site_search/controls.js takes the user to each control.

/**
 * @typedef {import("../../src/js/site_search/ranking.js").Passage} Passage
 * @typedef {import("../../src/js/site_search/controls.js").Control} Control
 * @typedef {{ title: string, about: string, keywords: string, url?: string, control?: Control }} Action
 *   The labels of its control are message IDs.
 */

/** The message that names each place on the Play page. */
const PLACE_NAMES = new Map([
  ["more", "controls-more"],
  ["main", "menu-title"],
  ["algorithm", "settings-algorithm"],
  ["cluster", "settings-cluster"],
]);

/**
 * @param {Action[]} actions
 * @param {(id: string) => string} message
 * @returns {Passage[]}
 */
export function actionPassages(actions, message) {
  const label = (/** @type {string} */ id) => {
    if (!message(id)) throw new Error(`actions.en.json: no catalog has the message ${id}.`);
    return message(id);
  };
  return actions.map(({ title, about, keywords, url, control }) => {
    const passage = { kind: "action", heading: title, text: about, aliases: keywords.split(", ") };
    if (!control) return { ...passage, page: "", url: String(url) };
    const path = ["nav-play", PLACE_NAMES.get(control.place) ?? []].flat();
    const otherwise = control.otherwise && label(control.otherwise);
    return {
      ...passage,
      page: path.map(label).join(" › "),
      url: "#/play/raft",
      group: title,
      control: { ...control, labels: control.labels.map(label), otherwise },
    };
  });
}

// The glossary as a page. A term's anchor is the same in every language.
import { markup } from "../html.mjs";
import { REFERENCE, referenceLink, captionedFigure } from "./parts.mjs";

/** The interview question whose run illustrates the term with the same ID. */
const ILLUSTRATED = "split-brain";
/** The symbol in assets/marks that the guide and the simulator use for a term. */
const MARKS = new Map([
  ["election-timeout", "timer"],
  ["failover", "new-leader"],
  ["fencing", "write-rejected"],
  ["fencing-token", "token"],
  ["heartbeat", "heartbeat"],
  ["leader", "leader"],
  ["network-partition", "cut-link"],
  ["process-pause", "paused"],
  ["stale-leader", "old-leader"],
]);

/**
 * @param {import("../edition.mjs").Edition} edition
 * @returns {import("../layout.mjs").Page}
 */
export function glossaryPage(edition) {
  const { text, language } = edition;
  const terms = edition
    .matchIds(/^glossary-(.+)-name$/)
    .map((id) => ({ id, name: text(`glossary-${id}-name`) }))
    .sort((a, b) => a.name.localeCompare(b.name, language));
  const withEquivalents = edition.matchIds(/^glossary-(.+)-equivalents$/);
  const equivalents = (/** @type {string} */ id) =>
    withEquivalents.includes(id) &&
    markup`<p class="fine-print">${text("glossary-equivalents", { terms: text(`glossary-${id}-equivalents`) })}</p>`;
  const [title, description] = [text("page-glossary-title"), text("learn-glossary-about")];
  return {
    path: `${REFERENCE}glossary/`,
    title,
    description,
    parent: referenceLink(edition),
    async body(context) {
      const name = `interview/${ILLUSTRATED}`;
      const figure = await captionedFigure(edition, context, edition.content(name), {
        name,
        route: `#/learn/${name}?ask=0`,
      });
      const mark = (/** @type {string} */ id) =>
        MARKS.has(id) && markup` <img src="${context.root}marks/${MARKS.get(id)}.svg" alt="">`;
      const entries = terms.map(
        ({ id, name }) => markup`<section class="term" id="${id}"><h2><a href="#${id}">${name}</a>${mark(id)}</h2>
          <p>${text(`glossary-${id}-definition`)}</p>${equivalents(id)}${id === ILLUSTRATED && figure}</section>`,
      );
      return markup`<h1>${title}</h1><p class="summary">${description}</p>${entries}`;
    },
  };
}

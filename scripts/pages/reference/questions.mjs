// A page for each interview question.
import { bullets, linked, markup } from "../html.mjs";
import { REFERENCE, linkList, stepsWithFigure, withList } from "./parts.mjs";
import { tradeOffTable } from "./trade-offs.mjs";

/**
 * @typedef {import("../edition.mjs").Edition} Edition
 * @typedef {{ id: string, title: string }} Topic
 */

const FOLDER = `${REFERENCE}questions/`;

/** @param {Edition} edition */
export function questionPages(edition) {
  const { text } = edition;
  /** @type {{ topics: Topic[], questions: (Topic & { topic: string })[] }} */
  const { topics, questions } = edition.content("interview/index");
  const linksOf = (/** @type {Topic} */ topic) =>
    questions
      .filter((question) => question.topic === topic.id)
      .map(({ id, title }) => ({ path: `${FOLDER}${id}/`, title }));
  return withList(
    edition,
    { path: FOLDER, title: text("page-questions-title"), description: text("page-questions-about") },
    questions.map(({ id }) => questionPage(edition, id)),
    (root) =>
      markup`${topics.map((topic) => markup`<h2 id="${topic.id}">${topic.title}</h2>${linkList(root, linksOf(topic))}`)}`,
  );
}

/**
 * @param {Edition} edition
 * @param {string} id
 * @returns {import("../layout.mjs").Page}
 */
function questionPage(edition, id) {
  const { text } = edition;
  const name = `interview/${id}`;
  const card = edition.content(name);
  /** @type {{ q: string, a: string }[]} */
  const followUps = [...card.follow_ups, ...(card.asked ?? [])];
  /** @type {string[]} */
  const paragraphs = card.aloud.split("\n\n");
  return {
    path: `${FOLDER}${id}/`,
    title: card.title,
    description: card.question,
    body: async (context) => markup`<h1>${card.title}</h1>
      <p class="summary">${card.question}</p>
      <h2>${text("trainer-model-answer")}</h2>
      ${paragraphs.map((paragraph) => markup`<p>${linked(paragraph)}</p>`)}
      ${card.trade_offs && markup`<h2>${text("cheat-sheet-table")}</h2>${tradeOffTable(edition, context.root)}`}
      <h2>${text("learn-see-it-simulated")}</h2>
      ${await stepsWithFigure(edition, context, card, { name, route: `#/learn/${name}?ask=0` })}
      <h2>${text("learn-key-points")}</h2>
      ${bullets(card.points)}
      <p><b>${text("learn-strong-answer")}</b>${linked(card.strong)}</p>
      <h2>${text("trainer-misconception")}</h2>
      <p>${linked(card.wrong)}</p>
      <h2>${text("learn-follow-ups")}</h2>
      ${followUps.map(({ q, a }) => markup`<h3>${q}</h3><p>${linked(a)}</p>`)}
      ${card.lesson && markup`<p><a href="${context.root}#/learn/${card.lesson}/1">${text("learn-related-lesson")}</a></p>`}
      <p class="fine-print">${text("learn-sources-label")}${linked(card.sources)}</p>`,
  };
}

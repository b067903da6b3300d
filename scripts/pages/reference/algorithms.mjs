// A page for each algorithm: the lesson that introduces it, its row of the cheat sheet, and its rules.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { linked, markup } from "../html.mjs";
import { REFERENCE, linkList, stepsWithFigure, withList } from "./parts.mjs";

/**
 * @typedef {import("../edition.mjs").Edition} Edition
 * @typedef {{ id: string, title: string, about: string, family: string, key: number }} Lesson
 */

/** Any other algorithm is introduced by its first lesson. */
const INTRODUCTIONS = new Map([
  ["raft", "raft-election"],
  ["paxos", "paxos-leader"],
]);
/** The path of any other algorithm is its ID. */
const PATHS = new Map([["appointed", "kafka"]]);
/** The fields of a row of the cheat sheet, and the columns that they appear in. */
const FACTS = [
  ["idea", "winner"],
  ["when", "use"],
  ["consistency", "consistency"],
  ["fence", "token"],
  ["used_by", "used-by"],
];

/** @param {Edition} edition */
export function algorithmPages(edition) {
  const { text } = edition;
  const summarized = edition.matchIds(/^common-algorithm-(\w+)-summary$/);
  const algorithms = edition.matchIds(/^common-algorithm-(\w+)$/).filter((id) => summarized.includes(id));
  const pages = algorithms.map((id) => algorithmPage(edition, id));
  const links = algorithms.map((id, index) => ({
    path: pages[index].path,
    title: text(`common-algorithm-${id}`),
    description: text(`common-algorithm-${id}-summary`),
  }));
  return withList(
    edition,
    {
      path: `${REFERENCE}algorithms/`,
      title: text("page-algorithms-title"),
      description: text("page-algorithms-about"),
    },
    pages,
    (root) => linkList(root, links),
  );
}

/**
 * @param {Edition} edition
 * @param {string} id
 * @returns {import("../layout.mjs").Page}
 */
function algorithmPage(edition, id) {
  const { text } = edition;
  /** @type {Lesson[]} */
  const course = edition.content("lessons/index").lessons;
  const lessons = course.filter(({ family }) => family === id);
  const lesson = lessons.find((candidate) => candidate.id === INTRODUCTIONS.get(id)) ?? lessons.at(0);
  if (!lesson) throw new Error(`The algorithm ${id} needs a lesson in assets/lessons/index.en.json.`);
  const name = `lessons/${lesson.id}`;
  const source = { name, route: `#/learn/${lesson.id}` };
  const otherLessons = lessons
    .filter((other) => other !== lesson)
    .map(({ id, title }) => ({ path: `#/learn/${id}`, title }));
  return {
    path: `${REFERENCE}algorithms/${PATHS.get(id) ?? id}/`,
    title: lesson.title,
    description: lesson.about,
    body: async (context) => markup`<h1>${lesson.title}</h1>
      <p class="summary">${lesson.about}</p>
      ${facts(edition, id)}
      <h2>${text("page-algorithm-steps")}</h2>
      ${await stepsWithFigure(edition, context, { ...edition.content(name), key: lesson.key }, source)}
      <p><a href="${context.root}#/play/${id}">${text("page-algorithm-play")}</a></p>
      <h2>${text("page-algorithm-rules")}</h2>
      ${rules(edition, id, context.root)}
      ${otherLessons.length > 0 && markup`<h2>${text("page-algorithm-lessons")}</h2>${linkList(context.root, otherLessons)}`}`,
  };
}

/**
 * @param {Edition} edition
 * @param {string} id
 */
function facts(edition, id) {
  /** @type {Record<string, string>[]} */
  const rows = edition.content("interview/trade-off").rows;
  const row = rows.find(({ fail_over: [, route] }) => route.startsWith(`#/play/${id}?`));
  if (!row) return undefined;
  const items = FACTS.map(
    ([field, column]) => markup`<dt>${edition.text(`cheat-sheet-column-${column}`)}</dt><dd>${linked(row[field])}</dd>`,
  );
  return markup`<dl class="short-facts">${items}</dl>`;
}

/**
 * The rules of the algorithm's page in the rule reference, which explains each of them.
 *
 * @param {Edition} edition
 * @param {string} id
 * @param {string} root
 */
function rules({ text }, id, root) {
  const page = readFileSync(join(import.meta.dirname, `../../../docs/protocols/${id}.md`), "utf8");
  const items = [...page.matchAll(/^### ([A-Z]-\d+[a-z]?)$/gm)].map(([, rule]) => {
    const anchor = rule.toLowerCase();
    return markup`<dt><a href="${root}rules.html#${anchor}">${rule}</a></dt><dd>${text(`rule-${anchor.replace("-", "")}`)}</dd>`;
  });
  return markup`<dl class="rules">${items}</dl>`;
}

// The searchable passages of the Learn pages.
import { coursePassages } from "./course-passages.mjs";

/**
 * @typedef {import("../../src/js/site_search/ranking.js").Passage} Passage
 * @typedef {(name: string) => any} ReadContent Returns a translated content file, such as `lessons/index`.
 * @typedef {{ id: string, title: string, about: string }} Card
 * @typedef {{ title: string, caption: string, number?: number }} Step
 * @typedef {(lesson: { run: object, steps: Step[] }, name: string) => Promise<Step[]>} PlayLesson Fills in the steps' placeholders.
 * @typedef {{ q: string, a: string }} QuestionAndAnswer
 */

/**
 * @param {ReadContent} read
 * @param {import("./reference-passages.mjs").Messages} messages
 * @param {PlayLesson} play
 * @returns {Promise<Passage[]>}
 */
export async function learnPassages(read, messages, play) {
  const message = messages.text;
  /** @type {(folder: string, list: string) => Card[]} */
  const cards = (folder, list) => read(`${folder}/index`)[list];
  const lessons = [];
  for (const card of cards("lessons", "lessons")) {
    const name = `lessons/${card.id}`;
    const lesson = read(name);
    lessons.push(...lessonPassages(card, { ...lesson, steps: await play(lesson, name) }, message));
  }
  const passages = [
    ...cards("interview", "questions").flatMap(({ id }) => questionPassages(id, read(`interview/${id}`), message)),
    ...lessons,
    ...cards("wild", "systems").flatMap(({ id }) => systemPassages(id, read(`wild/${id}`), message)),
    ...otherSystemPassages(read("wild/others"), message),
    ...read("incidents/index").incidents.map(incidentPassage),
    ...cards("exercises", "exercises").map(exercisePassage),
    ...coursePassages(read, messages),
    tradeOffPassage(read("interview/trade-off").rows, message),
    ...cheatSheetPassages(read("interview/sheet")),
  ];
  return passages.map((passage) => ({ ...passage, heading: plain(passage.heading), text: plain(passage.text) }));
}

/**
 * @param {string} id
 * @param {{ title: string, question: string, remember?: string[], aloud: string, points: string[], strong: string, wrong: string, follow_ups: QuestionAndAnswer[], asked?: QuestionAndAnswer[] }} card
 * @param {(id: string) => string} message
 * @returns {Passage[]}
 */
function questionPassages(
  id,
  { title, question, remember = [], aloud, points, strong, wrong, follow_ups, asked = [] },
  message,
) {
  const url = `#/learn/interview/${id}?ask=0`;
  return [
    {
      kind: "question",
      page: "",
      heading: title,
      text: [...remember, aloud, message("learn-strong-answer") + strong].join("\n"),
      unquoted: [question, ...points].join("\n"),
      url,
      quote: "text",
    },
    { kind: "misconception", page: title, ...misconception(wrong), url, quote: "heading" },
    ...[...follow_ups, ...asked].map(answered("follow_up", title, url)),
  ];
}

/**
 * @param {Card} card
 * @param {{ steps: Step[], teacher: { goals: string[], mistakes: string[], questions: QuestionAndAnswer[] } }} lesson
 * @param {(id: string) => string} message
 * @returns {Passage[]}
 */
function lessonPassages({ id, title, about }, { steps, teacher }, message) {
  const [group, notes] = [`#/learn/${id}`, `#/learn/teach/${id}`];
  /** @type {(text: string) => Passage} */
  const mistake = (text) => ({
    kind: "misconception",
    page: title,
    ...misconception(text),
    url: notes,
    isDetail: true,
    quote: "heading",
  });
  // These repeat the lesson's title, so they share its group.
  const forTeachers = { kind: "teacher_notes", page: "", group };
  return [
    { kind: "lesson", page: "", heading: title, text: about, url: `${group}/1`, group },
    ...steps.map((step, index) => ({
      kind: "lesson",
      page: title,
      heading: step.title,
      text: step.caption,
      url: `${group}/${step.number ?? index + 1}`,
      group,
      // Out of context, a step such as "The leader crashes" looks like a general answer.
      isDetail: true,
    })),
    {
      ...forTeachers,
      heading: message("learn-teacher-notes-label") + title,
      text: teacher.goals.join("\n"),
      url: notes,
    },
    { ...forTeachers, heading: `${message("worksheet-title")}: ${title}`, text: about, url: `#/learn/worksheet/${id}` },
    ...teacher.mistakes.map(mistake),
    ...teacher.questions.map(answered("teacher_notes", title, notes)),
  ];
}

/**
 * @param {string} id
 * @param {Record<"title" | "kind" | "elects" | "happened" | "fence" | "open" | "fail_over", string> & { defaults: Record<string, string>[] }} system
 * @param {(id: string) => string} message
 * @returns {Passage[]}
 */
function systemPassages(id, system, message) {
  /** @type {(heading: string, text: string, page?: string) => Passage} */
  const section = (heading, text, page = system.title) => ({
    kind: "system",
    page,
    heading,
    text,
    url: `#/learn/wild/${id}`,
    quote: "text",
  });
  const titled = (/** @type {string} */ id, /** @type {string} */ text) =>
    section(`${system.title}: ${message(id)}`, text, "");
  /** @type {(setting: Record<string, string>) => Passage} */
  const setting = ({ name, value, note }) => ({
    ...section(name, `${message("learn-column-default")}: ${[value, note].filter(Boolean).join("; ")}`),
    quote: "heading",
    // A setting's short name would otherwise rank above the explanations of its subject.
    isDetail: true,
  });
  return [
    section(system.title, `${system.kind}\n${system.elects}`, ""),
    titled("learn-system-failure", system.happened),
    titled("learn-system-fencing", system.fence),
    titled("learn-system-fencing-gaps", system.open),
    titled("learn-system-failover", system.fail_over),
    ...system.defaults.map(setting),
  ];
}

/**
 * @param {{ headings: Record<string, string>, systems: Record<string, string>[] }} page
 * @param {(id: string) => string} message
 * @returns {Passage[]}
 */
function otherSystemPassages({ headings, systems }, message) {
  return systems.map((system) => ({
    kind: "system",
    page: message("learn-other-systems"),
    heading: system.title,
    text: Object.keys(headings)
      .map((key) => system[key])
      .join("\n"),
    url: `reference/systems/others/#${system.id}`,
  }));
}

/**
 * @param {Card & { look: string[], change: { to: string }[] }} incident
 * @returns {Passage}
 */
function incidentPassage({ id, title, about, look, change }) {
  const text = [about, ...look, ...change.map(({ to }) => to)].join("\n");
  return { kind: "incident", page: "", heading: title, text, url: `#/learn/incident/${id}`, quote: "text" };
}

/**
 * @param {Card} card
 * @returns {Passage} Without the hints and the solution, which a search must not give away.
 */
function exercisePassage({ id, title, about }) {
  return { kind: "exercise", page: "", heading: title, text: about, url: `#/learn/exercises/${id}` };
}

/**
 * @param {import("../pages/reference/trade-offs.mjs").Row[]} rows
 * @param {(id: string) => string} message
 * @returns {Passage}
 */
function tradeOffPassage(rows, message) {
  const lines = rows.map(({ name, when, consistency }) => `${name}: ${when.replace(/\.$/, "")}. ${consistency}.`);
  return {
    kind: "cheat_sheet",
    page: "",
    heading: `${message("cheat-sheet-table")}: ${message("cheat-sheet-question")}`,
    text: lines.join("\n"),
    url: "#/learn/sheet",
  };
}

/**
 * @param {{ facts: { title: string, lines: string[] }[], myths: { myth: string, fact: string }[] }} content
 * @returns {Passage[]}
 */
function cheatSheetPassages({ facts, myths }) {
  const sheet = { page: "", url: "#/learn/sheet", quote: /** @type {const} */ ("text") };
  return [
    ...facts.map(({ title, lines }) => ({ kind: "cheat_sheet", heading: title, text: lines.join("\n"), ...sheet })),
    ...myths.map(({ myth, fact }) => ({ kind: "misconception", heading: `“${myth}”`, text: fact, ...sheet })),
  ];
}

/**
 * @param {string} kind
 * @param {string} page
 * @param {string} url
 * @returns {(item: QuestionAndAnswer) => Passage}
 */
function answered(kind, page, url) {
  return ({ q, a }) => ({ kind, page, heading: q, text: a, url, quote: "heading" });
}

/**
 * @param {string} text Such as "Myth: ... Fact: ...".
 * @returns {{ heading: string, text: string }} The heading keeps its label, so that nobody takes it for the answer.
 */
function misconception(text) {
  const [, heading, correction] = /^(.+?[.?!][”“"]?) \p{Lu}\p{L}+(?: \p{L}+)?: (.*)$/su.exec(text) ?? [];
  return heading ? { heading, text: correction } : { heading: text.split(/(?<=[.?!][”“"]?) /)[0], text };
}

/** @param {string} text Text with Markdown links. */
function plain(text) {
  return text.replace(/\[([^\]]*)\]\(\S*?\)/g, "$1").replace(/\n+/g, "\n");
}

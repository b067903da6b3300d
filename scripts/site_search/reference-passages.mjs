// The searchable passages of the guide, the glossary, the rule reference and the list of scenarios.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { SENTENCE_BREAK } from "../../src/js/site_search/analyzer.js";
import { visibleNames } from "../project-files.mjs";
import { SOURCE_LANGUAGE } from "../locales.mjs";
import { guideSections } from "../pages/guide-source.mjs";

/**
 * @typedef {import("../../src/js/site_search/ranking.js").Passage} Passage
 * @typedef {{ ids: string[], text: (id: string, values?: Record<string, string>) => string }} Messages `text` is "" for an unknown ID.
 */

const RULE_PAGES = join(import.meta.dirname, "../../docs/protocols");

/**
 * @param {string} language
 * @param {Messages} messages
 * @param {{ anchor: string, questions: string }[]} guideQuestions The plain questions that sections of the guide answer.
 * @returns {Passage[]}
 */
export function referencePassages(language, messages, guideQuestions) {
  const { text } = messages;
  const term = (/** @type {string} */ id) => {
    const terms = text(`glossary-${id}-equivalents`);
    const lines = [text(`glossary-${id}-definition`), terms && text("glossary-equivalents", { terms })];
    const heading = text(`glossary-${id}-name`);
    const lists = [heading, text(`glossary-${id}-forms`)].join().replace(/\([^)]*\)/g, "");
    const names = lists
      .split(",")
      .map((name) => name.trim())
      .filter(Boolean);
    return {
      kind: "glossary",
      page: "",
      heading,
      text: lines.join("\n").trim(),
      url: `reference/glossary/#${id}`,
      aliases: names,
    };
  };
  const scenario = (/** @type {string} */ id) => {
    const [heading, summary] = [text(`scenario-${id}-title`), text(`scenario-${id}-summary`)];
    const page = text(`common-algorithm-${id.split("-")[0].replace("recipe", "zookeeper")}`);
    // Several algorithms can have the same scenario, and one of them is enough.
    return { kind: "scenario", page, heading, text: summary, url: `#/play/${id}`, group: `scenario ${heading}` };
  };
  return [
    ...guideSections(language)
      .filter((section) => section.text)
      .map(({ id, title, text }) => ({
        kind: "guide",
        page: "",
        heading: title,
        text,
        url: `guide/#${id}`,
        aliases: guideQuestions.find(({ anchor }) => anchor === id)?.questions.split(SENTENCE_BREAK),
      })),
    ...idsOf(messages, /^glossary-(.+)-name$/).map(term),
    ...idsOf(messages, /^scenario-(.+)-title$/).map(scenario),
    ...visibleNames(RULE_PAGES).flatMap((file) => rulePassages(file, language, messages)),
  ];
}

/**
 * @param {string} file
 * @param {string} language
 * @param {Messages} messages
 * @returns {Passage[]} Only a rule's statement is translated, so other languages leave out its explanation.
 */
function rulePassages(file, language, messages) {
  const source = readFileSync(join(RULE_PAGES, file), "utf8");
  const page = /^# (.+)/.exec(source)?.[1] ?? "";
  return [...source.matchAll(/^### ([A-Z]-\d+[a-z]?)\n([^]*?)(?=^Source:|^#)/gm)].map(([, id, body]) => {
    const [statement, ...explanation] = body
      .trim()
      .split(/\n\n+|\n(?=- )/)
      .filter((paragraph) => !paragraph.startsWith("|"))
      .map(plain);
    const lines =
      language === SOURCE_LANGUAGE
        ? [statement, ...explanation]
        : [messages.text(`rule-${id.replace("-", "").toLowerCase()}`) || statement];
    return {
      kind: "rule",
      page: "",
      heading: `${page} ${id}`,
      text: lines.join("\n"),
      url: `rules.html#${id.toLowerCase()}`,
    };
  });
}

/**
 * @param {Messages} messages
 * @param {RegExp} pattern
 * @returns {string[]} What the pattern captures in each message ID that it matches.
 */
function idsOf({ ids }, pattern) {
  return ids.flatMap((id) => pattern.exec(id)?.[1] ?? []);
}

/** @param {string} paragraph Markdown. */
function plain(paragraph) {
  return paragraph
    .replace(/\[([^\]]*)\](\([^)]*\))?/g, "$1")
    .replace(/^- |[*`]/g, "")
    .replace(/\s+/g, " ");
}

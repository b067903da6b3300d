// Decides which scored passages become results, and in what order.

/** @typedef {import("./ranking.js").Hit} Hit */

/** Passages that score below this share of the best one have too little to do with the query. */
const MIN_RELATIVE_SCORE = 0.2;
const MIN_RESULTS = 3;
const MAX_RESULTS = 12;
/** An introduction that covers a basic question comes first if it scores this share of the best passage. */
const MIN_INTRODUCTION_SCORE = 0.3;
const MIN_INTRODUCTION_COVERAGE = 0.75;
/** A passage whose heading fits the query this well asks the same question. */
const SAME_QUESTION_FIT = 0.7;
/** The order of passages that all ask the same question. */
const TEACHING_ORDER = ["glossary", "guide", "lesson"];
const MAX_INTRODUCTIONS = 2;
/** How many results come before the first rule. */
const RULE_POSITION = 3;

/**
 * @param {Hit[]} hits
 * @param {{ isBasic: boolean, namesRule: boolean }} query
 * @returns {Hit[]} The best passage of each group. Teacher notes come last.
 */
export function order(hits, { isBasic, namesRule }) {
  const groups = new Set();
  const sorted = hits
    .toSorted((a, b) => b.score - a.score)
    .filter(({ passage: { group, url } }) => !groups.has(group ?? url) && groups.add(group ?? url));
  const [rules, notes] = [sorted.filter(isRule), sorted.filter(isForTeachers)];
  let results = sorted.filter((hit) => !isForTeachers(hit) && (namesRule || !isRule(hit)));
  const best = (results[0] ?? sorted[0])?.score ?? 0;
  const isRelevant = (/** @type {Hit} */ hit) => hit.score >= best * MIN_RELATIVE_SCORE;
  if (isBasic) results = introductionsFirst(results, best);
  results = results.filter((hit, position) => position < MIN_RESULTS || isRelevant(hit));
  if (!namesRule && rules[0] && isRelevant(rules[0])) {
    const position = results.filter(({ score }) => score > rules[0].score).length;
    results.splice(Math.max(position, RULE_POSITION), 0, rules[0]);
  }
  const last = notes.filter(isRelevant).slice(0, 2);
  return [...results.slice(0, MAX_RESULTS - last.length), ...last];
}

/**
 * @param {Hit[]} hits
 * @param {number} best
 * @returns {Hit[]} With the guide, the glossary and lessons ahead of interview answers.
 */
function introductionsFirst(hits, best) {
  const isIntroduction = (/** @type {Hit} */ { passage, score, coverage, headingFit }) => {
    const isDefinition = passage.kind === "glossary" && headingFit >= SAME_QUESTION_FIT;
    if (passage.kind !== "guide" && !passage.introduces && !isDefinition) return false;
    const isGood = score >= best * MIN_INTRODUCTION_SCORE && coverage >= MIN_INTRODUCTION_COVERAGE;
    return (isGood && headingFit > 0) || headingFit >= SAME_QUESTION_FIT;
  };
  const priority = (/** @type {Hit} */ { passage, headingFit }) =>
    headingFit < SAME_QUESTION_FIT ? 0 : TEACHING_ORDER.length - TEACHING_ORDER.indexOf(passage.kind);
  const introductions = hits.filter(isIntroduction).sort((a, b) => priority(b) - priority(a));
  const first = hits[0]?.passage.kind === "action" ? [hits[0]] : [];
  return [...new Set([...first, ...introductions.slice(0, MAX_INTRODUCTIONS), ...hits])];
}

/** @param {Hit} hit */
function isRule({ passage }) {
  return passage.kind === "rule";
}

/** @param {Hit} hit */
function isForTeachers({ passage }) {
  return passage.url.startsWith("#/learn/teach/");
}

// The site search: what it indexes, how it ranks and where its results lead. tests/browser/site_search.spec.mjs opens them.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { createSearch } from "../../assets/site_search/site_search.js";
import { languages } from "../../scripts/locales.mjs";
import { buildSearchIndex } from "../../scripts/site_search/index.mjs";
import { QUESTION_SETS } from "./site_search_questions.mjs";

/** Stands in for the engine. tests/browser/site_search.spec.mjs checks the built index, which has the real captions. */
const withoutPlaceholders = ({ steps }) => JSON.parse(JSON.stringify(steps).replace(/\{[^{}"]+\}/g, ""));

const files = {};
for (const tag of languages())
  files[tag] = JSON.parse(JSON.stringify(await buildSearchIndex(tag, withoutPlaceholders)));
const searches = Object.fromEntries(languages().map((tag) => [tag, createSearch(files[tag])]));
const plain = (marked) => marked.map(([piece]) => piece).join("");
const marks = (marked) => marked.filter(([, isMatch]) => isMatch).map(([piece]) => piece);
const quoteOf = ({ url }) => new URLSearchParams(url.split("?")[1]).get("find");

for (const { language, name, check } of QUESTION_SETS) {
  test(`the first three results have the answer (${language}: ${name})`, (context) => {
    const { count, misses, allowedMisses } = check(searches[language]);
    context.diagnostic(`${count - misses.length} of ${count}`);
    assert.ok(misses.length <= allowedMisses, misses.join("\n"));
  });
}

for (const [language, { passages }] of Object.entries(files)) {
  test(`the ${language} index has every kind of passage, as plain text`, () => {
    const source = readFileSync(new URL("../../src/ui/site_search/index.rs", import.meta.url), "utf8");
    const variants = /enum Kind \{([^}]*)\}/.exec(source)[1].match(/\w+/g);
    const kinds = variants.map((variant) => variant.replace(/\B[A-Z]/g, "_$&").toLowerCase());
    assert.deepEqual([...new Set(passages.map(({ kind }) => kind))].sort(), kinds.sort());
    const isBroken = ({ heading, text }) => !heading || !text || /\]\(|\{\w|\*\*|undefined/.test(heading + text);
    assert.deepEqual(passages.filter(isBroken), []);
  });
}

test("a result shows the sentence that matches, marks the words and links to that sentence", () => {
  const [timer] = searches.en("reset it only when you grant a vote");
  assert.match(plain(timer.excerpt), /^Reset it only when you grant a vote/);
  assert.deepEqual(marks(timer.excerpt).slice(0, 4), ["Reset", "only", "grant", "vote"]);
  assert.ok(plain(timer.excerpt).startsWith(quoteOf(timer)));
});

test("an excerpt doesn't start in the middle of a thought", () => {
  const [result] = searches.en("gives a one-second election timeout");
  assert.match(plain(result.excerpt), /^Say that stall is half a second\. That gives a one-second/);
});

test("an interviewer's prompt finds its answer, and is never the excerpt", () => {
  const { question, title } = JSON.parse(
    readFileSync(new URL("../../assets/interview/gc-pause.en.json", import.meta.url)),
  );
  const [result] = searches.en(question);
  assert.equal(plain(result.heading), title);
  const passage = files.en.passages.find(({ heading }) => heading === title);
  assert.ok(!passage.text.includes(question), "excerpts come from the text");
});

test("every question in an interview card or a lesson's notes is in the index", () => {
  const headings = new Set(files.en.passages.map(({ heading }) => heading));
  const questions = [];
  for (const folder of ["interview", "lessons"].map((name) => new URL(`../../assets/${name}/`, import.meta.url))) {
    for (const file of readdirSync(folder).filter((name) => !/^(index|worksheets)/.test(name))) {
      JSON.parse(
        readFileSync(new URL(file, folder), "utf8"),
        (key, value) => (key === "q" && questions.push(value), value),
      );
    }
  }
  assert.ok(questions.length > 100);
  assert.deepEqual(
    questions.filter((question) => !headings.has(question)),
    [],
  );
});

test("a follow-up and a teacher's question link to their own question, and a lesson to its step", () => {
  const [followUp] = searches.en("STONITH");
  assert.equal(followUp.url, "#/learn/interview/split-brain?ask=0&find=What%20is%20STONITH%3F");
  const [note] = searches.en("How does Multi-Paxos compare with Raft?");
  assert.equal(quoteOf(note), "How does Multi-Paxos compare with Raft?");
  const { steps } = JSON.parse(readFileSync(new URL("../../assets/lessons/znode-queue.en.json", import.meta.url)));
  const step = steps.findIndex(({ title }) => title === "The herd effect") + 1;
  assert.ok(searches.en("herd effect").some(({ url }) => url === `#/learn/znode-queue/${step}`));
});

test("an offline file shows the whole passage in place of a link to a page that it lacks", () => {
  const [fromPlay, fromLearn] = ["#/play/raft", "#/learn"].map((start) => createSearch(files.en, start)("split vote"));
  const linked = (results) => [...new Set(results.map(({ url }) => url?.split("/")[1] ?? "none"))].sort();
  assert.deepEqual(linked(fromPlay), ["none", "play"]);
  assert.deepEqual(linked(fromLearn), ["learn", "none", "play"]);
  const answer = fromPlay.find(({ kind }) => kind === "question");
  assert.ok(plain(answer.excerpt).length > 700);
});

test("a query without a known word has no results", () => {
  for (const query of ["", "  ", "?!", "what is the", "qqqzzz", "x".repeat(10_000), "\ud800", "(((*"]) {
    assert.deepEqual(searches.en(query), [], query);
  }
});

// The site search: what it indexes, how it ranks and where its results lead. tests/browser/site_search.spec.mjs opens them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { visibleNames } from "../../scripts/project-files.mjs";
import { createSearch } from "../../src/js/site_search/site_search.js";
import { languages } from "../../scripts/locales.mjs";
import { buildSearchIndex } from "../../scripts/site_search/index.mjs";
import { realWords } from "../../scripts/site_search/word-lists.mjs";
import { QUESTION_SETS } from "./site_search_questions.mjs";

/** Stands in for the engine. tests/browser/site_search.spec.mjs checks the built index, which has the real captions. */
const withoutPlaceholders = ({ steps }) => JSON.parse(JSON.stringify(steps).replace(/\{[^{}"]+\}/g, ""));

const files = {};
for (const tag of languages())
  files[tag] = JSON.parse(JSON.stringify(await buildSearchIndex(tag, withoutPlaceholders)));
const answers = {};
for (const tag of languages()) answers[tag] = await createSearch(files[tag]);
const searches = Object.fromEntries(languages().map((tag) => [tag, (query) => answers[tag](query).results]));
const plain = (marked) => marked.map(([piece]) => piece).join("");
const marks = (marked) => marked.filter(([, isMatch]) => isMatch).map(([piece]) => piece);
const readProjectFile = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const quoteOf = ({ url }) => new URLSearchParams(url.split("?")[1]).get("find");

for (const { language, name, check } of QUESTION_SETS) {
  test(`the first results have the answer (${language}: ${name})`, (context) => {
    const { count, misses, allowedMisses } = check(answers[language]);
    context.diagnostic(`Search found the answer to ${count - misses.length} of ${count} questions`);
    assert.ok(misses.length <= allowedMisses, misses.join("\n"));
  });
}

for (const [language, { passages }] of Object.entries(files)) {
  test(`the ${language} index has every kind of passage, as plain text`, () => {
    const source = readFileSync(new URL("../../src/ui/features/site_search.rs", import.meta.url), "utf8");
    const variants = /enum Kind \{([^}]*)\}/.exec(source)[1].match(/\w+/g);
    const kinds = variants.map((variant) => variant.replace(/\B[A-Z]/g, "_$&").toLowerCase());
    assert.deepEqual([...new Set(passages.map(({ kind }) => kind))].sort(), kinds.sort());
    const isBroken = ({ heading, text }) => !heading || !text || /\]\(|\{\w|\*\*|undefined/.test(heading + text);
    assert.deepEqual(passages.filter(isBroken), []);
  });
}

test("a result shows the sentence that matches, marks the words and links to that sentence", () => {
  const timer = searches.en("reset it only when you grant a vote").find(({ kind }) => kind === "question");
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
    for (const file of visibleNames(folder).filter((name) => !/^(index|worksheets)/.test(name))) {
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
  const note = searches.en("How does Multi-Paxos compare with Raft?").find(({ kind }) => kind === "teacher_notes");
  assert.equal(quoteOf(note), "How does Multi-Paxos compare with Raft?");
  const { steps } = JSON.parse(readFileSync(new URL("../../assets/lessons/znode-queue.en.json", import.meta.url)));
  const step = steps.findIndex(({ title }) => title === "The herd effect") + 1;
  assert.ok(searches.en("herd effect").some(({ url }) => url === `#/learn/znode-queue/${step}`));
});

test("an offline file shows the whole passage in place of a link to a page that it lacks", async () => {
  const fromPlay = (await createSearch(files.en, "#/play/raft"))("split vote").results;
  const fromLearn = (await createSearch(files.en, "#/learn"))("split vote").results;
  const linked = (results) => [...new Set(results.map(({ url }) => url?.split("/")[1] ?? "none"))].sort();
  assert.deepEqual(linked(fromPlay), ["none", "play"]);
  assert.deepEqual(linked(fromLearn), ["learn", "none", "play"]);
  const answer = fromPlay.find(({ kind }) => kind === "question");
  assert.ok(plain(answer.excerpt).length > 700);
});

test("indexing lets other tasks run", async (context) => {
  let now = 0;
  context.mock.method(performance, "now", () => (now += 1));
  let tasks = 0;
  const timer = setInterval(() => (tasks += 1));
  await createSearch(files.en).finally(() => clearInterval(timer));
  assert.ok(tasks > files.en.passages.length / 100, `${tasks} tasks ran`);
});

test("a query without a known word has no results", () => {
  for (const query of ["", "  ", "?!", "what is the", "qqqzzz", "x".repeat(10_000), "\ud800", "(((*"]) {
    assert.deepEqual(searches.en(query), [], query);
  }
});

test("a name that matches nothing is reported, with at most three results for the other words", () => {
  const cases = [
    ["en", "How does Vitess fail over?", "Vitess"],
    ["en", "can yugabyte lose writes when the primary fails", "yugabyte"],
    ["en", "does solr have a leader", "solr"],
    ["en", "leader election in ScyllaDB", "ScyllaDB"],
    ["en", "clickhouse keeper quorum", "clickhouse"],
    ["en", "Neo4j cluster election", "Neo4j"],
    ["en", "how does ethereum pick a leader", "ethereum"],
    ["de", "Wie funktioniert der Failover bei Vitess?", "Vitess"],
    ["de", "hat hazelcast einen leader", "hazelcast"],
  ];
  for (const [language, query, word] of cases) {
    const { missing, results } = answers[language](query);
    assert.ok(missing.includes(word) && results.length <= 3, `${query}: ${missing}, ${results.length} results`);
  }
  assert.deepEqual(answers.en("how does Vitess work"), {
    results: [],
    missing: ["Vitess"],
    corrected: [],
    isWeak: true,
  });
});

test("typos, inflections, filler and unfinished words aren't reported as missing", () => {
  const queries = {
    en: [
      "waht hapens when teh leader crashs",
      "hey, could somebody please quickly explain quorums to me, thanks",
      "I'm totally confused about why my professor says timeouts are randomised",
      "what if the leader mysteriously vanished",
      "why did N17 lose after 4711ms",
      "what is a heartbe",
      "leader crashes becau",
    ],
    de: [
      "Kannst du mir bitte mal kurz erklären, wozu Heartbeats gut sind?",
      "was pasiert wenn der Leader urplötzlich abschmiert",
      "Mein Dozent meinte gestern irgendwas mit Quoren",
      "Leaderausfall",
    ],
  };
  for (const [language, list] of Object.entries(queries)) {
    for (const query of list) {
      const { missing, results } = answers[language](query);
      assert.ok(missing.length === 0 && results.length > 0, `${query}: ${missing}`);
    }
  }
  assert.deepEqual(answers.en("zookeper sessions").corrected, ["zookeeper"]);
});

test("a query that names a system gets passages about that system", () => {
  for (const name of ["Patroni", "HBase", "TiKV", "MongoDB"]) {
    const [{ heading, page, url }] = searches.en(`Can ${name} lose writes when the primary fails?`);
    const passage = files.en.passages.find((other) => other.heading === plain(heading) && url.startsWith(other.url));
    assert.ok(`${page} ${passage.heading} ${passage.aliases} ${passage.text}`.includes(name), `${name}: ${url}`);
  }
});

for (const [language, { passages }] of Object.entries(files)) {
  test(`every title finds its page first (${language})`, () => {
    const isPart = ({ kind, isDetail }) => kind === "design" && !isDetail;
    const isPage = ({ kind, page, url }) => !page && kind !== "cheat_sheet" && /^#\/learn|task=/.test(url);
    const titled = passages.filter((passage) => isPart(passage) || isPage(passage));
    // A few pages have the same title as a glossary term or a scenario.
    const misses = titled.filter(({ heading, url }) => {
      const namesakes = passages.filter((other) => other.heading === heading && !other.isDetail);
      return !searches[language](heading)
        .slice(0, namesakes.length)
        .some((result) => result.url.startsWith(url));
    });
    assert.deepEqual(
      misses.map(({ heading }) => heading),
      [],
    );
  });

  test(`every answer and design part has other phrasings, and every phrasing has its passage (${language})`, () => {
    const answering = passages.filter(({ kind, isDetail }) => ["question", "design"].includes(kind) && !isDetail);
    assert.deepEqual(
      answering.filter(({ aliases }) => !aliases).map(({ url }) => url),
      [],
    );
    const attached = passages.flatMap(({ aliases = [] }) => aliases).join(" ");
    const path =
      language === "en"
        ? "assets/site_search/questions.en.json"
        : `locales/${language}/content/site_search/questions.json`;
    assert.deepEqual(
      Object.entries(JSON.parse(readProjectFile(path))).filter(
        ([key, list]) => key !== "every system" && !attached.includes(list),
      ),
      [],
    );
  });
}

test("every kind of Learn page is in the index, unless it shows the user's own data", () => {
  const routes = readProjectFile("crates/formats/src/url/learn.rs").match(/(?<=")learn(\/[^"]*)?(?=")/g);
  const isIndexed = (route) => {
    const pattern = new RegExp(`^#/${route.replace(/\{\w+\}/g, "[^/]+")}(\\?|$)`);
    return files.en.passages.some(({ url }) => pattern.test(url));
  };
  assert.deepEqual(
    routes.filter((route) => !isIndexed(route) && !/own|homework|scenes\//.test(route)),
    [],
  );
});

test("an answer opens at its top, and a design at its part", () => {
  const link = (query) => searches.en(query)[0].url;
  assert.equal(link("Is Redlock safe?"), "#/learn/interview/redis-lock?ask=0");
  assert.equal(link("RPO and RTO"), "#/learn/interview/mock/fail-over?part=1");
  assert.match(link("failover with DNS"), /mock\/fail-over\?part=3&find=Why%20not%20switch/);
});

test("a real word is never corrected into another, but a typo is", () => {
  for (const language of languages()) {
    const sample = realWords(language).filter((_, index) => index % 40 === 0);
    const words = [...sample, "dual", "CAP", "seat"];
    assert.deepEqual(
      words.filter((word) => answers[language](word).corrected.length > 0),
      [],
    );
  }
  assert.deepEqual(answers.en("leadr electoin qourum").corrected, ["leader", "election", "quorum"]);
  assert.deepEqual(answers.de("Mehrhiet Knotne").corrected, ["mehrheit", "knoten"]);
});

test("the search says when nothing matches well", () => {
  const queries = {
    en: ["how to bake bread", "dual write outbox", "Comment missing after refresh?", "cache eviction policy"],
    de: ["Wie backe ich Brot?", "Kommentar fehlt nach dem Neuladen"],
  };
  for (const [language, list] of Object.entries(queries)) {
    for (const query of list) {
      const { isWeak, results } = answers[language](query);
      assert.ok(isWeak && results.length <= 3, query);
    }
  }
  for (const query of ["", "quorum", "My lock expired before the job finished"])
    assert.ok(!answers.en(query).isWeak, query);
});

test("every action and every question about the guide is translated and has its page", () => {
  const read = (name) => JSON.parse(readFileSync(new URL(`../../assets/site_search/${name}.en.json`, import.meta.url)));
  const titles = new Set(read("actions").actions.map(({ title }) => title));
  assert.deepEqual(
    files.de.passages.filter(({ kind, heading }) => kind === "action" && titles.has(heading)),
    [],
  );
  for (const { passages } of Object.values(files)) {
    assert.equal(
      passages.filter(({ kind, aliases }) => kind === "guide" && aliases).length,
      read("guide").sections.length,
    );
  }
});

test("a query that compares algorithms finds a comparison first", () => {
  const queries = {
    en: [
      "bully vs raft vs paxos",
      "bully vs raft vs paxos vs zookeeper",
      "Raft or Zab?",
      "compare raft and multi-paxos",
      "difference between ring and bully algorithm",
      "lease versus zookeeper",
      "pros and cons of raft, paxos, bully",
      "which leader election algorithm should I use",
      "leader election trade-offs",
      "tradeoffs",
    ],
    de: ["Bully vs Raft vs Paxos", "Unterschied zwischen Raft und Paxos", "Welchen Algorithmus soll ich nehmen?"],
  };
  const isComparison = (language, query) =>
    /sheet$|interview\/compare|Bully%20compare/.test(searches[language](query)[0].url);
  for (const [language, list] of Object.entries(queries))
    assert.deepEqual(
      list.filter((query) => !isComparison(language, query)),
      [],
    );
  for (const query of [
    "does kafka still need zookeeper",
    "raft lease reads",
    "raft leader lease",
    "kafka without zookeeper",
  ])
    assert.ok(!isComparison("en", query), query);
});

test("every result about Kafka's ZooKeeper mode says that 4.0 removed it", () => {
  for (const { passages } of Object.values(files)) {
    const found = passages.filter(({ url }) => url.endsWith("wild/kafka-zookeeper"));
    assert.ok(found.length > 0);
    for (const { page, heading } of found) assert.match(`${page} ${heading}`, /4\.0/);
  }
  assert.match(plain(searches.en("does kafka still need zookeeper")[0].excerpt), /4\.0.*KRaft/);
});

test("a scenario that several algorithms have is one result, for the algorithm that the query names", () => {
  const title = "Reading before registering the fencing token";
  const results = searches.en(`Zab ${title}`).filter(({ heading }) => plain(heading) === title);
  assert.deepEqual(
    results.map(({ page }) => page),
    ["Zab"],
  );
});

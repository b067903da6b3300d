// Translations of the content files and of the page. tests/project/catalogs.rs checks the catalogs that Rust reads.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { visibleNames } from "../../scripts/project-files.mjs";
import { unloadedCatalogs } from "../../scripts/build/chunk-catalogs.mjs";
import { LOCALES, languages, messages, translate } from "../../scripts/locales.mjs";
import { writePage } from "../../scripts/build/page.mjs";
import { CONTENT, completeSite } from "../../scripts/site.mjs";

const read = (...path) => readFileSync(join(...path), "utf8");

/** Every string in a JSON value, with its path. */
const strings = (value, path = "") =>
  typeof value === "string" ? [[path, value]] : Object.entries(value ?? {}).flatMap(([key, item]) => strings(item, `${path}.${key}`));

/** Scenarios, claims and goals are written for the engine. Citations keep their titles. */
const NOT_TRANSLATED = /\.(run|base|set|claims|goal|solution|sources?|until|log|formerly)(\.|$)/;
const isProse = (path, text) => !NOT_TRANSLATED.test(path) && (text.match(/\b[a-z]{2,}(?= )/g) ?? []).length > 3;
const placeholdersAndLinks = (text) => [...new Set(text.match(/\{[^}]*\}|\]\([^)]*\)/g))].sort();

for (const language of languages().filter((tag) => tag !== "en")) {
  test(`${language} translates every lesson, card and experiment, with the same placeholders and links`, () => {
    const problems = [];
    for (const kind of CONTENT) {
      const files = visibleNames(join("assets", kind));
      const folder = join(LOCALES, language, "content", kind);
      assert.deepEqual(visibleNames(folder).sort(), files.map((file) => file.replace(".en.", ".")).sort());
      for (const file of files) {
        const name = `${kind}/${file}`;
        const english = JSON.parse(read("assets", name));
        const translated = new Map(strings(translate(english, JSON.parse(read(folder, file.replace(".en.", "."))), name)));
        for (const [path, text] of strings(english)) {
          if (isProse(path, text) && translated.get(path) === text) problems.push(`${name}${path} is not translated`);
          if (`${placeholdersAndLinks(text)}` !== `${placeholdersAndLinks(translated.get(path))}`) problems.push(`${name}${path} has other placeholders or links`);
        }
      }
    }
    assert.deepEqual(problems, []);
  });
}

test("every step has a unique id for translations to refer to", () => {
  let steps = 0;
  for (const kind of ["lessons", "interview", "wild"]) {
    for (const file of visibleNames(join("assets", kind))) {
      JSON.parse(read("assets", kind, file), (key, value) => {
        if (key !== "steps") return value;
        assert.equal(new Set(value.map(({ id }) => id).filter(Boolean)).size, value.length, `${kind}/${file}`);
        steps += value.length;
        return value;
      });
    }
  }
  assert.ok(steps > 200, `only ${steps} steps were found`);
});

test("a translation follows its step when steps are added or reordered", () => {
  const english = { steps: [{ id: "new", title: "New" }, { id: "b", title: "B" }, { id: "a", title: "A", at: 1 }] };
  const german = translate(english, { steps: { a: { title: "Eins" }, b: { title: "Zwei" } } }, "lesson");
  assert.deepEqual(german.steps, [{ id: "new", title: "New" }, { id: "b", title: "Zwei" }, { id: "a", title: "Eins", at: 1 }]);
});

test("an overlay that no longer fits its English file is rejected with the path", () => {
  assert.throws(() => translate({ steps: [{ id: "a" }] }, { steps: { gone: {} } }, "lesson"), /lesson\.steps\.gone: is not in/);
  assert.throws(() => translate({ hints: ["a", "b"] }, { hints: ["x"] }, "card"), /card\.hints: has 1 items/);
  assert.throws(() => translate({ seed: 1 }, { seed: "2" }, "card"), /card\.seed: has a different type/);
});

test("page.ftl has exactly the messages that the page and its scripts use", () => {
  const scriptsIn = (folder) => readdirSync(folder, { recursive: true }).filter((file) => file.endsWith(".js")).map((file) => read(folder, file));
  const templates = [read("index.html"), ...scriptsIn("assets"), ...scriptsIn("src/js")];
  const generators = readdirSync("scripts/pages", { recursive: true }).filter((file) => file.endsWith(".mjs")).map((file) => read("scripts/pages", file));
  const used = new Set([...templates, ...generators].join("").match(/(?<=\{\{|text\(")page-[a-z-]+/g));
  assert.deepEqual([...messages("en", "page").keys()].sort(), [...used].sort());
});

test("a new folder in locales/ adds a language, and what it lacks falls back to English", (context) => {
  const work = mkdtempSync(join(tmpdir(), "locales-"));
  context.after(() => rmSync(work, { recursive: true }));
  const [locales, site] = [join(work, "locales"), join(work, "site")];
  cpSync(join(LOCALES, "en"), join(locales, "en"), { recursive: true });
  mkdirSync(join(locales, "fr"));
  writeFileSync(join(locales, "fr/page.ftl"), `page-language-name = Français\npage-title = <L'élection>\npage-crash-copy = "Copier"\n`);
  const [first, second] = messages("en", "controls").keys();
  writeFileSync(join(locales, "fr/controls.ftl"), `${first} = Traduit\n`);
  writePage(site, "conclave-0123");
  completeSite(site, { locales });

  const page = read(site, "fr/index.html");
  assert.match(page, /<html lang="fr">[^]*<title>&#60;L'élection&#62;<\/title>/);
  assert.match(page, /data-wasm="\.\.\/conclave-0123_bg\.wasm"/);
  assert.match(read(site, "index.html"), /<link rel="alternate" hreflang="fr" href="\.\/fr\/" title="Français">/);
  assert.match(read(site, "fr/rescue.js"), /"\\u0022Copier\\u0022"/);
  const catalog = read(site, "fr", page.match(/name="catalogs" content="([^"]+)"/)[1], "controls.txt");
  assert.ok(catalog.startsWith(`${first}=Traduit\n${second}=`), catalog.slice(0, 200));
  assert.equal(read(site, "fr/lessons/index.json"), read("assets/lessons/index.en.json"));
});

test("a chunk that uses a message without loading its catalog is reported", () => {
  const module = Buffer.from(`data${[...messages("en", "lab").keys()][0]}data`);
  assert.deepEqual(unloadedCatalogs([{ users: ["lab"], module }]), []);
  assert.match(unloadedCatalogs([{ users: ["lab", "store"], module }]).join("\n"), /^store does not load lab\.ftl/);
});

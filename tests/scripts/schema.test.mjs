// The JSON Schema in the npm package, checked with a real validator.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import Ajv from "ajv";
import * as yaml from "js-yaml";

const read = (path) => readFileSync(path, "utf8");
const filesIn = (directory) => readdirSync(directory, { recursive: true }).map((name) => `${directory}/${name}`);
// Resolving through the package's own name also tests its `exports` entry.
const schema = JSON.parse(read(new URL(import.meta.resolve("conclave/scenario.schema.json"))));
const ajv = new Ajv({ strictTypes: false });
const validate = ajv.compile(schema);
const assertValid = (scenario, source) => assert.ok(validate(scenario), `${source}: ${ajv.errorsText(validate.errors)}`);

/** Every scenario in a document: the document itself, or the value of a `base`, `run` or `scenario` field. */
function scenariosIn(value, key = "run") {
  if (value === null || typeof value !== "object") return [];
  if (["base", "run", "scenario"].includes(key) && typeof value.algorithm === "string" && !value.steps) return [value];
  return Object.entries(value).flatMap(([name, child]) => scenariosIn(child, name));
}

test("the schema accepts every scenario in the repository", () => {
  const paths = ["assets", "docs", "examples", "tests/compat/fixtures/exercises", "tests/compat/fixtures/scenarios"].flatMap(filesIn);
  let count = 0;
  for (const path of paths.filter((name) => !name.includes("node_modules") && !name.endsWith("mkdocs.yml"))) {
    const blocks = path.endsWith(".md") ? [...read(path).matchAll(/^```(?:conclave|yaml|json)\n([^`]*)^```/gm)].map((match) => match[1]) : [];
    const texts = /\.(json|ya?ml)$/.test(path) ? [read(path)] : blocks;
    for (const scenario of texts.filter((text) => text.includes("algorithm")).flatMap((text) => scenariosIn(yaml.load(text)))) {
      assertValid(scenario, path);
      count++;
    }
  }
  assert.ok(count > 100, `only ${count} scenarios were found`);
});

test("the schema accepts the built-in counterexamples", () => {
  for (const path of filesIn("crates/formats/src/counterexample/examples").filter((name) => name.endsWith(".yaml"))) {
    const { algorithm, ...examples } = yaml.load(read(path));
    delete examples.starters;
    for (const [rule, { scenario }] of Object.entries(examples)) assertValid({ algorithm, without: [rule], ...scenario }, `${path}, ${rule}`);
  }
});

test("the schema accepts every spelling that is tested with the parser, and rejects typos", () => {
  const lines = read("tests/scripts/schema_cases.txt").split("\n").filter((line) => line && !line.startsWith("#"));
  for (const line of lines) {
    const scenario = yaml.load(line.slice(line.indexOf(" ")), { schema: yaml.CORE_SCHEMA.withTags(yaml.mergeTag) });
    if (line.startsWith("valid")) assertValid(scenario, line);
    else assert.equal(validate(scenario), false, line);
  }
});

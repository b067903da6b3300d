// Keeps the documentation short and the repository's root small.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT, projectFiles } from "../../scripts/project-files.mjs";

const MAX_ROOT_ENTRIES = 30;
const MANUAL = projectFiles().filter((file) => /^docs\/(?!protocols\/|settings\.md$).*\.md$/.test(file));

/** Counts like `wc -w`. */
const countWords = (file) => readFileSync(join(ROOT, file), "utf8").match(/\S+/g)?.length ?? 0;

for (const [name, files, budget] of [
  ["the manual", [...MANUAL, "CONTRIBUTING.md"], 36_000],
  ["README.md", ["README.md"], 800],
  ["CONTRIBUTING.md", ["CONTRIBUTING.md"], 900],
]) {
  test(`${name} has at most ${budget} words`, () => {
    const words = files.reduce((sum, file) => sum + countWords(file), 0);
    assert.ok(words <= budget, `${name} has ${words} words`);
  });
}

// Only Git can tell the project's files from a user's own.
const skip = !existsSync(join(ROOT, ".git")) && "not a Git checkout";

test(`the root has at most ${MAX_ROOT_ENTRIES} tracked entries`, { skip }, () => {
  const files = execFileSync("git", ["ls-files", "-z"], { cwd: ROOT, encoding: "utf8" }).split("\0").filter(Boolean);
  const entries = new Set(files.map((file) => file.split("/")[0]));
  assert.ok(entries.size <= MAX_ROOT_ENTRIES, [...entries].join(" "));
});

// Checks which GitHub jobs can block publishing. The `workflows` stage checks the files' syntax.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { load } from "js-yaml";
import { ROOT } from "../../scripts/project-files.mjs";

const read = (file) => load(readFileSync(join(ROOT, ".github", file), "utf8"));
const COMMANDS = { ci: ".ci/run", packaging: "make test-packaging" };

for (const [file, publisher, gates] of [
  ["pages.yml", "publish", ["ci"]],
  ["packages.yml", "pack", ["ci", "packaging"]],
]) {
  test(`${file} waits only for ${gates.join(" and ")}, and uses the default toolchain`, () => {
    const { jobs } = read(`workflows/${file}`);
    assert.deepEqual(jobs[publisher].needs, gates);
    for (const name of gates) {
      assert.deepEqual(jobs[name], {
        uses: "./.github/workflows/test-job.yml",
        with: { name, command: COMMANDS[name] },
      });
    }
    assert.equal(jobs[publisher].steps.find(({ uses }) => uses === "./.github/actions/toolchain").with, undefined);
  });
}

test("the default toolchain has exact versions", () => {
  const [rust, node] = read("actions/toolchain/action.yml").runs.steps;
  for (const version of [rust.env.RUST_VERSION, node.with["node-version"]])
    assert.match(version, /\|\| '\d+\.\d+\.\d+'/);
});

test("the other jobs run on main and on pull requests", () => {
  const { on, jobs } = read("workflows/tests.yml");
  assert.ok("pull_request" in on);
  assert.deepEqual(on.push.branches, ["main"]);
  for (const name of ["packaging", "macos", "stable-rust", "oldest-node"]) assert.equal(jobs[name].if, undefined, name);
});

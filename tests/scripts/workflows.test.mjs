// Checks which GitHub jobs can block publishing. The `workflows` stage checks the files' syntax.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { load } from "js-yaml";
import { ROOT } from "../../scripts/project-files.mjs";
import { selectStages } from "../../scripts/testing/runner.mjs";
import { STAGES } from "../../scripts/testing/stages.mjs";

const read = (file) => load(readFileSync(join(ROOT, ".github", file), "utf8"));
const testJob = (name, command) => ({ uses: "./.github/workflows/test-job.yml", with: { name, command } });
const toolchainOf = (job) => job.steps.find(({ uses }) => uses === "./.github/actions/toolchain").with;

test("Pages waits only for make test, and for the journeys on the build that it deploys", () => {
  const { quick, site, publish } = read("workflows/pages.yml").jobs;
  assert.deepEqual(publish.needs, ["quick", "site"]);
  assert.deepEqual(quick, testJob("quick", "make test"));
  assert.equal(toolchainOf(site), undefined);
  const [journeys, upload] = site.steps.slice(-2);
  const stages = selectStages(STAGES, journeys.run.split(" ").slice(1)).map(({ name }) => name);
  assert.deepEqual(stages, ["release-build", "site-journeys"]);
  assert.equal(upload.with.path, "dist");
});

test("a release waits for the full suite and the packaging tests", () => {
  const { ci, packaging, pack } = read("workflows/packages.yml").jobs;
  assert.deepEqual(pack.needs, ["ci", "packaging"]);
  assert.deepEqual(ci, testJob("ci", ".ci/run --all"));
  assert.deepEqual(packaging, testJob("packaging", "make test-packaging"));
  assert.equal(toolchainOf(pack), undefined);
});

test("the default toolchain has exact versions", () => {
  const [rust, node] = read("actions/toolchain/action.yml").runs.steps;
  for (const version of [rust.env.RUST_VERSION, node.with["node-version"]])
    assert.match(version, /\|\| '\d+\.\d+\.\d+'/);
});

test("the full suite and the other jobs run on main and on pull requests", () => {
  const { on, jobs } = read("workflows/tests.yml");
  assert.ok("pull_request" in on);
  assert.deepEqual(on.push.branches, ["main"]);
  assert.deepEqual(jobs.ci, testJob("ci", ".ci/run --all"));
  for (const name of ["packaging", "macos", "stable-rust", "oldest-node"]) assert.equal(jobs[name].if, undefined, name);
});

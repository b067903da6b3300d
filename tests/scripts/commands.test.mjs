// The shell entry points, run with stand-ins for the slow programs that they call.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../../scripts/project-files.mjs";
import { STAGES } from "../../scripts/testing/stages.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

const ENTRY_POINTS = [".ci/run", "Makefile", "scripts/golden.sh", "scripts/install.sh", "scripts/path.sh"];
const LIST_STAGES = {
  "scripts/install.sh": "true",
  "scripts/test.sh": 'node "$PROJECT/scripts/testing/main.mjs" --list "$@"',
};

/** `standIns` holds shell code by path. Those in bin/ replace a program. */
function run(t, command, standIns) {
  const cwd = temporaryFolder(t, {
    ...Object.fromEntries(ENTRY_POINTS.map((file) => [file, readFileSync(join(ROOT, file), "utf8")])),
    ...Object.fromEntries(Object.entries(standIns).map(([file, code]) => [file, `#!/bin/sh\n${code}\n`])),
  });
  const outerMake = { FULL: undefined, MAKEFLAGS: undefined, MAKELEVEL: undefined };
  const env = { ...process.env, ...outerMake, PROJECT: ROOT, PATH: `${cwd}/bin:${process.env.PATH}` };
  return spawnSync(command, { cwd, env, shell: true, encoding: "utf8" });
}

const linesOf = (t, command) => run(t, command, LIST_STAGES).stdout.trim().split("\n");
const stagesIn = (wanted) => STAGES.filter(({ tier }) => tier === wanted).map(({ name }) => name);
const FULL_SUITE = [...stagesIn("quick"), ...stagesIn("full")];
const LONG = ["long-build", "long"];
const BEFORE_LONG = FULL_SUITE.filter((name) => !LONG.includes(name));
/** Bash starts counting from this variable. */
const AFTER_AN_HOUR = "env SECONDS=3600";

test("CI and FULL=1 run the stages of make test, and then each remaining stage once", (t) => {
  const quick = linesOf(t, "make test");
  assert.ok(quick.includes("journeys") && quick.includes("dev-build"));
  assert.deepEqual(quick, stagesIn("quick"));
  assert.deepEqual(linesOf(t, ".ci/run"), [...BEFORE_LONG, ...LONG]);
  assert.deepEqual(linesOf(t, "make test FULL=1"), FULL_SUITE);
});

test("on a slow machine, CI skips the long stage and says so, unless it is asked for all stages", (t) => {
  const lines = linesOf(t, `${AFTER_AN_HOUR} .ci/run`);
  assert.match(lines.pop(), /^SKIPPED: the long stage/);
  assert.deepEqual(lines, BEFORE_LONG);
  assert.deepEqual(linesOf(t, `${AFTER_AN_HOUR} .ci/run --all`), [...BEFORE_LONG, ...LONG]);
  assert.equal(run(t, ".ci/run --al", LIST_STAGES).status, 2);
});

test("CI's deadline for the browser tests counts from its own start, unless it is asked for all stages", (t) => {
  const outputOf = (command) =>
    run(t, `${AFTER_AN_HOUR} ${command}`, { ...LIST_STAGES, "scripts/test.sh": 'echo "$@"' }).stdout;
  const seconds = Number(outputOf(".ci/run").match(/--deadline=(\d+)/)[1]);
  assert.ok(seconds > 0 && seconds <= 13 * 60, `${seconds}`);
  assert.doesNotMatch(outputOf(".ci/run --all"), /--deadline/);
});

test("CI fails if a later stage fails", (t) => {
  for (const failing of ["--full", "long"]) {
    const standIns = { ...LIST_STAGES, "scripts/test.sh": `[ "$1" != ${failing} ]` };
    assert.equal(run(t, ".ci/run", standIns).status, 1, failing);
  }
});

test("CI calls the README's test command, and fails if it fails", (t) => {
  const [documented] = readFileSync(join(ROOT, "README.md"), "utf8").match(/^make test[^#]*/m);
  const { status, stdout } = run(t, ".ci/run", { ...LIST_STAGES, "bin/make": 'echo make "$@"; exit 2' });
  assert.deepEqual([status, stdout.trim()], [2, documented.trim()]);
});

const REGENERATE = '[ -z "$GOLDEN_CHANGES" ] || echo docs/settings.md >>"$GOLDEN_CHANGES"';

test("make golden fails if a test fails", (t) => {
  assert.notEqual(run(t, "make golden", { "bin/cargo": "exit 101" }).status, 0);
  assert.notEqual(run(t, "make golden", { "bin/cargo": `${REGENERATE}; exit 101` }).status, 0);
});

test("make golden passes if a test only read a file before it was regenerated", (t) => {
  const { status, stdout } = run(t, "make golden", { "bin/cargo": `${REGENERATE}; [ -z "$GOLDEN_CHANGES" ]` });
  assert.equal(status, 0);
  assert.match(stdout, /Regenerated:\ndocs\/settings\.md/);
});

test("the installer accepts only the versions of Node.js that can run the build", (t) => {
  const isAccepted = (version) =>
    run(t, "scripts/install.sh", { "bin/node": `echo v${version}`, "bin/npm": "true" }).status === 0;
  const versions = ["8.17.0", "18.20.4", "20.12.0", "25.9.0", "26.0.0", "30.1.0"];
  assert.deepEqual(versions.filter(isAccepted), ["26.0.0", "30.1.0"]);
});

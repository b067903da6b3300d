// The test runner must never report success for a stage that failed, crashed or didn't run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countTests, runStages, selectStages, summary } from "../../scripts/testing/runner.mjs";
import { STAGES } from "../../scripts/testing/stages.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

const prints = (text, exitCode = 0) => ["sh", "-c", `echo "$0"; exit ${exitCode}`, text];
const stage = (name, commands, options) => ({ name, tier: "quick", description: name, commands, ...options });
const report = async (...stages) => summary(await runStages(stages, { print() {} }), 0);
const totals = async (...stages) => (await report(...stages)).split("\n").at(-1);
const names = (...args) => selectStages(STAGES, args).map(({ name }) => name);

test("counts the results of Cargo, Node and Playwright", () => {
  const output = [
    "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 7 filtered out",
    "test result: FAILED. 30 passed; 2 failed",
    "ℹ pass 4\nℹ fail 1\nℹ cancelled 1\nℹ skipped 2",
    "  2 failed\n    [app] › a.spec.mjs\n  1 skipped\n  100 passed (1.5m)",
  ].join("\n");
  assert.deepEqual(countTests(output), { passed: 146, failed: 6, skipped: 4 });
});

test("continues after a failure", async () => {
  assert.equal(
    await totals(stage("a", [["false"], ["true"]]), stage("b", [["true"]])),
    "2 passed, 1 failed, 0 skipped",
  );
});

test("after the deadline, skips only the commands that yield to it, and names them", async () => {
  const stages = [stage("a", [["echo", "late"]], { yieldsToDeadline: true }), stage("b", [["false"], ["true"]])];
  const reportBy = async (deadline) => summary(await runStages(stages, { print() {}, deadline }), 0);
  assert.match(await reportBy(0), /SKIPPED for lack of time: echo late\n.*\n1 passed, 1 failed, 1 skipped$/);
  assert.match(await reportBy(process.uptime() + 3600), /\n2 passed, 1 failed, 0 skipped$/);
});

test("names the tests that failed", async () => {
  const command = prints("test raft::votes ... FAILED\ntest result: FAILED. 3 passed; 1 failed", 1);
  assert.match(
    await report(stage("a", [command], { runsTests: true })),
    /raft::votes.*\n3 passed, 1 failed, 0 skipped$/,
  );
});

test("fails a stage that crashes after its tests pass", async () => {
  const command = prints("test result: ok. 3 passed; 0 failed", 1);
  assert.equal(await totals(stage("a", [command], { runsTests: true })), "3 passed, 1 failed, 0 skipped");
});

test("fails a stage that runs no tests", async () => {
  const command = prints("test result: ok. 0 passed; 0 failed");
  assert.equal(await totals(stage("a", [command], { runsTests: true })), "0 passed, 1 failed, 0 skipped");
});

test("fails a stage whose program is missing", async () => {
  assert.equal(await totals(stage("a", [["./no-such-program"]])), "0 passed, 1 failed, 0 skipped");
});

test("skips a stage whose tool is missing, unless tools are required", async () => {
  const needsTool = stage("a", [["true"]], { missingTool: () => "Firefox" });
  assert.match(await report(needsTool), /Firefox is not installed\n0 passed, 0 failed, 1 skipped$/);
  const results = await runStages([needsTool], { print() {}, requireTools: true });
  assert.match(summary(results, 0), /Firefox is not installed\n0 passed, 1 failed, 0 skipped$/);
});

test("fails a stage whose probe is broken", async () => {
  const broken = stage("a", [["true"]], { missingTool: () => assert.fail("broken probe") });
  assert.match(await report(broken), /broken probe\n0 passed, 1 failed, 0 skipped$/);
});

test("counts colored output", async () => {
  const command = prints("\x1b[32m  11 passed\x1b[39m");
  assert.equal(await totals(stage("a", [command], { runsTests: true })), "11 passed, 0 failed, 0 skipped");
});

test("skips a stage whose build failed", async () => {
  assert.equal(
    await totals(stage("build", [["false"]]), stage("b", [["true"]], { needs: ["build"] })),
    "0 passed, 1 failed, 1 skipped",
  );
});

test("selects stages with their prerequisites", () => {
  assert.deepEqual(names("native", "lints"), ["cli", "native", "lints"]);
  assert.throws(() => names("lint"), /Unknown stage "lint"/);
});

test("make test and make test-release together run every stage", () => {
  assert.deepEqual(new Set([...names("--quick"), ...names("--release")]), new Set(STAGES.map(({ name }) => name)));
});

test("runs a background stage alongside the next one, and waits for it where it is needed", async (t) => {
  const directory = temporaryFolder(t);
  const shell = (script) => [["sh", "-c", `cd "$0" && ${script}`, directory]];
  const waitForNext = "for _ in $(seq 300); do sleep 0.1; [ -e next ] && break; done; mv next built";
  const build = stage("build", shell(waitForNext), { background: true });
  const dependent = stage("dependent", shell("test -e built"), { needs: ["build"] });
  assert.equal(await totals(build, stage("next", shell("touch next")), dependent), "3 passed, 0 failed, 0 skipped");
});

test("a stage that starts alone waits for a background stage, and runs even if that one fails", async (t) => {
  const directory = temporaryFolder(t);
  const shell = (script) => [["sh", "-c", `cd "$0" && ${script}`, directory]];
  const slow = stage("slow", shell("sleep 0.3; touch ended; false"), { background: true });
  const alone = stage("alone", shell("test -e ended"), { startsAlone: true });
  assert.equal(await totals(slow, alone), "1 passed, 1 failed, 0 skipped");
});

test("reports the failure of a background stage that no other stage needs", async () => {
  assert.equal(await totals(stage("a", [["false"]], { background: true })), "0 passed, 1 failed, 0 skipped");
});

// Without its settings, `cargo test-full` would run only the samples and still pass.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../../scripts/project-files.mjs";
import { STAGES } from "../../scripts/testing/stages.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

const MANIFEST = '[package]\nname = "conclave-engine"\nedition = "2024"\n';
const PROBE = `#[path = "../sweep.rs"]
mod sweep;

#[test]
fn probe() {
    println!("swept {:?} of {}", sweep::sample(0..4, 3).collect::<Vec<_>>(), sweep::size(1, 9));
}`;

test("the native stage runs a sample of a sweep, and the long stage runs all of it", (t) => {
  const cwd = temporaryFolder(t);
  cpSync(join(ROOT, ".cargo"), join(cwd, ".cargo"), { recursive: true });
  cpSync(join(ROOT, "crates/test-support/src/sweep.rs"), join(cwd, "sweep.rs"));
  mkdirSync(join(cwd, "tests"));
  writeFileSync(join(cwd, "tests/probe.rs"), PROBE);
  writeFileSync(join(cwd, "Cargo.toml"), MANIFEST);
  const directories = { CARGO_TARGET_DIR: join(cwd, "target"), CARGO_BUILD_BUILD_DIR: join(cwd, "target") };
  const env = { ...process.env, ...directories, FULL_SWEEPS: undefined, RUST_TEST_NOCAPTURE: "1" };
  const outputOf = (name) => {
    const [program, ...args] = STAGES.find((stage) => stage.name === name).commands[0];
    const unlocked = args.filter((arg) => arg !== "--locked");
    return execFileSync(program, unlocked, { cwd, env, encoding: "utf8", stdio: "pipe" });
  };
  assert.match(outputOf("native"), /swept \[0, 3\] of 1/);
  assert.match(outputOf("long"), /swept \[0, 1, 2, 3\] of 9/);
});

// Installs the CLI with the two documented commands and runs it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { separateDirectory } from "../../scripts/cargo.mjs";
import { ROOT, projectFiles, visibleNames } from "../../scripts/project-files.mjs";

/** Both installs share a build directory and skip optimization, which takes most of the time of a real install. */
const FAST_BUILD = {
  ...separateDirectory("install"),
  CARGO_PROFILE_RELEASE_OPT_LEVEL: "0",
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS: "16",
};

const cargo = (...args) =>
  execFileSync("cargo", args, { cwd: ROOT, env: { ...process.env, ...FAST_BUILD }, stdio: "pipe" });

/** Commits the working tree to a scratch repository, so that the test covers uncommitted changes. Returns its URL. */
function snapshot() {
  const repository = join(ROOT, "target/install-source");
  rmSync(repository, { recursive: true, force: true });
  for (const file of projectFiles()) cpSync(join(ROOT, file), join(repository, file));
  // With fixed dates, the same files give the same commit, so Cargo keeps only one checkout.
  const env = { ...process.env, GIT_AUTHOR_DATE: "2000-01-01T00:00:00Z", GIT_COMMITTER_DATE: "2000-01-01T00:00:00Z" };
  const config = ["user.name=Test", "user.email=test@example.com", "commit.gpgSign=false"].flatMap((setting) => [
    "-c",
    setting,
  ]);
  const git = (...args) => execFileSync("git", [...config, ...args], { cwd: repository, env, stdio: "pipe" });
  git("init");
  git("add", "--all");
  git("commit", "--quiet", "--no-verify", "--message", "Snapshot");
  return pathToFileURL(repository).href;
}

/** Cargo assumes that crates from Git never change, so it would reuse the workspace's crates from an older snapshot. */
function forgetWorkspaceBuilds() {
  const packages = ["conclave", ...visibleNames(join(ROOT, "crates")).map((name) => `conclave-${name}`)];
  cargo("clean", "--release", ...packages.map((name) => `--package=${name}`));
}

function installAndRun(t, ...source) {
  forgetWorkspaceBuilds();
  const root = mkdtempSync(join(tmpdir(), "conclave-"));
  t.after(() => rmSync(root, { recursive: true }));
  cargo("install", "--quiet", ...source, "--root", root);
  assert.deepEqual(readdirSync(join(root, "bin")), ["conclave-cli"]);
  // Run it outside the checkout, where it can't rely on the repository's files.
  const picture = execFileSync(join(root, "bin/conclave-cli"), ["export", "--svg", "raft-split-vote"], {
    cwd: root,
    encoding: "utf8",
  });
  assert.match(picture, /<svg/);
}

test("cargo install --git works without a package name", (t) => installAndRun(t, "--git", snapshot()));

test("cargo install --path . works", (t) => installAndRun(t, "--path", "."));

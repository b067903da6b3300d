// The test stages, in the order they run. `make test` runs the quick tier and `make test-release` runs the release tier.
import { spawnSync } from "node:child_process";
import { lintedScripts, projectFiles } from "./files.mjs";

/** A native test belongs to the release tier if its path contains one of these: model checks and long random runs. */
const LONG_TESTS = ["models::", "random::", "a_million"];

const TOOLS_MANIFEST = ["--manifest-path", ".tools/Cargo.toml"];
const RAFT_RS_MANIFEST = ["--manifest-path", "tests/raft-rs/Cargo.toml"];
const RAFT_RS_BUILD = [...RAFT_RS_MANIFEST, "--target-dir", "target/raft-rs"];
const SCRIPT_TESTS = projectFiles().filter((file) => /^tests\/scripts\/.*\.test\.mjs$/.test(file));

const clippy = (/** @type {string[]} */ ...args) => ["cargo", "clippy", "--locked", ...args, "--", "-D", "warnings"];
const cargoTest = (/** @type {string[]} */ ...args) => ["cargo", "test", "--locked", "--no-fail-fast", ...args];
const nodeTest = (/** @type {string[]} */ ...files) => ["node", "--test", "--test-reporter=spec", ...files];
const isInstalled = (/** @type {string} */ program) => spawnSync("sh", ["-c", 'command -v "$0"', program]).status === 0;

function webKitSkipReason() {
  if (!isInstalled("WebKitWebDriver") || !isInstalled("Xvfb")) return "WebKitWebDriver or Xvfb is not installed";
  const probe = spawnSync("node", ["tests/browser/webkit.mjs", "--begins"], { stdio: "ignore" });
  return probe.status === 0 ? undefined : "WebKit does not start on this machine";
}

/** @type {import("./runner.mjs").Stage[]} */
export const STAGES = [
  {
    name: "lints",
    tier: "quick",
    description: "rustfmt, and Clippy on the CLI, the tests and the web app",
    commands: [
      ["cargo", "fmt", "--all", "--check"],
      ["cargo", "fmt", "--check", ...TOOLS_MANIFEST],
      ["cargo", "fmt", "--check", ...RAFT_RS_MANIFEST],
      clippy("--all-targets"),
      clippy("-p", "conclave", "--no-default-features", "--features", "ui", "--target", "wasm32-unknown-unknown"),
    ],
  },
  {
    name: "js-lints",
    tier: "quick",
    description: "ESLint and JavaScript type checks",
    commands: [
      ["eslint", "--max-warnings", "0", "."],
      ["node", "scripts/testing/typecheck.mjs"],
    ],
  },
  {
    name: "shellcheck",
    tier: "quick",
    description: "ShellCheck",
    commands: [["shellcheck", "--external-sources", ...lintedScripts().shell]],
    skipReason: () => (isInstalled("shellcheck") ? undefined : "ShellCheck is not installed"),
  },
  {
    name: "scripts",
    tier: "quick",
    description: "tests of the scripts and the package layout",
    commands: [nodeTest(...SCRIPT_TESTS)],
    runsTests: true,
  },
  {
    name: "native",
    tier: "quick",
    description: "Rust tests, except model checks and long random runs",
    commands: [cargoTest("--", ...LONG_TESTS.flatMap((filter) => ["--skip", filter]))],
    runsTests: true,
  },
  {
    name: "dev-build",
    tier: "quick",
    description: "development build of the web app",
    commands: [["node", "scripts/serve.mjs", "--build"]],
  },
  {
    name: "journeys",
    tier: "quick",
    description: "main user journeys in Chromium, on the development build",
    needs: ["dev-build"],
    commands: [["node", "tests/browser/run.mjs"]],
    env: { PAGE: "target/served", TEST_FILES: "journeys" },
    runsTests: true,
  },
  {
    name: "release-build",
    tier: "release",
    description: "release build of the web app and its size budget",
    commands: [["scripts/build.sh"]],
    // Most of this build uses one core. Browser tests have timeouts, so keep them out of the stages that overlap with it.
    background: true,
  },
  {
    name: "extra-lints",
    tier: "release",
    description: "Clippy on the library without features, the build tool and the raft-rs comparison",
    commands: [
      clippy("-p", "conclave", "--no-default-features", "--all-targets"),
      clippy(...TOOLS_MANIFEST, "--target-dir", "target/tools", "--all-features"),
      clippy(...RAFT_RS_BUILD, "--all-targets"),
    ],
  },
  {
    name: "long",
    tier: "release",
    description: "model checks and long random runs",
    // Same build as the native stage. Doctests are included so that every test runs in exactly one of the two.
    commands: [cargoTest("--", ...LONG_TESTS)],
    runsTests: true,
  },
  {
    name: "raft-rs",
    tier: "release",
    description: "differential test of the raft_rs preset against raft-rs",
    commands: [cargoTest(...RAFT_RS_BUILD)],
    runsTests: true,
  },
  {
    name: "wasi",
    tier: "release",
    description: "golden histories in WebAssembly",
    commands: [cargoTest("-p", "conclave-engine", "--target", "wasm32-wasip1", "--test", "golden")],
    runsTests: true,
  },
  {
    name: "cargo-install",
    tier: "release",
    description: "cargo install from a Git URL and from a path",
    commands: [nodeTest("tests/install/cargo.test.mjs")],
    runsTests: true,
  },
  {
    name: "chromium",
    tier: "release",
    description: "full browser suite, including the npm package and the site generators",
    needs: ["release-build"],
    commands: [["node", "tests/browser/run.mjs"]],
    env: { PAGE: "dist" },
    runsTests: true,
  },
  {
    name: "trunk",
    tier: "release",
    description: "main user journeys on the output of trunk build and trunk serve",
    commands: [["node", "tests/browser/trunk.mjs"]],
    runsTests: true,
  },
  {
    name: "firefox",
    tier: "release",
    description: "smoke tests in Firefox",
    needs: ["release-build"],
    commands: [["node", "tests/browser/firefox.mjs"]],
    env: { PAGE: "dist" },
    runsTests: true,
    skipReason: () => (process.env.FIREFOX || ["firefox-esr", "firefox"].some(isInstalled) ? undefined : "Firefox is not installed"),
  },
  {
    name: "webkit",
    tier: "release",
    description: "smoke tests in WebKit",
    needs: ["release-build"],
    commands: [["node", "tests/browser/webkit.mjs"]],
    env: { PAGE: "dist" },
    runsTests: true,
    skipReason: webKitSkipReason,
  },
];

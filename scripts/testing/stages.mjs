// The test stages, in the order they run.
import { WEB_TARGET } from "../build/web-app.mjs";
import { separateDirectory, wasmTarget } from "../cargo.mjs";
import { findFirefox, findProgram } from "../find-program.mjs";
import { projectFiles } from "../project-files.mjs";
import { lintedScripts } from "./files.mjs";

/** Tests that are too slow for `make test` are in a module of this name. */
const LONG_TESTS = "long::";
const TEST_FULL = ["cargo", "test-full", "--locked", "--no-fail-fast", "--test", "*"];

const TOOL_MANIFEST = ["--manifest-path", "scripts/.wasm-tool/Cargo.toml"];
const RAFT_RS_MANIFEST = ["--manifest-path", "tests/raft-rs/Cargo.toml"];
const FILES = projectFiles();
const SCRIPT_TESTS = FILES.filter((file) => /^tests\/scripts\/.*\.test\.mjs$/.test(file));
const WORKFLOWS = FILES.filter((file) => file.startsWith(".github/workflows/"));
const WEB = wasmTarget(WEB_TARGET);
const WASI = wasmTarget("wasm32-wasip1");
/** The golden histories are short, so optimizing the engine would take longer than it saves. */
const UNOPTIMIZED = ["--config", "profile.dev.package.conclave-engine.opt-level=0"];
/** Chromium without its user interface takes a fifth less CPU time. */
const HEADLESS_SHELL = { CHROMIUM: process.env.CHROMIUM || findProgram("chromium-headless-shell") };

/** The last part that starts before the deadline must still end within the time limit of CI. */
const CHROMIUM_PARTS = 8;

/** Clippy yields to the release build, which runs beside it and delays the browser tests. */
const clippy = (/** @type {string[]} */ ...args) => [
  "nice",
  "cargo",
  "clippy",
  "--locked",
  ...args,
  "--",
  "-Dwarnings",
];
const cargoTest = (/** @type {string[]} */ ...args) => ["cargo", "test", "--locked", "--no-fail-fast", ...args];
const nodeTest = (/** @type {string[]} */ ...files) => ["node", "--test", "--test-reporter=spec", ...files];
const playwright = (/** @type {string[]} */ ...args) => ["playwright", "test", "--config=tests", ...args];
const firstMissing = (/** @type {string[]} */ ...programs) => programs.find((program) => !findProgram(program));

/** @type {import("./runner.mjs").Stage[]} */
export const STAGES = [
  {
    name: "dev-build",
    tier: "quick",
    description: "development build of the web app",
    commands: [["node", "scripts/serve.mjs", "--build-app"]],
    background: true,
  },
  {
    name: "cli",
    tier: "quick",
    description: "build of the CLI and the native tests",
    commands: [cargoTest("--no-run")],
    // The script tests use only one core.
    background: true,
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
    description: "Rust tests, with a sample of each sweep and without the long tests",
    needs: ["cli"],
    commands: [cargoTest("--", "--skip", LONG_TESTS)],
    runsTests: true,
  },
  {
    name: "journeys",
    tier: "quick",
    description: "main user journeys in Chromium, on the development build",
    needs: ["dev-build"],
    commands: [playwright("--project=app", "journeys")],
    env: { PAGE: "target/tested" },
    runsTests: true,
  },
  {
    name: "release-build",
    tier: "full",
    description: "release build of the web app",
    commands: [["node", "scripts/build/release.mjs"]],
    // Much of this build uses one core.
    background: true,
  },
  {
    name: "long-build",
    tier: "full",
    description: "optimized build of the native tests",
    commands: [[...TEST_FULL, "--no-run"]],
  },
  {
    name: "long",
    tier: "full",
    description: "optimized Rust tests, with whole sweeps, long tests and model checks",
    needs: ["long-build"],
    commands: [TEST_FULL],
    runsTests: true,
    // Each test binary ends with its slowest test on one core.
    background: true,
  },
  // Each Clippy run shares its directory and profile with a build, and so reuses that build's macros and build scripts.
  {
    name: "lints",
    tier: "full",
    description: "rustfmt, and Clippy on the CLI, the tests and the library without features",
    commands: [
      ["cargo", "fmt", "--all", "--check"],
      ["cargo", "fmt", "--check", ...TOOL_MANIFEST],
      ["cargo", "fmt", "--check", ...RAFT_RS_MANIFEST],
      clippy("--workspace", "--all-targets"),
      clippy("-p", "conclave", "--no-default-features", "--all-targets"),
    ],
  },
  {
    name: "web-lints",
    tier: "full",
    description: "Clippy on the web app",
    commands: [
      clippy("-p", "conclave", "--no-default-features", "--features", "ui", "--profile", "serve", ...WEB.args),
    ],
    env: WEB.env,
  },
  {
    name: "tool-lints",
    tier: "full",
    description: "Clippy on the build tool",
    commands: [clippy(...TOOL_MANIFEST, "--all-features")],
    env: separateDirectory("module-tool"),
  },
  {
    name: "js-lints",
    tier: "full",
    description: "Prettier, ESLint and JavaScript type checks",
    commands: [
      ["prettier", "--check", "**/*.{js,mjs,cjs,ts,css}"],
      ["eslint", "--max-warnings", "0", "."],
      ["node", "scripts/testing/typecheck.mjs"],
    ],
  },
  {
    name: "shellcheck",
    tier: "full",
    description: "ShellCheck",
    commands: [["shellcheck", "--external-sources", ...lintedScripts().shell]],
    missingTool: () => firstMissing("shellcheck"),
  },
  {
    name: "workflows",
    tier: "full",
    description: "actionlint on the GitHub workflows",
    commands: [["actionlint", ...WORKFLOWS]],
    missingTool: () => firstMissing("actionlint"),
    // Debian has no package for it. On GitHub, where the workflows run, scripts/prebuilt.sh requires it.
    optional: true,
  },
  {
    name: "raft-rs",
    tier: "full",
    description: "differential test of the raft_rs preset against raft-rs",
    commands: [cargoTest(...RAFT_RS_MANIFEST)],
    env: separateDirectory("raft-rs"),
    runsTests: true,
  },
  {
    name: "wasi",
    tier: "full",
    description: "golden histories in WebAssembly",
    commands: [cargoTest("-p", "conclave-engine", ...WASI.args, ...UNOPTIMIZED, "--test", "golden")],
    env: WASI.env,
    runsTests: true,
  },
  {
    name: "raft-rs-lints",
    tier: "full",
    description: "Clippy on the comparison with raft-rs",
    commands: [clippy(...RAFT_RS_MANIFEST, "--all-targets")],
    env: separateDirectory("raft-rs"),
  },
  {
    name: "site-journeys",
    tier: "full",
    description: "main user journeys in Chromium, on the release build",
    needs: ["release-build"],
    // Browser tests have timeouts.
    startsAlone: true,
    commands: [playwright("--project=app", "journeys")],
    env: HEADLESS_SHELL,
    runsTests: true,
  },
  {
    name: "firefox",
    tier: "full",
    description: "smoke tests in Firefox",
    needs: ["release-build"],
    commands: [["node", "tests/browser/firefox.mjs"]],
    runsTests: true,
    missingTool: () => (findFirefox() ? undefined : "Firefox"),
    // This stage and the next each drive a single page, and often wait for playback.
    background: true,
  },
  {
    name: "webkit",
    tier: "full",
    description: "smoke tests in WebKit",
    needs: ["release-build"],
    commands: [["node", "tests/browser/webkit.mjs"]],
    runsTests: true,
    missingTool: () => firstMissing("WebKitWebDriver", "Xvfb"),
  },
  {
    name: "chromium",
    tier: "full",
    description: "the other browser tests, on the release build",
    needs: ["release-build", "cli"],
    startsAlone: true,
    commands: Array.from({ length: CHROMIUM_PARTS }, (_, index) =>
      playwright(
        "--project=app",
        "--grep-invert",
        "journeys.spec",
        `--shard=${index + 1}/${CHROMIUM_PARTS}`,
        `--output=test-output/part-${index + 1}`,
      ),
    ),
    yieldsToDeadline: true,
    env: HEADLESS_SHELL,
    runsTests: true,
  },
  {
    name: "cargo-install",
    tier: "packaging",
    description: "cargo install from a Git URL and from a path",
    commands: [nodeTest("tests/install/cargo.test.mjs")],
    runsTests: true,
  },
  {
    name: "sites",
    tier: "packaging",
    description: "the example sites, built with their real generators",
    needs: ["release-build", "cli"],
    commands: [playwright("--project=packaging")],
    runsTests: true,
  },
  {
    name: "trunk",
    tier: "packaging",
    description: "main user journeys on trunk build --release and trunk serve",
    commands: [["node", "tests/packaging/trunk.mjs"]],
    runsTests: true,
  },
  {
    name: "new-user",
    tier: "packaging",
    description: "make serve and make test from an archive, without root and with unusual settings",
    commands: [nodeTest("tests/install/new_user.test.mjs")],
    runsTests: true,
  },
];

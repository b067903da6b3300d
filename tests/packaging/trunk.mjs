// Runs the main user journeys on Trunk's builds: scripts/test.sh trunk
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { findProgram } from "../../scripts/find-program.mjs";
import { ROOT } from "../../scripts/project-files.mjs";
import { withServer } from "./server.mjs";

/** Not dist/, which holds the release build for the other stages. */
const DIST = "target/trunk";
const ARGS = ["--dist", DIST, "--skip-version-check"];

function runJourneys(env) {
  const options = { stdio: "inherit", env: { ...process.env, ...env } };
  if (spawnSync("playwright", ["test", "--config=tests", "--project=app", "journeys"], options).status !== 0)
    process.exitCode = 1;
}

process.chdir(ROOT);
assert.ok(findProgram("trunk"), "Install Trunk with: scripts/install.sh packaging");

rmSync(DIST, { recursive: true, force: true });
execFileSync("trunk", ["build", "--release", ...ARGS], { stdio: "inherit" });
runJourneys({ PAGE: DIST });

rmSync(DIST, { recursive: true });
await withServer(
  (port) => ["trunk", "serve", ...ARGS, "--address", "127.0.0.1", "--port", port],
  // The release build has covered the reference, which an unoptimized build takes minutes to record.
  { env: { ...process.env, CONCLAVE_PAGES: "guide" } },
  (url) => runJourneys({ APP_URL: url }),
);

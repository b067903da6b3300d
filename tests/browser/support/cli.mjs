// Finds the CLI for tests that compare the app with it.
import { existsSync } from "node:fs";
import { delimiter, dirname } from "node:path";
import { debugCli } from "../../../scripts/cargo.mjs";

let cli;

/** The environment for a child process, with the native tests' build of conclave-cli on its PATH. */
export function envWithCli() {
  cli ??= debugCli();
  if (!existsSync(cli)) throw new Error("Build the CLI first: cargo test --no-run");
  return { ...process.env, PATH: dirname(cli) + delimiter + process.env.PATH };
}

// Compiles and runs the WebAssembly post-processor in scripts/.wasm-tool.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { cargoBuild, cargoBuildSync, separateDirectory } from "../cargo.mjs";

const ROOT = join(import.meta.dirname, "../..");
const SPLIT_MARKER = join(ROOT, "target/tool-can-split");

/** @type {string | undefined} */
let executable;

/**
 * Adds the `split` and `merge` commands, which only the release build needs. They stay on from then on, so that another
 * build can't replace the tool while the release build uses it.
 */
export function enableSplitting() {
  mkdirSync(dirname(SPLIT_MARKER), { recursive: true });
  writeFileSync(SPLIT_MARKER, "");
}

/** @returns {import("../cargo.mjs").Build} */
function toolBuild() {
  const features = existsSync(SPLIT_MARKER) ? ["--features", "split"] : [];
  return {
    args: ["--quiet", "--manifest-path", join(ROOT, "scripts/.wasm-tool/Cargo.toml"), ...features],
    env: separateDirectory("module-tool"),
    // The app's last crates compile on one core, which leaves time for the tool.
    yieldsCpu: true,
  };
}

/** @returns {Promise<string>} The tool's path. */
export async function compileTool() {
  ({ executable } = await cargoBuild("Compiling the build tool", toolBuild()));
  return executable;
}

/** @param {string[]} args See scripts/.wasm-tool/src/main.rs. */
export function runTool(...args) {
  executable ??= cargoBuildSync(toolBuild()).executable;
  execFileSync(executable, args, { stdio: ["ignore", "ignore", "inherit"] });
}

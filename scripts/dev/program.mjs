// Compiles the development build's WebAssembly module, and binds it for the browser.
import { existsSync, readFileSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { programName } from "../build/digest.mjs";
import { compileWebApp } from "../build/web-app.mjs";
import { run } from "../command.mjs";

/**
 * @typedef {object} Program
 * @property {string} name The stem of its files.
 * @property {string} folder Holds only its files.
 * @property {string} engineVersion Changes with the crates that simulate and draw, but not with the UI.
 */

/**
 * @param {string} parent Holds one folder for each program.
 * @param {Promise<string>} compiledTool The path of the tool that binds the module.
 * @returns {Promise<Program>}
 */
export async function buildProgram(parent, compiledTool) {
  const [app, tool] = await Promise.all([compileWebApp({ profile: "serve", feature: "ui" }), compiledTool]);
  const name = programName({ module: readFileSync(app.executable), tool: readFileSync(tool) });
  const folder = join(parent, name);
  if (!existsSync(folder)) {
    await run("Binding the web app", [tool, "bind", app.executable, `${folder}.new`, name]);
    renameSync(`${folder}.new`, folder);
  }
  return { name, folder, engineVersion: engineVersion(app.libraries) };
}

/**
 * @param {string} parent
 * @param {Program} current
 */
export function removeOtherPrograms(parent, current) {
  const others = readdirSync(parent).filter((entry) => entry !== current.name);
  for (const entry of others) rmSync(join(parent, entry), { recursive: true });
}

/** @param {import("../cargo.mjs").Artifacts["libraries"]} libraries */
function engineVersion(libraries) {
  const crates = [...libraries].filter(([name]) => name.startsWith("conclave_"));
  const files = [...crates.flatMap(([, files]) => files), "src/ui/app/worker_entry.rs"];
  return String(Math.max(...files.map((file) => statSync(file).mtimeMs)));
}

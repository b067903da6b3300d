// Compiles the development build's WebAssembly module, and binds it for the browser.
import { existsSync, readFileSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { programName } from "../build/digest.mjs";
import { compileWebApp } from "../build/web-app.mjs";
import { run } from "../command.mjs";
import { linkFiles } from "./replace-site.mjs";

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
    rmSync(`${folder}.new`, { recursive: true, force: true });
    const bound = findInOtherSite(folder);
    if (bound) linkFiles(bound, `${folder}.new`);
    else await run("Binding the web app", [tool, "bind", app.executable, `${folder}.new`, name]);
    renameSync(`${folder}.new`, folder);
  }
  return { name, folder, engineVersion: engineVersion(app.libraries) };
}

/**
 * Binding is slow, and `make test` usually needs the same program as `make serve`. A program's name is a hash of its inputs.
 *
 * @param {string} folder Where one site keeps the program.
 * @returns {string | undefined} The same program's folder in a neighboring site.
 */
export function findInOtherSite(folder) {
  const root = dirname(dirname(folder));
  const neighbors = existsSync(root) ? readdirSync(root) : [];
  return neighbors.map((neighbor) => join(root, neighbor, basename(folder))).find(existsSync);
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

// Finds installed programs without running them, so that a broken program is never mistaken for a missing one.
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";

const CHROMIUM_COMMANDS = [
  "chromium",
  "chromium-browser",
  "google-chrome-stable",
  "google-chrome",
  "microsoft-edge-stable",
  "microsoft-edge",
  "/opt/google/chrome/chrome",
  "/opt/microsoft/msedge/msedge",
  "/snap/bin/chromium",
];
const CHROMIUM_MAC_APPS = ["Google Chrome", "Chromium", "Microsoft Edge"];

/** @param {string} path */
function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * @param {string} name A path, or a command to look up in PATH.
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {string | undefined}
 */
export function findProgram(name, env = process.env) {
  const folders = name.includes("/") ? ["."] : (env.PATH ?? "").split(delimiter);
  return folders.map((folder) => resolve(folder, name)).find(isExecutable);
}

/**
 * @param {string} variable The environment variable with which the user can choose the browser.
 * @param {string[]} macPrograms Relative to an Applications folder.
 * @param {string[]} commands
 * @param {NodeJS.ProcessEnv} env
 * @returns {string | undefined}
 */
function findBrowser(variable, macPrograms, commands, env) {
  const choice = env[variable];
  if (choice) {
    const chosen = findProgram(choice, env);
    if (!chosen) throw new Error(`${variable} is set to "${choice}", which is not an executable file.`);
    return chosen;
  }
  const folders = [join(env.HOME ?? "/", "Applications"), "/Applications"];
  const applications = folders.flatMap((folder) => macPrograms.map((program) => join(folder, program)));
  return [...applications, ...commands].map((name) => findProgram(name, env)).find(Boolean);
}

/**
 * Finds Chrome, Chromium or Edge.
 *
 * @param {NodeJS.ProcessEnv} [env]
 */
export function findChromium(env = process.env) {
  const macPrograms = CHROMIUM_MAC_APPS.map((name) => `${name}.app/Contents/MacOS/${name}`);
  return findBrowser("CHROMIUM", macPrograms, CHROMIUM_COMMANDS, env);
}

/** @param {NodeJS.ProcessEnv} [env] */
export function findFirefox(env = process.env) {
  return findBrowser("FIREFOX", ["Firefox.app/Contents/MacOS/firefox"], ["firefox-esr", "firefox"], env);
}

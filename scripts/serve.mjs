// Builds the development site, serves it, and rebuilds what each edit affects: make serve
// `--build` builds the whole site and exits. `--build-app` builds it for the tests, without static pages or search.
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { DevSite } from "./dev/dev-site.mjs";
import { watchSources } from "./dev/watcher.mjs";
import { checkPort, listen } from "./static_server.mjs";

/** The tests get their own folder, so that they leave a running server's site alone. */
const SITE = process.argv.includes("--build-app") ? "target/tested" : "target/served";

process.chdir(join(import.meta.dirname, ".."));
// Exiting stops the running build commands, which the default handler would leave behind.
process.once("SIGTERM", () => process.exit(128 + constants.signals.SIGTERM));
const site = new DevSite(SITE);
const buildsOnce = process.argv.includes("--build") || process.argv.includes("--build-app");
/** @type {string[]} */
const earlyEdits = [];
let onEdit = (/** @type {string} */ path) => {
  earlyEdits.push(path);
};
if (!buildsOnce) {
  checkPort(process.env.PORT);
  await watchSources((path) => onEdit(path));
}

try {
  if (!existsSync(SITE)) console.log("\n> Building the web app. The first build takes a few minutes.");
  await site.buildApp();
  if (process.argv.includes("--build")) await site.buildPages();
} catch (error) {
  console.error(`\n${error instanceof Error ? error.message : error} See the output above.`);
  process.exit(1);
}

if (!buildsOnce) {
  await listen(SITE, process.env.PORT, { isIncomplete: () => site.isWritingPages });
  site.refreshPages();
  onEdit = (path) => site.update(path);
  for (const path of earlyEdits) site.update(path);
}

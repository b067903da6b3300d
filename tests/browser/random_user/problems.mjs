// What the random user counts as a failure.
import { readdirSync } from "node:fs";
import { readRepoFile, repoPath } from "../support/repo.mjs";

/** Leaving a document cancels its downloads. A missing file still counts, because the browser logs its status. */
const CANCELED_DOWNLOAD = /Failed to fetch|compilation aborted|the (text catalogs|styles) could not be loaded/;

const MESSAGE_IDS = readMessageIds();

/** The IDs in the English catalogs, except those that the messages also use as words. */
function readMessageIds() {
  const files = readdirSync(repoPath("locales/en")).filter((name) => name.endsWith(".ftl"));
  const source = files.map((name) => readRepoFile(`locales/en/${name}`)).join("\n");
  const shown = source.replace(/^#.*|^\S+ =|\{[^}\n]*\}/gm, "") + readRepoFile("assets/logs/example.log");
  const words = new Set(shown.match(/[\w-]+/g));
  return new Set(source.match(/^[a-z]\w*(-\w+)+(?= =)/gm).filter((id) => !words.has(id)));
}

/** Calls `report` for each console error and uncaught exception, and if the tab crashes. */
export function watchErrors(page, report) {
  page.on("crash", () => report("The tab crashed."));
  page.on("pageerror", (error) => report(`Page error: ${error.message}`));
  page.on("console", (message) => {
    if (message.type() !== "error" || CANCELED_DOWNLOAD.test(message.text())) return;
    const { url } = message.location();
    // The browser looks for this icon when it shows a file that is not HTML.
    if (!url.endsWith("/favicon.ico")) report(`Console error: ${message.text()} ${url}`);
  });
}

/** Takes a result of `readScreen`. The guide and the reference may quote message IDs. */
export function screenProblems({ isApp, hasCrashScreen, hyphenatedWords }) {
  if (hasCrashScreen) return ["The crash screen is showing."];
  const ids = hyphenatedWords.split(" ").filter((word) => isApp && MESSAGE_IDS.has(word));
  return ids.map((id) => `Raw message ID: ${id}`);
}

// Lists the files that the linters check.
import { readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { ROOT, projectFiles } from "../project-files.mjs";

/** Scripts that the linters skip. */
export const EXEMPT = readFileSync(join(import.meta.dirname, "lint-exempt.txt"), "utf8")
  .split("\n")
  .filter((line) => line && !line.startsWith("#"));

/** The folders of custom algorithms. They are written as a user would write them, without exports or type annotations. */
export const ALGORITHM_FOLDERS = [
  "crates/custom/samples/",
  "crates/custom/tests/",
  "docs/examples/custom/",
  "tests/compat/fixtures/",
];

/** The JavaScript and shell scripts that aren't exempt. Shell scripts without an extension are recognized by their shebang. */
export function lintedScripts(root = ROOT) {
  const files = projectFiles(root).filter((file) => !EXEMPT.includes(file));
  const hasShellShebang = (/** @type {string} */ file) =>
    /^#!.*\b(ba)?sh\b/.test(readFileSync(join(root, file), "utf8"));
  return {
    javascript: files.filter((file) => /\.[cm]?js$/.test(file)),
    shell: files.filter((file) => file.endsWith(".sh") || (!extname(file) && hasShellShebang(file))),
  };
}

// Bundles src/js/boot into boot.js, which starts the app.
import { join } from "node:path";
import { buildSync } from "esbuild";

/** @param {string} file Its `{{id}}` placeholders are still to be filled in. */
export function writeBootScript(file) {
  const entryPoints = [join(import.meta.dirname, "../../src/js/boot/index.js")];
  buildSync({ entryPoints, outfile: file, bundle: true, format: "iife", target: "es2022", minify: true });
}

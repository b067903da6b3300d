// Bundles src/js/embed into embed.js, which defines the <leader-election> element.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync, transformSync } from "esbuild";

const SOURCE = join(import.meta.dirname, "../../src/js/embed");

/**
 * The result works both as a classic script and as a module. Its `{{id}}` placeholders are still to be filled in.
 *
 * @param {string} file
 * @param {string[]} translations The tags of the site's languages other than English.
 */
export function writeElement(file, translations) {
  buildSync({
    entryPoints: [join(SOURCE, "index.js")],
    outfile: file,
    bundle: true,
    format: "iife",
    target: "es2022",
    minify: true,
    define: {
      CONCLAVE_CSS: cssLiteral("box.css"),
      CONCLAVE_FIGURE_CSS: cssLiteral("recorded/figure.css"),
      CONCLAVE_TRANSLATIONS: JSON.stringify(translations),
    },
    // There is nothing to define during server-side rendering.
    banner: { js: 'if(typeof customElements!=="undefined"){' },
    footer: { js: "}" },
  });
}

/** @param {string} file */
function cssLiteral(file) {
  const { code } = transformSync(readFileSync(join(SOURCE, file), "utf8"), { loader: "css", minify: true });
  return JSON.stringify(code.trim());
}

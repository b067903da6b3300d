// Publishes the gallery of figures: each scenario file for authors to copy, and one index for the Share dialog.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as yaml from "js-yaml";

const FIGURES = join(import.meta.dirname, "../../assets/figures");

/**
 * Writes `figures/` for one language. A figure without a translation stays in English.
 *
 * @param {string} folder The language's folder of the site.
 * @param {string} translations The language's folder in locales/.
 */
export function writeGallery(folder, translations) {
  mkdirSync(join(folder, "figures"), { recursive: true });
  /** @type {string[]} */
  const ids = JSON.parse(readFileSync(join(FIGURES, "index.json"), "utf8"));
  const entries = ids.map((id) => {
    const translated = join(translations, "content/figures", `${id}.yaml`);
    const file = existsSync(translated) ? translated : join(FIGURES, `${id}.yaml`);
    const text = readFileSync(file, "utf8");
    writeFileSync(join(folder, "figures", `${id}.yaml`), text);
    const { title, about } = /** @type {{ title: string, about: string }} */ (yaml.load(text));
    return [title, about, text];
  });
  writeFileSync(join(folder, "figures/index.json"), JSON.stringify(entries));
}

// Runs `tsc --checkJs` on all JavaScript except tests, custom algorithms and exempt scripts.
// tsc also reports errors in the exempt scripts that a checked file imports, so those are left out.
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../project-files.mjs";
import { ALGORITHM_FOLDERS, EXEMPT, lintedScripts } from "./files.mjs";

const files = lintedScripts()
  .javascript.filter((file) => !["tests/", ...ALGORITHM_FOLDERS].some((folder) => file.startsWith(folder)))
  .map((file) => join(ROOT, file));
const config = join(ROOT, "target/tsconfig.json");
mkdirSync(join(ROOT, "target"), { recursive: true });
writeFileSync(config, JSON.stringify({ extends: "../scripts/tsconfig.json", files, include: [] }));

const tsc = spawnSync("tsc", ["--pretty", "false", "--project", config], { cwd: ROOT, encoding: "utf8" });
if (tsc.error || (tsc.status !== 0 && !tsc.stdout)) throw tsc.error ?? new Error(`tsc failed: ${tsc.stderr}`);
// The further lines of an error are indented.
const errors = tsc.stdout.split(/\n(?=\S)/).filter((error) => error && !EXEMPT.includes(error.split("(")[0]));
for (const error of errors) console.log(error);
console.log(`Type-checked ${files.length} files. Errors: ${errors.length}.`);
process.exitCode = errors.length > 0 ? 1 : 0;

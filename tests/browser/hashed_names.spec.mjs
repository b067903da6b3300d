// Browsers may cache a file with a hash in its name forever, so the hash must cover the bytes that are served.
import { readFileSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { PROGRAM_PLACEHOLDER, digest, digestFiles } from "../../scripts/build/digest.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

const HASH = /[0-9a-f]{16}/;

function digestFolder(folder) {
  return digestFiles(Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))])));
}

function digestProgram() {
  const program = readFileSync(join(BUILD, "index.html"), "utf8").match(/conclave-[0-9a-f]+/)[0];
  const names = readdirSync(BUILD).filter((name) => name.startsWith(program));
  const files = Object.fromEntries(names.map((name) => [name.slice(program.length), readFileSync(join(BUILD, name))]));
  return digestFiles({ ...files, ".js": String(files[".js"]).replaceAll(program, PROGRAM_PLACEHOLDER) });
}

test("every hash in a name matches the final content", () => {
  const paths = readdirSync(BUILD, { recursive: true }).filter((path) => HASH.test(basename(path)));
  expect(paths.length).toBeGreaterThan(20);
  const programHash = digestProgram();
  const hashOf = (path) => (statSync(path).isDirectory() ? digestFolder(path) : digest(readFileSync(path)));
  const isStale = (path) => !path.includes(path.startsWith("conclave-") ? programHash : hashOf(join(BUILD, path)));
  expect(paths.filter(isStale)).toEqual([]);
});

// The table of chunks, and how the release build applies it.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { CHUNKS } from "../../scripts/build/chunk-table.mjs";
import { fileOf } from "../../scripts/build/packs.mjs";
import { bundleStyles } from "../../scripts/build/styles.mjs";
import { projectFiles } from "../../scripts/project-files.mjs";

test("the table has one row for each chunk in the source", () => {
  const matches = (file, pattern) => readFileSync(file, "utf8").match(pattern) ?? [];
  const sources = projectFiles().filter((file) => file.startsWith("src/ui/"));
  const declared = sources.flatMap((file) => matches(file, /(?<=chunk! \{ )\w+(?=:)/g));
  const protocols = matches("crates/engine/src/scenarios/algorithm_registry.rs", /\w+(?= \d+ \w+::\w+;)/g);
  const expected = new Set(["startup", ...declared, ...protocols.slice(1)]);
  assert.deepEqual(CHUNKS.map(({ name }) => name).sort(), [...expected].sort());
});

test("every catalog and style sheet in the table exists", () => {
  const files = CHUNKS.flatMap(({ catalogs, styles }) => [
    ...catalogs.map((name) => `locales/en/${name}.ftl`),
    ...styles.map((name) => `style/${name}.css`),
  ]);
  assert.deepEqual(
    files.filter((file) => !existsSync(file)),
    [],
  );
});

test("shared code goes to the pack of its first user, and large pieces get their own file", () => {
  assert.equal(fileOf({ id: "split_logs", users: ["logs"], bytes: 900_000 }), "logs");
  assert.equal(fileOf({ id: "chunk_6", users: ["logs", "lease"], bytes: 3_000 }), "shared-protocols-lease");
  assert.equal(fileOf({ id: "chunk_7", users: ["zab", "lease"], bytes: 3_000 }), "shared-protocols");
  assert.equal(fileOf({ id: "chunk_7", users: ["zab", "lease"], bytes: 9_000 }), "shared-protocols-lease-zab");
  assert.equal(fileOf({ id: "chunk_7", users: ["boxes", "lease"], bytes: 90_000 }), "shared-protocols-7");
  assert.equal(fileOf({ id: "chunk_8", users: ["controls", "embed"], bytes: 90_000 }), "shared-base");
  assert.equal(fileOf({ id: "chunk_9", users: ["controls", "logs"], bytes: 90_000 }), "shared-base-app");
  assert.equal(fileOf({ id: "chunk_9", users: ["controls", "figure"], bytes: 900 }), "shared-base-optional");
  assert.throws(() => fileOf({ id: "split_new", users: ["new"], bytes: 1 }), /"new" has no row/);
});

test("only neighboring style sheets are bundled, so the cascade keeps its order", () => {
  const bundles = bundleStyles(["tokens", "base", "menus", "sheets", "frame"].map((name) => `style/${name}.css`));
  assert.deepEqual(
    bundles.map(({ sheets }) => sheets),
    [["tokens", "base"], ["menus", "sheets"], ["frame"]],
  );
});

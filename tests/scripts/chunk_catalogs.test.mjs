// The release build's check that every chunk loads the catalogs that it uses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unloadedCatalogs } from "../../scripts/build/chunk-catalogs.mjs";

const check = (bytes) => unloadedCatalogs([{ users: ["startup"], module: Buffer.from(bytes, "latin1") }]);

test("a prefix of computed ids needs its catalog", () => {
  for (const next of ["", "\0\0\0", "other"]) {
    assert.deepEqual(check(`glossary-${next}`), ["startup does not load glossary.ftl, but uses glossary-"]);
  }
});

test("a word followed by an address is not a prefix", () => {
  assert.deepEqual(check("glossary\x2d\x62\x1e\x00"), []);
});

// A hashed name changes whenever the content does. tests/browser/hashed_names.spec.mjs checks the release build.
import assert from "node:assert/strict";
import { test } from "node:test";
import { digestFiles } from "../../scripts/build/digest.mjs";

test("the hash covers each file's name and content, and where one file ends", () => {
  const versions = [
    { a: "xy", b: "z" },
    { a: "x", b: "yz" },
    { a: "xy", b: "Z" },
    { a: "xy", c: "z" },
    { a: "xy", b: "z", c: "" },
  ];
  assert.equal(new Set(versions.map(digestFiles)).size, versions.length);
});

test("the hash doesn't depend on the order of the files", () => {
  assert.equal(digestFiles({ a: "x", b: "y" }), digestFiles({ b: Buffer.from("y"), a: "x" }));
});

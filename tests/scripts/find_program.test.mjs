import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { findChromium, findProgram } from "../../scripts/find-program.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

const BROKEN_PROGRAM = "#!/bin/sh\nexit 1\n";

for (const name of ["Google Chrome", "Chromium", "Microsoft Edge"]) {
  test(`finds ${name} in a Mac's Applications folder`, (t) => {
    const program = `Applications/${name}.app/Contents/MacOS/${name}`;
    const HOME = temporaryFolder(t, { [program]: BROKEN_PROGRAM });
    assert.equal(findChromium({ HOME }), join(HOME, program));
  });
}

test("a broken program counts as installed, but a folder or a plain file doesn't", (t) => {
  const root = temporaryFolder(t, { "a/tool/file": "", "b/tool": "", "c/tool": BROKEN_PROGRAM });
  assert.equal(findProgram("tool", { PATH: `${root}/a:${root}/b` }), undefined);
  assert.equal(findProgram("tool", { PATH: `${root}/a:${root}/b:${root}/c` }), `${root}/c/tool`);
});

test("CHROMIUM chooses the browser, and a wrong value is an error", (t) => {
  const PATH = temporaryFolder(t, { chromium: BROKEN_PROGRAM, other: BROKEN_PROGRAM });
  assert.equal(findChromium({ PATH, CHROMIUM: "other" }), `${PATH}/other`);
  assert.equal(findChromium({ CHROMIUM: `${PATH}/other` }), `${PATH}/other`);
  assert.throws(() => findChromium({ PATH, CHROMIUM: "missing" }), /CHROMIUM is set to "missing"/);
});

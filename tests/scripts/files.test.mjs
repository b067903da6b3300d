import assert from "node:assert/strict";
import { test } from "node:test";
import { lintedScripts } from "../../scripts/testing/files.mjs";
import { temporaryFolder } from "./temporary_folder.mjs";

test("scripts are found without Git, unless they are exempt, ignored or in a build directory", (t) => {
  const root = temporaryFolder(t, {
    ".gitignore": "/target/\n",
    "assets/rescue.js": "",
    "assets/new.js": "",
    "bin/deploy": "#!/usr/bin/env bash\n",
    "custom-target/CACHEDIR.TAG": "",
    "custom-target/generated.js": "",
    Makefile: "all:\n",
    "scripts/check.sh": "",
    "scripts/new.sh": "",
    "scripts/target/new.mjs": "",
    "target/generated.js": "",
  });
  assert.deepEqual(lintedScripts(root), {
    javascript: ["assets/new.js", "scripts/target/new.mjs"],
    shell: ["bin/deploy", "scripts/new.sh"],
  });
});

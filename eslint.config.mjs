import js from "@eslint/js";
import globals from "globals";
import { ALGORITHM_FOLDERS, EXEMPT } from "./scripts/testing/files.mjs";

export default [
  { ignores: ["dist/", "target/", "test-output/", ...EXEMPT] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
  { ignores: ["assets/**", "src/js/**"], languageOptions: { globals: globals.nodeBuiltin } },
  // These run in QuickJS. A sample's handlers are called by the simulator, and some samples have deliberate mistakes.
  { files: ["crates/custom/**"], languageOptions: { sourceType: "script" } },
  { files: ALGORITHM_FOLDERS.map((folder) => `${folder}**`), rules: { "no-unused-vars": "off" } },
  // Browser tests contain callbacks that run in the page.
  { files: ["assets/**", "src/js/**", "examples/**", "tests/browser/**", "tests/packaging/**"], languageOptions: { globals: globals.browser } },
];

// QuickJS's WebAssembly module with a fuel counter (scripts/.wasm-tool/src/meter.rs).
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runTool } from "../build/module-tool.mjs";

const ORIGINAL = fileURLToPath(import.meta.resolve("@jitl/quickjs-ng-wasmfile-release-sync/wasm"));

/** @returns {Buffer} */
export function meteredQuickJs() {
  const folder = mkdtempSync(join(tmpdir(), "quickjs-"));
  try {
    runTool("meter", ORIGINAL, join(folder, "metered.wasm"));
    return readFileSync(join(folder, "metered.wasm"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

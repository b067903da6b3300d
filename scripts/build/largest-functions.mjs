// Lists the first load's largest functions by crate, after `make build`: node scripts/build/largest-functions.mjs
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { compileTool } from "./module-tool.mjs";

/** The main module before Binaryen, which removes the names. */
const MODULE = join(import.meta.dirname, "../../target/split/main_bg.wasm");

execFileSync(await compileTool(), ["sizes", MODULE], { stdio: "inherit" });

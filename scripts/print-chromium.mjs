// Prints the path of the browser that the tests will use, or nothing if none is installed.
import { findChromium } from "./find-program.mjs";

try {
  console.log(findChromium() ?? "");
} catch (error) {
  console.error(`\n${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}

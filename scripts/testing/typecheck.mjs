// Runs the equivalent of `tsc --checkJs` on all JavaScript except tests, custom algorithms and exempt scripts.
// It uses the compiler API because tsc would also report errors in the exempt scripts that a checked file imports.
import { join } from "node:path";
import ts from "typescript";
import { ROOT } from "../project-files.mjs";
import { ALGORITHM_FOLDERS, lintedScripts } from "./files.mjs";

const files = lintedScripts()
  .javascript.filter((file) => !["tests/", ...ALGORITHM_FOLDERS].some((folder) => file.startsWith(folder)))
  .map((file) => join(ROOT, file));
const { config } = ts.readConfigFile(join(ROOT, "scripts/tsconfig.json"), ts.sys.readFile);
const { options, errors } = ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT);
const program = ts.createProgram(files, options);

const diagnostics = ts.sortAndDeduplicateDiagnostics([
  ...errors,
  ...files.flatMap((file) => ts.getPreEmitDiagnostics(program, program.getSourceFile(file))),
]);
process.stdout.write(ts.formatDiagnostics(diagnostics, ts.createCompilerHost(options)));
console.log(`Type-checked ${files.length} files. Errors: ${diagnostics.length}.`);
process.exitCode = diagnostics.length > 0 ? 1 : 0;

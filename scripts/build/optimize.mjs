// Shrinks WebAssembly modules with Binaryen.
import binaryen from "binaryen";

const { Features } = binaryen;
/** The features that rustc uses by default. */
const FEATURES =
  Features.BulkMemory |
  Features.BulkMemoryOpt |
  Features.CallIndirectOverlong |
  Features.Multivalue |
  Features.MutableGlobals |
  Features.NontrappingFPToInt |
  Features.ReferenceTypes |
  Features.SignExt;

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
// The lowest addresses are the far end of the stack, so constants can be folded into load and store offsets.
binaryen.setLowMemoryUnused(true);
// Large functions compress better if they are not inlined.
binaryen.setOneCallerInlineMaxSize(30);
// These passes remove repetition that gzip encodes in fewer bytes.
for (const pass of ["memory-packing", "merge-similar-functions", "local-cse"]) binaryen.addPassToSkip(pass);

/**
 * @param {Uint8Array} bytes
 * @param {(module: binaryen.Module) => void} [edit] Runs before the optimizer.
 * @returns {Uint8Array}
 */
export function optimize(bytes, edit) {
  const module = binaryen.readBinary(bytes);
  module.setFeatures(FEATURES);
  edit?.(module);
  module.optimize();
  // Puts the instances of a generic function next to each other, where they compress well.
  module.runPasses(["reorder-functions-by-name"]);
  const optimized = module.emitBinary();
  module.dispose();
  return optimized;
}

/**
 * Rebuilds each function's control flow. This triples the time to optimize, so only the first load is worth it.
 *
 * @param {binaryen.Module} module
 */
export function restructure(module) {
  module.optimize();
  module.runPasses(["flatten", "rereloop"]);
  module.optimize();
}

/**
 * @param {binaryen.Module} module
 * @param {(space: string, name: string) => string} rename Returns the new name of a function import.
 */
export function renameImports(module, rename) {
  const count = module.getNumFunctions();
  const functions = Array.from({ length: count }, (_, i) => binaryen.getFunctionInfo(module.getFunctionByIndex(i)));
  for (const { name, module: space, base, params, results } of functions) {
    if (!space || !base) continue;
    module.removeFunction(name);
    module.addFunctionImport(name, space, rename(space, base), params, results);
  }
}

/**
 * @param {binaryen.Module} module
 * @param {(name: string) => boolean} isUnused
 */
export function removeExports(module, isUnused) {
  const count = module.getNumExports();
  const names = Array.from({ length: count }, (_, i) => binaryen.getExportInfo(module.getExportByIndex(i)).name);
  for (const name of names.filter(isUnused)) module.removeExport(name);
}

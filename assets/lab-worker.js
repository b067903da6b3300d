// Works off the page's main thread, on the same module as the page: the page sends the address of its script and its compiled
// module once, then portions of an experiment, rounds of a search, or logs to read.
let opened = null;

async function open({ script, module }) {
  const exports = await import(script);
  await exports.default({ module_or_path: module });
  return exports.work;
}

addEventListener("message", async ({ data }) => {
  try {
    if (data.script) {
      opened = open(data);
      await opened;
      postMessage({ ready: true });
      return;
    }
    // Work may be asked for before the module stands.
    const work = await opened;
    const began = performance.now();
    const done = await work(data, (part) => postMessage({ part }));
    if (typeof done === "string") postMessage({ text: done });
    else postMessage({ job: data.job, readings: done, took: performance.now() - began }, [done.buffer]);
  } catch (error) {
    if (data.script || error?.name === "ChunkLoadError") postMessage({ loadFailed: true });
    else postMessage({ job: data.job ?? -1, error: String(error?.message ?? error) });
  }
});

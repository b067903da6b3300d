// What a page keeps alive: workers, DOM nodes and event listeners.
import { waitInPage } from "./app.mjs";
import { expect } from "./test.mjs";

/** A retrying assertion on the number of workers: `await expectWorkers(page).toBe(0)`. */
export const expectWorkers = (page) => expect.poll(() => page.workers().length, { message: "running workers" });

/** Counts the DOM nodes and listeners that survive garbage collection, whether or not they are in the document. */
export async function retainedObjects(page) {
  const devtools = await page.context().newCDPSession(page);
  // Finalizers free Rust closures after a collection, and only the next one frees what those closures held.
  for (let round = 0; round < 3; round += 1) {
    await waitInPage(page);
    await devtools.send("HeapProfiler.collectGarbage");
  }
  const { nodes, jsEventListeners } = await devtools.send("Memory.getDOMCounters");
  await devtools.detach();
  return { nodes, listeners: jsEventListeners };
}

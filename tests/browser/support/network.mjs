// Slow and failing downloads, for a page and its workers.
import { expect } from "./test.mjs";

/** Every worker imports this script before it does any work. */
export const MODULE_SCRIPT = /conclave-[0-9a-f]+\.js$/;

/** Holds every download that matches `pattern` until `release` is called. */
export async function holdDownloads(page, pattern) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  let count = 0;
  await page.context().route(pattern, async (route) => {
    count += 1;
    await released;
    await route.fallback();
  });
  const requested = () => expect.poll(() => count, { message: `requests for ${pattern}` }).toBeGreaterThan(0);
  return { requested, release };
}

/** Acts like a site that has been replaced: files with a hash in their path are gone until the page reloads. */
export function redeploy(page) {
  let isStale = true;
  return page.context().route("**/*", (route) => {
    const request = route.request();
    if (request.isNavigationRequest() && request.frame() === page.mainFrame()) isStale = false;
    const isGone = isStale && /[0-9a-f]{16}/.test(request.url());
    return isGone ? route.fulfill({ status: 404, body: "File not found." }) : route.fallback();
  });
}

// Figures change their height when they start, after the browser has already scrolled to a link's target.

/** Any of these may mean that the reader has moved on. */
const READER_EVENTS = ["wheel", "pointerdown", "keydown", "beforeprint"];

/** Keeps the link's target at the top of the window until the reader acts. */
export function holdLinkTarget() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  // After a reload or Back, the browser restores the reader's own position.
  let isHeld = navigation?.type === "navigate";
  for (const type of READER_EVENTS) addEventListener(type, () => (isHeld = false), { capture: true, passive: true });
  addEventListener("hashchange", () => (isHeld = true));
  const returnToTarget = () => isHeld && document.querySelector(":target")?.scrollIntoView();
  // A figure that ends up as tall as before still moves the page, because it measures itself at another height.
  addEventListener("ready", returnToTarget, { capture: true });
  new ResizeObserver(returnToTarget).observe(document.documentElement);
}

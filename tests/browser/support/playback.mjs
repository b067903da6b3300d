// Plays a run without waiting for it in real time.

/** Runs in the page. Returns a function that restores the browser's own frames. */
function speedUpFrameLoop() {
  // The app would clamp a frame of more than 100 ms.
  const FRAME_MS = 50;
  const original = window.requestAnimationFrame;
  let current;
  const runFrame = (callback, time) => {
    current = { callback, time };
    callback(time);
    current = undefined;
  };
  // Only a frame loop requests the callback that is running. Other callbacks still wait for a paint.
  window.requestAnimationFrame = (callback) =>
    callback === current?.callback
      ? setTimeout(runFrame, 0, callback, current.time + FRAME_MS)
      : original((time) => runFrame(callback, time));
  return () => void (window.requestAnimationFrame = original);
}

/**
 * Runs the app's frames back to back until `assertion` passes. The app sees 20 frames per second, so its speed, pacing
 * and automatic pauses work as usual. Playback can overshoot by several seconds, so assert a state that lasts.
 * `target` is a page, or a locator in an embed.
 */
export async function playUntil(target, assertion) {
  const restore = await target.evaluateHandle(speedUpFrameLoop);
  await assertion();
  await restore.evaluate((restore) => restore());
}

// Plays the recorded start of the default run while the simulator downloads, and then hands over to it.
//
// The opening covers the window. The simulator reads its time and its picture's size (src/ui/pages/play/opening.rs),
// builds the same page behind it, and removes the loading status. The opening then passes on what was pressed, and goes.
import { currentRoute } from "../downloads.js";
import { hasFailed, loading, showProgress } from "../loading.js";
import { RecordedPage } from "./page.js";
import { RecordedPicture } from "./picture.js";
import { EarlyPresses } from "./presses.js";
import { fetchPage, hasOpening, isStill } from "./recording.js";

/** As in the simulator, a stalled frame doesn't make the run jump ahead. */
const MAX_FRAME_MS = 100;
/** The longest wait for the simulator's timeline. */
const MAX_CANVAS_FRAMES = 30;

const nextFrame = () => /** @type {Promise<number>} */ (new Promise(requestAnimationFrame));

/** @returns {Promise<boolean>} Resolves once the opening is on screen, or else to false. */
export async function playOpening() {
  if (!hasOpening() || resumesEarlierVisit()) return false;
  const root = Object.assign(document.createElement("div"), { id: "opening", className: "waiting" });
  loading.hidden = true;
  /** @type {KeyboardEvent[]} */
  const keys = [];
  const keepKey = (/** @type {KeyboardEvent} */ key) => keys.push(key);
  addEventListener("keydown", keepKey);
  try {
    const page = new RecordedPage(root, await fetchPage());
    loading.before(root);
    const picture = new RecordedPicture(root);
    await picture.load();
    if (loading.isConnected && currentRoute() === "default") {
      play(root, page, picture, keys);
      return true;
    }
  } catch (error) {
    console.warn("The opening could not be shown.", error);
  } finally {
    removeEventListener("keydown", keepKey);
  }
  root.remove();
  return false;
}

/** Whether the simulator will open panels or replay actions that the recording doesn't have. */
function resumesEarlierVisit() {
  try {
    const kept = ["conclave.first", "conclave.presenting"].map((key) => sessionStorage.getItem(key));
    return [localStorage.getItem("conclave.panels"), ...kept].some(Boolean);
  } catch {
    return false;
  }
}

/**
 * @param {HTMLElement} root
 * @param {RecordedPage} page
 * @param {RecordedPicture} picture
 * @param {KeyboardEvent[]} keys What was typed while the page was blank.
 */
async function play(root, page, picture, keys) {
  const presses = new EarlyPresses(root, page, (isWaiting) => {
    if (isWaiting) showProgress("{{page-press-received}}");
    else if (!hasFailed()) loading.hidden = true;
  });
  root.className = "";
  loading.role = "region";
  presses.addKeys(keys);
  let position = 0;
  /** @type {number | undefined} */
  let previousTime;
  const playFrame = async () => {
    page.draw(position);
    picture.draw(position);
    const wasLoading = loading.isConnected;
    const time = await nextFrame();
    // The simulator's clock starts with the first frame after it has taken over.
    const isPaused =
      isStill || (hasFailed() ? presses.pausesRun : presses.holdsRun) || wasLoading !== loading.isConnected;
    if (!isPaused) position += Math.min(time - (previousTime ?? time), MAX_FRAME_MS);
    previousTime = time;
  };
  while (loading.isConnected && currentRoute() === "default") {
    if (position > picture.duration && loading.hidden) showProgress("{{page-loading}}");
    if (hasFailed()) page.disableControls();
    await playFrame();
  }
  if (loading.isConnected) {
    root.remove();
    loading.role = "main";
    return showProgress("{{page-loading}}");
  }
  await handOver(root, presses, playFrame);
}

/**
 * @param {HTMLElement} root
 * @param {EarlyPresses} presses
 * @param {() => Promise<void>} playFrame Keeps the opening in step with the simulator behind it.
 */
async function handOver(root, presses, playFrame) {
  const app = /** @type {HTMLElement} */ (document.querySelector("body > .held"));
  presses.pauseIn(app);
  // The timeline's canvas gets its width with its first image, which reaches the screen a little later.
  for (let frame = 0; frame < MAX_CANVAS_FRAMES && app.querySelector("canvas:not([width])"); frame++) await playFrame();
  await playFrame();
  // The simulator's nodes and labels are new, but must not be seen to appear.
  for (const animation of app.getAnimations({ subtree: true })) animation.finish();
  // A press that has begun must also end in the opening.
  root.className = "waiting";
  while (presses.isInProgress) await nextFrame();
  await presses.replayIn(app);
}

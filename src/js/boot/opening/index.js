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

const nextFrame = () => /** @type {Promise<number>} */ (new Promise(requestAnimationFrame));

/** @returns {Promise<boolean>} Resolves once the opening is on screen, or else to false. */
export async function playOpening() {
  if (!hasOpening() || resumesEarlierVisit()) return false;
  const root = Object.assign(document.createElement("div"), { id: "opening", className: "waiting" });
  loading.hidden = true;
  try {
    const page = new RecordedPage(root, await fetchPage());
    loading.before(root);
    const picture = new RecordedPicture(root);
    await picture.load();
    if (loading.isConnected && currentRoute() === "default") {
      play(root, page, picture);
      return true;
    }
  } catch (error) {
    console.warn("The opening could not be shown.", error);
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
 */
async function play(root, page, picture) {
  let isHeld = isStill;
  const presses = new EarlyPresses(root, (holdsRun) => {
    if (hasFailed()) return;
    isHeld ||= holdsRun;
    showProgress("{{page-press-received}}");
  });
  root.className = "";
  loading.role = "region";
  let position = 0;
  let previousTime;
  while (loading.isConnected) {
    if (currentRoute() !== "default") {
      root.remove();
      loading.role = "main";
      return showProgress("{{page-loading}}");
    }
    page.draw(position);
    picture.draw(position);
    const time = await nextFrame();
    if (!isHeld) position += Math.min(time - (previousTime ?? time), MAX_FRAME_MS);
    previousTime = time;
  }
  await handOver(root, presses);
}

/**
 * @param {HTMLElement} root
 * @param {EarlyPresses} presses
 */
async function handOver(root, presses) {
  // The simulator's timeline is painted one frame after its page.
  await nextFrame();
  // Its nodes and labels are new, but must not be seen to appear.
  const app = /** @type {HTMLElement} */ (document.querySelector("body > .held"));
  for (const animation of app.getAnimations({ subtree: true })) animation.finish();
  // A press that has begun must also end in the opening.
  root.className = "waiting";
  while (presses.isInProgress) await nextFrame();
  await presses.replayIn(app, () => root.remove());
}

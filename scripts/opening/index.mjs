// Adds the opening to a release build: the first seconds of the default run, which src/js/boot/opening plays.
//
// Nothing in it is written by hand. The picture comes from the recorder of figures, and the page around it from the
// app itself, which runs in a simulated browser (page-worker.mjs).
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { openEngine } from "../../npm/engine.mjs";
import { writeHashedFolder } from "../build/digest.mjs";
import { languages } from "../locales.mjs";
import { Edition } from "../pages/edition.mjs";

/** `FRAME_TIME` in crates/render/src/story/schedule.rs. */
const FRAME_MS = 50;
/** Half a minute outlasts the download on a connection that is a fifth as fast as slow 4G. */
const FRAMES = 30_000 / FRAME_MS;
/** The picture is recorded at every combination. The steps are at or just below the stages of common screens. */
const SIZES = {
  phone: { widths: [316, 360, 390, 540], heights: [176, 204, 224, 250, 272, 295, 325, 350, 400, 450] },
  laptop: { widths: [440, 530, 600, 740, 840, 1000], heights: [320, 370, 420, 445, 480, 520, 555, 605, 640] },
};

/** @typedef {{ layout: string, pointer: string, motion: string }} Device */

/** @type {Device[]} */
const DEVICES = Object.keys(SIZES).flatMap((layout) =>
  ["mouse", "touch"].flatMap((pointer) => ["moving", "still"].map((motion) => ({ layout, pointer, motion }))),
);

/** @param {string} site A folder that `completeSite` has completed. */
export async function writeOpening(site) {
  await Promise.all(languages().map((language) => writeEdition(new Edition(site, language))));
}

/** @param {Edition} edition */
async function writeEdition(edition) {
  const files = await recordPictures(edition);
  for (const device of DEVICES) files[`${Object.values(device).join("-")}.json`] = await recordPage(edition, device);
  const folder = writeHashedFolder(edition.folder, "opening", files);
  const meta = `<meta name="opening" content="${folder}" data-sizes='${JSON.stringify(SIZES)}'>`;
  const page = join(edition.folder, "index.html");
  writeFileSync(page, readFileSync(page, "utf8").replace("</head>", `${meta}\n</head>`));
}

/**
 * @param {Edition} edition
 * @returns {Promise<Record<string, string>>} The content of each file.
 */
async function recordPictures({ site, language }) {
  const pictures = Object.entries(SIZES).flatMap(([layout, { widths, heights }]) =>
    widths.flatMap((width) => heights.map((height) => ({ layout, width, height }))),
  );
  const sizes = pictures.map(({ layout, width, height }) => [width, height, layout === "phone"]);
  const engine = openEngine(pathToFileURL(`${site}/`), language);
  const work = engine.work({ kind: "site", opening: JSON.stringify({ frames: FRAMES, sizes }) });
  // The opening has the app's font, so its labels never need to be condensed.
  const dropWidths = (/** @type {string} */ key, /** @type {unknown} */ value) =>
    key === "data-width" ? undefined : value;
  const recordings = JSON.parse(await work.finally(() => engine.close()), dropWidths);
  return Object.fromEntries(
    pictures.map((picture, index) => [`${Object.values(picture).join("-")}.json`, JSON.stringify(recordings[index])]),
  );
}

/**
 * @param {Edition} edition
 * @param {Device} device
 * @returns {Promise<string>}
 */
async function recordPage({ folder }, device) {
  const frames = device.motion === "still" ? 1 : FRAMES;
  const workerData = { app: pathToFileURL(`${folder}/`).href, device, frames, frameMs: FRAME_MS };
  const worker = new Worker(new URL("page-worker.mjs", import.meta.url), { workerData });
  const [recording] = await once(worker, "message").finally(() => worker.terminate());
  return JSON.stringify(recording);
}

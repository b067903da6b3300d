// Validates and draws scenarios in Node.js, with the web app's WebAssembly module (crates/output/src/embed/site_job.rs).
import { once } from "node:events";
import { MessageChannel, Worker } from "node:worker_threads";

/**
 * @typedef {object} Job
 * @property {string | Uint8Array} scenario A scenario file's contents, a link or the ID of a built-in scenario.
 * @property {string} [site] The URL of the web app, for links to it.
 * @property {string} [options] The text that follows the language on a code block's opening fence.
 * @property {string} [at] The time to show, such as "2.5s". The default is the run's key moment.
 * @property {string} [from] Where an animation starts.
 * @property {string} [to] Where an animation or a report ends.
 * @property {string} [choice] The label of the option to draw or report on, instead of the default one.
 * @property {{ theme?: string, phone?: boolean }[]} [stills] The images to draw.
 * @property {boolean} [press] Whether an image includes a press of the figure's button.
 * @property {boolean} [record] Whether `parts` records a figure, and returns `html`.
 *
 * @typedef {object} Parts
 * @property {[name: string, value: string][]} attributes The attributes of the `<leader-election>` element.
 * @property {string} href The URL that opens the run in the web app.
 * @property {number} ms The simulated time that the stills show.
 * @property {string} alt
 * @property {string} caption The author's caption at that time, or an empty string.
 * @property {boolean} isFigure
 * @property {string} [html] The complete markup, if the job has `record`.
 * @property {{ svg: string, width: number, height: number }[]} stills
 *
 * @typedef {{ line: number, path: string, message: string }} Problem Line 0 stands for the options.
 */

/**
 * @template T
 * @typedef {object} Outcome
 * @property {T | null} value Null if the input is invalid.
 * @property {Problem[]} problems The warnings if there is a value, and the errors otherwise.
 */

/**
 * Starts an engine, which runs any number of jobs until it is closed. Each engine has a thread of its own, because the
 * module holds one language and needs its own global `fetch`.
 *
 * @param {URL} app The directory of the built web app.
 * @param {string} [language]
 */
export function openEngine(app, language = "en") {
  const folder = language === "en" ? app : new URL(`${language}/`, app);
  const worker = new Worker(new URL("engine-worker.mjs", import.meta.url), { workerData: folder.href, execArgv: [] });
  /** @type {Promise<never>} */
  const stopped = new Promise((_, reject) => {
    worker.once("error", reject).once("exit", () => reject(new Error("The engine is closed.")));
  });
  // Only a job that is waiting needs to know.
  stopped.catch(() => {});

  /**
   * Passes a task to the module's `work` function, and returns its result.
   *
   * @param {object} task
   * @returns {Promise<any>}
   */
  async function work(task) {
    const { port1, port2 } = new MessageChannel();
    try {
      worker.postMessage({ task, port: port2 }, [port2]);
      const [{ result, error }] = await Promise.race([once(port1, "message"), stopped]);
      if (error !== undefined) throw new Error(error);
      return result;
    } finally {
      port1.close();
    }
  }

  /**
   * @param {string} output
   * @param {Job} job
   */
  async function run(output, { scenario, ...job }) {
    const bytes = typeof scenario === "string" ? new TextEncoder().encode(scenario) : scenario;
    return JSON.parse(await work({ kind: "site", scenario: bytes, job: JSON.stringify({ ...job, output }) }));
  }

  return {
    /** @type {(job: Job) => Promise<Outcome<string>>} The same HTML as from `conclave-cli html`. */
    html: (job) => run("html", job),
    /** @type {(job: Job) => Promise<Outcome<Parts>>} The pieces of that HTML, for a page with its own markup. */
    parts: (job) => run("parts", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} The same URL as from `conclave-cli link`. */
    link: (job) => run("link", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} The first of `stills`, as from `conclave-cli export --svg`. */
    svg: (job) => run("svg", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} Like `svg`, as from `conclave-cli export --animated-svg`. */
    animation: (job) => run("animation", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} The same report as from `conclave-cli run --text`. */
    text: (job) => run("text", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} The same list as from `conclave-cli check --captions`. */
    captions: (job) => run("captions", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} The same problems as from `conclave-cli check`, and an empty value. */
    check: (job) => run("check", job),
    /** @type {(job: Job) => Promise<Outcome<string>>} A note if `text` will take very long, or else an empty string. */
    length: (job) => run("length", job),
    work,
    close: () => worker.terminate(),
  };
}

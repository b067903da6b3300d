// One visit of the random user. It has its own browser profile, so every chunk has to load again.
import { ACTIONS, EXITS } from "./actions.mjs";
import { DelayedDownloads } from "./downloads.mjs";
import { prepareDocument, readScreen } from "./in_page.mjs";
import { screenProblems, watchErrors } from "./problems.mjs";
import { Random } from "./random.mjs";

/** Long enough that a busy machine doesn't count as a frozen page. */
const FREEZE_MS = 90_000;
/** How many frames to watch after the last step, while the remaining downloads arrive. */
const FINAL_FRAMES = 15;

/** Any step can race with a navigation that an earlier step started. */
function ignoreNavigation(error) {
  if (!/context was destroyed|Cannot find context|navigat(ed|ing)|Not attached to an active page/.test(error.message)) {
    throw error;
  }
}

export class Visit {
  history = [];
  problems = new Set();
  log = (text) => this.history.push(text);
  #screen;

  constructor({ appUrl, seed, delaysDownloads }) {
    this.appUrl = appUrl;
    this.seed = seed;
    this.random = new Random(seed);
    this.home = appUrl + (this.random.chance(0.2) ? "de/" : "");
    if (delaysDownloads) this.downloads = new DelayedDownloads(new Random(`${seed} downloads`));
  }

  /** Opens one of `routes` and takes `steps` steps. Stops at the first problem. */
  async run(browser, routes, steps) {
    const url = this.home + this.random.pick(routes);
    // With reduced motion, runs open paused, which makes a step cheaper.
    const reducedMotion = this.random.pick(["reduce", "no-preference"]);
    const context = await browser.newContext({ reducedMotion, permissions: ["clipboard-write"] });
    await this.#attempt(() => this.#open(context, url));
    for (let step = 0; step < steps; step += 1) await this.#attempt(() => this.#step(step));
    this.downloads?.stop();
    for (let frame = 0; frame < FINAL_FRAMES; frame += 1) await this.#attempt(() => this.#check());
    await this.#attempt(() => this.#waitForContent());
    // Closing the profile cancels requests, which is not the app's fault.
    const problems = [...this.problems];
    await context.close();
    return problems;
  }

  async #open(context, url) {
    const { origin } = new URL(this.appUrl);
    await context.route(
      (target) => target.origin !== origin,
      (route) => {
        this.problems.add(`Blocked a request to ${route.request().url()}`);
        return route.abort();
      },
    );
    if (this.downloads) await context.route(`${this.appUrl}**`, this.downloads.handle);
    await context.addInitScript(prepareDocument, this.appUrl);
    this.page = await context.newPage();
    watchErrors(this.page, (problem) => this.problems.add(problem));
    // A navigation may already have closed the dialog or the tab.
    this.page.on("dialog", (dialog) => dialog.accept().catch(() => {}));
    this.page.on("popup", (popup) => popup.close().catch(() => {}));
    // With a listener, the browser opens no file picker.
    this.page.on("filechooser", () => {});
    this.log(`open ${url}`);
    await this.page.goto(url, { waitUntil: "commit" });
    await this.#check();
  }

  async #step(number) {
    // A step's choices don't depend on how many random numbers the earlier steps used.
    this.random = new Random(`${this.seed} step ${number}`);
    const isImpatient = this.random.chance(this.#screen.isApp ? 0.2 : 0.8);
    const leaves = isImpatient && (this.downloads?.isHolding || !this.#screen.isApp);
    const action = this.random.pick(leaves ? EXITS : ACTIONS);
    await action(this).catch(ignoreNavigation);
    this.downloads?.endStep();
    await this.#check();
  }

  /** Checks the next frame. In a new document, first waits until the app runs, so that no steps are wasted. */
  async #check() {
    while (this.problems.size === 0) {
      this.#screen = await this.page.evaluate(readScreen).catch(ignoreNavigation);
      if (!this.#screen) continue;
      for (const problem of screenProblems(this.#screen)) this.problems.add(problem);
      if (!this.#screen.isStarting || this.downloads?.isHolding) return;
    }
  }

  /** The screen may be empty between two pages, but must not stay so. */
  async #waitForContent() {
    while (this.problems.size === 0 && this.#screen.isApp && this.#screen.isBlank) await this.#check();
  }

  /** Runs `work` unless there is already a problem, and records its failure as one. */
  async #attempt(work) {
    if (this.problems.size > 0) return;
    let timer;
    const freeze = new Promise((_, reject) => {
      timer = setTimeout(() => reject(new Error("The page froze, stayed empty or never started.")), FREEZE_MS);
    });
    await Promise.race([work(), freeze]).catch((error) => this.problems.add(error.message));
    clearTimeout(timer);
  }
}

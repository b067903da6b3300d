// Builds the development site in steps, and repeats only the steps that an edit affects.
import { rmSync } from "node:fs";
import { compileTool } from "../build/module-tool.mjs";
import { run } from "../command.mjs";
import { buildProgram, removeOtherPrograms } from "./program.mjs";
import { linkFiles, replaceSite } from "./replace-site.mjs";
import { Task } from "./task.mjs";
import { affectedSteps } from "./watcher.mjs";

const reportFailure = (/** @type {Error} */ error) =>
  console.error(`\n${error.message} Still serving the last good build.`);

export class DevSite {
  #folders;
  /** @type {import("./program.mjs").Program} The latest one that compiled. */
  #program = { name: "", folder: "", engineVersion: "" };
  /** The engine version of the program that is being served. */
  #servedEngine = "";
  /** The folder of the bundled modules, relative to `this.#folders.modules`. */
  #modules = "";
  /** @type {Set<string> | undefined} */
  #appFiles;
  #arePagesStale = true;
  /** @type {{ abort: AbortController, done: Promise<unknown> } | undefined} */
  #pagesRun;

  #tasks = {
    program: new Task(() => this.#rebuildProgram(), reportFailure),
    modules: new Task(() => this.#rebuildModules(), reportFailure),
    app: new Task(() => this.#rebuildApp(), reportFailure),
    pages: new Task(() => this.#rebuildPages(), reportFailure),
  };

  /** @param {string} site The folder to build. The build's other folders are named after it. */
  constructor(site) {
    this.#folders = { site, next: `${site}.next`, modules: `${site}.modules`, programs: `${site}.programs` };
  }

  get isWritingPages() {
    return this.#tasks.pages.isRunning || this.#tasks.app.isRunning;
  }

  /** Builds everything that the Play page needs. */
  async buildApp() {
    rmSync(this.#folders.modules, { recursive: true, force: true });
    const tool = compileTool();
    [this.#program] = await Promise.all([
      buildProgram(this.#folders.programs, tool),
      tool.then(() => this.#bundleModules()),
    ]);
    removeOtherPrograms(this.#folders.programs, this.#program);
    await this.#writeApp();
  }

  /** @param {AbortSignal} [signal] */
  buildPages(signal) {
    const options = { env: { CONCLAVE_ENGINE_VERSION: this.#servedEngine }, signal };
    return run(
      "Writing the guide and the reference",
      ["node", "scripts/dev/write-pages.mjs", this.#folders.site],
      options,
    );
  }

  /** Writes the static pages in the background, starting over if that is already under way. */
  refreshPages() {
    this.#arePagesStale = true;
    this.#pagesRun?.abort.abort();
    this.#tasks.pages.request();
  }

  /** @param {string} path An edited file, relative to the checkout. */
  update(path) {
    for (const step of affectedSteps(path)) {
      if (step === "pages") this.refreshPages();
      else this.#tasks[step].request();
    }
  }

  async #bundleModules() {
    this.#modules = await run("Bundling the JavaScript modules", [
      "node",
      "scripts/custom/bundle.mjs",
      this.#folders.modules,
    ]);
  }

  async #writeApp() {
    const [program, modules] = [this.#program, this.#modules];
    await run("Writing the app", ["node", "scripts/dev/write-app.mjs", this.#folders.next, program.name, modules]);
    linkFiles(program.folder, this.#folders.next);
    linkFiles(`${this.#folders.modules}/${modules}`, `${this.#folders.next}/${modules}`);
    this.#pagesRun?.abort.abort();
    await this.#pagesRun?.done.catch(() => {});
    this.#appFiles = replaceSite(this.#folders.site, this.#folders.next, this.#appFiles);
    this.#arePagesStale ||= this.#servedEngine !== program.engineVersion;
    this.#servedEngine = program.engineVersion;
  }

  async #rebuildProgram() {
    const previous = this.#program;
    if (!this.#tasks.app.isRunning) removeOtherPrograms(this.#folders.programs, previous);
    this.#program = await buildProgram(this.#folders.programs, compileTool());
    if (this.#program.name !== previous.name) this.#tasks.app.request();
  }

  async #rebuildModules() {
    await this.#bundleModules();
    this.#tasks.app.request();
  }

  async #rebuildApp() {
    try {
      await this.#writeApp();
      console.log("\nRebuilt the app. Reload the page to see your changes.");
    } finally {
      // The pages wait for the app, which has their text and their engine.
      if (this.#arePagesStale) setImmediate(() => this.#tasks.pages.request());
    }
  }

  async #rebuildPages() {
    if (this.#tasks.app.isRunning || !this.#arePagesStale) return;
    const abort = new AbortController();
    this.#pagesRun = { abort, done: this.buildPages(abort.signal) };
    await this.#pagesRun.done;
    if (abort.signal.aborted) return;
    this.#arePagesStale = false;
    console.log("\nThe guide, the reference and the search index are up to date.");
  }
}

// Runs the site's own WebAssembly module, and remembers its answers until the module or its catalogs change.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { openEngine } from "../../npm/engine.mjs";

/**
 * @typedef {ReturnType<typeof openEngine>} Engine
 * @typedef {{ micros: number, title: string, caption: string }} Step
 */

const CACHE = join(import.meta.dirname, "../../target/stills");

export class CachedEngine {
  /** @type {Engine | undefined} */
  #engine;
  /** @type {Record<string, unknown>} */
  #earlier;
  /** @type {Record<string, unknown>} */
  #used = {};
  #edition;
  #file;
  #version;

  /**
   * @param {import("./edition.mjs").Edition} edition
   * @param {string} purpose Each purpose has its own cache.
   */
  constructor(edition, purpose) {
    this.#edition = edition;
    this.#file = join(CACHE, `${basename(resolve(edition.site))}-${edition.language}-${purpose}.json`);
    this.#earlier = existsSync(this.#file) ? JSON.parse(readFileSync(this.#file, "utf8")) : {};
    // Both names contain a hash of the content.
    const page = readFileSync(join(edition.folder, "index.html"), "utf8");
    this.#version = page.match(/(?:data-wasm|name="catalogs" content)="[^"]+"/g);
  }

  /**
   * @template T
   * @param {unknown} key Everything that the answer depends on.
   * @param {(engine: Engine) => Promise<T>} compute
   * @returns {Promise<T>}
   */
  async ask(key, compute) {
    const hash = createHash("sha256")
      .update(JSON.stringify([this.#version, key]))
      .digest("hex");
    const { site, language } = this.#edition;
    this.#used[hash] ??=
      this.#earlier[hash] ?? (await compute((this.#engine ??= openEngine(pathToFileURL(`${site}/`), language))));
    return /** @type {T} */ (this.#used[hash]);
  }

  /**
   * Plays a run and its steps, as in a lesson.
   *
   * @param {{ run: object, steps: object[] }} walkthrough
   * @param {string} name The content file, for error messages.
   * @returns {Promise<Step[]>} The steps, with their placeholders filled in.
   */
  play({ run, steps }, name) {
    const walkthrough = JSON.stringify({ run, steps });
    const compute = async (/** @type {Engine} */ engine) =>
      JSON.parse(await engine.work({ kind: "site", walkthrough }));
    return this.ask(walkthrough, compute).catch((cause) => Promise.reject(new Error(`${name}: ${cause.message}`)));
  }

  /** Saves the answers that this build used, and forgets the others. */
  async close() {
    await this.#engine?.close();
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(`${this.#file}.${process.pid}`, JSON.stringify(this.#used));
    renameSync(`${this.#file}.${process.pid}`, this.#file);
  }
}

// Turns scenarios into the recorded figures of one page, with the same HTML that a site generator's plugin writes.
import { Html, markup } from "./html.mjs";

/**
 * @typedef {{ svg: string, width: number, height: number }} Still
 * @typedef {import("./cached-engine.mjs").Step} Step
 * @typedef {{ run: { script?: object[] }, steps: object[], key?: number }} Walkthrough A run and its steps, as in a
 *   lesson. `key` is the number of the step that the still shows, which is the last one by default.
 * @typedef {{ name: string, line: number }} Origin Where a scenario is written. Its first line follows `line`.
 */

const CAPTION_LIST = /<ol class="conclave-captions"[^]*?<\/ol>/;
/** A run that is too long to record is cut to this much time before its key step. */
const EXCERPT_MICROS = 2_000_000;

export class Figures {
  /** @type {(Still & { alt: string }) | undefined} The page's first figure, for its preview image. */
  preview;
  #engine;

  /** @param {import("./cached-engine.mjs").CachedEngine} engine */
  constructor(engine) {
    this.#engine = engine;
  }

  /**
   * The figure for a `conclave` code block.
   *
   * @param {string} scenario
   * @param {string} options The text that follows the language on the block's first line.
   * @param {Origin} origin
   */
  async block(scenario, options, origin) {
    const { html, warnings } = await this.#record({ scenario, options }, origin);
    if (warnings) throw new Error(warnings);
    if (!html) throw new Error(`${origin.name}:${origin.line}: the figure can't be recorded`);
    return new Html(html);
  }

  /**
   * The figure for a walkthrough, with a caption at each step. Its still has only the caption of the step that it shows.
   *
   * @param {Walkthrough} walkthrough
   * @param {string} name The content file.
   * @param {(step: Step, number: number) => string} captionOf
   * @returns {Promise<{ steps: Step[], figure: Html }>}
   */
  async walkthrough({ run, steps: templates, key }, name, captionOf) {
    const steps = await this.#engine.play({ run, steps: templates }, name);
    const captions = steps.map((step, index) => ({ at: `${step.micros}us`, caption: captionOf(step, index + 1) }));
    const shown = (key ?? steps.length) - 1;
    if (!steps[shown]) throw new Error(`${name}: "key" must be the number of a step`);
    const scenario = JSON.stringify({ ...run, script: [...(run.script ?? []), ...captions], figure: {} });
    const caption = markup`<p class="conclave-captions">${captions[shown].caption}</p>`;
    const whole = [steps[0].micros, steps[steps.length - 1].micros];
    const excerpt = [Math.max(0, steps[shown].micros - EXCERPT_MICROS), steps[shown].micros];
    for (const [start, stop] of [whole, excerpt]) {
      const options = `start=${start}us stop=${stop}us still=${captions[shown].at}`;
      // Warnings are expected, because many of these runs are misconfigured on purpose.
      const { html } = await this.#record({ scenario, options }, { name, line: 0 });
      if (html) return { steps, figure: new Html(html.replace(CAPTION_LIST, () => caption.markup)) };
    }
    throw new Error(`${name}: the figure can't be recorded`);
  }

  /**
   * @param {{ scenario: string, options: string }} block
   * @param {Origin} origin
   * @returns {Promise<{ html?: string, warnings: string }>} `html` is missing if the figure can't be recorded.
   */
  async #record(block, { name, line }) {
    // The figures need no link to the app, because each page has its own.
    const task = { ...block, site: "", record: true, stills: this.preview ? [] : [{ theme: "light" }] };
    const { value, problems } = await this.#engine.ask(task, (engine) => engine.parts(task));
    const messages = problems
      .map((problem) => [`${name}:${line + problem.line}`, problem.path, problem.message].filter(Boolean).join(": "))
      .join("\n");
    if (!value) throw new Error(messages);
    if (!value.isFigure) throw new Error(`${name}:${line}: the scenario needs a "figure" section`);
    // A live figure would download the engine, and the pages' Content Security Policy doesn't allow its frame.
    if (!value.attributes.some(([attribute]) => attribute === "recording")) return { warnings: messages };
    this.preview ??= { ...value.stills[0], alt: value.alt };
    return { html: value.html, warnings: messages };
  }
}

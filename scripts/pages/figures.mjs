// Turns scenarios into the figures of one page. Stills are inline, so that they have the page's font and theme.
import { Html, markup } from "./html.mjs";

/**
 * @typedef {{ svg: string, width: number, height: number }} Still
 * @typedef {import("./cached-engine.mjs").Step} Step
 * @typedef {{ run: object, steps: object[], key?: number }} Walkthrough A run and its steps, as in a lesson. `key` is
 *   the number of the step to draw, which is the last one by default.
 * @typedef {{ name: string, line: number }} Origin Where a scenario is written. Its first line follows `line`.
 */

/** A wide and a narrow picture. style/article-figures.css shows the one that fits. */
const STILLS = [{ theme: /** @type {const} */ ("light") }, { theme: /** @type {const} */ ("light"), phone: true }];

export class Figures {
  /** @type {(Still & { alt: string }) | undefined} The first figure, for the page's preview image. */
  preview;
  /** Whether the page needs embed.js. */
  isLive = false;
  #engine;
  #root;

  /**
   * @param {import("./cached-engine.mjs").CachedEngine} engine
   * @param {string} root The app's URL, relative to the page.
   */
  constructor(engine, root) {
    this.#engine = engine;
    this.#root = root;
  }

  /**
   * The element for a `conclave` code block. It shows a still until the engine has loaded.
   *
   * @param {string} scenario
   * @param {string} options The text that follows the language on the block's first line.
   * @param {Origin} origin
   */
  async live(scenario, options, origin) {
    const { attributes, href, isFigure, alt, caption, longestCaption, stills } = await this.#render(
      { scenario, options },
      origin,
    );
    if (!isFigure) throw new Error(`${origin.name}:${origin.line}: the scenario needs a "figure" section`);
    this.isLive = true;
    // The hidden caption reserves the room that the live figure needs.
    return markup`<leader-election${attributes.map(([name, value]) => markup` ${name}="${value}"`)}>
      <figure class="conclave-figure">${picture(stills, alt, href)}
      <figcaption><span>${caption}</span><span aria-hidden="true">${longestCaption}</span></figcaption></figure>
    </leader-election>`;
  }

  /**
   * Plays a walkthrough, and draws one of its steps.
   *
   * @param {Walkthrough} walkthrough
   * @param {{ name: string, href: string }} options `name` is the content file, and `href` is where the picture leads.
   * @returns {Promise<{ steps: Step[], shown: number, picture: Html }>}
   */
  async still({ run, steps: templates, key }, { name, href }) {
    const steps = await this.#engine.play({ run, steps: templates }, name);
    const shown = key ?? steps.length;
    if (!steps[shown - 1]) throw new Error(`${name}: "key" must be the number of a step`);
    const task = { scenario: JSON.stringify({ ...run, figure: {} }), at: `${steps[shown - 1].micros}us` };
    const { stills, alt } = await this.#render(task, { name, line: 0 }, { warns: false });
    return { steps, shown, picture: picture(stills, alt, href) };
  }

  /**
   * @param {{ scenario: string, options?: string, at?: string }} block
   * @param {Origin} origin
   */
  async #render(block, { name, line }, { warns = true } = {}) {
    const task = { ...block, site: this.#root, stills: STILLS };
    const { value, problems } = await this.#engine.ask(task, (engine) => engine.parts(task));
    const messages = problems.map((problem) =>
      [`${name}:${line + problem.line}`, problem.path, value && "warning", problem.message].filter(Boolean).join(": "),
    );
    if (!value) throw new Error(messages.join("\n"));
    if (warns) for (const message of messages) console.warn(message);
    this.preview ??= { ...value.stills[0], alt: value.alt };
    return value;
  }
}

/**
 * @param {Still[]} stills
 * @param {string} alt
 * @param {string} href
 */
function picture(stills, alt, href) {
  return markup`<a class="picture" href="${href}"><span class="stage" role="img" aria-label="${alt}">${stills.map(inline)}</span></a>`;
}

/**
 * The drawing without its description and its copy of style/stage.css, which the page has.
 *
 * @param {Still} still
 */
function inline({ svg, width, height }) {
  const content = svg.replace(/^[^]*?<svg[^>]*>|<\/svg>\s*$|<(style|title|desc|metadata)\b[^]*?<\/\1>/g, "");
  const size = markup`width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  return markup`<svg ${size} aria-hidden="true">${new Html(content.trim())}</svg>`;
}

// A markdown-it plugin (VitePress) that turns conclave code blocks into <leader-election> elements.
import { blockOptions, renderBlock } from "./code-block.mjs";

/**
 * @typedef {{ info: string, content: string, map: [number, number] | null }} Token
 * @typedef {{ path?: string, realPath?: string, relativePath?: string, content?: string }} Env The fields that VitePress sets.
 * @typedef {(tokens: Token[], index: number, config: object, env: Env | undefined, renderer: object) => string} Rule
 */

/**
 * @param {{ renderer: { rules: { fence: Rule } } }} md
 * @param {import("./code-block.mjs").PluginOptions} settings See markdown-it.d.ts.
 */
export default function conclave(md, settings = {}) {
  const renderOther = md.renderer.rules.fence;
  md.renderer.rules.fence = (tokens, index, config, env, renderer) => {
    const { info, content, map } = tokens[index];
    const options = blockOptions(info);
    if (options === undefined) return renderOther(tokens, index, config, env, renderer);
    const place = { line: (map?.[0] ?? 0) + 1, path: env?.realPath ?? env?.path, markdown: env?.content };
    const { html, errors } = renderBlock({ scenario: content, options, ...place }, settings);
    if (errors) throw new Error(errors);
    if (!env?.relativePath) return html;
    // Vue would look for a component with the element's name, and the router would treat the link as one of its pages.
    return html.replace("<div ", "<div v-pre ").replace("<a ", '<a target="_self" ');
  };
}

/**
 * Renders a page for VitePress's local search, without the labels in the figures' pictures.
 *
 * @param {string} source
 * @param {{ frontmatter?: { search?: boolean } }} env
 * @param {{ render: (source: string, env: object) => string }} md
 */
export function renderForSearch(source, env, md) {
  const html = md.render(source, env);
  return env.frontmatter?.search === false ? "" : html.replace(/<(\w+)[^>]* data-search-exclude=.*?(<\/\1>)+/g, "");
}

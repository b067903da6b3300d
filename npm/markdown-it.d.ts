/** A markdown-it plugin that turns `conclave` code blocks into simulations. An invalid scenario fails the build. */
export default function conclave(
  md: object,
  options?: {
    /** The URL of the Conclave web app, including your site's base path. Defaults to "/conclave/". */
    site?: string;
    /** The player's color theme. Defaults to "page", which follows the CSS `color-scheme` of your site. */
    theme?: "page" | "auto" | "light" | "dark";
    /** The path to a conclave-cli to use instead of the WebAssembly module in this package. The output is the same. */
    command?: string;
  },
): void;

/** For `themeConfig.search.options._render` in VitePress. It keeps the pictures' labels out of the local search. */
export function renderForSearch(source: string, env: object, md: object): string;

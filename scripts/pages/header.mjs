// The app's header (src/ui/features/header) as static HTML. Its links and menus work without
// JavaScript. src/js/pages.js adds Search, Share and the theme.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Html, markup } from "./html.mjs";

/** The Tools menu, as routes and message IDs. */
const TOOLS = [
  ["#/compare/raft+bully/followers-cut", "nav-compare"],
  ["#/lab/safety", "nav-lab"],
  ["#/learn/interview/mock/fail-over?part=scorecard", "nav-scorecard"],
  ["#/play/custom", "nav-editor"],
  ["#/logs", "nav-incident"],
  ["#/play/raft?tool=steps", "nav-steps"],
  ["#/play/raft?tool=exam", "nav-exam"],
];
const THEMES = ["auto", "light", "dark"];
const CHEVRON = markup`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d="M5 7.5l5 5 5-5"/></svg>`;
const MAGNIFIER = markup`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><circle cx="8.8" cy="8.8" r="5.4"/><path d="M12.8 12.8l4.2 4.2"/></svg>`;
const LOGO = new Html(
  readFileSync(join(import.meta.dirname, "../../assets/favicon.svg"), "utf8")
    .replace(/<style>.*<\/style>|\n/g, "")
    .replace(/ xmlns="[^"]*"/, ' class="brand-mark" aria-hidden="true"')
    .replace('class="seats"', 'fill="currentColor"')
    .replace('class="seal"', 'class="brand-seal"'),
);

/**
 * @param {import("./edition.mjs").Edition} edition
 * @param {{ root: string, isGuide: boolean, translations: import("./layout.mjs").Translation[] }} page
 */
export function header({ text, searchModule }, { root, isGuide, translations }) {
  const menu = (/** @type {string} */ label, /** @type {Html} */ items) =>
    markup`<details name="header-menu"><summary class="header-item"><span>${label}</span>${CHEVRON}</summary>
      <div class="menu">${items}</div></details>`;
  const tools = TOOLS.map(
    ([route, id]) =>
      markup`<a class="menu-item described" href="${root}${route}"><b>${text(id)}</b><small>${text(`${id}-about`)}</small></a>`,
  );
  const themeLabels = THEMES.map((name) => markup` data-${name}="${text("menu-theme", { name })}"`);
  const languages = translations.map(
    ({ language, name, href }) =>
      markup`<a class="menu-item" href="${href}" lang="${language}" hreflang="${language}">${name}</a>`,
  );
  const pages = (/** @type {string} */ className) =>
    markup`<a class="${className}" href="${root}guide/"${isGuide && markup` aria-current="page"`}>${text("nav-guide")}</a>
      <a class="${className}" href="${root}#/play/raft">${text("nav-play")}</a>
      <a class="${className}" href="${root}#/learn">${text("nav-learn")}</a>`;
  const phoneItems = markup`<div class="phone-only">${pages("menu-item")}
    <a class="menu-item" href="${root}#/search">${text("nav-search")}</a>${tools}</div>`;
  return markup`<header class="site-header">
    <a class="skip-link" href="#content">${text("nav-skip")}</a>
    <p class="brand">${LOGO}<span>Conclave</span><small>${text("nav-tagline")}</small></p>
    <nav aria-label="${text("nav-pages")}">
      ${pages("header-item")}
      ${menu(text("nav-tools"), markup`${tools}`)}
    </nav>
    <form class="header-search needs-script" role="search" action="${root}#/search" data-module="${root}${searchModule}">${MAGNIFIER}
      <input type="search" placeholder="${text("nav-search")}" aria-label="${text("nav-search")}" aria-keyshortcuts="/"></form>
    <button class="header-item needs-script" data-copied="${text("url-page-copied")}" data-blocked="${text("url-copy-blocked")}">${text("nav-share")}</button>
    ${menu(text("menu-title"), markup`${phoneItems}<button class="menu-item needs-script"${themeLabels}></button>${languages}`)}
    <div class="held" aria-live="polite"></div>
  </header>`;
}

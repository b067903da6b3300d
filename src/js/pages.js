// The script of the static pages. It applies the saved theme before anything is drawn, and completes the header.
import { trackReading } from "./pages/guide_progress.js";
import { holdLinkTarget } from "./pages/link_target.js";

const THEME_KEY = "conclave.theme";
const LAST_RUN_KEY = "conclave.last-run";
const THEMES = ["auto", "light", "dark"];
const NOTICE_MS = 4000;
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

/** @param {string} key */
function stored(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

let theme = THEMES.find((name) => name === stored(THEME_KEY)) ?? "auto";

function applyTheme() {
  const isDark = theme === "auto" ? systemIsDark.matches : theme === "dark";
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
}

/** @param {HTMLElement} button Has the label for each theme as a data attribute. */
function offerThemes(button) {
  const showLabel = () => (button.textContent = button.dataset[theme] ?? theme);
  showLabel();
  button.addEventListener("click", () => {
    theme = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
    applyTheme();
    showLabel();
    try {
      localStorage.setItem(THEME_KEY, theme);
    } catch {
      // Storage is blocked or full, so the choice lasts until the reader leaves the page.
    }
  });
}

/**
 * @param {HTMLElement} button
 * @param {HTMLElement} notices
 */
function offerSharing(button, notices) {
  button.addEventListener("click", async () => {
    const notice = Object.assign(document.createElement("p"), { className: "notice" });
    try {
      await navigator.clipboard.writeText(location.href);
      notice.textContent = button.dataset.copied ?? "";
    } catch {
      notice.textContent = button.dataset.blocked ?? "";
    }
    notices.replaceChildren(notice);
    setTimeout(() => notice.remove(), NOTICE_MS);
  });
}

/** @param {HTMLInputElement} field */
function offerSearch(field) {
  field.form?.addEventListener("submit", (event) => {
    event.preventDefault();
    location.assign(`${field.form?.action}?q=${encodeURIComponent(field.value)}`);
  });
  const suggest = async () => {
    const { action, dataset } = /** @type {HTMLFormElement} */ (field.form);
    const search = await import(new URL(String(dataset.module), location.href).href);
    await search.suggest(field, action.split("#")[0]);
  };
  // If this fails, Enter still opens the search page, which says why.
  field.addEventListener("input", () => suggest().catch(() => {}), { once: true });
  addEventListener("keydown", (event) => {
    const isShortcut = event.key === "/" && !event.ctrlKey && !event.metaKey && stored("conclave.letters") !== "off";
    if (!isShortcut || event.target === field) return;
    event.preventDefault();
    // A narrow header has no search field.
    if (field.checkVisibility()) field.focus();
    else location.assign(String(field.form?.action));
  });
}

/** @param {HTMLAnchorElement} link The Play link, which should return to the run that the app last showed in this tab. */
function returnToLastRun(link) {
  try {
    const fragment = sessionStorage.getItem(LAST_RUN_KEY)?.split("\n")[0];
    if (fragment?.startsWith("#/play")) link.hash = fragment;
  } catch {
    // Storage is blocked, so the link opens the default run.
  }
}

/** @param {HTMLDetailsElement} menu */
function closeOnLeaving(menu) {
  for (const type of ["pointerdown", "focusin"]) {
    addEventListener(type, (event) => event.composedPath().includes(menu) || (menu.open = false));
  }
  addEventListener("keydown", ({ key }) => {
    if (key !== "Escape" || !menu.open) return;
    menu.open = false;
    menu.querySelector("summary")?.focus();
  });
}

applyTheme();
holdLinkTarget();
systemIsDark.addEventListener("change", applyTheme);
addEventListener("DOMContentLoaded", () => {
  const find = (/** @type {string} */ selector) =>
    /** @type {HTMLElement} */ (document.querySelector(`.site-header ${selector}`));
  offerThemes(find("[data-auto]"));
  offerSharing(find("[data-copied]"), find("[aria-live]"));
  offerSearch(/** @type {HTMLInputElement} */ (find("input")));
  returnToLastRun(/** @type {HTMLAnchorElement} */ (find("a[href$='#/play/raft']")));
  for (const menu of find("").querySelectorAll("details")) closeOnLeaving(menu);
  const guide = document.querySelector("[data-guide]");
  if (guide) trackReading(guide);
});

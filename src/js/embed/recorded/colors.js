// Passes the page's colors to a recorded figure, as the classes and variables that its styles expect.

const THEMES = {
  light: { text: "#17202a", background: "#ffffff" },
  dark: { text: "#eaeef2", background: "#161c24" },
};
/** The contrast ratio that WCAG requires for text. */
const MIN_TEXT_CONTRAST = 4.5;
/** The share of the text color in each paler color for text. */
const TEXT_SHARES = { soft: 0.82, muted: 0.7 };

/**
 * @param {HTMLElement} player
 * @param {HTMLElement} stage
 * @param {ReturnType<typeof import("../host-style.js").readHostStyle>} hostStyle
 */
export function applyColors(player, stage, { theme, style }) {
  const isDark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  const followsPage = Boolean(style.text ?? style.background);
  const defaults = THEMES[isDark ? "dark" : "light"];
  const { text = defaults.text, background = defaults.background } = style;
  const accent = style.accent ?? text;
  /** @type {Record<string, string>} */
  const colors = { text, background, accent, "on-accent": style.accent ? legibleOn(accent) : background };
  for (const [name, share] of Object.entries(TEXT_SHARES)) {
    const paler = mix(text, background, share);
    colors[name] = contrast(paler, background) >= MIN_TEXT_CONTRAST ? paler : text;
  }
  const classes = ["stage", isDark && "dark", followsPage && "page"];
  for (const number of [1, 2, 3, 4, 5, 6]) {
    const color = style[`term${number}`] ?? (number === 1 ? style.accent : undefined);
    if (!color) continue;
    const term = `term-${number}`;
    Object.assign(colors, { [term]: color, [`${term}-text`]: legibleOn(color) });
    classes.push(term);
  }
  for (const [name, color] of Object.entries(colors)) player.style.setProperty(`--page-${name}`, color);
  player.classList.toggle("opaque", !followsPage);
  stage.className = classes.filter(Boolean).join(" ");
}

/** @param {string} color In the form `#rrggbb`, like all colors here. */
function channels(color) {
  return [1, 3, 5].map((start) => parseInt(color.slice(start, start + 2), 16));
}

/**
 * @param {string} color
 * @param {string} other
 * @param {number} share The share of `color`.
 */
function mix(color, other, share) {
  const rest = channels(other);
  const mixed = channels(color).map((channel, index) => Math.round(channel * share + rest[index] * (1 - share)));
  return `#${mixed.map((channel) => channel.toString(16).padStart(2, "0")).join("")}`;
}

/** @param {string[]} colors Two of them. */
function contrast(...colors) {
  const [first, second] = colors.map((color) => {
    const [red, green, blue] = channels(color).map((channel) => ((channel / 255 + 0.055) / 1.055) ** 2.4);
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
  });
  return Math.max(first / second, second / first);
}

/** @param {string} color */
function legibleOn(color) {
  const { text, background } = THEMES.light;
  return contrast(color, background) >= contrast(color, text) ? background : text;
}

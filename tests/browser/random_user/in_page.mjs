// Functions that Playwright sends to the page. They can't use anything outside their own bodies.

/** Keeps the user in the app and out of the browser's own windows, and reports a panic before a reload can hide it. */
export function prepareDocument(appUrl) {
  window.print = () => {};
  Element.prototype.requestFullscreen = async () => {};
  const stayInApp = (event) => {
    const link = event.composedPath().find((target) => target.matches?.("a[href]:not([download])"));
    if (link && !new URL(link.getAttribute("href"), document.baseURI).href.startsWith(appUrl)) event.preventDefault();
  };
  addEventListener("click", stayInApp, { capture: true });
  addEventListener("conclave-failed", () => console.error(document.documentElement.dataset.failure));
}

/** Scrolls to a control that matches `selector` and that a pointer can reach, and describes it. */
export function findControl({ selector, fraction, optionFraction }) {
  const scope = document.querySelector("dialog:modal") ?? document.querySelector(".menu") ?? document;
  const isUsable = (control) => !control.disabled && control.checkVisibility({ visibilityProperty: true });
  const controls = [...scope.querySelectorAll(selector)].filter(isUsable);
  const first = Math.floor(fraction * controls.length);
  for (const control of [...controls.slice(first), ...controls.slice(0, first)].slice(0, 12)) {
    control.scrollIntoView({ block: "nearest", behavior: "instant" });
    const { left, top, width, height } = control.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    if (!control.contains(document.elementFromPoint(x, y))) continue;
    const label = control.ariaLabel || control.labels?.[0]?.textContent || control.textContent;
    const options = [...(control.options ?? [])].filter((option) => !option.disabled);
    const option = options[Math.floor(optionFraction * options.length)];
    return {
      name: `${control.localName} "${label.trim().slice(0, 40)}"`,
      x,
      y,
      left,
      width,
      takesText: control.matches(":read-write, .cm-scroller"),
      option: option && { index: option.index, text: option.text },
    };
  }
}

/** The mouse can't reach the list of a `select`, which the browser draws outside the page. */
export function chooseOption({ x, y, option }) {
  const select = document.elementFromPoint(x, y)?.closest("select");
  if (select?.options[option.index]?.text !== option.text) return;
  select.selectedIndex = option.index;
  for (const type of ["input", "change"]) select.dispatchEvent(new Event(type, { bubbles: true }));
}

/** Goes "back" or "forward". Unlike `history`, `navigation` never returns to the tab's initial empty page. */
export function traverseHistory(direction) {
  const { committed, finished } = navigation[direction]();
  // These are rejected at either end of the history, and when another navigation takes over.
  Promise.allSettled([committed, finished]);
}

/** Waits for the next frame, and describes it. */
export async function readScreen() {
  await new Promise(requestAnimationFrame);
  const attributes = ["aria-label", "title", "placeholder"];
  const labels = attributes.flatMap((name) =>
    [...document.querySelectorAll(`[${name}]`)].map((element) => element.getAttribute(name)),
  );
  const text = [document.title, document.body?.innerText, ...labels].join("\n");
  return {
    isApp: Boolean(document.querySelector("script[data-module]")),
    isStarting: document.readyState === "loading" || Boolean(document.getElementById("still")),
    isBlank: !document.body?.innerText.trim(),
    hasCrashScreen: Boolean(document.getElementById("rescue")),
    hyphenatedWords: [...new Set(text.match(/(?<![\w/=#.-])[a-z]\w*(-\w+)+/g))].join(" "),
  };
}

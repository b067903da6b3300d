// Finds what a phone's small screen hides, cuts off or makes too small to use.

/** The space that a browser leaves on a common phone, on a small one, and in landscape. */
export const PHONES = {
  portrait: { width: 390, height: 664 },
  small: { width: 360, height: 560 },
  landscape: { width: 664, height: 340 },
};

/**
 * Returns a sentence for each problem on the screen. `within` is a CSS selector that limits the check of controls and
 * text, for example to an open menu that is meant to cover the page.
 */
export function findClipping(page, { within = "body" } = {}) {
  return page.evaluate(findInPage, within);
}

/** Runs in the page, so it can use nothing from outside itself. */
function findInPage(within) {
  const CONTROLS = "button, a[href], input, select, textarea, summary";
  // The stage sizes its own targets, and the skip link is off the screen until it has the focus.
  const EXEMPT = "svg, .stage, .skip-link";
  const MIN_BUTTON_PX = 44;
  const MIN_ROW_PX = 24;
  const MIN_FONT_PX = 12;
  const MIN_PICTURE_SHARE = 0.36;
  const ROUNDING_PX = 1;

  const problems = new Set();
  const styleOf = (element) => getComputedStyle(element);
  const boxOf = (element) => element.getBoundingClientRect();
  const selfAndAncestors = (element) => (element ? [element, ...selfAndAncestors(element.parentElement)] : []);

  function nameOf(element) {
    const label = element.getAttribute("aria-label") ?? element.textContent;
    const selector = [element.localName, ...element.classList].join(".");
    return `${selector} "${label.trim().replace(/\s+/g, " ").slice(0, 40)}"`;
  }

  function report(element, problem) {
    problems.add(`${nameOf(element)} ${problem}`);
  }

  /** Text for screen readers doesn't count. A transparent input does, because it takes the taps on its label. */
  function isShown(element) {
    const opacityProperty = !element.matches("input");
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty })) return false;
    if (element.closest("[inert]")) return false;
    return !selfAndAncestors(element).some((ancestor) => styleOf(ancestor).clipPath === "inset(50%)");
  }

  function scrolls(element) {
    const canScroll = ["auto", "scroll"].includes(styleOf(element).overflowY);
    return canScroll && element.scrollHeight > element.clientHeight + ROUNDING_PX;
  }

  /** A background that moves with the content draws the shadow that shows that there is more. */
  function clearlyContinues(element) {
    return scrolls(element) && styleOf(element).backgroundAttachment.includes("local");
  }

  /** The ancestors that can clip an element, innermost first. A positioned element escapes some of its ancestors. */
  function containersOf(element) {
    const { position } = styleOf(element);
    if (position === "fixed" || element.matches(":modal, :popover-open")) return [];
    const parent = position === "absolute" ? (element.offsetParent ?? element.parentElement) : element.parentElement;
    if (!parent || parent === document.body) return [];
    return [parent, ...containersOf(parent)];
  }

  /** Reports what cuts a control off, and returns the part of it that is in view. */
  function checkEdges(control) {
    let { left, right, top, bottom } = boxOf(control);
    function clipTo(edges, name, { sideways = true, vertically = true, continues = false } = {}) {
      if (bottom <= top) return;
      const isCutSideways = sideways && Math.max(edges.left - left, right - edges.right) > ROUNDING_PX;
      const isCutVertically = vertically && Math.max(edges.top - top, bottom - edges.bottom) > ROUNDING_PX;
      if (isCutSideways || (isCutVertically && !continues)) report(control, `is cut off by ${name}`);
      if (sideways) [left, right] = [Math.max(left, edges.left), Math.min(right, edges.right)];
      if (vertically) [top, bottom] = [Math.max(top, edges.top), Math.min(bottom, edges.bottom)];
    }
    for (const container of containersOf(control)) {
      const { overflowX, overflowY, display } = styleOf(container);
      if (display === "contents") continue;
      clipTo(boxOf(container), [container.localName, ...container.classList].join("."), {
        sideways: overflowX !== "visible",
        vertically: overflowY !== "visible",
        continues: clearlyContinues(container),
      });
    }
    clipTo({ left: 0, right: innerWidth, top: 0, bottom: innerHeight }, "the viewport");
    return { left, right, top, bottom };
  }

  /** Probes the middle of the control and of each edge, which avoids rounded corners. */
  function checkCover(control, { left, right, top, bottom }) {
    const inset = 3;
    if (Math.min(right - left, bottom - top) < 2 * inset) return;
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    const points = [
      [x, y],
      [left + inset, y],
      [right - inset, y],
      [x, top + inset],
      [x, bottom - inset],
    ];
    const scroller = containersOf(control).find(clearlyContinues);
    const isSticky = (element) => styleOf(element).position === "sticky" && scroller?.contains(element);
    for (const point of points) {
      const stack = document.elementsFromPoint(...point);
      const cover = stack[0];
      if (!stack.includes(control) || control.contains(cover) || control.closest("label")?.contains(cover)) continue;
      // A card itself is on top where its scroll arrow is.
      if (containersOf(control).includes(cover) || selfAndAncestors(cover).some(isSticky)) continue;
      return report(control, `is covered by ${nameOf(cover)}`);
    }
  }

  /** A `.word` is a glossary term. */
  function isInSentence(control) {
    if (control.matches(".btn, input, select, textarea, summary")) return false;
    if (control.matches(".word")) return true;
    const isText = (node) => node.nodeType === Node.TEXT_NODE && node.data.trim() !== "";
    const line = selfAndAncestors(control.parentElement).find((ancestor) => styleOf(ancestor).display !== "inline");
    const hasOtherText = [control.parentElement, line].some((parent) => [...parent.childNodes].some(isText));
    return styleOf(control).display.startsWith("inline") && hasOtherText;
  }

  /** A row is a link, a disclosure, a checkbox, or a plain button that takes most of the width of a list or table. */
  function isRow(control) {
    if (control.matches(".btn")) return false;
    if (control.matches("a, summary, [type=checkbox], [type=radio]")) return true;
    const list = control.closest("ol, ul, table");
    return list !== null && boxOf(control).width > boxOf(list).width / 2;
  }

  function checkHeight(control) {
    if (isInSentence(control)) return;
    const { height } = boxOf(control.closest("label") ?? control);
    const minimum = isRow(control) ? MIN_ROW_PX : MIN_BUTTON_PX;
    if (height < minimum - 0.5) report(control, `is ${Math.round(height)} px high, under ${minimum}`);
  }

  function checkMainButton(controls) {
    const primaries = controls.filter((control) =>
      control.matches(".btn.primary:not(dialog *), .dialog-foot .primary"),
    );
    const isPinned = (control) => selfAndAncestors(control).some((element) => styleOf(element).position === "sticky");
    const isInScroller = (control) => containersOf(control).some(scrolls) && !isPinned(control);
    if (primaries.length > 0 && primaries.every(isInScroller)) report(primaries[0], "is the main button, but scrolls");
  }

  function linesOf(text, start = 0, end = text.length) {
    const range = new Range();
    range.setStart(text, start);
    range.setEnd(text, end);
    return [...range.getClientRects()].filter((line) => line.width > 0);
  }

  function checkLabel(text) {
    const control = text.parentElement.closest(CONTROLS);
    if (!control || control.closest("svg")) return;
    const isClipping = (element) => control.contains(element) && styleOf(element).overflowX !== "visible";
    const boxes = [control, ...selfAndAncestors(text.parentElement).filter(isClipping)].map(boxOf);
    // A line's box is taller than its letters, so only its middle has to be inside.
    const fits = (line, box) => {
      const middle = (line.top + line.bottom) / 2;
      const fitsSideways = Math.max(box.left - line.left, line.right - box.right) <= ROUNDING_PX;
      return fitsSideways && middle > box.top && middle < box.bottom;
    };
    if (!linesOf(text).every((line) => boxes.every((box) => fits(line, box)))) report(control, "overflows its box");
  }

  function checkWords(text) {
    if (linesOf(text).length < 2) return;
    for (const { 0: word, index } of text.data.matchAll(/[\p{L}\p{N}_\u00ad]{2,}/gu)) {
      const lines = linesOf(text, index, index + word.length);
      if (lines.some((line) => line.top > lines[0].top + ROUNDING_PX)) report(text.parentElement, `breaks "${word}"`);
    }
  }

  function checkFont(element) {
    const matrix = element.getScreenCTM?.();
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : 1;
    const size = parseFloat(styleOf(element).fontSize) * scale;
    if (size < MIN_FONT_PX - 0.05) report(element, `has ${size.toFixed(1)} px text, under ${MIN_FONT_PX}`);
  }

  function shownTexts(root) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    return texts.filter((text) => text.data.trim() !== "" && isShown(text.parentElement) && linesOf(text).length > 0);
  }

  function checkPage() {
    const overflow = Math.max(document.documentElement.scrollWidth, document.body.scrollWidth) - innerWidth;
    if (overflow > 0) problems.add(`the page scrolls sideways by ${overflow} px`);
    if (innerWidth > innerHeight) return;
    for (const picture of [...document.querySelectorAll(".stage-room")].filter(isShown)) {
      const share = boxOf(picture).height / innerHeight;
      if (share < MIN_PICTURE_SHARE) problems.add(`the picture has only ${Math.floor(share * 100)}% of the height`);
    }
  }

  // Measure where things come to rest.
  for (const animation of document.getAnimations()) {
    if (animation.playbackRate !== 0 && animation.effect.getComputedTiming().endTime < Infinity) animation.finish();
  }
  const roots = [...document.querySelectorAll(within)];
  if (roots.length === 0) return [`nothing matches ${within}`];
  for (const root of roots) {
    const controls = [...root.querySelectorAll(CONTROLS)].filter(
      (control) => isShown(control) && !control.closest(EXEMPT),
    );
    for (const control of controls) {
      const partInView = checkEdges(control);
      // The box of a link that wraps includes its neighbors.
      if (control.getClientRects().length === 1) checkCover(control, partInView);
      checkHeight(control);
    }
    checkMainButton(controls);
    for (const text of shownTexts(root)) {
      checkLabel(text);
      checkWords(text);
      checkFont(text.parentElement);
    }
  }
  checkPage();
  return [...problems];
}

// Measurements of the Play page's layout and activity. Each runs in the page.

/** The label of each control in the window, apart from the nodes and links on the stage. */
export function visibleControls(page) {
  return page.locator("button, select, input, a[href], [role=slider], [role=button]").evaluateAll((controls) =>
    controls
      .filter((control) => {
        const { width, right, bottom } = control.getBoundingClientRect();
        return width > 1 && right > 0 && bottom > 0 && !control.closest(".stage");
      })
      .map((control) => control.getAttribute("aria-label") ?? control.textContent),
  );
}

/** Glossary terms and the rows of lists are content that can be clicked, so their text may repeat or be scrolled away. */
const CONTROLS =
  ":is(button, select, input, a[href]):not(:is(.word, .skip-link, .sr, li, .ev-list), :is(.sr, li, .ev-list) *):visible";

/** Lists the labels that several visible buttons in `root` share. */
export function repeatedLabels(root) {
  return root.locator(CONTROLS).evaluateAll((controls) =>
    controls
      .filter((control) => control.matches("button"))
      .map((button) => button.innerText.trim() || button.getAttribute("aria-label"))
      .filter((label, index, labels) => labels.indexOf(label) < index),
  );
}

/** Lists the visible controls in `root` that are covered or lie outside the window. */
export function coveredControls(root) {
  return root.locator(CONTROLS).evaluateAll((controls) => {
    if (controls.length < 5) return ["There are too few controls to check."];
    const isCovered = (control) => {
      // On a phone, the page's heading stays below a panel that covers it.
      if (control.matches("h1 .word")) return false;
      // The contents of panels and menus may be scrolled out of view.
      if (control.closest(".side-panel,.menu")) control.scrollIntoView({ block: "nearest" });
      const box = control.getClientRects()[0];
      // A running page may have removed the control since it was located.
      if (!box) return false;
      return [0.15, 0.5, 0.85]
        .map((fraction) => document.elementFromPoint(box.left + fraction * box.width, box.top + box.height / 2))
        .some((top) => !control.contains(top));
    };
    return controls.filter(isCovered).map((control) => control.innerText.trim() || control.getAttribute("aria-label"));
  });
}

/** Lists the controls and headings that extend past the left or right edge of the window. */
export function elementsOutsideWindow(page) {
  return page.locator("button, select, input, h1, h2, header a").evaluateAll((elements) =>
    elements
      .filter((element) => !element.closest(".sr,.skip-link,dialog,.menu,svg"))
      .filter((element) => {
        const box = element.getBoundingClientRect();
        return box.width > 0 && (box.right > innerWidth + 1 || box.left < -1);
      })
      .map((element) => element.outerHTML.slice(0, 90)),
  );
}

/** Lists the controls that are smaller than 44 by 44 pixels. WCAG exempts targets in a sentence: glossary terms. */
export function smallTouchTargets(page) {
  return page.locator("button:not(.word), select, input").evaluateAll((controls) =>
    controls
      .filter((control) => {
        const { width, height } = control.getBoundingClientRect();
        return width > 1 && Math.min(width, height) < 43.5;
      })
      .map((control) => control.outerHTML.slice(0, 80)),
  );
}

/** The cumulative layout shift since the page loaded. It ignores the headline, whose text follows the run. */
export function layoutShift(page) {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: "layout-shift", buffered: true });
    const isInHeadline = ({ node }) => Boolean(node?.parentElement?.closest(".headline"));
    const shifts = observer
      .takeRecords()
      .filter((entry) => !entry.hadRecentInput && !entry.sources.every(isInHeadline));
    return shifts.reduce((sum, entry) => sum + entry.value, 0);
  });
}

/** Counts the page's frame requests and canvas repaints for at least `ms`, and reports the `seconds` that passed. */
export function countActivity(page, ms = 500) {
  return page.evaluate(async (ms) => {
    const counts = { frames: 0, repaints: 0 };
    const spy = (owner, method, counter) => {
      const original = owner[method];
      owner[method] = function (...args) {
        counts[counter] += 1;
        return original.apply(this, args);
      };
      return () => (owner[method] = original);
    };
    const restores = [
      spy(window, "requestAnimationFrame", "frames"),
      spy(CanvasRenderingContext2D.prototype, "clearRect", "repaints"),
      spy(OffscreenCanvasRenderingContext2D.prototype, "clearRect", "repaints"),
    ];
    const start = performance.now();
    await new Promise((done) => setTimeout(done, ms));
    for (const restore of restores) restore();
    return { ...counts, seconds: (performance.now() - start) / 1000 };
  }, ms);
}

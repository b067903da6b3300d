// Random input for the Play page. It is dispatched in the page, because real input would take minutes.

/** The groups of controls that get random clicks. */
const CLICK_TARGETS = {
  "action bar": ".action-bar button:not([data-menu])",
  playback: ".transport button, .diagram-tools button[aria-keyshortcuts]",
  "inspector actions": ".panel-content .linkish",
  events: ".ev",
  "link actions": "[data-link-act]",
  steps: "[data-step]",
  "More menu": ".menu-item",
  "context menu": ".menu-item",
  nodes: ".node .hit",
  "event log filters": ".chip-button",
};

/** Menu items that may violate safety by design, or that take away the controls of other groups. */
const SKIPPED_ITEMS = /^(Wipe disk|Force-remove|Hide the message diagram|Disable a rule|Find a counterexample)/;

const CLOSED_INSPECT_TAB = { selector: ".panel-tabs button:last-of-type[aria-expanded=false]" };

/** For each group that is usually absent, the control that shows it. */
const OPENERS = {
  "inspector actions": CLOSED_INSPECT_TAB,
  events: CLOSED_INSPECT_TAB,
  "link actions": { key: "l" },
  steps: { speed: "steps" },
  "event log filters": { key: "e" },
  "More menu": { selector: ".action-bar [data-menu]" },
  "context menu": { selector: ".node .hit" },
};

const KEYS = [..."kpctwrhkpchw123450[]", " ", "ArrowLeft", "ArrowRight", "ArrowRight", "Escape", "End"];

/** Performs `count` actions from a fixed seed. Returns the number of clicks that hit a control, for each group. */
export function performRandomActions(page, count) {
  return page.evaluate(
    async ({ count, targets, openers, keys, skipped }) => {
      let seed = 20_261_123;
      const random = (below) => {
        seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fffffff;
        return Math.floor((seed / 0x80000000) * below);
      };
      const pick = (list) => list[random(list.length)];
      const options = { bubbles: true, cancelable: true };
      const press = (key, modifiers) =>
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key, ...options, ...modifiers }));
      const click = (element) => element?.dispatchEvent(new MouseEvent("click", options));
      const chooseSpeed = (value) => {
        const select = document.querySelector("select.speed");
        select.value = value;
        select.dispatchEvent(new Event("change", options));
      };
      const closeDialogs = () => document.querySelectorAll("dialog[open]").forEach((dialog) => dialog.close());
      const render = () => new Promise((done) => setTimeout(done));

      const hits = Object.fromEntries(Object.keys(targets).map((name) => [name, 0]));
      async function clickIn(name, isWanted = (text) => !skipped.test(text)) {
        const opener = openers[name];
        if (opener?.key) press(opener.key);
        if (opener?.selector) click(pick(document.querySelectorAll(opener.selector)));
        if (opener?.speed) chooseSpeed(opener.speed);
        if (opener) await render();
        const target = pick([...document.querySelectorAll(targets[name])].filter((one) => isWanted(one.textContent)));
        if (target) hits[name] += 1;
        click(target);
        // A dialog that the click opens appears after the next render.
        await render();
        closeDialogs();
        if (opener?.speed) chooseSpeed("auto");
        await render();
      }

      for (let done = 1; done <= count; done += 1) {
        const percent = random(100);
        if (percent < 45) press(pick(keys));
        else if (percent < 50) press("z", { ctrlKey: true, shiftKey: random(2) === 1 });
        else await clickIn(pick(Object.keys(targets)));
        if (done % 400 === 0) await clickIn("More menu", (text) => text === "Start the run again");
        if (done % 50 === 0) await new Promise(requestAnimationFrame);
      }
      return hits;
    },
    { count, targets: CLICK_TARGETS, openers: OPENERS, keys: KEYS, skipped: SKIPPED_ITEMS },
  );
}

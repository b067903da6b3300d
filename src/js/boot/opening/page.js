// Shows Play's page around the picture, as it was recorded: the header, the story, the buttons and the timeline.

export const NODE = ".st-part-body";
export const PLAY_BUTTON = "[aria-keyshortcuts=Space]";
/** The buttons whose labels name the selected node. */
export const ACTION_BUTTONS = ".action-bar [aria-disabled][aria-keyshortcuts]";
const NEEDS_SIMULATOR = "a[href^='#'], input, select, [role=slider], .stage";

export class RecordedPage {
  #root;
  #patches;
  #next = 0;
  #playButtonChanges;
  #actionLabels;
  /** @type {{ label: string, ariaDisabled: string | null }[] | undefined} With no node selected. A press stops the run. */
  #defaultActions;

  /**
   * @param {HTMLElement} root
   * @param {import("./recording.js").PageRecording} recording
   */
  constructor(root, { html, patches, playButtonChanges, actionLabels }) {
    this.#root = root;
    this.#patches = patches;
    this.#playButtonChanges = playButtonChanges;
    this.#actionLabels = actionLabels;
    root.innerHTML = html;
  }

  /** @param {number} position In real milliseconds. It never decreases. */
  draw(position) {
    while (this.#patches[this.#next]?.[0] <= position) {
      const [, ...change] = this.#patches[this.#next++];
      applyChange(this.#root.children[0], change);
    }
  }

  /** @param {number} node Counted from 0, or -1 for none. The action buttons name it. */
  showSelection(node) {
    const buttons = [...this.#root.querySelectorAll(ACTION_BUTTONS)];
    this.#defaultActions ??= buttons.map(({ textContent, ariaDisabled }) => ({ label: textContent, ariaDisabled }));
    const actions = this.#actionLabels[node]?.map((label) => ({ label, ariaDisabled: "false" }));
    (actions ?? this.#defaultActions).forEach(({ label, ariaDisabled }, index) => {
      buttons[index].children[0].textContent = label;
      buttons[index].ariaDisabled = ariaDisabled;
    });
  }

  /** The node that Partition begins with: the one that the action buttons name, or else the first. */
  get targetNode() {
    const labels = [...this.#root.querySelectorAll(ACTION_BUTTONS)].map((button) => button.textContent);
    return this.#root.querySelectorAll(NODE)[Number(labels.join().match(/\d/)?.[0] ?? 1) - 1];
  }

  /** Leaves only what works without the simulator: links to other pages, and pausing the recording. */
  disableControls() {
    const controls = this.#root.querySelectorAll(`button:not(${PLAY_BUTTON}), ${NEEDS_SIMULATOR}`);
    for (const control of controls) control.toggleAttribute("inert", true);
  }

  /** Turns Pause into Play, or back. */
  togglePlayButton() {
    const button = /** @type {Element} */ (this.#root.querySelector(PLAY_BUTTON));
    for (const change of this.#playButtonChanges[0]) applyChange(button, change);
    this.#playButtonChanges.reverse();
  }
}

/**
 * @param {Element} root
 * @param {import("./recording.js").Change} change
 */
function applyChange(root, [path, attribute, value]) {
  const element = path.reduce((parent, index) => parent.children[index], root);
  if (attribute === null) element.innerHTML = value ?? "";
  else if (value === null) element.removeAttribute(attribute);
  else element.setAttribute(attribute, value);
}

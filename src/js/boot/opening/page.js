// Shows Play's page around the picture, as it was recorded: the header, the story, the buttons and the timeline.

export class RecordedPage {
  #root;
  #patches;
  #next = 0;

  /**
   * @param {HTMLElement} root
   * @param {import("./recording.js").PageRecording} recording
   */
  constructor(root, { html, patches }) {
    this.#root = root;
    this.#patches = patches;
    root.innerHTML = html;
  }

  /** @param {number} position In real milliseconds. It never decreases. */
  draw(position) {
    while (this.#patches[this.#next]?.[0] <= position) {
      const [, path, attribute, value] = this.#patches[this.#next++];
      const element = path.reduce((parent, index) => parent.children[index], this.#root.children[0]);
      if (attribute === null) element.innerHTML = value ?? "";
      else if (value === null) element.removeAttribute(attribute);
      else element.setAttribute(attribute, value);
    }
  }
}

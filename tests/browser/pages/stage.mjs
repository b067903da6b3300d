// The cluster view: nodes, links and messages.

/** The center of an element, in viewport pixels. */
export async function centerOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

export class Stage {
  /** `root` is a page, a frame or any locator that contains one cluster view. */
  constructor(root) {
    this.view = root.locator(".stage");
    const view = this.view;
    this.room = root.locator(".stage-room");
    /** The button of each process. Its accessible name describes the process: "N4, candidate, ...". */
    this.nodes = view.locator("[data-slot]");
    /** The whole drawing of each process, including its labels. */
    this.nodeDrawings = view.locator(".node");
    this.leader = view.locator(".node:not(.server):has(.st-part-body path) [data-slot]");
    this.crashedNodes = view.locator(".node:has(.st-down) [data-slot]");
    /** The label beside each node. */
    this.labels = view.locator(".st-part-note");
    this.candidates = view.locator(".node:has(.st-vote)");
    this.links = view.getByRole("button", { name: /^Link / });
    this.messages = view.locator(".msg:not(.gone)");
    this.legend = root.getByRole("list", { name: "Legend" });
    /** The name of the message that is pointed at, selected or in focus. */
    this.messageName = view.locator(".st-message-name");
    this.messageControl = view.getByRole("group", { name: /^Messages in flight/ });
    /** The sides of a partition and their titles. */
    this.sides = view.locator(".st-part-backdrop");
    /** The service, the store and Zab's ranking, which screen readers get as one image. */
    this.boxes = view.getByRole("img").and(view.locator(":not(.st-board)"));
    /** The logs, the voter lists or the acceptors. */
    this.board = view.locator(".st-board");
    /** The card with the latest writes and their outcomes. */
    this.client = view.locator(".st-part-client");
    this.service = view.locator(".st-part-hub");
    this.servers = view.locator(".node.server");
    this.wall = view.getByRole("button", { name: /^Partition that separates / });
    this.cutLinks = view.getByRole("button", { name: /^Link .*, cut/ });
    /** What a gesture in progress will do. */
    this.preview = view.locator(".gesture");
  }

  /** The `within` option for axe. */
  static SELECTOR = ".stage";

  /** The button of a node: `node(2)` is N2. */
  node(number) {
    return this.view.locator(`[data-slot="${number - 1}"]`);
  }

  /** The center of a node, once it has stopped gliding. */
  async nodeCenter(number) {
    await this.view.locator(":scope:not(.st-moving)").waitFor();
    return centerOf(this.node(number));
  }

  /** The number of the node that `locator` matches, such as `stage.leader`. */
  async numberOf(locator) {
    return Number(await locator.getAttribute("data-slot")) + 1;
  }

  /** The midpoint of the uncovered link that is farthest from any message. Messages lie above links and take clicks. */
  freeLinkPoint() {
    return this.links.locator(".link-target").evaluateAll((links) => {
      const center = (element) => {
        const box = element.getBoundingClientRect();
        return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
      };
      const messages = [...links[0].closest(".stage").querySelectorAll(".msg:not(.gone)")].map(center);
      const clearance = ({ x, y }) => Math.min(1e9, ...messages.map((other) => Math.hypot(other.x - x, other.y - y)));
      const uncovered = links.filter((link) => document.elementFromPoint(center(link).x, center(link).y) === link);
      return uncovered.map(center).sort((a, b) => clearance(b) - clearance(a))[0];
    });
  }

  /** The text that overlaps other text or leaves the stage, as the browser lays it out. Messages are exempt. */
  misplacedText() {
    return this.view.locator(".scene").evaluate((scene) => {
      const bounds = scene.getBoundingClientRect();
      const labels = [...scene.querySelectorAll("text:not(.msg *)")]
        .filter((text) => text.textContent)
        .map((text) => {
          // A text's box includes the font's line gap.
          const { left, right, top, bottom, height } = text.getBoundingClientRect();
          return { text: text.textContent, left, right, top: top + height / 5, bottom: bottom - height / 5 };
        });
      if (labels.length < 5) return ["The stage has too little text to check."];
      const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      const isInside = (a) =>
        a.left >= bounds.left && a.right <= bounds.right && a.top >= bounds.top && a.bottom <= bounds.bottom;
      return labels.filter((a) => !isInside(a) || labels.some((b) => a !== b && overlap(a, b))).map((a) => a.text);
    });
  }

  /** The size of the smallest text in the picture, in CSS pixels as it appears on the screen. */
  smallestText() {
    return this.view
      .locator(".scene text")
      .evaluateAll((texts) =>
        Math.min(...texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)),
      );
  }

  /** The center of a message that nothing covers, or undefined. */
  freeMessagePoint() {
    return this.messages.evaluateAll((messages) => {
      for (const message of messages) {
        const box = message.getBoundingClientRect();
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        if (message.contains(document.elementFromPoint(x, y))) return { x, y };
      }
    });
  }
}

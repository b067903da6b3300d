// The external store: its card on the stage, and the Fencing tab with the workload, the switch and the ledger.

export class Store {
  /** `root` is a page, a frame or any locator that contains one store. */
  constructor(root) {
    /** The store as the stage draws it. */
    this.card = root.locator(".st-part-store");

    this.tab = root.getByRole("group", { name: "Side panel" }).getByRole("button", { name: "Fencing" });
    this.panel = root.getByRole("region", { name: "Fencing", exact: true });
    this.workload = this.panel.getByRole("combobox", { name: /^Workload/ });
    this.fencingSwitch = this.panel.getByRole("switch", { name: "Fencing", exact: true });
    /** The Fencing tab's button, or the hint's while that tab is closed. */
    this.replayButton = root.getByRole("button", { name: /^Replay with (?!all rules)/ });

    this.ledger = root.getByRole("region", { name: /^Shared store/ });
    const ledger = this.ledger;
    this.corruptedLedger = ledger.and(root.locator(".corrupted"));
    this.title = ledger.getByRole("heading");
    this.icon = ledger.locator(".ledger-sign");
    this.fencingNote = ledger.locator(".ledger-guard");
    this.highestToken = ledger.locator(".ledger-high span");
    this.summary = ledger.locator("footer");
    this.writes = ledger.getByRole("listitem");
    this.staleWrites = ledger.locator(".ledger-row.stale");
    this.rejectedWrites = ledger.locator(".ledger-row.refused");
    this.conflictingWrites = ledger.locator(".ledger-row.conflict");
    this.overwrittenWrites = ledger.locator(".ledger-row.undone");
    this.tokens = ledger.locator(".ledger-row .seal-number");
    this.workItemNumbers = ledger.locator(".ledger-work text");
  }

  workItemShapes = (write) => write.locator(".ledger-work path");

  /** Opens the Fencing tab, unless it is open. */
  async open() {
    if ((await this.tab.getAttribute("aria-expanded")) !== "true") await this.tab.click();
    await this.panel.waitFor();
  }

  /** Adds a store to a run that has none. Takes the name of a workload, such as "Seat sales". */
  async add(name) {
    await this.open();
    await this.panel.getByRole("button", { name }).click();
    await this.ledger.waitFor();
  }

  /** The parts of the Fencing tab that extend past its left or right edge. */
  overflowingParts() {
    return this.panel.evaluate((panel) => {
      const { left, right } = panel.getBoundingClientRect();
      const overflows = (box) => box.width > 0 && (box.left < left - 1 || box.right > right + 1);
      const parts = [...panel.querySelectorAll(".fencing-tab > *, .ledger > *, .ledger-row")];
      return parts.filter((part) => overflows(part.getBoundingClientRect())).map((part) => part.className);
    });
  }
}

// Step by step on the Play page.
import { PlayPage } from "./play.mjs";

export class StepsPage extends PlayPage {
  constructor(page) {
    super(page);
    this.list = page.getByRole("region", { name: "What happens next?" });
    this.rows = this.list.locator(".step-row:has(.step-message)");
    this.stepTitle = page.locator(".step-story h1");
    this.status = page.locator(".step-status");
    this.undoStepButton = page.locator(".step-controls").getByRole("button", { name: "Undo" });
    this.mainButton = page.locator(".step-controls .primary");
    this.rowNumbers = page.locator(".step-diagram .st-end");
    this.diagram = page.getByRole("img", { name: "Diagram of the steps" });
    this.markedMessage = page.locator(".msg.chosen");
  }

  async start(route) {
    await this.open(route, { firstVisit: true });
    await this.withTimeline(() => this.speed.selectOption({ label: "Step by step" }));
    await this.list.waitFor();
  }

  view = (name) => this.page.locator(".step-controls").getByRole("button", { name });
  /** Presses the button with this name in the list, such as "Time out N1" or /^Drop Prepare .* to N2/. */
  choose = (name) => this.list.getByRole("button", { name }).first().click();
  deliver = (message, from, to) => this.choose(new RegExp(`^Deliver ${message}.* from ${from} to ${to}$`));
}

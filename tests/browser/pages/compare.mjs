// The Compare page.
import { PlayPage } from "./play.mjs";
import { Stage } from "./stage.mjs";
import { Store } from "./store.mjs";

class Side {
  constructor(page, name) {
    this.root = page.getByRole("region", { name: `Run on the ${name}` });
    this.stage = new Stage(this.root);
    this.headline = this.root.getByRole("heading", { level: 2 }).first();
    this.algorithm = this.root.getByRole("combobox", { name: "Algorithm" });
    this.fencing = this.root.getByRole("combobox", { name: "Fencing" });
    this.note = this.root.locator(".run-note[role=status]");
    this.ruleLabel = this.root.locator(".rule-label");
    this.store = new Store(this.root);
  }
}

export class ComparePage {
  constructor(page) {
    this.page = page;
    this.left = new Side(page, "left");
    this.right = new Side(page, "right");
    this.sides = [this.left, this.right];
    this.scenario = page.getByRole("combobox", { name: "Scenario for both runs" });
    this.faults = page.getByRole("group", { name: "Faults for both runs" });
    this.crash = this.faults.getByRole("button", { name: /^Crash (leader|N\d)/ });
    this.resume = this.faults.getByRole("button", { name: "Resume" });
    this.more = this.faults.getByRole("button", { name: "More" });
    this.overviews = page.getByRole("region", { name: /^Overview of the (left|right) run$/ });
    this.verdicts = page.locator(".verdict");
    this.conclusion = page.locator(".conclusion");
    this.results = page.getByRole("region", { name: "Result", exact: true });
    this.answer = page.locator(".question-verdict");
    this.next = page.locator(".question-next");
    this.position = page.getByRole("slider", { name: "Time in both runs" });
    this.ruleEffect = page.locator(".rule-effect");
    this.problems = page.locator(".complaints-lines");
  }

  showResults = () => new PlayPage(this.page).showTab("Result");

  async undo() {
    await this.more.click();
    await new PlayPage(this.page).menuItem("Undo").click();
  }

  /** The left and the right cell of a row in the results table. */
  result(name) {
    return this.results.getByRole("row", { name }).getByRole("cell");
  }
}

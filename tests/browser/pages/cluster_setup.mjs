// The dialog that sets up a cluster, and the regions on the stage.
import { expect } from "../support/test.mjs";

export class ClusterSetup {
  /** @param {import("./play.mjs").PlayPage} play */
  constructor(play) {
    this.play = play;
    this.dialog = play.root.getByRole("dialog", { name: "Set up the cluster" });
    this.startButton = this.dialog.getByRole("button", { name: "Start the run" });
    this.timing = this.dialog.getByRole("status");
    this.facts = play.root.getByRole("region", { name: "Regions" });
  }

  field = (name) => this.dialog.getByRole("textbox", { name, exact: true });
  list = (name) => this.dialog.getByRole("combobox", { name, exact: true });
  region = (name) => this.play.stage.view.getByRole("button", { name, exact: true });

  async open() {
    await this.play.openClusterMenu();
    await this.play.menuItem("Set up the cluster").click();
  }

  /** Takes the text for each field, by the field's name. */
  async fill(texts) {
    for (const [name, text] of Object.entries(texts)) await this.field(name).fill(text);
  }

  async submit() {
    await this.startButton.click();
    await expect(this.dialog).toBeHidden();
  }

  async start() {
    await this.submit();
    await this.play.expectPlaying();
  }
}

export class ExamForm extends ClusterSetup {
  /** @param {import("./play.mjs").PlayPage} play */
  constructor(play) {
    super(play);
    this.dialog = play.root.getByRole("dialog", { name: "Who can be elected?" });
    this.startButton = this.dialog.getByRole("button", { name: "Show the question" });
    this.handoutButton = this.dialog.getByRole("button", { name: "Print a handout" });
  }

  down = (node) => this.dialog.getByRole("checkbox", { name: `Down, ${node}` });

  async open() {
    await this.play.chooseTool(/^Who can be elected/);
  }
}

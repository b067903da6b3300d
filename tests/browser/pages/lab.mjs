// The Lab.
import { expect } from "../support/test.mjs";

export class LabPage {
  constructor(page) {
    this.page = page;
    // The German tests use these three, so they don't depend on an English name.
    this.trials = page.locator("[data-act=Trials]");
    this.startOrStop = page.locator("[data-act=RunLab]");
    this.progress = page.locator(".lab-progress");

    this.settings = page.getByRole("main");
    this.errors = this.settings.getByRole("alert").getByRole("listitem");
    this.reset = this.button("Reset to original settings");
    this.latency = this.settings.getByRole("textbox", { name: "One-way latency" });
    this.picker = this.settings.getByRole("combobox", { name: "Experiment" });
    this.nodes = this.settings.getByRole("spinbutton", { name: "Nodes" });
    this.compareWith = this.settings.getByRole("combobox", { name: "Compare with" });
    this.parameter = this.settings.getByRole("combobox", { name: "Parameter to vary" });

    this.plot = page.getByRole("region", { name: "Results", exact: true }).getByRole("img");
    this.readout = page.locator(".lab-readout");
    this.findings = page.getByRole("region", { name: "Summary" }).getByRole("listitem");
    this.spuriousLimit = page.getByLabel("Your limit on spurious elections per hour");
    this.answer = page.getByRole("region", { name: "Answer" });
    this.recommendation = this.answer.getByRole("heading");
    this.settingsToggle = page.locator(".lab-options summary");
    this.bars = page.getByRole("figure").getByRole("row");
    this.showTable = this.button("Show all numbers");
    this.rows = page.getByRole("region", { name: "Results table" }).locator("tbody").getByRole("row");
    this.runLinks = this.rows.getByRole("link");
    this.exportCsv = this.button("Export CSV");
    this.exportPng = this.button("Export PNG");
  }

  button(name) {
    return this.page.getByRole("button", { name });
  }

  slider(name) {
    return this.settings.getByRole("slider", { name });
  }

  async openSettings() {
    if (await this.trials.isHidden()) await this.settingsToggle.click();
  }

  async run(trials) {
    await this.openSettings();
    await this.trials.fill(String(trials));
    await this.startOrStop.click();
  }

  expectFinished(runs) {
    return expect(this.progress).toContainText(`Finished ${runs} runs in `, { timeout: 60_000 });
  }

  /** The number of distinct colors in the plot. */
  plotColors() {
    return this.plot.evaluate((canvas) => {
      const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      return new Set(new Uint32Array(data.buffer)).size;
    });
  }

  /** Moves the mouse down the middle of the plot until it is over a run, and clicks it. */
  async clickRunInPlot() {
    const { x, y, width, height } = await this.plot.boundingBox();
    for (const fraction of [0.5, 0.25, 0.75, 0.125])
      for (let top = 20; top < height; top += 20) {
        await this.page.mouse.move(x + width * fraction, y + top);
        if (/Click to open run/.test(await this.readout.textContent()))
          return this.page.mouse.click(x + width * fraction, y + top);
      }
    throw new Error("The mouse found no run in the plot.");
  }
}

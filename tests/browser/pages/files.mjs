// The dialogs that import, export and edit a run, and the messages about links and files that fail to open.
import { expect } from "../support/test.mjs";
import { PlayPage } from "./play.mjs";

/** Whether an element fits the viewport's width without scrolling sideways. */
export const fitsWidth = (locator) =>
  locator.evaluate(
    (element) => element.scrollWidth <= element.clientWidth + 1 && element.getBoundingClientRect().right <= innerWidth,
  );

export class FilesDialog {
  constructor(page) {
    this.page = page;
    this.root = page.getByRole("dialog", { name: "Import or export" });
    this.content = this.root.locator(".dialog-content");
    this.exportRun = this.root.getByRole("button", { name: "Export", exact: true });
    this.exportJsonLines = this.root.getByRole("button", { name: "Export as JSON Lines" });
    this.exportShiViz = this.root.getByRole("button", { name: "Export for ShiViz" });
    this.error = this.root.getByRole("alert");
    this.runs = this.root.getByRole("listitem");
    /** The name fields of the runs other than the current one. */
    this.otherRunNames = this.runs.filter({ hasNotText: "current run" }).getByRole("textbox");
    /** Covers the page while a file is dragged over it. */
    this.dropHint = page.getByText("Drop the file to import it");
  }

  switchTo = (run) => this.root.getByRole("button", { name: `Switch to ${run}` });
  openFromMenu = () => new PlayPage(this.page).chooseFromMenu("Import or export");

  async open() {
    await this.page.keyboard.press("o");
    await expect(this.root).toBeVisible();
  }

  async close() {
    await this.page.keyboard.press("Escape");
    await expect(this.root).toBeHidden();
  }

  import(name, text) {
    const file = { name, mimeType: "application/json", buffer: Buffer.from(text) };
    return this.root.locator("input[type=file]").setInputFiles(file);
  }
}

/** The "Edit as text" dialog. */
export class TextEditor {
  constructor(page) {
    this.page = page;
    this.root = page.getByRole("dialog", { name: "Edit as text" });
    this.content = this.root.locator(".dialog-content");
    this.field = this.root.getByRole("textbox", { name: "Scenario file for this run" });
    /** The copy of the text behind the field, which carries the error marks. */
    this.backdrop = this.root.locator(".text-lines");
    this.markedLines = this.backdrop.locator(".wrong");
    this.problems = this.root.getByRole("listitem");
    this.warnings = this.root.locator(".text-found .doubt");
    this.status = this.root.getByRole("status");
    this.apply = this.root.getByRole("button", { name: "Apply" });
    this.undo = this.root.getByRole("button", { name: "Undo" });
    this.export = this.root.getByRole("button", { name: "Export" });
    this.draftMark = this.root.getByText(/^Draft:/);
    this.earlierDraft = this.root.getByRole("button", { name: "Restore earlier draft" });
  }

  goToLine = (number) => this.root.getByRole("button", { name: `Line ${number}` });
  openFromMenu = () => new PlayPage(this.page).chooseFromMenu("Edit as text");
  selection = () => this.field.evaluate((field) => field.value.slice(field.selectionStart, field.selectionEnd));

  markedLineNumbers = () =>
    this.backdrop.evaluate(({ children }) => [...children].flatMap((line, i) => (line.className ? [i + 1] : [])));

  async open() {
    await this.page.keyboard.press("y");
    await expect(this.field).toBeVisible();
  }

  async close() {
    await this.page.keyboard.press("Escape");
    await expect(this.root).toBeHidden();
  }
}

/** The bar that reports problems with a URL, a link or a file. */
export class AlertBar {
  constructor(page) {
    this.root = page.locator(".complaints");
    this.dismiss = this.root.getByRole("button", { name: "Dismiss" });
  }
}

/** The dialog that appears after a panic. */
export class CrashScreen {
  constructor(page) {
    this.root = page.getByRole("dialog", { name: "Conclave stopped" });
    this.report = this.root.getByLabel("Report");
    this.goBack = this.root.getByRole("button", { name: "Go back ten seconds" });
  }

  /** Does what the app's panic hook does. */
  simulatePanic = () =>
    this.root.page().evaluate(() => {
      document.documentElement.dataset.failure = "panicked in a test";
      dispatchEvent(new Event("conclave-failed"));
    });
}

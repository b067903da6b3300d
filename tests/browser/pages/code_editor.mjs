// The panel for custom algorithms, with its bug search and guided tasks, and the dialog that asks before running code.
import { readRepoFile } from "../support/repo.mjs";
import { expect } from "../support/test.mjs";

/** The text of a script in crates/custom/samples. */
export const sample = (file) => readRepoFile(`crates/custom/samples/${file}`);

/** A script that solves the task write-1. */
export function firstStepSolution() {
  const reset = 'node.setTimer("election", 150, 300);';
  const campaign = `node.disk.term++; node.disk.votedFor = node.id; node.memory.role = "candidate";
    node.broadcast({ type: "RequestVote" }); ${reset}`;
  return sample("course/skeleton.js")
    .replace("// Step 1: start the election timer.", reset)
    .replace("// Step 1: start an election.", campaign);
}

export class CodeEditor {
  constructor(page) {
    this.page = page;
    this.root = page.getByRole("complementary", { name: "Your algorithm" });
    this.field = this.root.getByRole("textbox", { name: "JavaScript code that every node runs" });
    this.lines = this.root.locator(".cm-line");
    this.scroller = this.root.locator(".cm-scroller");
    this.firstLine = this.lines.first();
    this.failingLine = this.root.locator(".cm-failing");
    this.actingLines = this.root.locator(".cm-acting");
    this.completions = page.getByRole("listbox", { name: "Completions" });
    this.error = this.root.locator(".code-error");
    this.running = this.root.getByText("This code is running");
    this.runningInAnyLanguage = page.locator(".code-status:not(.edited)");
    this.edited = this.root.getByText("This code isn't running yet");
    this.runButton = this.button("Run");
    this.download = this.button("Download");
    this.openOwnDraft = this.button("Open my draft");
    this.switchVersion = this.button("Switch version");
    this.discardVersion = this.button("Discard the version shown");
    this.draftWarning = this.root.getByText("can't save your draft");
    this.taskWarning = this.root.getByText("can't save your solved tasks");
    this.call = this.root.locator(".code-call strong");
    this.nextCall = this.button("Next handler call");
    this.previousCall = this.button("Previous handler call");
    this.apiReference = this.root.getByText("API reference", { exact: true });

    this.findBug = this.button("Find my bug");
    this.stopSearch = this.button("Stop");
    /** A finding is in the side panel. Other results are below the code. */
    this.anyResult = page.locator(".find-result");
    this.searchLonger = this.anyResult.getByRole("button", { name: "Search longer" });
    this.replay = this.anyResult.getByRole("button", { name: "Replay", exact: true });
    this.faults = this.anyResult.locator(".find-fault");
    this.votes = this.anyResult.getByRole("listitem").filter({ hasText: "Vote" });
    this.rerunNote = this.anyResult.locator(".find-rerun");

    this.task = this.root.locator(".code-task");
    this.check = this.button("Check");
    this.showHint = this.button("Show a hint");
    this.hints = this.task.locator(".task-hints p");
    this.explanation = this.task.locator(".task-passed");
    this.nextTask = this.task.getByRole("link", { name: "Next:" });
    this.allTasks = this.task.getByRole("link", { name: "All tasks" });
  }

  /** The `within` option for axe. */
  static SELECTOR = ".code-panel, .result-page";

  button(name) {
    return this.root.getByRole("button", { name, exact: true });
  }

  /** The search result of one kind, such as "searching", "nothing" or "two_leaders". */
  result = (kind) => this.page.locator(`.find-result[data-result=${kind}]`);
  line = (text) => this.lines.filter({ hasText: text });
  expectRunning = () => expect(this.running).toBeVisible();

  /** The number of lines of code that are entirely in view. */
  visibleLineCount() {
    return this.scroller.evaluate((scroller) => {
      const { top, bottom } = scroller.getBoundingClientRect();
      const boxes = [...scroller.querySelectorAll(".cm-line")].map((line) => line.getBoundingClientRect());
      return boxes.filter((box) => box.top >= Math.max(top, 0) && box.bottom <= Math.min(bottom, innerHeight)).length;
    });
  }

  async replaceCode(code) {
    await this.field.press("ControlOrMeta+a");
    await this.page.keyboard.insertText(code);
    await this.page.keyboard.press("ControlOrMeta+Home");
  }

  async run(code) {
    await this.replaceCode(code);
    await this.runButton.click();
    await this.expectRunning();
  }

  openFile(name, code) {
    const file = { name, mimeType: "text/javascript", buffer: Buffer.from(code) };
    return this.root.locator("input[type=file]").setInputFiles(file);
  }
}

/** `root` is a page or a frame locator. */
export class ConsentDialog {
  constructor(root) {
    this.root = root.getByRole("dialog", { name: "This simulation contains code" });
    this.code = this.root.getByRole("region");
    this.approve = this.root.getByRole("button", { name: "Run this code" });
    this.decline = this.root.getByRole("button", { name: "Cancel" });
  }

  /** The `within` option for axe. */
  static SELECTOR = ".consent";
}

/** The list of coding tasks on the Learn page. */
export class TaskList {
  constructor(page) {
    this.root = page.locator(".code-path");
    this.tasks = this.root.getByRole("listitem").getByRole("link");
    this.finished = this.tasks.filter({ has: page.locator(".finished") });
  }
}

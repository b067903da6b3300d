// "Find my bug" and the guided path to writing an election.
import { CodeEditor, TaskList, sample } from "./pages/code_editor.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { reload } from "./support/navigation.mjs";
import { VIEWPORTS, expectAccessible, expectNoSidewaysScroll } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const RAFT = sample("raft.js");
const COUNTS_TWICE = RAFT.replace("if (node.memory.votes.includes(from)) return;", "");
/** A whole search takes a while on a busy machine. */
const SEARCH = { timeout: 240_000 };

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });
test.describe.configure({ timeout: 300_000 });

async function open(page, route = "#/play/custom") {
  await openApp(page, route, { firstVisit: true });
  return new CodeEditor(page);
}

test("the search shows a counterexample, and reruns it after each edit", async ({ page }) => {
  const editor = await open(page);
  await editor.replaceCode(COUNTS_TWICE);
  await editor.findBug.click();
  await expect(editor.result("two_leaders")).toHaveText(/both became leader in term \d.*This run has 5 nodes/, SEARCH);
  await editor.faults.filter({ hasText: "duplicated" }).first().click();
  await editor.expectRunning();
  await expectAccessible(page, { within: CodeEditor.SELECTOR });

  await editor.replaceCode(`// Edited\n${COUNTS_TWICE}`);
  await expect(editor.replay).toBeDisabled();
  await editor.findBug.click();
  await expect(editor.rerunNote).toContainText("still fails", SEARCH);

  await editor.replaceCode(RAFT);
  await editor.findBug.click();
  await expect(editor.result("searching")).toContainText("no longer fails", SEARCH);
  await expect(editor.result("searching")).toContainText(/Runs so far: \d/, SEARCH);
  await editor.stopSearch.click();
  await expect(editor.result("stopped")).toBeVisible();
  await expect.poll(() => page.workers().length).toBe(0);
});

test("a task shows its text, unwrapped code and the votes, and no tour", async ({ page }) => {
  const [editor, play] = [await open(page, "#/play/custom?task=bug-3"), new PlayPage(page)];
  await editor.expectRunning();
  for (const viewport of [VIEWPORTS.desktop, { width: 1024, height: 640 }, VIEWPORTS.embed, VIEWPORTS.phone]) {
    await page.setViewportSize(viewport);
    await expect(editor.task).toBeInViewport({ ratio: 1 });
    await expect.poll(() => editor.visibleLineCount()).toBeGreaterThanOrEqual(6);
    const heights = await editor.lines.evaluateAll((lines) => lines.map((line) => line.offsetHeight));
    expect(Math.max(...heights)).toBeLessThan(1.5 * Math.min(...heights));
    await expect(play.hint).toBeHidden();
    await expect(play.algorithmPicker).toHaveCount(0);
    await expectNoSidewaysScroll(page);
  }
  await editor.check.click();
  await expect(editor.result("two_leaders")).toBeVisible(SEARCH);
  await expect(editor.votes.first()).toBeInViewport();
  await expect(play.stage.view).toBeInViewport({ ratio: 0.9 });

  await page.setViewportSize(VIEWPORTS.desktop);
  await expect(editor.votes.last()).toBeInViewport();
  await expect(editor.task).toBeInViewport();
  await expect.poll(() => editor.visibleLineCount()).toBeGreaterThanOrEqual(20);
});

/** Makes each worker run one round of a search, and give the same reply to every later one. */
function repeatFirstRound(page) {
  return page.addInitScript(() => {
    window.Worker = class extends Worker {
      #reply;
      constructor(...args) {
        super(...args);
        this.addEventListener("message", ({ data }) => (this.#reply ??= data.text && data));
      }
      postMessage(task) {
        if (!this.#reply) return super.postMessage(task);
        setTimeout(() => this.dispatchEvent(new MessageEvent("message", { data: this.#reply })));
      }
    };
  });
}

test("a search that finds nothing counts its runs and can continue", async ({ page }) => {
  await repeatFirstRound(page);
  const editor = await open(page);
  await editor.expectRunning();
  await editor.findBug.click();
  await expect(editor.result("nothing")).toHaveText(/^No violation found in 10,000 runs/, SEARCH);
  await editor.searchLonger.click();
  await expect(editor.result("nothing")).toHaveText(/^No violation found in [1-9]\d,000 runs/, SEARCH);
  await expect(editor.result("nothing")).not.toContainText("10,000");
  await editor.field.press("Enter");
  await expect(editor.anyResult).toHaveCount(0);
});

test("the editor stays where the user is reading, and shows errors at their line as plain text", async ({ page }) => {
  const editor = await open(page, "#/play/custom?task=bug-1");
  const scrollTop = () => waitInPage(page, 100).then(() => editor.scroller.evaluate((it) => it.scrollTop));
  await editor.expectRunning();
  await editor.findBug.click();
  await expect(editor.result("no_leader")).toBeVisible(SEARCH);
  expect(await scrollTop(), "after a finding opens").toBe(0);
  await editor.nextCall.click();
  await expect.poll(scrollTop, { message: "after a step" }).toBeGreaterThan(0);

  // Hold the workers back, so that the error arrives after the user has turned to the code.
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.context().route("**/lab-worker.js", (route) => held.then(() => route.continue()));
  await editor.replaceCode(RAFT.replace(/node.send.*StaleTerm.*/, 'throw new Error("<i>old</i>");'));
  await editor.findBug.click();
  await editor.field.press("ControlOrMeta+Home");
  release();
  await expect(editor.result("runtime_error")).toContainText("<i>old</i>", SEARCH);
  expect(await scrollTop(), "less than a line, after a late error").toBeLessThan(10);

  await editor.scroller.evaluate((it) => it.scrollTo(0, it.scrollHeight / 2));
  await expect(editor.failingLine).toContainText("throw new Error");

  await editor.replaceCode("function (");
  await editor.findBug.click();
  await expect(editor.error).toContainText("Line 1");
  await expect(editor.anyResult).toHaveCount(0);
});

test("an exercise leads from Learn to its explanation and back", async ({ page, requests }) => {
  const [editor, list] = [await open(page, "#/learn"), new TaskList(page)];
  await expect(list.root).toContainText("0 of 9 tasks solved");
  expect(requests.filter((url) => /sandbox|editor\.(js|ftl)/.test(url))).toEqual([]);
  await list.tasks.first().click();
  await expect(editor.task).toContainText("Bug 1 of 5");
  await editor.check.click();
  await expect(editor.result("no_leader")).toBeVisible(SEARCH);
  await editor.showHint.click();
  await editor.replaceCode(RAFT);
  await editor.button("Reset").click();
  await reload(page);
  await expect(editor.hints).toHaveCount(1);
  await editor.switchVersion.click();
  await editor.check.click();
  await expect(editor.explanation).toContainText("split vote", SEARCH);
  await expectAccessible(page, { within: CodeEditor.SELECTOR });
  await editor.nextTask.click();
  await expect(editor.task).toContainText("Bug 2 of 5");
  await expect(editor.line("This script has one bug.")).toBeVisible();
  await editor.allTasks.click();
  await expect(list.root).toBeFocused();
  await expect(list.root).toContainText("1 of 9 tasks solved");
});

test("a writing step says what is missing", async ({ page }) => {
  const editor = await open(page, "#/play/custom?task=write-1");
  await expect(editor.line("Step 1: start the election timer.")).toBeVisible();
  await editor.check.click();
  await expect(editor.result("unmet")).toContainText("didn't ask each of its peers", SEARCH);
});

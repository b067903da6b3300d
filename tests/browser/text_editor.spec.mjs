// "Edit as text": the run as a scenario file that is validated while the user types.
import { FilesDialog, TextEditor, fitsWidth } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { openApp } from "./support/app.mjs";
import { download, paste } from "./support/files.mjs";
import { asksBeforeLeaving } from "./support/navigation.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test.beforeEach(({ page }) => openApp(page, "#/play/raft?n=5&seed=7&t=2.5s"));

test("the text lists the user's actions, and an edit keeps the time and can be undone", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), new TextEditor(page)];
  const expectLastAction = (name) => play.expectLastAction(new RegExp(name));
  const expectNodes = async (count) => {
    await expect(play.stage.nodes).toHaveCount(count);
    expect(await play.time()).toBe(2500);
  };
  await page.keyboard.press("k");
  await expectLastAction("crashed");
  await editor.open();
  const original = await editor.field.inputValue();
  expect(original).toMatch(/^title: ""\nalgorithm: raft\nnodes: 5\nseed: 7\n/);
  expect(original).toMatch(/\ninterventions:\n {2}- \{ at: 2500ms, crash: \d \}\n$/);
  const applyEdit = async () => {
    await editor.field.fill(original.replace('title: ""', "title: Seven").replace("nodes: 5", "nodes: 7 # more"));
    await expect(editor.status).toHaveText("No errors found.");
    await page.keyboard.press("Control+Enter");
    await expect(editor.status).toContainText("Changes applied");
    await expectNodes(7);
  };
  await applyEdit();
  await editor.undo.click();
  await expectNodes(5);
  await expect(editor.field).toHaveValue(original);

  await test.step("the page undoes and redoes an edit in order with other actions", async () => {
    await applyEdit();
    await editor.close();
    await expectLastAction("text");
    await page.keyboard.press("2");
    await page.keyboard.press("p");
    await expectLastAction("paused");
    await page.keyboard.press("Control+z");
    await expectLastAction("text");
    await expectNodes(7);
    await play.undo();
    await expectNodes(5);
    await expectLastAction("crashed");
    await page.keyboard.press("Control+z");
    await play.expectNoActions();
    for (const action of ["crashed", "text", "paused"]) {
      await page.keyboard.press("Control+Shift+z");
      await expectLastAction(action);
    }
    await expectNodes(7);
  });
});

test("errors are marked at their lines, and unapplied text is kept", async ({ page }) => {
  const editor = new TextEditor(page);
  await editor.open();
  await editor.field.press("Control+End");
  await page.keyboard.type("# not yet");
  await editor.close();
  await editor.open();
  await expect(editor.field).toHaveValue(/# not yet$/);

  await editor.field.fill("algorithm: raft\nnods: 3\nscript:\n  - { at: 1s, write: x }\n");
  await expect.poll(editor.markedLineNumbers).toEqual([2, 4]);
  await expect(editor.markedLines.first()).toContainText('did you mean "nodes"?');
  await editor.apply.click();
  await expect.poll(editor.selection).toBe("nods: 3");
  await editor.goToLine(4).click();
  await expect.poll(editor.selection).toBe("  - { at: 1s, write: x }");
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.keyboard.type("- ");
  await expect(editor.field, "a new line keeps the indentation").toHaveValue(/\n {2}- $/m);
});

test("a draft survives a reload and an import, and the imported file comes back as written", async ({ page }) => {
  const [play, editor, files] = [new PlayPage(page), new TextEditor(page), new FilesDialog(page)];
  const draft = "algorithm: raft\nnodes: 4 # not yet\n";
  const file = "# Mine\nalgorithm: raft\nnodes: 3\nfirst_leader: 2\nscript:\n  - { at: 1s, restart: 1 }\nuntil: 2s\n";
  await editor.open();
  await editor.field.fill(draft);
  await play.reload();
  expect(await asksBeforeLeaving(page), "closing the tab would lose the draft").toBe(true);
  await files.open();
  await expect(files.root).toContainText("This export leaves out your draft");
  await files.close();
  await editor.open();
  await expect(editor.draftMark).toBeVisible();
  expect((await download(editor.export)).text).toBe(draft);
  await expect(play.stage.nodes).toHaveCount(5);

  const upload = { name: "mine.yaml", mimeType: "text/plain", buffer: Buffer.from(file) };
  await editor.root.locator("input[type=file]").setInputFiles(upload);
  await expect(editor.field).toHaveValue(file);
  await expect(editor.warnings).toContainText(["Line 6"]);
  await expect(editor.draftMark).toBeHidden();
  await play.reload();
  await files.open();
  expect(await download(files.exportRun)).toMatchObject({ name: expect.stringMatching(/\.yaml$/), text: file });
  await files.close();
  await editor.open();
  await editor.earlierDraft.click();
  await expect(editor.field).toHaveValue(draft);
});

test("the editor, Export and Figure say when an action has replaced first_leader", async ({ page }) => {
  const [play, editor, files] = [new PlayPage(page), new TextEditor(page), new FilesDialog(page)];
  const share = new ShareDialog(page);
  const notice = 'keeps the old field as "x-first_leader"';
  await editor.open();
  await editor.field.fill("algorithm: raft\nfirst_leader: 2\n");
  await editor.apply.click();
  await expect(editor.status).toContainText("Changes applied");
  await expect(editor.root).not.toContainText(notice);
  expect(await asksBeforeLeaving(page), "the draft is applied").toBe(false);
  await editor.close();
  await play.seek(0);
  await play.crashNode(2);
  await page.setViewportSize({ width: 390, height: 664 });
  for (const dialog of [editor, files]) {
    await dialog.open();
    await expect(dialog.root.getByText(notice)).toBeInViewport();
    await dialog.close();
  }
  await share.open("Figure");
  await expect(share.root).toContainText(notice);
});

test("a pasted scenario is imported, or opens in the editor if it has errors", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), new TextEditor(page)];
  await paste(play.main, "Try this:\n\n```yaml\nalgorithm: bully\nnodes: 3\n```\n");
  await expect(play.notice).toHaveText("Imported pasted text.");
  await expect(play.algorithmPicker).toHaveText(/Bully/);
  await paste(play.main, "algorithm: bully\nnodes: many\n");
  await expect(editor.problems).toContainText(["nodes: must be an integer"]);
  await expect(editor.field).toHaveValue("algorithm: bully\nnodes: many\n");
});

test("the editor is accessible and fits, and closes on a phone when the text is applied", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), new TextEditor(page)];
  await showOn(page, "phone");
  await editor.openFromMenu();
  await editor.field.fill(`algorithm: raft\nnods: 3\nabout: ${"long words ".repeat(20)}\nnodes: 3\n`);
  await expect(editor.problems).toHaveCount(1);
  await checkScreens(page, {
    viewports: ["desktop", "phone"],
    check: async () => {
      expect(await fitsWidth(editor.content)).toBe(true);
      const marks = await editor.backdrop.evaluate((lines) => lines.offsetHeight);
      const text = await editor.field.evaluate((field) => field.scrollHeight);
      expect(text, "the text and its marks wrap alike").toBeLessThanOrEqual(marks + 1);
    },
  });
  await editor.field.fill("algorithm: raft\nnodes: 3\n");
  await editor.apply.click();
  await expect(play.stage.nodes).toHaveCount(3);
  await expect(editor.root).toBeHidden();
});

test("another tab can restore an applied text, and a draft says when its run has changed", async ({ page }) => {
  const editor = new TextEditor(page);
  const text = "# Mine\nalgorithm: raft\nfirst_leader: 4\n";
  await editor.open();
  await editor.field.fill(text);
  await editor.apply.click();
  await expect(editor.status).toContainText("Changes applied");
  await editor.field.fill(`${text}# Later`);
  await editor.close();
  await new PlayPage(page).crashNode(2);
  await editor.open();
  await expect(editor.root).toContainText("The run has changed since you wrote your draft");

  const other = new TextEditor(await page.context().newPage());
  await openApp(other.page, "#/play/raft?t=0");
  await other.open();
  await other.earlierDraft.click();
  await expect(other.field).toHaveValue(text);
});

test("editing the URL keeps an applied file, or says that the new run is without it", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), new TextEditor(page)];
  await editor.open();
  await editor.field.fill("# My notes\nalgorithm: raft\nnodes: 5\nseed: 4\n");
  await editor.apply.click();
  await expect(editor.status).toContainText("Changes applied");
  await editor.close();
  await expect(page).toHaveURL(/seed=4/);
  await page.goto("./#/play/raft?n=3&seed=5&t=1s");
  await expect(play.stage.nodes).toHaveCount(3);
  await editor.open();
  await expect(editor.field).toHaveValue(/^# My notes\nalgorithm: raft\nnodes: 3\nseed: 5\n/);
  await editor.close();
  await page.goto("./#/play/zab?t=1s");
  await expect(play.notice).toContainText("without your scenario file");
});

const INTERRUPTIONS = {
  "a reload": (page) => new PlayPage(page).reload(),
  "another page and Back": async (page) => {
    await new PlayPage(page).navLink("Learn").click();
    await expect(page.locator(".learn-cards").first()).toBeVisible();
    await page.goBack();
    await expect(new PlayPage(page).stage.nodes).toHaveCount(25);
  },
};
for (const [name, interrupt] of Object.entries(INTERRUPTIONS)) {
  test(`an applied file survives ${name} on the way to a distant time`, async ({ page }) => {
    const editor = new TextEditor(page);
    const text = "# Mine\nalgorithm: raft\nnodes: 25\nseed: 7\nscript:\n  - { at: 2s, crash: leader } # Boom\n";
    await editor.open();
    await editor.field.fill(text);
    await editor.apply.click();
    await editor.close();
    await expect(page).toHaveURL(/s=1\./);
    await page.goto(`${page.url()}&t=3000s`);
    await expect(page.locator(".work-progress")).toBeVisible();
    await interrupt(page);
    await editor.open();
    await expect(editor.field).toHaveValue(text);
  });
}

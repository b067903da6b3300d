// The code panel for custom algorithms: editing, drafts, highlights, and consent to other people's code.
import { CodeEditor, ConsentDialog, sample } from "./pages/code_editor.mjs";
import { FrameHost } from "./pages/embed.mjs";
import { TextEditor } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { appStarted, openApp, waitInPage } from "./support/app.mjs";
import { download, dropFile, paste } from "./support/files.mjs";
import { reload } from "./support/navigation.mjs";
import { checkScreens, expectAccessible, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const RAFT = sample("raft.js");
const FOREIGN = `// From someone else\n${RAFT}`;

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

const lineOf = (text) => RAFT.split("\n").findIndex((line) => line.includes(text)) + 1;
const scenario = (code) => JSON.stringify({ algorithm: "custom", nodes: 3, code });
const sandboxRequests = (requests) => requests.filter((url) => url.includes("sandbox"));

async function openEditor(page, query = "") {
  await openApp(page, `#/play/custom${query}`, { firstVisit: true });
  const editor = new CodeEditor(page);
  await expect(editor.field).toBeVisible();
  return editor;
}

/** Runs `code` and returns the query of its link. The browser then forgets the code. */
async function linkTo(page, code) {
  await (await openEditor(page)).run(code);
  const query = new URL(page.url()).hash.split("?")[1];
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  return query;
}

test("the editor loads when it is chosen, and its code survives changes to the setup", async ({ page, requests }) => {
  const [play, editor] = [new PlayPage(page), new CodeEditor(page)];
  await openApp(page);
  expect(requests.filter((url) => /sandbox|editor\.(js|ftl)/.test(url))).toEqual([]);
  await play.chooseAlgorithm("custom");
  await expect(editor.firstLine).toHaveText(RAFT.split("\n")[0]);
  await editor.replaceCode(FOREIGN);
  await page.keyboard.press("ControlOrMeta+Enter");
  await editor.expectRunning();
  await play.chooseNodeCount(3);
  await expect(play.stage.nodes).toHaveCount(3);
  await editor.expectRunning();
  await expect(editor.firstLine).toHaveText("// From someone else");
  await page.getByRole("link", { name: "Play", exact: true }).click();
  await expect(editor.root).toHaveCount(0);
  await page.goBack();
  await expect(editor.firstLine).toHaveText("// From someone else");
});

test("typing completes the API and triggers no shortcuts, and the panel is accessible", async ({ page }) => {
  const [play, editor] = [new PlayPage(page), await openEditor(page)];
  const before = await play.time();
  await editor.field.press("ControlOrMeta+Home");
  await page.keyboard.type("// ask d 1?\nnode.bro");
  await expect(editor.completions).toContainText("broadcast(message)");
  await paste(editor.field, "algorithm: bully");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await waitInPage(page, 300);
  await expect(editor.field).not.toBeFocused();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  expect(await play.time()).toBe(before);
  await expect(editor.firstLine).toHaveText("// ask d 1?");
  await expect(editor.edited).toBeVisible();

  await editor.apiReference.click();
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("syntax errors and runtime errors appear at their line", async ({ page }) => {
  const editor = await openEditor(page);
  await editor.replaceCode(RAFT.replace("node.disk.term ??= 0;", "node.disk.term ??= ;"));
  await editor.runButton.click();
  await expect(editor.failingLine).toContainText("??= ;");
  await expect(editor.error).toHaveText(new RegExp(`^Line ${lineOf("??= 0")}: `));
  await editor.run(RAFT.replace("node.disk.term += 1;", "while (true);"));
  await editor.nextCall.click();
  await expect(editor.failingLine).toContainText("while (true)");
  await reload(page);
  await expect(editor.error).toContainText(`Line ${lineOf("term += 1")}`);
});

test("stepping highlights the lines that had an effect, until the code is edited", async ({ page }) => {
  const editor = await openEditor(page, "?t=0");
  await editor.nextCall.click();
  await expect(editor.actingLines.filter({ hasText: "node.broadcast" })).toBeVisible();
  await expect(editor.call).toHaveText(/^N\d: onTimer, election$/);
  const timeout = await editor.call.textContent();
  await editor.nextCall.click();
  await expect(editor.call).not.toHaveText(timeout);
  await editor.previousCall.click();
  await expect(editor.call).toHaveText(timeout);
  await page.keyboard.press("1");
  await expect(editor.call).toHaveText("N1: onStart");
  await editor.nextCall.click();
  await expect(editor.call).toHaveText(`N1: onMessage, RequestVote from ${timeout.slice(0, 2)}`);
  await editor.field.press(" ");
  await expect(editor.actingLines).toHaveCount(0);
});

test("a draft and its task survive a reload, even if the code doesn't load", async ({ page }) => {
  const editor = await openEditor(page);
  await editor.replaceCode("unfinished(");
  await reload(page);
  await expect(editor.firstLine).toHaveText("unfinished(");
  await page.goto("about:blank");
  await page.goto("#/play/custom?task=unknown");
  await expect(editor.failingLine).toContainText("unfinished(");
  await expect(page).toHaveURL(/s=.*&task=unknown$/);
});

test("a link's code needs consent once, and leaves the user's draft alone", async ({ page, requests }) => {
  const [editor, consent] = [new CodeEditor(page), new ConsentDialog(page)];
  const query = await linkTo(page, FOREIGN);
  const earlier = requests.length;
  await page.goto(`#/play/custom?${query}&autoplay=1`);
  await expect(consent.code).toHaveJSProperty("textContent", FOREIGN);
  await expectAccessible(page, { within: ConsentDialog.SELECTOR });
  await consent.decline.click();
  await appStarted(page);
  expect(sandboxRequests(requests.slice(earlier))).toEqual([]);
  await page.goto("#/play/custom");
  await editor.replaceCode(`// Mine\n${RAFT}`);
  await page.goto(`#/play/custom?${query}&task=unknown`);
  await consent.approve.click();
  await expect(editor.firstLine).toHaveText("// From someone else");
  await editor.replaceCode(`// Changed\n${RAFT}`);
  await reload(page);
  await expect(editor.firstLine).toHaveText("// Changed");
  await editor.openOwnDraft.click();
  await expect(editor.firstLine).toHaveText("// Mine");
});

test("a link with broken code opens with its error", async ({ page }) => {
  // The link ends after its code, "// a\nconst messages = ;\n", because nothing else is read before that loads.
  await page.goto("#/play/custom?s=1.CwAJGBrT11dI5ErOzysuUchNLS5OTE8tVrBVsOYCAA.qTfrR");
  await new ConsentDialog(page).approve.click();
  await expect(new CodeEditor(page).failingLine).toContainText("const messages = ;");
});

test("code from a file needs consent, and broken code opens with its error", async ({ page }) => {
  const [editor, consent] = [await openEditor(page), new ConsentDialog(page)];
  await dropFile(editor.field, "run.json", scenario(FOREIGN));
  await consent.decline.click();
  await editor.expectRunning();
  await dropFile(editor.field, "broken.js", "const messages = ;");
  await consent.approve.click();
  await expect(editor.failingLine).toContainText("const messages = ;");
  await editor.openFile("other.js", FOREIGN);
  await consent.approve.click();
  await editor.expectRunning();
  await editor.replaceCode("// Mangled");
  await expect(editor.edited).toBeVisible();
  await dropFile(new PlayPage(page).main, "other.js", FOREIGN);
  await editor.expectRunning();
  expect((await download(editor.download)).text).toBe(FOREIGN);
});

test("code in the scenario text editor needs consent", async ({ page, requests }) => {
  const [text, consent] = [new TextEditor(page), new ConsentDialog(page)];
  await openApp(page, "", { firstVisit: true });
  await text.open();
  await text.field.fill(scenario(FOREIGN));
  await expect(text.warnings).toBeVisible();
  await text.apply.click();
  await expect(consent.root).toBeVisible();
  expect(sandboxRequests(requests)).toEqual([]);
  await consent.approve.click();
  await expect(new CodeEditor(page).firstLine).toHaveText("// From someone else");
});

test("code in an embed needs consent, even after a command from the host", async ({ page, requests }) => {
  const host = new FrameHost(page);
  const consent = new ConsentDialog(host.frame);
  const query = await linkTo(page, FOREIGN);
  const earlier = requests.length;
  await host.open(`#/embed/custom?${query}&autoplay=1`);
  for (const viewport of ["embed", "narrowEmbed"]) {
    await showOn(page, viewport);
    await expect(consent.approve).toBeInViewport({ ratio: 0.99 });
    expect((await consent.code.boundingBox()).height).toBeGreaterThan(150);
  }
  await host.command("play");
  await waitInPage(page, 300);
  expect(sandboxRequests(requests.slice(earlier))).toEqual([]);
  await consent.approve.click();
  await expect(host.player.title).toContainText("5 nodes");
  await host.command("load", { document: scenario(`${FOREIGN} `) });
  await consent.approve.click();
  await expect(host.player.title).toContainText("3 nodes");
});

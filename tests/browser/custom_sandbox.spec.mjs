// The browser's sandbox for custom algorithms: it agrees with the CLI's, stops runaway code, and loads in every kind of page.
import { CodeEditor, ConsentDialog, sample } from "./pages/code_editor.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { openApp } from "./support/app.mjs";
import { envWithCli } from "./support/cli.mjs";
import { download } from "./support/files.mjs";
import { openFromDisk, saveOfflineExport } from "./support/offline_export.mjs";
import { expectSuccess, run } from "./support/sites.mjs";
import { reload } from "./support/navigation.mjs";
import { expect, test } from "./support/test.mjs";

const RAFT = sample("raft.js");
const ELECTION_STEP = "node.disk.term += 1;";
const ROUTE = "#/play/custom?t=0";

// With reduced motion, no run plays by itself.
test.use({ contextOptions: { reducedMotion: "reduce" } });

const withoutLink = (transcript) => transcript.replace(/^.*#\/play.*\n/m, "");

async function openEditor(page, route = ROUTE) {
  await openApp(page, route, { firstVisit: true });
  const editor = new CodeEditor(page);
  await editor.expectRunning();
  return editor;
}

/** Runs `code` and goes to the first election timeout. */
async function runUntilTimeout(editor, code) {
  await editor.run(code);
  await editor.nextCall.click();
}

/** The CLI's output. It must not warn, as it does if a link's history checksums differ from its own run. */
function cli(args, input) {
  const result = run("conclave-cli", args, { env: envWithCli(), input });
  expect(result.log).toBe(result.stdout);
  return expectSuccess(result);
}

test("links replay the same history in the browser and the CLI", async ({ page }) => {
  const log = 'node.log("Zeitüberschreitung", node.peers, 1 / 3);';
  const fail = "if (node.disk.term === 1 && node.id > 2) node.memory.missing.count++;";
  const scenario = {
    algorithm: "custom",
    nodes: 5,
    code: RAFT.replace(ELECTION_STEP, `${log} ${fail} ${ELECTION_STEP}`),
    script: [
      { at: "1s", crash: "leader" },
      { at: "1s", drop: { kind: "RequestVote" } },
      { at: "2s", restart: 2 },
    ],
  };
  const cliTranscript = (link) => withoutLink(cli(["export", link, "--transcript", "--from", "0s", "--to", "3s"]));
  const cliLink = cli(["link", "-"], JSON.stringify(scenario)).trim();
  await page.goto(`${cliLink.replace(/&t=\w+/, "")}&t=3000`);
  await new ConsentDialog(page).approve.click();
  await new CodeEditor(page).expectRunning();

  const share = new ShareDialog(page);
  await new PlayPage(page).shareButton.click();
  const link = await share.output.inputValue();
  await share.tab("Image").click();
  await share.chooseExport("Transcript");
  await share.setRange(0, 3000);
  const transcript = withoutLink((await download(share.button("Save transcript"))).text);
  expect(transcript).toBe(cliTranscript(cliLink));
  for (const text of ["Zeitüberschreitung", "TypeError", "crash"]) expect(transcript).toContain(text);
  expect(cliTranscript(link)).toBe(transcript);
  cli(["run", link]);
});

test("runaway code ends with a message, and the draft and the sandbox survive", async ({ page }) => {
  test.slow();
  const editor = await openEditor(page);
  const expectRecovery = async () => {
    await runUntilTimeout(editor, RAFT);
    await expect(editor.actingLines.first()).toBeVisible();
    await expect(editor.error).toHaveText("");
  };
  // These two depend on the browser's stack and on a trap. tests/scripts/sandbox.test.mjs has the other kinds.
  for (const [kind, statement, message] of [
    ["endless recursion", "const f = () => f() + 1; f();", "endless recursion"],
    ["a slow built-in", "const text = 'a'.repeat(4e6); for (;;) text.indexOf('ab');", "slow operations"],
  ]) {
    await test.step(kind, async () => {
      await runUntilTimeout(editor, `// ${kind}\n${RAFT.replace(ELECTION_STEP, statement)}`);
      await expect(editor.error).toContainText(message);
      await reload(page);
      await expect(editor.firstLine).toHaveText(`// ${kind}`);
      await expectRecovery();
    });
  }
});

test("a translated page loads the sandbox from the root directory", async ({ page, appUrl, requests }) => {
  await openApp(page, `de/${ROUTE}`, { firstVisit: true });
  await expect(new CodeEditor(page).runningInAnyLanguage).toBeVisible();
  const engine = requests.filter((url) => url.endsWith("/quickjs.wasm"));
  expect(engine[0]).toContain(`${appUrl}custom/`);
});

for (const file of ["modules.txt", "sandbox.js", "quickjs.wasm"]) {
  test(`a failed download of ${file} can be retried`, async ({ page, context, allowErrors }) => {
    allowErrors(/Failed to load resource: net::ERR_FAILED/);
    await openApp(page, "", { firstVisit: true });
    const isFile = ({ pathname }) => pathname.endsWith(file);
    await context.route(isFile, (route) => route.abort());
    await page.goto("#/play/custom");
    const { loadError } = new PlayPage(page);
    await expect(loadError).toContainText("failed to load");
    await context.unroute(isFile);
    await loadError.getByRole("button", { name: "Retry" }).click();
    await new CodeEditor(page).expectRunning();
  });
}

test("the offline file runs and edits custom code", async ({ page }) => {
  test.slow();
  const editor = await openEditor(page);
  const share = new ShareDialog(page);
  await new PlayPage(page).shareButton.click();
  await openFromDisk(page, await saveOfflineExport(share.saveOffline));
  await new ConsentDialog(page).approve.click();
  await editor.expectRunning();
  await runUntilTimeout(editor, RAFT.replace(ELECTION_STEP, "while (true) node.id;"));
  await expect(editor.error).toContainText("endless loop");
});

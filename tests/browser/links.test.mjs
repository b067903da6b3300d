// Links, files and the runs of a session: what is shared, saved or left behind comes back as it was.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expectAccessible, passes, started, test, testLooks } from "./harness.mjs";
import { leads } from "./leader.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const clock = async (page) => Number((await page.locator(".clock b").textContent()).replace(/\D/g, ""));
const title = (page) => page.locator(".headline h1").textContent();
const still = (page) => page.waitForFunction(() => document.querySelector('[data-act="Play"]')?.getAttribute("aria-label") === "Play");
const written = (page, pattern) => page.waitForFunction((source) => new RegExp(source).test(location.hash), pattern.source);
const complaint = (page, text) => page.locator(".complaints-lines").getByText(text).waitFor();

const GOLDEN = readFileSync("tests/golden/links.txt", "utf8").split("\n").filter((line) => line && !line.startsWith("#"));

/** Leads, stands still, and N2 has been crashed. */
async function crashed(page) {
  await leads(page);
  await act(page, "Play").click();
  await still(page);
  await page.keyboard.press("2");
  await page.keyboard.press("k");
  await page.locator(".stage .nd.dead").waitFor();
}

/** What the page says of the run, to the letter. */
async function seen(page) {
  return page.evaluate(() => ({
    clock: document.querySelector(".clock b").textContent,
    headline: document.querySelector(".headline").textContent,
    events: [...document.querySelectorAll(".ev-list .ev")].map((line) => line.textContent),
    undo: document.querySelector('[data-act="Undo"]').getAttribute("aria-label"),
  }));
}

test("a link opened elsewhere shows the same run to the event", async ({ page, context, url }) => {
  await crashed(page);
  await act(page, "Step").click();
  await act(page, "Step").click();
  await written(page, /s=1\./);
  await passes(page, 1_300);
  const [address, here] = [page.url(), await seen(page)];
  assert.match(address, /#\/play\/raft\?s=1\.[\w-]+\.[\w-]{5}$/);
  assert.ok(address.length < 400, address);
  const other = await context.newPage();
  for (const short of [address, `${url}#${address.split("?")[1]}`]) {
    await other.goto("about:blank");
    await other.goto(short);
    await started(other);
    assert.deepEqual(await seen(other), here);
    assert.equal(await other.locator(".complaints-lines").count(), 0);
    assert.match(await other.locator(".selected").textContent(), /N2/);
  }
});

test("every golden link opens without a word of complaint, but where a rule was mended since", async ({ page, url }) => {
  for (const [index, link] of GOLDEN.entries()) {
    await page.goto("about:blank");
    await page.goto(`${url}#s=${link}`);
    await started(page);
    await still(page);
    assert.ok((await clock(page)) > 0);
    // The third gives leaders a job during the run, which the first engine did not let them take up.
    const said = await page.locator(".complaints").textContent();
    assert.match(said, index === 2 ? /The run diverges from the original at 4,540 ms/ : /^$/);
  }
});

test("loading again loses nothing: moment, acts, speed, the runs that were left", { seconds: 60 }, async ({ page }) => {
  await crashed(page);
  await act(page, "Play").click();
  await passes(page, 700);
  await act(page, "Play").click();
  await still(page);
  await act(page, "Speed").selectOption({ label: "1/50" });
  // An act in the past leaves a run behind, which is given a name.
  await act(page, "StepBack").click();
  await act(page, "StepBack").click();
  await page.keyboard.press("3");
  await page.keyboard.press("p");
  await page.keyboard.press("o");
  const old = page.locator('.run-row:not([aria-current]) input');
  await old.fill("Before the pause");
  await old.press("Enter");
  await page.locator('.run-row').getByRole("button", { name: "Switch to Before the pause" }).waitFor();
  await page.keyboard.press("Escape");
  const before = await seen(page);
  await page.reload();
  await started(page);
  assert.deepEqual(await seen(page), before);
  assert.equal(await act(page, "Speed").evaluate((select) => select.selectedOptions[0].textContent), "1/50");
  await page.keyboard.press("o");
  await expectAccessible(page);
  await page.getByRole("button", { name: "Switch to Before the pause" }).click();
  await page.locator(".notice").getByText("Switched to Before the pause.").waitFor();
  assert.equal(await page.locator(".run-row").count(), 2);
  await page.keyboard.press("Escape");
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /crashed N2/);
});

test("what was undone before the page is loaded again can be done again", async ({ page }) => {
  await crashed(page);
  await page.keyboard.press("3");
  await page.keyboard.press("p");
  await page.keyboard.press("Escape");
  const before = await title(page);
  await page.keyboard.press("Control+z");
  await page.keyboard.press("Control+z");
  await page.reload();
  await started(page);
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /Nothing to undo/);
  await page.keyboard.press("Control+Shift+z");
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /crashed N2/);
  await page.reload();
  await started(page);
  await act(page, "Redo").click();
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /paused N3/);
  assert.equal(await title(page), before);
  assert.ok(await act(page, "Redo").isDisabled());
});

test("Back leads to the scenario before, as it was left, and Forward returns", { seconds: 60 }, async ({ page }) => {
  await crashed(page);
  await act(page, "StepBack").click();
  await act(page, "StepBack").click();
  await page.keyboard.press("3");
  await page.keyboard.press("p");
  const [before, entries] = [await seen(page), await page.evaluate(() => history.length)];
  await act(page, "Stories").selectOption("raft-split-vote");
  await page.waitForFunction(() => /scene=raft-split-vote/.test(location.hash));
  await passes(page, 1_300);
  assert.equal(await page.evaluate(() => history.length), entries + 1, "one entry, however often the address is brought up to date");
  await act(page, "Nodes").selectOption("3");
  await page.waitForFunction(() => document.querySelectorAll(".stage .node").length === 3);
  await page.goBack();
  await page.waitForFunction(() => document.querySelectorAll(".stage .node").length === 5);
  assert.equal(await page.locator(".stories select").evaluate((select) => select.value), "raft-split-vote");
  await page.goBack();
  await page.waitForFunction((undo) => document.querySelector('[data-act="Undo"]').getAttribute("aria-label") === undo, before.undo);
  assert.deepEqual(await seen(page), before);
  // The run that was left there is there again too.
  await page.keyboard.press("o");
  await page.waitForFunction(() => document.querySelectorAll(".run-row").length === 2);
  await page.keyboard.press("Escape");
  await page.goForward();
  await page.goForward();
  await page.waitForFunction(() => document.querySelectorAll(".stage .node").length === 3);
  // The same from its start adds nothing.
  const length = await page.evaluate(() => history.length);
  await act(page, "Reset").click();
  assert.equal(await page.evaluate(() => history.length), length);
});

test("the address says where a run stands that nobody touched", async ({ page }) => {
  await leads(page);
  await act(page, "Play").click();
  await written(page, /^#\/play\/raft\?n=5&seed=\d+&timing=wide&t=[\d.]+(ms)?$/);
  const at = await clock(page);
  await page.goto("about:blank");
  await page.goBack();
  await started(page);
  assert.equal(await clock(page), at);
});

test("the address is changed at most once a second", { alone: true }, async ({ page }) => {
  await leads(page);
  await act(page, "Play").click();
  await still(page);
  await page.evaluate(() => {
    window.puts = [];
    const real = history.replaceState.bind(history);
    history.replaceState = (...rest) => (window.puts.push(performance.now()), real(...rest));
  });
  for (let key = 0; key < 40; key += 1) {
    await page.keyboard.press(key % 2 ? "w" : "ArrowRight");
    await passes(page, 60);
  }
  await passes(page, 1_100);
  const puts = await page.evaluate(() => window.puts);
  assert.ok(puts.length >= 2, "it is brought up to date");
  puts.slice(1).forEach((at, index) => assert.ok(at - puts[index] > 900, `${at - puts[index]} ms apart`));
});

test("a link put into the address bar of an open page is opened", async ({ page, url }) => {
  await leads(page);
  await page.evaluate((link) => (location.hash = `#s=${link}`), GOLDEN[1]);
  await still(page);
  await page.waitForFunction(() => document.querySelector(".clock b").textContent.replace(/\D/g, "") === "250");
  await page.goto(`${url}#/play/bully?seed=3`);
  await page.waitForFunction(() => document.querySelector('[data-algorithm="bully"]').ariaChecked === "true");
});

for (const [what, at, said] of [
  ["cut", `#s=${GOLDEN[0].slice(0, -9)}`, "This link has an invalid checksum, so it may have been truncated when it was copied. Showing the default scenario instead."],
  ["altered", `#/play/raft?s=${GOLDEN[0].replace("AA", "AB")}`, "This link has an invalid checksum"],
  ["empty", "#s=", "This link has an invalid checksum"],
  // Format 2 with a good check, as a later copy may write it.
  ["from a newer version", "#s=2.AAAA.PMhBj", "This link was created by a newer version of Conclave (format 2). This version supports format 1."],
])
  test(`a link that is ${what} says so, and the default scenario plays`, { at }, async ({ page }) => {
    await complaint(page, said);
    await leads(page);
    await expectAccessible(page);
    await act(page, "CloseComplaints").click();
    assert.equal(await page.locator(".complaints-lines").count(), 0);
  });

test("what was done before the page could keep it is there when the page is loaded again", async ({ page }) => {
  await leads(page);
  await act(page, "CrashOrRestart").waitFor();
  // As on a slow line: what keeps a run is fetched when a hand comes near, and here none does.
  await page.evaluate(() => {
    document.addEventListener("click", (event) => event.stopPropagation(), { once: true });
    document.querySelector('[data-act="CrashOrRestart"]').click();
  });
  await page.reload();
  await page.locator('[data-act="Undo"][aria-label*="crashed N"]').first().waitFor();
  await written(page, /s=1\./);
});

test("an address put in while the page is busy is opened, not written over", async ({ page }) => {
  const late = (pattern, ms) => page.route(pattern, (route) => setTimeout(() => route.continue(), ms));
  // What keeps the address true arrives before the engine that the new address needs.
  await late(/-keeping\.wasm/, 300);
  await late(/-zab\.wasm/, 1_500);
  await act(page, "Play").click();
  await page.evaluate(() => (location.hash = "#/play/zab?seed=4"));
  await page.waitForFunction(() => document.querySelector('[data-algorithm="zab"]')?.getAttribute("aria-checked") === "true");
  await written(page, /^#\/play\/zab.*seed=4/);
});

test("where the server does not answer, the page stays as it is, with its run and its address", { at: "#/play/raft?seed=4", errors: [/ERR_|Failed to (load|fetch)/], seconds: 60 }, async ({ page, context }) => {
  await crashed(page);
  // Until the address says all of it, and is not changed any more.
  await passes(page, 1_300);
  const [address, here] = [page.url(), await seen(page)];
  await context.setOffline(true);
  for (const name of ["Learn", "Lab", "Compare"]) {
    await page.locator(".top .pages a", { hasText: name }).click();
    await page.locator('.notice[role="alert"]', { hasText: "The server is not responding" }).last().waitFor();
    await page.waitForURL(address);
  }
  assert.deepEqual(await seen(page), here);
  await context.setOffline(false);
  // What is done at the last moment is not lost either.
  await page.keyboard.press("3");
  await page.keyboard.press("p");
  await page.locator(".top .pages a", { hasText: "Learn" }).click();
  await page.locator("#learn").waitFor();
  await context.setOffline(true);
  await page.locator('#learn-text a[href^="#/learn/"]').first().click();
  await page.getByRole("button", { name: "Try again" }).waitFor();
  await context.setOffline(false);
  await page.getByRole("button", { name: "Try again" }).waitFor({ state: "detached" });
  await page.goBack();
  await page.goBack();
  await page.locator('[data-act="Undo"][aria-label*="paused N3"]').first().waitFor();
});

test("short parameters say what runs", { at: "?alg=raft&n=5&scenario=split-vote&seed=7&t=0.5s&speed=0.05&theme=dark&lang=en&colour=red" }, async ({ page }) => {
  assert.equal(await clock(page), 500);
  assert.equal(await page.locator(".stories select").evaluate((select) => select.value), "raft-split-vote");
  assert.equal(await act(page, "Seed").inputValue(), "7");
  assert.equal(await act(page, "Speed").evaluate((select) => select.selectedOptions[0].textContent), "1/20");
  assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "dark");
  assert.equal(await page.locator(".complaints-lines").count(), 0);
});

test("bad parameters are named, unknown ones ignored", { at: "?alg=raft&n=77&seed=x&t=soon&speed=fast&theme=pink&lang=xx&timing=fastest&scene=none&what=ever" }, async ({ page }) => {
  const lines = await page.locator(".complaints-lines").innerText();
  for (const said of ["scene=none is not valid; using no value instead.", "n=77 is not valid; using 5 instead.", "t=soon is not valid; using the start of the run instead.", "speed=fast", "seed=x"])
    assert.ok(lines.includes(said), `${said}\n${lines}`);
  assert.doesNotMatch(lines, /what/);
  assert.match(lines, /There (is 1 more problem|are \d more problems)\./);
});

test("an event and the end can be opened", { at: "#/play/raft?t=e73" }, async ({ page, url }) => {
  await still(page);
  const at = await clock(page);
  assert.ok(at > 0);
  await page.goto("about:blank");
  await page.goto(`${url}#s=${GOLDEN[2]}&t=end`);
  await started(page);
  assert.ok((await clock(page)) > at);
});

test("the run pauses where the address says", { at: "#/play/raft?stop=300&speed=1" }, async ({ page }) => {
  await still(page);
  assert.equal(await clock(page), 300);
});

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), act(page, name).click()]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), "utf8") };
}

const give = (page, name, text) =>
  page.locator(".file-input").setInputFiles({ name, mimeType: "application/json", buffer: Buffer.from(text) });

test("a run is saved and opened again", async ({ page }) => {
  await crashed(page);
  const headline = await title(page);
  await page.keyboard.press("o");
  const run = await saved(page, "SaveRun");
  assert.match(run.name, /^conclave-raft-\d+\.json$/);
  assert.deepEqual(JSON.parse(run.text).interventions.map(({ crash }) => crash), [2]);
  const lines = await saved(page, "SaveLines");
  const events = lines.text.trim().split("\n").map((line) => JSON.parse(line));
  assert.deepEqual(events.map(({ event }) => event), events.map((_, index) => index));
  assert.equal(events.at(-1).kind === "crashed" || events.some(({ kind }) => kind === "crashed"), true);
  const log = await saved(page, "SaveShiViz");
  assert.match(log.text, /^\(\?<host>/);
  await page.keyboard.press("Escape");
  await page.locator('[data-algorithm="bully"]').click();
  await page.keyboard.press("o");
  await give(page, run.name, run.text);
  await page.locator(".notice").getByText(`Imported ${run.name}.`).waitFor();
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /crashed N2/);
  await act(page, "Undo").click();
  await act(page, "Redo").click();
  assert.equal(await title(page), headline);
});

test("what is wrong with a file is said with its line and the way to it", async ({ page }) => {
  await leads(page);
  await page.keyboard.press("o");
  await give(page, "slip.json", '{ "algorithm": "raft",\n"nods": 3,\n"script": [ { "at": "1s", "crash": 9 } ] }');
  const wrong = page.locator(".file-wrong");
  await wrong.getByText('slip.json: nods: unknown field "nods"; did you mean "nodes"? (line 2)').waitFor();
  assert.match(await wrong.innerText(), /script\[0\]\.crash: this scenario has no node 9 \(line 3\)/);
  await expectAccessible(page);
  await give(page, "link.txt", `https://example.org/#s=${GOLDEN[1].slice(0, -1)}`);
  await wrong.getByText("link.txt: This link has an invalid checksum").waitFor();
  await give(page, "link.txt", `https://example.org/#s=${GOLDEN[1]}\n`);
  await page.locator(".notice").getByText("Imported link.txt.").waitFor();
  assert.equal(await clock(page), 250);
});

test("a file may hold the short address of a run", async ({ page }) => {
  await leads(page);
  await page.keyboard.press("o");
  await give(page, "link.txt", "https://example.org/#/play/zab?seed=4\n");
  await page.locator('[data-algorithm="zab"][aria-checked="true"]').waitFor();
  assert.equal(await act(page, "Seed").inputValue(), "4");
});

test("an opened run shows in the set-up bar what it is", async ({ page }) => {
  await leads(page);
  await page.keyboard.press("o");
  await give(page, "told.json", '{ "title": "Eight of them", "algorithm": "raft", "nodes": 8, "script": [ { "at": "2s", "crash": "leader" } ] }');
  await page.locator(".notice").getByText("Imported told.json.").waitFor();
  assert.equal(await act(page, "Nodes").inputValue(), "8");
  assert.equal(await act(page, "Stories").evaluate((select) => select.selectedOptions[0].textContent), "Eight of them");
  await act(page, "Stories").selectOption("raft-split-vote");
  await page.waitForFunction(() => document.querySelector('[data-act="Nodes"]').value !== "8");
  assert.equal(await page.locator('[data-act="Stories"] option[value="opened"]').count(), 0);
});

test("a link of more than 2 000 characters says so and offers a file", { seconds: 90 }, async ({ page }) => {
  await leads(page);
  await page.keyboard.press("o");
  const acts = Array.from({ length: 600 }, (_, index) => ({ at: `${1000 + index * 7}ms`, request: `w${index}`, to: 1 + (index % 5) }));
  await give(page, "long.json", JSON.stringify({ algorithm: "raft", interventions: acts }));
  await page.locator(".notice").getByText("Imported long.json.").waitFor();
  await page.keyboard.press("o");
  await page.getByText(/The link to this run is \d+,\d+ characters long. Some chat apps truncate links longer than 2,000 characters, so export a file instead./).waitFor();
});

test("a file dropped on the page is opened", async ({ page }) => {
  await leads(page);
  const drag = (kind, text) =>
    page.evaluate(
      ([kind, text]) => {
        const carried = new DataTransfer();
        carried.items.add(new File([text], "dropped.json", { type: "application/json" }));
        document.querySelector(".stage").dispatchEvent(new DragEvent(kind, { dataTransfer: carried, bubbles: true, cancelable: true }));
      },
      [kind, text],
    );
  await drag("dragover", "");
  await page.locator(".drop-veil").getByText("Drop the file to import it").waitFor();
  await drag("drop", '{ "algorithm": "zab", "nodes": 3 }');
  await page.locator(".notice").getByText("Imported dropped.json.").waitFor();
  assert.equal(await page.locator(".drop-veil").count(), 0);
  assert.equal(await page.locator('[data-algorithm="zab"]').getAttribute("aria-checked"), "true");
  await drag("drop", "{ nonsense");
  await complaint(page, "dropped.json: ");
});

test("after a failure going back keeps what was done", { errors: [/./] }, async ({ page }) => {
  await crashed(page);
  await page.evaluate(() => {
    document.documentElement.dataset.failure = "panicked at a test";
    dispatchEvent(new Event("conclave-failed"));
  });
  const report = await page.locator("#rescue pre").innerText();
  assert.match(report, /#\/play\/raft\?s=1\./);
  await page.locator("#rescue").getByText("Go back ten seconds").click();
  await page.waitForFunction(() => document.querySelector("#rescue") === null && document.querySelector(".clock b"));
  await started(page);
  assert.match(page.url(), /s=1\..*/);
  assert.match(await act(page, "Undo").getAttribute("aria-label"), /crashed N2/);
  assert.equal(await clock(page), 0);
});

testLooks("the dialog of runs and a complaint", { at: "?n=77&t=soon", viewports: ["desktop", "projector", "phone"] }, async ({ page }) => {
  await complaint(page, "n=77");
  await expectAccessible(page);
  if (page.viewportSize().width > 1023) await page.keyboard.press("o");
  else {
    await act(page, "Setup").click();
    await act(page, "FilesNarrow").click();
  }
  await page.locator(".run-row").waitFor();
  await expectAccessible(page);
  const cut = await page.evaluate(() =>
    [".complaints", ".dialog[open]", ".dialog[open] .dialog-content"]
      .map((part) => document.querySelector(part))
      .filter((part) => part.scrollWidth > part.clientWidth || part.getBoundingClientRect().right > innerWidth)
      .map((part) => part.className),
  );
  assert.deepEqual(cut, []);
});

// The diagnosis, cited lines, groups and folders on the Logs page.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { becomes, expectAccessible, test, testLooks } from "./harness.mjs";

const AT = "#/logs";
const excerpt = (name) => readFileSync(`tests/golden/reported/${name}.log`, "utf8");

async function paste(page, text) {
  await page.getByLabel("Or paste log lines here").fill(text);
  await page.locator("[data-act=ReadLines]").click();
  await page.locator(".logs-story").waitFor();
}

test("a pasted excerpt gets a diagnosis whose evidence opens on click", { at: AT }, async ({ page }) => {
  const log = excerpt("etcd35-slow-disk");
  await paste(page, log);
  assert.match(await page.locator(".logs-cause").textContent(), /disk/);
  assert.doesNotMatch(await page.locator(".logs-page").textContent(), /0 ms without a leader/);
  assert.match(await page.locator(".logs-diagnosis li a").first().getAttribute("href"), /^https:\/\/etcd\.io\//);
  assert.match(await page.locator("[data-act=SimulateCause]").getAttribute("href"), /^#\/compare\/raft\+zab\/pause/);
  await page.locator(".logs-page:focus").waitFor();
  for (const cited of await page.locator(".logs-cited").all()) {
    assert.equal(await cited.locator("code").first().isVisible(), false);
    await cited.locator("summary").click();
    const numbers = (await cited.locator("summary").innerText()).match(/\d+/g);
    assert.deepEqual(await cited.locator(".logs-quote mark").allInnerTexts(), numbers);
    const nearby = log.trimEnd().split("\n").map((text, index) => [String(index + 1), text]).filter(([line]) => numbers.some((number) => Math.abs(number - line) <= 2));
    assert.deepEqual(await cited.locator(".logs-passage p").evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent))), nearby);
  }
  assert.ok((await page.locator(".logs-quote:visible").count()) > 2);
});

test("Space opens a citation instead of starting playback", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("etcd35-slow-disk"));
  await page.locator(".logs-page:focus").waitFor();
  await page.locator(".logs-cited summary").first().press("Space");
  await page.locator(".logs-context").first().waitFor();
  assert.equal(await page.locator("[data-act=Play]").innerText(), "Play");
});

test("the lines around a citation survive a reload, but aren't exported", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("etcd35-slow-disk").replace("\n", "\nan unrelated line\n"));
  await page.waitForFunction(() => sessionStorage.getItem("conclave.logs"));
  await page.reload();
  await page.locator(".logs-context", { hasText: "an unrelated line" }).first().waitFor({ state: "attached" });
  await page.locator("[data-tab=sources]").click();
  const [file] = await Promise.all([page.waitForEvent("download"), page.locator("[data-act=SaveTrace]").click()]);
  assert.doesNotMatch(readFileSync(await file.path(), "utf8"), /"kind":"context"/);
});

testLooks("the diagnosis comes first and outranks the status", { at: AT, viewports: ["desktop", "projector", "phone", "embed"], themes: ["light"] }, async ({ page }) => {
  await paste(page, excerpt("kafka-kraft"));
  await page.locator(".logs-page:focus").waitFor();
  const [lead, status] = [page.locator(".logs-cause strong"), page.locator(".logs-sight h1")];
  assert.equal(await lead.textContent(), "Node 1 lost leadership at 10:00:00.000. Likely cause: loss of quorum.");
  assert.equal(await status.textContent(), "These logs don't show whether there is a leader at this point");
  const fontSize = (text) => text.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
  assert.ok((await fontSize(lead)) > (await fontSize(status)));
  const [leadBox, statusBox] = [await lead.boundingBox(), await status.boundingBox()];
  assert.ok(leadBox.y >= 0 && leadBox.y + leadBox.height <= page.viewportSize().height, "the diagnosis is in view");
  assert.ok(leadBox.x < statusBox.x || statusBox.y < 0, "the status is to its right or out of view");
});

testLooks("an unreachable master isn't shown as paused, and its address stays on one line", { at: AT, viewports: ["desktop", "projector", "phone", "embed"], themes: ["light"] }, async ({ page }) => {
  await paste(page, excerpt("sentinel-no-majority-of-sentinels"));
  const status = page.locator(".logs-sight h1");
  assert.equal(await status.textContent(), "Leader 192.0.2.11:6379 is unreachable");
  await page.locator(".scene .badge.unreachable").waitFor();
  assert.equal(await page.locator(".scene .badge .bars").count(), 0);
  const linesOfAddress = (element) => {
    const [range, text] = [new Range(), [...element.childNodes].find((node) => node.nodeType === Node.TEXT_NODE)];
    range.setStart(text, "Leader ".length);
    range.setEnd(text, "Leader 192.0.2.11:6379".length);
    return range.getClientRects().length;
  };
  assert.equal(await status.evaluate(linesOfAddress), 1);
});

test("the stage and the events name members as the report does", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("kafka-kraft"));
  assert.match(await page.locator(".headline-why").textContent(), /Node 2 becomes leader at/);
  await page.locator(".logs-band").press("End");
  await becomes(() => page.locator(".logs-sight h1").textContent(), "Node 2 is leader in epoch 8");
  await page.locator("[data-tab=events]").click();
  await page.locator(".ev", { hasText: "Node 2 becomes leader in epoch 8" }).waitFor();
});

test("other logs open on their diagnosis, whichever tab was selected", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("etcd35-slow-disk"));
  await page.locator("[data-tab=events]").click();
  await page.locator("[data-act=OtherLogs]").click();
  await paste(page, excerpt("kafka-kraft"));
  assert.match(await page.locator(".logs-cause").textContent(), /loss of quorum/);
});

test("the user can switch between the groups in one log", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("sentinel-two-masters"));
  const picker = page.getByLabel("Report on");
  assert.match(await picker.inputValue(), /cache/);
  assert.match(await page.locator(".logs-sum").textContent(), /^1 completed election/);
  await picker.selectOption({ index: 1 });
  await page.locator(".logs-story", { hasText: "The master name is queue" }).waitFor();
  assert.equal(await page.locator(".logs-sum").count(), 0);
  assert.match(await picker.inputValue(), /queue/);
  await becomes(() => page.evaluate(() => document.activeElement.dataset.act), "Group");
});

const primaryLog = (name, ...seconds) =>
  seconds.map((second) => `2024-03-12 10:00:${second},100 INFO: no action. I am (${name}), the leader with the lock\n`).join("");

test("more logs can be added to a report, and other logs replace it", { at: AT }, async ({ page }) => {
  const add = page.getByRole("button", { name: "Add more logs" });
  const members = (count) => page.locator(".logs-what", { hasText: `${count} known member` }).waitFor();
  await paste(page, primaryLog("pg1", 10, 40));
  await add.click();
  await page.getByRole("button", { name: "Back to the report" }).click();
  await members(1);
  assert.doesNotMatch(await page.locator(".logs-legend").textContent(), /more than one leader/);
  await add.press("Enter");
  await page.locator("textarea:focus").waitFor();
  await paste(page, primaryLog("pg2", 30, 50));
  await members(2);
  assert.match(await page.locator(".logs-legend").textContent(), /more than one leader/);
  for (const count of [3, 4]) {
    await add.click();
    const file = { name: "patroni.log", mimeType: "text/plain", buffer: Buffer.from(primaryLog(`pg${count}`, 50 + count)) };
    await page.locator("input[multiple]").setInputFiles(file);
    await members(count);
  }
  assert.match(await page.locator(".logs-story").textContent(), /\(file 4\)\/patroni\.log/);
  await page.locator("[data-act=OtherLogs]").click();
  await paste(page, primaryLog("pg2", 30));
  await members(1);
});

test("a folder opens, and citations leave out its path", { at: AT }, async ({ page }) => {
  await page.locator("input[webkitdirectory]").setInputFiles("tests/golden/logs/etcd-majority-lost");
  await page.locator(".logs-what", { hasText: "3 known members" }).waitFor();
  assert.match((await page.locator(".logs-cited summary").allTextContents()).join(), /(^|,|; )n3\.log, lines? \d+/);
});

test("a short window opens on the diagnosis", { at: AT }, async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 400 });
  await paste(page, excerpt("etcd35-slow-disk"));
  await page.locator(".logs-page:focus").waitFor();
  const { y } = await page.locator(".logs-cause").boundingBox();
  assert.ok(y >= 0 && y < 300, `the diagnosis is at ${y}`);
});

async function dropFolder(page) {
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files: [`${process.cwd()}/tests/golden/logs/etcd-majority-lost`], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) await devtools.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
  await page.locator(".logs-what", { hasText: "3 known members" }).waitFor();
}

test("a dropped folder is read", { at: AT }, async ({ page }) => {
  await page.locator("[data-act=OpenFolder]").waitFor();
  await dropFolder(page);
});

test("a folder that is dropped on the Play page opens on the Logs page", async ({ page }) => {
  await dropFolder(page);
  assert.match(page.url(), /#\/logs/);
});

test("an imported trace can't add script links to the diagnosis", { at: AT }, async ({ page }) => {
  await paste(page, excerpt("etcd35-slow-disk"));
  await page.locator("[data-tab=sources]").click();
  const [file] = await Promise.all([page.waitForEvent("download"), page.locator("[data-act=SaveTrace]").click()]);
  const path = await file.path();
  writeFileSync(path, readFileSync(path, "utf8").replace(/"(source|simulation)":"[^"]*"/g, '"$1":"javascript:alert(1)"'));
  await page.locator("[data-tab=story]").click();
  await page.locator("[data-act=OtherLogs]").click();
  await page.locator("input[type=file][multiple]").setInputFiles(path);
  await page.locator(".logs-diagnosis li").first().waitFor();
  assert.equal(await page.locator(".logs-diagnosis a").count(), 0);
});

testLooks("the diagnosis is accessible", { at: AT, viewports: ["phone"], themes: ["light", "dark"] }, async ({ page }) => {
  await paste(page, excerpt("k3s-etcd-and-leases"));
  await page.locator(".logs-cited summary").first().click();
  await expectAccessible(page);
});

// Scenes: moments that a teacher keeps from Play, orders, presents, prints and hands out.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { becomes, expectAccessible, started, test, testLooks } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const LIST = readFileSync("tests/golden/scenes_1.json", "utf8");
/** Two scenes are on this device: one held, one free. */
const before = (page) =>
  page.addInitScript((list) => {
    if (location.protocol !== "about:") localStorage["conclave.scenes"] ??= list;
  }, LIST);
const captions = (page) => page.locator(".scene-row [data-act=Caption]").evaluateAll((fields) => fields.map((field) => field.value.split("\n")[0]));
const title = (page, text) => page.locator(".headline .step-title", { hasText: text }).waitFor();
/** The same address in a page of its own: a change of the fragment alone loads nothing anew. */
const open = async (page, url) => {
  await page.goto("about:blank");
  await page.goto(url);
  await started(page);
};

test("Scenes: a moment of Play is kept, gets words of its own, and is presented", { at: "#/play/raft?n=3&seed=4&t=3s", seconds: 60 }, async ({ page, url }) => {
  await act(page, "Menu").click();
  await act(page, "AddScene").click();
  await page.locator(".notice", { hasText: "You now have 1 scene under" }).waitFor();
  await open(page, `${url}#/learn/scenes`);
  await page.locator(".scene-row img").waitFor();
  await page.locator("[data-act=Caption]").fill("Three nodes\nOne of them leads.");
  await page.locator("[data-act=Question]").fill("How many may fail?");
  await act(page, "Present").click();
  await title(page, "Three nodes");
  await page.locator(".scene-question", { hasText: "How many may fail?" }).waitFor();
  await page.locator(".learn.projecting").waitFor();
  await becomes(() => page.locator(".clock b").first().textContent().then((text) => text.replace(/\D/g, "")), "3000");
});

test("Scenes: the presenter's remote steps through runs of two families, and the class may break the second", { at: "#/learn/scenes/1", before, seconds: 60 }, async ({ page }) => {
  await title(page, "Cut off");
  assert.ok(await page.locator(".learn-time").isHidden(), "the run is held");
  await page.keyboard.press("PageDown");
  await title(page, "Break it");
  assert.match(page.url(), /#\/learn\/scenes\/2$/);
  await page.locator(".learn-time .act-bar").waitFor();
  await page.locator(".scene-question", { hasText: "What did you break" }).waitFor();
  await page.keyboard.press("k");
  await page.locator(".headline .step-title", { hasNotText: "Break it" }).waitFor();
  await act(page, "Take").click();
  await title(page, "Break it");
  await page.keyboard.press("PageUp");
  await title(page, "Cut off");
});

test("Scenes: they are ordered, removed and brought back, and the browser keeps them", { at: "#/learn/scenes", before }, async ({ page }) => {
  await becomes(() => captions(page), ["Cut off", "Break it"]);
  await page.locator("[data-act=Down]").first().click();
  await becomes(() => captions(page), ["Break it", "Cut off"]);
  await becomes(() => page.evaluate(() => document.activeElement.ariaLabel), "Move scene 2 down");
  await page.locator("[data-act=Remove]").first().click();
  await becomes(() => captions(page), ["Cut off"]);
  await act(page, "Undo").click();
  await becomes(() => captions(page), ["Break it", "Cut off"]);
  await page.reload();
  await becomes(() => captions(page), ["Break it", "Cut off"]);
});

test("Scenes: a link holds them for the class, and a longer list leaves the file", { at: "#/learn/scenes", before, seconds: 60 }, async ({ page }) => {
  const link = page.locator(".scenes .copied textarea");
  const address = await link.inputValue();
  assert.match(address, /#\/learn\/scenes\/1\?e=1\./);
  const { scenes } = JSON.parse(LIST);
  await page.locator("[data-act=Link]").fill(JSON.stringify({ scenes: Array(90).fill(scenes[0]) }));
  await act(page, "Add").click();
  await page.locator('[role="status"]', { hasText: /Links over 8,000 characters can get truncated/ }).waitFor();
  assert.ok(await link.isHidden());
  const [file] = await Promise.all([page.waitForEvent("download"), act(page, "Save").click()]);
  assert.ok(JSON.parse(readFileSync(await file.path(), "utf8")).scenes.length === 92);
  await page.evaluate((hash) => (location.hash = hash), address.slice(address.indexOf("#")));
  await title(page, "Cut off");
  await act(page, "Keep").waitFor();
});

test("Scenes: a file with them that is dropped on Play opens them", { at: "#/play/raft" }, async ({ page }) => {
  await page.evaluate((text) => {
    const carried = new DataTransfer();
    carried.items.add(new File([text], "monday.json"));
    document.dispatchEvent(new DragEvent("drop", { dataTransfer: carried, bubbles: true, cancelable: true }));
  }, LIST);
  await title(page, "Cut off");
});

test("Scenes: the handout has a picture, the words and room to write for each", { at: "#/learn/scenes/handout", before }, async ({ page }) => {
  await page.locator(".handout img").nth(1).waitFor();
  assert.equal(await page.locator(".handout .answer-lines").count(), 2);
  assert.ok((await page.locator(".handout img").first().getAttribute("alt")).length > 10);
  const paper = (await page.pdf({ format: "A4" })).toString("latin1");
  assert.equal(paper.match(/\/Type\s*\/Page\b/g).length, 1);
});

test("Scenes: one offline file holds them, and Learn", { at: "#/learn/scenes", before, seconds: 120 }, async ({ page, context }) => {
  const [file] = await Promise.all([page.waitForEvent("download", { timeout: 60_000 }), act(page, "Offline").click()]);
  const path = `${process.cwd()}/test-output/scenes-offline.html`;
  await file.saveAs(path);
  const without = await context.browser().newContext({ offline: true });
  const alone = await without.newPage();
  const errors = [];
  alone.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  await alone.goto(`file://${path}`, { timeout: 60_000 });
  await alone.locator(".headline .step-title", { hasText: "Cut off" }).waitFor({ timeout: 30_000 });
  await alone.evaluate(() => (location.hash = "#/learn/heartbeats/1"));
  await alone.locator("h1", { hasText: "Heartbeats" }).waitFor({ state: "attached" });
  assert.deepEqual(errors, []);
  await without.close();
});

for (const at of ["#/learn/scenes", "#/learn/scenes/2", "#/learn/scenes/handout"]) {
  testLooks(`Scenes: ${at} fits and can be used by all`, { at, before, viewports: ["desktop", "phone"] }, async ({ page }) => {
    await page.locator(".scene-row img,.handout img,.scene-question").first().waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page scrolls sideways");
    await expectAccessible(page);
  });
}

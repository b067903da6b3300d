// A first visit: the picture, what can be done where it acts, one next thing to try; the rest when it is asked for.
import assert from "node:assert/strict";
import { expectAccessible, passes, started, test, testLooks } from "./harness.mjs";
import { leads } from "./leader.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const toTry = (page) => page.locator(".primary:visible").evaluateAll((all) => all.map((button) => button.dataset.act));
const tries = (page, wanted) =>
  page.waitForFunction((wanted) => [...document.querySelectorAll(".primary")].some((button) => button.dataset.act === wanted), wanted);

testLooks("a first visit shows the picture and one thing to try", { calm: true, themes: ["light"] }, async ({ page }) => {
  await leads(page);
  assert.equal(await page.locator(".rail .panel:visible").count(), 0);
  assert.deepEqual(await toTry(page), ["CrashOrRestart"]);
  await expectAccessible(page);
});

test("what to try next leads from the first crash to a store that refuses the old leader", { calm: true, seconds: 60 }, async ({ page }) => {
  await leads(page);
  await act(page, "Speed").selectOption({ label: "1/2" });
  await act(page, "CrashOrRestart").click();
  await page.locator(".work-card .primary").click();
  await tries(page, "Partition");
  assert.match(await page.locator(".first-hint").textContent(), /^Try isolating the leader/);
  await act(page, "Partition").click();
  await page.locator("dialog[open]").getByText("Leader + 1").click();
  await act(page, "Split").click();
  await page.locator('[data-act="Replay"].primary').click();
  await page.locator(".ledger-row.refused").first().waitFor();
  await page.keyboard.press("h");
  await page.keyboard.press("Space");
  await page.keyboard.press("b");
  await page.waitForFunction(() => document.querySelectorAll(".stage .tally").length > 1);
  assert.deepEqual(await toTry(page), [], "while they run there is nothing to do but to watch");
});

test("what was opened stays open until it is put away", { calm: true }, async ({ page }) => {
  await leads(page);
  const ring = () => page.locator(".stage .node").first().boundingBox();
  const before = await ring();
  await act(page, "LookCloser").click();
  await page.locator(".drop [data-panel=events]").click();
  assert.equal((await ring()).x, before.x, "the ring stays where it was");
  await page.locator(".drop [data-panel=messages]").click();
  await page.keyboard.press("Escape");
  await page.locator(".drop").waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => document.activeElement.dataset.act), "LookCloser", "the focus goes back");
  assert.ok(await page.locator(".rail [data-panel=events]").isVisible());
  await page.reload();
  await started(page);
  assert.ok(await page.locator(".rail [data-panel=events]").isVisible());
  assert.ok(await page.locator(".time .lanes").first().isVisible());
  await page.locator(".rail [data-panel=events] .put-away").click();
  assert.ok(await page.locator(".rail [data-panel=events]").isHidden());
  await page.keyboard.press("a");
  await page.keyboard.press("a");
  await passes(page, 50);
  assert.ok((await page.locator(".rail .panel:visible").count()) > 2, "one key puts all away, and shows all");
});

test("the menu of the page opens what it names, by keyboard", { calm: true }, async ({ page }) => {
  await leads(page);
  await act(page, "Menu").focus();
  await page.keyboard.press("Enter");
  await page.locator(".drop").waitFor();
  await expectAccessible(page);
  const isThere = () => act(page, "Projector").evaluate((line) => line === document.activeElement);
  while (!(await isThere())) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator(".projecting").waitFor();
  await page.keyboard.press("j");
  await act(page, "Menu").click();
  await page.locator(".drop").getByText("Keyboard shortcuts").click();
  await page.locator("dialog[open]").waitFor();
});

testLooks("what was done can be taken back", { calm: true, viewports: ["desktop", "phone", "embed", "narrow embed"], themes: ["light"] }, async ({ page }) => {
  await leads(page);
  await act(page, "CrashOrRestart").click();
  await page.locator(".stage .nd.dead").waitFor();
  assert.ok(await act(page, "Undo").locator(".icon").isVisible(), "it can be seen, not only pressed");
  await act(page, "Undo").click();
  await page.locator(".stage .nd.dead").waitFor({ state: "detached" });
});

test("the space bar presses buttons where there is no run to play", { at: "#/learn" }, async ({ page }) => {
  const theme = () => page.evaluate(() => document.documentElement.dataset.theme);
  const before = await theme();
  await act(page, "Theme").focus();
  await page.keyboard.press("Space");
  await page.keyboard.press("Space");
  await page.waitForFunction((before) => document.documentElement.dataset.theme !== before, before);
});

test("words of the trade explain themselves where they stand", { at: "#/play/raft?scene=raft-stale-leader&t=1600" }, async ({ page }) => {
  await page.locator(".headline .word", { hasText: "quorum" }).click();
  await page.locator(".word-note", { hasText: "The minimum number of nodes that must agree" }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".word-note").waitFor({ state: "hidden" });
  // A click on the drawing is no question.
  await page.locator(".stage .node").first().click();
});

test("the logs stand side by side, with those who lack something", { at: "#/play/raft?scene=raft-stale-leader&t=2500" }, async ({ page }) => {
  await page.locator(".headline h1").waitFor();
  await page.keyboard.press("g");
  await page.locator(".logs-view tbody tr").nth(4).waitFor();
  assert.ok((await page.locator(".logs-view .logs-lack", { hasText: "1 missing" }).count()) > 0);
  await expectAccessible(page);
  await page.keyboard.press("Escape");
  await page.locator(".logs-view").waitFor({ state: "detached" });
});

test("letters may be spaced as wide as WCAG asks for, and every button stays in the window", { calm: true }, async ({ page }) => {
  await leads(page);
  await page.evaluate(() => {
    const [sheet] = document.styleSheets;
    sheet.insertRule("*{line-height:1.5!important;letter-spacing:.12em!important;word-spacing:.16em!important}", sheet.cssRules.length);
  });
  for (const [width, height] of [[1280, 800], [768, 1024], [375, 812], [360, 640]]) {
    await page.setViewportSize({ width, height });
    await passes(page, 300);
    const cut = await page.locator(".top button:visible, .top a:visible, .trans button:visible, .network button:visible").evaluateAll((all) =>
      all.filter((it) => it.getBoundingClientRect().right > innerWidth + 1).map((it) => it.textContent));
    assert.deepEqual(cut, [], `${width} x ${height}`);
  }
});

test("magnified fourfold the page scrolls, and the cluster is as large as ever", { calm: true }, async ({ page }) => {
  await leads(page);
  await page.setViewportSize({ width: 320, height: 200 });
  await passes(page, 300);
  const { height } = await page.locator(".stage-room").first().boundingBox();
  assert.ok(height > 200, `${height} px for the nodes`);
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight > innerHeight && document.documentElement.scrollWidth <= innerWidth));
});

// The Play page's controls are visible, have distinct labels and are never covered. Elections play in slow motion.
import assert from "node:assert/strict";
import { becomes, expectAccessible, passes, started, test } from "./harness.mjs";

const SIZES = ["desktop", "projector", "phone", "embed"];
const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const node = (page, number) => page.locator(`.stage [data-slot="${number - 1}"]`);
const headline = (page, text) => page.locator(".headline", { hasText: text }).waitFor();
const undoLabel = (page) => page.locator('[data-act="Undo"]').first().getAttribute("aria-label");

/** Lists the visible controls that share a label with another, lie outside the window, or are covered. */
function findProblems() {
  // Glossary terms and the rows of lists are content that can be clicked, so their text may repeat.
  const controls = [...document.querySelectorAll("button,select,input,a[href]")].filter(
    (control) => control.checkVisibility({ visibilityProperty: true }) && !control.closest(".word,.skip,.sr,li,.ev-list"),
  );
  const problems = [];
  const labels = new Set();
  for (const control of controls) {
    const label = control.innerText.trim() || control.getAttribute("aria-label");
    if (control.matches("button") && labels.has(label)) problems.push(`two buttons read "${label}"`);
    if (control.matches("button")) labels.add(label);
    // The contents of panels and menus may be scrolled out of view.
    if (control.closest(".rail,.why-panel,.menu,.ledger")) control.scrollIntoView({ block: "nearest" });
    const box = control.getClientRects()[0];
    const cover = [0.15, 0.5, 0.85]
      .map((fraction) => document.elementsFromPoint(box.left + fraction * box.width, box.top + box.height / 2))
      .map((stack) => stack.find((element) => !element.matches(".menu-back")))
      .findIndex((top) => !top || !control.contains(top));
    if (cover >= 0) problems.push(`"${label}" is covered or out of view`);
  }
  return problems;
}

async function expectClear(page, state) {
  await passes(page, 300);
  assert.deepEqual(await page.evaluate(findProblems), [], state);
}

for (const viewport of SIZES) {
  test(`controls are distinct and uncovered during a failover (${viewport})`, { at: "#/play/raft?t=900", viewport, calm: true }, async ({ page }) => {
    for (const name of ["AddNode", "AddStore", "DisableRules", "ReplicatedLogs"]) await act(page, name).waitFor();
    await page.locator('.top a[href="#/logs"]').waitFor();
    await act(page, "Play").click();
    await expectClear(page, "playing");
    await act(page, "Play").click();
    for (const number of [2, 3, 4, 5]) {
      await page.keyboard.press(String(number));
      await expectClear(page, `N${number} selected`);
    }
    for (const key of ["k", "4", "k", "Escape", "p"]) await page.keyboard.press(key);
    await expectClear(page, "two nodes crashed and the leader paused");
    await act(page, "ReplicatedLogs").click();
    await page.locator(".logs-view").waitFor();
    await expectClear(page, "replicated logs");
    await act(page, "ReplicatedLogs").click();
    await page.keyboard.press("j");
    await page.locator(".projecting .what-runs", { hasText: "Raft" }).waitFor();
    await act(page, "AddStore").waitFor();
    await expectClear(page, "presentation mode");
  });

  test(`panels cover no controls when the store is shown (${viewport})`, { at: "#/play/raft?t=900", viewport, calm: true }, async ({ page }) => {
    const settingsSide = async () => (await page.locator(".rail .set-up").boundingBox())?.x;
    await page.keyboard.press("a");
    await page.locator(".rail .panel").first().waitFor({ state: "attached" });
    await page.keyboard.press("2");
    await expectClear(page, "all panels");
    const side = await settingsSide();
    await page.keyboard.press("a");
    await act(page, "AddStore").click();
    await page.locator('dialog[open] [data-job="1"]').click();
    await page.locator(".ledger,.store-strip").first().waitFor();
    await expectClear(page, "store");
    await page.keyboard.press("a");
    await expectClear(page, "store and all panels");
    assert.equal(await settingsSide(), side, "Settings opens in the same place with and without the store");
    await page.keyboard.press("q");
    await page.locator(".why-panel").waitFor();
    await expectClear(page, "store and explanation");
  });
}

test("clicking a node moves the toolbar to it, and More adds only other actions", { at: "#/play/raft?t=900", calm: true }, async ({ page }) => {
  for (const number of [2, 3]) {
    await node(page, number).click();
    await page.locator(`.hand[aria-label="N${number}"]`).waitFor();
    assert.equal(await page.locator(".menu").count(), 0);
    await act(page, "More").click();
    await page.locator(".menu").waitFor();
    await expectClear(page, `menu of N${number}`);
    await page.locator(".menu").getByText("Other actions…").click();
    await expectClear(page, `long menu of N${number}`);
    await page.keyboard.press("Escape");
  }
  await act(page, "Membership").click();
  await becomes(() => act(page, "Membership").textContent(), "Add as voter");
});

test("Add node adds a sixth voter to the same Raft run, and the run survives a reload", { at: "#/play/raft?t=900", calm: true }, async ({ page }) => {
  await act(page, "AddNode").click();
  await page.locator(".what-runs", { hasText: "Raft, 6 nodes" }).waitFor();
  assert.match(await undoLabel(page), /N6/);
  await act(page, "Play").click();
  await headline(page, /N1 is the leader in term 1.*N5 and N6/);
  await act(page, "Play").click();
  await page.reload();
  await started(page);
  await headline(page, /N5 and N6/);
});

test("Add node says that it starts a new run if membership is fixed", { at: "#/play/bully", calm: true }, async ({ page }) => {
  await act(page, "AddNode").click();
  await page.locator(".notice", { hasText: "a new run started with 6 nodes" }).waitFor();
  await node(page, 6).click();
  assert.equal(await page.locator('[data-act="Membership"]:visible').count(), 0);
});

test("the store dialog turns fencing on and removes the store", { at: "#/play/raft?t=900", viewport: "phone", calm: true }, async ({ page }) => {
  await act(page, "AddStore").click();
  await page.locator('dialog[open] [data-job="2"]').click();
  await act(page, "AddStore").click();
  await page.locator('dialog[open] [data-act="Fencing"]').check();
  assert.match(await undoLabel(page), /fencing/i);
  await expectAccessible(page);
  await act(page, "RemoveStore").click();
  await page.locator(".store-strip").waitFor({ state: "detached" });
});

test("an election is slowed at the automatic speed, also after a reload", { at: "#/play/raft?t=900", calm: true }, async ({ page }) => {
  await act(page, "CrashOrRestart").click();
  await page.reload();
  await started(page);
  assert.equal(await act(page, "Speed").inputValue(), "auto");
  await act(page, "Play").click();
  await page.locator(".slow-motion").waitFor();
  await headline(page, /is the leader in term 2/);
  await page.locator(".slow-motion").waitFor({ state: "hidden" });
});

test("a speed from a link is left alone until the user chooses Auto", { at: "#/play/raft?t=900&speed=1/8", calm: true }, async ({ page }) => {
  await page.locator(".slow-motion").evaluate((indicator) => {
    new MutationObserver(() => (indicator.dataset.wasOn = "true")).observe(indicator, { attributeFilter: ["class"] });
  });
  await act(page, "CrashOrRestart").click();
  await act(page, "Play").click();
  await headline(page, /is the leader in term 2/);
  assert.equal(await page.locator(".slow-motion").getAttribute("data-was-on"), null);
  await act(page, "Speed").selectOption("auto");
  await page.keyboard.press("k");
  await page.locator(".slow-motion").waitFor();
});

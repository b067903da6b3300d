// The pseudocode leads to a counterexample and its comparison, and the side panels leave the controls in view.
import assert from "node:assert/strict";
import { becomes, test } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();

async function openFromLine(page, rule) {
  await act(page, "Pseudocode").click();
  await page.locator(`[data-switch="${rule}"]`).click();
  await act(page, "FindFromLine").click();
  await page.locator(".tale").waitFor();
}

function clippedControls() {
  const area = document.querySelector(".stage-area").getBoundingClientRect();
  const isClipped = (box) => box.width > 0 && (box.left < area.left || box.right > area.right);
  const controls = [...document.querySelectorAll(".tools .btn, .network .btn")];
  return controls.filter((control) => isClipped(control.getBoundingClientRect())).map((control) => control.textContent);
}

test("the pseudocode and a counterexample take turns, and clip no controls next to Settings", {
  calm: true,
  before: (page) => page.addInitScript(() => location.protocol !== "about:" && (localStorage["conclave.panels"] = "setup")),
}, async ({ page }) => {
  await openFromLine(page, "no_log_check");
  await page.locator(".pseudocode").waitFor({ state: "detached" });
  await becomes(() => page.evaluate(clippedControls), []);
  await act(page, "Pseudocode").click();
  await page.locator(".tale").waitFor({ state: "hidden" });
  await becomes(() => page.evaluate(clippedControls), []);
  await act(page, "ClosePseudocode").click();
  await page.locator(".tale").waitFor();
});

test("a comparison stops at the counterexample's violation and explains the other run", { at: "#/play/paxos", calm: true, seconds: 90 }, async ({ page }) => {
  await act(page, "DisableRules").click();
  await page.locator('[data-rule="promises_forgotten"]').click();
  await act(page, "FindWithout").click();
  await act(page, "CompareWithRule").click();
  await page.locator(".lane[data-side=left] h2", { hasText: "Agreement violated" }).waitFor({ timeout: 60_000 });
  assert.match(await page.locator(".lane-effect").textContent(), /diverge at 250 ms.*The violation doesn't happen/);
});

// Counterexamples show their cause, and following the hints leads to a corrupted store and then to a fenced write.
import assert from "node:assert/strict";
import { expectAccessible, started, test, testLooks } from "./harness.mjs";

const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();

async function showCounterexample(page, rule) {
  await act(page, "Menu").click();
  await act(page, "TakeOut").click();
  await page.locator(`[data-rule="${rule}"]`).click();
  await act(page, "FindWithout").click();
}

test("a counterexample shows the logs, the step where the rule would have applied, and the run with the rule", { calm: true, seconds: 90 }, async ({ page }) => {
  await showCounterexample(page, "no_log_check");
  const panel = page.locator(".tale");
  const violation = page.locator(".headline", { hasText: "Leader Completeness violated" });
  await violation.waitFor();
  assert.equal(await panel.locator("h2").textContent(), "Loss of a committed entry");
  assert.equal(await panel.locator(".tale-property").textContent(), "Violated property: Leader Completeness");
  assert.equal(await panel.locator(".logs-view tbody tr").count(), 3);
  assert.match(await panel.locator(".tale-cause").textContent(), /N2 .*N3.*would have applied here: Vote only for an up-to-date log/);
  await expectAccessible(page, { within: ".tale" });
  await panel.locator(".tale-cause button").click();
  await violation.waitFor({ state: "detached" });
  await page.waitForFunction(() => location.hash.includes("?s="));
  await page.reload();
  await started(page);
  await act(page, "CompareWithRule").click();
  const side = (name) => page.locator(`.lane[data-side=${name}]`);
  await side("left").locator("h2", { hasText: "Leader Completeness violated" }).waitFor({ timeout: 60_000 });
  assert.deepEqual(await page.locator(".lane-rule").allTextContents(), ["Rule disabled", "Rule enabled"]);
  assert.doesNotMatch(await side("right").locator("h2").textContent(), /violated/);
});

test("a replay continues past an earlier violation and stops at the one that it is about", { at: "#/play/paxos", calm: true, seconds: 90 }, async ({ page }) => {
  await showCounterexample(page, "promises_forgotten");
  const outcome = page.locator(".tale-end [aria-current]");
  await outcome.waitFor();
  await act(page, "ReplayTale").click();
  await outcome.waitFor({ state: "detached" });
  await outcome.waitFor({ timeout: 60_000 });
  await page.locator(".headline", { hasText: "Agreement violated" }).waitFor();
});

testLooks("the counterexample panel covers no controls", { calm: true, themes: ["light"], viewports: ["desktop", "projector", "phone", "embed"] }, async ({ page }) => {
  const viewport = page.viewportSize();
  // The smallest screens have no menu.
  await page.setViewportSize({ width: 1280, height: 800 });
  await showCounterexample(page, "plurality");
  await page.locator(".tale").waitFor();
  await page.setViewportSize(viewport);
  await page.waitForFunction(() => {
    const panel = document.querySelector(".tale").getBoundingClientRect();
    const overlaps = (box) => box.width > 1 && box.left < panel.right && box.right > panel.left && box.top < panel.bottom && box.bottom > panel.top + 1;
    const controls = [...document.querySelectorAll(".play :is(button, a, select, .node)")].filter((control) => !control.closest(".tale"));
    return controls.length > 5 && !controls.some((control) => overlaps(control.getBoundingClientRect()));
  });
});

test("following the hints corrupts the store with ZooKeeper, and fencing then rejects the write", { at: "#/play/zookeeper", calm: true, seconds: 120 }, async ({ page }) => {
  const suggested = (selector) => page.locator(`${selector}.primary:visible`).first();
  await suggested('[data-act="CrashOrRestart"]').click();
  await act(page, "Speed").selectOption({ label: "1/2" });
  await suggested(".work-card .btn").click();
  await suggested('[data-act="PauseOrResume"]').click();
  await page.locator(".notice", { hasText: /^Paused N\d just before its next write\.$/ }).waitFor();
  await page.locator(".first-hint", { hasText: "Try resuming the old leader" }).waitFor();
  await suggested('[data-act="Mend"]').click();
  await page.locator(".ledger-row.stale").first().waitFor();
  await suggested('[data-act="Replay"]').click();
  await page.locator(".ledger-row.refused").first().waitFor({ timeout: 60_000 });
});

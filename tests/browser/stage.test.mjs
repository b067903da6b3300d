// After one failover, the stage and the headline show who won and why.
import assert from "node:assert/strict";
import { becomes, test, testLooks } from "./harness.mjs";

const headline = (page, text) => page.locator(".headline", { hasText: text }).waitFor({ timeout: 40_000 });

testLooks("a Zab election shows each vote, each zxid and the comparison", { at: "#/play/zab?seed=1&t=150", calm: true, viewports: ["desktop", "phone"], themes: ["light"] }, async ({ page }) => {
  await headline(page, /Election phase.*N5 and N4 tied on .*so the higher server ID wins\./);
  await becomes(() => page.locator(".node .proposes").allTextContents(), Array(5).fill("for N5"));
  // A phone's smaller nodes have room for the value only.
  const isWide = page.viewportSize().width > 1200;
  await becomes(() => page.locator(".node .sub").allTextContents(), Array(5).fill(isWide ? "zxid (0,0)" : "(0,0)"));
  if (isWide) await becomes(() => page.locator(".ranking .decides").textContent(), "5");
});

test("a fresh Paxos run shows both phases after a failover", { at: "#/play/paxos", seconds: 90 }, async ({ page }) => {
  await headline(page, /in ballot 1·.*\(phase 1\)\. A majority then accepted/);
  await page.keyboard.press("k");
  await headline(page, /in ballot [2-9]·.* promises.*\(phase 1\)\. A majority then accepted/);
});

test("a link to a Paxos run gets no extra writes", { at: "#/play/paxos?n=5&seed=3&timing=lan&t=2s" }, async ({ page }) => {
  await headline(page, /\(phase 1\)\./);
  assert.doesNotMatch(await page.locator(".headline").textContent(), /phase 2/);
});

test("a lease holder can send its lease number as the fencing token", { at: "#/play/lease?job=database&t=1s" }, async ({ page }) => {
  await page.locator('[data-act="Fencing"]:disabled').waitFor();
  await page.locator('[data-act="Sequencer"]').check();
  await page.locator('[data-act="Fencing"]:enabled').waitFor();
  await page.locator('[data-act="Play"]').click();
  await page.locator(".ledger-high", { hasText: "Highest token seen" }).waitFor();
});

// The lab's trade-off experiment recommends the shortest timeout that meets a limit on spurious elections.
import assert from "node:assert/strict";
import { test } from "./harness.mjs";

test("the lab names the shortest timeout within the spurious election limit", { at: "#/lab/trade-off?seeds=1..100&table=1", seconds: 120 }, async ({ page }) => {
  const answer = page.locator(".lab-limit p");
  await answer.filter({ hasText: /limit is 500 ms: .*100 runs per timeout/ }).waitFor({ timeout: 100_000 });
  assert.match(await page.locator(".lab-table tr", { hasText: "shortest within the limit" }).innerText(), /^500 ms/);
  await page.getByLabel("Acceptable spurious elections per hour").selectOption("1");
  await answer.filter({ hasText: "limit is 800 ms" }).waitFor();
  await page.getByLabel("Acceptable spurious elections per hour").selectOption("50");
  await answer.filter({ hasText: "limit is 300 ms" }).waitFor();
});

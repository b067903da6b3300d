// The Lab's trade-off experiment recommends an election timeout.
import { LabPage } from "./pages/lab.mjs";
import { openApp } from "./support/app.mjs";
import { download } from "./support/files.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the Lab opens on the timeout question and gives a rough answer while it runs", async ({ page }) => {
  const lab = new LabPage(page);
  await openApp(page, "#/lab");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Which election timeout should I choose?");
  await expect(lab.answer).toContainText(/Rough answer after [\d,]+ of 9,000 runs/, { timeout: 60_000 });
  await expect(lab.recommendation).toHaveText(/^(About|Between) \d+ ms/);
  await expect(lab.settings).toContainText("18 cases × 500 runs = 9,000");

  await lab.startOrStop.click();
  await expect(lab.startOrStop).toHaveText("Start 9,000 runs");
  const [, count] = /^Stopped after ([\d,]+ of 9,000 runs)\.$/.exec(await lab.progress.textContent());
  await expect(lab.answer).toContainText(`Rough answer after ${count}`);
  await checkScreens(page, { viewports: ["desktop", "phone"] });

  await test.step("the CSV and the URL have the plotted runs and the limit", async () => {
    const rows = (await download(lab.exportCsv)).text.trim().split("\n").length - 1;
    expect(count).toBe(`${rows.toLocaleString("en")} of 9,000 runs`);
    await lab.spuriousLimit.selectOption("100");
    await expect(page).toHaveURL(/stopped=\d+&limit=100$/);
    const shown = () => Promise.all([lab.answer.innerText(), lab.bars.allInnerTexts(), lab.progress.innerText()]);
    const before = await shown();
    await page.reload();
    await expect.poll(shown, { timeout: 60_000 }).toEqual(before);
  });
});

test("on a phone, the answer is on the first screen and the settings can be expanded", async ({ page }) => {
  const lab = new LabPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await openApp(page, "#/lab/trade-off?seeds=1..1");
  await lab.expectFinished(18);
  await expect(lab.recommendation).toBeInViewport({ ratio: 1 });
  await lab.settingsToggle.click();
  await expect(lab.latency).toBeVisible();
});

test("the recommendation follows the limit on spurious elections, in the chart and in the table", async ({ page }) => {
  const lab = new LabPage(page);
  await openApp(page, "#/lab/trade-off?seeds=1..10");
  await lab.expectFinished(180);
  await expect(lab.answer).toContainText("Based on 180 runs");
  const recommended = lab.bars.filter({ hasText: "recommended" });
  await lab.spuriousLimit.selectOption("1");
  const strict = await lab.recommendation.textContent();
  await lab.spuriousLimit.selectOption("50");
  await expect(lab.recommendation).not.toHaveText(strict);
  const [, timeout] = /^Choose (\d+ ms)$/.exec(await lab.recommendation.textContent());
  await expect(recommended).toHaveText(new RegExp(`^${timeout}`));
  await expect(recommended.getByRole("link")).toHaveText([/^[\d.]+$/, /^\d+ ms$/]);
  await lab.showTable.click();
  await expect(lab.rows.filter({ hasText: "recommended" })).toHaveText(new RegExp(`^${timeout}`));
});

// Handing out a homework problem.
import { ClusterSetup } from "./pages/cluster_setup.mjs";
import { PlayPage } from "./pages/play.mjs";
import { printedPageCount, PrintoutPage } from "./pages/teaching.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("a problem from the setup dialog prints on one page, and its answer key on another", async ({ page }) => {
  const [play, sheet] = [new PlayPage(page), new PrintoutPage(page)];
  const setup = new ClusterSetup(play);
  await play.open("#/play/raft?t=0");
  await setup.open();
  for (const [index, timeout] of ["150", "170", "250", "280", "300"].entries())
    await setup.field(`Election timeout, N${index + 1}`).fill(timeout);
  await setup.fill({ "Default delay": "10", "N1 – N2": "60", "N1 – N3": "50", "N1 – N4": "50", "N2 – N4": "25" });
  await setup.start();
  await play.pause();
  await expect(page.locator("#stage")).toContainText("Other links: 10 ms");

  await play.chooseFromMenu(/^Print as homework/);
  await expect(sheet.sheet).toContainText("N2 becomes the leader in term 1 at 220 ms.");
  await expect(sheet.sheet.getByRole("row", { name: "N1 – N3, N1 – N4" })).toContainText("50 ms");
  await expect(sheet.alert).toHaveCount(0);
  expect(await printedPageCount(page)).toBe(2);
  await page.getByRole("textbox", { name: "Title" }).fill("Week 3");
  await page.reload();
  await expect(sheet.title).toHaveText("Week 3");
  await checkScreens(page, { viewports: ["desktop", "phone"] });

  await test.step("the Raft election worksheet also fits one page", async () => {
    await goToRoute(page, "#/learn/worksheet/raft-election");
    await expect(sheet.pictures).toHaveCount(2);
    expect(await printedPageCount(page)).toBe(1);
  });
});

// A teacher enters an exam's logs.
import { ExamForm } from "./pages/cluster_setup.mjs";
import { PlayPage } from "./pages/play.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { printedPageCount, PrintoutPage } from "./pages/teaching.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("typed logs get candidate buttons, hidden answers and a handout", async ({ page }) => {
  const [play, sheet] = [new PlayPage(page), new PrintoutPage(page)];
  const setup = new ExamForm(play);
  const button = (name) => play.hint.getByRole("button", { name, exact: true });
  await play.open("#/play/raft?t=0");
  await setup.open();
  await setup.fill({ "Log, N1": "1 2 2 4", "Log, N2": "1,1,2" });
  await expect(setup.dialog).toContainText("N1 and N2 both have an entry from term 2 at index 3");
  await setup.fill({ "Log, N1": "1 1 2 4", "Log, N3": "1 1 2 2 2", "Log, N4": "1 3 1", "Log, N5": "1" });
  await expect(setup.dialog).toContainText("entry 3 has term 1 after term 3");
  await setup.fill({ "Log, N4": "1  1 3" });
  await setup.submit();

  await expect(play.stage.view).toContainText("The numbers are terms");
  await expect(play.stage.view).not.toContainText("win");
  const share = new ShareDialog(page);
  await share.open("Image");
  const image = decodeURIComponent(await share.previewImage.getAttribute("src"));
  expect(image).toContain("The numbers are terms");
  expect(image).not.toMatch(/can(.{1,6}t)? win/);
  await share.close();
  await button("N2").click();
  await expect(play.title).toHaveText("N2 can't win this election");
  await page.reload();
  await button("N3").click();
  await expect(play.title).toContainText("N3 is the leader");
  await button("Show answers").click();
  await expect(play.stage.view).toContainText("can win: 4/5");

  await play.hint.getByRole("link", { name: "Print a handout" }).click();
  await expect(sheet.sheet.getByText("N1, N3 and N4 can be elected.")).toBeHidden();
  expect(await printedPageCount(page)).toBe(1);
  await sheet.sheet.getByRole("checkbox").check();
  await expect(sheet.sheet.getByText("N1, N3 and N4 can be elected.")).toBeVisible();
  expect(await printedPageCount(page)).toBe(2);
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("For teachers leads to the form and its handout, and Back returns to the question", async ({ page }) => {
  const play = new PlayPage(page);
  const form = new ExamForm(play);
  const handout = new PrintoutPage(page);
  await page.goto("./#/learn/teachers");
  await handout.link("Who can be elected?").click();
  await form.down("N5").check();
  await checkScreens(page, { viewports: ["phone", "desktop"] });
  await form.handoutButton.click();
  await handout.sheet.getByRole("checkbox").check();
  await expect(handout.sheet).toContainText("N1 and N4 can be elected.");
  await page.goBack();
  await expect(play.hint.getByRole("group").getByRole("button")).toHaveText(["N1", "N2", "N3", "N4"]);
});

// The four questions of the Compare page.
import { ComparePage } from "./pages/compare.mjs";
import { CheatSheetPage } from "./pages/interview.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the menu's question plays to its verdict, and Enter leads through the others to the table", async ({ page }) => {
  await openApp(page, "#/play/raft?t=2s", { firstVisit: true });
  const compare = new ComparePage(page);
  await new PlayPage(page).chooseTool(/^Compare/);
  await playUntil(page, () => expect(compare.answer).toContainText("Only Bully elects a second leader"));
  await expect(compare.right.headline).toHaveText("Each side has a leader");
  await expect(compare.position).toHaveAttribute("aria-valuetext", "3,000 ms after the fault");
  await checkScreens(page, { viewports: ["desktop", "phone"] });

  await compare.next.focus();
  for (const verdict of ["only Bully continues", "Both sell a seat twice", "Neither sells a seat twice"]) {
    await page.keyboard.press("Enter");
    await expect(compare.next).toHaveText("Skip to the result");
    await page.keyboard.press("Enter");
    await expect(compare.answer).toContainText(verdict);
  }
  await expect(page).toHaveURL(/#\/compare\/raft\+bully\/leader-cut-fenced$/);
  await page.keyboard.press("Enter");
  await expect(new CheatSheetPage(page).table).toContainText("scheduler");
});

test.describe("with reduced motion, which opens on the result", () => {
  test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

  test("both pictures and the verdict fit on one screen", async ({ page }) => {
    await openApp(page, "#/compare/zookeeper+raft/leader-cut");
    const compare = new ComparePage(page);
    for (const size of [VIEWPORTS.phone, { width: 1024, height: 640 }, { width: 640, height: 400 }]) {
      await page.setViewportSize(size);
      for (const part of [compare.answer, compare.left.stage.view, compare.right.stage.view])
        await expect(part).toBeInViewport({ ratio: 0.99 });
    }
  });

  test("a phone shows the seats", async ({ page }) => {
    await page.setViewportSize(VIEWPORTS.phone);
    await openApp(page, "#/compare/raft+bully/leader-paused");
    const compare = new ComparePage(page);
    await expect(compare.left.stage.view.getByText("×2")).toHaveCount(1);
    await expect(compare.right.stage.view.getByText("×2")).toHaveCount(3);
  });

  test("a leader that steps down in time leads to the paused leader and its numbers", async ({ page }) => {
    await openApp(page, "#/compare/raft+bully/leader-cut");
    const compare = new ComparePage(page);
    await compare.right.algorithm.selectOption("lease");
    await expect(compare.answer).toContainText("the Lease leader step down in time");
    await compare.next.click();
    await expect(page).toHaveURL(/raft\+lease\/leader-paused$/);
    await page.getByRole("button", { name: "See the numbers" }).click();
    await expect(compare.result("Seats sold twice")).toHaveText(["1", "1"]);
    await expect(compare.result("Failure detection timeout")).toHaveText(["1,000 ms", "1,000 ms"]);
  });

  test("the verdict is withdrawn after a rewind or a fault of the user's own", async ({ page }) => {
    await openApp(page, "#/compare/raft+bully/followers-cut");
    const compare = new ComparePage(page);
    await compare.position.press("Home");
    await expect(compare.answer).toContainText("Will they elect their own leader?");
    await compare.left.stage.node(5).click();
    await new PlayPage(page).menuItem("Crash").click();
    await expect(page).toHaveURL(/followers-cut\?s=/);
    await page.reload();
    await expect(compare.right.stage.crashedNodes).toHaveCount(1);
    await expect(compare.answer).toContainText("You changed the faults");
    await compare.next.click();
    await expect(compare.answer).toContainText("Only Bully");
    await page.goBack();
    await expect(compare.right.stage.crashedNodes, "Back undoes the restart").toHaveCount(1);
  });
});

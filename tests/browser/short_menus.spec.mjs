// The speed menu and the scenario list stay short, and the algorithm picker keeps the cluster's size.
import { PlayPage } from "./pages/play.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the speed menu has Auto, Step by step and six speeds, including a link's own", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?t=900&speed=1/8");
  const options = play.speed.getByRole("option");
  await expect(options).toHaveCount(8);
  await expect(play.speed.getByRole("option", { selected: true })).toHaveText("1/8×");
  await play.speed.selectOption("auto");
  await expect(options).toHaveText(["Auto", "Step by step", "1/200×", "1/50×", "1/10×", "1/2×", "1×", "5×"]);
  await expect(play.speed).toHaveValue("auto");
});

test("Raft's scenario list shows twelve entries before More", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.algorithmPicker.click();
  await expect(play.scenario.getByRole("option")).toHaveCount(13);
  await play.scenario.selectOption({ label: "More…" });
  await expect(play.scenario).toHaveValue("");
  await play.scenario.selectOption("raft-clock-token");
  await expect(play.scenario).toBeHidden();
  await play.algorithmPicker.click();
  await expect(play.scenario).toHaveValue("raft-clock-token");
});

test("the cluster gets its size back after single-decree Paxos", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?n=7&t=0");
  await play.chooseAlgorithm("single-decree");
  await expect(play.clusterPicker).toHaveText("3 nodes");
  await play.chooseAlgorithm("bully");
  await expect(play.clusterPicker).toHaveText("7 nodes");
});

test.describe("with a touch screen", () => {
  test.use({ viewport: VIEWPORTS.phone, hasTouch: true });

  test("tapping a menu's button again closes the menu", async ({ page }) => {
    await new PlayPage(page).open();
    const button = page.getByRole("button", { name: "Menu", exact: true });
    await button.tap();
    await expect(button).toHaveAttribute("aria-expanded", "true");
    const { x, y, width, height } = await button.boundingBox();
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await expect(button).toHaveAttribute("aria-expanded", "false");
    await expect(button).toBeFocused();
  });
});

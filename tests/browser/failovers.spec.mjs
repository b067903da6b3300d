// The rows that tell a failover, and the Timeout control.
import { PlayPage } from "./pages/play.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

// The user cuts off the leader, and drops a vote for the first candidate.
const DROPPED_VOTE =
  "#/play/raft?s=1.DgABAgAFCgEBAAKw6gGQTgSchxwAAAq43gYAAQqdgQgACQIDCgwOAgYI-9YaAAwADgwBu8ZiQAABAAG1AWhRUC4KENEThxFaENUTdhQAESgQuRJdEvA.nxMU4";

test("the rows tell a failover, and each goes to its moment", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(DROPPED_VOTE);
  await expect(play.title).toHaveText("N3 took over after 880 ms");
  await expect(play.failoverRows).toContainText([
    "You cut off N1 and N2",
    "N4 noticed after 389 ms",
    "You dropped N5's vote",
    "N3 won term 3",
    "N1 still thinks it leads, but can't commit.",
  ]);
  await expect(play.warningBadge).toBeHidden();
  const check = () => expect(play.failoverRows.last()).toBeInViewport({ ratio: 0.99 });
  await checkScreens(page, { viewports: ["projector", "desktop"], check });

  await play.failoverRows.nth(1).click();
  await expect(play.title).toHaveText("N4 is asking for votes");
  await play.failoverRows.nth(2).getByRole("button").first().press("Enter");
  await expect(play.title).toHaveText("N4 can't win this election");
});

test("a phone keeps the action in view, and a tap opens another row", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize({ width: 360, height: 560 });
  await play.open(DROPPED_VOTE, { firstVisit: true });
  const sentences = play.failoverRows.locator("p:visible");
  await expect(play.failoverRows).toHaveCount(5);
  await expect(sentences).toHaveCount(1);
  for (const part of [play.failoverRows.first(), sentences]) await expect(part).toBeInViewport({ ratio: 0.95 });
  await play.failoverRows.getByRole("button", { name: "N4 noticed" }).click();
  await expect(sentences).toHaveText(/timeout was the shortest/);
  await expect(play.title).toHaveText("N3 took over after 880 ms");
  await play.headline.getByRole("button", { name: "Rewind to here" }).click();
  await expect(play.title).toHaveText("N4 is asking for votes");
});

test("an upright tablet shows the current row, and the others with the phases on a tap", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize({ width: 768, height: 1024 });
  await play.open(DROPPED_VOTE, { firstVisit: true });
  await expect(play.failoverRows).toHaveCount(1);
  await play.allRowsButton.click();
  await expect(play.failoverRows).toHaveCount(5);
  await expect(play.phases).toHaveText([/389 ms/, /48 ms/, /337 ms/, /Election/, /First heartbeat/]);
});

test("a shorter timeout replays the crash with a shorter wait, and Back restores the run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("k");
  await play.timeoutButton.click();
  await expect(play.timeoutSlider).toBeFocused();
  const menu = await page.locator(".timeout-menu").boundingBox();
  expect(menu.y + menu.height).toBeLessThanOrEqual((await play.title.boundingBox()).y);
  const before = await play.timeoutSlider.getAttribute("aria-valuetext");
  await play.timeoutSlider.fill("2");
  await expect(play.failoverRows.nth(1)).toContainText(/noticed after [12]?\d\d ms/);
  await expect(play.failoverRows.first()).toContainText("You crashed leader");
  await play.press("Escape");
  await page.goBack();
  await expect(play.title).toHaveText("Leader N1 crashed");
  await play.timeoutButton.click();
  await expect(play.timeoutSlider).toHaveAttribute("aria-valuetext", before);
});

test("the timeout lesson shows the same phases", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/learn/short-and-long/7");
  await expect(play.phases).toContainText(["Waiting for a timeout", "Election"]);
});

test("Details follows a failover as it plays, and stays while the user seeks back", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("k");
  await page.getByRole("button", { name: "Details" }).click();
  const details = page.getByRole("dialog");
  await expect(details).toContainText("Waiting for a timeout.");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await playUntil(page, () => expect(details).toContainText("What it cost"));
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeFocused();
  await details.getByRole("button", { name: "You crashed" }).click();
  await expect(play.title).toHaveText("Leader N1 crashed");
  await expect(details).toContainText("What it cost");
});

test("a warning for screen readers ends with its run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/bully");
  await play.expectLeader();
  await play.partitionLeaderIntoMinority();
  await expect(play.alarms).toContainText("Two leaders", { timeout: 30_000 });
  await play.chooseAlgorithm("zab");
  await expect(play.alarms).toBeEmpty();
});

// Play follows a write from the client to its commit.
import { PlayPage } from "./pages/play.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the tour writes on both sides of a partition, and healing replaces one value", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open(undefined, { firstVisit: true });
  await expect(play.writeButtons).toHaveText(["Write to N1"]);
  await expect(stage.client).toBeEmpty();
  await play.partitionLeaderIntoMinority();
  await play.play();
  await playUntil(page, () => expect(play.writeButtons).toHaveText(["Write to N1", /^Write to N[345]$/]));

  await play.hint.getByRole("button", { name: "Write on both sides" }).click();
  await expect(play.slowMotion).toHaveClass(/\bon\b/);
  await playUntil(page, () => expect(stage.client).toContainText("x=1waiting for N1x=2confirmed"));
  await expect(stage.labels.first()).toHaveText("2 copies, needs 3");
  await expect(play.hint).toContainText("Which value survives?");
  await play.pause();
  const check = async ({ viewport }) => {
    await expect(stage.client).toBeInViewport({ ratio: 0.99 });
    for (const button of await play.writeButtons.all()) await expect(button).toBeInViewport({ ratio: 0.99 });
    // The small sizes have the legend in More.
    if (/embed|phone/i.test(viewport)) return;
    for (const name of ["Network partition", "Not known to be committed"])
      await expect(stage.legend.getByText(name)).toBeInViewport({ ratio: 0.95 });
  };
  await checkScreens(page, { check });
  await showOn(page, "desktop");

  await play.healButton.click();
  await play.play();
  await playUntil(page, () => expect(stage.nodeDrawings.first()).toContainText("x=1x=2"));
  await expect(stage.nodeDrawings.first().locator("text.st-bad")).toHaveText("x=1");
  await expect(play.writeButtons).toHaveCount(1);
});

test("Write goes to the selected node, and Undo takes the client away", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("3");
  await play.writeButtons.filter({ hasText: "Write to N3" }).click();
  await play.expectLastAction(/asked N3 to write "x=1"/);
  await expect(play.stage.client).toContainText("x=1");
  await play.press("Control+z");
  await expect(play.stage.client).toBeEmpty();
});

test("the Log opens by itself in a large cluster, and can be closed", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?n=9&t=2s", { firstVisit: true });
  await play.writeButtons.click();
  await expect(play.stage.board).toContainText("x=1");
  await expect(play.stage.client).toContainText("x=1");
  await play.tab("Log").click();
  await expect(play.stage.board).toHaveText("");
});

test("an election without data has no Write button, and an embed has no client", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/bully?t=2s");
  await expect(play.crashButton).toBeVisible();
  await expect(play.writeButtons).toHaveCount(0);
  await page.goto("about:blank");
  await play.open("#/embed/raft?t=900");
  await play.stage.node(1).click();
  await play.revealMenuItem("Write");
  await play.menuItem("Write").click();
  await expect(play.announcements).toContainText("x=1");
  await expect(play.stage.client).toBeEmpty();
});

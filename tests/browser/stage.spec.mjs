// What the stage and the headline show for each algorithm.
import { PlayPage } from "./pages/play.mjs";
import { Stage } from "./pages/stage.mjs";
import { waitInPage } from "./support/app.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("a Zab election shows each vote, each zxid and the deciding comparison", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open("#/play/zab?seed=1&t=150", { firstVisit: true });
  await expect(play.headline).toContainText("The servers vote for the newest log, then the highest ID");
  await expect(stage.boxes).toHaveAccessibleName(/N5 > N4/);
  await expect(stage.labels.filter({ hasText: "for N5" })).toHaveCount(4);
  for (const viewport of ["desktop", "phone"]) {
    await showOn(page, viewport);
    await expect(stage.nodeDrawings.filter({ hasText: "(0,0)" })).toHaveCount(5);
  }
});

test("a Paxos run shows the second phase after a write", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/paxos");
  await play.play("1/2");
  await expect(play.headline).toContainText(/in ballot 1·.*3 of 5 promises/);
  await play.writeButtons.click();
  await expect(page.getByText(/Accepted 1: 1·N\d x=1/)).toHaveCount(5);
});

test("the ZooKeeper recipe shows its queue of znodes and its servers", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open("#/play/zookeeper?t=2s");
  await expect(stage.boxes).toHaveAccessibleName(/^Queue: /);
  await expect(stage.service).toContainText("Queue");
  await expect(stage.servers).toHaveCount(3);
  await stage.node(6).click();
  await expect(play.main.getByRole("button", { name: "Crash S1" }).first()).toBeVisible();
  await checkScreens(page, { axe: { within: Stage.SELECTOR } });
});

// The native layout test covers far more runs, but it estimates the width of text.
for (const route of [
  "raft?scenario=raft-minority-writes&fencing=on&t=2300",
  "raft?scenario=raft-split-vote&t=320",
  "zookeeper?scenario=recipe-zombie&t=2500",
  "appointed?scenario=appointed-lost-leader&t=2500&lang=de",
]) {
  test(`no text overlaps or leaves the stage (${route})`, async ({ page }) => {
    const play = new PlayPage(page);
    await play.open(`#/play/${route}`, { firstVisit: true });
    const check = () => expect.poll(() => play.stage.misplacedText()).toEqual([]);
    await checkScreens(page, { viewports: ["desktop", "phone", "embed"], axe: false, check });
  });
}

test("the keyboard reaches every link, and a cut link shows its break", async ({ page }) => {
  const play = new PlayPage(page);
  const { links } = play.stage;
  await play.open(undefined, { firstVisit: true });
  await expect(links).toHaveCount(10);
  await play.stage.node(1).press("Shift+Tab");
  await expect(links.first()).toBeFocused();
  await play.press("ArrowLeft");
  await expect(links.last()).toBeFocused();
  await play.press("Enter");
  await play.menuItem("Cut both ways").press("Enter");
  await play.expectLastAction(/cut the link between N4 and N5/);
  await expect(links.last()).toBeFocused();
  await expect(links.last()).toHaveAccessibleName(/cut/);
  await expect(play.stage.view.locator(".st-break")).toHaveCount(2);
});

for (const reducedMotion of ["no-preference", "reduce"]) {
  test(`a partition opens a gap between labeled sides (motion: ${reducedMotion})`, async ({ page }) => {
    const play = new PlayPage(page);
    await page.emulateMedia({ reducedMotion });
    await play.open(undefined, { firstVisit: true });
    await play.stage.view.evaluate((stage) => {
      stage.addEventListener("transitionrun", () => (stage.dataset.hasGlided = "true"));
    });
    await play.partitionLeaderIntoMinority();
    await expect(play.stage.sides).toContainText("Minority: 2 of 5");
    await expect(play.stage.sides).toContainText("Majority: 3 of 5");
    await waitInPage(page, 100);
    expect(await play.stage.view.getAttribute("data-has-glided")).toBe(reducedMotion === "reduce" ? null : "true");
    await play.healButton.click();
    await expect(play.stage.sides).toBeEmpty();
  });
}

test("the legend is fixed, and other messages give their names on hover and focus", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open("#/play/raft?scenario=raft-split-vote&t=152", { firstVisit: true });
  const entries = ["Heartbeat", "Reply", "Log entries", "Vote request", "Vote", "Refusal", "Election timer"];
  await expect(stage.legend.getByRole("listitem")).toHaveText(entries);
  await stage.messageControl.focus();
  await expect(stage.messageName).toHaveText(/^RequestVote from N\d to N\d$/);
  const first = await stage.messageName.textContent();
  await page.keyboard.press("ArrowRight");
  await expect(stage.messageName).not.toHaveText(first);
  await stage.messageControl.blur();
  await expect(stage.messageName).toBeEmpty();
  const { x, y } = await stage.freeMessagePoint();
  await page.mouse.move(x, y);
  await expect(stage.messageName).toHaveText(/^RequestVote from/);
  await showOn(page, "phone");
  await expect(play.headline.locator(".inline-mark:visible")).toHaveText(["Vote request", "Vote"]);
  await play.chooseFromMore("Legend");
  await expect(stage.legend.getByRole("listitem")).toHaveText(entries);
});

test("the ZooKeeper recipe's text stays at 12 px next to an open panel on a small screen", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/zookeeper?scenario=recipe-zombie&t=2500", { firstVisit: true });
  await play.tabs.filter({ hasText: "Pseudocode" }).click();
  for (const viewport of [
    { width: 1024, height: 640 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(viewport);
    await expect.poll(() => play.stage.smallestText()).toBeGreaterThan(11.95);
  }
});

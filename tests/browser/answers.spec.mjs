// The story answers each action, and keeps the earlier ones within reach.
import { PlayPage } from "./pages/play.mjs";
import { playUntil } from "./support/playback.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("the story, Details and screen readers answer a follower's crash", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("3");
  await play.crashButton.click();
  await expect(play.title).toHaveText("N1 carries on with 4 of 5");
  await expect(play.answerRows).toHaveText([/You crashed N3/, /kept its majority/, /One follower to spare/]);
  await expect(play.announcements).toContainText("kept its majority");
  await play.whyButton.click();
  await expect(page.locator(".why-panel")).toContainText("One follower to spare");
});

test("a second fault is an unnumbered row of the failover, and Details has it too", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.crashLeader();
  await play.seek(950);
  await play.press("2");
  await play.crashButton.click();
  await play.seek(3000);
  await expect(play.failoverRows).toContainText([/^1You crashed leader N1/, /^\+You crashed N2/, /^2N\d noticed/]);
  await expect(play.earlierLines).toHaveCount(0);
  await play.whyButton.click();
  await expect(page.locator(".why-panel")).toContainText("You crashed N2. That was");
});

test("earlier accounts fold into lines that open, and lost data keeps its mark", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/lease?timing=patroni&n=3&t=20s", { firstVisit: true });
  await play.press("c");
  await play.writeButtons.click();
  await expect(play.earlierLines).toHaveText([/You isolated primary N\d\. No other node has taken over/]);
  await play.play();
  await playUntil(page, () => expect(play.title).toHaveText("x=1 was lost"));
  await play.pause();
  await play.healButton.click();
  await play.writeButtons.click();
  await expect(play.earlierLines).toHaveText([/Data lost or corrupted.*It was lost/, /You healed the network/]);
  await checkScreens(page);
  await showOn(page, "phone");
  await play.moreButton.click();
  await expect(play.earlierLines).toHaveCount(1);
  await play.earlier.getByRole("button", { name: /Data lost or corrupted.*All 3/ }).click();
  await play.earlierLines.first().click();
  await expect(play.earlier).toContainText("The leader key expired");
});

test("a phone's card names a failover that goes on behind the latest action", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  await play.crashLeader();
  await play.seek(950);
  await play.press("2");
  await play.writeButtons.click();
  const overlappingAction = play.story.locator(".overlapping-action");
  await expect(play.answerRows.first()).toContainText("You sent x=1 to N2");
  await expect(overlappingAction).toBeHidden();
  await showOn(page, "phone");
  await expect(overlappingAction).toHaveText(/^Also: You crashed leader N1/);
  await expect(overlappingAction).toBeInViewport({ ratio: 1 });
});

test("without a leader, Restart offers the leader that crashed", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.crashLeader();
  await play.seek(3000);
  await play.crashLeader();
  await expect(play.actionBar.getByRole("button", { name: /^Restart N[2-5]/ })).toBeVisible();
});

test("the longest account leaves the hint and the legend in view", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize({ width: 1280, height: 800 });
  await play.open("#/play/zab?t=2s", { firstVisit: true });
  await play.writeButtons.click();
  for (const key of ["1", "k", "5", "c", "2", "k"]) await play.press(key);
  await play.play();
  await playUntil(page, () => expect(play.title).toHaveText("No quorum"));
  await play.press("k");
  await playUntil(page, () => expect(play.failoverRows.last()).toContainText("No new write could commit"));
  await expect(play.failoverRows).toHaveCount(5);
  for (const part of [play.title, play.whyButton, play.suggestedAction, play.stage.legend])
    await expect(part).toBeInViewport({ ratio: 0.95 });
});

test("an action that comes before its account's code is answered when that arrives", async ({ page }) => {
  const play = new PlayPage(page);
  const held = [];
  await page.route(/answers[^/]*\.(wasm|ftl|css)/, (route) => held.push(route));
  await play.open("", { firstVisit: true });
  await play.expectLeader();
  await expect(play.writeStatus, "writes are no longer blocked").toHaveCount(0);
  await play.press("3");
  await play.press("k");
  await play.expectLastAction(/crashed N3/);
  await expect.poll(() => held.length).toBeGreaterThan(0);
  await expect(play.answerRows).toHaveCount(0);
  await page.route(/answers/, (route) => route.continue());
  await Promise.all(held.map((route) => route.continue()));
  await expect(play.title).toHaveText("N1 carries on with 4 of 5");
});

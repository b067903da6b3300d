// Injecting faults on the Play page, and undoing them.
import { PlayPage } from "./pages/play.mjs";
import { expect, test } from "./support/test.mjs";

test("every action has a shortcut and can be undone and redone", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  const actions = [
    ["k", /crashed N2/],
    ["k", /restarted N2/],
    ["p", /paused N2/],
    ["p", /resumed N2/],
    ["c", /isolated N2/],
    ["c", /reconnected N2/],
    ["t", /forced N2 to time out/],
    ["w", /asked N2 to write/],
    ["r", /asked N2 to read/],
    ["c", /isolated N2/],
    ["h", /healed the network/],
  ];
  await play.press("2");
  for (const [key, description] of actions) {
    await play.press(key);
    await play.expectLastAction(description);
  }
  await play.press(...actions.map(() => "Control+z"));
  await play.expectNoActions();
  await play.press("Control+Shift+z");
  await play.expectLastAction(/crashed N2/);
});

test("the buttons act on the leader, and a crash shows within two frames", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  for (const [name, description] of [
    ["Write", /asked N1 to write/],
    // A leader has no election timeout, so there is no new action to undo.
    ["Time out now", /asked N1 to write/],
    ["Isolate", /isolated N1/],
  ]) {
    await play.moreButton.click();
    await play.revealMenuItem(name);
    await play.menuItem(name).click({ force: true });
    await play.expectLastAction(description);
  }
  await play.healButton.click();
  await play.expectLastAction(/healed/);
  await play.pauseNodeButton.click();
  await play.expectLastAction(/paused N1/);

  expect(await play.framesToShowCrash()).toBeLessThanOrEqual(2);
  await expect(play.title).toHaveText("Leader N1 crashed");
  await play.undo();
  await play.expectLastAction(/paused N1/);
  await play.redo();
  await play.expectLastAction(/crashed N1/);
});

test("the shortcut that paused the leader resumes it after a failover", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("p");
  await play.expectLastAction(/paused N1/);
  await play.seek(2000);
  await expect(play.failoverRows.last()).toContainText("N1 is paused, and doesn't know that it was replaced.");
  await expect(play.resumeButton).toHaveAccessibleName("Resume N1");
  await play.press("p");
  await play.expectLastAction(/resumed N1/);
});

test("Bully offers no writes, and adding a node starts a new run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/bully?t=2s", { firstVisit: true });
  await play.moreButton.click();
  await expect(play.menuItem("Isolate")).toBeVisible();
  await expect(play.menuItem("Write")).toHaveCount(0);
  await play.press("Escape", "w");
  await expect(play.notice).toContainText("Bully only elects");
  await play.expectNoActions();

  await play.chooseFromMore("Add node");
  await expect(play.notice).toContainText("a new run started with 6 nodes");
  await play.stage.node(6).click();
  await expect(play.crashButton).toHaveText("Crash N6");
  await play.moreButton.click();
  await play.revealMenuItem("Wipe disk");
  await expect(play.menuItem(/voter|learner|^Remove from cluster/)).toHaveCount(0);
});

test("a node's context menu works with the mouse and the keyboard", async ({ page }) => {
  const play = new PlayPage(page);
  const { stage } = play;
  await play.open();

  await test.step("selecting another node closes it", async () => {
    await stage.node(3).click({ button: "right" });
    await expect(play.contextMenu).toBeVisible();
    await play.press("5");
    await expect(play.contextMenu).toHaveCount(0);
    await play.press("Enter");
    await play.expectNoActions();
    await play.press("Escape");
  });

  await test.step("a slow disk can be reset, and the reset can be undone", async () => {
    const choose = async (name) => {
      await stage.node(2).click({ button: "right" });
      await play.menuItem(name).click();
    };
    await choose("Slow disk (100 ms)");
    await play.expectLastAction(/changed the disk latency on N2 \(writes take 100 ms\)/);
    await choose("Reset disk latency");
    await play.expectLastAction(/writes take the default time/);
    await play.undo();
    await choose("Reset disk latency");
    await play.expectLastAction(/writes take the default time/);
  });

  await test.step("pause", async () => {
    await stage.node(2).click({ button: "right" });
    await play.menuItem("Pause").click();
    await play.expectLastAction(/paused N2/);
  });

  await test.step("Escape returns the focus to the node", async () => {
    await stage.node(1).press("Enter");
    await expect(play.menuItems.first()).toBeFocused();
    await play.press("ArrowDown", "Escape");
    await expect(play.contextMenu).toHaveCount(0);
    await expect(stage.node(1)).toBeFocused();
  });

  await test.step("wiping a disk withdraws guarantees", async () => {
    await play.press("Enter");
    await play.revealMenuItem("Wipe disk");
    await play.menuItem("Wipe disk").click();
    await play.expectLastAction(/crashed N1 and wiped its disk/);
    await expect(play.unguaranteedProperties.first()).toBeAttached();
  });
});

test("links can be cut and restored", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  const { x, y } = await play.stage.freeLinkPoint();
  await play.press("l");

  await play.linkAction("Cut both ways").click();
  await expect(play.linkState).toContainText("cut in both directions");
  await play.linkAction("Slow").click();
  await play.linkAction("Lossy").click();
  await expect(play.linkState).toContainText("30% packet loss");
  await play.linkAction("Restore").click();
  await expect(play.linkState).toContainText("healthy");
  await play.press("Escape");

  await page.mouse.click(x, y, { button: "right" });
  await play
    .menuItem(/^Cut N\d to N\d/)
    .first()
    .click();
  await play.expectLastAction(/cut the link from/);
});

test("learners and non-members are labeled, and a non-member can replace a voter", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?scenario=raft-members-join&t=1900");
  await expect(play.stage.node(4)).toHaveAccessibleName(/^N4, learner/);
  await expect(play.stage.node(5)).toHaveAccessibleName(/^N5, non-member/);
  await expect(play.headline).toContainText("added N4 as a learner");
  await play.stage.node(5).click();
  await play.chooseFromMore("Replace N3 with this node");
  await play.expectLastAction("Undo: changed the voting members to N1, N2 and N5");
  await play.undo();
  await play.expectNoActions();
});

test("the headline reports a read in the default run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("");
  await play.expectLeader();
  await play.press("r");
  await expect(play.headline).toContainText(/N\d returned no value|N\d refused the read/);
});

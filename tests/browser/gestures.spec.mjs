// Dragging, swiping and clicking on the stage, by mouse, by touch and by keyboard, on every page that takes faults.
import { ComparePage } from "./pages/compare.mjs";
import { ElementHost } from "./pages/embed.mjs";
import { PlayPage } from "./pages/play.mjs";
import { Stage, centerOf } from "./pages/stage.mjs";
import { waitInPage } from "./support/app.mjs";
import { between, finger, mouse, offset } from "./support/pointers.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function open(page, route) {
  const play = new PlayPage(page);
  await play.open(route, { firstVisit: true });
  return play;
}

async function dragAway(pointer, stage, number) {
  const from = await stage.nodeCenter(number);
  await pointer.drag(from, offset(from, 0, 60));
}

for (const [name, options, createPointer] of [
  ["mouse", {}, mouse],
  ["touch", { viewport: VIEWPORTS.phone, hasTouch: true }, finger],
]) {
  test.describe(`by ${name}`, () => {
    test.use(options);

    test("drags and swipes partition, regroup, cut and heal", async ({ page }) => {
      const [play, pointer] = [await open(page), await createPointer(page)];
      const { stage } = play;
      const [n1, n3, n4] = await Promise.all([1, 3, 4].map((number) => stage.nodeCenter(number)));
      await pointer.hold(n4, offset(n4, -60, 30));
      await expect(stage.preview).toContainText("Drop to cut N4 off");
      expect(await centerOf(stage.node(3)), "the other nodes stay until the drop").toEqual(n3);
      await pointer.release();
      await play.expectLastAction(/N1 N2 N3 N5 \| N4/);
      await pointer.drag(await stage.nodeCenter(5), await stage.nodeCenter(4));
      await expect(stage.sides).toContainText("Minority: 2 of 5");
      await play.press("Control+z");
      await expect(stage.sides).toContainText("1 of 5");
      await pointer.drag(await stage.nodeCenter(4), await stage.nodeCenter(2));
      await play.expectLastAction(/healed the network/);

      const bottom = between(n3, n4);
      await pointer.drag(offset(bottom, 0, 40), offset(n1, 80, -20));
      await play.expectLastAction(/N1 N4 N5 \| N2 N3/);
      await pointer.tap(await centerOf(stage.wall));
      await expect(stage.wall).toHaveCount(0);

      await pointer.hold(offset(bottom, 0, 40), offset(bottom, 0, -20));
      await expect(stage.preview).toHaveText("Release to cut 1 link");
      await pointer.release();
      await play.expectLastAction(/cut the link between N3 and N4/);
      await pointer.tap(bottom);
      await play.menuItem("Heal").click();
      await expect(stage.cutLinks).toHaveCount(0);
    });

    test("a node's actions leave it in view, and a message's card drops it", async ({ page }) => {
      const [play, pointer] = [await open(page), await createPointer(page)];
      for (const number of [1, 2, 3, 4, 5]) {
        await pointer.tap(await play.stage.nodeCenter(number));
        const common = [/^Crash/, /^Pause/, number === 1 ? /^Isolate/ : /^Time out/];
        if (name === "mouse") await expect(play.menuItems).toHaveText([...common, "More"]);
        else await expect(play.menuItems).toContainText([...common, "Wipe disk"]);
        const [menu, node] = [await play.menu.boundingBox(), await play.stage.node(number).boundingBox()];
        const isBeside = menu.x >= node.x + node.width || menu.x + menu.width <= node.x;
        expect(name === "mouse" ? isBeside : menu.y >= node.y + node.height, `clear of N${number}`).toBe(true);
        if (number < 5) await play.press("Escape");
      }
      await play.menuItem("Time out").click();
      await play.seek(915);
      await pointer.tap(await play.stepToMessage());
      await expect(play.menu).toContainText(/from N\d to N\dTerm\d/);
      await expectAccessible(page);
      await play.menuItem("Drop").click();
      await play.expectLastAction(/dropped a message/);
      await play.expectPaused();
    });
  });
}

test("the run waits during a gesture, which Escape or a short drag cancels", async ({ page }) => {
  const [play, pointer] = [await open(page), mouse(page)];
  const from = await play.stage.nodeCenter(2);
  await play.play();
  await pointer.hold(from, offset(from, 80, 0));
  await expect(play.stage.preview).toContainText("N2 off");
  const time = await play.time();
  await waitInPage(page, 400);
  expect(await play.time()).toBe(time);
  await play.press("Escape");
  await pointer.release();
  await play.expectTime().toBeGreaterThan(time);
  await pointer.drag(from, offset(from, 20, 0));
  await expect(play.stage.preview).toHaveText("");
  await expect(play.menu).toHaveCount(0);
  await play.expectNoActions();
});

test("the keyboard partitions, regroups and heals", async ({ page }) => {
  const play = await open(page);
  await play.partitionButton.press("Enter");
  await expect(play.stage.node(1)).toBeFocused();
  await expect(play.cutButton).toBeVisible();
  await play.press("ArrowRight", "Enter");
  await expect(play.stage.node(2)).toHaveAttribute("aria-pressed", "true");
  await expectAccessible(page);
  await play.press("Tab", "Enter");
  await play.expectLastAction(/N3 N4 N5 \| N1 N2/);
  await expect(play.healButton).toBeFocused();

  await play.stage.node(2).press("Enter");
  await expect(play.menuItems.first()).toBeFocused();
  await play.press("End", "Enter", "ArrowDown", "Enter");
  await play.expectLastAction(/N1 \| N2 N3 N4 N5/);
  await play.stage.wall.press("Enter");
  await play.menuItem("Heal").press("Enter");
  await play.expectLastAction(/healed the network/);

  await play.press("x");
  await expect(play.cutButton).toBeVisible();
  await play.press("Escape");
  await expect(play.partitionButton).toBeFocused();
  await play.expectLastAction(/healed the network/);
});

test("Partition lets the user choose who reaches the store and the service", async ({ page }) => {
  const play = await open(page, "#/play/lease?job=database&t=5s");
  await play.press("2", "x");
  await play.actionBar.getByLabel("Store reachable from").selectOption("others");
  await play.actionBar.getByLabel("Service reachable from").selectOption("selected");
  await play.cutButton.click();
  await play.expectLastAction(/N2 S1 \| N1 N3 N4 N5 .*store/i);
});

test("the focus follows the tour from one step to the next", async ({ page }) => {
  const play = await open(page);
  await play.play("1");
  await play.suggestedAction.focus();
  for (const [gesture, label] of [
    ["Click N1 and choose Crash", "Crash the leader"],
    [/Drag N\d away/, "Cut off the leader"],
    ["Click the dashed line", "Heal the network"],
    ["What harm", "Let the leader sell seats"],
    ["choose Pause", "Pause the leader"],
    ["choose Resume", "Resume the old leader"],
    ["With fencing", "Replay with fencing on"],
  ]) {
    await expect(play.hint).toContainText(gesture);
    await expect(play.hint.getByRole("button", { name: label })).toBeFocused();
    await play.press("Enter");
  }
  await expect(play.hint.getByRole("link", { name: "Compare two algorithms" })).toBeFocused();
  await play.press("Enter");
  await expect(page).toHaveURL(/compare\/.*-fenced/);
});

test("an exercise counts a gesture, and refuses one that exceeds its limit", async ({ page }) => {
  const [play, pointer] = [await open(page, "#/learn/exercises/two-sides"), mouse(page)];
  await expect(page.locator(".pager-count")).toBeVisible();
  await dragAway(pointer, play.stage, 1);
  await expect(page.locator(".pager-count")).toHaveText("1 fault");
  await pointer.drag(await play.stage.nodeCenter(2), await play.stage.nodeCenter(1));
  await expect(play.notice).toContainText("only once, so nothing was changed");
  await expect(play.stage.sides).toContainText("1 node");
});

test("a gesture on either side of Compare changes both runs, and is one undo step", async ({ page }) => {
  await open(page, "#/compare/raft+lease/minority?t=900");
  const compare = new ComparePage(page);
  await dragAway(mouse(page), compare.right.stage, 3);
  for (const { stage } of compare.sides) await expect(stage.wall).toHaveCount(1);
  await compare.undo();
  for (const { stage } of compare.sides) await expect(stage.wall).toHaveCount(0);
});

test("a drag partitions a custom algorithm, but not a locked embed", async ({ page }) => {
  const { stage } = await open(page, "#/play/custom");
  await expect(page.locator(".cm-editor")).toBeVisible();
  await dragAway(mouse(page), stage, 1);
  await expect(stage.wall).toHaveCount(1);
  await page.goto("about:blank");
  await open(page, "#/embed/raft?t=900&lock=1");
  await dragAway(mouse(page), stage, 1);
  await waitInPage(page, 300);
  await expect(stage.wall).toHaveCount(0);
});

test.describe("in a page that scrolls", () => {
  test.use({ viewport: VIEWPORTS.phone, hasTouch: true });

  test("a finger drags a node, and scrolls from anywhere else", async ({ page }) => {
    await ElementHost.open(page, '<leader-election algorithm="raft"></leader-election><p style="height:200vh">');
    const [stage, pointer] = [new Stage(page.frameLocator("iframe")), await finger(page)];
    const from = await stage.nodeCenter(2);
    await pointer.drag(from, offset(from, 10, -60));
    await expect(stage.sides).toContainText("1 of 5");
    expect(await page.evaluate(() => scrollY)).toBe(0);
    const gap = await centerOf(stage.wall);
    await pointer.drag(gap, offset(gap, -60, -120));
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    await expect(stage.cutLinks).toHaveCount(0);
  });
});

test("a pen tap that moves slightly opens the node's menu", async ({ page }) => {
  const play = await open(page);
  // Safari's events for an Apple Pencil. Chromium would hide so small a movement.
  await page.evaluate(
    ({ x, y }) => {
      const target = document.elementFromPoint(x, y);
      const options = { bubbles: true, cancelable: true, pointerType: "pen", isPrimary: true, clientY: y };
      const point = (type, dx) => target.dispatchEvent(new PointerEvent(type, { ...options, clientX: x + dx }));
      const touch = (type) => target.dispatchEvent(new Event(type, options));
      point("pointerdown", 0);
      point("pointermove", 3);
      const allowsClick = touch("touchmove");
      point("pointerup", 3);
      if (touch("touchend") && allowsClick) point("click", 3);
    },
    await play.stage.nodeCenter(2),
  );
  await expect(play.menu).toContainText("N2");
});

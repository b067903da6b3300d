// The Play page fits every window, and its controls have distinct labels and are never covered.
import { clippedControls } from "./pages/control_layout.mjs";
import { coveredControls, elementsOutsideWindow, layoutShift, repeatedLabels } from "./pages/measurements.mjs";
import { PlayPage } from "./pages/play.mjs";
import { Store } from "./pages/store.mjs";
import { waitInPage } from "./support/app.mjs";
import { VIEWPORTS, checkScreens, expectNoSidewaysScroll, showOn } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function expectUsableControls(page, state, root = page) {
  await waitInPage(page);
  await expect.poll(() => coveredControls(root), { message: `covered controls: ${state}` }).toEqual([]);
  await expect.poll(() => repeatedLabels(root), { message: `repeated labels: ${state}` }).toEqual([]);
}

const TABS = ["Fencing", "Pseudocode", "Log", "Inspect"];

/** Opens a tab of the side panel, and waits for its contents. */
async function loadTab(play, name) {
  // A board that is already on may have no room beside an open panel, which Log closes.
  if (name === "Log") await play.tab(name).click();
  await play.showTab(name);
  await expect(name === "Log" ? play.stage.board : play.tabContent).toContainText(/\w/);
}

async function expectFits(page, width, height) {
  await page.setViewportSize({ width, height });
  await waitInPage(page);
  await expect.poll(() => elementsOutsideWindow(page), { message: `${width} x ${height}` }).toEqual([]);
}

test("with Inspect and the message diagram open, the page is accessible and fits any width", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  for (const width of [320, 390, 480, 640, 768, 900, 1024, 1280, 1440, 1920]) {
    await expectFits(page, width, width < 700 ? 800 : 900);
    await expectNoSidewaysScroll(page);
  }
  await play.press("2");
  await checkScreens(page, { viewports: ["desktop", "phone"] });
});

test("the page adapts to low windows, 400% zoom and wide letter spacing", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });

  await test.step("a low window leaves most of its height to the stage", async () => {
    await expect(play.hint).toContainText("Which node takes over?");
    await showOn(page, "embed");
    const stageShare = async () => (await play.stage.view.boundingBox()).height / VIEWPORTS.embed.height;
    await expect.poll(stageShare).toBeGreaterThanOrEqual(0.7);
    expect((await play.stage.nodeDrawings.first().boundingBox()).width).toBeGreaterThanOrEqual(64);
    await expectNoSidewaysScroll(page);
  });

  await test.step("at 400% zoom, the page scrolls and the stage keeps its size", async () => {
    await page.setViewportSize({ width: 320, height: 200 });
    await expectNoSidewaysScroll(page);
    await waitInPage(page);
    expect((await play.stage.room.boundingBox()).height).toBeGreaterThan(200);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeGreaterThan(200);
  });

  await test.step("with WCAG's text spacing, every button stays in the window", async () => {
    await page.evaluate(() => {
      const [sheet] = document.styleSheets;
      const rule = "*{line-height:1.5!important;letter-spacing:.12em!important;word-spacing:.16em!important}";
      sheet.insertRule(rule, sheet.cssRules.length);
    });
    await expectFits(page, 1280, 800);
    await expectFits(page, 768, 1024);
    await expectFits(page, 390, 664);
    await expectFits(page, 360, 640);
  });
});

for (const [name, viewport] of Object.entries(VIEWPORTS)) {
  test(`the page doesn't shift as it starts (${name})`, async ({ page }) => {
    const play = new PlayPage(page);
    await page.setViewportSize(viewport);
    await play.open("#/play/raft");
    await waitInPage(page);
    expect(await layoutShift(page)).toBeLessThan(0.003);
  });
}

// clipping.spec.mjs checks phones.
for (const viewport of ["desktop", "projector"]) {
  test(`controls are distinct and uncovered in every state (${viewport})`, async ({ page }) => {
    const [play, store] = [new PlayPage(page), new Store(page)];
    await page.setViewportSize(VIEWPORTS[viewport]);
    await play.open(undefined, { firstVisit: true });

    await test.step("during a failover", async () => {
      await play.play();
      await expectUsableControls(page, "playing");
      await play.pause();
      for (const number of [2, 3, 4, 5]) {
        await play.press(String(number));
        await expectUsableControls(page, `N${number} selected`);
      }
      await play.press("k", "4", "k", "Escape", "p");
      await expectUsableControls(page, "two nodes crashed and the leader paused");
      await play.press("j");
      await expect(play.presentation).toBeVisible();
      await expect(play.algorithmPicker).toHaveText(/Raft/, { useInnerText: true });
      await expectUsableControls(page, "presentation mode");
      await play.press("j", "Control+z", "Control+z", "Control+z");
    });

    await test.step("with each tab and the store", async () => {
      await play.press("2");
      for (const name of TABS) {
        await loadTab(play, name);
        await expectUsableControls(page, name);
      }
      const withoutStore = await play.sidePanel.boundingBox();
      await store.add("Seat sales");
      await play.pause();
      await expectUsableControls(page, "store");
      expect(await play.sidePanel.boundingBox(), "the store doesn't move the side panel").toEqual(withoutStore);
      await play.press("q");
      await expect(play.whyPanel).toBeVisible();
      await expectUsableControls(page, "store and explanation");
    });
  });
}

test("no control is clipped or covered at 1024 by 640 pixels, whichever tab is open", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize({ width: 1024, height: 640 });
  for (const route of ["#/play/raft?t=900", "#/play/raft?scenario=raft-minority-writes&t=2300"]) {
    await play.open(route, { firstVisit: true });
    await play.expectTime().toBe(Number(route.split("t=").at(-1)));
    await expect(play.tabs).toHaveText(TABS);
    for (const name of TABS) {
      await loadTab(play, name);
      await expectUsableControls(page, `${name} at ${route}`);
      expect(await clippedControls(page), `${name} at ${route}`).toEqual([]);
      await expectNoSidewaysScroll(page);
    }
  }
});

test("clicking a node makes it the action bar's target, and More repeats neither Crash nor Pause", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  for (const number of [2, 3]) {
    await play.stage.node(number).click();
    await expect(play.crashButton).toHaveText(`Crash N${number}`);
    await expect(play.contextMenu).toBeVisible();
    await play.moreButton.click();
    await expect(play.menuItem(/^(Crash|Pause)/)).toHaveCount(0);
    await play.revealMenuItem(`Transfer leadership to N${number}`);
    await expect(play.menuItem(/^(Crash|Pause)/)).toHaveCount(0);
    await expectUsableControls(page, `More for N${number}`, play.menu);
    await play.press("Escape");
  }
  await play.chooseFromMore("Remove from cluster");
  await play.expectLastAction(/N3/);
});

test("the action bar names its target and never moves", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  const buttons = play.actionBar.getByRole("button");
  const places = () => buttons.evaluateAll((all) => all.map((button) => button.getBoundingClientRect().toJSON()));
  const before = await places();
  const expectButtons = async (...labels) => {
    await expect(buttons).toHaveText([...labels, "More"]);
    expect(await places()).toEqual(before);
  };
  await expectButtons("Write to N1", "Crash N1", "Pause N1", "Partition");
  await play.crashButton.click();
  await expectButtons("Write", "Restart N1", "Pause node", "Partition");

  await play.play("1");
  await expect(play.title).toHaveText(/^N[2-5] took over/);
  await play.pause();
  const leader = await play.stage.numberOf(play.stage.leader);
  await expectButtons(`Write to N${leader}`, `Crash N${leader}`, `Pause N${leader}`, "Partition");

  const follower = leader === 3 ? 4 : 3;
  await play.stage.node(follower).click();
  await expectButtons(`Write to N${follower}`, `Crash N${follower}`, `Pause N${follower}`, "Partition");
  await play.press("c");
  await expectButtons(`Write to N${follower}`, `Crash N${follower}`, `Pause N${follower}`, "Heal");
  await play.chooseFromMore("Restart N1");
  await play.expectLastAction(/restarted N1/);
});

test("a phone's bar has the likeliest actions, and never moves", async ({ page }) => {
  const play = new PlayPage(page);
  await page.setViewportSize(VIEWPORTS.phone);
  await play.open();
  const buttons = play.actionBar.getByRole("button");
  const places = () => buttons.evaluateAll((all) => all.map((button) => button.getBoundingClientRect().toJSON()));
  const before = await places();
  await expect(buttons).toHaveText(["", "Undo", "Crash N1", "Write to N1", "More"]);
  await play.chooseFromMore("Isolate");
  await expect(buttons).toHaveText(["", "Undo", "Heal", "Write to N1", "More"]);
  expect(await places()).toEqual(before);
  await buttons.filter({ hasText: "Undo" }).click();
  await play.expectNoActions();
});

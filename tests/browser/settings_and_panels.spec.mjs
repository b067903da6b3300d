// The Play page's settings, its tables and event log, and presentation mode.
import { PlayPage } from "./pages/play.mjs";
import { centerOf } from "./pages/stage.mjs";
import { waitInPage } from "./support/app.mjs";
import { checkScreens, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("settings change the run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();

  await test.step("advanced settings warn about bad timing and can be undone", async () => {
    await play.press("u");
    await play.settingFilter.fill("PreVote");
    await play.setting("pre_vote").check();
    await play.expectLastAction(/set “PreVote” to on/);
    await play.settingFilter.fill("latency");
    const maximumLatency = play.setting("latency").and(play.settingSliders).nth(1);
    await maximumLatency.fill(await maximumLatency.getAttribute("max"));
    await expect(play.timingWarning).toBeVisible();
    await expectAccessible(page);
    await play.press("Escape", "Control+z", "Control+z");
    await play.expectNoActions();
  });

  await test.step("cluster size", async () => {
    await play.chooseNodeCount(4);
    await expect(play.notice).toHaveText("A 4-node cluster needs a quorum of 3, so it tolerates only 1 failure.");
    await expect(play.stage.nodes).toHaveCount(4);
    for (const size of [9, 7, 3]) {
      await play.chooseNodeCount(size);
      await expect(play.stage.nodes).toHaveCount(size);
    }
  });

  await test.step("timing, scenario and seed", async () => {
    await play.clusterPicker.click();
    await play.timing.selectOption("etcd");
    await expect(page).toHaveURL(/timing=etcd/);
    await play.menuItem("Advanced settings").click();
    await expect(play.setting("pre_vote")).toBeChecked();
    await play.press("Escape");
    await play.chooseScenario({ index: 1 });
    await expect(page).toHaveURL(/scene=/);
    await play.clusterPicker.click();
    const seed = Number(await play.seed.inputValue());
    await play.nextSeedButton.click();
    await expect(play.seed).toHaveValue(String(seed + 1));
    await play.seed.fill("4127");
    await play.seed.press("Enter");
    await expect(page).toHaveURL(/seed=4127/);
  });

  await test.step("starting again discards actions, and a new cluster size leaves the scenario", async () => {
    await play.press("Escape");
    await play.press("2", "c");
    await play.expectLastAction(/isolated N2/);
    await play.reset();
    await play.expectNoActions();
    await play.chooseNodeCount(7);
    await expect(play.stage.nodes).toHaveCount(7);
    await play.algorithmPicker.click();
    await expect(play.scenario).toHaveValue("");
  });
});

test("shortcuts open the event log, the node table and the dialogs without browser warnings", async ({ page }) => {
  const warnings = [];
  page.on("console", (message) => ["warning", "assert"].includes(message.type()) && warnings.push(message.text()));
  const play = new PlayPage(page);
  await play.open();

  await test.step("the event log can be searched, and explains and jumps to its events", async () => {
    await play.press("e");
    await expect(play.eventLogRows.nth(3)).toBeVisible();
    await play.eventLogSearch.fill("becomes the leader");
    await expect(play.eventLogRows).toHaveCount(1);
    await play.eventLogWhyButtons.click();
    await expect(play.whyQuestion).toHaveText(/^Why/);
    await play.press("Escape", "e");
    await play.eventLogEvents.first().click();
    await play.press("Escape");
    await play.expectTime().toBeLessThan(900);
    await play.expectLeader();
  });

  await test.step("node table", async () => {
    await play.showTab("Inspect");
    await play.press("v");
    await expect(play.nodeTable).toBeHidden();
    await play.press("v");
    await expect(play.nodeTableRows).toHaveCount(5);
    await expectAccessible(page);
  });

  await test.step("theme", async () => {
    await play.press("d", "d");
    await expect(play.html).toHaveAttribute("data-theme", "dark");
  });

  await test.step("dialogs", async () => {
    for (const key of ["l", "u", "s", "o"]) {
      await play.press(key);
      await expect(play.openDialog).toBeVisible();
      await play.press("Escape");
      await expect(play.openDialog).toHaveCount(0);
    }
  });

  await test.step("single-letter shortcuts can be turned off", async () => {
    await play.press("?");
    await play.letterShortcutsSwitch.uncheck();
    await play.press("Escape", "k");
    await waitInPage(page);
    await play.expectNoActions();
  });
  expect(warnings).toEqual([]);
});

test("glossary terms show a definition, and the log table shows missing entries", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?scene=raft-stale-leader&t=1600");
  await play.glossaryTerm("commit").first().click();
  await expect(play.glossaryNote).toContainText(/commit/i);
  await play.press("Escape");
  await expect(play.glossaryNote).toBeHidden();
  // The glossary's click handler must also cope with SVG elements.
  await play.stage.node(1).click();

  await play.seek(2500);
  await play.press("g");
  await expect(play.stage.board).toContainText("old leader in term 1");
  await expect(play.stage.board).toHaveAccessibleName(/2 entries, 2 known to be committed/);
  await expect(page.getByRole("button", { name: /^Write to N1/ })).toBeVisible();
  await expectAccessible(page);
  // The first Escape deselects the node.
  await play.press("Escape", "Escape");
  await expect(play.stage.board).toHaveText("");
});

test("presentation mode shows the newest event in large type and highlights the pointer", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  await play.press("j");
  await expect(play.subtitle).toBeVisible();
  await expect(play.hint).toBeHidden();
  await expect(play.pointerRing).toHaveCount(0);
  await page.mouse.move(210, 310, { steps: 2 });
  await expect.poll(() => centerOf(play.pointerRing)).toEqual({ x: expect.closeTo(210, 0), y: expect.closeTo(310, 0) });

  const check = async ({ viewport }) => {
    await play.press("Home", "Shift+ArrowRight");
    await expect(play.subtitle).toHaveText(/^[\d,]+ ms\S/);
    const [text, { height }] = [await play.subtitle.textContent(), await play.subtitle.boundingBox()];
    // A presenter's remote sends Page Down.
    await play.press(...Array(8).fill("PageDown"));
    await expect(play.subtitle).not.toHaveText(text);
    expect((await play.subtitle.boundingBox()).height).toBe(height);
    const fontSize = (locator) => locator.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
    if (viewport !== "phone")
      expect((await fontSize(play.subtitle)) / (await fontSize(play.html))).toBeGreaterThan(1.29);
  };
  await checkScreens(page, { viewports: ["desktop", "projector", "phone"], check });

  await play.press("j");
  await expect(play.subtitle).toHaveCount(0);
  await expect(play.pointerRing).toHaveCount(0);
});

test("a changed setting stays in place, and comes first when the dialog reopens", async ({ page }) => {
  const play = new PlayPage(page);
  const rows = play.advancedDialog.locator(".setting:visible");
  await play.open("#/play/raft?t=0");
  await play.press("u");
  await play.advancedDialog.getByText("Leader election", { exact: true }).click();
  await play.setting("pre_vote").hover();
  const place = await play.setting("pre_vote").boundingBox();
  await play.setting("pre_vote").check();
  await expect(rows.getByText("Default: off").first()).toBeVisible();
  expect(await play.setting("pre_vote").boundingBox()).toEqual(place);
  await play.press("Escape", "u");
  await expect(rows.first()).toContainText("PreVote");
  await play.settingFilter.fill("packet loss");
  await expect(rows).toHaveText([/^Packet loss/]);
  await play.settingFilter.fill("xyzzy");
  await expect(play.advancedDialog.getByText("No settings match")).toBeVisible();
});

test("the Links dialog opens on the selection, and acts on one link", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?t=1s");
  await play.press("3", "l");
  await expect(play.linkAction(/N1.*N3/)).toBeVisible();
  await play.linkChoice.selectOption({ label: "N4 – N5" });
  await play.linkAction("Cut both ways").click();
  await play.expectLastAction(/cut the link between N4 and N5/);
});

// Setting up a cluster of your own: timeouts, delays, regions and names.
import { ClusterSetup } from "./pages/cluster_setup.mjs";
import { FilesDialog } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { expect, test } from "./support/test.mjs";

/** Pauses the run at `ms`, and checks the headline. */
async function expectTitleAt(play, ms, title) {
  await play.pause();
  await play.seek(ms);
  await expect(play.title).toHaveText(title);
}

test("a homework problem's timeouts and link delays decide the first election", async ({ page }) => {
  const play = new PlayPage(page);
  const setup = new ClusterSetup(play);
  await play.open();
  await setup.open();
  for (const [index, timeout] of ["300", "150", "160", "280", "soon"].entries())
    await setup.field(`Election timeout, N${index + 1}`).fill(timeout);
  await setup.fill({ "Default delay": "5", "N1 – N2": "50", "N2 – N4": "50", "N2 – N5": "50", "N2 – N3": "50" });

  await test.step("a mistake is explained, and closing the dialog loses nothing", async () => {
    await setup.startButton.click();
    const field = setup.field("Election timeout, N5");
    await expect(field).toBeFocused();
    await expect(field).toHaveAccessibleDescription(/^Enter a time from 1 ms/);
    await play.press("Escape");
    await setup.open();
    await field.fill("290");
    await expect(setup.timing).toContainText(/^Warning: .* after 150 ms.* values for N2/);
  });

  await test.step("N2 times out first, but N3 is closer, also after a reload and a reset", async () => {
    await setup.start();
    await expectTitleAt(play, 200, "N3 is the leader in term 1");
    await play.reload();
    await play.reset();
    await expectTitleAt(play, 200, "N3 is the leader in term 1");
  });

  await test.step("restoring a link keeps its delay", async () => {
    await play.press("l");
    await play.linkAction("Slow").click();
    await expect(play.linkState).toContainText("120 ms one way");
    await play.linkAction("Restore").click();
    await expect(play.linkState).toContainText("50 ms one way");
  });
});

test("advanced settings can apply to the first election", async ({ page }) => {
  const play = new PlayPage(page);
  const setTimeoutOf = async (node, timeout) => {
    await play.press("u");
    await play.advancedDialog.getByLabel("Settings for").selectOption({ label: node });
    await play.setting("election_timeout").last().fill(timeout);
    await play.press("Enter");
  };
  await play.open("#/play/raft?t=0");
  await setTimeoutOf("N4", "200");
  await expect(play.notice).toHaveText("Started a new run.");
  await play.press("Escape");
  await expectTitleAt(play, 290, "N4 is the leader in term 1");
  await setTimeoutOf("N2", "100");
  await play.dialogButton("Restart with these settings").click();
  await play.expectTime().toBe(0);
  await expectTitleAt(play, 190, "N2 is the leader in term 1");
});

test.describe("an advanced setting at 0 ms", () => {
  const heartbeat = (page) => page.getByRole("textbox", { name: "Heartbeat interval" });

  test("survives a reload while it is still being typed", async ({ page }) => {
    const play = new PlayPage(page);
    await play.open("#/play/raft?t=0");
    await play.press("u");
    await heartbeat(page).fill("41ms");
    await play.reload();
    await play.press("u");
    await expect(heartbeat(page)).toHaveValue(/^41/);
  });

  test("keeps later actions in the run that it branched from", async ({ page }) => {
    const [play, files] = [new PlayPage(page), new FilesDialog(page)];
    await play.open("#/play/raft?t=1s");
    await play.crashNode(2);
    await play.seek(0);
    await play.press("u");
    await heartbeat(page).fill("41ms");
    await play.press("Enter", "Escape");
    await play.reload();
    await play.expectLastAction(/41 ms/);
    await files.open();
    await files.switchTo("").click();
    await play.expectLastAction(/crashed/);
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test("three regions that are 80 ms apart survive the loss of the leader's region", async ({ page }) => {
    const play = new PlayPage(page);
    const setup = new ClusterSetup(play);
    await play.open("#/play/raft?t=900", { firstVisit: true });
    await play.openClusterMenu();
    await play.menuItem("Three regions 2+2+1").tap();
    await expect(setup.region("us-east")).toBeVisible();
    await setup.open();
    for (const pair of ["us-east – us-west", "us-east – eu-west", "us-west – eu-west"])
      await setup.field(`Round trip, ${pair}`).fill("80");
    await expect(setup.field("One way, us-west – eu-west")).toHaveValue("40 ms");
    await setup.start();
    await play.play("1");
    await expect(play.title).toHaveText(/^N[12] is the leader/);
    await expect(play.stage.sides.getByText("40 ms")).toHaveCount(3);

    await setup.region("us-east").tap({ position: { x: 40, y: 15 } });
    await play.menuItem("Crash us-east").tap();
    await expect(play.title).toHaveText(/^N[345] took over/);
    await play.pause();
    await expect(play.headline).toContainText(/You crashed us-east.*3 of 5 votes/);
    await play.chooseFromMore("Isolate eu-west");
    await expect(play.stage.sides).toContainText("eu-west");
    await expect(play.headline).toContainText(/eu-west.*has [12] of 5 voters and needs 3/);
    await play.undo();
    await play.showTab("Inspect");
    await expect(setup.facts).toContainText(/us-east2 nodes\. The cluster survives.*the other regions are healthy/);
    await expect(setup.facts).toContainText("80 ms round trip from leader");
  });
});

test("names replace N1 in every panel, menu and dialog", async ({ page }) => {
  const play = new PlayPage(page);
  const setup = new ClusterSetup(play);
  /** The default names in the page's text and accessible names. */
  const defaultNames = () =>
    page.locator("body").evaluate((body) => {
      const labels = [...body.querySelectorAll("[aria-label]")].map((element) => element.ariaLabel);
      return [body.innerText, ...labels].join("\n").match(/.*\bN\d\b.*/g);
    });
  await play.open("#/play/raft?n=3&job=database&t=900");
  await setup.open();
  await setup.fill({ "Name, N1": "ash", "Name, N2": "<b>elm", "Name, N3": "ASH", Store: "postgres" });
  await expect(setup.field("Name, N3")).toHaveAccessibleDescription(/already in use/);
  await setup.fill({ "Name, N3": "東京" });
  await setup.start();
  await expectTitleAt(play, 1500, /is the leader/);
  await play.press("c");
  await play.seek(4000);
  for (const tab of ["Fencing", "Pseudocode", "Log", "Inspect"]) {
    await play.showTab(tab);
    await expect(tab === "Log" ? play.stage.board : play.tabContent).toContainText(/ash|<b>elm|東京/);
    await expect.poll(defaultNames, { message: tab }).toBeNull();
  }
  for (const key of ["q", "l", "e"]) {
    await play.press(key);
    await expect(key === "q" ? play.whyPanel : play.openDialog).toContainText(/ash|<b>elm|東京/);
    expect(await defaultNames(), key).toBeNull();
    await play.press("Escape");
  }
});

test("Patroni on two sites fails over only while etcd keeps its majority", async ({ page }) => {
  const play = new PlayPage(page);
  const setup = new ClusterSetup(play);
  await play.open();
  await play.algorithmPicker.click();
  await play.menuItem("Patroni").click();
  await expect(play.algorithmPicker).toContainText("Patroni");
  await setup.open();
  await setup.list("Layout").selectOption("Two sites");
  const failures = setup.dialog.getByRole("region", { name: "If a region fails" });
  await expect(failures).toContainText("etcd would lose its majority");
  await setup.fill({ "Members in site-b": "3", "Lag (bytes), N4": "100 kB" });
  await expect(failures).toContainText("N5 takes over");
  await setup.dialog.getByRole("checkbox", { name: "synchronous_mode" }).check();
  await expect(failures).toContainText("Only the synchronous standby, N2, can take over");
  await setup.start();
  await expect(play.stage.view).toContainText("sync standby");
  await setup.region("site-a").press("Enter");
  await play.menuItem("Crash site-a").click();
  await expect(play.failoverRows.last()).toContainText(/No node can take over.*synchronous standby/);
});

test("when etcd goes down with one of two sites, the hint offers a tiebreaker", async ({ page }) => {
  const play = new PlayPage(page);
  const follow = (name) => play.hint.getByRole("button", { name }).click();
  await page.setViewportSize({ width: 390, height: 664 });
  await openApp(page, "#/play/raft", { firstVisit: true });
  await play.algorithmPicker.click();
  await play.menuItem("Patroni").click();
  await expect(play.algorithmPicker).toContainText("Patroni");
  await play.openClusterMenu();
  await play.menuItem(/^Two sites \d/).click();
  await follow("Crash the leader's region");
  await follow("Add a tiebreaker");
  await follow("Crash the leader's region");
  await expect(play.title).toHaveText(/^N4 took over/);

  await play.whyButton.click();
  await expect(play.whySummary.first()).toBeVisible();
  await waitInPage(page);
  await expect(play.stage.view).toContainText("site-b");
  await play.closeWhyButton.click();
  await expect(play.whyButton).toBeFocused();
});

test("edits that started a run don't return with the run that they were typed for", async ({ page }) => {
  const play = new PlayPage(page);
  const setup = new ClusterSetup(play);
  await play.open();
  await setup.open();
  await setup.fill({ "Name, N2": "bert" });
  await setup.start();
  await expect(play.stage.node(2)).toHaveAccessibleName(/^bert/);
  await page.goBack();
  await expect(play.stage.node(2)).toHaveAccessibleName(/^N2/);
  await setup.open();
  await expect(setup.field("Name, N2")).not.toHaveValue("bert");
});

// Counting the messages of Bully and Ring. Native tests check the counts against the formulas.
import { StepsPage } from "./pages/steps.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test.use({ reducedMotion: "reduce" });

const button = (page, name) => page.getByRole("button", { name, exact: true });

for (const [screen, viewport] of [
  ["a desktop", VIEWPORTS.desktop],
  ["a phone", VIEWPORTS.phone],
]) {
  test(`the best and the worst case are at hand on ${screen}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const play = new StepsPage(page);
    await play.open("#/play/bully", { firstVisit: true });
    await expect(play.title).toContainText("N5 is the leader");
    await button(page, "Worst case").click();
    await expect(play.failoverRows.last()).toContainText("took 19 messages");
    await expect(play.failoverRows.last()).toBeInViewport();
    if (await play.isPhone()) await play.moreButton.click();
    await button(page, "Best case").click();
    await expect(play.failoverRows.last()).toContainText("took 4 messages");
    await page.goBack();
    await expect(play.failoverRows.last()).toContainText("took 19 messages");
  });
}

test("the dialog stages an exam's ring, and the diagram opens without heartbeats", async ({ page }) => {
  const play = new StepsPage(page);
  await play.open("#/play/ring?n=3", { firstVisit: true });
  await button(page, "Who starts?").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Starts, N1").uncheck();
  await button(dialog, "Run the election").click();
  await expect(dialog.getByRole("alert")).toContainText("at least one running node");
  await expectAccessible(page);
  await dialog.getByLabel("ID, N1").fill("17");
  await dialog.getByLabel("Starts, P2").check();
  await button(dialog, "Run the election").click();
  await expect(play.failoverRows.last()).toContainText("5 Election and 3 Elected");

  await page.getByRole("button", { name: "More" }).click();
  await play.menuItem("Show the message diagram").click();
  const picture = () => page.locator(".message-diagram canvas").evaluate((canvas) => canvas.toDataURL());
  const heartbeats = page.getByRole("checkbox", { name: "Heartbeats" });
  await expect(heartbeats).not.toBeChecked();
  const without = await picture();
  await heartbeats.check();
  await expect.poll(picture).not.toBe(without);
});

test("the crashed coordinator follows the number of nodes", async ({ page }) => {
  await new StepsPage(page).open("#/play/bully", { firstVisit: true });
  await button(page, "Who starts?").click();
  await page.getByRole("dialog").getByLabel("Nodes").selectOption("8");
  await expect(page.getByLabel("Crashed, N8")).toBeChecked();
  await expect(page.getByLabel("Crashed, N5")).not.toBeChecked();
});

test("a formula fills in the dialog with its case", async ({ page }) => {
  const play = new StepsPage(page);
  await play.open("#/play/ring", { firstVisit: true });
  await button(page, "Who starts?").click();
  await page.getByRole("button", { name: /^Worst case overall/ }).click();
  await expect(page.getByLabel("ID, N1")).toHaveValue("5");
  await button(page, "Run the election").click();
  await expect(play.failoverRows.last()).toContainText("15 Election and 5 Elected");
});

test("a link with a time opens there, and the cluster menu names no quorum", async ({ page }) => {
  const play = new StepsPage(page);
  await play.open("#/play/ring?t=0");
  await page.getByRole("button", { name: "5 nodes" }).click();
  await expect(play.menu).toContainText("One running node is enough");
  await expect(play.menu).not.toContainText(/quorum|majority|tiebreaker/i);
  expect(await play.time()).toBe(0);
});

test("the cases say what they assume, and the node table has no column for terms", async ({ page }) => {
  await new StepsPage(page).open("#/play/ring", { firstVisit: true });
  await expect(page.getByText("Count the messages with one starter")).toBeVisible();
  await button(page, "Inspect").click();
  await expect(page.getByRole("columnheader", { name: "State" })).toBeVisible();
  await expect(page.getByRole("columnheader", { name: "Term" })).toHaveCount(0);
});

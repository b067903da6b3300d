// The external store: its ledger, fencing, and replays that change only the fencing.
import { PlayPage } from "./pages/play.mjs";
import { Store } from "./pages/store.mjs";
import { VIEWPORTS, checkScreens, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const MINORITY_WRITES = "#/play/raft?scenario=raft-minority-writes&t=2300";

async function open(page, route, options) {
  const play = new PlayPage(page);
  await play.open(route, options);
  return { play, store: new Store(page) };
}

async function openLedger(page, route) {
  const { play, store } = await open(page, route);
  await store.open();
  return { play, store };
}

test("the ledger shows the damage that a stale leader does", async ({ page }) => {
  const { play, store } = await openLedger(page, MINORITY_WRITES);
  await expect(store.corruptedLedger).toBeVisible();
  await expect(play.headline).toContainText(
    /Seat \d+ was sold twice.*N1 decided to sell seat \d+ without knowing of N5.*The store doesn't check who leads/,
  );
  await expect(store.staleWrites.first()).toHaveText(/N1 sells to \w+.*stale: token 1 arrived after 2/);
  expect(await store.tokens.allTextContents()).toEqual(expect.arrayContaining(["1", "2"]));
  await expect(store.highestToken).toContainText("Highest token seen");
  await expect(store.summary).toHaveText(
    /\d+ accepted, 0 rejected, \d+ seats? sold twice\. After being replaced, N1 still thought it was the leader for /,
  );
  const overwritten = store.overwrittenWrites.first();
  await expect(overwritten).toHaveText(/overwritten by N\d/);
  await expect(store.workItemShapes(overwritten), "a ticket and the line that strikes it out").toHaveCount(2);

  await store.staleWrites.first().click();
  await play.expectTime("clicking a write jumps to it").toBeLessThan(2300);
  await play.seek(2300);

  const check = async () => {
    await expect(store.ledger).toBeVisible();
    await expect.poll(() => store.overflowingParts()).toEqual([]);
  };
  await checkScreens(page, { viewports: ["desktop", "projector", "phone"], check });
});

test("a replay with fencing rejects the stale write and keeps the user's actions", async ({ page }) => {
  const { play, store } = await openLedger(page, MINORITY_WRITES);
  await play.press("3", "p");
  await play.expectLastAction(/paused N3/);
  await expect(page).toHaveURL(/\?s=/);
  const unfenced = /\?s=[^&]+/.exec(page.url())[0];
  await store.replayButton.click();
  await expect(store.fencingSwitch).toBeChecked();
  await play.expectLastAction(/paused N3/);

  await expect(page).not.toHaveURL((url) => url.hash.includes(unfenced));
  await play.reload();
  await expect(store.fencingSwitch).toBeChecked();
  await play.expectLastAction(/paused N3/);
  await play.pause();
  await play.seek(2300);
  await expect(store.rejectedWrites.first()).toHaveText(/N1 sells to \w+.*rejected: token 1 is lower than 2/);
  await expect(store.corruptedLedger).toHaveCount(0);
  await expect(store.staleWrites).toHaveCount(0);
  await store.replayButton.click();
  await expect(store.fencingSwitch).not.toBeChecked();
});

test("the switch and the F key toggle fencing, which can be undone", async ({ page }) => {
  const { play, store } = await openLedger(page, "#/play/zab?job=scheduler&t=1s");
  await expect(store.fencingSwitch).toBeChecked();
  await play.press("f");
  await expect(store.fencingSwitch).not.toBeChecked();
  await play.expectLastAction(/set “Fencing” to off/);
  await store.fencingSwitch.check();
  await play.press("Control+z");
  await expect(store.fencingSwitch).not.toBeChecked();
});

test("Bully can be fenced only with tokens that the store issues", async ({ page }) => {
  const { play, store } = await openLedger(page, "#/play/bully?scenario=bully-two-coordinators&t=2300");
  await expect(store.fencingSwitch).not.toBeChecked();
  await expect(store.fencingNote).toContainText("Writes carry no fencing token");
  await expect(store.conflictingWrites.first()).toContainText("conflict");
  await expect(store.replayButton).toHaveText("Replay with store-issued tokens");
  await store.replayButton.click();
  await play.play("1");
  await expect(store.rejectedWrites.first()).toBeVisible();
  await expect(store.conflictingWrites).toHaveCount(0);
});

test("turning fencing on for Bully also makes the store issue tokens", async ({ page }) => {
  const { store } = await openLedger(page, "#/play/bully?job=database&t=1s");
  await expect(store.fencingSwitch).not.toBeChecked();
  await store.fencingSwitch.click();
  await expect(store.fencingNote).toContainText("Rival leaders block each other");
  await expect(store.fencingSwitch).toBeChecked();
});

test("with fencing on, a lease holder sends its lease number, and the fencing scenarios are listed", async ({
  page,
}) => {
  const { play, store } = await openLedger(page, "#/play/lease?job=database&t=1s");
  await expect(store.fencingSwitch).not.toBeChecked();
  await store.fencingSwitch.check();
  await expect(store.fencingSwitch).toBeChecked();
  await play.play("1");
  await expect(store.highestToken).toContainText("Highest token seen");

  await play.algorithmPicker.click();
  await expect(play.scenario).toBeVisible();
  const ids = await play.scenariosIn("Split brain and fencing").evaluateAll((all) => all.map(({ value }) => value));
  expect(ids).toEqual(["lease-paused-scheduler", "lease-slow-clock", "lease-store-grants"]);
});

test("each workload has its own wording and icon", async ({ page }) => {
  const { play, store } = await openLedger(page, "#/play/raft?job=database&t=1s");
  await play.play("1/2");
  const icons = new Set();
  const expectWorkload = async (title, write) => {
    await expect(store.title).toHaveText(title);
    await expect(store.writes.first()).toHaveText(write);
    await expect(store.workItemNumbers.first()).toHaveText(/\d/);
    icons.add(await store.icon.innerHTML());
  };
  const chooseInSettings = async (name) => {
    await play.press("u");
    await play.workload.selectOption(name);
    await play.press("Escape");
  };
  await expectWorkload("Seat bookings", /N\d sells to \w+/);
  await chooseInSettings("Job scheduler");
  await expectWorkload("Job history", /N\d (starts|finishes) \w+/);
  await store.workload.selectOption("Log partition");
  await expectWorkload("Partition log", /N\d appends N\d-\d+/);
  expect(icons.size).toBe(3);
});

test("the advanced settings offer incorrect kinds of fencing, which the ledger explains", async ({ page }) => {
  const { play, store } = await openLedger(page, "#/play/zab?scenario=zab-read-then-write&t=3000");
  await expect(store.replayButton).toHaveText("Replay with fencing before reads");
  await play.press("u");
  for (const [index, note] of [
    [3, "makes the store forget the highest token"],
    [4, "rejects even the current leader's token"],
    [5, "not atomic"],
  ]) {
    await play.settingFilter.fill("fencing");
    await play.setting("fencing").selectOption({ index });
    await expect(store.fencingNote).toContainText(note);
  }
  await play.settingFilter.fill("raise_fence");
  await play.setting("raise_fence").check();
  await play.expectLastAction(/Register token before reading/);
  await play.settingFilter.fill("clock_token");
  await play.setting("clock_token").check();
  await play.expectLastAction(/Use timestamps as tokens/);
});

test.describe("on a phone", () => {
  test.use({ viewport: VIEWPORTS.phone });

  test("the stage shows the store, and the ledger opens below it", async ({ page }) => {
    const { play, store } = await open(page, "#/play/raft?scenario=raft-minority-writes&fencing=on&t=1750");
    await expect(store.card).toContainText("Rejected N1's sale of seat 6");
    await play.showTab("Fencing");
    await store.writes.nth(1).scrollIntoViewIfNeeded();
    await expect(store.writes.nth(1)).toBeInViewport();
    await expect(store.card).toBeInViewport();
  });

  test("the Fencing tab adds a store, turns fencing on and removes the store", async ({ page }) => {
    const { play, store } = await open(page, undefined, { firstVisit: true });
    await play.showTab("Fencing");
    await store.panel.getByRole("button", { name: "Job scheduler" }).click();
    await expect(store.card).toBeVisible();
    await store.fencingSwitch.check();
    await play.expectLastAction(/fencing/i);
    await expectAccessible(page);
    await store.workload.selectOption("Remove the store");
    await expect(store.ledger).toHaveCount(0);
    await expect(store.card).toBeHidden();
  });
});

// Play tells one story: the hints lead to a seat sold twice and a rejected write, and playback stops at both.
// The native tests cover every algorithm and workload.
import { PlayPage } from "./pages/play.mjs";
import { waitInPage } from "./support/app.mjs";
import { playUntil } from "./support/playback.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const PLAYBACK = { timeout: 90_000 };
/** Set READING_SECONDS=10 to linger at each step like a first-time reader. */
const READING_MS = 1000 * Number(process.env.READING_SECONDS ?? 0.3);
const SELL_SEATS = "Let the leader sell seats";
const STEPS = [
  "Crash the leader",
  "Cut off the leader",
  "Heal the network",
  SELL_SEATS,
  "Pause the leader",
  "Resume the old leader",
];

/** Waits until `name` is the only highlighted button, reads the page and presses the button. */
async function follow(play, name) {
  await test.step(name, async () => {
    await playUntil(play.page, () => expect(play.suggestedAction).toHaveText([name], PLAYBACK));
    await waitInPage(play.page, READING_MS);
    await play.suggestedAction.filter({ hasText: name }).click(PLAYBACK);
  });
}

async function expectHold(play, title) {
  await playUntil(play.page, () => expect(play.title).toHaveText(title, PLAYBACK));
  await play.expectPaused();
}

test("the hints lead to the double sale and the rejection", async ({ page }) => {
  test.setTimeout(300_000);
  const play = new PlayPage(page);
  await play.open("", { firstVisit: true });
  for (const name of STEPS) await follow(play, name);
  await expectHold(play, /^Seat \d+ was sold twice$/);
  await follow(play, "Replay with fencing on");
  await expectHold(play, "Fencing stopped the double sale");
  await expect(play.explanation).toContainText(/The store rejected N\d's write: token \d+ is lower than \d+\./);
  await follow(play, "Continue");
  await play.expectPlaying();
  await expect(play.suggestedAction).toHaveText(["Compare two algorithms"]);
});

test("the story names a cut link, and Heal stays while any link is cut", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  await play.press("l");
  await play.linkAction(/^Cut both ways/).click();
  await play.press("Escape");
  await expect(play.answerRows).toHaveText([/You cut the link/, /Waiting for N2 to time out/]);
  await play.nextChangeButton.click();
  await expect(play.answerRows.nth(1)).toContainText("N2 began to look for a new leader");
  await play.healButton.click();
  await expect(play.partitionButton).toBeVisible();
});

test("the Play link returns to the user's run from Learn and from the guide", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/zab?n=3&t=2s", { firstVisit: true });
  await play.crashNode(1);
  for (const name of ["Learn", "Guide"]) {
    await play.navLink(name).click();
    await expect(play.algorithmPicker).toHaveCount(0);
    await page.waitForLoadState();
    await play.navLink("Play").click();
    await expect(play.algorithmPicker).toHaveText(/Zab/);
    await play.expectLastAction(/crashed N1/);
    await play.expectTime().toBe(2000);
  }
});

test("More has at most twelve entries, and its submenus work with the keyboard", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(undefined, { firstVisit: true });
  await play.chooseNodeCount(9);
  await play.clusterPicker.click();
  await play.menuItem(/^Three regions/).click();
  await expect(play.clusterPicker).toHaveText("3 regions");
  await play.seek(3000);
  for (const number of [7, 8, 9]) await play.crashNode(number);
  await play.undo();
  await play.press("1");
  await play.moreButton.click();
  await expect(play.menuItem("Redo")).toBeVisible();
  expect(await play.menuItems.count()).toBeLessThanOrEqual(12);
  await play.press("End", "Enter");
  await expect(play.menuItems).toHaveText(["Break the rules", "Disable a rule", "Find a counterexample"]);
  await expectAccessible(page, { within: ".menu" });
  await play.press("ArrowDown", "Enter");
  await expect(play.openDialog).toContainText("Disable a rule");
});

for (const [name, size] of [
  ["a phone", VIEWPORTS.phone],
  ["1024 by 640 pixels", { width: 1024, height: 640 }],
]) {
  test(`on ${name}, playback can be paused and no text is under 12 px, whichever panel is open`, async ({ page }) => {
    const play = new PlayPage(page);
    await page.setViewportSize(size);
    await play.open("#/play/raft?scenario=raft-minority-writes&t=2300", { firstVisit: true });
    const smallText = () =>
      page.locator(".frame *:visible").evaluateAll((elements) =>
        elements
          .filter((element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim()))
          .filter(
            (element) => parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().a ?? 1) < 11.9,
          )
          .map((element) => `${element.getAttribute("class")}: ${element.textContent}`),
      );
    for (const tab of ["Fencing", "Pseudocode", "Inspect"]) {
      await play.showTab(tab);
      await expect(play.tabContent).toContainText(/\w/);
      await expect(play.playButton).toBeInViewport();
      await expect.poll(smallText, { message: tab }).toEqual([]);
    }
  });
}

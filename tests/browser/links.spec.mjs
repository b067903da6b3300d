// Opening links and URL parameters. Native tests in crates/formats cover the formats themselves.
import { AlertBar } from "./pages/files.mjs";
import { PlayPage } from "./pages/play.mjs";
import { GOLDEN_LINKS } from "./support/links.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

/** Loads the app anew. Changing only the fragment would keep the running page. */
async function load(play, route) {
  await play.page.goto("about:blank");
  await play.open(route);
}

const expectSpeed = (play, label) => expect(play.speed.getByRole("option", { selected: true })).toHaveText(label);

test("links from earlier releases open, with a warning only if the run has changed", async ({ page }) => {
  const [play, alerts] = [new PlayPage(page), new AlertBar(page)];
  for (const [index, link] of GOLDEN_LINKS.entries()) {
    await load(play, `#s=${link}`);
    await play.expectPaused();
    await play.expectTime().toBeGreaterThan(0);
    await expect(alerts.root).toHaveText(index === 2 ? /The run diverges from the original at 4,540 ms/ : "");
  }
});

test("a link that is entered in the address bar of an open page replaces the run", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("");
  await page.goto(`#s=${GOLDEN_LINKS[1]}`);
  await play.expectPaused();
  await play.expectTime().toBe(250);
  await page.goto("#/play/bully?seed=3");
  await expect(play.algorithmPicker).toHaveText(/Bully/);
});

test("a damaged or newer link is reported, and the default scenario plays", async ({ page }) => {
  const [play, alerts] = [new PlayPage(page), new AlertBar(page)];
  await play.open(`#s=${GOLDEN_LINKS[0].slice(0, -9)}`, { firstVisit: true });
  await expect(alerts.root).toHaveText(/This link has an invalid checksum.* Showing the default scenario instead\./);
  await play.expectLeader();
  await play.pause();
  await expectAccessible(page);
  await alerts.dismiss.click();
  await expect(alerts.root).toHaveText("");

  // Format 2 with a valid checksum, as a later release may write it.
  await load(play, "#s=2.AAAA.PMhBj");
  await expect(alerts.root).toContainText("a newer version of Conclave (format 2). This version supports format 1.");
  await play.expectTime().toBeGreaterThan(0);
});

test("URL parameters select the run, the speed and the theme", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("?alg=raft&n=5&scenario=split-vote&seed=7&t=0.5s&speed=0.05&theme=dark&lang=en&colour=red");
  await play.expectTime().toBe(500);
  await play.algorithmPicker.click();
  await expect(play.scenario).toHaveValue("raft-split-vote");
  await play.press("Escape");
  await play.clusterPicker.click();
  await expect(play.seed).toHaveValue("7");
  await expectSpeed(play, "1/20×");
  await expect(play.html).toHaveAttribute("data-theme", "dark");
  await expect(new AlertBar(page).root).toHaveText("");
});

test("a URL can start a run at an event or at its end, and can stop it", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?t=e73");
  await play.expectPaused();
  const atEvent = await play.time();
  expect(atEvent).toBeGreaterThan(0);
  await load(play, `#s=${GOLDEN_LINKS[2]}&t=end`);
  await play.expectTime().toBeGreaterThan(atEvent);
  await load(play, "#/play/raft?stop=300&speed=1");
  await play.expectPaused();
  await play.expectTime().toBe(300);
});

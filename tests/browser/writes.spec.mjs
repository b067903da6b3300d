// The line that says whether a write could commit, and the rows of a stall.
import { PlayPage } from "./pages/play.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

// Three brokers with min.insync.replicas=3, and three Patroni nodes. N1 leads in both.
const KAFKA = "#/play/appointed?s=1.EgAHAAEEAwMDAQAAwIQ9AAAAAAA.QBC8T";
const PATRONI = "#/play/lease?s=1.EgAGAgADAgAAwIQ9AAAAAAA.YCOJV";

test("a crashed follower stalls Kafka, and the story and screen readers say why", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(KAFKA);
  await expect(play.writeStatus).toHaveText(
    "Writes can commit: each write needs all 3 in-sync replicas, and the minimum is 3.",
  );
  await play.crashNode(3);
  await expect(play.announcements).toContainText("is waiting for");
  await play.play("1");
  await expect(play.writeStatus).toHaveText("Writes are blocked: the ISR has 2 replicas, below its minimum of 3.");
  await play.pause();
  await expect(play.title).toHaveText("Leader N1 can't commit");
  await expect(play.stallRows).toContainText(["You crashed N3", "waited for N3", "below its minimum", "must catch up"]);
  await play.closePanelButton("Inspect").click();
  async function check({ viewport }) {
    // A phone's card gives the rows its room first.
    if (viewport === "phone") await play.writeStatus.scrollIntoViewIfNeeded();
    await expect(play.writeStatus).toBeInViewport({ ratio: 0.95 });
  }
  await checkScreens(page, { viewports: ["phone", "projector", "desktop"], check });
});

test("a Patroni primary takes a write", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open(PATRONI);
  await expect(play.title).toHaveText("N1 is the primary");
  await play.press("w");
  await play.expectLastAction(/x=|write/i);
});

// A teacher stages a Paxos duel, and shows the figures of the Raft paper.
import { LearnPage } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { expect, test } from "./support/test.mjs";

test("a duel with the user's own values ends on the chosen value", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?n=3&t=0");
  await play.chooseAlgorithm("single-decree");
  await play.hint.getByRole("button", { name: "Stage a duel" }).click();
  await play.proposalValues.first().fill("strawberry");
  await expect(play.duelDialog).toContainText("This value is too long.");
  await play.proposalValues.first().fill("<b>tea");
  await play.proposalValues.last().fill("<i>milk");
  await play.press("Enter");
  await expect(play.algorithmPicker).toContainText("Single-decree Paxos");
  await play.seek(2000);
  await expect(play.title).toHaveText(/^“(<b>tea|<i>milk)” is chosen$/);
  await expect(play.story).not.toContainText(/leader|follower|election/i);
  const panel = page.locator("#side-panel");
  await panel.getByRole("button", { name: "N1", exact: true }).click();
  await expect(panel).toContainText("Highest ballot seen");
  await expect(panel).not.toContainText(/heartbeat|slot|Linearizable|Accepted ?1:/i);
});

test("the Figure 8 lesson keeps its step numbers, and switches to the second outcome", async ({ page }) => {
  await openApp(page, "#/learn/figure-8/7?ask=0");
  const [lesson, play] = [new LearnPage(page), new PlayPage(page)];
  await expect(lesson.stepTitle).toHaveText("(d) No safety property was violated");
  await page.keyboard.press("PageDown");
  await expect(lesson.stepTitle).toHaveText("Back to (c)");
  await expect.poll(() => lesson.time()).toBe(710);
  await play.chooseFromMenu("Add this moment to My scenes");
  await expect(play.notice).toContainText("You now have 1 scene");
});

test("Figure 7 offers its candidates, and Figure 8 steps by panel", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft-figure-7");
  await expect(play.hint.getByRole("button", { name: "(f)" })).toBeVisible();
  await play.chooseScenario("raft-figure-8");
  await expect(play.hint).toContainText("panels (a) to (d)");
  await play.nextChangeButton.click();
  await expect.poll(() => play.time()).toBe(299);
  await expect(play.hint).toContainText("Figure 8(a): S1 wins term 2");

  await test.step("both outcomes continue from panel (c)", async () => {
    const outcome = play.hint.getByRole("button", { name: "(e) committed" });
    await expect(outcome).toBeHidden();
    await play.seek(1199);
    await expect(play.hint).toContainText("no-op entry, which the paper omits");
    await outcome.click();
    await expect.poll(() => play.time()).toBe(1099);
    await expect(play.hint).toContainText("Figure 8(e): S1's term 4 entry reaches a majority");
  });
});

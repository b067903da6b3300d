// The panel that answers "Why?" with a chain of causes.
import { PlayPage } from "./pages/play.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

async function closeExplanation(play) {
  await play.press("Escape");
  await expect(play.whyPanel).toHaveCount(0);
}

test("the headline, a node, a safety property, an event and a message can be explained", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();

  await test.step("node", async () => {
    await play.press("2");
    await play.whyLeaderButton.click();
    await expect(play.whyQuestion).toHaveText("Why isn't N2 the leader?");
    await play.closeWhyButton.click();
  });

  await test.step("safety property", async () => {
    await play.whyPropertyButtons.first().click();
    await expect(play.whyQuestion).toHaveText(/^Does “.+” hold\?$/);
    await closeExplanation(play);
  });

  await test.step("event", async () => {
    await play.explainEventButton.click();
    await expect(play.whyQuestion).toHaveText(/^Why/);
    await closeExplanation(play);
  });

  await test.step("message", async () => {
    const { x, y } = await play.stepToMessage();
    await page.mouse.click(x, y);
    await expect(play.inspectorBadge).toHaveText(/^N\d to N\d$/);
    await play.whySentButton.click();
    await expect(play.whyQuestion).toHaveText(/^Why/);
    await expect(play.whyChain).not.toBeEmpty();
    await closeExplanation(play);
  });

  await test.step("the headline's explanation cites rules, and each step jumps to its event", async () => {
    await play.whyButton.click();
    await expect(play.whyQuestion).toHaveText("Why is N1 the leader?");
    await expect(play.whySummary).toContainText(["The cluster started.", "3 of 5 votes."]);
    await play.whyRuleToggles.last().click();
    await expect(play.whyRules).toContainText([/majority.*Raft paper, §5\.2 · rule R-7/]);
    const time = Number((await play.whyStepTimes.last().textContent()).replace(/\D/g, ""));
    await play.whySteps.last().click();
    await play.expectTime().toBe(time);
    await expect(play.whyPanel).toBeVisible();
  });
});

test("Q traces a missing leader back to the crash, in a panel that fits every screen", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.press("k", "q");
  await expect(play.whyQuestion).toHaveText("Why is there no leader?");
  await expect(play.whySummary).toContainText(["You crashed leader N1.", "Waiting for a timeout."]);
  await expect(play.whyQuestion).toBeFocused();
  await expect(play.whyChain.first()).toContainText("You crashed N1.");
  const check = async () => {
    await expect(play.whyPanel).toBeInViewport({ ratio: 0.999 });
    expect(await play.whyPanel.evaluate((panel) => panel.scrollWidth - panel.clientWidth)).toBeLessThanOrEqual(0);
  };
  await checkScreens(page, { viewports: ["desktop", "projector", "phone"], check });
  await closeExplanation(play);
});

test("a node's explanation offers related questions", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open("#/play/raft?scenario=split-vote&t=end");
  const offered = [];
  for (const node of ["5", "4", "3", "2", "1"]) {
    await play.press(node);
    await play.whyLeaderButton.click();
    await expect(play.whyQuestion).toContainText(`N${node}`);
    offered.push(...(await play.relatedQuestions.allTextContents()));
    if (node !== "1") await closeExplanation(play);
  }
  expect(offered).toContainEqual(expect.stringMatching(/^Why did N\d start an election\?$/));
  expect(offered).toContainEqual(expect.stringMatching(/^Why did N\d reject a request\?$/));

  const question = await play.relatedQuestions.first().textContent();
  await play.relatedQuestions.first().click();
  await expect(play.whyQuestion).toHaveText(question);
});

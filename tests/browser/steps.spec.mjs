// Step by step: the list, the story and the diagram. Native tests cover what each step does.
import { ShareDialog } from "./pages/share.mjs";
import { StepsPage } from "./pages/steps.mjs";
import { VIEWPORTS, expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

test("one click is one event, and the steps survive undo, a reload and an export", async ({ page }) => {
  const steps = new StepsPage(page);
  await steps.start("#/play/raft?n=3&t=0");
  await steps.choose("Time out N1");
  await steps.choose("Time out N3");
  await expect(steps.rows).toHaveCount(2);
  await steps.rows.last().getByRole("button").first().hover();
  await expect(steps.markedMessage).toHaveCount(1);
  await steps.choose(/^Drop RequestVote .* from N1 to N3/);
  await steps.deliver("RequestVote", "N3", "N2");
  await expect(steps.stepTitle).toHaveText("N2 votes for N3");
  await expect(steps.diagram).toContainText("N2 votes for N3");
  await expectAccessible(page);

  await steps.undoStepButton.click();
  await expect(steps.stepTitle).toHaveText("N1's message to N3 is lost");
  await steps.deliver("RequestVote", "N1", "N2");
  await steps.reload();
  await expect(steps.stepTitle).toHaveText("N2 votes for N1");
  await steps.press("Enter");
  await expect(steps.rowNumbers).toHaveCount(5);

  const share = new ShareDialog(page);
  await share.open("Image");
  expect(decodeURIComponent(await share.previewImage.getAttribute("src"))).toContain("steps 1 to 5");
  await share.chooseExport("Transcript");
  await expect(share.preview).toContainText("N2");
  await share.close();

  await steps.previousChangeButton.click();
  await expect(steps.stepTitle).toHaveText("N2 votes for N1");
  await steps.playButton.click();
  await expect(steps.rowNumbers).toHaveCount(5);
  await steps.expectPaused();
  await steps.playButton.click();
  await expect(steps.list).toBeHidden();
  await steps.expectLeader();
});

for (const route of ["raft?n=5", "paxos?timing=single_decree&n=5", "ring?n=5"]) {
  test(`a projector shows twelve steps of ${route}`, async ({ page }) => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    const steps = new StepsPage(page);
    await steps.start(`#/play/${route}&t=0`);
    await steps.choose(/^(N1 proposes|Time out N1)/);
    await steps.choose(/^(N3 proposes|Time out N3)/);
    for (let count = 3; count <= 12; count++) {
      await steps.mainButton.click();
      await expect(steps.rowNumbers).toHaveCount(count);
    }
    await expect.poll(() => steps.diagram.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    if (!route.startsWith("ring")) await steps.choose(/^\d+ messages sent/);
    await expect(steps.list).toContainText(/\d (× |Election)/);
  });
}

test.describe("on a phone", () => {
  test.use({ viewport: VIEWPORTS.phone, hasTouch: true });

  test("the diagram takes turns with the board, and a broadcast has one row", async ({ page }) => {
    const steps = new StepsPage(page);
    await steps.start("#/play/paxos?timing=single_decree&n=5&t=0");
    await expect(steps.algorithmPicker).toBeInViewport({ ratio: 1 });
    await steps.choose(/^N1 proposes/);
    await steps.choose(/^N5 proposes/);
    await expect(steps.rows).toHaveCount(2);
    await expect(steps.diagram).toContainText('N5 proposes "coffee"');
    await expect(steps.diagram).toBeInViewport({ ratio: 1 });
    await expect(steps.list).toBeInViewport({ ratio: 1 });
    await steps.view("Cluster").tap();
    await expect(steps.diagram).toBeHidden();
  });
});

test("with a side panel open, Bully's case buttons leave the step's title in view", async ({ page }) => {
  const steps = new StepsPage(page);
  await steps.start("#/play/bully?t=0");
  await page.keyboard.press("a");
  const worstCase = page.getByRole("button", { name: "Worst case" });
  await worstCase.click();
  for (const part of [steps.stepTitle, worstCase]) await expect(part).toBeInViewport({ ratio: 0.95 });
});

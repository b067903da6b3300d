// The live pseudocode panel on the Play page, in lessons, in exercises and in embeds.
import { controlsCoveredBy } from "./pages/control_layout.mjs";
import { ExercisePage } from "./pages/exercises.mjs";
import { LessonPage } from "./pages/learn.mjs";
import { PlayPage } from "./pages/play.mjs";
import { PseudocodePanel } from "./pages/pseudocode.mjs";
import { ShareDialog } from "./pages/share.mjs";
import { openApp } from "./support/app.mjs";
import { goToRoute, presetStorage } from "./support/navigation.mjs";
import { checkScreens, expectAccessible, VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const OUTDATED_CANDIDATE = "raft?scene=raft-log-check&t=0";
const LOG_CHECK = "no_log_check";

async function open(page, route) {
  await openApp(page, route, { firstVisit: true });
  return new PseudocodePanel(page);
}

test("the panel loads on demand, and a line runs to its next execution and shows its values", async ({
  page,
  requests,
}) => {
  const code = await open(page, `#/play/${OUTDATED_CANDIDATE}`);
  expect(requests.filter((url) => /pseudocode.*\.(txt|wasm)/.test(url))).toEqual([]);
  await code.opener.click();
  await code.node.selectOption("N1");
  await code.ruleLine(LOG_CHECK).press("Enter");
  await expect(code.decidingLine(/1 < 2.*reject/)).toBeVisible();
  await expect(code.status).toHaveText(/^N1 made its last decision/);
  await expectAccessible(page, { within: PseudocodePanel.SELECTOR });
  await page.keyboard.press("ArrowLeft");
  await expect(code.decidingLines).toHaveCount(0);
  await code.close.click();
  await expect(code.root).toHaveCount(0);
});

test("a switch disables a rule and enables it again", async ({ page }) => {
  const code = await open(page, `#/play/${OUTDATED_CANDIDATE}`);
  await code.opener.click();
  await code.ruleSwitch(LOG_CHECK).click();
  await expect(code.ruleText(LOG_CHECK)).toHaveCSS("text-decoration-line", "line-through");
  await code.line("become leader").click();
  await expect(code.decidingLine(/N5 .*term 7/)).toBeVisible();
  await code.ruleSwitch(LOG_CHECK).click();
  await expect(code.ruleText(LOG_CHECK)).toHaveCSS("text-decoration-line", "none");
});

test("a line that never runs leaves the time unchanged, and the panel covers no controls", async ({ page }) => {
  await presetStorage(page, { "conclave.panels": "code" });
  const code = await open(page, "#/play/raft?t=2s");
  // The leader is stable, so no other node wins an election.
  await code.line("become leader").click();
  await expect(code.notRunNotice).toHaveText(/^No node runs line \d+ in the next/);
  expect(await new PlayPage(page).time()).toBe(2000);
  await checkScreens(page, {
    viewports: ["desktop", "phone", "embed"],
    axe: false,
    check: () => expect.poll(() => controlsCoveredBy(new PlayPage(page).sidePanel)).toEqual([]),
  });
});

test("a locked embed shows the listing without switches", async ({ page }) => {
  await page.setViewportSize(VIEWPORTS.embed);
  const code = await open(page, `#/embed/${OUTDATED_CANDIDATE}&show=code&lock=1`);
  await code.line("become leader").click();
  await expect(code.decidingLine("become leader")).toBeVisible();
  await expect(code.switches).toHaveCount(0);
});

test("clicking a line in a lesson starts free play, and an exercise has no switches", async ({ page }) => {
  const code = await open(page, "#/learn/prevote/1");
  const lesson = new LessonPage(page);
  await lesson.tryIt.click();
  await code.opener.click();
  await lesson.leaveFreePlay.click();
  await lesson.expectMode("Held");
  await code.line("become leader").click();
  await lesson.expectMode("Free");
  await goToRoute(page, "#/learn/exercises");
  await expect(code.root).toHaveCount(0);
  await new ExercisePage(page).cards.first().click();
  await expect(code.lines.first()).toBeVisible();
  await expect(code.switches).toHaveCount(0);
});

test("the Share dialog adds the panel to an embed", async ({ page }) => {
  await open(page, "#/play/raft?t=2s");
  const share = new ShareDialog(page);
  await share.open("Embed");
  await share.showPseudocode.check();
  await expect(new PseudocodePanel(share.previewFrame.contentFrame()).lines.first()).toBeVisible();
  await expect(share.output).toHaveValue(/show=store(,|%2C)say(,|%2C)code/);
});

// A system design's scorecard, its worst runs and its free play.
import { ScorecardPage } from "./pages/designs.mjs";
import { TeachersPage } from "./pages/teaching.mjs";
import { openApp } from "./support/app.mjs";
import { PHONES } from "./support/clipping.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { openOfflineExport } from "./support/offline_export.mjs";
import { expectAccessible, expectNoSidewaysScroll } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const scorecard = (id, query = "") => `#/learn/interview/mock/${id}?part=scorecard${query}`;
const BLIND = "&replication=strict&ttl=20s&demotion=on&retries=blind&sites=three";
const DIES = "The primary's machine dies";

test("Tools leads to a scorecard, where the last change wins and is saved", async ({ page }) => {
  await openApp(page, "#/play/raft");
  await page.getByRole("button", { name: "Tools" }).click();
  await page.getByRole("link", { name: "Test a design" }).click();
  const card = new ScorecardPage(page);
  await expect(card.verdict).toContainText("3 of 8");
  await card.main.evaluate((main) => {
    const labels = [...main.querySelectorAll(".design-switches label")];
    for (const text of ["Sync", "30 s", "Blindly", "Strict sync", "20 s", "Demotes itself", "With an ID", "Three"]) {
      labels.find((label) => label.textContent === text).click();
    }
  });
  await expect(card.verdict).toContainText("It meets every target");
  await expect(card.cell(DIES, "Orders lost")).toContainText("was 2");
  await expect(card.detail).toContainText("A trade-off:");
  await expect(page).toHaveURL(/replication=strict&ttl=20s&demotion=on&retries=id&sites=three$/);
  await expectAccessible(page);

  await card.main.getByText("Other designs").click();
  await card.link("Design a reliable Kafka topic").click();
  await expect(card.choice("all")).toBeVisible();
  await goToRoute(page, scorecard("fail-over"));
  await expect(card.choice("Strict sync")).toBeChecked();
});

test("a link replaces the saved design only on request, and keeps it as another version", async ({ page }) => {
  await openApp(page, scorecard("scheduler"));
  const card = new ScorecardPage(page);
  await card.settled();
  await card.main.getByRole("rowheader").getByRole("button", { expanded: true }).click();
  await expect(card.detail).toHaveCount(0);
  await card.choice("A leader").check();
  const link = scorecard("scheduler", "&schedulers=all");
  await goToRoute(page, link);
  await card.choice("Retried").check();
  await card.link("Open my design").click();
  await expect(card.choice("A leader")).toBeChecked();
  await goToRoute(page, link);
  await card.button("Save as my design").click();
  await goToRoute(page, scorecard("scheduler"));
  await expect(card.choice("All three")).toBeChecked();
  await card.main.getByText("Other versions of your design").click();
  await card.main.locator(".scorecard-versions button").click();
  await expect(card.choice("A leader")).toBeChecked();
});

test("the keyboard finds a weakness, watches it and repairs it", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openApp(page, scorecard("fail-over", BLIND));
  const card = new ScorecardPage(page);
  await card.settled();
  await card.failure("The standby's machine dies").press("Enter");
  await expect(card.cell("The standby's machine dies", "Saved twice")).toContainText("7");
  await card.watch.press("Enter");
  await expect(card.scores).toContainText([/Saved twice.*7/]);
  await expect(card.drawing).toContainText("7 applied more than once");
  await expectAccessible(page);
  await page.keyboard.press("Escape");
  await expect(card.failure("The standby's machine dies")).toBeFocused();
  await card.whichFix.press("Enter");
  await card.button("Use retries with an order ID").press("Enter");
  await expect(card.cell("The standby's machine dies", "Saved twice")).toContainText("was 7");
  await expect(card.failure("The standby's machine dies")).toBeFocused();
  await card.choice("With an ID").press("ArrowLeft");
  await expect(card.choice("Blindly")).toBeChecked();
  await expect(page).toHaveURL(/retries=blind/);
});

test("an unknown value is reported as text, and a rejected one is disabled with its reason", async ({ page }) => {
  await openApp(page, scorecard("kafka", "&acks=%3Cb%3E0&retries=on"));
  const card = new ScorecardPage(page);
  await expect(card.main.getByRole("alert")).toContainText('"<b>0" is not a value of "acks"');
  await expect(card.main.getByRole("group", { name: "Idempotence" }).getByRole("radio").last()).toBeDisabled();
  await expect(card.main).toContainText("Kafka rejects idempotence without acks=all");
  await card.choice("all").check();
  await expect(card.main.getByRole("alert")).toHaveCount(0);
  await goToRoute(page, scorecard("kafka", "&watch=flood&target=lost"));
  await expect(card.main.getByRole("alert")).toContainText("doesn't have");
});

test("on a phone, the verdict stays in view, and a failure opens on a tap", async ({ page }) => {
  await page.setViewportSize(PHONES.portrait);
  await openApp(page, scorecard("fail-over", BLIND));
  const card = new ScorecardPage(page);
  await card.settled();
  await expect(card.watch).toBeHidden();
  await card.failure("Both replicas die").click();
  await expect(card.watch).toBeInViewport();
  await expect(card.verdict).toBeInViewport({ ratio: 0.99 });
  await expectNoSidewaysScroll(page);
  await expectAccessible(page);
});

test("Break it yourself has the switches and the targets, and no other settings", async ({ page }) => {
  await openApp(page, scorecard("lock-service", "&lock_ttl=10s&token=on&idempotency_key=off&break=1"));
  const card = new ScorecardPage(page);
  await card.button("Recording").click();
  await page.getByRole("button", { name: "Crash worker-1" }).click();
  await page.reload();
  await expect(card.main.locator(".design-outcome:visible")).toContainText("worker-2 charged it again", {
    timeout: 60_000,
  });
  await expect(card.scores.first().getByRole("img")).toHaveAccessibleName("Missed");
  await expectAccessible(page);
  await page.getByRole("button", { name: "More" }).click();
  await expect(page.locator(".more-menu")).toBeVisible();
  await expect(page.locator(".more-menu")).not.toContainText("Advanced settings");
  await page.keyboard.press("Escape");

  await expect(page.locator(".timeline-overview")).toBeVisible();
  await card.choice("Row claim").check();
  await card.choice("No lock").check();
  await expect(card.scores.first().getByRole("img")).toHaveAccessibleName("Met");
  await expect(page.locator(".timeline-overview"), "only an election has a timeline").toBeHidden();
});

test("the offline page has the scorecards", async ({ page }) => {
  test.slow();
  await openApp(page, "#/learn/teachers");
  await openOfflineExport(new TeachersPage(page).saveOffline);
  await goToRoute(page, scorecard("kafka", "&acks=all&min_isr=2&unclean=off&retries=on&idempotence=on"));
  await expect(new ScorecardPage(page).verdict).toContainText("It meets every target");
});

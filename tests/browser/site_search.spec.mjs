// The site search in the app. tests/scripts/site_search.test.mjs tests the ranking.
import { writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { assemble } from "../../assets/offline.js";
import { createSearch } from "../../src/js/site_search/site_search.js";
import { QUESTION_SETS } from "../scripts/site_search_questions.mjs";
import { PlayPage } from "./pages/play.mjs";
import { SearchPage } from "./pages/site_search.mjs";
import { StepsPage } from "./pages/steps.mjs";
import { appStarted, openApp } from "./support/app.mjs";
import { openFromDisk } from "./support/offline_export.mjs";
import { checkScreens } from "./support/screens.mjs";
import { BUILD, expect, test } from "./support/test.mjs";

for (const [language, folder] of Object.entries({ en: "", de: "de" })) {
  test(`the built index has the lessons' names and numbers, and finds the answers (${language})`, async () => {
    const index = JSON.parse(await readFile(join(BUILD, folder, "search-index.json"), "utf8"));
    const lessons = index.passages.filter(({ kind }) => kind === "lesson").map(({ heading, text }) => heading + text);
    expect(lessons.filter((text) => text.includes("{"))).toEqual([]);
    expect(lessons.filter((text) => /N\d/.test(text)).length).toBeGreaterThan(100);
    const search = await createSearch(index);
    for (const { check } of QUESTION_SETS.filter((set) => set.language === language)) {
      const { misses, allowedMisses } = check(search);
      expect(misses.length, misses.join("\n")).toBeLessThanOrEqual(allowedMisses);
    }
  });
}

test("/ starts a search on Play, and a result opens at its passage", async ({ page, requests }) => {
  const search = new SearchPage(page);
  await openApp(page, "#/play/raft?t=2s", { firstVisit: true });
  await page.keyboard.press("/");
  expect(requests.filter((url) => /search-index|site_search/.test(url))).toEqual([]);
  await page.keyboard.type("STONITH & a/b");
  await expect(search.field).toHaveValue("STONITH & a/b");
  await expect(search.suggestions.first()).toContainText("What is STONITH?");
  await page.keyboard.press("Enter");
  await expect(search.results.first().locator("mark").first()).toHaveText("STONITH");
  await expect(search.field).toHaveValue("STONITH & a/b");
  await checkScreens(page, { viewports: ["desktop", "phone"] });

  await search.results.first().click();
  await expect(search.passage).toHaveText("What is STONITH?");
  await expect(search.passage).toBeInViewport();
  await expect(search.passage).toBeFocused();

  await page.goBack();
  await search.field.fill("How does Vitess fail over?");
  await expect(search.status).toContainText("Nothing about “Vitess”.");
  await expect(search.results).toHaveCount(3);
  await search.field.fill("Multi-Paxos compare Raft");
  await expect(page).toHaveURL(/#\/search\?q=Multi-Paxos%20compare%20Raft$/);
  await search.results.filter({ hasText: "Teacher notes" }).first().click();
  await expect(search.passage).toHaveText("How does Multi-Paxos compare with Raft?");
  await page.keyboard.press("/");
  await expect(search.field).toBeFocused();
});

test("the suggestions and the results both say when nothing matches well", async ({ page }) => {
  const search = new SearchPage(page);
  await openApp(page, "#/learn");
  await search.field.fill("Comment missing after refresh?");
  await expect(page.getByRole("status").filter({ hasText: "Nothing matches well." })).toBeVisible();
  await search.field.press("Enter");
  await expect(search.results.first()).toBeVisible();
  await expect(search.status).toContainText("Nothing matches well.");
});

test("a result opens a system design at its part", async ({ page }) => {
  const search = new SearchPage(page);
  await openApp(page, "#/search?q=failover+with+DNS");
  await search.results.first().click();
  await expect(search.passage).toHaveText("Why not switch a DNS record instead?");
  await expect(search.passage).toBeInViewport();
});

test("an action's result returns to the user's run and shows the control", async ({ page }) => {
  const [search, play] = [new SearchPage(page), new PlayPage(page)];
  await openApp(page, "#/play/raft?seed=4&t=3s");
  await play.crashNode(2);
  await search.field.fill("how do I bring a crashed node back");
  await search.field.press("Enter");
  await search.results.first().click();
  await expect(search.control).toContainText("Restart N2");
  await page.keyboard.press("Enter");
  await play.expectLastAction(/restarted N2/);
});

test("every action leads to a control or a dialog", async ({ page }) => {
  test.slow();
  const search = new SearchPage(page);
  const { passages } = JSON.parse(await readFile(join(BUILD, "search-index.json"), "utf8"));
  await openApp(page, "#/play/raft?t=2s");
  for (const { heading, control } of passages.filter((passage) => passage.control)) {
    await search.field.fill(heading);
    await search.suggestions.filter({ hasText: heading }).click();
    if (heading.startsWith("Step by step")) {
      const steps = new StepsPage(page);
      await expect(steps.list).toBeVisible();
      await steps.speed.selectOption("auto");
      continue;
    }
    const opened = control.labels.length === 0 && control.place !== "timeline" ? search.menu : search.dialog;
    await expect(control.place === "header" ? opened : search.control.or(opened), heading).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(search.menu.or(search.dialog), heading).toHaveCount(0);
  }
});

test("a static page shows results while the user types", async ({ page }) => {
  const search = new SearchPage(page);
  await page.goto("de/guide/");
  await search.field.fill("Was ist ein Term");
  await expect(search.suggestions.first()).toContainText("Glossar");
  await expect(search.suggestions.first().locator(".definition")).toHaveText(/^.{20,}\.$/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/de\/reference\/glossary\/#term$/);
});

test("the German search can be retried after its index failed to load", async ({ page, allowErrors }) => {
  allowErrors(/Failed to load resource/);
  await page.route("**/search-index.json", (route) => route.abort(), { times: 1 });
  await openApp(page, "de/#/search?q=tote+Knoten+Mehrheit");
  await page.getByRole("button", { name: "Erneut versuchen" }).click();
  await expect(new SearchPage(page).results.first()).toHaveAttribute("href", /interview\/two-nodes/);
});

test("the offline file has the search", async ({ page }) => {
  test.slow();
  const path = test.info().outputPath("offline.html");
  writeFileSync(path, await assemble((name) => readFile(join(BUILD, name)), "#/learn"));
  await openFromDisk(page, path);
  await appStarted(page);
  const search = new SearchPage(page);
  await search.field.fill("STONITH");
  await search.field.press("Enter");
  await search.results.first().click();
  await expect(search.passage).toBeInViewport();
});

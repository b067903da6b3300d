// Links into the guide, and the way from its end into the course.
import { guideSections } from "../../scripts/pages/guide-source.mjs";
import { SearchPage } from "./pages/site_search.mjs";
import { openApp, waitInPage } from "./support/app.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { VIEWPORTS } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const MAX_HEADING_TOP = 40;
/** Longer than the interval at which the guide checks the reader's position. */
const READING_MS = 150;

async function figuresStarted(page) {
  await expect(page.locator("leader-election:not(:has(.playing))")).toHaveCount(0);
  await waitInPage(page);
}

async function expectAtTop(page, title) {
  const heading = page.locator(".article > :target");
  await expect(heading).toHaveText(title);
  await figuresStarted(page);
  const { y } = await heading.boundingBox();
  expect(y, title).toBeGreaterThanOrEqual(0);
  expect(y, title).toBeLessThan(MAX_HEADING_TOP);
}

for (const [language, path, viewport] of [
  ["en", "guide/", "phone"],
  ["de", "de/guide/", "desktop"],
]) {
  test(`a link to a heading of ${path} lands on it (${viewport})`, async ({ page }) => {
    await page.setViewportSize(VIEWPORTS[viewport]);
    const sections = guideSections(language);
    await page.goto(path);
    for (const { id, title } of sections) await expect(page.locator(`.article > [id="${id}"]`)).toHaveText(title);
    // The figures above a heading could push it away, so the later headings are the hard cases.
    for (const { id, title } of [sections[1], sections[sections.length >> 1], sections.at(-1)]) {
      await page.goto("about:blank");
      await page.goto(`${path}#${id}`);
      await expectAtTop(page, title);
    }
  });
}

test("search results land on their heading, from the app and from the guide, and let the reader leave", async ({
  page,
}) => {
  const search = new SearchPage(page);
  await page.setViewportSize(VIEWPORTS.phone);
  await openApp(page, "#/search?q=other%20algorithms");
  await search.results.and(page.locator("[href$='#other-algorithms']")).click();
  await expectAtTop(page, "Other algorithms");
  // A phone's header has no search field.
  await page.setViewportSize({ width: 900, height: 664 });
  await search.field.fill("a cut cable");
  await search.suggestions.filter({ hasText: "A cut cable" }).click();
  await expectAtTop(page, "A cut cable");

  await page.mouse.wheel(0, 3000);
  await expect(page.locator(":target")).not.toBeInViewport();
  await page.setViewportSize(VIEWPORTS.desktop);
  await waitInPage(page);
  await expect(page.locator(":target")).not.toBeInViewport();
});

test("only reading to the end marks the guide as read, and its link skips Fundamentals", async ({ page }) => {
  const isRead = () => page.evaluate(() => localStorage.getItem("conclave.guide-read"));
  const read = async (element) => {
    await element.evaluate((it) => it.scrollIntoView());
    await waitInPage(page, READING_MS);
  };
  await page.goto("guide/#do-you-need-a-leader");
  await figuresStarted(page);
  await read(page.getByRole("contentinfo"));
  expect(await isRead(), "after a link to the end").toBeNull();
  for (const heading of (await page.locator("h2").all()).slice(0, -4)) await read(heading);
  expect(await isRead(), "before the end").toBeNull();
  await page.goto("guide/");
  await figuresStarted(page);
  await read(page.getByRole("contentinfo"));
  await expect.poll(isRead).toBe("1");

  const { units, lessons } = JSON.parse(readRepoFile("assets/lessons/index.en.json"));
  const next = lessons.find(({ unit }) => unit !== units[0].id);
  for (const language of ["en", "de"])
    expect(readRepoFile(`guide/${language}.md`)).toContain(`(../#/learn/${next.id}/1)`);
});

// The static pages that scripts/pages writes: their header, the reference and the links. guide.spec.mjs has the guide.
import { cpSync, existsSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { writeStaticPages } from "../../scripts/pages/index.mjs";
import { PlayPage } from "./pages/play.mjs";
import { appStarted, openApp } from "./support/app.mjs";
import { checkScreens, showOn } from "./support/screens.mjs";
import { BUILD, ROOT, expect, test } from "./support/test.mjs";

const EDITIONS = { en: "", de: "de/" };

const read = (...path) => readFileSync(join(...path), "utf8");
/** The file that a URL names, if the build is served at the root. */
const fileOf = ({ pathname }) => join(BUILD, pathname.replace(/\/$/, "/index.html"));

/** The URLs that a page's tags refer to, other than those on other sites. */
function localUrls(path, tag) {
  const matches = read(BUILD, path, "index.html").matchAll(
    new RegExp(`<(?:${tag}) [^>]*?\\b(?:href|src)="([^"]+)"`, "g"),
  );
  const urls = [...matches].map(([, url]) => new URL(url.replaceAll("&#38;", "&"), `http://site/${path}`));
  return urls.filter(({ host }) => host === "site");
}

test("the app leads to the guide, which has the same header, theme and search", async ({ page }) => {
  const entries = () =>
    page
      .locator(".site-header :is(.brand, .header-item, .header-search)")
      .evaluateAll((items) =>
        items.map((item) => [
          item.textContent.trim(),
          ...["x", "width", "height"].map((side) => Math.round(item.getBoundingClientRect()[side])),
        ]),
      );
  // The buttons among the tools act on the open run, so only the Play page has them.
  const tools = () =>
    page
      .locator(".site-header a.menu-item.described:not(.phone-only *)")
      .evaluateAll((links) => links.map((link) => [link.textContent, link.href]));
  const play = new PlayPage(page);
  await play.open("", { firstVisit: true });
  await expect(play.hint.getByRole("link", { name: /Read the guide/ })).toHaveAttribute("href", "guide/");
  await play.toolsButton.click();
  await expect(play.menu).toBeVisible();
  const inApp = [await entries(), await tools()];
  await play.press("Escape");

  await play.navLink("Guide").click();
  await expect(play.navLink("Guide")).toHaveAttribute("aria-current", "page");
  await expect.poll(async () => [await entries(), await tools()]).toEqual(inApp);
  await checkScreens(page);

  await play.header.getByText("Menu").click();
  await page.getByRole("button", { name: "Theme: auto" }).click();
  await page.getByRole("button", { name: "Theme: light" }).click();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Theme: dark" })).toBeHidden();
  await page.reload();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");

  await showOn(page, "desktop");
  await page.keyboard.press("/");
  await page.keyboard.type("a/b & c");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/some\/path\/#\/search\?q=a%2Fb%20%26%20c$/);
  await appStarted(page);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});

test("Learn leads to the glossary, and a reference page leads to its live version", async ({ page }) => {
  await openApp(page, "#/learn");
  await expect(page.getByRole("link", { name: /Read the guide/ })).toHaveAttribute("href", "guide/");
  await page.getByRole("link", { name: "Glossary" }).click();
  await expect(page.locator("#split-brain").getByRole("img", { name: /sold twice/ })).toBeVisible();
  await page.getByRole("main").getByRole("link", { name: "Reference" }).click();
  await page.getByRole("link", { name: "Real systems" }).click();
  await page.getByRole("link", { name: "Kubernetes leases" }).click();
  await expect(page.getByRole("main")).toContainText(/N\d acquires the expired lease at [\d,]+ ms/);
  const figure = page.locator("leader-election");
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("slider").press("End");
  await expect(figure.getByRole("status")).toContainText(await page.locator(".steps b").last().innerText());
  await checkScreens(page, { viewports: ["desktop", "phone", "narrowEmbed"] });
  await page.getByRole("link", { name: "Play this run in the simulator" }).click();
  await expect(page.getByRole("button", { name: "Process pause without fencing" })).toBeVisible();
});

test("every entry of the reference has a page with its own title, description and figure, and no link is dead", () => {
  const ids = (folder, list) => JSON.parse(read(ROOT, `assets/${folder}/index.en.json`))[list].map(({ id }) => id);
  const entries = [
    ...ids("interview", "questions").map((id) => `questions/${id}/`),
    ...ids("wild", "systems").map((id) => `systems/${id}/`),
    ...ids("incidents", "incidents").map((id) => `incidents/${id}/`),
    ...["raft", "paxos", "zab", "bully", "zookeeper", "lease", "kafka", "ring"].map((id) => `algorithms/${id}/`),
    "glossary/",
    "cheat-sheet/",
  ];
  const descriptions = new Set();
  const problems = [];
  for (const prefix of Object.values(EDITIONS)) {
    const titles = new Set();
    const files = readdirSync(join(BUILD, prefix, "reference"), { recursive: true });
    const folders = files.filter((file) => file.endsWith("index.html")).map((file) => file.replace("index.html", ""));
    expect(folders).toEqual(expect.arrayContaining(entries));
    for (const folder of ["../guide/", ...folders]) {
      const path = join(prefix, "reference", folder, "/");
      const html = read(BUILD, path, "index.html");
      const check = (isRight, problem) => isRight || problems.push(`${path}: ${problem}`);
      const isNew = (set, pattern) => set.size < set.add(html.match(pattern)[1]).size;
      check(isNew(titles, /<title>(.+?)</), "has another page's title");
      check(isNew(descriptions, /name="description" content="(.+?)"/), "has another page's description");
      check(!entries.includes(folder) || / recording=".*<text/s.test(html), "has no figure");
      const text = html.replace(/<(script|style)\b.*?<\/\1>/gs, "");
      check(!/\{[\w.$]+\}|>undefined<|\]\(https/.test(text), "has a placeholder or Markdown in its text");
      for (const url of localUrls(path, "a|img|link|script")) {
        const anchor = decodeURIComponent(url.hash).match(/^#([^/].*)/)?.[1];
        check(existsSync(fileOf(url)) && (!anchor || read(fileOf(url)).includes(` id="${anchor}"`)), `${url} is dead`);
      }
    }
  }
  expect(problems).toEqual([]);
});

test("a public URL adds canonical links, preview images and a sitemap", async () => {
  const [site, publicUrl] = [test.info().outputPath("published"), "https://example.org/conclave/"];
  cpSync(BUILD, site, { recursive: true });
  await writeStaticPages(site, { pages: "guide", publicUrl });

  const html = read(site, "de/guide/index.html");
  expect(html).toContain(`<link rel="canonical" href="${publicUrl}de/guide/">`);
  expect(html).toContain(`hreflang="en" href="${publicUrl}guide/">`);
  const image = readFileSync(join(site, html.match(/"og:image" content="(.+?)"/)[1].replace(publicUrl, "")));
  expect([image.toString("latin1", 1, 4), image.readUInt32BE(16), image.readUInt32BE(20)]).toEqual(["PNG", 1200, 630]);
  expect(image.length, "the size of an image that isn't blank").toBeGreaterThan(15_000);
  const listed = read(site, "sitemap.xml").match(/(?<=<loc>)[^<]+/g);
  expect(listed.sort()).toEqual(["", "de/", "de/guide/", "guide/"].map((path) => publicUrl + path));
  rmSync(site, { recursive: true });
});

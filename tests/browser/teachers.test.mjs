// The page for teachers, the built-in lecture, and how worksheets and handouts print.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expectAccessible, test, testLooks } from "./harness.mjs";

const { lessons } = JSON.parse(readFileSync("assets/lessons/index.en.json", "utf8"));
const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const pageCount = async (page) => (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type\s*\/Page\b/g).length;
/** The printable width of an A4 page with 12 mm margins, in CSS pixels. */
const PAPER = { width: 703, height: 1000 };

/** The size in points of the smallest printed text, on the page or inside its pictures. */
async function smallestPrintedText(page) {
  await page.setViewportSize(PAPER);
  await page.emulateMedia({ media: "print" });
  const { sizes, pictures, overflows } = await page.evaluate(() => {
    const hasText = (element) => [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const elements = [...document.querySelectorAll(".worksheet *")].filter((element) => hasText(element) && element.checkVisibility());
    return {
      sizes: elements.map((element) => parseFloat(getComputedStyle(element).fontSize)),
      pictures: [...document.querySelectorAll(".worksheet img")].map(({ src, width }) => ({ src, width })),
      // The browser would shrink a page that is too wide.
      overflows: document.documentElement.scrollWidth > innerWidth,
    };
  });
  assert.ok(!overflows && pictures.length >= 2);
  const blank = await page.context().newPage();
  for (const { src, width } of pictures) {
    await blank.setContent(await (await fetch(src)).text());
    const inPicture = await blank.evaluate((width) => {
      document.querySelector("svg").style.cssText = `width:${width}px;height:auto`;
      const size = (text) => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().a, text.getScreenCTM().b);
      return [...document.querySelectorAll("text,tspan")].filter((text) => text.getClientRects().length).map(size);
    }, width);
    assert.ok(inPicture.length >= 3);
    sizes.push(...inPicture);
  }
  await blank.close();
  return Math.min(...sizes) * 0.75;
}

test("Teachers: every worksheet prints all of its text at 9 pt or more", { at: "#/learn/teachers", seconds: 240 }, async ({ page }) => {
  await act(page, "Lessons").click();
  assert.equal(await page.locator('.teacher-lessons a[href^="#/learn/teach/"]').count(), lessons.length);
  const links = await page.locator('.teacher-lessons a[href^="#/learn/worksheet/"]').evaluateAll((all) => all.map((link) => link.hash));
  for (const [index, { title }] of lessons.entries()) {
    await page.emulateMedia({ media: "screen" });
    await page.evaluate((hash) => (location.hash = hash), links[index]);
    await page.locator(".worksheet h1", { hasText: title }).waitFor();
    await act(page, "Answers").check();
    const size = await smallestPrintedText(page);
    assert.ok(size >= 9, `${title}: ${size} pt`);
  }
});

test("Teachers: the answer key is optional and adds a page of its own", { at: "#/learn/worksheet/split-brain", theme: "dark" }, async ({ page }) => {
  await page.locator(".figure-facts", { hasText: "doesn't check fencing tokens" }).waitFor();
  const withoutKey = await pageCount(page);
  await act(page, "Answers").check();
  assert.equal(await pageCount(page), withoutKey + 1);
  assert.doesNotMatch(await page.locator(".answers").textContent(), /\]\(|https:/);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator(".answers b").first().evaluate((text) => getComputedStyle(text).color), "rgb(0, 0, 0)");
});

test("Teachers: one click presents the lecture", { at: "#/learn/teachers" }, async ({ page }) => {
  await act(page, "Present").click();
  await page.locator(".projecting .headline .step-title", { hasText: "One leader orders all writes" }).waitFor();
  await page.keyboard.press("PageDown");
  await page.locator(".scene-question", { hasText: "crashed leader from a slow network" }).waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("conclave.scenes")), null);
});

test("Teachers: the lecture's handout prints at 9 pt or more", { at: "#/learn/teachers", seconds: 60 }, async ({ page }) => {
  await act(page, "Handout").click();
  await page.locator(".handout img").nth(9).waitFor();
  assert.ok((await smallestPrintedText(page)) >= 9);
});

test("Teachers: copying the lecture keeps the teacher's own scenes", { at: "#/learn/teachers/lecture", seconds: 60 }, async ({ page }) => {
  const save = (text) => page.evaluate((text) => localStorage.setItem("conclave.scenes", text), text);
  await save('{ "version": 99 }');
  await act(page, "Copy").click();
  await page.locator(".lecture-status", { hasText: "Couldn't read your saved scenes" }).waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("conclave.scenes")), '{ "version": 99 }');
  await save('{ "title": "Monday", "scenes": [{ "run": { "algorithm": "raft" }, "caption": "Mine" }] }');
  await act(page, "Copy").click();
  await page.locator(".lecture-status a").click();
  await page.locator(".scene-row").nth(10).waitFor();
  assert.deepEqual([await act(page, "Title").inputValue(), await act(page, "Caption").inputValue()], ["Monday", "Mine"]);
});

for (const at of ["#/learn/teachers", "#/learn/teachers/lecture"]) {
  testLooks(`Teachers: ${at} fits and is accessible`, { at, viewports: ["desktop", "phone"] }, async ({ page }) => {
    await act(page, "Present").waitFor();
    assert.ok(await page.locator(".learn-text").evaluate((text) => text.scrollWidth <= text.clientWidth), "the page scrolls sideways");
    await expectAccessible(page);
  });
}

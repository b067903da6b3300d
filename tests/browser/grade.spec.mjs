// Grading a class from a form export.
import { GradePage } from "./pages/exercises.mjs";
import { openApp } from "./support/app.mjs";
import { download, dropFile } from "./support/files.mjs";
import { asksBeforeLeaving } from "./support/navigation.mjs";
import { repoPath } from "./support/repo.mjs";
import { checkScreens } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

// Answers to the built-in exercise two-leaders.
const RIGHT = "1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAcAAAAAAAAA.nig1J";
const WRONG = "1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAAAAAAAAAAA.1YDmy";
const playLink = (run) => `https://example.org/#/play/raft?s=${run}`;
const answerLink = (run) => `https://example.org/#/learn/exercises/two-leaders?answer=${run}`;

async function openGrading(page, query = "") {
  await openApp(page, `#/learn/grade${query}`);
  const grade = new GradePage(page);
  await expect(grade.sample).toBeVisible();
  return grade;
}

const expectResults = (grade, results) => expect.poll(() => grade.results()).toEqual(results);

test("the sample class is graded, and the results are accessible and fit the screen", async ({ page }) => {
  const grade = await openGrading(page);
  await grade.sample.click();
  await expect(grade.totals).toHaveText(["4 of 6 solved", "4 of 6 solved"]);
  await checkScreens(page, { viewports: ["desktop", "phone"], check: () => grade.expectTextFits() });
});

test("a dropped export is graded locally, with replay links, a filter and a download", async ({ page, requests }) => {
  const grade = await openGrading(page);
  const requestsBefore = requests.length;
  const rows = [`=Ann,${answerLink(RIGHT)}`, `<b>Ben</b>,${playLink(WRONG)}`, `Cy,${answerLink(RIGHT)}`];
  // The timestamps make the file look like a log, which the app would otherwise open on the Logs page.
  const csv = ["Timestamp,Name,Link", ...rows.map((row) => `2026-12-18 09:00:00,${row}`)].join("\n");
  await dropFile(grade.title, "responses.csv", csv);
  await expectResults(grade, ["=Ann: Solved", "<b>Ben</b>: Not solved", "Cy: Solved"]);
  expect(await asksBeforeLeaving(page), "the answers aren't stored").toBe(true);
  await expect(grade.selectedOption(grade.nameColumn)).toHaveText("B (Name)");
  await expect(grade.selectedOption(grade.answerColumn)).toHaveText("C (Link)");
  await expect(grade.replayLinks.nth(1)).toHaveAttribute("href", `#/learn/exercises/two-leaders?answer=${WRONG}`);
  const isAppFile = (url) => /\.(woff2|wasm|css|txt)$/.test(url);
  expect(
    requests.slice(requestsBefore).filter((url) => !isAppFile(url)),
    "uploads",
  ).toEqual([]);
  expect((await download(grade.download)).text).toContain("\nCy,yes,1,,'=Ann,");
  await grade.filter.selectOption({ label: "Not solved" });
  await expectResults(grade, ["<b>Ben</b>: Not solved"]);
  await expect(page).toHaveURL(/#\/learn\/grade$/);
});

test("the column menus change what is graded", async ({ page }) => {
  const grade = await openGrading(page, "?exercise=two-leaders");
  await grade.pasteField.fill(`Ann Lee\tDr Wu\t${playLink(WRONG)}\t${playLink(RIGHT)}`);
  await grade.gradePasted.click();
  await expect(grade.main).toContainText("Which column holds the students' names?");
  await grade.nameColumn.selectOption("0");
  await grade.removeColumn.first().click();
  await grade.exercise.selectOption({ index: 1 });
  await grade.answerColumn.selectOption("2");
  await expectResults(grade, ["Ann Lee: Not solved"]);
});

test("a legacy encoding is refused, and a workbook is graded against the teacher's exercise file", async ({ page }) => {
  const grade = await openGrading(page);
  await grade.answersFile.setInputFiles({ name: "a.csv", mimeType: "text/csv", buffer: Buffer.from("Zoë", "latin1") });
  await expect(grade.alert).toContainText(["a.csv: This file isn't Unicode text"]);
  await grade.answersFile.setInputFiles(repoPath("crates/learn/tests/fixtures/hyperlinks.xlsx"));
  await grade.sheet.selectOption({ label: "Responses" });
  await grade.ownExercise.click();
  await grade.exerciseFile.setInputFiles(repoPath("docs/examples/exercise.yaml"));
  await expectResults(grade, ["Ann Lee: Solved", "Ben Ray: Not solved", "Zoë Fox: Solved"]);
  await expect(grade.replayLinks.first()).toHaveAttribute("href", /^#\/learn\/exercises\/own\?e=.+&answer=1\./);
});

test("only the latest submissions can be counted, and the download keeps every column", async ({ page }) => {
  const grade = await openGrading(page, "?exercise=two-leaders");
  const rows = [
    "Timestamp,Name,Link,Explain",
    `2026/12/01 1:05:00 PM GMT+1,Ann,${answerLink(RIGHT)},Second try`,
    `2026/12/01 9:14:00 AM GMT+1,Ann,${answerLink(WRONG)},First try`,
    `2026/12/02 9:14:00 AM GMT+1,Ben,${answerLink(RIGHT)},`,
    `2026/12/03 9:14:00 AM GMT+1,Cy,${answerLink(RIGHT)},`,
  ];
  await grade.pasteField.fill(rows.join("\n"));
  await grade.gradePasted.click();
  await expect(grade.totals).toHaveText(["3 of 4 solved"]);
  await expect(grade.main).toContainText("This student has a later submission.");
  await expect(grade.main).toContainText("Same answer as 2 other students: Ben; Cy");
  await grade.latestOnly.check();
  await expectResults(grade, ["Ann: Solved", "Ben: Solved", "Cy: Solved"]);
  await expect(grade.totals).toHaveText(["3 of 3 solved"]);
  const lines = (await download(grade.download)).text.trimEnd().split("\n");
  expect(lines).toHaveLength(4);
  expect(lines[0]).toMatch(
    /,status,score,latest,identical_group,identical_students,Timestamp,Name \(B\),Link,Explain$/,
  );
  expect(lines[1]).toContain(`,solved,1,yes,1,Ann; Ben; Cy,${rows[1]}`);
});

test("the open answers survive leaving the page and Start over", async ({ page }) => {
  const grade = await openGrading(page);
  await dropFile(grade.title, "responses.csv", `Name,Link\nAnn,${answerLink(RIGHT)}`);
  await expectResults(grade, ["Ann: Solved"]);
  await page.evaluate(() => (location.hash = "#/play"));
  await expect(grade.totals).toHaveCount(0);
  await page.goBack();
  await expectResults(grade, ["Ann: Solved"]);
  await grade.main.locator("[data-act=Close]").click();
  await grade.button("Return to “responses.csv”").click();
  await expectResults(grade, ["Ann: Solved"]);
});

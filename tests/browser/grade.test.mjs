// Grading a class from a form export.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { becomes, expectAccessible, test, testLooks } from "./harness.mjs";

const at = "#/learn/grade";
const act = (page, name) => page.locator(`[data-act="${name}"]:visible`).first();
const selected = (page, name) => act(page, name).evaluate((select) => select.selectedOptions[0]?.textContent);
const results = (page) =>
  page.locator(".grade-table tbody tr").evaluateAll((rows) => rows.map((row) => `${row.cells[0].textContent}: ${row.querySelector(".grade-outcome").textContent}`));

// Answers to the built-in exercise two-leaders.
const RIGHT = "1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAcAAAAAAAAA.nig1J";
const WRONG = "1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAAAAAAAAAAA.1YDmy";
const playLink = (run) => `https://example.org/#/play/raft?s=${run}`;
const answerLink = (id, run) => `https://example.org/#/learn/exercises/${id}?answer=${run}`;

async function drop(page, text) {
  await act(page, "Sample").waitFor();
  const dataTransfer = await page.evaluateHandle((contents) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([contents], "responses.csv"));
    return transfer;
  }, text);
  await page.dispatchEvent(".grade h1", "drop", { dataTransfer });
}

testLooks("Grade: the sample is graded, and the page fits the screen", { at, viewports: ["desktop", "phone"], themes: ["dark"] }, async ({ page }) => {
  await act(page, "Sample").click();
  await becomes(() => page.locator(".grade-totals b").allTextContents(), ["4 of 6 solved", "4 of 6 solved"]);
  assert.ok(await page.locator("#learn-text").evaluate((main) => main.scrollWidth <= main.clientWidth));
  await expectAccessible(page);
});

test("Grade: a dropped export is graded in place, with replay links and a download", { at }, async ({ page, requests }) => {
  await act(page, "Sample").waitFor();
  const requestsBefore = requests.length;
  const rows = [["=Ann", answerLink("two-leaders", RIGHT)], ["<b>Ben</b>", playLink(WRONG)], ["Cy", answerLink("two-leaders", RIGHT)]];
  // The timestamps make the file look like a log, which the app would otherwise open on the Logs page.
  await drop(page, ["Timestamp,Name,Link", ...rows.map((row) => `2026-12-18 09:00:00,${row}`)].join("\n"));
  await becomes(() => results(page), ["=Ann: Solved", "<b>Ben</b>: Not solved", "Cy: Solved"]);
  assert.deepEqual([await selected(page, "NameColumn"), await selected(page, "AnswerColumn")], ["B (Name)", "C (Link)"]);
  assert.equal(await page.locator(".grade-replay a").nth(1).getAttribute("href"), `#/learn/exercises/two-leaders?answer=${WRONG}`);
  // Nothing is uploaded: the only requests are for the app's own files.
  assert.deepEqual(requests.slice(requestsBefore).filter((request) => !/\.(woff2|wasm|css|txt)$/.test(request)), []);
  const [download] = await Promise.all([page.waitForEvent("download"), act(page, "Download").click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /\nCy,yes,1,,'=Ann,/);
  await act(page, "Filter").selectOption({ label: "Not solved" });
  await becomes(() => results(page), ["<b>Ben</b>: Not solved"]);
  assert.ok(page.url().endsWith(at));
});

test("Grade: an ambiguous sheet is graded only after the teacher decides", { at: `${at}?exercise=two-leaders` }, async ({ page }) => {
  await act(page, "Pasted").fill(`Ann Lee\tDr Wu\t${playLink(WRONG)}\t${playLink(RIGHT)}`);
  await act(page, "GradePasted").click();
  await page.getByText("Which column holds the students' names?").waitFor();
  await act(page, "NameColumn").selectOption("0");
  await act(page, "RemoveColumn").click();
  await becomes(() => selected(page, "AnswerColumn").then((label) => label[0]), "D");
  assert.deepEqual([await selected(page, "ColumnExercise"), await results(page)], ["Choose…", []]);
  await act(page, "ColumnExercise").selectOption({ index: 1 });
  await becomes(() => results(page), ["Ann Lee: Solved"]);
  await act(page, "AnswerColumn").selectOption("2");
  await becomes(() => results(page), ["Ann Lee: Not solved"]);
});

test("Grade: a workbook is graded against the teacher's own exercise file", { at }, async ({ page }) => {
  await act(page, "AnswersFile").setInputFiles({ name: "scan.csv", mimeType: "text/csv", buffer: Buffer.from("%PDF-1.7") });
  await page.getByRole("alert").getByText("scan.csv: This is a PDF file").waitFor();
  await act(page, "AnswersFile").setInputFiles("crates/learn/tests/fixtures/hyperlinks.xlsx");
  await act(page, "Sheet").selectOption({ label: "Responses" });
  await act(page, "OwnExercise").click();
  await act(page, "ExerciseFile").setInputFiles("docs/examples/exercise.yaml");
  await becomes(() => results(page), ["Ann Lee: Solved", "Ben Ray: Not solved", "Zoë Fox: Solved"]);
  assert.match(await page.locator(".grade-replay a").first().getAttribute("href"), /^#\/learn\/exercises\/own\?e=.+&answer=1\./);
});

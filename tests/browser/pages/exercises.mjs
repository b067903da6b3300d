// Solving, creating and grading exercises.
import { LearnPage } from "./learn.mjs";

export class ExercisePage extends LearnPage {
  cards = this.main.locator(".learn-cards").getByRole("link");
  task = this.main.locator(".question");
  allowedActions = this.main.locator(".allowed");
  goals = this.main.locator(".goal").getByRole("listitem");
  openGoals = this.goals.and(this.page.locator('[data-state="Open"]'));
  reachedGoals = this.goals.and(this.page.locator('[data-state="Reached"]'));
  faultCount = this.score;
  showSolution = this.button("Show solution");
  backToMyRun = this.button("Back to my run");
  nextExercise = this.link("Next exercise");

  tools = this.actionBar.getByRole("button");
  /** The buttons that name a node, which they do once there is a leader. */
  targetActions = this.actionBar.getByRole("button", { name: / N\d$/ });
  crashTarget = this.actionBar.getByRole("button", { name: /^Crash N\d$/ });

  verdict = this.main.locator(".verdict-card");
  verdictTitle = this.verdict.getByRole("heading", { level: 2 });
  answerLink = this.verdict.getByRole("textbox", { name: "Answer link" });
  submittedActions = this.main.locator(".answer-actions").getByRole("listitem");
  otherVersions = this.main.locator(".other-versions").getByRole("button");
  tryExercise = this.link("Try this exercise");

  forTeachers = this.main.getByText("For teachers", { exact: true });
  seed = this.main.getByLabel(/^Seed/);
  studentLink = this.main.getByRole("textbox", { name: "Link for students" });
  gradingLink = this.link(/^(Grade the answers|Open the grading page)/);

  runLink = this.main.getByRole("textbox", { name: "Link to a run" });
  create = this.button("Create an exercise");
  titleField = this.main.getByRole("textbox", { name: "Title" });

  goalOption(name) {
    return this.main.getByRole("checkbox", { name });
  }
}

export class GradePage extends LearnPage {
  sample = this.button("Try a sample");
  answersFile = this.main.getByLabel("Choose file");
  pasteField = this.main.getByLabel("Or paste spreadsheet cells");
  gradePasted = this.button("Grade pasted text");
  sheet = this.select("Sheet");
  nameColumn = this.select("Name column");
  answerColumn = this.select("Answer column");
  exercise = this.main.getByRole("region", { name: "Columns" }).getByRole("combobox", { name: "Exercise" });
  removeColumn = this.button(/^Remove column/);
  ownExercise = this.main.getByText("Use your own exercise");
  exerciseFile = this.main.getByLabel("Choose exercise file");
  filter = this.select("Show");
  latestOnly = this.main.getByRole("checkbox", { name: "Count only each student's latest submission" });
  download = this.button("Download CSV");
  totals = this.main.locator(".grade-totals b");
  replayLinks = this.link(/^Replay the answer from/);

  select(name) {
    return this.main.getByRole("combobox", { name, exact: true });
  }

  selectedOption(select) {
    return select.locator("option:checked");
  }

  /** One "student: result" string per row. */
  results() {
    const describe = (rows) =>
      rows.map((row) => `${row.cells[0].textContent}: ${row.querySelector(".grade-outcome").textContent}`);
    return this.main.locator(".grade-table tbody tr").evaluateAll(describe);
  }
}

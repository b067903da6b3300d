// The frame that all Learn pages share, the index, and the pages that walk through a run.
import { expect } from "../support/test.mjs";
import { PlayPage } from "./play.mjs";
import { Stage } from "./stage.mjs";

export class LearnPage {
  constructor(page) {
    const shared = new PlayPage(page);
    this.page = page;
    this.navLink = shared.navLink;
    this.main = page.getByRole("main");
    this.title = this.main.getByRole("heading", { level: 1 });
    this.alert = this.main.getByRole("alert");
    this.unsavedWarning = this.alert.filter({ hasText: "isn't saved" });
    this.announcement = shared.announcements;
    this.notice = shared.notice;
    this.leavePresentation = page.getByRole("button", { name: "Leave presentation mode" });
    this.togglePresentation = async () =>
      (await this.presentation.count()) ? this.leavePresentation.click() : shared.chooseFromMenu("Presentation mode");
    this.presentation = shared.presentation;
    this.progress = this.main.locator(".study-meter");
    this.score = this.main.locator(".pager-count");
    this.feedback = this.main.locator(".feedback");
    this.startOver = this.button("Start over");

    this.simulation = page.getByRole("region", { name: "Simulation", exact: true });
    this.stage = new Stage(this.simulation);
    this.headline = this.simulation.locator(".learn-line");
    this.headlineDetails = this.headline.locator("p span");
    this.highlightedStore = page.locator('[data-look~="ledger"] .st-part-store .st-card');

    this.controls = page.getByRole("region", { name: "Playback controls" });
    /** The simulated time in milliseconds. */
    this.time = () => shared.time();
    this.actionBar = shared.actionBar;
    this.fastForward = shared.fastForward;
    this.nextChange = shared.nextChangeButton;
    this.chooseFromMore = (name) => shared.chooseFromMore(name);
    this.diagram = shared.timeline.slider;
    this.scrubber = shared.timeline.overview;
    this.tryIt = page.getByRole("button", { name: "Try it yourself" });
    this.leaveFreePlay = page.getByRole("button", { name: /^Back to the (lesson|scene)/ });

    this.steps = this.main.locator(".step-dots button");
    this.currentStep = this.steps.and(page.locator('[aria-current="step"]'));
    this.stepTitle = this.main.locator(".step-title");
    this.caption = this.main.locator(".caption");
    this.step = this.main.locator(".step");

    this.question = this.main.locator("fieldset");
    this.choices = this.question.locator("[data-act=Answer]");
    this.correctChoice = this.choices.filter({ has: page.getByText("Correct", { exact: true }) });
    this.causesToggle = this.feedback.locator("summary");
    this.causes = this.feedback.getByRole("listitem");
  }

  button(name) {
    return this.main.getByRole("button", { name, exact: true });
  }

  link(name) {
    return this.main.getByRole("link", { name, exact: true });
  }

  expectStep(number) {
    return expect(this.currentStep).toHaveText(String(number));
  }

  /** `mode` is "Held" (paused at a step), "Running" (playing toward a step) or "Free" (free play). */
  expectMode(mode) {
    return expect(this.step).toHaveAttribute("data-mode", mode);
  }

  /** The text column scrolls on its own, so it can overflow without widening the page. */
  async expectTextFits() {
    await expect.poll(() => this.main.evaluate((main) => main.scrollWidth - main.clientWidth)).toBeLessThanOrEqual(0);
  }

  /** Picks the first choice and clicks `button` in the same task, before the run can reach the result. */
  async answerAndClick(button) {
    await this.choices.first().evaluate(
      (choice, button) => {
        choice.click();
        button.click();
      },
      await button.elementHandle(),
    );
  }
}

export class LearnIndex extends LearnPage {
  continueCourse = this.link(/^(Start the course|Continue)$/);
  interviewPrep = this.link("Prepare for an interview");
  forTeachers = this.link("Plan a class");
  lessons = this.main.locator(".lesson-card");
  finishedLessons = this.lessons.locator(".finished");

  thumbnail(lesson) {
    // Later cards name the lesson as a prerequisite.
    const picture = this.lessons.filter({ hasText: lesson }).first().locator(".card-still");
    return { nodes: picture.locator("g"), leaders: picture.locator(".leads") };
  }
}

export class LessonPage extends LearnPage {
  skip = this.button(/^Skip/);
  next = this.button("Next");
  replay = this.page.getByRole("button", { name: "Replay" });
  position = this.page.getByRole("slider", { name: "Position in this step" });
  nextLesson = this.button("Next lesson");
  courseProgress = this.main.getByText(/\d+ of \d+ lessons finished/);
}

export class PracticePage extends LearnPage {
  algorithm = this.main.getByRole("combobox", { name: "Topic" });
  difficulty = this.main.getByRole("combobox", { name: "Difficulty" });
  nextQuestion = this.button("Next question");
  questionsTab = this.link("Questions");
  reviewTab = this.link(/^Review and progress/);
  deleteProgress = this.button("Delete progress");
  exportProgress = this.button("Export");
  progressFile = this.main.getByLabel(/^Import/);
  allTotals = this.main.getByRole("table").getByRole("cell");
  status = this.main.getByRole("status");

  totals(kind) {
    return this.main.getByRole("row", { name: kind }).getByRole("cell");
  }
}

export class RealSystemPage extends LearnPage {
  defaults = this.main.getByRole("group", { name: "Defaults" });
  scenarios = this.main.getByRole("group", { name: "Scenarios" }).getByRole("button");
}

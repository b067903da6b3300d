//! Grades each student's answers against the exercises that the columns are assigned to.

use super::answer::{Answer, Content};
use super::answer_columns::{answer_columns, answer_fit};
use super::assignment::{Assignment, Target};
use super::duplicates::DistinctRuns;
use super::library::{Library, Origin};
use super::name_columns::student_names;
use super::sheet::{Sheet, SheetRow};
use super::submissions::IdenticalGroup;
use super::table::{excerpt, single_line};
use crate::exercise::submission::SubmissionError;
use conclave_engine::sim::FencingMode;
use conclave_text::t;
use std::collections::BTreeMap;
use std::fmt;

/// One student's result for one exercise. `Submissions::collate` sets `same_as`, `identical` and `is_latest`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GradedAnswer {
    pub student: Student,
    /// The library index of the exercise that the answer was graded against. `None` if the answer's link was supposed
    /// to name the exercise but doesn't.
    pub exercise: Option<usize>,
    pub outcome: Outcome,
    /// The number of faults that the run uses, if there is a run.
    pub faults: Option<u32>,
    /// Why the exercise isn't solved. Empty if it is.
    pub problem: String,
    /// The first student who submitted an identical run for this exercise. That student's own answer has `None`,
    /// unless `flag_first_of_identical` has been applied.
    pub same_as: Option<Student>,
    pub identical: Option<IdenticalGroup>,
    /// Whether this is the student's latest submission for the exercise.
    pub is_latest: bool,
    /// A number that identical runs share, if there is a run.
    pub(super) run: Option<usize>,
    pub notes: Vec<Note>,
    /// The URL fragment that replays the run with its verdict.
    pub replay: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Student {
    /// The student's name, or an empty string if the sheet doesn't identify the student.
    pub name: String,
    /// The student's position in the sheet, starting at 1.
    pub position: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Solved,
    NotSolved,
    /// The cell isn't empty, but it has no run that can be graded.
    Unreadable,
    Missing,
}

/// Something that the teacher should check. It doesn't affect the outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Note {
    /// The answer link names a different exercise than the one that it was graded against. Holds the linked exercise's
    /// title.
    OtherExercise(String),
    /// The answer link contains an unknown exercise, or an altered copy of the right one.
    AlteredExercise,
    /// The graded run differs from the one that the student handed in. Holds the explanation.
    ChangedRun(String),
    /// The cell contains this many different runs.
    SeveralRuns(usize),
    /// The student's answer cell has no run, but another column in the row does. Holds that column's description.
    RunInOtherColumn(String),
    /// This is the student's nth answer to the exercise, in order of submission.
    Resubmission(usize),
    /// The student submitted another answer to the exercise later.
    Superseded,
    /// The sheet has timestamps, but they don't show that this is the student's latest answer.
    UncertainOrder,
}

impl Note {
    /// Whether the student's link disagrees with the teacher about the exercise.
    pub fn is_mismatch(&self) -> bool {
        matches!(self, Note::OtherExercise(_) | Note::AlteredExercise)
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Note::OtherExercise(title) => t!("gradebook-note-other-exercise", title),
            Note::AlteredExercise => t!("gradebook-note-altered-exercise").into(),
            Note::ChangedRun(notice) => notice.clone(),
            Note::SeveralRuns(count) => t!("gradebook-note-several-runs", count),
            Note::RunInOtherColumn(column) => t!("gradebook-note-other-column", column),
            Note::Resubmission(number) => t!("gradebook-note-resubmission", number),
            Note::Superseded => t!("gradebook-note-superseded").into(),
            Note::UncertainOrder => t!("gradebook-note-uncertain-order").into(),
        })
    }
}

impl Student {
    /// The student's name for display, or a numbered placeholder if the name is unknown.
    pub fn label(&self) -> String {
        if self.name.is_empty() { t!("gradebook-unnamed", number = self.position) } else { self.name.clone() }
    }
}

/// Grades the sheet's answers lazily, yielding the results of one student at a time. Skips answer columns that have no
/// exercise assigned.
pub fn grade_rows<'a>(
    sheet: &'a Sheet,
    library: &'a Library,
    name_columns: &[usize],
    assignments: &'a [Assignment],
) -> impl Iterator<Item = Vec<GradedAnswer>> + use<'a> {
    let mut answer_columns = answer_columns(sheet);
    answer_columns.extend(assignments.iter().map(|assignment| assignment.column));
    let mut grader = Grader { sheet, library, answer_columns, runs: BTreeMap::new(), run_count: 0 };
    let students = student_names(sheet, name_columns).into_iter().zip(1..);
    sheet.students().zip(students).map(move |(row, (name, position))| {
        let student = Student { name, position };
        let mut results = Vec::new();
        for assignment in assignments {
            let exercises = match assignment.target {
                Some(Target::Exercise(exercise)) => vec![Some(exercise)],
                Some(Target::PerLink) => linked_exercises(row.content(assignment.column), library),
                None => Vec::new(),
            };
            results.extend(exercises.into_iter().map(|it| grader.grade(&student, row, assignment.column, it)));
        }
        results
    })
}

/// The library indexes of the built-in or teacher-supplied exercises that a cell's links name, or a single `None` if
/// there are none.
fn linked_exercises(content: &Content, library: &Library) -> Vec<Option<usize>> {
    let linked = content.runs().iter().filter_map(|answer| library.find(answer.exercise.as_ref()?));
    let mut exercises: Vec<_> = linked.filter(|&it| library.entries()[it].origin != Origin::Sheet).map(Some).collect();
    exercises.sort_unstable();
    exercises.dedup();
    if exercises.is_empty() { vec![None] } else { exercises }
}

struct Grader<'a> {
    sheet: &'a Sheet,
    library: &'a Library,
    answer_columns: Vec<usize>,
    /// The verdicts so far, by exercise. Identical runs are simulated only once.
    runs: BTreeMap<usize, DistinctRuns<Verdict>>,
    run_count: usize,
}

struct Verdict {
    run: usize,
    faults: u32,
    failure: Option<String>,
}

impl Grader<'_> {
    fn grade(&mut self, student: &Student, row: &SheetRow, column: usize, exercise: Option<usize>) -> GradedAnswer {
        let failed = |outcome: Outcome, problem: String| GradedAnswer {
            student: student.clone(),
            exercise,
            outcome,
            faults: None,
            problem: single_line(&problem),
            same_as: None,
            identical: None,
            is_latest: true,
            run: None,
            notes: Vec::new(),
            replay: None,
        };
        let mut result = match (row.content(column), exercise) {
            (Content::Runs(answers), Some(exercise)) => return self.grade_runs(student, answers, exercise),
            (Content::Runs(_), None) => return failed(Outcome::Unreadable, t!("gradebook-no-linked-exercise").into()),
            (Content::Unreadable(error), _) => failed(Outcome::Unreadable, error.to_string()),
            (Content::Text, _) => failed(Outcome::Unreadable, SubmissionError::NotALink.to_string()),
            (Content::Empty, _) => failed(Outcome::Missing, SubmissionError::Empty.to_string()),
        };
        let is_misplaced = |other: &usize| {
            !self.answer_columns.contains(other) && row.content(*other).runs().iter().any(Answer::has_actions)
        };
        let misplaced = (0..row.cells.len()).find(is_misplaced);
        result.notes.extend(misplaced.map(|other| Note::RunInOtherColumn(self.sheet.describe_column(other))));
        result
    }

    /// Grades one of the runs in a student's cell (`answers`): the first that best matches the exercise at library
    /// index `exercise`.
    fn grade_runs(&mut self, student: &Student, answers: &[Answer], exercise: usize) -> GradedAnswer {
        let (library, entry) = (self.library, &self.library.entries()[exercise]);
        let rank = |answer: &Answer| (answer.has_actions(), answer_fit(answer, library, exercise));
        let answer = answers.iter().rev().max_by_key(|answer| rank(answer)).expect("at least one run");
        let mut notes = Vec::new();
        if let Some(link) = answer.exercise.as_ref().filter(|link| !library.is_link_to(link, exercise)) {
            let other = library.find(link).map(|other| library.entries()[other].title());
            let other = other.filter(|title| *title != entry.title());
            notes.push(other.map_or(Note::AlteredExercise, |title| Note::OtherExercise(excerpt(&title))));
        }
        let rivals = answers.iter().filter(|other| rank(other) == rank(answer)).count();
        notes.extend((rivals > 1).then_some(Note::SeveralRuns(rivals)));
        let run = entry.exercise.as_graded(&answer.run);
        let verdict = self.runs.entry(exercise).or_default().first_or_insert_with(&run, || {
            let grade = entry.exercise.grade(&run);
            self.run_count += 1;
            Verdict { run: self.run_count, faults: grade.faults, failure: grade.failure }
        });
        let has_failed = verdict.failure.is_some();
        notes.extend(answer.notice(has_failed).map(Note::ChangedRun));
        let fencing = [&answer.run, &run].map(|run| run.scenario.store.fencing);
        if has_failed && fencing == [FencingMode::Auto, FencingMode::On] {
            notes.push(Note::ChangedRun(t!("gradebook-note-other-fencing").into()));
        }
        GradedAnswer {
            student: student.clone(),
            exercise: Some(exercise),
            outcome: if verdict.failure.is_none() { Outcome::Solved } else { Outcome::NotSolved },
            faults: Some(verdict.faults),
            problem: single_line(verdict.failure.as_deref().unwrap_or("")),
            same_as: None,
            identical: None,
            is_latest: true,
            run: Some(verdict.run),
            notes,
            replay: Some(entry.answer_fragment(answer)),
        }
    }
}

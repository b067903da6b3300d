//! Decides which exercise each answer column is graded against.

use super::answer::Answer;
use super::answer_columns::{Fit, answer_columns, best_columns, column_fit, header_names, runs};
use super::library::{Library, Origin};
use super::sheet::Sheet;
use super::table::most_common;
use conclave_engine::sim::{Micros, SECOND};

/// Number of a column's answers to grade as a sample when detecting its exercise. The sample tells apart exercises that
/// start from the same scenario.
const TRIAL_ANSWERS: usize = 7;
/// The longest run, in simulated time, that is graded as a sample when detecting which exercise a column answers.
/// Skipping longer runs keeps the detection quick.
const MAX_TRIAL_DURATION: Micros = 120 * SECOND;

/// An answer column and the exercise that it is graded against.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assignment {
    pub column: usize,
    /// The exercise to grade the column against. `None` if it couldn't be detected and the teacher hasn't chosen one
    /// yet.
    pub target: Option<Target>,
    pub basis: Basis,
    /// The exercises that fit the column's answers, as indexes into the library.
    pub candidates: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// The exercise at this index in the library.
    Exercise(usize),
    /// Each answer is graded against the exercise that its link names, if that is built in or the teacher's own.
    PerLink,
}

/// How an answer column's exercise was determined, or why it couldn't be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Basis {
    Teacher,
    Header,
    /// The column's exercise was inferred from the exercises that its answer links name.
    Links,
    /// The column's exercise was inferred from the scenario that its runs start from and the goal that they reach.
    Runs,
    /// The teacher's exercise fits this column and another one equally well.
    Contested,
}

impl Assignment {
    /// A column that the teacher has matched with an exercise.
    pub fn chosen(column: usize, exercise: usize) -> Assignment {
        Assignment { column, target: Some(Target::Exercise(exercise)), basis: Basis::Teacher, candidates: Vec::new() }
    }

    /// Infers a column's exercise from its header, from its answer links or from its runs, in that order.
    pub fn detect(sheet: &Sheet, library: &Library, column: usize) -> Assignment {
        let exercises = || 0..library.entries().len();
        let decided = |exercise: usize, basis: Basis, candidates: Vec<usize>| Assignment {
            column,
            target: Some(Target::Exercise(exercise)),
            basis,
            candidates,
        };
        let named: Vec<usize> = exercises().filter(|&it| header_names(sheet.header(column), library, it)).collect();
        if let [exercise] = named[..] {
            return decided(exercise, Basis::Header, named);
        }
        let answers: Vec<&Answer> = runs(sheet, column).collect();
        let linked: Vec<usize> = answers.iter().filter_map(|it| library.find(it.exercise.as_ref()?)).collect();
        if 2 * linked.len() > answers.len() {
            let mut candidates = linked.clone();
            candidates.sort_unstable();
            candidates.dedup();
            return match most_common(linked.iter().copied()) {
                Some((exercise, count)) if 3 * count >= 2 * linked.len() && 2 * count > answers.len() => {
                    decided(exercise, Basis::Links, vec![exercise])
                }
                _ => Assignment { column, target: None, basis: Basis::Links, candidates },
            };
        }
        let fits = |&exercise: &usize| column_fit(sheet, column, library, exercise) >= Fit::SameScenario;
        let candidates: Vec<usize> = exercises().filter(fits).collect();
        let is_trusted = |exercise: &usize| library.entries()[*exercise].origin != Origin::Sheet;
        let is_likely = |&exercise: &usize| candidates.len() == 1 || is_often_solved(&answers, library, exercise);
        let likely: Vec<usize> = candidates.iter().copied().filter(is_likely).collect();
        match likely[..] {
            [exercise] if is_trusted(&exercise) => decided(exercise, Basis::Runs, candidates),
            _ => Assignment { column, target: None, basis: Basis::Runs, candidates },
        }
    }
}

/// Whether at least half of a small sample of the answers solve the exercise.
fn is_often_solved(answers: &[&Answer], library: &Library, exercise: usize) -> bool {
    let exercise = &library.entries()[exercise].exercise;
    let quick = answers.iter().filter(|it| it.has_actions() && exercise.end_time(&it.run) <= MAX_TRIAL_DURATION);
    let sample: Vec<_> = quick.take(TRIAL_ANSWERS).collect();
    let solved = sample.iter().filter(|answer| exercise.grade(&answer.run).failure.is_none()).count();
    solved > 0 && 2 * solved >= sample.len()
}

/// Infers the exercise of every answer column.
pub fn detect_assignments(sheet: &Sheet, library: &Library) -> Vec<Assignment> {
    answer_columns(sheet).into_iter().map(|column| Assignment::detect(sheet, library, column)).collect()
}

/// Assigns the teacher's exercise to the column that fits it best, overriding what was detected. If several columns fit
/// equally well, they are left for the teacher to decide.
pub fn assign_exercise(assignments: &mut [Assignment], sheet: &Sheet, library: &Library, exercise: usize) {
    if let [only] = assignments {
        *only = Assignment::chosen(only.column, exercise);
        return;
    }
    let (columns, fit) = best_columns(sheet, library, exercise);
    let is_decided = columns.len() == 1 && fit > Fit::Unrelated;
    for assignment in assignments.iter_mut().filter(|it| columns.contains(&it.column)) {
        if is_decided {
            *assignment = Assignment::chosen(assignment.column, exercise);
        } else if assignment.basis != Basis::Teacher {
            assignment.candidates.retain(|&other| other != exercise);
            assignment.candidates.insert(0, exercise);
            (assignment.target, assignment.basis) = (None, Basis::Contested);
        }
    }
}

//! Finds the columns whose cells open as runs, and rates how well each fits an exercise.

use super::answer::{Answer, Content, find_exercise_link};
use super::header_labels::{Label, normalize};
use super::library::{Library, Origin};
use super::sheet::Sheet;
use crate::exercise::diff_setup;

/// Number of answers that are sampled to judge how well a spreadsheet column matches an exercise.
const SAMPLE_ANSWERS: usize = 100;

/// The evidence that an answer or a column belongs to an exercise, from weakest to strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fit {
    Unrelated,
    SameAlgorithm,
    /// The answer uses the same cluster as the exercise, but a setting differs or its link names another exercise.
    SameCluster,
    /// The run starts from the exercise's scenario. Several exercises can share a scenario.
    SameScenario,
    /// The link or the column header names the exercise.
    Named,
}

/// The indexes of the columns that hold students' answers, from left to right.
///
/// If no cell holds a valid run, falls back to the columns with damaged links, then to the headers, and then to the
/// last column of a simple list. That way, the teacher still sees why each answer failed if nobody submitted a valid
/// run.
pub(super) fn answer_columns(sheet: &Sheet) -> Vec<usize> {
    let with_runs = columns_with_runs(sheet);
    if !with_runs.is_empty() {
        return with_runs;
    }
    let columns = sheet.columns();
    let is_list = columns.len() <= 2;
    let tests: [&dyn Fn(usize) -> bool; 3] = [
        &|column| sheet.students().any(|row| row.content(column).is_answer()),
        &|column| sheet.label(column) == Some(Label::Answer),
        &|column| is_list && Some(&column) == columns.last(),
    ];
    let mut found = tests.iter().map(|test| columns.iter().copied().filter(|&column| test(column)).collect());
    found.find(|found: &Vec<usize>| !found.is_empty()).unwrap_or_default()
}

fn columns_with_runs(sheet: &Sheet) -> Vec<usize> {
    let count =
        |column: usize, test: fn(&Content) -> bool| sheet.students().filter(|row| test(row.content(column))).count();
    let run_count = |column: usize| count(column, |content| !content.runs().is_empty());
    let mut columns: Vec<usize> = sheet.columns().into_iter().filter(|&column| run_count(column) > 0).collect();
    // A column in which nothing is ever done holds the link that the students started from.
    let has_actions = |column: &usize| runs(sheet, *column).any(Answer::has_actions);
    if columns.iter().any(has_actions) {
        columns.retain(has_actions);
    }
    // A few links among comments, or links that the students pasted twice, don't make another answer column.
    let Some(main) = columns.iter().copied().rev().max_by_key(|&column| run_count(column)) else { return columns };
    let repeats_main = |column: usize| {
        sheet.students().all(|row| {
            let is_in_main = |answer: &Answer| row.content(main).runs().iter().any(|other| other.run == answer.run);
            row.content(column).runs().iter().all(is_in_main)
        })
    };
    let is_stray = |column: usize| {
        let texts = count(column, |content| matches!(content, Content::Text));
        let is_rare = 2 * run_count(column) <= run_count(main);
        match sheet.label(column) {
            _ if column == main => false,
            Some(Label::Answer) => false,
            Some(Label::Comment) => repeats_main(column) || is_rare && texts > 0,
            _ => is_rare && (repeats_main(column) || texts > run_count(column)),
        }
    };
    columns.retain(|&column| !is_stray(column));
    columns
}

/// The indexes of the sheets that contain a run. If none does, the first sheet that has any rows.
pub fn sheets_with_answers(sheets: &[Sheet]) -> Vec<usize> {
    let found: Vec<usize> = (0..sheets.len()).filter(|&index| sheets[index].has_runs()).collect();
    if found.is_empty() { vec![sheets.iter().position(|sheet| sheet.student_count() > 0).unwrap_or(0)] } else { found }
}

/// The answer columns that best match the exercise at index `exercise` in `library`, and how well they match. If there
/// are several, the sheet is ambiguous.
pub fn best_columns(sheet: &Sheet, library: &Library, exercise: usize) -> (Vec<usize>, Fit) {
    let rated: Vec<(usize, Fit)> = answer_columns(sheet)
        .into_iter()
        .map(|column| (column, column_fit(sheet, column, library, exercise)))
        .collect();
    let best = rated.iter().map(|&(_, fit)| fit).max().unwrap_or(Fit::Unrelated);
    (rated.into_iter().filter(|&(_, fit)| fit == best).map(|(column, _)| column).collect(), best)
}

pub(super) fn runs(sheet: &Sheet, column: usize) -> impl Iterator<Item = &Answer> {
    sheet.students().flat_map(move |row| row.content(column).runs())
}

/// How well a column matches the library's `exercise`: `Named` if its header names it, and otherwise the fit that at
/// least half of its sampled answers reach.
pub(super) fn column_fit(sheet: &Sheet, column: usize, library: &Library, exercise: usize) -> Fit {
    let mut fits: Vec<Fit> =
        runs(sheet, column).take(SAMPLE_ANSWERS).map(|answer| answer_fit(answer, library, exercise)).collect();
    fits.sort_unstable();
    let median = fits.get(fits.len() / 2).copied().unwrap_or(Fit::Unrelated);
    if header_names(sheet.header(column), library, exercise) { Fit::Named } else { median }
}

pub(super) fn answer_fit(answer: &Answer, library: &Library, exercise: usize) -> Fit {
    let (base, scenario) = (&library.entries()[exercise].exercise.base, &answer.run.scenario);
    let fit = match diff_setup(base, scenario) {
        Ok(diff) if diff.settings.is_empty() => Fit::SameScenario,
        Ok(_) => Fit::SameCluster,
        Err(_) if base.algorithm == scenario.algorithm => Fit::SameAlgorithm,
        Err(_) => Fit::Unrelated,
    };
    match &answer.exercise {
        Some(link) if library.is_link_to(link, exercise) => Fit::Named,
        Some(_) => fit.min(Fit::SameCluster),
        None => fit,
    }
}

/// Whether a header contains an exercise's link or its whole title, or is its id.
pub(super) fn header_names(header: &str, library: &Library, exercise: usize) -> bool {
    if let Some(link) = find_exercise_link(header) {
        return library.is_link_to(&link, exercise);
    }
    let entry = &library.entries()[exercise];
    let title = normalize(&entry.exercise.title);
    // A title of one word, such as "Raft", is too likely to occur by chance.
    let has_title = title.contains(' ') && format!(" {} ", normalize(header)).contains(&format!(" {title} "));
    match &entry.origin {
        Origin::Builtin(id) => has_title || header.split([' ', ':', '(', ')']).any(|word| word == id),
        Origin::Teacher => has_title,
        Origin::Sheet => false,
    }
}

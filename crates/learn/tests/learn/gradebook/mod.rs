//! Grading a class from a form export.

mod columns;
mod exercises;
mod files;
mod results;

use conclave_learn::exercise::{parse_exercise, parse_index};
use conclave_learn::gradebook::{
    Assignment, Counting, GradedAnswer, Library, NameColumns, Outcome, Sheet, SheetReader, Submissions, best_columns,
    detect_name_columns, grade_rows, read_tables,
};
use conclave_test_support::repo;

const EXERCISE: &str = "title: Depose the leader
base: { algorithm: raft, nodes: 5, settings: { preset: wide } }
allow: { isolate: 1 }
goal: two leaders";

/// Isolates the leader at 3 s, which solves `EXERCISE`.
const RIGHT: &str = "1.CgABAgAFAQABwI23AQAHAAAAAAAAAA.bT51t";
/// Isolates the leader at 4 s.
const ALSO_RIGHT: &str = "1.CgABAgAFAQABgJL0AQAHAAAAAAAAAA._p5d4";
/// Crashes the leader, which `EXERCISE` doesn't allow.
const WRONG: &str = "1.CgABAgAFAQABwI23AQAAAAAAAAAAAA.FnNLM";
const BULLY: &str = "1.CgACAAAFAQABwI23AQAAAAAAAAAAAA.owpyC";

/// Replaces the placeholders `@right`, `@also`, `@wrong` and `@bully` with Play links.
fn with_links(table: &str) -> String {
    let links = [
        ("@right", "raft", RIGHT),
        ("@also", "raft", ALSO_RIGHT),
        ("@wrong", "raft", WRONG),
        ("@bully", "bully", BULLY),
    ];
    links.iter().fold(table.to_owned(), |table, (placeholder, algorithm, run)| {
        table.replace(placeholder, &format!("https://example.org/conclave/#/play/{algorithm}?s={run}"))
    })
}

fn read_sheets(bytes: &[u8]) -> Vec<Sheet> {
    let tables = read_tables(bytes).expect("a readable file");
    tables.into_iter().map(|table| SheetReader::new(table).finish()).collect()
}

fn sheet(table: &str) -> Sheet {
    read_sheets(with_links(table).as_bytes()).remove(0)
}

/// A library of `EXERCISE` alone, at index 0.
fn own_library() -> Library {
    let mut library = Library::default();
    library.add_text(EXERCISE).expect("a valid exercise");
    library
}

fn builtin_library() -> Library {
    let index = parse_index(&repo::read("assets/exercises/index.en.json")).expect("a valid index");
    Library::new(index.into_iter().map(|summary| {
        let text = repo::read(&format!("assets/exercises/{}.en.json", summary.id));
        (summary.id, parse_exercise(&text).expect("a valid exercise"))
    }))
}

/// Grades a sheet against `EXERCISE` with the columns that are detected, which must be unambiguous.
#[track_caller]
fn grade(sheet: &Sheet) -> Vec<GradedAnswer> {
    grade_counting(sheet, Counting::All)
}

#[track_caller]
fn grade_counting(sheet: &Sheet, counting: Counting) -> Vec<GradedAnswer> {
    let mut library = own_library();
    library.add_linked_exercises(sheet);
    let (columns, _) = best_columns(sheet, &library, 0);
    assert_eq!(columns.len(), 1, "answer columns: {columns:?}");
    let NameColumns::Chosen(names) = detect_name_columns(sheet) else { panic!("ambiguous names in {sheet:?}") };
    let answers = grade_rows(sheet, &library, &names, &[Assignment::chosen(columns[0], 0)]).flatten().collect();
    Submissions::new(sheet, &names).collate(answers, counting)
}

/// The results in the form `Ann: yes | Ben: no`.
fn verdicts(answers: &[GradedAnswer]) -> String {
    let verdict = |answer: &GradedAnswer| {
        let outcome = match answer.outcome {
            Outcome::Solved => "yes",
            Outcome::NotSolved => "no",
            Outcome::Unreadable => "unreadable",
            Outcome::Missing => "missing",
        };
        format!("{}: {outcome}", answer.student.name)
    };
    answers.iter().map(verdict).collect::<Vec<_>>().join(" | ")
}

/// Checks the verdicts of several tables, and reports all that differ.
#[track_caller]
fn assert_verdicts(cases: &[(&str, &str)]) {
    let results = cases.iter().map(|&(table, expected)| (table, expected, verdicts(&grade(&sheet(table)))));
    let wrong: Vec<_> = results.filter(|(_, expected, actual)| expected != actual).collect();
    assert!(wrong.is_empty(), "(table, expected, actual): {wrong:#?}");
}

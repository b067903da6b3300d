//! The teacher's choices on the grading page.

use conclave_learn::exercise::parse_exercise;
use conclave_learn::gradebook::{Basis, Library, SheetReader, Target, read_tables, sample_csv};
use conclave_state::grading::{GradingSetup, Source};

fn empty() -> GradingSetup {
    let files = [
        ("split-vote", include_str!("../../../../assets/exercises/split-vote.en.json")),
        ("ring-gap", include_str!("../../../../assets/exercises/ring-gap.en.json")),
    ];
    GradingSetup::new(Library::new(files.map(|(id, text)| (id.to_owned(), parse_exercise(text).unwrap()))))
}

/// Each sheet has a time, a name, and answers to exercises 0 and 1 in columns 2 and 3.
fn source(sheet_count: usize) -> Source {
    let csv = sample_csv(&empty().library(), "https://conclave.example/");
    let mut reader = SheetReader::new(read_tables(csv.as_bytes()).unwrap().remove(0));
    while reader.read_row() {}
    Source { name: "answers".into(), sheets: vec![reader.finish(); sheet_count], is_sample: false }
}

fn opened() -> GradingSetup {
    let mut setup = empty();
    setup.open(source(1));
    setup
}

#[test]
fn several_sheets_with_answers_wait_for_a_choice() {
    let mut setup = opened();
    assert!(setup.gradable().is_some());
    setup.open(source(2));
    assert!(setup.gradable().is_none());
    setup.choose_sheet(1);
    assert_eq!(setup.sheet_index(), Some(1));
    assert!(setup.gradable().is_some());
}

#[test]
fn the_teachers_exercise_applies_to_files_but_not_to_the_sample() {
    let mut setup = empty();
    setup.choose_teacher_exercise(Some(1));
    setup.open(Source { is_sample: true, ..source(1) });
    assert_eq!(setup.assignments()[1].basis, Basis::Links);
    setup.close();
    setup.open(source(1));
    assert_eq!(setup.assignments()[1].basis, Basis::Teacher);
}

#[test]
fn changing_the_column_keeps_only_an_exercise_that_the_teacher_chose() {
    let mut setup = opened();
    setup.choose_answer_column(0, 3);
    assert_eq!(setup.assignments()[0].target, Some(Target::Exercise(1)));
    setup.choose_target(0, Target::PerLink);
    setup.choose_answer_column(0, 2);
    assert_eq!((setup.assignments()[0].column, setup.assignments()[0].target), (2, Some(Target::PerLink)));
}

#[test]
fn an_added_column_is_the_last_unused_one_and_needs_an_exercise() {
    let mut setup = opened();
    setup.add_assignment();
    assert_eq!(setup.assignments()[2].column, 1);
    assert!(setup.gradable().is_none());
    setup.remove_assignment(2);
    assert!(setup.gradable().is_some());
}

#[test]
fn name_columns_have_no_gaps_or_repeats() {
    let mut setup = opened();
    setup.choose_name_column(1, Some(1));
    assert_eq!(setup.name_columns(), Some(vec![1]));
    setup.choose_name_column(1, Some(0));
    assert_eq!(setup.name_columns(), Some(vec![1, 0]));
    setup.choose_name_column(0, None);
    assert_eq!(setup.name_columns(), Some(vec![0]));
}

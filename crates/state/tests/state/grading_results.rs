//! Reading a file on the grading page, and keeping the results in step with the teacher's choices.

use conclave_learn::exercise::parse_exercise;
use conclave_learn::gradebook::{Library, Outcome, Target};
use conclave_state::grading::{Grading, GradingJob, OpenError, Progress};

const RIGHT: &str = "https://example.org/#/play/raft?s=1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAcAAAAAAAAA.nig1J";
const WRONG: &str = "https://example.org/#/play/raft?s=1.CgABAgAFAQEBAAKw6gGQTgHAjbcBAAAAAAAAAAAA.1YDmy";

fn reading(text: String) -> Grading {
    let exercise = parse_exercise(include_str!("../../../../assets/exercises/two-leaders.en.json")).unwrap();
    let mut grading = Grading::new(Library::new([("two-leaders".to_owned(), exercise)]));
    grading.change(|setup| setup.choose_teacher_exercise(Some(0)));
    grading.start_reading("class.csv", false, Ok(text.into_bytes()));
    grading
}

fn class() -> String {
    format!("Name,Link\nAnn,{RIGHT}\nBen,{WRONG}")
}

fn complete(grading: &mut Grading, job: &GradingJob) {
    for row in job.rows() {
        grading.record_row(job, row);
    }
    grading.finish(job);
}

/// Finishes reading and grading. `None` if the teacher has a choice to make.
fn outcomes(grading: &mut Grading) -> Option<Vec<Outcome>> {
    while grading.read_row() {}
    let job = grading.job()?;
    complete(grading, &job);
    Some(grading.results()?.iter().map(|answer| answer.outcome).collect())
}

#[test]
fn reading_and_grading_report_their_progress() {
    let mut grading = reading(class());
    grading.read_row();
    assert_eq!(grading.reading_progress(), Some(Progress { done: 1, total: 3 }));
    while grading.read_row() {}
    assert_eq!(grading.reading_progress(), None);
    let job = grading.job().unwrap();
    for (row, done) in job.rows().zip(1..) {
        grading.record_row(&job, row);
        assert_eq!(grading.grading_progress(), Some(Progress { done, total: 2 }));
        assert_eq!(grading.results(), None);
    }
    grading.finish(&job);
    assert_eq!(grading.grading_progress(), None);
    assert_eq!(grading.results().unwrap().len(), 2);
}

#[test]
fn an_ambiguous_sheet_is_graded_only_after_the_teacher_chooses_the_columns() {
    let mut grading = reading(format!("Ann Lee\tDr Wu\t{WRONG}\t{RIGHT}"));
    assert_eq!(outcomes(&mut grading), None);
    grading.change(|setup| setup.choose_name_column(0, Some(0)));
    grading.change(|setup| setup.remove_assignment(0));
    grading.change(|setup| setup.choose_target(0, Target::Exercise(0)));
    assert_eq!(outcomes(&mut grading).unwrap(), [Outcome::Solved]);
    grading.change(|setup| setup.choose_answer_column(0, 2));
    assert_eq!(grading.results(), None);
    assert_eq!(outcomes(&mut grading).unwrap(), [Outcome::NotSolved]);
}

#[test]
fn a_job_for_an_earlier_setup_is_ignored() {
    let mut grading = reading(class());
    while grading.read_row() {}
    let outdated = grading.job().unwrap();
    grading.change(|setup| setup.choose_name_column(0, None));
    complete(&mut grading, &outdated);
    assert_eq!(grading.results(), None);
    assert_eq!(outcomes(&mut grading).unwrap(), [Outcome::Solved, Outcome::NotSolved]);
}

#[test]
fn a_rejected_file_or_exercise_leaves_the_results() {
    let mut grading = reading(class());
    outcomes(&mut grading);
    let files = [
        ("scan.csv", Ok(b"%PDF-1.7\n%\xe2\xe3\xcf\xd3".to_vec())),
        ("empty.csv", Ok(Vec::new())),
        ("gone.csv", Err(OpenError::Unreadable)),
    ];
    for (name, bytes) in files {
        grading.start_reading(name, false, bytes);
        while grading.read_row() {}
        assert!(grading.error().starts_with(name), "{name}: {}", grading.error());
    }
    assert!(grading.use_exercise(|library| library.add_text("not an exercise")).is_err());
    assert!(grading.results().is_some());
    grading.use_exercise(|_| Ok(0)).unwrap();
    assert_eq!((grading.error(), grading.results()), ("", None));
}

#[test]
fn closing_abandons_the_file_that_is_being_read() {
    let mut grading = reading(class());
    grading.read_row();
    grading.close();
    assert_eq!(outcomes(&mut grading), None);
}

#[test]
fn a_closed_or_replaced_file_returns_with_the_teachers_choices() {
    let mut grading = reading(class());
    let expected = outcomes(&mut grading);
    grading.change(|setup| setup.choose_name_column(0, Some(1)));
    grading.close();
    grading.start_reading("other.csv", false, Ok(format!("Name,Link\nCy,{WRONG}").into_bytes()));
    outcomes(&mut grading);
    grading.reopen_previous();
    assert_eq!(grading.setup().name_columns(), Some(vec![1]));
    assert_eq!(grading.previous_name().as_deref(), Some("other.csv"));
    grading.suspend();
    assert_eq!(outcomes(&mut grading), expected);
}

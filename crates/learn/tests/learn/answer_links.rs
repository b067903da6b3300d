//! An answer link names its exercise and holds the student's run.

use crate::exercises::load_exercise;
use conclave_engine::playback::Recording;
use conclave_engine::sim::{Value, field_by_id};
use conclave_formats::RunSource;
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, LearnPage, Page};
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::exercise::{decode_answer, parse_exercise};
use conclave_learn::gradebook::{Library, SheetReader, find_exercise_link, read_tables};

#[test]
fn answer_links_round_trip_and_open_as_runs() {
    let exercise = load_exercise("two-leaders");
    let run = exercise.solution_run().expect("a solution");
    let payload = exercise.to_url_payload();
    for (page, prefix) in [
        (LearnPage::Exercise("two-leaders".into(), None), "two-leaders?answer=1.".to_owned()),
        (LearnPage::Exercise("two-leaders".into(), Some(17)), "two-leaders?seed=17&answer=1.".to_owned()),
        (LearnPage::SharedExercise(payload.clone(), None), format!("own?e={payload}&answer=1.")),
        (LearnPage::SharedExercise(payload.clone(), Some(17)), format!("own?e={payload}&seed=17&answer=1.")),
    ] {
        let link = exercise.answer_link(&page, &run);
        assert!(link.starts_with(&format!("#/learn/exercises/{prefix}")), "{link}");
        let Page::Learn { page: LearnPage::Answer { exercise: parsed, run: answer }, .. } = AppRoute::parse(&link).page
        else {
            panic!("{link} is not an answer link")
        };
        assert_eq!((*parsed, decode_answer(&answer)), (page, Ok(run.clone())));
        assert_eq!(parse_submission(&format!("Here you go: https://example.org/{link}.")), Ok(run.clone()));
        let source = RunSource::parse(&format!("https://example.org/{link}")).expect("a run");
        assert_eq!(source.end_moment(&run).expect("an end").at, exercise.end_time(&run));
        assert_eq!(source.url, format!("https://example.org/#/play/raft?s={answer}"));
    }
}

#[test]
fn a_truncated_answer_is_reported_as_damaged() {
    let exercise = load_exercise("two-leaders");
    let page = LearnPage::Exercise("two-leaders".into(), None);
    let link = exercise.answer_link(&page, &exercise.solution_run().expect("a solution"));
    let start = link.find("answer=").expect("an answer") + "answer=".len();
    for end in start..link.len() {
        for error in [decode_answer(&link[start..end]), parse_submission(&link[..end])].map(Result::err) {
            assert!(error.is_some_and(|error| error.to_string().contains("truncated")), "{}", &link[..end]);
        }
    }
}

/// The answer as a link from engine revision 10 decodes it.
fn from_earlier_release(run: Recording) -> Recording {
    let link = ShareLink { engine_revision: 10, ..ShareLink::from_recording(run, 0) };
    decode_answer(&link.encode()).expect("a valid answer")
}

#[test]
fn corrected_presets_do_not_change_the_grade_of_an_old_answer() {
    for id in ["wrong-clock", "bully-takes-over", "two-sides"] {
        let exercise = load_exercise(id);
        let solution = exercise.solution_run().expect("a solution");
        let mut answer = from_earlier_release(solution.clone());
        assert_eq!(exercise.grade(&answer), exercise.grade(&solution), "{id}");
        // The student's own changes still count.
        let heartbeat = field_by_id(answer.scenario.algorithm.fields(), "heartbeat").expect("a setting").key;
        answer.scenario.settings.push((heartbeat, Value::Duration(77_000)));
        assert!(exercise.grade(&answer).failure.is_some_and(|reason| reason.contains("isn't allowed")), "{id}");
    }
}

#[test]
fn old_link_to_an_exercise_matches_the_teachers_file() {
    let file = "{ base: { algorithm: bully }, allow: isolate, goal: two leaders }";
    let mut exercise = parse_exercise(file).expect("a valid exercise");
    exercise.base = from_earlier_release(Recording::new(exercise.base)).scenario;
    let page = LearnPage::SharedExercise(exercise.to_url_payload(), None);
    let link = exercise.answer_link(&page, &exercise.baseline_run(1));
    let table = read_tables(format!("name,answer\nAda,https://example.org/{link}\n").as_bytes()).expect("a table");
    let sheet = SheetReader::new(table.into_iter().next().expect("a table")).finish();
    let mut library = Library::default();
    let teachers = library.add_text(file).expect("a valid exercise");
    library.add_linked_exercises(&sheet);
    assert_eq!(library.find(&find_exercise_link(&link).expect("an exercise link")), Some(teachers));
}

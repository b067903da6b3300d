//! An answer link names its exercise and holds the student's run.

use crate::exercises::load_exercise;
use conclave_formats::RunSource;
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

/// A run of the etcd preset as an earlier release saved it, after opening a link from engine revision 10.
const BAKED_ETCD: &str = "{ algorithm: raft, settings: { preset: etcd, apply_changes_on_commit: false, \
    reconfig_check: none, forward_proposals: false, trailing_entries: 0, wait_for_install: false, \
    pause_for_snapshot: false, etcd_edge_cases: false, hold_proposals: false } }";
const ETCD_EXERCISE: &str =
    "{ base: { algorithm: raft, settings: { preset: etcd } }, allow: isolate, goal: two leaders, until: 20s }";

#[test]
fn settings_that_an_earlier_release_added_are_not_the_students_changes() {
    let exercise = parse_exercise(ETCD_EXERCISE).expect("a valid exercise");
    let grade = |answer: &str| exercise.grade(&parse_submission(answer).expect("a valid answer"));
    let untouched = exercise.grade(&exercise.baseline_run(1));
    assert_eq!((grade(BAKED_ETCD), untouched.faults), (untouched, 0));
    let own_changes = [
        BAKED_ETCD.replace("preset: etcd,", "preset: etcd, heartbeat: 200ms,"),
        "{ algorithm: raft, settings: { preset: etcd, forward_proposals: false } }".into(),
    ];
    for answer in own_changes {
        assert!(grade(&answer).failure.is_some_and(|reason| reason.contains("isn't allowed")), "{answer}");
    }
}

#[test]
fn old_answer_has_the_transport_that_its_exercise_spells_out() {
    let file = ETCD_EXERCISE.replace("settings:", "network: { transport: default }, settings:");
    let exercise = parse_exercise(&file).expect("a valid exercise");
    let answer = parse_submission("{ algorithm: raft, settings: { preset: etcd } }").expect("a valid answer");
    assert_eq!(exercise.grade(&answer), exercise.grade(&exercise.baseline_run(1)));
}

#[test]
fn exercise_ignores_a_retired_setting_in_its_allow_list() {
    let allowing = |allow: &str| parse_exercise(&ETCD_EXERCISE.replace("isolate", allow)).expect(allow);
    for allow in ["[isolate, etcd_edge_cases]", "{ isolate: true, etcd_edge_cases: 1 }", "'isolate, etcd_edge_cases'"] {
        assert_eq!(allowing(allow), allowing("isolate"));
    }
}

#[test]
fn old_link_to_an_exercise_matches_the_teachers_file() {
    let mut exercise = parse_exercise(ETCD_EXERCISE).expect("a valid exercise");
    exercise.base = parse_submission(BAKED_ETCD).expect("a valid run").scenario;
    let page = LearnPage::SharedExercise(exercise.to_url_payload(), None);
    let link = exercise.answer_link(&page, &exercise.baseline_run(1));
    let table = read_tables(format!("name,answer\nAda,https://example.org/{link}\n").as_bytes()).expect("a table");
    let sheet = SheetReader::new(table.into_iter().next().expect("a table")).finish();
    let mut library = Library::default();
    let teachers = library.add_text(ETCD_EXERCISE).expect("a valid exercise");
    library.add_linked_exercises(&sheet);
    assert_eq!(library.find(&find_exercise_link(&link).expect("an exercise link")), Some(teachers));
}

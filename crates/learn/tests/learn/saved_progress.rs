//! Progress saved by this and earlier releases keeps its meaning.

use conclave_learn::TrainerProgress;
use conclave_learn::course::{Course, LessonStatus};
use conclave_learn::interview::parse_index;
use conclave_learn::mock_attempt::MockPhase;
use conclave_test_support::repo;
use std::collections::BTreeMap;

fn load_course() -> Course {
    Course::parse(&repo::read("assets/lessons/index.en.json")).expect("valid index")
}

/// The progress and the separate practice score from before there was a course.
fn load_old_storage() -> (TrainerProgress, String) {
    let text = repo::read("tests/compat/fixtures/browser/local-storage.json");
    let storage: BTreeMap<String, String> = serde_json::from_str(&text).expect("JSON");
    (TrainerProgress::parse(&storage["conclave.trainer"]).expect("progress"), storage["conclave.practice"].clone())
}

#[test]
fn a_lesson_opened_in_an_earlier_release_counts_as_started() {
    let (course, (progress, _)) = (load_course(), load_old_storage());
    let current = course.current(&progress).expect("a lesson");
    assert_eq!((current.id.as_str(), current.status(&progress)), ("heartbeats", LessonStatus::Started(1)));
    assert!(progress.needs_review("interview/isr"));
}

#[test]
fn the_old_practice_score_is_counted_once() {
    let (mut progress, score) = load_old_storage();
    for (score, expected) in [(score.as_str(), (0, 1)), ("3/5", (3, 5)), ("3/5", (3, 5)), ("x/9", (3, 5)), ("", (3, 5))]
    {
        progress.absorb_legacy_score(score);
        assert_eq!(progress.practice_score(), expected, "{score}");
    }
    progress.reset_practice_score();
    assert_eq!(progress.practice_score(), (0, 0));
    assert!(progress.needs_review("practice/raft-store/store"));
}

#[test]
fn course_plan_and_mock_interview_progress_is_restored() {
    let text = repo::read("tests/compat/fixtures/browser/learn-progress.json");
    let progress = TrainerProgress::parse(&text).expect("progress");
    assert_eq!(TrainerProgress::parse(&progress.to_json()).as_ref(), Ok(&progress));

    let course = load_course();
    assert_eq!(course.finished_count(&progress), 1);
    assert_eq!(course.current(&progress).expect("a lesson").resume_url(&progress), "#/learn/heartbeats/3");

    let index = parse_index(&repo::read("assets/interview/index.en.json")).expect("valid index");
    assert_eq!(index.plan("15-minutes").expect("a plan").minutes_left(&progress), 12);
    let mock = index.mocks.iter().find(|mock| mock.id == "fail-over").expect("a mock interview");
    let attempt = progress.mock_attempt(&mock.id);
    assert_eq!(attempt.phase(mock), MockPhase::Answering(1));
    assert_eq!([attempt.is_covered(0, 0), attempt.is_covered(0, 1)], [false, true]);
}

//! Progress saved by this and earlier releases keeps its meaning.

use crate::design_attempts::point;
use conclave_learn::TrainerProgress;
use conclave_learn::course::{Course, LessonStatus, lesson_key};
use conclave_learn::interview::parse_index;
use conclave_learn::mock_attempt::{Mark, MockPhase, Screen};
use conclave_test_support::repo;
use std::collections::BTreeMap;

/// Reads a progress file that must have no damage.
pub fn reread(text: &str) -> TrainerProgress {
    let read = TrainerProgress::read(text).expect("a progress file");
    assert!(read.is_complete, "{text}");
    read.progress
}

fn load_course() -> Course {
    Course::parse(&repo::read("assets/lessons/index.en.json")).expect("valid index")
}

/// The progress and the separate practice score from before there was a course.
fn load_old_storage() -> (TrainerProgress, String) {
    let text = repo::read("tests/compat/fixtures/browser/local-storage.json");
    let storage: BTreeMap<String, String> = serde_json::from_str(&text).expect("JSON");
    (reread(&storage["conclave.trainer"]), storage["conclave.practice"].clone())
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
    let progress = reread(&text);
    assert_eq!(reread(&progress.to_json()), progress);

    let course = load_course();
    assert_eq!(course.finished_count(&progress), 1);
    assert_eq!(course.current(&progress).expect("a lesson").resume_url(&progress), "#/learn/heartbeats/3");

    let index = parse_index(&repo::read("assets/interview/index.en.json")).expect("valid index");
    assert_eq!(index.plan("15-minutes").expect("a plan").minutes_left(&progress), 12);
    let mock = index.mocks.iter().find(|mock| mock.id == "fail-over").expect("a mock interview");
    let attempt = progress.mock_attempt(&mock.id);
    assert_eq!(attempt.phase(mock.parts), MockPhase::Part(1, Screen::Choose));
    let is_covered = |index| attempt.mark(&point(&mock.id, 0, index), &progress) == Some(Mark::Covered);
    assert_eq!([is_covered(0), is_covered(1)], [false, true]);
}

/// Links and saved progress refer to a step by its lesson's ID and its number.
#[test]
fn published_steps_keep_their_numbers() {
    let (course, published) = (load_course(), repo::read("crates/learn/tests/fixtures/lesson_steps.txt"));
    let lines: Vec<_> = published.lines().filter_map(|line| line.split_once(": ")).collect();
    for (id, step_ids) in &lines {
        let card = course.lessons.iter().find(|lesson| lesson.id == *id).expect("the lesson is still in the course");
        let text = repo::read(&format!("assets/lessons/{id}.en.json"));
        let lesson: serde_json::Value = serde_json::from_str(&text).expect("JSON");
        let numbers = conclave_learn::lesson::parse_lesson(&text).expect("a lesson").walkthrough.step_numbers();
        assert_eq!(numbers.number(0), 1, "links to the start of {id} use the number 1");
        for (number, step_id) in (1..).zip(step_ids.split(' ')) {
            assert_eq!(lesson["steps"][numbers.index(number)]["id"], step_id, "#/learn/{id}/{number}");
            assert_eq!(card.numbers.index(number), numbers.index(number), "the card of {id}");
        }
    }
    assert_eq!(lines.len(), course.lessons.len(), "add the new lesson to lesson_steps.txt");
}

#[test]
fn a_learner_who_finished_the_shorter_course_continues_with_the_added_lessons() {
    let (course, mut progress) = (load_course(), TrainerProgress::default());
    let added = ["system-model", "log-replication", "membership"];
    for (now, lesson) in (0..).zip(course.lessons.iter().filter(|lesson| !added.contains(&lesson.id.as_str()))) {
        progress.record_finished(&lesson_key(&lesson.id), now);
    }
    for (now, id) in (100..).zip(added) {
        assert_eq!(course.current(&progress).expect("a lesson").id, id);
        progress.record_finished(&lesson_key(id), now);
    }
    assert_eq!(course.current(&progress), None);
}

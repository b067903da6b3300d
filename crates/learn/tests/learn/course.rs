//! The course is in a workable order, and "Continue" and the end of each lesson lead to the right place.

use conclave_learn::TrainerProgress;
use conclave_learn::course::{Course, GUIDE_KEY, LessonStatus, lesson_key};
use conclave_test_support::repo;

fn load_course() -> Course {
    Course::parse(&repo::read("assets/lessons/index.en.json")).expect("valid index")
}

fn continue_url(course: &Course, progress: &TrainerProgress) -> Option<String> {
    course.current(progress).map(|lesson| lesson.resume_url(progress))
}

#[test]
fn lessons_are_listed_unit_by_unit() {
    let course = load_course();
    let mut lesson_units: Vec<&str> = course.lessons.iter().map(|lesson| lesson.unit.as_str()).collect();
    lesson_units.dedup();
    assert_eq!(lesson_units, course.units.iter().map(|unit| unit.id.as_str()).collect::<Vec<_>>());
}

#[test]
fn a_lesson_requires_the_lessons_that_teach_its_ideas() {
    fn requires(course: &Course, id: &str, required: &str) -> bool {
        let lesson = course.lessons.iter().find(|lesson| lesson.id == id).expect(id);
        lesson.prerequisites.iter().any(|other| other == required || requires(course, other, required))
    }
    let course = load_course();
    let expected = [
        ("lease", "split-brain"),
        ("stop-in-time", "lease"),
        ("bully", "system-model"),
        ("paxos-duel", "system-model"),
        ("log-check", "log-replication"),
        ("figure-8", "log-check"),
        ("stale-read", "log-replication"),
        ("membership", "log-replication"),
        ("kafka", "log-replication"),
    ];
    for (id, required) in expected {
        assert!(requires(&course, id, required), "{id} should require {required}");
    }
}

#[test]
fn continue_resumes_the_latest_lesson_or_moves_on() {
    let (course, mut progress) = (load_course(), TrainerProgress::default());
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/what-a-leader-is-for/1"));
    progress.record_position(&lesson_key("lease"), 4, 10);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/lease/4"));
    progress.record_position(&lesson_key("heartbeats"), 2, 20);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/heartbeats/2"));
    progress.record_finished(&lesson_key("heartbeats"), 30);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/raft-election/1"));
    progress.record_finished(&lesson_key("kafka"), 40);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/what-a-leader-is-for/1"));
    assert_eq!(course.finished_count(&progress), 2);
}

#[test]
fn following_the_next_lesson_from_any_start_finishes_the_course() {
    let course = load_course();
    for start in &course.lessons {
        let mut progress = TrainerProgress::default();
        let mut next = Some(start);
        for now in 0..2 * course.lessons.len() as u64 {
            let Some(lesson) = next else { break };
            progress.record_finished(&lesson_key(&lesson.id), now);
            next = course.next_after(&lesson.id, &progress);
        }
        assert_eq!((next, course.current(&progress)), (None, None), "from {}", start.id);
    }
}

#[test]
fn a_finished_lesson_stays_finished_after_a_revisit_or_an_import() {
    let (course, key) = (load_course(), lesson_key("what-a-leader-is-for"));
    let (mut local, mut other_device) = (TrainerProgress::default(), TrainerProgress::default());
    local.record_finished(&key, 10);
    local.record_position(&key, 2, 20);
    other_device.record_position(&key, 3, 30);
    local.merge(other_device);
    assert_eq!(course.lessons[0].status(&local), LessonStatus::Finished);
}

#[test]
fn a_reader_of_the_guide_continues_after_the_first_unit_unless_they_return_to_it() {
    let (course, mut progress) = (load_course(), TrainerProgress::default());
    progress.record_position(&lesson_key("heartbeats"), 2, 10);
    progress.record_finished(GUIDE_KEY, 20);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/short-and-long/1"));
    progress.record_finished(&lesson_key("kafka"), 30);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/short-and-long/1"));
    progress.record_position(&lesson_key("heartbeats"), 3, 40);
    assert_eq!(continue_url(&course, &progress).as_deref(), Some("#/learn/heartbeats/3"));
}

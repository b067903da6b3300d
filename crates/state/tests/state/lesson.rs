//! Moving through a lesson's steps, its questions, free play and scenes.

use crate::open_run::{FRAME, assert_told, crash, paused_at, raft};
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::SECOND;
use conclave_learn::lesson::parse_lesson;
use conclave_learn::scenes::{Scene, Scenes};
use conclave_render::story::default_speed;
use conclave_render::story::reading_time;
use conclave_state::lesson::{LessonMode, LessonState};
use conclave_state::open_run::OpenRun;

const QUESTION_STEP: usize = 1;
/// The first step that has a leader.
const ELECTION_STEP: usize = 4;

fn split_vote_at(step: usize) -> (LessonState, OpenRun) {
    let file = parse_lesson(include_str!("../../../../assets/lessons/split-vote.en.json")).unwrap();
    let mut lesson = LessonState::default();
    let mut run = raft();
    lesson.start(&mut run, file.walkthrough, step).unwrap();
    (lesson, run)
}

/// Plays frames until the lesson pauses the run, which takes at most five seconds.
fn finish_motion(lesson: &mut LessonState, run: &mut OpenRun) {
    for _ in 0..=5 * SECOND / FRAME {
        run.advance(FRAME, 1, None);
        lesson.follow_playback(run);
        if !run.is_playing() {
            return;
        }
    }
    panic!("the motion doesn't end");
}

fn answer(lesson: &mut LessonState, run: &mut OpenRun) {
    let question = lesson.question(run, lesson.step()).unwrap();
    lesson.choose(run, &question, 0, false);
}

#[track_caller]
fn assert_held_at(lesson: &LessonState, run: &OpenRun, step: usize) {
    assert_eq!((lesson.mode(), lesson.step()), (LessonMode::Held, step));
    assert_eq!(run.now(), lesson.stops()[step].at);
    assert!(!run.is_playing());
}

#[test]
fn a_lesson_goes_no_further_than_its_last_step() {
    let (mut lesson, mut run) = split_vote_at(99);
    assert_held_at(&lesson, &run, lesson.last_step());
    lesson.next(&mut run, false);
    assert_held_at(&lesson, &run, lesson.last_step());
}

#[test]
fn a_step_says_what_to_watch_before_it_moves_and_has_its_caption_at_its_end() {
    let (mut lesson, mut run) = split_vote_at(ELECTION_STEP - 1);
    let start = run.now();
    lesson.next(&mut run, false);
    assert_told(&mut run, "Watch the rings drift apart");
    let watch = &lesson.stops()[ELECTION_STEP].watch;
    assert_eq!(1_000 * u64::from(lesson.lead_in_ms().unwrap()), reading_time(watch));
    assert!(lesson.is_approaching() && lesson.is_moving(&run));
    assert_eq!((run.now(), run.is_playing()), (start, false));

    lesson.play(&mut run);
    finish_motion(&mut lesson, &mut run);
    assert_held_at(&lesson, &run, ELECTION_STEP);
    assert_told(&mut run, "is now the leader");
}

#[test]
fn next_skips_a_motion_and_back_returns_to_the_previous_step() {
    let (mut lesson, mut run) = split_vote_at(2);
    lesson.next(&mut run, false);
    lesson.next(&mut run, false);
    assert_held_at(&lesson, &run, 3);
    assert_eq!(lesson.lead_in_ms(), None);
    lesson.previous(&mut run);
    assert_held_at(&lesson, &run, 2);
}

#[test]
fn reduced_motion_goes_straight_to_the_next_step() {
    let (mut lesson, mut run) = split_vote_at(2);
    lesson.next(&mut run, true);
    assert_held_at(&lesson, &run, 3);
}

#[test]
fn pausing_cancels_the_lead_in() {
    let (mut lesson, mut run) = split_vote_at(2);
    lesson.next(&mut run, false);
    lesson.toggle_motion(&mut run);
    assert!(lesson.is_approaching() && !lesson.is_moving(&run));
}

#[test]
fn replay_repeats_the_step_from_the_previous_one() {
    let (mut lesson, mut run) = split_vote_at(2);
    lesson.toggle_motion(&mut run);
    assert_eq!((lesson.mode(), run.now()), (LessonMode::Running, lesson.stops()[1].at));
    finish_motion(&mut lesson, &mut run);
    assert_held_at(&lesson, &run, 2);
}

#[test]
fn scrubbing_stays_within_the_step() {
    let (mut lesson, mut run) = split_vote_at(ELECTION_STEP);
    lesson.scrub(&mut run, 0.5);
    lesson.follow_playback(&mut run);
    assert!(lesson.is_approaching());
    assert!((lesson.progress(&run).unwrap() - 0.5).abs() < 0.01);
    assert_eq!((run.leader(), lesson.text_of_moment(&run)), (None, None));
    lesson.scrub(&mut run, 1.0);
    assert_held_at(&lesson, &run, ELECTION_STEP);
    assert!(run.leader().is_some() && lesson.text_of_moment(&run).is_some());
}

#[test]
fn an_answer_is_revealed_by_playback_and_back_asks_again() {
    let (mut lesson, mut run) = split_vote_at(QUESTION_STEP);
    answer(&mut lesson, &mut run);
    assert!(lesson.is_answer_pending() && !lesson.is_question_open(&run));
    lesson.play(&mut run);
    finish_motion(&mut lesson, &mut run);
    assert!(lesson.is_revealed());
    lesson.previous(&mut run);
    assert_held_at(&lesson, &run, QUESTION_STEP);
    assert!(lesson.is_question_open(&run));
}

#[test]
fn next_reveals_a_pending_answer_whose_causes_can_then_be_visited() {
    let (mut lesson, mut run) = split_vote_at(QUESTION_STEP);
    answer(&mut lesson, &mut run);
    lesson.next(&mut run, false);
    assert!(lesson.is_revealed());
    run.step_back();
    lesson.follow_playback(&mut run);
    assert_eq!((lesson.mode(), lesson.step()), (LessonMode::Held, QUESTION_STEP));
}

#[test]
fn changing_the_run_starts_free_play_and_leaving_it_restores_the_step() {
    let changes: [fn(&mut OpenRun); 3] = [OpenRun::play, |run| run.seek(0), |run| run.apply_action(crash(1))];
    for change in changes {
        let (mut lesson, mut run) = split_vote_at(ELECTION_STEP);
        change(&mut run);
        lesson.follow_playback(&mut run);
        lesson.follow_actions(&mut run);
        assert_eq!((lesson.mode(), lesson.directing_step()), (LessonMode::Free, None));
        assert_eq!(run.speed(), default_speed(run.setup()));
        lesson.toggle_free_play(&mut run);
        assert_held_at(&lesson, &run, ELECTION_STEP);
        assert_eq!(run.action_count(), 0);
    }
}

#[test]
fn a_paused_run_without_steps_is_an_open_question() {
    let (mut lesson, mut run) = split_vote_at(0);
    lesson.reset();
    assert!(!lesson.has_steps() && !lesson.is_question_open(&run));
    lesson.open_paused(&mut run, raft().recording().clone(), SeekTarget::At(SECOND));
    assert!(lesson.is_question_open(&run));
}

#[test]
fn an_interactive_scene_keeps_its_caption_until_the_user_acts() {
    let locked = Scene::new(raft().link(), "Look".into());
    let interactive =
        Scene { is_interactive: true, ..Scene::new(paused_at("bully", 2 * SECOND).link(), "Break it".into()) };
    let mut lesson = LessonState::default();
    let mut run = raft();
    lesson.start_scenes(&mut run, Scenes { title: String::new(), scenes: vec![locked, interactive] }, 0).unwrap();
    lesson.next(&mut run, false);
    assert_eq!((lesson.mode(), run.now()), (LessonMode::Free, 2 * SECOND));
    assert!(lesson.is_caption_current(&run));
    run.apply_action(crash(1));
    assert!(!lesson.is_caption_current(&run));
    lesson.toggle_free_play(&mut run);
    assert!(lesson.is_caption_current(&run));
    lesson.previous(&mut run);
    assert_held_at(&lesson, &run, 0);
}

#[test]
fn saved_faults_return_only_to_the_run_that_they_were_injected_into() {
    let open = |faults: &[u8]| {
        let mut source = raft();
        faults.iter().for_each(|&node| source.apply_action(crash(node)));
        let mut lesson = LessonState::default();
        let mut run = raft();
        lesson.open_directed(&mut run, source.recording().clone(), SeekTarget::At(2 * SECOND));
        (lesson, run)
    };
    let (lesson, mut run) = open(&[1]);
    assert_eq!(lesson.saved_run(&run), None);
    run.apply_action(crash(2));
    let saved = lesson.saved_run(&run).unwrap();

    let (mut same, mut resumed) = open(&[1]);
    same.resume(&mut resumed, &saved);
    assert_eq!((same.mode(), resumed.recording(), resumed.now()), (LessonMode::Free, run.recording(), run.now()));
    assert!(same.is_origin_of(&same.saved_run(&resumed).unwrap()), "a second reload");

    let (mut other, mut untouched) = open(&[3]);
    other.resume(&mut untouched, &saved);
    assert_eq!((other.mode(), other.saved_run(&untouched)), (LessonMode::Running, None));
}

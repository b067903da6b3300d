//! Far seeks and long searches go in slices, and end where they would have in one go.

use super::{FRAME, assert_told, crash, paused_at, setup};
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::{Entry, Trigger};
use conclave_engine::sim::{Fault, HOUR, MINUTE, SECOND};
use conclave_state::open_run::OpenRun;
use std::cell::Cell;
use std::sync::mpsc::{TryRecvError, channel};

/// No slice moves the player by more events than this.
const MAX_SLICE_EVENTS: u64 = 20_000;

/// A clock that advances by this much at each reading.
fn clock<const MS: u32>() -> f64 {
    thread_local!(static NOW: Cell<u32> = const { Cell::new(0) });
    NOW.set(NOW.get() + MS);
    NOW.get().into()
}

fn sliced(mut run: OpenRun) -> OpenRun {
    run.work_in_slices(clock::<4>);
    run
}

fn position(run: &OpenRun) -> (Moment, u64, String) {
    (run.player().moment(), run.sim().history().digest(), run.headline().details.clone())
}

/// Does the remaining slices, of which there must be some.
#[track_caller]
fn finish(run: &mut OpenRun) {
    assert!(run.work_progress().is_some(), "the command did all of its work at once");
    while run.work_progress().is_some() {
        let events = run.sim().event_count();
        run.continue_work();
        assert!(run.sim().event_count() < events + MAX_SLICE_EVENTS);
    }
}

#[test]
fn a_far_seek_reports_its_progress_and_keeps_the_time_until_it_arrives() {
    let mut run = sliced(paused_at("raft", SECOND));
    run.seek(5 * MINUTE);
    let first = run.work_progress();
    run.continue_work();
    assert!(first < run.work_progress());
    run.play();
    run.advance(FRAME, 1, None);
    assert_eq!(run.now(), SECOND);
    finish(&mut run);
    assert_eq!(position(&run), position(&paused_at("raft", 5 * MINUTE)));
    assert!(run.is_playing());
}

#[test]
fn a_slower_device_simulates_less_in_a_slice() {
    let [fast, slow] = [clock::<2>, clock::<10>].map(|clock| {
        let mut run = paused_at("raft", 0);
        run.work_in_slices(clock);
        run.seek(HOUR);
        run.sim().event_count()
    });
    assert!((4 * slow..6 * slow).contains(&fast), "{fast} and {slow} events");
}

#[test]
fn an_action_waits_for_the_seek() {
    let mut run = sliced(paused_at("raft", SECOND));
    run.seek(5 * MINUTE);
    run.apply_action(crash(1));
    assert_eq!(run.action_count(), 0);
    finish(&mut run);
    assert_eq!(run.recording().actions[0].at, 5 * MINUTE);
}

#[test]
fn canceling_pauses_on_the_way_and_drops_what_was_waiting() {
    let mut run = sliced(paused_at("raft", SECOND));
    run.seek(HOUR);
    run.apply_action(crash(1));
    run.play();
    run.cancel_work();
    run.continue_work();
    assert!((2 * SECOND..5 * MINUTE).contains(&run.now()));
    assert_eq!((run.work_progress(), run.is_playing(), run.action_count()), (None, false, 0));
}

#[test]
fn another_seek_replaces_the_unfinished_one() {
    let mut run = sliced(paused_at("raft", SECOND));
    run.seek(HOUR);
    run.seek(2 * SECOND);
    assert_eq!(run.work_progress(), None);
    assert_eq!(position(&run), position(&paused_at("raft", 2 * SECOND)));
}

#[test]
fn a_link_opens_at_its_position_with_the_rest_of_its_run() {
    let mut shared = paused_at("raft", 5 * MINUTE);
    shared.seek(MINUTE);
    let mut run = sliced(paused_at("zab", SECOND));
    assert_eq!(run.open_link(&shared.link(), 0, None), Ok(Vec::new()));
    finish(&mut run);
    assert_eq!((position(&run), run.latest_time()), (position(&shared), 5 * MINUTE));
    assert!(run.take_update().warnings.is_empty());
}

/// The run after a reload.
fn reloaded(run: &OpenRun) -> OpenRun {
    let mut reloaded = paused_at("zab", SECOND);
    assert!(reloaded.restore(&run.serialize("#/play"), "#/play", false));
    assert!(reloaded.take_update().warnings.is_empty());
    reloaded
}

#[test]
fn a_run_that_is_saved_during_a_seek_reopens_at_its_destination_with_its_branches() {
    let mut run = sliced(paused_at("raft", SECOND));
    run.apply_action(crash(1));
    run.seek(SECOND / 2);
    run.apply_action(crash(2));
    run.seek(5 * MINUTE);
    let saved = reloaded(&run);
    finish(&mut run);
    assert_eq!((position(&saved), saved.runs()), (position(&run), run.runs()));
    assert_eq!(saved.runs().len(), 2);
}

#[test]
fn a_link_that_is_saved_while_it_opens_keeps_its_start_and_the_rest_of_its_run() {
    let mut shared = paused_at("raft", 5 * MINUTE);
    shared.seek(MINUTE);
    let mut run = sliced(paused_at("zab", SECOND));
    run.open_link(&shared.link(), 0, Some(SeekTarget::At(2 * MINUTE))).unwrap();
    while run.work_progress().is_some() {
        let saved = reloaded(&run);
        assert_eq!((saved.now(), saved.latest_time()), (2 * MINUTE, 5 * MINUTE));
        run.continue_work();
        run.continue_work();
    }
}

#[test]
fn a_run_that_is_saved_during_a_search_reopens_where_the_search_began() {
    let mut run = sliced(paused_at("raft?n=25", 20 * SECOND));
    let before = position(&run);
    run.step_to_change(false);
    assert!(run.work_progress().is_some());
    assert_eq!(position(&reloaded(&run)), before);
}

#[test]
fn a_position_that_turns_out_to_be_too_far_gets_a_warning() {
    let mut scenario = setup("raft").scenario;
    // A long script lowers the limit on steps.
    scenario.script = vec![Entry { trigger: Trigger::At(HOUR, HOUR), action: Fault::Heal }; 2_000];
    let mut run = sliced(paused_at("raft", SECOND));
    assert_eq!(run.open_recording(Recording::new(scenario), SeekTarget::At(HOUR)), Ok(true));
    finish(&mut run);
    assert_eq!(run.take_update().warnings.len(), 1);
}

#[test]
fn previous_change_finds_the_same_moment_in_slices() {
    let mut whole = paused_at("raft?n=25", 20 * SECOND);
    whole.step_to_change_now(false);
    let mut run = sliced(paused_at("raft?n=25", 20 * SECOND));
    run.step_to_change(false);
    finish(&mut run);
    assert_eq!(position(&run), position(&whole));
    assert_told(&mut run, "is the leader");
}

#[test]
fn a_search_for_a_change_reports_it_without_moving_unless_it_is_canceled() {
    let mut whole = paused_at("raft?n=25", 20 * SECOND);
    whole.step_to_change_now(false);
    for is_canceled in [false, true] {
        let mut run = sliced(paused_at("raft?n=25", 20 * SECOND));
        let (before, (sender, found)) = (position(&run), channel());
        run.find_change(false, move |_, change| sender.send(change).unwrap());
        if is_canceled {
            run.cancel_work();
            assert_eq!(found.try_recv(), Err(TryRecvError::Disconnected));
        } else {
            finish(&mut run);
            assert_eq!(found.try_recv(), Ok(Some(whole.player().moment())));
        }
        assert_eq!(position(&run), before);
    }
}

#[test]
fn a_search_for_a_milestone_leaves_the_run_where_it_is() {
    let mut run = sliced(paused_at("raft?n=9", SECOND));
    let before = position(&run);
    run.seek_milestone(true);
    finish(&mut run);
    assert_eq!((position(&run), run.latest_time()), (before, SECOND));
    assert_told(&mut run, "No matching milestone");
}

#[test]
fn a_compared_run_follows_a_far_seek_in_slices_and_changes_course_with_it() {
    let mut run = sliced(paused_at("bully", SECOND));
    run.follow(HOUR, 0);
    assert_eq!((run.now(), run.destination_time()), (SECOND, HOUR));
    run.follow(30 * MINUTE, 0);
    finish(&mut run);
    assert_eq!(position(&run), position(&paused_at("bully", 30 * MINUTE)));
}

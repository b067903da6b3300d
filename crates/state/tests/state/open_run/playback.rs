//! Playing, the speed, and how often the page refreshes.

use super::*;
use conclave_render::story::SPEEDS;
use conclave_state::open_run::{Refresh, Update};

#[test]
fn playing_and_pausing_are_announced_once() {
    let mut run = paused_at("raft", 900 * MILLISECOND);
    run.pause();
    assert_eq!(run.take_update(), Update::default());
    run.set_nearest_speed((1, 48));
    run.toggle_playback();
    run.play();
    assert_eq!(told(&mut run), "Playing at 1/50 of real-time speed.");
    run.toggle_playback();
    assert_eq!(told(&mut run), "Paused at 900 ms.");
    run.set_playing(true);
    assert_eq!(run.take_update(), Update { sets_playing: true, ..Update::default() });
}

#[test]
fn slow_playback_loses_no_time_to_rounding() {
    let mut run = raft();
    run.set_nearest_speed((1, 1000));
    run.play();
    for _ in 0..60 {
        run.advance(16_667, 1, None);
    }
    assert_eq!(run.now(), SECOND + MILLISECOND);
}

#[test]
fn a_speed_limit_only_slows_down_and_does_not_fix_the_speed() {
    let mut run = raft();
    run.set_speed(usize::MAX);
    assert_eq!(run.fixed_speed(), Some(SPEEDS.len() - 1));
    run.use_default_speed();
    run.limit_speed(1);
    run.limit_speed(REAL_TIME);
    assert_eq!((run.speed(), run.fixed_speed()), (1, None));
}

#[test]
fn readouts_refresh_every_tenth_of_a_second_and_panels_every_fifth_time() {
    use Refresh::{All, AnimationOnly, Readouts};
    let mut run = raft();
    run.play();
    let refreshes = [10, 10, 11, 11, 14, 15, 15].map(|tenth| {
        run.advance(FRAME, tenth, None);
        run.take_update().refresh
    });
    assert_eq!(refreshes, [All, AnimationOnly, Readouts, AnimationOnly, Readouts, All, AnimationOnly]);
    run.pause();
    assert_eq!(run.take_update().refresh, All);
}

#[test]
fn a_new_leader_is_in_the_headline_in_the_same_frame() {
    let mut run = OpenRun::new(setup("raft"), true);
    let first = run.headline().clone();
    while run.leader().is_none() {
        run.take_update();
        run.advance(FRAME, 1, None);
    }
    assert_eq!(run.take_update().refresh, Refresh::All);
    assert_ne!(*run.headline(), first);
}

#[test]
fn the_other_side_of_a_comparison_follows_in_both_directions() {
    let mut run = raft();
    run.sync_to(SECOND, 0);
    assert_eq!(run.take_update(), Update::default());
    for to in [2 * SECOND, SECOND / 2] {
        run.sync_to(to, 0);
        assert_eq!((run.now(), run.take_update().refresh), (to, Refresh::All));
    }
}

#[test]
fn a_leader_is_announced_once_per_run() {
    let mut run = OpenRun::new(setup("raft"), true);
    play_until(&mut run, None, SECOND);
    assert_eq!(told(&mut run).matches("N1 won term 1.").count(), 1);
    run.seek(0);
    play_until(&mut run, None, SECOND);
    assert_eq!(told(&mut run), "");
    run.reset();
    run.seek(SECOND);
    assert_told(&mut run, "N1 won term 1.");
}

#[test]
fn only_the_automatic_speed_slows_an_election() {
    for is_fixed in [false, true] {
        let mut run = raft();
        let mut pacer = run.election_pacer(false, true);
        if is_fixed {
            run.set_speed(run.speed());
        }
        run.apply_action(crash(1));
        assert_eq!(play_until(&mut run, Some(&mut pacer), 3 * SECOND), !is_fixed);
        assert!(run.leader().is_some() && !run.is_slowed());
    }
}

#[test]
fn the_first_election_is_slowed_only_on_request() {
    for includes_first in [false, true] {
        let mut run = OpenRun::new(setup("raft"), true);
        let mut pacer = run.election_pacer(includes_first, false);
        assert_eq!(play_until(&mut run, Some(&mut pacer), SECOND / 2), includes_first);
    }
}

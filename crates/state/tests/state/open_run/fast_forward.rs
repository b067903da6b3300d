//! Skipping the idle time after a fault.

use super::*;
use conclave_state::open_run::IdleSkipper;

const START: Micros = 30 * SECOND;

/// A playing run whose leader has crashed, at a speed at which its lease takes long to expire.
fn waiting_for_lease() -> OpenRun {
    let mut run = paused_at("lease", START);
    run.set_nearest_speed((1, 20));
    run.play();
    run.apply_action(Fault::Crash(Target::Leader));
    run
}

fn play_frames(skipper: &mut IdleSkipper, run: &mut OpenRun, count: usize) {
    for _ in 0..count {
        skipper.look_ahead(&mut [run]);
        run.advance(FRAME, 1, None);
        skipper.stop_if_due(run);
    }
}

#[test]
fn the_wait_is_skipped_but_the_fault_and_the_takeover_are_not() {
    let (mut skipper, mut run) = (IdleSkipper::default(), waiting_for_lease());
    let mut factors = Vec::new();
    while run.leader().is_none() {
        assert!(factors.len() < 500, "the takeover takes at most ten seconds of real time");
        play_frames(&mut skipper, &mut run, 1);
        factors.push(run.fast_forward());
    }
    assert_eq!(factors.iter().position(|&factor| factor > 1), Some(50));
    assert!(factors.ends_with(&[1; 10]));
}

#[test]
fn pausing_rewinding_or_choosing_a_speed_ends_a_fast_forward() {
    let interruptions: [fn(&mut OpenRun); 3] = [OpenRun::pause, |run| run.seek(START), |run| run.set_speed(0)];
    for interrupt in interruptions {
        let (mut skipper, mut run) = (IdleSkipper::default(), waiting_for_lease());
        play_frames(&mut skipper, &mut run, 55);
        assert!(run.fast_forward() > 1);
        interrupt(&mut run);
        skipper.stop_if_due(&mut run);
        assert_eq!(run.fast_forward(), 1);
    }
}

#[test]
fn a_speed_chosen_during_the_run_is_not_fast_forwarded() {
    let (mut skipper, mut run) = (IdleSkipper::default(), waiting_for_lease());
    skipper.look_ahead(&mut [&mut run]);
    run.set_nearest_speed((1, 10));
    play_frames(&mut skipper, &mut run, 100);
    assert_eq!(run.now(), START + 10 * FRAME);
}

#[test]
fn a_comparison_does_not_skip_the_other_sides_election() {
    let (mut skipper, mut left, mut right) = (IdleSkipper::default(), waiting_for_lease(), paused_at("raft", START));
    right.apply_action(crash(1));
    while right.leader().is_none() {
        skipper.look_ahead(&mut [&mut left, &mut right]);
        left.advance(FRAME, 1, None);
        right.sync_to(left.now(), 1);
        skipper.stop_if_due(&mut left);
    }
    assert_eq!(left.fast_forward(), 1);
}

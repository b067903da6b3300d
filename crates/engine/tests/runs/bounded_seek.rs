//! Seeking to a `SeekTarget` gives the same state as playing up to it, and stops if the target is too far away.

use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Recording, SeekTarget, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{END_OF_TIME, Fault, MILLISECOND, SECOND, Target};

fn recording() -> Recording {
    let mut recording = Recording::new(Scenario::new(Algorithm::by_id("raft").unwrap()));
    let action = |at, fault| UserAction { at, after_steps: 0, fault };
    recording.actions =
        vec![action(2 * SECOND, Fault::Crash(Target::Leader)), action(4 * SECOND, Fault::Pause(Target::Leader))];
    recording
}

fn player_at(target: SeekTarget) -> Player {
    let mut player = Player::new(recording()).unwrap();
    assert!(player.seek_bounded(target));
    player
}

#[test]
fn seeking_to_a_time_applies_all_earlier_actions() {
    let player = player_at(SeekTarget::At(3 * SECOND));
    let mut played = Player::new(recording()).unwrap();
    played.seek(3 * SECOND);
    assert_eq!(player.now(), 3 * SECOND);
    assert_eq!(player.sim().history().digest(), played.sim().history().digest());
    assert_eq!(player.sim().history().actions.len(), 1);
}

#[test]
fn every_step_can_be_a_seek_target() {
    let mut stepper = Player::new(recording()).unwrap();
    stepper.seek(1_990 * MILLISECOND);
    let mut seeker = Player::new(recording()).unwrap();
    for _ in 0..60 {
        stepper.step();
        // Seeking forward and seeking backward must reach the same moment.
        for from in [SECOND, 5 * SECOND] {
            seeker.seek(from);
            assert!(seeker.seek_bounded(SeekTarget::Moment(stepper.moment())));
            assert_eq!(seeker.moment(), stepper.moment());
            assert_eq!(seeker.sim().history().digest(), stepper.sim().history().digest());
            assert_eq!(seeker.sim().history().actions, stepper.sim().history().actions);
        }
    }
}

#[test]
fn can_seek_to_an_event_or_to_the_end() {
    let event = player_at(SeekTarget::Event(73));
    let last = event.sim().history().event(73).copied().unwrap();
    assert_eq!(event.now(), last.at);
    let end = player_at(SeekTarget::End);
    assert_eq!(end.now(), 4_400 * MILLISECOND);
}

#[test]
fn seeking_to_a_moment_with_a_stale_step_count_skips_no_events() {
    // Simulates a moment recorded by an engine version that had taken fewer steps by this time.
    let mut player = Player::new(recording()).unwrap();
    assert!(player.seek_bounded(SeekTarget::Moment(Moment { at: 3 * SECOND, steps: 20 })));
    let mut other = Player::new(recording()).unwrap();
    for player in [&mut player, &mut other] {
        player.seek(5 * SECOND);
    }
    assert_eq!(player.sim().history().digest(), other.sim().history().digest());
}

mod long {
    use super::*;

    #[test]
    fn seek_fails_if_the_target_is_too_far_away() {
        for target in [SeekTarget::At(END_OF_TIME), SeekTarget::Moment(Moment { at: u64::MAX, steps: u64::MAX })] {
            let mut player = Player::new(recording()).unwrap();
            assert!(!player.seek_bounded(target));
            assert!(player.now() > SECOND);
        }
    }
}

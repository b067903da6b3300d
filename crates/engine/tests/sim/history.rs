//! The event history, determinism, and settings that change during a run.

use crate::*;
use conclave_test_support::scenario_run::role_states;

#[test]
fn setting_changes_apply_immediately_and_invalid_values_are_rejected() {
    let mut world = idle_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(100));
    inject(&mut world, Fault::ChangeSetting(SettingScope::Network, 0, Value::Range(ms(33), ms(33))));
    world.run_until(ms(300));
    let (at, message) = *sent(&world, 1, 2).iter().find(|&&(at, _)| at > ms(100)).unwrap();
    assert!(delivered(&world, 1, 2).contains(&(at + ms(33), message)));
    inject(&mut world, Fault::ChangeSetting(SettingScope::Node(n(1)), HEARTBEAT, Value::Duration(ms(7))));
    assert_eq!(world.setting(n(1), HEARTBEAT), Value::Duration(ms(7)));
    assert_eq!(world.setting(n(2), HEARTBEAT), Value::Duration(ms(75)));
    inject(&mut world, Fault::ChangeSetting(SettingScope::Protocol, CONNECTED, Value::Bool(true)));
    assert_eq!(world.setting(n(3), CONNECTED), Value::Bool(true));
    for (scope, key, value) in [
        (SettingScope::Network, 0, Value::Range(0, 0)),
        (SettingScope::Network, 99, Value::Bool(true)),
        (SettingScope::Protocol, HEARTBEAT, Value::Bool(true)),
        (SettingScope::Pauses, 1, Value::Range(5, 4)),
    ] {
        world.inject(Initiator::User, &Fault::ChangeSetting(scope, key, value));
        assert_eq!(last_rejection(&world), Some(Reason("bad_value")));
    }
    world.inject(Initiator::User, &Fault::Crash(Target::Process(n(9))));
    assert_eq!(last_rejection(&world), Some(Reason("nobody_fits")));
}

#[test]
fn every_delivery_is_caused_by_its_send_event() {
    let mut world = noisy_world(3);
    world.run_until(5 * SECOND);
    let mut checked = 0;
    for event in events(&world) {
        if let EventKind::Delivered { message } = event.kind {
            let cause = world.history().event(event.cause.unwrap()).unwrap();
            assert!(matches!(cause.kind, EventKind::Sent { message: same, loss: None, .. } if same == message));
            checked += 1;
        }
    }
    assert!(checked > 200);
}

#[test]
fn every_sent_message_is_delivered_lost_or_in_flight() {
    let mut world = noisy_world(4);
    inject(&mut world, Fault::ChangeSetting(SettingScope::Network, 4, Value::Probability(0)));
    let mut checked = 0;
    for second in 1..=30 {
        world.run_until(second * SECOND);
        for kind in 0..2 {
            let in_flight =
                world.sim().undelivered_messages().filter(|flight| flight.message.kind == kind).count() as u64;
            let counts = world.sim().message_counts(kind);
            assert_eq!(counts.sent, counts.delivered + counts.lost + in_flight, "{counts:?}");
            checked += counts.sent;
        }
    }
    assert!(checked > 10_000);
}

#[test]
fn restarted_world_matches_a_new_world() {
    let mut restarted = noisy_world(8);
    restarted.run_until(3 * SECOND);
    restarted.restart(9);
    let mut fresh = noisy_world(9);
    restarted.run_until(3 * SECOND);
    fresh.run_until(3 * SECOND);
    assert_eq!(restarted.history().digest(), fresh.history().digest());
    assert!(restarted.history().events().eq(fresh.history().events()));
}

#[test]
fn history_and_invariant_checks_do_not_affect_the_run() {
    let mut recorded = noisy_world(5);
    let mut unrecorded = noisy_world(5);
    unrecorded.enable_history(0);
    unrecorded.set_invariant_checks(false);
    unrecorded.restart(5);
    recorded.run_until(20 * SECOND);
    unrecorded.run_until(20 * SECOND);
    assert_eq!(recorded.event_count(), unrecorded.event_count());
    assert_eq!(role_states(&recorded), role_states(&unrecorded));
    assert_eq!(recorded.sim().facts().tenures(), unrecorded.sim().facts().tenures());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn step_sizes_do_not_affect_the_run(seed in 0u64..1_000, slices in prop::collection::vec(1u64..700_000, 1..20)) {
        let mut whole = noisy_world(seed);
        whole.run_until(3 * SECOND);
        let mut sliced = noisy_world(seed);
        for slice in slices {
            sliced.run_until((sliced.now() + slice).min(3 * SECOND));
            if sliced.next_event_at().is_some_and(|at| at <= 3 * SECOND) {
                sliced.step();
            }
        }
        sliced.run_until(3 * SECOND);
        prop_assert_eq!(whole.history().digest(), sliced.history().digest());
        let leaderless_time = |sim: &dyn Simulation| sim.facts().time_without_running_leader();
        prop_assert_eq!(leaderless_time(&whole), leaderless_time(&sliced));
    }

    #[test]
    fn checkpoint_continues_like_the_original(seed in 0u64..1_000, at in 0u64..2_000_000) {
        let mut world = noisy_world(seed);
        world.run_until(at);
        let mut copy = world.checkpoint();
        world.run_until(3 * SECOND);
        copy.run_until(3 * SECOND);
        prop_assert_eq!(world.event_count(), copy.event_count());
        prop_assert_eq!(role_states(&world), role_states(copy.as_ref()));
    }
}

//! Crashes, slow disks, process pauses and clock drift.

use crate::*;

#[test]
fn message_is_held_until_its_disk_write_completes() {
    let mut world = idle_world(2, |config| config.network.disk_latency = (ms(50), ms(50)));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(49));
    assert!(sent(&world, 1, 2).is_empty());
    assert_eq!(role(&world, 1), Role::Candidate, "a node's own claim counts only once it is durable");
    world.run_until(ms(50));
    assert_eq!(sent(&world, 1, 2)[0].0, ms(50));
    assert_eq!((role(&world, 1), world.disk(n(1)).term), (Role::Leader, 1));
}

#[test]
fn slow_disk_affects_only_its_own_node() {
    let slow = DiskConfig { latency: Some((ms(50), ms(50))), ..DiskConfig::default() };
    let mut world = idle_world(2, |config| config.disk_configs.push((n(1), slow)));
    let claim_delay = |world: &mut World<Toy>, number| {
        let start = world.now();
        inject(world, Fault::TimeoutNow(target(number)));
        world.run_until(start + ms(200));
        sent(world, number, 3 - number).into_iter().find(|&(at, _)| at >= start).map(|(at, _)| at - start)
    };
    assert_eq!(claim_delay(&mut world, 1), Some(ms(50)));
    // A fault can make every write stall, and can restore a normal disk.
    let stalls = DiskConfig { stall_probability: 1_000_000, stall_latency: Some((ms(70), ms(70))), ..slow };
    inject(&mut world, Fault::SlowDisk(target(2), stalls));
    assert_eq!(claim_delay(&mut world, 2), Some(ms(70)));
    inject(&mut world, Fault::SlowDisk(target(1), DiskConfig::default()));
    assert_eq!(claim_delay(&mut world, 1), Some(0));
    // Restarting the world restores the initial disk configuration.
    world.restart(1);
    assert_eq!(claim_delay(&mut world, 1), Some(ms(50)));
    world.inject(Initiator::User, &Fault::SlowDisk(Target::Process(ProcessId::Store), stalls));
    assert_eq!(last_rejection(&world), Some(Reason("not_a_process")));
}

#[test]
fn crash_during_a_write_loses_the_write_and_dependent_messages() {
    let mut world = idle_world(2, |config| config.network.disk_latency = (ms(50), ms(50)));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(20));
    inject(&mut world, Fault::Crash(target(1)));
    inject(&mut world, Fault::Restart(target(1)));
    world.run_until(SECOND);
    assert_eq!((world.disk(n(1)).term, world.disk(n(1)).writes), (0, 0));
    assert!(sent(&world, 1, 2).is_empty());
    assert!(events(&world).any(|event| event.process == n(1) && event.kind == EventKind::Started { incarnation: 2 }));
}

#[test]
fn crash_keeps_the_disk_but_wipe_erases_it() {
    let mut world = idle_world(3, |_| ());
    // Wiping an empty disk loses nothing, so the invariant still applies.
    inject(&mut world, Fault::Wipe(target(1)));
    inject(&mut world, Fault::Restart(target(1)));
    assert!(matches!(world.invariants()[0].verdict, Verdict::Holds));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(5));
    inject(&mut world, Fault::Crash(target(1)));
    assert_eq!(world.disk(n(1)).term, 1);
    assert!(world.process(n(1)).is_none());
    inject(&mut world, Fault::Restart(target(1)));
    assert_eq!(world.process(n(1)).unwrap().term, 1);
    assert!(matches!(world.invariants()[0].verdict, Verdict::Holds));
    inject(&mut world, Fault::Wipe(target(1)));
    assert_eq!(world.disk(n(1)).term, 0);
    assert!(matches!(world.invariants()[0].verdict, Verdict::Voided { process, .. } if process == n(1)));
    world.inject(Initiator::User, &Fault::Crash(target(1)));
    assert_eq!(last_rejection(&world), Some(Reason("already_down")));
}

#[test]
fn in_flight_messages_survive_a_sender_crash_but_not_a_receiver_crash() {
    let mut world = idle_world(3, |_| ());
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(ms(5));
    inject(&mut world, Fault::Crash(target(1)));
    inject(&mut world, Fault::Crash(target(3)));
    world.run_until(ms(50));
    assert_eq!(delivered(&world, 1, 2).len(), 2);
    assert_eq!((delivered(&world, 1, 3).len(), loss_count(&world, LossReason::ReceiverDown)), (0, 2));
}

#[test]
fn resume_order_determines_whether_a_paused_follower_times_out() {
    let role_after = |order| {
        let mut world = idle_world(2, |config| {
            config.setting_overrides =
                vec![(n(2), ToySettings { election_timeout: (ms(200), ms(200)), ..ToySettings::default() })];
        });
        inject(&mut world, Fault::TimeoutNow(target(1)));
        world.run_until(ms(100));
        inject(&mut world, Fault::Pause(target(2)));
        world.run_until(SECOND);
        assert!(delivered(&world, 1, 2).len() < 5, "messages queue up during the pause");
        assert!(world.sim().node(n(2)).queued_messages() > 8);
        inject(&mut world, Fault::Resume(target(2), order));
        world.run_until(SECOND + ms(1));
        assert_eq!(world.sim().node(n(2)).queued_messages(), 0);
        role(&world, 2)
    };
    assert_eq!(role_after(ResumeOrder::InboxFirst), Role::Follower);
    assert_eq!(role_after(ResumeOrder::TimersFirst), Role::Leader);
}

#[test]
fn paused_process_sees_its_completed_write_on_resume() {
    let mut world = idle_world(2, |config| config.network.disk_latency = (ms(20), ms(20)));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    inject(&mut world, Fault::Pause(target(1)));
    world.run_until(ms(100));
    assert_eq!((world.disk(n(1)).term, role(&world, 1)), (1, Role::Candidate));
    assert!(sent(&world, 1, 2).is_empty());
    inject(&mut world, Fault::Resume(target(1), ResumeOrder::InboxFirst));
    assert_eq!((role(&world, 1), sent(&world, 1, 2)[0].0), (Role::Leader, ms(100)));
}

#[test]
fn random_pauses_have_the_configured_rate_and_length() {
    let mut world = idle_world(5, |config| {
        config.pauses.interval = ms(1_000);
        config.pauses.duration = (ms(50), ms(100));
    });
    world.run_until(400 * SECOND);
    let mut paused_at = [0; 5];
    let (mut pauses, mut total) = (0, 0);
    for event in events(&world) {
        let slot = usize::from(event.process.number()) - 1;
        match event.kind {
            EventKind::Paused { random: true } => paused_at[slot] = event.at,
            EventKind::Resumed { .. } => {
                let length = event.at - paused_at[slot];
                assert!((ms(50)..=ms(100)).contains(&length));
                pauses += 1;
                total += length;
            }
            _ => {}
        }
    }
    // Five nodes, each pausing for 75 ms after a gap of one second, on average.
    assert!((1_750..1_970).contains(&pauses), "{pauses}");
    assert!((ms(73)..ms(77)).contains(&(total / pauses)));
    inject(&mut world, Fault::ChangeSetting(SettingScope::Pauses, 0, Value::Duration(0)));
    let event_count = world.event_count();
    world.run_until(420 * SECOND);
    let is_pause = |event: &Event| matches!(event.kind, EventKind::Paused { .. });
    assert!(!events(&world).filter(|event| event.id >= event_count).any(is_pause));
    assert!(world.sim().nodes().all(|node| node.is_up()));
}

#[test]
fn random_pause_ends_even_if_pause_settings_change() {
    let mut world = idle_world(2, |config| {
        config.pauses.interval = ms(500);
        config.pauses.duration = (SECOND, SECOND);
    });
    world.run_until(10 * SECOND);
    while !world.sim().node(n(1)).is_paused() {
        world.step();
    }
    inject(&mut world, Fault::ChangeSetting(SettingScope::Pauses, 0, Value::Duration(ms(1))));
    inject(&mut world, Fault::ChangeSetting(SettingScope::Pauses, 0, Value::Duration(0)));
    let until = world.now() + 2 * SECOND;
    world.run_until(until);
    assert!(world.sim().nodes().all(|node| node.is_up()));
}

#[test]
fn fast_clock_times_out_early_and_slow_clock_late() {
    let claimed_at = |rate| {
        let mut world = idle_world(1, |config| config.settings.election_timeout = (ms(200), ms(200)));
        inject(&mut world, Fault::Drift(target(1), rate));
        // The running timer was set before the drift began, so restart the node to set a new one.
        inject(&mut world, Fault::Crash(target(1)));
        inject(&mut world, Fault::Restart(target(1)));
        world.run_until(SECOND);
        world.sim().facts().tenures()[0].from
    };
    assert_eq!(claimed_at(0), ms(200));
    assert_eq!(claimed_at(1_000_000), ms(100));
    assert_eq!(claimed_at(-500_000), ms(400));
    let mut world = idle_world(2, |_| ());
    inject(&mut world, Fault::Drift(target(2), 200_000));
    inject(&mut world, Fault::TimeoutNow(target(1)));
    world.run_until(SECOND);
    let (at, _) = *delivered(&world, 1, 2).last().unwrap();
    assert_eq!(world.process(n(2)).unwrap().heartbeats.last().unwrap().2, at * 12 / 10);
}

//! Failure scenarios for the ZooKeeper recipe: queue order, watches, expired sessions and lost replies.

use conclave_engine::protocols::zookeeper::RecipeSettings;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, MessageSelector, ProcessId, ResumeOrder, Simulation, Target};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::recipe_cluster::Contenders;

fn s(number: u8) -> ProcessId {
    ProcessId::Server(number)
}

/// A cluster whose contenders have joined the queue in node order.
fn queued(nodes: u8, settings: RecipeSettings) -> Contenders {
    let mut contenders = Contenders::with_config(nodes, settings, |config| config.down.extend((2..=nodes).map(n)));
    contenders.wait_for_leader();
    for other in 2..=nodes {
        contenders.restart(n(other));
        contenders
            .step_until("the contender waits", |contenders| contenders.role_state(n(other)).label_id == "waiting");
    }
    contenders.run_for(ms(500));
    contenders
}

fn title(contenders: &Contenders, node: u8) -> &'static str {
    contenders.role_state(n(node)).label_id
}

fn ensemble_leader(contenders: &Contenders) -> ProcessId {
    let leads = |server: &ProcessId| contenders.role_state(*server).label_id == "server_leading";
    (1..=3).map(s).find(leads).expect("an ensemble leader")
}

// K-1, K-2: the first contender in the queue leads.

#[test]
fn first_in_queue_leads() {
    let contenders = queued(4, RecipeSettings::zookeeper());
    assert_eq!(contenders.leaders(), [n(1)]);
    assert!((2..=4).all(|other| title(&contenders, other) == "waiting"));
    contenders.assert_no_violations();
}

/// Counts the watch events and child listings that a leader crash causes among 20 contenders.
fn wakeups_after_leader_crash(settings: RecipeSettings) -> (u64, u64) {
    let mut contenders = queued(20, settings);
    let (events, lists) = (contenders.sent_count("event"), contenders.sent_count("get_children"));
    contenders.crash(n(1));
    contenders.step_until("N2 leads", |contenders| contenders.leaders() == [n(2)]);
    contenders.run_for(ms(500)).assert_no_violations();
    (contenders.sent_count("event") - events, contenders.sent_count("get_children") - lists)
}

#[test]
fn watching_predecessor_wakes_one_waiter() {
    assert_eq!(wakeups_after_leader_crash(RecipeSettings::zookeeper()), (1, 1));
}

#[test]
fn watching_one_znode_wakes_all_waiters() {
    assert_eq!(wakeups_after_leader_crash(RecipeSettings { herd: true, ..RecipeSettings::zookeeper() }), (19, 19));
}

// K-4: the predecessor was not the leader.

#[test]
fn waiter_crash_does_not_change_leader() {
    let mut contenders = queued(3, RecipeSettings::zookeeper());
    contenders.crash(n(2));
    contenders.step_until("the watch fires", |contenders| contenders.note_count("watch_fired") == 1);
    contenders.run_for(ms(1_000));
    assert_eq!(contenders.leaders(), [n(1)]);
    assert_eq!(title(&contenders, 3), "waiting");
    assert_eq!(contenders.world.inspect(n(3)).waits_for, [n(1)]);
    contenders.assert_no_violations();
}

#[test]
fn paused_leader_stays_stale_until_it_learns_of_session_expiry() {
    let settings = RecipeSettings { lead_until_lost: true, ..RecipeSettings::zookeeper() };
    let mut contenders = queued(3, settings);
    let token = contenders.role_state(n(1)).token;
    contenders.pause(n(1)).run_for(ms(8_000));
    assert_eq!(contenders.leaders(), [n(1), n(2)], "N1 is a stale leader");
    assert!(contenders.role_state(n(2)).token > token, "tokens must increase");
    contenders.resume(n(1), ResumeOrder::InboxFirst);
    assert_eq!(contenders.role(n(1)), Role::Leader, "N1 has not learned of the expiry yet");
    contenders.step_until("N1 steps down", |contenders| contenders.role(n(1)) == Role::Follower);
    contenders.run_for(ms(2_000));
    assert_eq!(contenders.leaders(), [n(2)]);
    assert_eq!(title(&contenders, 1), "waiting");
    contenders.assert_no_violations();
}

/// The server that a contender is connected to.
fn server_of(contenders: &Contenders, node: u8) -> ProcessId {
    contenders.process(n(node)).client().expect("a client").server()
}

#[test]
fn session_expires_within_one_tick_after_timeout() {
    let mut waits = Vec::new();
    for offset_ms in (0..2_600).step_by(130) {
        let mut contenders =
            Contenders::with_config(3, RecipeSettings::zookeeper(), |config| config.down.extend([n(1), n(2), n(3)]));
        contenders.run_for(ms(2_000));
        // Start the contender that connects to the ensemble leader, so its pings need no forwarding.
        let leading = ensemble_leader(&contenders);
        contenders.restart(n(leading.number()));
        contenders.wait_for_leader();
        contenders.run_for(ms(offset_ms));
        let pings = contenders.sent_count("ping");
        contenders.step_until("a ping", |contenders| contenders.sent_count("ping") > pings);
        let last_contact = contenders.now() + ms(10);
        contenders.run_for(ms(11)).crash(n(leading.number()));
        contenders.step_until("the session expires", |contenders| contenders.note_count("session_expired") > 0);
        let expired_after = contenders.now() - last_contact;
        assert!(expired_after > ms(4_000) && expired_after <= ms(6_000 + 20), "{expired_after} us after the last ping");
        waits.push(expired_after);
    }
    let threshold = waits.iter().min().map(|shortest| shortest + ms(500));
    assert!(waits.iter().max() > threshold.as_ref(), "the delay depends on the tick phase");
}

#[test]
fn sessions_survive_ensemble_leader_change() {
    let mut contenders = queued(3, RecipeSettings::zookeeper());
    let leading = ensemble_leader(&contenders);
    contenders.crash(leading).run_for(ms(3_000));
    assert_ne!(ensemble_leader(&contenders), leading);
    assert_eq!(contenders.leaders(), [n(1)], "the application keeps its leader");
    assert!(contenders.note_count("disconnected") > 0);
    assert_eq!(contenders.note_count("session_expired"), 0);
    contenders.assert_no_violations();
}

#[test]
fn ensemble_leader_change_restarts_session_timers() {
    let mut contenders = queued(2, RecipeSettings::zookeeper());
    contenders.crash(n(1)).run_for(ms(2_000));
    let leading = ensemble_leader(&contenders);
    contenders.crash(leading);
    contenders.step_until("a new ensemble leader", |contenders| {
        (1..=3).any(|server| s(server) != leading && contenders.role_state(s(server)).label_id == "server_leading")
    });
    let waited =
        contenders.time_until("the session expires", |contenders| contenders.note_count("session_expired") > 0);
    assert!(waited > ms(4_000) && waited <= ms(6_100), "a full timeout again: {waited} us");
}

#[test]
fn client_keeps_queue_position_when_switching_servers() {
    let mut contenders = queued(2, RecipeSettings::zookeeper());
    let token = contenders.role_state(n(1)).token;
    let server = server_of(&contenders, 1);
    contenders.cut_link(n(1), server);
    contenders.step_until("N1 disconnects", |contenders| title(contenders, 1) == "disconnected");
    assert_eq!(contenders.role(n(1)), Role::Follower, "a disconnected client steps down (K-6)");
    contenders.step_until("N1 leads again", |contenders| contenders.leaders() == [n(1)]);
    assert_eq!(contenders.role_state(n(1)).token, token);
    assert_eq!(contenders.note_count("session_expired"), 0);
    contenders.assert_no_violations();
}

// K-1: the reply to a create is lost.

#[test]
fn client_finds_its_znode_by_guid_after_lost_reply() {
    let mut contenders = Contenders::with_config(2, RecipeSettings::zookeeper(), |config| config.down.push(n(2)));
    let kind = Some(contenders.kind_index("created"));
    contenders.inject(Fault::Drop(MessageSelector::Matching { kind, from: None, to: Some(Target::Process(n(1))) }));
    contenders.wait_for_leader();
    assert_eq!(contenders.note_count("found_own"), 1);
    assert_eq!(contenders.sent_count("create"), 1);
    contenders.assert_no_violations();
}

#[test]
fn two_expiries_in_one_tick_yield_one_leader() {
    let mut contenders = queued(3, RecipeSettings::zookeeper());
    contenders.crash(n(1)).crash(n(2));
    contenders.step_until("N3 leads", |contenders| contenders.leaders() == [n(3)]);
    contenders.run_for(ms(3_000));
    assert_eq!(contenders.leaders(), [n(3)]);
    assert!(contenders.note_count("watch_fired") <= 2);
    contenders.assert_no_violations();
}

// K-3: the predecessor is deleted between listing the children and setting the watch.

#[test]
fn predecessor_deleted_before_watch_is_detected() {
    let mut contenders = queued(2, RecipeSettings::zookeeper());
    contenders.resign(n(1));
    // The aim is for contender 2 to see contender 1 in the list, but set its watch after that znode is gone.
    contenders.crash(n(2)).restart(n(2));
    contenders.run_for(ms(12_000));
    assert_eq!(contenders.leaders().len(), 1);
    contenders.assert_no_violations();
}

// K-5: the leader's znode is deleted. K-7: resignation.

#[test]
fn leadership_follows_creation_order() {
    // Curator, TestLeaderLatch.testBasic: ten participants, and each leader leaves in turn.
    let settings = RecipeSettings { requeue: false, ..RecipeSettings::zookeeper() };
    let mut contenders = queued(10, settings);
    for leader in 1..=10 {
        assert_eq!(contenders.wait_for_leader(), n(leader));
        contenders.resign(n(leader)).run_for(ms(500));
        assert_eq!(title(&contenders, leader), "resigned");
    }
    assert!(contenders.leaders().is_empty());
    contenders.assert_no_violations();
}

#[test]
fn resigning_leader_requeues() {
    // Curator, TestLeaderSelector.testRotatingLeadership: every contender leads in rotation.
    let mut contenders = queued(5, RecipeSettings::zookeeper());
    for turn in 0..15 {
        assert_eq!(contenders.wait_for_leader(), n(turn % 5 + 1));
        contenders.inject(Fault::Resign(Target::Leader)).run_for(ms(500));
    }
    contenders.assert_no_violations();
}

#[test]
fn delete_is_retried_until_confirmed() {
    let settings = RecipeSettings { requeue: false, ..RecipeSettings::zookeeper() };
    let mut contenders = queued(2, settings);
    let kind = Some(contenders.kind_index("delete"));
    contenders.inject(Fault::Drop(MessageSelector::Matching { kind, from: None, to: None }));
    contenders.resign(n(1));
    contenders.step_until("N1 has resigned", |contenders| title(contenders, 1) == "resigned");
    assert_eq!(contenders.sent_count("delete"), 2);
    contenders.step_until("N2 leads", |contenders| contenders.leaders() == [n(2)]);
}

// Curator, TestLeaderLatch.testLostConnection: the ensemble is down until the sessions are lost.

#[test]
fn no_leader_during_ensemble_outage_and_exactly_one_after() {
    let mut contenders = queued(10, RecipeSettings::zookeeper());
    contenders.crash(s(1)).crash(s(2)).crash(s(3)).run_for(ms(10_000));
    assert!(contenders.leaders().is_empty());
    contenders.restart(s(1)).restart(s(2)).restart(s(3)).run_for(ms(30_000));
    assert_eq!(contenders.leaders().len(), 1);
    contenders.assert_no_violations();
}

// K-9, K-10: lagging and isolated servers.

#[test]
fn lagging_server_rejects_client_with_higher_zxid() {
    let mut contenders = queued(2, RecipeSettings::zookeeper());
    let leading = ensemble_leader(&contenders);
    let lagging = (1..=3).map(s).find(|&server| server != leading).expect("a follower");
    for node in 1..=2 {
        contenders.cut_link(n(node), lagging);
    }
    contenders.run_for(ms(8_000));
    // The lagging server stops hearing from the ensemble leader but keeps serving for a while.
    contenders.cut_one_way(leading, lagging);
    for _ in 0..2 {
        contenders.inject(Fault::Resign(Target::Leader)).run_for(ms(500));
    }
    for node in 1..=2 {
        contenders.inject(Fault::HealLink { from: Target::Process(n(node)), to: Target::Process(lagging), both: true });
        for other in (1..=3).map(s).filter(|&other| other != lagging) {
            contenders.cut_link(n(node), other);
        }
    }
    contenders.run_for(ms(6_000));
    assert!(contenders.reason_count("behind_the_client") > 0);
    contenders.heal().run_for(ms(20_000));
    assert_eq!(contenders.leaders().len(), 1);
    contenders.assert_no_violations();
}

#[test]
fn minority_server_serves_no_clients() {
    let mut contenders = queued(3, RecipeSettings::quick());
    let leading = ensemble_leader(&contenders);
    contenders.isolate(leading).run_for(ms(30_000));
    assert_eq!(contenders.leaders().len(), 1);
    assert!(!contenders.process(leading).server().expect("a server").is_serving());
    contenders.heal().run_for(ms(10_000)).assert_no_violations();
    assert!((1..=3).all(|server| contenders.process(s(server)).server().expect("a server").is_serving()));
}

/// Curator, ConnectionStateManager.java (checkSessionExpiration): the session is lost one full timeout after the
/// disconnect.
/// ZooKeeper 3.9.3 and later, ClientCnxn.java: the client expires the session after 4/3 of the timeout without contact.
#[test]
fn lead_until_lost_steps_down_one_timeout_after_disconnect() {
    for (give_up_alone, timeout_ms) in [(false, 5_000 * 4 / 3), (true, 4_000 * 4 / 3)] {
        let settings =
            RecipeSettings { lead_until_lost: true, client_side_expiry: give_up_alone, ..RecipeSettings::zookeeper() };
        let mut contenders = queued(3, settings);
        contenders.run_for(ms(10_000));
        let pings = contenders.sent_count("ping");
        contenders.step_until("a ping", |contenders| contenders.sent_count("ping") > pings);
        contenders.isolate(n(1));
        let elapsed = contenders.time_until("N1 steps down", |contenders| contenders.role(n(1)) == Role::Follower);
        // The last message from the ensemble arrived up to a third of the timeout before the partition.
        assert!(elapsed > ms(timeout_ms) - ms(1_400) && elapsed <= ms(timeout_ms + 1), "{elapsed} us");
    }
}

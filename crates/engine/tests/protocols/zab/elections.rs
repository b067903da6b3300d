//! Fast Leader Election: which server wins, which servers follow and how many notifications it takes.

use conclave_engine::protocols::zab::{State, ZabSettings};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{EventKind, Fault, MessageSelector, ProcessId, Target};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::zab_ensemble::{ZabEnsemble, ensemble_with};

#[test]
fn equal_histories_elect_highest_id() {
    for (nodes, low, high) in [(3, 10, 12), (5, 36, 60)] {
        let mut servers = ZabEnsemble::new(nodes, ZabSettings::zookeeper());
        let leader = servers.wait_for_leader();
        assert_eq!(leader, n(nodes));
        let sent = servers.sent_count("looking_vote");
        assert!((low..=high).contains(&sent), "{sent} notifications of {nodes} servers");
        assert!(servers.now() >= ms(200), "elected before the finalize wait ended");
        servers.assert_no_violations();
    }
}

#[test]
fn single_server_elects_itself() {
    let mut servers = ZabEnsemble::new(1, ZabSettings::zookeeper());
    assert_eq!(servers.wait_for_leader(), n(1));
}

#[test]
fn newest_history_beats_highest_id() {
    let mut servers = ensemble_with(&[(1, [1, 5]), (1, [1, 4]), (1, [1, 3])], ZabSettings::zookeeper(), |_| ());
    assert_eq!(servers.wait_for_leader(), n(1));
    servers.run_for(ms(500)).assert_no_violations();
    assert!(servers.nodes().all(|node| servers.process(node).history().len() == 5));
}

#[test]
fn newer_epoch_beats_longer_history() {
    let mut servers = ensemble_with(&[(1, [1, 5]), (2, [1, 4]), (2, [1, 3])], ZabSettings::zookeeper(), |_| ());
    assert_eq!(servers.wait_for_leader(), n(2));
    servers.run_for(ms(500)).assert_no_violations();
}

#[test]
fn late_joiner_with_highest_id_follows() {
    let mut servers = ZabEnsemble::with_config(3, ZabSettings::zookeeper(), |config| config.down.push(n(3)));
    assert_eq!(servers.wait_for_leader(), n(2));
    servers.run_for(ms(5_000)).restart(n(3)).run_for(ms(1_000));
    assert_eq!(servers.role_state(n(3)).leader, Some(n(2)));
    assert_eq!(servers.role(n(3)), Role::Follower);
    assert_eq!(servers.leaders(), [n(2)]);
    assert!(servers.process(n(3)).is_serving());
}

/// Returns the winner when server 3 starts `delay_ms` after servers 1 and 2 begin their finalize wait.
fn winner_with_late_vote(delay_ms: u64) -> ProcessId {
    let mut servers = ZabEnsemble::with_config(3, ZabSettings::zookeeper(), |config| config.down.push(n(3)));
    servers.step_until("a quorum in the finalize wait", |servers| {
        servers.process(n(1)).is_finalizing() && servers.process(n(2)).is_finalizing()
    });
    servers.run_for(ms(delay_ms)).restart(n(3));
    servers.wait_for_leader()
}

#[test]
fn better_vote_within_finalize_wait_wins() {
    assert_eq!(winner_with_late_vote(100), n(3));
}

#[test]
fn better_vote_after_finalize_wait_is_too_late() {
    assert_eq!(winner_with_late_vote(300), n(2));
}

// Z-7: a server joins an established quorum regardless of its round.

#[test]
fn server_joins_established_quorum_from_any_round() {
    let mut servers = ZabEnsemble::new(3, ZabSettings::zookeeper());
    let leader = servers.wait_for_leader();
    assert_eq!(leader, n(3));
    // Server 1 restarts repeatedly and must rejoin each time.
    for _ in 0..20 {
        servers.crash(n(1)).restart(n(1)).run_for(ms(2_000));
        assert_eq!(servers.role_state(n(1)).leader, Some(n(3)));
    }
    assert_eq!(servers.leaders(), [n(3)]);
}

// Z-3: a server adopts a higher round (FLENewEpochTest).

#[test]
fn late_server_adopts_newer_round() {
    let mut servers = ZabEnsemble::with_config(3, ZabSettings::zookeeper(), |config| config.down.push(n(1)));
    assert_eq!(servers.wait_for_leader(), n(3));
    servers.run_for(ms(1_000)).crash(n(3)).run_for(ms(500));
    assert_eq!(servers.process(n(2)).round(), 2);
    servers.restart(n(1));
    assert_eq!(servers.wait_for_leader(), n(2));
    assert!(servers.now() < ms(10_000));
    assert_eq!(servers.process(n(1)).round(), 2);
}

// FLERestartTest.

#[test]
fn restarted_server_rejoins_without_disruption() {
    let mut servers = ZabEnsemble::new(3, ZabSettings::zookeeper());
    let leader = servers.wait_for_leader();
    servers.run_for(ms(1_000));
    let epoch = servers.role_state(leader).term;
    servers.crash(n(1)).run_for(ms(500)).restart(n(1));
    assert!(servers.holds_within(ms(10_000), |servers| servers.process(n(1)).is_serving()));
    assert_eq!(servers.role_state(leader).term, epoch);
    assert_eq!(servers.leaders(), [leader]);
}

// FLEZeroWeightTest.

#[test]
fn zero_weight_servers_never_lead() {
    let settings = ZabSettings { weighted_servers: 3, ..ZabSettings::zookeeper() };
    let mut servers = ZabEnsemble::new(9, settings);
    servers.step_until("a leader", |servers| !servers.leaders().is_empty());
    assert_eq!(servers.leaders(), [n(3)]);
    servers.run_for(ms(2_000));
    assert!((4..=9).all(|other| servers.role_state(n(other)).leader == Some(n(3))));
    servers.assert_no_violations();
}

// FLETest: seven servers, and the leader is killed three times.

#[test]
fn seven_servers_survive_three_leader_crashes() {
    let mut servers = ZabEnsemble::new(7, ZabSettings::zookeeper());
    for round in 0..3 {
        let leader = servers.wait_for_leader();
        assert_eq!(leader, n(7 - round));
        let followers = servers.nodes().filter(|&node| servers.role_state(node).leader == Some(leader)).count();
        assert!(followers > 3, "{followers} servers agree");
        servers.run_for(ms(500)).assert_no_violations();
        servers.crash(leader);
    }
    servers.wait_for_leader();
}

// Z-6: a server follows a leader only if the leader itself confirms that it is leading.

#[test]
fn late_server_does_not_follow_unresponsive_leader() {
    let mut servers = ZabEnsemble::with_config(5, ZabSettings::zookeeper(), |config| config.down.push(n(1)));
    let leader = servers.wait_for_leader();
    assert_eq!(leader, n(5));
    servers.run_for(ms(1_000));
    // The leader is paused. The other servers still follow it when server 1 starts.
    servers.pause(leader).restart(n(1)).run_for(ms(1_000));
    assert_eq!(servers.process(n(1)).state(), State::Looking);
    assert!(servers.reason_count("no_settled_quorum_yet") > 0);
    assert_eq!(servers.wait_for_leader(), n(4));
}

// Z-8: a server that has decided replies only to LOOKING servers.

#[test]
fn decided_servers_reply_to_looking_server() {
    let mut servers = ZabEnsemble::with_config(3, ZabSettings::zookeeper(), |config| config.down.push(n(1)));
    servers.wait_for_leader();
    servers.run_for(ms(1_000));
    let before = servers.sent_count("following_vote") + servers.sent_count("leading_vote");
    servers.restart(n(1)).run_for(ms(100));
    assert!(servers.sent_count("following_vote") + servers.sent_count("leading_vote") >= before + 2);
}

// Observation 8 in docs/measured.md.

#[test]
fn best_server_loses_when_it_starts_looking_too_early() {
    let mut servers =
        ZabEnsemble::with_config(5, ZabSettings::zookeeper(), |config| config.network.latency = (ms(1), ms(1)));
    let leader = servers.wait_for_leader();
    assert_eq!(leader, n(5));
    servers.run_for(ms(1_000));
    // Server 4 detects the crash 30 ms before the others. They are still FOLLOWING, so they ignore its vote, and server
    // 4 resends it only after they have decided.
    for other in 1..=3 {
        servers.set_latency(n(5), n(other), ms(30));
    }
    for other in 1..=3 {
        servers.set_latency(n(other), n(4), ms(2));
    }
    servers.crash(leader);
    assert_eq!(servers.wait_for_leader(), n(3), "server 4 ranks higher but voted too early");
    servers.assert_no_violations();
}

#[test]
fn leader_without_quorum_steps_down_after_init_limit() {
    let mut servers = ZabEnsemble::new(3, ZabSettings::zookeeper_fast());
    servers.drop_kind("follower_info");
    servers.step_until("a prospective leader", |servers| servers.process(n(3)).state() == State::Leading);
    let elapsed = servers.time_until("N3 steps down", |servers| servers.process(n(3)).state() == State::Looking);
    assert_eq!(elapsed, ms(2_000), "initLimit is 10 ticks of 200 ms");
    assert_eq!(servers.note_count("established"), 0);
    servers.heal();
    servers.wait_for_leader();
    servers.assert_no_violations();
}

/// The rule ID of each recorded note named `id`.
fn rules_of(servers: &ZabEnsemble, id: &str) -> Vec<String> {
    let notes = servers.events().filter(|event| matches!(event.kind, EventKind::Note(note) if note.id() == id));
    notes.map(|event| event.rule.map_or_else(String::new, |rule| rule.to_string())).collect()
}

#[test]
fn step_down_event_names_its_rule() {
    let mut servers = ZabEnsemble::new(3, ZabSettings::zookeeper_fast());
    servers.drop_kind("follower_info");
    servers.step_until("the leader steps down", |servers| servers.note_count("gave_up") == 1);
    assert_eq!(rules_of(&servers, "gave_up"), ["Z-12"]);
    // A leader that resigns closes its followers' connections.
    let mut servers = ZabEnsemble::new(3, ZabSettings::zookeeper_fast());
    let leader = servers.wait_for_leader();
    servers.run_for(ms(500)).resign(leader).run_for(ms(100));
    assert_eq!(rules_of(&servers, "lost_leader"), ["Z-23", "Z-23"]);
}

// QuorumPeerMainTest.testLeaderElectionWithDisloyalVoter: a server votes but never connects.

#[test]
fn disloyal_voter_only_delays_election() {
    let settings = ZabSettings { init_limit: 5, ..ZabSettings::zookeeper_fast() };
    let mut servers = ZabEnsemble::with_config(5, settings, |config| config.down.extend([n(4), n(5)]));
    let kind = Some(servers.kind_index("follower_info"));
    let from = Some(Target::Process(n(1)));
    servers.inject(Fault::Drop(MessageSelector::Matching { kind, from, to: None }));
    assert!(servers.holds_within(ms(10_000), |servers| servers.leaders() == [n(3)]));
    let mut servers = ZabEnsemble::new(5, ZabSettings { init_limit: 15, ..ZabSettings::zookeeper_fast() });
    let kind = Some(servers.kind_index("follower_info"));
    servers.inject(Fault::Drop(MessageSelector::All { kind, from, to: None }));
    assert!(servers.holds_within(ms(20_000), |servers| servers.leaders() == [n(5)]));
}

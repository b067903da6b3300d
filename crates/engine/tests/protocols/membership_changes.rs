//! Membership changes: scripted scenarios for Paxos and Zab, and random runs for Raft, Paxos and Zab.

use conclave_engine::protocols::paxos::{Paxos, PaxosSettings};
use conclave_engine::protocols::raft::{self, Raft};
use conclave_engine::protocols::zab::{Zab, ZabSettings};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, MembershipChange, NodeSet, Pcg, ProcessId, SECOND, Simulation, Target, WorldConfig,
};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use conclave_test_support::run_summary::{SummaryJson, event_lines, play};

/// Runs five nodes, three of them initial voters. Once there is a leader, applies one action every two seconds.
fn run_actions(algorithm: &str, actions: &[&str]) -> SummaryJson {
    let actions: String = actions.iter().map(|action| format!(r#", {{ "after": "2s", {action} }}"#)).collect();
    let json = format!(
        r#"{{ "algorithm": "{algorithm}", "nodes": 5, "settings": {{ "members": 3 }},
        "script": [ {{ "when": "followed", "heal": true }}{actions}, {{ "after": "1500ms", "heal": true }} ] }}"#
    );
    let run = play(&json, 20_000);
    run.assert_no_violations();
    run
}

const WRITE: &str = r#""request": "x""#;
const CRASH_1_AND_2: &str = r#""crash": 1 }, { "after": "0ms", "crash": 2"#;

/// Counts the `nodes` whose summary `field` equals `value`.
fn count_nodes_with(run: &SummaryJson, nodes: std::ops::RangeInclusive<u64>, field: &str, value: &str) -> usize {
    nodes.filter(|&node| run.node_field(node, field) == value).count()
}

#[test]
fn non_voters_replicate_but_do_not_count_toward_quorum() {
    for (algorithm, title) in [("paxos", "learner"), ("zab", "observing")] {
        let run = run_actions(algorithm, &[WRITE]);
        let counts = (count_nodes_with(&run, 4..=5, "title", title), count_nodes_with(&run, 1..=5, "commit", "1"));
        assert_eq!(counts, (2, 5), "{algorithm}");
        assert_eq!(run.node_fields(4, ["members", "learners"]), ["1 2 3", "4 5"], "{algorithm}");
        // Non-voters cannot replace crashed voters in a quorum or become leader.
        let run = run_actions(algorithm, &[CRASH_1_AND_2, WRITE]);
        assert_eq!((run.node_field(4, "commit"), run.get("requests.written")), ("0".into(), "0".into()), "{algorithm}");
        assert!(run.leader_history().iter().all(|&leader| leader <= 3), "{algorithm}: {:?}", run.leader_history());
    }
}

#[test]
fn voters_can_be_added_and_removed() {
    for algorithm in ["paxos", "zab"] {
        let run = run_actions(algorithm, &[r#""add": 4"#, r#""promote": 5"#, r#""remove": 1"#, WRITE]);
        let updated = count_nodes_with(&run, 1..=5, "members", "2 3 4 5");
        assert_eq!(updated, 5, "{algorithm}: {}", run.node_field(2, "members"));
        assert_eq!(run.get("requests.written"), "1", "{algorithm}");
        // The new voters continue from the old voters' log.
        let run = run_actions(algorithm, &[WRITE, r#""voters": [3, 4, 5]"#, CRASH_1_AND_2, WRITE, WRITE]);
        assert_eq!(run.get("requests.written"), "3", "{algorithm}");
    }
}

#[test]
fn removed_leader_is_replaced() {
    for algorithm in ["paxos", "zab"] {
        let run = run_actions(algorithm, &[r#""remove": "leader""#, WRITE]);
        let [first, second] = run.leader_history()[..] else { panic!("{algorithm}: {:?}", run.leader_history()) };
        assert!(first != second && run.get("requests.written") == "1", "{algorithm}");
        assert!(!run.node_field(second, "members").contains(&first.to_string()), "{algorithm}");
    }
}

#[test]
fn node_that_missed_a_change_learns_it_before_electing() {
    // The voters become 3, 4 and 5 while node 5 is down. Then node 3 crashes and node 5 restarts.
    let crash_5 = r#""crash": 5"#;
    for algorithm in ["paxos", "zab"] {
        let crash_3_restart_5 = r#""crash": 3 }, { "after": "0ms", "restart": 5"#;
        let actions = [crash_5, r#""voters": [3, 4, 5]"#, CRASH_1_AND_2, crash_3_restart_5, WRITE, WRITE];
        let run = run_actions(algorithm, &actions);
        let new_voter_leads = run.nodes_with_role("leader") == [4] || run.nodes_with_role("leader") == [5];
        assert!(new_voter_leads, "{algorithm}: {:?}", run.leader_history());
        assert_eq!(run.node_field(5, "members"), "3 4 5", "{algorithm}");
    }
}

#[test]
fn invalid_change_is_rejected_with_a_reason() {
    for (algorithm, action, reason) in [
        ("zab", r#""voters": [1], "by": "leader", "force": true"#, "majority_decides"),
        ("paxos", r#""voters": [1], "by": "leader", "force": true"#, "majority_decides"),
        ("zab", r#""add": 2"#, "same_voters"),
        ("paxos", r#""remove": 5"#, "same_voters"),
        ("zab", r#""voters": [1, 2, 3], "by": 5"#, "not_the_leader"),
    ] {
        let json = format!(
            r#"{{ "algorithm": "{algorithm}", "nodes": 5, "settings": {{ "members": 3 }},
            "script": [ {{ "when": "followed", "heal": true }}, {{ "after": "1s", {action} }} ] }}"#
        );
        let events = event_lines(&json, 5_000);
        assert!(events.contains(&format!(r#""reason":"{reason}""#)), "{algorithm}: {action}");
    }
}

/// Mixes membership changes with every fault except disk loss, then heals the cluster and expects a leader. If
/// `waits_for_commit`, each change gets time to commit before the test checks whether it took effect.
fn run_random_changes<P: Protocol>(mut config: WorldConfig<P>, seed: u64, waits_for_commit: bool) {
    config.network.disk_latency = (0, 8 * MILLISECOND);
    config.network.loss = 20_000;
    let (mut chaos, mut rng) = (Chaos::new(config, seed, AllowedFaults::ALL), Pcg::new(seed, 3));
    let mut changes = 0;
    for round in 1..=400 {
        chaos.run(round * 500);
        let nodes = NodeSet::from_bits(rng.between(1, 63) as u32);
        let node = Target::Process(ProcessId::Node(rng.between(1, 6) as u8));
        let change = match rng.between(0, 9) {
            0..=2 => Fault::ChangeMember(MembershipChange::Add, node, Target::Leader),
            3 => Fault::ChangeMember(MembershipChange::AddLearner, node, Target::Leader),
            4 => Fault::ChangeMember(MembershipChange::Promote, node, Target::Leader),
            5 | 6 => Fault::ChangeMember(MembershipChange::Remove, node, Target::OldLeader),
            7 => Fault::ChangeMember(MembershipChange::Remove, node, Target::Leader),
            _ => Fault::SetVoters(MembershipChange::Replace, nodes, Target::Leader),
        };
        let before = chaos.world.sim().members();
        chaos.world.inject(Initiator::Script, &change);
        if waits_for_commit {
            chaos.world.run_until(chaos.world.now() + 100 * MILLISECOND);
        }
        changes += u32::from(before != chaos.world.sim().members());
        chaos.assert_no_violations();
    }
    assert!(changes > 40, "only {changes} changes with seed {seed}");
    chaos.recover(60 * SECOND);
    // A server that is unaware of its removal can keep deposing leaders (R-28), so require a leader only at some point.
    let deadline = chaos.world.now() + 60 * SECOND;
    while !chaos.world.sim().facts().has_followed_leader() {
        assert!(chaos.world.now() < deadline, "seed {seed}: no leader among {:?}", chaos.world.sim().members());
        chaos.world.step();
    }
    chaos.assert_no_violations();
}

#[test]
fn raft_invariants_hold_under_membership_changes() {
    let paper = raft::Settings { members: 3, ..raft::Settings::paper() };
    // A held write can follow a leader's removal into its log. If that leader's last messages are lost, the others still
    // need its vote, and their logs are too short to get it.
    let etcd = raft::Settings {
        members: 3,
        hold_proposals: false,
        reconfig_check: raft::ReconfigCheck::None,
        ..raft::Settings::etcd()
    };
    let with_snapshots = raft::Settings { snapshot_every: 3, snapshot_time: 400 * MILLISECOND, ..paper.clone() };
    let raft_rs = raft::Settings {
        apply_changes_on_commit: true,
        forward_proposals: true,
        piggyback_commit: true,
        pause_for_snapshot: true,
        wait_for_install: true,
        trailing_entries: 2,
        etcd_rules: true,
        ..with_snapshots.clone()
    };
    for (seed, settings) in [(1, paper), (2, etcd), (3, with_snapshots), (4, raft_rs)] {
        let waits_for_commit = settings.apply_changes_on_commit;
        run_random_changes(WorldConfig::<Raft>::new(6, seed, settings), seed, waits_for_commit);
    }
}

#[test]
fn paxos_invariants_hold_under_membership_changes() {
    for seed in 1..=3 {
        let settings = PaxosSettings { members: 3, ..PaxosSettings::default() };
        run_random_changes(WorldConfig::<Paxos>::new(6, seed, settings), seed, false);
    }
}

#[test]
fn zab_invariants_hold_under_membership_changes() {
    for seed in 1..=3 {
        let settings = ZabSettings { initial_voters: 3, log_retention: 8, ..ZabSettings::zookeeper_fast() };
        run_random_changes(WorldConfig::<Zab>::new(6, seed, settings), seed, false);
    }
}

//! The conditions that an implementation needs for safety are in the listings, and the engine acts as they say.

use crate::pseudocode_runs::{algorithm, assert_in_order, configured, line_with, open, run_to, shown};
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{DisplayValue, Fault, MessageSelector, ProcessId, SECOND, ShortText, Target, Value};
use conclave_learn::pseudocode::{Activity, NextExecution, Tracer};

const ON: Value = Value::Bool(true);

/// Whether the process's latest step ran the line that contains `text`.
fn ran(player: &Player, tracer: &Tracer, process: ProcessId, text: &str) -> bool {
    let line = line_with(player.recording().scenario.algorithm, text);
    tracer.activity(process).and_then(Activity::latest).is_some_and(|run| run.includes(line))
}

fn role(player: &Player, process: ProcessId) -> &'static str {
    player.sim().inspect(process).role_state.label_id
}

fn term(player: &Player, process: ProcessId) -> Option<u64> {
    player.sim().inspect(process).role_state.term.map(|term| term.number)
}

fn leader(player: &Player) -> ProcessId {
    player.sim().leader().expect("a leader")
}

fn kind(player: &Player, id: &str) -> Option<u8> {
    Some(player.sim().message_kinds().iter().position(|kind| kind.id == id).expect("a known message") as u8)
}

/// Source: Figure 2 of the Raft paper, and `HandleRequestVoteRequest` and `UpdateTerm` in raft.tla.
#[test]
fn raft_states_every_election_rule_of_figure_2() {
    let rules = [
        "load currentTerm, votedFor and log",
        "to disk first",
        "term > currentTerm, in any role",
        "votedFor ← null; become follower",
        "currentTerm += 1; votedFor ← me",
        "votes ← {}; add me once currentTerm and votedFor are on disk",
        "votedFor is neither null nor the sender: reject",
        "lastLogTerm first, and if equal, lastLogIndex",
        "as candidate, on a granted vote with term = currentTerm",
        "unless it is already there",
        "votes include me and make up a majority of all nodes",
        "on AppendEntries",
        "otherwise: become follower",
    ];
    for preset in algorithm("raft").presets() {
        assert_in_order(&shown(configured("raft", preset, &[])), &rules);
    }
}

/// Source: `Step` in etcd-io/raft, raft.go.
#[test]
fn a_pre_vote_changes_no_term_and_a_majority_of_them_only_starts_the_election() {
    let scenario = configured("raft", "paper", &[("pre_vote", ON)]);
    let rules = ["except PreVote and a granted pre-vote", "change no state", "all nodes: start an election"];
    assert_in_order(&shown(scenario.clone()), &rules);
    let (mut player, mut tracer) = open(scenario);
    let (voter, _) = run_to(&mut player, &mut tracer, "grant the pre-vote", None);
    assert!(!ran(&player, &tracer, voter, "currentTerm ← term"));
    assert_eq!(term(&player, voter), Some(0));
    let (candidate, _) = run_to(&mut player, &mut tracer, "once preVotes include a majority", None);
    assert!(ran(&player, &tracer, candidate, "currentTerm += 1") && !ran(&player, &tracer, candidate, "become leader"));
    assert_eq!((role(&player, candidate), term(&player, candidate)), ("candidate", Some(1)));
}

#[test]
fn a_voter_of_the_old_leader_grants_a_pre_vote_for_the_next_term() {
    let (mut player, mut tracer) = open(configured("raft", "paper", &[("pre_vote", ON)]));
    player.advance(2 * SECOND);
    let old_leader = leader(&player);
    let vote = |player: &Player, node| player.sim().inspect(node).vote.map(|vote| vote.candidate);
    let mut followers = (1..=5).map(ProcessId::Node).filter(|&node| node != old_leader);
    let voter = followers.clone().find(|&node| vote(&player, node) == Some(old_leader)).expect("a voter");
    let candidate = followers.find(|&node| node != voter).expect("another follower");
    player.apply_action(Fault::TimeoutNow(Target::Process(candidate)));
    run_to(&mut player, &mut tracer, "grant the pre-vote", Some(voter));
    assert_eq!(vote(&player, voter), Some(old_leader));
}

/// Source: `inLease` in `Step`, etcd-io/raft, raft.go.
#[test]
fn leader_stickiness_needs_check_quorum_and_comes_before_adopting_the_term() {
    for (check_quorum, line, raise) in [(true, "heard from my leader", 0), (false, "currentTerm ← term", 1)] {
        let scenario = configured("raft", "paper", &[("check_quorum", Value::Bool(check_quorum))]);
        let listing = shown(scenario.clone());
        assert_eq!(listing.contains("heard from my leader"), check_quorum);
        assert_in_order(&listing, &[line, "votedFor ← null"]);
        let (mut player, mut tracer) = open(scenario);
        player.advance(2 * SECOND);
        let mut followers = (1..=5).map(ProcessId::Node).filter(|&node| role(&player, node) == "follower");
        let (candidate, voter) = followers.next().zip(followers.next()).expect("two followers");
        let expected = term(&player, voter).map(|term| term + raise);
        player.apply_action(Fault::TimeoutNow(Target::Process(candidate)));
        run_to(&mut player, &mut tracer, line, Some(voter));
        assert_eq!(term(&player, voter), expected);
    }
}

/// Source: `Phase2a` and `Phase2b` in Paxos.tla.
#[test]
fn paxos_persists_before_it_replies_and_proposes_one_value_per_ballot() {
    let rules = [
        "only higher ballots after a restart",
        "promised ← n; write it to disk; then send Promise",
        "count the sender, once",
        "the highest ballot",
        "my own value",
        "promised ← n; accepted",
        "write both to disk; then send Accepted",
        "separately for each ballot",
        "never another v",
    ];
    for preset in algorithm("paxos").presets() {
        assert_in_order(&shown(configured("paxos", preset, &[])), &rules);
    }
}

/// Without this, a delayed Accept from a lower ballot could replace a chosen value.
#[test]
fn a_paxos_acceptor_that_missed_the_prepare_raises_promised_when_it_accepts() {
    let (mut player, mut tracer) = open(configured("paxos", "single_decree", &[]));
    let n3 = ProcessId::Node(3);
    let prepares = MessageSelector::All { kind: kind(&player, "prepare"), from: None, to: Some(Target::Process(n3)) };
    player.apply_action(Fault::Drop(prepares));
    player.apply_action(Fault::Write(ShortText::from_u64(1), Target::Process(ProcessId::Node(1))));
    let (_, values) = run_to(&mut player, &mut tracer, "write both to disk", Some(n3));
    assert_eq!(values, "n 1·N1, nothing promised yet: accept slot 1; promised ← 1·N1");
}

/// Source: `registerWithLeader` in ZooKeeper's Learner.java, and `lookForLeader` in FastLeaderElection.java.
#[test]
fn a_zab_server_accepts_each_epoch_only_once() {
    let scenario = Scenario::new(algorithm("zab"));
    let rules =
        ["ignore the peer's", "doesn't count toward the quorum", "acceptedEpoch ← e; write it", "newly accepted"];
    assert_in_order(&shown(scenario.clone()), &rules);
    let (mut player, mut tracer) = open(scenario);
    let n1 = ProcessId::Node(1);
    assert_eq!(run_to(&mut player, &mut tracer, "if e > acceptedEpoch", Some(n1)).1, "e 1 > acceptedEpoch 0: ack");
    player.advance(2 * SECOND);
    player.apply_action(Fault::Crash(Target::Process(n1)));
    player.apply_action(Fault::Restart(Target::Process(n1)));
    let (_, values) = run_to(&mut player, &mut tracer, "if e = acceptedEpoch", Some(n1));
    assert_eq!(values, "e 1 = acceptedEpoch 1: already acked");
}

/// Source: Kafka's BrokerHeartbeatResponse.json, and `maybeIncrementLeaderHW` in Partition.scala.
#[test]
fn kafka_uses_its_own_message_names_and_commits_only_with_the_minimum_isr() {
    for preset in algorithm("appointed").presets() {
        let listing = shown(configured("appointed", preset, &[]));
        assert!(!listing.contains("LeaderAndIsr") && !listing.contains("AlterIsr"), "{listing}");
        let rules = ["its last member", "on AlterPartition", "current or proposed ISR", "min.insync.replicas"];
        assert_in_order(&listing, &rules);
    }
    let commits = |crashes: &[u8]| {
        let scenario = configured("appointed", "quick", &[("min_insync", Value::Count(2))]);
        let (mut player, mut tracer) = open(Scenario { nodes: 3, ..scenario });
        player.advance(SECOND);
        for &node in crashes {
            player.apply_action(Fault::Crash(Target::Process(ProcessId::Node(node))));
        }
        player.apply_action(Fault::Write(ShortText::from_u64(1), Target::Leader));
        tracer.seek(player.recording(), player.moment());
        let line = line_with(algorithm("appointed"), "but only while the ISR");
        matches!(tracer.find_next(line, None, player.now()), NextExecution::Found { .. })
    };
    assert!(commits(&[3]) && !commits(&[2, 3]));
}

/// Source: `ReplicationControlManager.handleBrokerFenced`. Without the write, a restarted controller could elect a
/// broker that had left the ISR.
#[test]
fn the_kafka_controller_saves_the_removal_of_a_dead_follower() {
    let save = "else if the ISR changed: version += 1; write the state to disk; then send";
    for preset in algorithm("appointed").presets() {
        assert_in_order(
            &shown(configured("appointed", preset, &[])),
            &[
                "remove dead brokers",
                "else if the ISR changed: ",
                "version += 1; write the state to disk; then send",
                "to elect",
            ],
        );
    }
    let (mut player, mut tracer) = open(Scenario { nodes: 3, ..Scenario::new(algorithm("appointed")) });
    let [n1, n2, controller] = [ProcessId::Node(1), ProcessId::Node(2), ProcessId::Server(1)].map(Target::Process);
    player.advance(SECOND);
    player.apply_action(Fault::Crash(n2));
    run_to(&mut player, &mut tracer, save, None);
    player.advance(SECOND);
    for fault in [Fault::Crash(n1), Fault::Crash(controller), Fault::Restart(controller), Fault::Restart(n2)] {
        player.apply_action(fault);
    }
    assert_eq!(run_to(&mut player, &mut tracer, "the first live broker", None).1, "leader ← N3");
}

/// Source: `LastFetchedEpoch` in Kafka's FetchRequest.json. The offset alone doesn't show that two logs have diverged.
#[test]
fn a_kafka_fetch_carries_the_epoch_of_the_last_record() {
    let rules =
        ["on Fetch(leaderEpoch, offset, lastFetchedEpoch)", "no record from lastFetchedEpoch", "last record's epoch"];
    for preset in algorithm("appointed").presets() {
        assert_in_order(&shown(configured("appointed", preset, &[])), &rules);
    }
}

/// A schedule that loses a write or stalls exists for a listing without any one of these conditions.
#[test]
fn kafka_states_what_makes_isr_changes_and_truncation_safe() {
    let rules = [
        "unless it is on disk as ended",
        "handle any expired sessions first",
        "a Fetch that I sent in my current leaderEpoch",
        "whose Fetch shows it has caught up",
        "count it as proposed, until a newer version arrives",
        "the ISR that the controller confirmed",
    ];
    for preset in algorithm("appointed").presets() {
        assert_in_order(&shown(configured("appointed", preset, &[])), &rules);
    }
}

/// Source: Paxos Made Simple, section 3. An empty slot before the first reported one would block all later slots.
#[test]
fn a_new_paxos_leader_fills_the_slots_before_the_first_reported_one() {
    let fill = "no-ops in the remaining slots from first up to the last reported one";
    let (mut player, mut tracer) = open(Scenario::new(algorithm("paxos")));
    player.advance(3 * SECOND);
    let accepts = MessageSelector::Matching { kind: kind(&player, "accept"), from: Some(Target::Leader), to: None };
    let write = |value| Fault::Write(ShortText::from_u64(value), Target::Leader);
    for fault in [write(1), write(2), Fault::Drop(accepts), write(3), Fault::Crash(Target::Leader)] {
        player.apply_action(fault);
    }
    assert_eq!(run_to(&mut player, &mut tracer, fill, None).1, "2 slots from slot 1 on");
}

/// Source: `renew` in client-go, tools/leaderelection/leaderelection.go.
#[test]
fn the_kubernetes_listing_starts_its_deadline_with_each_round_of_renewals() {
    let (kubernetes, quick) = (configured("lease", "kubernetes", &[]), configured("lease", "quick", &[]));
    assert_in_order(&shown(quick), &["from when I sent the Put", "not the holder: stop leading"]);
    let listing = shown(kubernetes.clone());
    assert_in_order(&listing, &["deadline ← now + renewDeadline", "clear the deadline", "keep leading and retrying"]);
    assert!(!listing.contains("from when I sent"), "{listing}");
    let (mut player, mut tracer) = open(kubernetes);
    let (holder, _) = run_to(&mut player, &mut tracer, "start leading", None);
    let renewed_at = player.now();
    player.apply_action(Fault::Isolate(Target::Process(holder)));
    run_to(&mut player, &mut tracer, "deadline ← now + renewDeadline", Some(holder));
    assert_eq!(player.now() - renewed_at, 2 * SECOND);
    run_to(&mut player, &mut tracer, "if no renewal succeeds", Some(holder));
    assert_eq!(player.now() - renewed_at, 12 * SECOND);
}

#[test]
fn a_holder_that_resigned_ignores_the_replies_to_its_renewal_and_its_release() {
    let (mut player, mut tracer) = open(configured("lease", "quick", &[]));
    let (holder, _) = run_to(&mut player, &mut tracer, "renew with Put", None);
    run_to(&mut player, &mut tracer, "reply Done once", None);
    player.apply_action(Fault::Resign(Target::Process(holder)));
    run_to(&mut player, &mut tracer, "or I abandoned that: ignore it", Some(holder));
    run_to(&mut player, &mut tracer, "doesn't name me: ignore it", Some(holder));
    assert_ne!(run_to(&mut player, &mut tracer, "start leading", None).0, holder);
}

#[test]
fn each_lease_preset_and_patroni_mode_has_its_listing() {
    let presets = algorithm("lease").presets().into_iter().map(|preset| (preset, configured("lease", preset, &[])));
    let modes = ["synchronous_mode", "failsafe_mode"]
        .map(|mode| (mode, configured("lease", "patroni", &[(mode, Value::Bool(true))])));
    let listings: Vec<String> =
        presets.chain(modes).map(|(name, scenario)| format!("# {name}\n{}", shown(scenario))).collect();
    conclave_test_support::golden::assert_golden("tests/golden/lease_listings.txt", &listings.join("\n"));
}

#[test]
fn the_ring_leader_stops_being_a_participant() {
    let (mut player, mut tracer) = open(Scenario::new(algorithm("ring")));
    let (winner, _) = run_to(&mut player, &mut tracer, "participant ← false; become leader", None);
    assert_eq!(role(&player, winner), "leader");
    // A leader that was still a participant would discard this lower ID, and the election would stall.
    player.advance(2 * SECOND);
    player.apply_action(Fault::TimeoutNow(Target::Process(ProcessId::Node(4))));
    let (_, values) = run_to(&mut player, &mut tracer, "id < my ID and I am not a participant", Some(winner));
    assert_eq!(values, "id 4 < my ID 5: replace it");
}

#[test]
fn a_bully_coordinator_challenges_a_lower_one_instead_of_ignoring_it() {
    let scenario = Scenario::new(algorithm("bully"));
    assert_in_order(&shown(scenario.clone()), &["I follow a node above j: ignore it", "start an election instead"]);
    let (mut player, mut tracer) = open(scenario);
    player.advance(2 * SECOND);
    let highest = leader(&player);
    player.apply_action(Fault::Isolate(Target::Leader));
    player.advance(2 * SECOND);
    let attempt = |player: &Player| {
        let inspection = player.sim().inspect(highest);
        let row = inspection.card.iter().chain(&inspection.rows).find(|row| row.id == "attempt");
        let Some(DisplayValue::Number(attempt)) = row.map(|row| row.value.clone()) else { panic!("no attempt") };
        attempt
    };
    let before = attempt(&player);
    let own_messages = MessageSelector::All { kind: None, from: Some(Target::Process(highest)), to: None };
    player.apply_action(Fault::Heal);
    player.apply_action(Fault::Drop(own_messages));
    run_to(&mut player, &mut tracer, "start an election instead", Some(highest));
    assert_eq!(attempt(&player), before + 1);
}

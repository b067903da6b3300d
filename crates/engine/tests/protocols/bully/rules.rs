//! Each Bully rule (docs/protocols/bully.md), plus applicable cases from other projects' test suites.

use conclave_engine::protocols::bully::{Acceptance, Attempt, Bully, BullyMessage, BullyRecord, BullySettings, State};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::network::message::Message;
use conclave_engine::sim::protocol::{Protocol, WriteId};
use conclave_engine::sim::{
    Effect, Effects, Pcg, ProcessId, Reason, Response, ResumeOrder, Settings, Simulation, Topology, Value,
};
use conclave_test_support::cluster::{TestCluster, ms, n};

/// Five nodes whose initial election is over.
fn five_nodes() -> TestCluster<Bully> {
    let mut cluster = TestCluster::new(5, BullySettings::default());
    cluster.run_for(ms(1_000));
    cluster
}

/// Asserts that `coordinator` is the coordinator and that all `followers` follow it.
#[track_caller]
fn assert_all_follow(cluster: &TestCluster<Bully>, coordinator: ProcessId, followers: &[u8]) {
    assert_eq!(cluster.process(coordinator).state, State::Coordinator);
    for &follower in followers {
        assert_eq!(cluster.process(n(follower)).coordinator(), Some(coordinator), "N{follower}");
    }
}

#[test]
fn b1_highest_node_wins_initial_election() {
    for nodes in [2, 3, 5, 7] {
        let mut cluster = TestCluster::<Bully>::new(nodes, BullySettings::default());
        cluster.run_for(ms(50));
        let others: Vec<u8> = (1..nodes).collect();
        assert_all_follow(&cluster, n(nodes), &others);
        cluster.assert_no_violations();
    }
}

#[test]
fn single_node_becomes_coordinator_without_messages() {
    let mut cluster = TestCluster::<Bully>::new(1, BullySettings::default());
    cluster.run_for(ms(5_000));
    assert_eq!(cluster.leaders(), [n(1)]);
    assert_eq!(cluster.world.sim().total_message_counts().sent, 0);
}

#[test]
fn b1_coordinator_timeout_starts_election() {
    let mut cluster = five_nodes();
    cluster.crash(n(5));
    let is_candidate = |cluster: &TestCluster<Bully>| cluster.role(n(1)) == Role::Candidate;
    assert!(!cluster.holds_within(ms(180), is_candidate), "the last heartbeat was too recent");
    assert!(cluster.holds_within(ms(320), is_candidate));
    cluster.run_for(ms(1_000));
    assert_all_follow(&cluster, n(4), &[1, 2, 3]);
    cluster.assert_no_violations();
}

#[test]
fn b2_election_message_goes_only_to_higher_nodes() {
    let mut cluster = five_nodes();
    let before = cluster.sent_count("election");
    cluster.time_out(n(3));
    assert_eq!(cluster.sent_count("election") - before, 2);
    assert_eq!(cluster.process(n(3)).state, State::Electing);
}

#[test]
fn b4_election_message_from_higher_node_is_ignored() {
    let mut node = StandaloneNode::boot(2, 5, BullySettings::default());
    let effects = node.receive(4, BullyMessage::Election { attempt: attempt(1, 1) });
    assert!(sent_messages(&effects).is_empty());
    assert!(effects.contains(&Effect::Ignore(Reason("asked_by_a_higher_node"))));
}

#[test]
fn b5_unanswered_node_becomes_coordinator_and_notifies_lower_nodes() {
    let mut cluster = five_nodes();
    cluster.crash(n(5));
    cluster.crash(n(4));
    cluster.time_out(n(3));
    let announced = cluster.sent_count("coordinator");
    cluster.run_for(ms(109));
    assert_eq!(cluster.process(n(3)).state, State::Electing);
    cluster.run_for(ms(1));
    assert_eq!(cluster.process(n(3)).state, State::Coordinator);
    assert_eq!(cluster.sent_count("coordinator") - announced, 2);
    cluster.run_for(ms(10));
    assert_all_follow(&cluster, n(3), &[1, 2]);
}

#[test]
fn b6_node_waits_after_ok_and_retries_without_announcement() {
    let mut cluster = five_nodes();
    cluster.crash(n(5));
    cluster.time_out(n(3));
    cluster.run_for(ms(20));
    assert_eq!(cluster.process(n(3)).state, State::Waiting { highest: n(4) });
    cluster.crash(n(4));
    cluster.run_for(ms(219));
    assert_eq!(cluster.process(n(3)).state, State::Waiting { highest: n(4) });
    cluster.run_for(ms(1));
    assert_eq!(cluster.process(n(3)).state, State::Electing);
    cluster.run_for(ms(120));
    assert_all_follow(&cluster, n(3), &[1, 2]);
    cluster.assert_no_violations();
}

#[test]
fn b7_claim_by_lower_node_triggers_election() {
    let mut node = StandaloneNode::boot(3, 5, BullySettings::default());
    node.process.state = State::Follower { coordinator: Some(n(5)) };
    let effects = node.receive(2, BullyMessage::Coordinator { reply_to: None });
    assert_eq!(sent_messages(&effects), [(n(4), "election"), (n(5), "election")]);
    assert_eq!(node.process.state, State::Electing);
}

#[test]
fn variant_accepts_claims_not_below_current_coordinator() {
    let settings = BullySettings { acceptance: Acceptance::NotBelowCurrent, ..BullySettings::default() };
    for (claimant, follows) in [(4, 4), (2, 3), (3, 3)] {
        let mut node = StandaloneNode::boot(1, 5, settings.clone());
        node.process.state = State::Follower { coordinator: Some(n(3)) };
        node.receive(claimant, BullyMessage::Coordinator { reply_to: None });
        assert_eq!(node.process.coordinator(), Some(n(follows)), "claim by N{claimant}");
    }
}

#[test]
fn b8_recovered_highest_node_takes_over_immediately() {
    let mut cluster = five_nodes();
    cluster.crash(n(5)).run_for(ms(2_000));
    assert_all_follow(&cluster, n(4), &[1, 2, 3]);
    cluster.restart(n(5));
    assert_eq!(cluster.process(n(5)).state, State::Coordinator);
    cluster.run_for(ms(10));
    assert_all_follow(&cluster, n(5), &[1, 2, 3, 4]);
    cluster.assert_no_violations();
}

#[test]
fn b9_reply_to_earlier_attempt_is_ignored() {
    let mut node = StandaloneNode::boot(3, 5, BullySettings::default());
    assert_eq!(node.process.state, State::Electing);
    node.receive(4, BullyMessage::Ok { attempt: attempt(1, 9) });
    assert_eq!(node.process.state, State::Electing);
    node.receive(4, BullyMessage::Ok { attempt: attempt(1, 1) });
    assert_eq!(node.process.state, State::Waiting { highest: n(4) });
    node.receive(5, BullyMessage::Coordinator { reply_to: Some(attempt(1, 0)) });
    assert_eq!(node.process.state, State::Waiting { highest: n(4) }, "the announcement is for an earlier attempt");
    node.receive(5, BullyMessage::Coordinator { reply_to: Some(attempt(1, 1)) });
    assert_eq!(node.process.coordinator(), Some(n(5)));
}

#[test]
fn b9_node_runs_one_election_at_a_time() {
    let mut cluster = five_nodes();
    cluster.crash(n(5));
    cluster.time_out(n(3));
    let elections_sent = cluster.sent_count("election");
    let before = cluster.reason_count("election_runs");
    cluster.time_out(n(3)).time_out(n(3));
    assert_eq!(cluster.sent_count("election"), elections_sent);
    assert_eq!(cluster.reason_count("election_runs") - before, 2);
}

#[test]
fn nodes_agree_regardless_of_initiator() {
    for initiator in 1..=5 {
        let mut cluster = five_nodes();
        cluster.time_out(n(initiator));
        cluster.run_for(ms(500));
        assert_all_follow(&cluster, n(5), &[1, 2, 3, 4]);
        cluster.assert_no_violations();
    }
}

#[test]
fn election_waits_until_incarnation_is_persisted() {
    let mut cluster: TestCluster<Bully> =
        TestCluster::with_config(3, BullySettings::default(), |config| config.network.disk_latency = (ms(30), ms(30)));
    assert_eq!(cluster.sent_count("election") + cluster.sent_count("coordinator"), 0);
    cluster.run_for(ms(30));
    assert_eq!(cluster.process(n(3)).state, State::Coordinator);
    assert_eq!(cluster.world.disk(n(3)).incarnation, 1);
    cluster.crash(n(3)).restart(n(3)).run_for(ms(100));
    assert_eq!(cluster.world.disk(n(3)).incarnation, 2);
    cluster.assert_no_violations();
}

#[test]
fn bully_has_no_log_or_fencing_token() {
    let mut cluster = five_nodes();
    assert_eq!(cluster.role_state(n(5)).token, None);
    assert_eq!(cluster.role_state(n(5)).term, None);
    cluster.request(n(5), "v");
    assert!(cluster.responses().contains(&Response::Rejected(Reason("keeps_no_log"))));
}

#[test]
fn inspection_shows_election_phase() {
    let mut cluster = five_nodes();
    let line = |cluster: &TestCluster<Bully>, node| cluster.world.inspect(node).subtitle.map(|(id, _)| id);
    assert_eq!(line(&cluster, n(3)), Some("follows"));
    assert_eq!(line(&cluster, n(5)), Some("coordinates"));
    cluster.crash(n(5)).time_out(n(3));
    assert_eq!(line(&cluster, n(3)), Some("asked"));
    assert!(cluster.world.inspect(n(3)).timer_progress.is_some_and(|ring| ring.due_at == cluster.now() + ms(110)));
    cluster.run_for(ms(20));
    let inspection = cluster.world.inspect(n(3));
    assert_eq!(inspection.subtitle.map(|(id, _)| id), Some("waits_for"));
    assert_eq!(inspection.waits_for, [n(4)]);
    assert!(inspection.quorum.is_none(), "Bully has no quorum");
    assert!(cluster.world.inspect(n(5)).rows.iter().all(|row| row.durable));
}

#[test]
fn timeout_change_applies_to_running_timer() {
    let mut cluster = five_nodes();
    let field = BullySettings::FIELDS.iter().find(|field| field.id == "silence").expect("a setting");
    cluster.change_setting(field.key, Value::Duration(ms(1_000)));
    cluster.crash(n(5)).run_for(ms(900));
    assert_eq!(cluster.process(n(1)).coordinator(), Some(n(5)), "the new timeout has not expired");
    cluster.run_for(ms(500));
    assert_all_follow(&cluster, n(4), &[1, 2, 3]);
}

#[test]
fn paused_coordinator_causes_split_brain_until_nodes_reconnect() {
    let mut cluster = five_nodes();
    cluster.pause(n(5)).run_for(ms(800));
    assert_eq!(cluster.leaders(), [n(4), n(5)]);
    cluster.resume(n(5), ResumeOrder::InboxFirst);
    assert_eq!(cluster.leaders(), [n(4), n(5)], "N5 is a stale coordinator");
    cluster.run_for(ms(200));
    assert_all_follow(&cluster, n(5), &[1, 2, 3, 4]);
}

type BullyEffects = Vec<Effect<BullyMessage, BullyRecord>>;

/// A single Bully process that tests drive directly, without a `World`.
struct StandaloneNode {
    me: ProcessId,
    topology: Topology,
    settings: BullySettings,
    rng: Pcg,
    running_timers: u32,
    write_ids: u32,
    process: Bully,
}

impl StandaloneNode {
    fn boot(me: u8, nodes: u8, settings: BullySettings) -> StandaloneNode {
        let topology = Topology { nodes, servers: 0 };
        let (mut rng, mut running_timers, mut write_ids, mut effects) = (Pcg::new(1, 1), 0, 0, Vec::new());
        let mut fx =
            Effects::new(n(me), topology, &settings, 0, &mut rng, &mut running_timers, &mut write_ids, &mut effects);
        let mut process = Bully::on_start(&Default::default(), &mut fx);
        process.on_persisted(WriteId(1), &mut fx);
        StandaloneNode { me: n(me), topology, settings, rng, running_timers, write_ids, process }
    }

    fn receive(&mut self, from: u8, message: BullyMessage) -> BullyEffects {
        let mut effects = Vec::new();
        let Self { me, topology, settings, rng, running_timers, write_ids, .. } = self;
        let mut fx = Effects::new(*me, *topology, settings, 0, rng, running_timers, write_ids, &mut effects);
        self.process.on_message(n(from), message, &mut fx);
        effects
    }
}

fn attempt(incarnation: u32, number: u32) -> Attempt {
    Attempt { incarnation, number }
}

fn sent_messages(effects: &BullyEffects) -> Vec<(ProcessId, &'static str)> {
    let as_send = |effect: &_| match effect {
        Effect::Send { to, message, .. } => {
            Some((*to, BullyMessage::KINDS[usize::from(BullyMessage::kind(message))].id))
        }
        _ => None,
    };
    effects.iter().filter_map(as_send).collect()
}

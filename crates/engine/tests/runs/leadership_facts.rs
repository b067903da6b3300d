//! Checks each node's standing, who ends an outage, and how the definitions of a leader differ.

use crate::facts::{for_each_run, play};
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::{
    Event, EventKind, Fault, Initiator, MINUTE, Node, ProcessId, ResumeOrder, Role, SECOND, Simulation, Target,
};
use conclave_formats::document::parse_scenario;

/// A settled cluster and its leader.
fn cluster(scenario: &str) -> (Box<dyn Simulation>, ProcessId) {
    let scenario = parse_scenario(scenario).expect("a valid file").scenario;
    let mut sim = scenario.open_with_history(1).expect("a valid scenario");
    sim.run_until(20 * SECOND);
    let leader = sim.leader().expect("a leader");
    assert_eq!(sim.node(leader).standing(), Standing::Leader);
    (sim, leader)
}

fn step_until(sim: &mut dyn Simulation, is_done: impl Fn(&dyn Simulation) -> bool) {
    while !is_done(sim) {
        assert!(sim.step().steps > 0 && sim.now() < 5 * MINUTE, "the condition never held");
    }
}

/// The standings that the leader goes through in the two minutes after `fault`.
fn standings_after(scenario: &str, fault: fn(Target) -> Fault) -> Vec<Standing> {
    let (mut sim, leader) = cluster(scenario);
    sim.inject(Initiator::User, &fault(Target::Leader));
    let end = sim.now() + 2 * MINUTE;
    let mut standings = Vec::new();
    while sim.next_event_at().is_some_and(|at| at < end) {
        standings.push(sim.node(leader).standing());
        sim.step();
    }
    standings.dedup();
    standings
}

fn enders(sim: &dyn Simulation) -> Vec<Option<ProcessId>> {
    sim.facts().outages().map(|outage| outage.ended_by).collect()
}

#[test]
fn an_isolated_leader_loses_what_its_algorithm_depends_on() {
    use Standing::{Leader, LeaderWithoutQuorum, LeaderWithoutService, ReplacedLeader};
    assert_eq!(standings_after("algorithm: raft", Fault::Isolate), [LeaderWithoutQuorum, ReplacedLeader]);
    assert_eq!(standings_after("algorithm: kafka", Fault::Isolate), [LeaderWithoutService, ReplacedLeader]);
    assert_eq!(standings_after("algorithm: bully", Fault::Isolate), [Leader]);
}

#[test]
fn a_paused_leader_is_replaced_and_a_crashed_one_is_down() {
    for algorithm in ["raft", "paxos", "zab", "bully", "ring", "zookeeper", "lease", "kafka"] {
        let scenario = format!("algorithm: {algorithm}");
        let paused = standings_after(&scenario, Fault::Pause);
        assert_eq!(paused, [Standing::PausedLeader, Standing::ReplacedLeader], "{algorithm}");
        assert_eq!(standings_after(&scenario, Fault::Crash), [Standing::Down], "{algorithm}");
    }
}

#[test]
fn a_kafka_leader_is_replaced_before_its_successor_knows() {
    let (mut sim, old) = cluster("algorithm: kafka");
    sim.inject(Initiator::User, &Fault::Isolate(Target::Leader));
    step_until(sim.as_mut(), |sim| sim.facts().leader_on_record() != Some(old));
    assert_eq!(sim.facts().claimed_leaders(), old.into());
    assert!(!sim.facts().is_outranked(old));
    assert_eq!(sim.node(old).standing(), Standing::ReplacedLeader);
}

#[test]
fn a_holder_in_jeopardy_claims_to_lead_but_does_not_act() {
    let (mut sim, old) = cluster("{algorithm: lease, settings: {preset: chubby}}");
    sim.inject(Initiator::User, &Fault::Isolate(Target::Leader));
    step_until(sim.as_mut(), |sim| sim.node(old).standing() == Standing::SuspendedLeader);
    let facts = sim.facts();
    assert_eq!([facts.claimed_leaders(), facts.running_leaders()], [old.into(); 2]);
    assert!(facts.acting_leaders().is_empty() && facts.outage_periods().is_ongoing());
}

#[test]
fn an_outage_ends_with_the_same_leader_or_a_new_one() {
    let (mut sim, first) = cluster("algorithm: raft");
    sim.inject(Initiator::User, &Fault::Pause(Target::Leader));
    assert_eq!(enders(sim.as_ref()), [Some(first), None]);
    assert_eq!(sim.facts().vacant_since(), None);
    sim.run_until(sim.now() + 1_000);
    sim.inject(Initiator::User, &Fault::Resume(Target::Leader, ResumeOrder::InboxFirst));
    sim.run_until(21 * SECOND);
    sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
    assert_eq!(sim.facts().vacant_since(), Some(21 * SECOND));
    sim.run_until(30 * SECOND);
    let second = sim.leader().expect("a successor");
    assert_eq!(enders(sim.as_ref()), [first, first, second].map(Some));
}

#[test]
fn the_node_that_ends_an_outage_leads_at_that_time() {
    for_each_run(8, |algorithm, seed, run| {
        let sim = play(algorithm, seed, 1, |_| {});
        for outage in sim.facts().outages() {
            assert_eq!(outage.ended_by.is_some(), outage.period.until.is_some(), "{run}: {outage:?}");
            let Some(end) = outage.period.until else { continue };
            let mut own = sim.facts().tenures().iter().filter(|tenure| Some(tenure.process) == outage.ended_by);
            assert!(own.any(|it| it.from <= end && it.until.is_none_or(|until| end <= until)), "{run}: {outage:?}");
        }
        sim.facts().outages().count()
    });
}

#[test]
fn leaders_and_their_totals_match_the_nodes_after_every_step() {
    for_each_run(8, |algorithm, seed, run| {
        let mut previous = (0, true, false);
        let mut leaderless_time = 0;
        let mut rival_time = 0;
        let sim = play(algorithm, seed, 0, |sim| {
            let facts = sim.facts();
            let claimed = sim.nodes_where(Node::is_leader);
            let running = claimed & sim.nodes_where(Node::is_up);
            assert_eq!((facts.claimed_leaders(), facts.running_leaders()), (claimed, running), "{run}");
            let (since, was_leaderless, had_rivals) = previous;
            leaderless_time += u64::from(was_leaderless) * (sim.now() - since);
            rival_time += u64::from(had_rivals) * (sim.now() - since);
            assert_eq!(facts.time_without_running_leader(), leaderless_time, "{run}");
            assert_eq!(facts.time_with_rival_claims(), rival_time, "{run}");
            previous = (sim.now(), running.is_empty(), claimed.len() > 1);
        });
        sim.facts().tenures().len()
    });
}

#[test]
fn only_a_wait_for_the_first_leader_is_a_startup_outage() {
    for (scenario, expected) in [("algorithm: raft", &[true, false][..]), ("algorithm: bully", &[false])] {
        let (mut sim, _) = cluster(scenario);
        sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
        assert_eq!(sim.facts().outages().map(|outage| outage.is_startup).collect::<Vec<_>>(), expected);
    }
}

#[test]
#[should_panic(expected = "outages need a history")]
fn a_run_without_a_history_does_not_pass_for_one_without_outages() {
    let scenario = parse_scenario("algorithm: raft").expect("a valid file").scenario;
    scenario.open().expect("a valid scenario").facts().outages().count();
}

#[test]
fn candidate_transitions_are_those_in_the_events() {
    let is_transition =
        |event: &&Event| matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Candidate);
    for_each_run(8, |algorithm, seed, run| {
        let sim = play(algorithm, seed, 1 << 22, |_| {});
        let count = sim.history().events().filter(is_transition).count();
        assert_eq!(sim.facts().candidate_transitions(), count as u64, "{run}");
        sim.facts().tenures().len()
    });
}

#[test]
fn each_step_down_adds_the_entries_that_were_committed_since_the_last_one() {
    let (mut sim, _) = cluster("algorithm: raft");
    for tenure in 1..=4 {
        let leader = sim.leader().unwrap();
        let length = sim.node(leader).log().unwrap().len();
        sim.inject(Initiator::User, &Fault::TimeoutNow(Target::Follower));
        sim.run_until(sim.now() + 2 * SECOND);
        let log = sim.node(leader).log().unwrap();
        let remembered = (0..length).filter(|&position| sim.facts().commits().contains(log, position));
        assert_eq!(remembered.count(), tenure);
    }
}

//! `first_leader` picks a seed with which that node really wins, or says why there is none.

use crate::names::{assert_only_error, parse};
use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{MINUTE, ProcessId};
use conclave_formats::RunSource;
use conclave_formats::document::parse_scenario;

fn winner(scenario: &Scenario) -> ProcessId {
    let (mut sim, mut scheduler) = (scenario.open().expect("valid"), Scheduler::new(&Recording::new(scenario.clone())));
    run(sim.as_mut(), &mut scheduler, &[], MINUTE, |sim| !sim.facts().has_had_leader());
    sim.facts().tenures()[0].process
}

#[test]
fn the_node_wins_in_every_algorithm_or_the_error_says_what_to_swap() {
    for id in Algorithm::all().map(Algorithm::id) {
        let mut winners = 0;
        for (number, name) in (1..).zip(["a", "b", "c"]) {
            match parse_scenario(&format!("{{ algorithm: {id}, nodes: [a, b, c], first_leader: {name} }}")) {
                Ok(recording) => {
                    assert_eq!(winner(&recording.scenario), ProcessId::Node(number), "{id}");
                    winners += 1;
                }
                Err(errors) => assert!(errors[0].message.contains(&format!("swap {name} and ")), "{id}: {errors:?}"),
            }
        }
        let is_random = ["raft", "paxos", "lease", "zookeeper"].contains(&id);
        assert!(winners >= if is_random { 3 } else { 1 }, "{id}: {winners}");
    }
}

#[test]
fn any_node_of_the_largest_raft_cluster_can_win() {
    assert_eq!(winner(&parse("{ algorithm: raft, nodes: 25, first_leader: 17 }").scenario), ProcessId::Node(17));
}

#[test]
fn all_options_share_one_seed_and_links_keep_it() {
    let text = "{ algorithm: raft, first_leader: 2, figure: { choices: { options: [{ label: a, nodes: 3 }, { label: b }] } } }";
    let link = RunSource::parse(&RunSource::parse(text).expect("valid").url).expect("a link");
    let options = link.choices().expect("choices").options;
    let [first, second] = [0, 1].map(|index| &options[index].1.recordings[0].scenario);
    assert_eq!((first.seed, winner(first), winner(second)), (second.seed, ProcessId::Node(2), ProcessId::Node(2)));
}

#[test]
fn mistakes_are_named() {
    parse("{ algorithm: lease, nodes: [a, b], seed: 1, first_leader: b }");
    for (fields, expected) in [
        ("algorithm: lease, nodes: [a, b], seed: 1, first_leader: a", "with seed 1, b wins the first election, not a"),
        ("algorithm: lease, nodes: [alpha, beta], first_leader: alpah", "did you mean \"alpha\""),
        ("algorithm: lease, first_leader: store", "one of the cluster's nodes"),
        ("algorithm: raft, first_leader: 1, initial: { 1: { down: true } }", "starts down"),
        ("algorithm: standby, first_leader: 2", "choose N1 instead"),
        ("algorithm: raft, nodes: 2, first_leader: 1, script: [{ at: 0s, crash: 2 }]", "never elects a leader"),
    ] {
        assert_only_error(fields, expected);
    }
}

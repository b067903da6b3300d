//! The IDs of a ring's or Bully's nodes, in files, links, the setup form and the run.

use crate::names::{assert_only_error, assert_round_trips, parse, run};
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::ProcessId::Node;
use conclave_engine::sim::{EventKind, Simulation, Verdict};
use conclave_formats::FormInput::{Id, Name};
use conclave_formats::document::validate_scenario;
use conclave_formats::link::ShareLink;
use conclave_formats::{ClusterForm, ClusterGrowth, Setup, grow_cluster};
use conclave_text::{Words, describe_event};

const RING: &str = "
algorithm: ring
nodes: [P7, P90, P3, P25]
network: { latency: 10ms }
script: [{ at: 10ms, timeout_now: P7 }]
";

fn ring_with_ids() -> String {
    format!("{RING}ids: [7, 90, 3, 25]")
}

fn sent(sim: &dyn Simulation, kind: &str) -> Vec<String> {
    let words = Words::for_algorithm("ring");
    let is_sent = |event: &EventKind| matches!(event, EventKind::Sent { message, .. } if sim.message_kinds()[usize::from(message.kind)].id == kind);
    let events = sim.history().events().filter(|event| is_sent(&event.kind));
    events.map(|event| describe_event(&words, sim, event).text).collect()
}

#[test]
fn the_textbook_ring_elects_p90_with_five_election_messages() {
    let sim = run(&parse(&ring_with_ids()), 1_000);
    assert_eq!(sim.leader(), Some(Node(2)));
    let elections = sent(sim.as_ref(), "election");
    assert_eq!((elections.len(), sent(sim.as_ref(), "elected").len()), (5, 4));
    assert_eq!(elections[..2], ["P7 sends Election with ID 7 to P90.", "P90 sends Election with ID 90 to P3."]);
    assert_eq!(run(&parse(RING), 1_000).leader(), Some(Node(4)), "names alone change nothing");
}

#[test]
fn the_highest_live_id_wins_without_a_violation() {
    for algorithm in ["ring", "bully", "bully, settings: { quorum: 3 }", "bully, settings: { zen_discovery: true }"] {
        for seed in 1..=10 {
            let script = "[{ at: 10s, crash: leader }]";
            let recording = parse(&format!(
                "{{ algorithm: {algorithm}, seed: {seed}, ids: [25, 90, 0, 40, 7], script: {script} }}"
            ));
            assert_eq!(run(&recording, 9_999).leader(), Some(Node(2)), "{algorithm}");
            let sim = run(&recording, 30_000);
            assert_eq!(sim.leader(), Some(Node(4)), "{algorithm}");
            assert!(!sim.invariants().iter().any(|one| matches!(one.verdict, Verdict::Violated(_))), "{algorithm}");
        }
    }
}

#[test]
fn ids_in_node_order_give_the_same_history_as_none() {
    for algorithm in ["ring", "bully"] {
        let digest = |ids: &str| {
            let recording =
                parse(&format!("{{ algorithm: {algorithm}, {ids} script: [{{ at: 3s, crash: leader }}] }}"));
            run(&recording, 9_000).history().digest()
        };
        assert_eq!(digest("ids: [0, 20, 30, 44, 500],"), digest(""));
    }
}

#[test]
fn ids_survive_files_and_links() {
    let mut recording = parse(&ring_with_ids());
    assert_round_trips(&recording);
    recording.scenario.labels.ids.0[0] = 90;
    assert!(ShareLink::parse(&ShareLink::from_recording(recording, 0).encode()).is_err());
}

#[test]
fn invalid_ids_get_one_clear_error() {
    assert_only_error("algorithm: ring, ids: [7, 90, 7]", "two nodes have the ID 7");
    assert_only_error("algorithm: bully, nodes: 4, ids: [7, 90]", "one ID for each node (4), but found 2");
    assert_only_error("algorithm: ring, ids: []", "but found 0");
    assert_only_error("algorithm: ring, ids: [1, -2]", "ids[1]");
    for other in ["raft", "standby"] {
        assert_only_error(&format!("algorithm: {other}, ids: [2, 1]"), "only ring and bully");
    }
}

#[test]
fn names_that_suggest_another_order_get_a_warning() {
    let warnings = |text: &str| validate_scenario(text).expect("a valid scenario").1;
    assert!(warnings(RING)[0].message.ends_with("add ids: [7, 90, 3, 25]"));
    assert_eq!(warnings(&ring_with_ids()), []);
    for fields in
        ["ring, nodes: [P3, P7, P25]", "ring, nodes: [a2, b1, c1]", "ring, nodes: [b, a]", "raft, nodes: [P7, P3]"]
    {
        assert_eq!(warnings(&format!("{{ algorithm: {fields} }}")), [], "{fields}");
    }
}

#[test]
fn ids_follow_changes_to_the_cluster() {
    let recording = parse(&ring_with_ids());
    let setup = Setup::from_scenario(recording.scenario.clone());
    let Ok(ClusterGrowth::Restart(grown)) = grow_cluster(&Player::new(recording).expect("a run")) else { panic!() };
    assert_eq!(grown.scenario.labels.ids.0, [7, 90, 3, 25, 91]);
    let with = |id| setup.clone().with_algorithm(Algorithm::by_id(id).expect(id));
    assert_eq!(with("bully").scenario.labels, setup.scenario.labels);
    for other in [with("raft"), with("bully").with_preset("standby")] {
        assert_eq!((other.scenario.labels.ids.0.len(), other.scenario.labels.nodes.len()), (0, 4));
    }
}

#[test]
fn the_form_takes_ids() {
    let mut form = ClusterForm::new(&Setup::from_scenario(parse(RING).scenario));
    assert!(form.warnings(&form.build().expect("a valid form"))[0].contains("enter 7, 90, 3, 25"));
    (1..).zip([" 7", "90", "", "25"]).for_each(|(number, id)| form.set(Id(Node(number)), id));
    assert_eq!(form.build().expect("a valid form").scenario, parse(&ring_with_ids()).scenario);
    form.set_node_count(5);
    assert_eq!(form.text(Id(Node(5))), "91");
    form.set(Name(Node(3)), "C");
    for (text, message) in [("3", "C already has this ID."), ("x", "Enter a whole number")] {
        form.set(Id(Node(1)), text);
        let problems = form.build().expect_err(text);
        assert!(problems.len() == 1 && problems[0].message.starts_with(message), "{problems:?}");
    }
}

//! Regions: in files and links, as the targets of actions, and what they mean for quorums and latency.

use crate::names::{assert_only_error, assert_round_trips, moment, parse, run};
use conclave_engine::lab::{commit_round_trip, survives_region_failures};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Entry, Layout, Scenario};
use conclave_engine::sim::ProcessId::{self, Node};
use conclave_engine::sim::{EventKind, Fault, MILLISECOND, NodeSet, Simulation, Status, Target, Value, field_by_id};
use conclave_formats::check_labels;
use conclave_formats::document::format_scenario_yaml;
use conclave_formats::link::ShareLink;
use conclave_output::report::export_json_lines;
use conclave_render::picture::{Boxes, Picture, StageOptions, StageState, labels_in};
use conclave_text::Words;
use conclave_text::headline::{cluster_notes, headline};
use conclave_text::why::{Question, explain};

const CLUSTER: &str = "algorithm: raft, settings: { preset: wide }, network: { latency: 1ms },
    regions: { east: [1, 2], west: [3, 4], north: [5] }";
const LINKS: &str = "links: [{ from: east, to: west, latency: 35ms }, { from: east, to: north, latency: [30ms, 40ms] },
    { from: west, to: north, latency: 70ms }]";

/// A cluster in three regions, whose first leader is node 1.
fn with_script(entries: &str) -> Recording {
    parse(&format!("{{ {CLUSTER}, {LINKS}, initial: {{ 1: {{ election_timeout: 200ms }} }}, script: [{entries}] }}"))
}

fn details(sim: &dyn Simulation) -> String {
    cluster_notes(&Words::for_algorithm("raft"), sim).join(" ")
}

#[test]
fn a_region_stands_for_its_nodes() {
    let scenario = |fields: &str| parse(&format!("{{ {CLUSTER}, {fields} }}"));
    for (by_region, by_node) in [
        (
            "links: [{ from: west, to: north, loss: 1% }]",
            "links: [{ from: 3, to: 5, loss: 1% }, { from: 4, to: 5, loss: 1% }]",
        ),
        ("links: [{ from: east, to: east, latency: 2ms }]", "links: [{ from: 1, to: 2, latency: 2ms }]"),
        ("initial: { west: { down: true } }", "initial: { 3: { down: true }, 4: { down: true } }"),
        ("script: [{ at: 1s, partition: [east, [north, 3]] }]", "script: [{ at: 1s, partition: [[1, 2], [5, 3]] }]"),
        ("script: [{ at: 1s, voters: [west, 1] }]", "script: [{ at: 1s, voters: [1, 3, 4] }]"),
        (
            "script: [{ at: 1s, tune: { pre_vote: true }, of: west }]",
            "script: [{ at: 1s, tune: { pre_vote: true }, of: 3 }, { after: 0ms, tune: { pre_vote: true }, of: 4 }]",
        ),
    ] {
        assert_eq!(scenario(by_region), scenario(by_node));
        assert_round_trips(&scenario(by_region));
    }
}

#[test]
fn region_actions_and_links_are_written_by_name() {
    let recording = with_script(
        "{ at: 1s, crash: east }, { at: 2s, drift: west, rate: 5% }, { at: 3s, cut: { from: leader, to: north } },
         { at: 4s, link: { from: east, to: west, latency: 1s, one_way: true } }",
    );
    assert_round_trips(&recording);
    let yaml = format_scenario_yaml(&recording);
    assert!(yaml.contains("crash: east") && yaml.matches("from:").count() == 5, "{yaml}");
    let events = export_json_lines(&recording, moment(1_000)).expect("a valid scenario").text;
    assert!(events.contains(r#""act":{"crash":[1,2]},"target":null"#) && !events.contains("east"));
}

#[test]
fn mistakes_with_regions_are_errors() {
    for (fields, expected) in [
        ("regions: { a: [1, 2], b: [2] }", "regions.b[0]: this node is already in the region \"a\""),
        ("regions: { a: [] }", "at least one node"),
        ("regions: { a: [store] }", "only nodes"),
        ("regions: { a: [6] }", "regions.a[0]: "),
        ("regions: [a, b]", "must list each region's nodes"),
        ("regions: { a: [1] }, script: [{ at: 1s, resign: a }]", "\"a\" is a region, but this field takes a single"),
        ("regions: { a: [1] }, script: [{ at: 1s, partition: [a, [1]] }]", "more than once"),
        ("regions: { a: [1] }, initial: { a: {}, 1: {} }", "initial.1: "),
    ] {
        assert_only_error(&format!("algorithm: raft, {fields}"), expected);
    }
    // A link can't use a set of nodes that isn't a region, or a region in an action that takes one node.
    let region = |count| Target::Region(NodeSet::up_to(count));
    for fault in [Fault::Crash(region(3)), Fault::Resign(region(2))] {
        let mut recording = with_script("");
        recording.scenario.script.push(Entry::at(0, fault));
        assert!(ShareLink::parse(&ShareLink::from_recording(recording, 0).encode()).is_err());
    }
}

#[test]
fn one_action_crashes_or_restarts_a_region() {
    let recording = with_script(
        "{ at: 1s, crash: 2 }, { at: 2s, crash: east }, { at: 3s, crash: east }, { at: 5s, restart: east }",
    );
    let failures =
        |sim: &dyn Simulation| sim.history().events().filter(|event| event.kind == EventKind::ActionFailed).count();
    let down = run(&recording, 2_000);
    let statuses = |sim: &dyn Simulation| sim.nodes().map(|node| node.status()).collect::<Vec<_>>();
    assert_eq!(statuses(down.as_ref()), [Status::Down, Status::Down, Status::Up, Status::Up, Status::Up]);
    assert_eq!((down.history().actions.len(), failures(down.as_ref())), (2, 0));
    let restarted = run(&recording, 5_000);
    assert_eq!((statuses(restarted.as_ref()), failures(restarted.as_ref())), (vec![Status::Up; 5], 1));
    let one_by_one =
        with_script("{ at: 1s, crash: 2 }, { at: 2s, crash: 1 }, { at: 5s, restart: 1 }, { at: 5s, restart: 2 }");
    let leaders = |recording| -> Vec<_> {
        run(recording, 7_000).facts().tenures().iter().map(|tenure| (tenure.process, tenure.from)).collect()
    };
    assert_eq!(leaders(&recording), leaders(&one_by_one));
    assert!(leaders(&recording).len() > 1);
}

#[test]
fn an_isolated_region_keeps_its_own_links() {
    let recording = with_script("{ at: 1s, isolate: west }, { at: 3s, rejoin: west }");
    let sim = run(&recording, 2_900);
    let network = sim.network();
    assert!(
        !network.is_cut(Node(3), Node(4))
            && network.is_cut(Node(1), Node(4))
            && network.is_cut(Node(3), ProcessId::Store)
    );
    assert_eq!(network.cut_count, 16);
    let steps = explain(&Words::for_algorithm("raft"), sim.as_ref(), Question::NotLeader(Node(3))).steps;
    assert!(steps.iter().any(|step| step.text().contains("isolated west")), "{steps:?}");
    assert_eq!(run(&recording, 3_000).network().cut_count, 0);
}

#[test]
fn link_actions_apply_to_every_link_between_regions() {
    let script = "{ at: 1s, cut: { from: east, to: west, one_way: true } }, { at: 1s, link: { from: 5, to: east, latency: 9ms } }";
    let sim = run(&with_script(script), 1_000);
    let network = sim.network();
    assert!(network.cut_count == 4 && network.is_cut(Node(2), Node(3)) && !network.is_cut(Node(3), Node(2)));
    assert_eq!([network.latency(Node(2), Node(5)), network.latency(Node(5), Node(1))], [(9_000, 9_000); 2]);
}

#[test]
fn the_headline_gives_the_failover_time_and_the_write_latency() {
    for script in ["{ at: 1s, crash: east }", "{ at: 1s, isolate: east }"] {
        let sim = run(&with_script(script), 4_000);
        let ended_at = sim.facts().outage_periods().all()[1].until.expect("a failover");
        let failover = ended_at / MILLISECOND - 1_000;
        let rows = headline(&Words::for_algorithm("raft"), sim.as_ref()).account.unwrap().rows;
        let details: String = rows.iter().map(|row| row.in_full()).collect();
        assert!(details.contains(&format!("No new write could commit for {failover} ms.")), "{script}: {details}");
        assert!(details.contains("Write latency is now 140 ms."), "{script}: {details}");
    }
    let same_leader = details(run(&with_script("{ at: 1s, crash: north }"), 4_000).as_ref());
    assert!(same_leader.contains("now 70 ms") && !same_leader.contains("failover"), "{same_leader}");
}

#[test]
fn the_notes_say_whether_a_quorum_remains() {
    for (script, expected) in [
        ("{ at: 1s, crash: east }", "east is down. A quorum remains: 3 of 5 voters."),
        ("{ at: 1s, isolate: north }", "north is cut off. A quorum remains: 4 of 5 voters."),
        ("{ at: 1s, crash: west }, { at: 1s, crash: north }", "west and north are down. No quorum remains."),
        ("{ at: 1s, crash: east }, { at: 1s, isolate: north }", "east is down. north is cut off."),
    ] {
        let details = details(run(&with_script(script), 1_010).as_ref());
        assert!(details.starts_with(expected), "{script}: {details}");
    }
    assert!(!details(run(&with_script("{ at: 1s, crash: 1 }"), 1_010).as_ref()).contains("east"));
}

#[test]
fn the_stage_shows_regions_with_their_latencies() {
    let labels_at = |width, script| -> Vec<String> {
        let state = StageState::from_sim(run(&with_script(script), 1_000).as_ref());
        let picture = Picture::new(state, &StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(width, 600.0) });
        labels_in(&picture.backdrop).into_iter().map(|label| label.text.clone()).collect()
    };
    let labels = |script| labels_at(900.0, script);
    assert_eq!(labels_at(540.0, "")[3..], ["35 ms", "one way", "30–40 ms one way", "70 ms", "one way"]);
    let latencies = ["35 ms", "one way", "30–40 ms one way", "70 ms one way"];
    assert_eq!(labels("{ at: 1s, crash: east }"), [&["east is down", "west", "north"], &latencies[..]].concat());
    assert_eq!(labels("{ at: 1s, isolate: north }"), ["east", "west", "north is cut off", "35 ms", "one way"]);
    assert!(labels("{ at: 1s, isolate: 1 }").contains(&"Majority: 4 of 5".to_owned()));
}

#[test]
fn a_commit_waits_for_the_nearest_majority() {
    let trip = |script, leader| {
        let trip = commit_round_trip(run(&with_script(script), 1_000).as_ref(), Node(leader))?;
        Some((trip.shortest / MILLISECOND, trip.longest / MILLISECOND, trip.last_to_reply))
    };
    assert_eq!(trip("", 1), Some((60, 70, Node(3))));
    assert_eq!(trip("{ at: 1s, crash: east }", 3), Some((140, 140, Node(5))));
    assert_eq!(trip("{ at: 1s, isolate: east }", 1), None);
    assert_eq!(commit_round_trip(run(&parse("algorithm: lease"), 0).as_ref(), Node(1)), None);
}

#[test]
fn layouts_place_the_nodes_and_survive_what_their_majorities_allow() {
    let place = |layout: Layout, nodes| layout.apply(&Scenario { nodes, ..Scenario::new(Algorithm::first()) });
    for (layout, nodes, expected) in [
        (Layout::OneSite, 5, vec![]),
        (Layout::TwoSites, 4, vec![(2, false), (2, false)]),
        (Layout::TwoSites, 5, vec![(3, false), (2, true)]),
        (Layout::TwoSitesWithTiebreaker, 7, vec![(3, true), (3, true), (1, true)]),
        (Layout::ThreeRegions, 4, vec![(2, false), (1, true), (1, true)]),
        (Layout::ThreeRegions, 7, vec![(3, true), (2, true), (2, true)]),
    ] {
        let scenario = place(layout, nodes).expect("enough nodes");
        let sim = scenario.open().expect("a valid scenario");
        let outcomes = survives_region_failures(sim.as_ref());
        assert_eq!(outcomes.iter().map(|(region, ok)| (region.nodes.len(), *ok)).collect::<Vec<_>>(), expected);
        assert_eq!(check_labels(&scenario), Ok(()));
        assert_round_trips(&Recording::new(scenario));
    }
    let sim = place(Layout::ThreeRegions, 5).expect("enough nodes").open().expect("a valid scenario");
    let latency = |from, to| sim.network().latency(Node(from), Node(to)).1 / MILLISECOND;
    assert_eq!([latency(1, 2), latency(3, 2), latency(1, 5), latency(5, 4)], [1, 35, 40, 70]);
    assert_eq!(place(Layout::ThreeRegions, 2), None);
    assert_eq!(Layout::OneSite.apply(&with_script("{ at: 1s, crash: east }").scenario), None);
}

#[test]
fn per_node_timeouts_and_link_delays_decide_the_first_election() {
    let mut scenario = Scenario::new(Algorithm::first());
    let key = field_by_id(scenario.algorithm.fields(), "election_timeout").expect("a setting").key;
    let fixed = |milliseconds: u64| (milliseconds * MILLISECOND, milliseconds * MILLISECOND);
    for (number, (low, high)) in (1..).zip([300, 150, 160, 280, 290].map(fixed)) {
        scenario.set_process_setting(Node(number), key, Some(Value::Range(low, high)));
    }
    let winner = |scenario: &Scenario| run(&Recording::new(scenario.clone()), 400).facts().tenures()[0].process;
    scenario.network.latency = fixed(1);
    assert_eq!(winner(&scenario), Node(2));
    scenario.set_latency(Node(2).into(), NodeSet::up_to(5), Some(fixed(50)));
    assert_eq!(winner(&scenario), Node(3));
    assert_round_trips(&Recording::new(scenario.clone()));
    scenario.set_latency(Node(2).into(), NodeSet::up_to(5), None);
    (1..=5).for_each(|number| scenario.set_process_setting(Node(number), key, None));
    assert!(scenario.links.is_empty() && scenario.initial.is_empty());
}

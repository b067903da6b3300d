//! Names for nodes, the store and the service: in files and links, and in everything that describes a run.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::search::{Goal, Search};
use conclave_engine::sim::{ClusterLabels, DEFAULT_CAPACITY, MILLISECOND, NodeSet, Region, Simulation};
use conclave_formats::Setup;
use conclave_formats::document::{format_scenario_json, format_scenario_yaml, parse_scenario};
use conclave_formats::link::base64_checksum::decode_envelope;
use conclave_formats::link::{ShareLink, SharedRun};
use conclave_output::report::{export_json_lines, replay_to};
use conclave_render::picture::{Boxes, Picture, StageOptions, StageState};
use conclave_text::headline::headline;
use conclave_text::why::{Question, explain, node_questions};
use conclave_text::{Names, Words, describe_event};

pub fn parse(text: &str) -> Recording {
    parse_scenario(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

pub fn moment(milliseconds: u64) -> Moment {
    Moment { at: milliseconds * MILLISECOND, steps: u64::MAX }
}

pub fn run(recording: &Recording, milliseconds: u64) -> Box<dyn Simulation> {
    replay_to(recording, moment(milliseconds), DEFAULT_CAPACITY).expect("a valid scenario")
}

#[track_caller]
pub fn assert_round_trips(recording: &Recording) {
    assert_eq!(&parse(&format_scenario_json(recording)), recording);
    assert_eq!(&parse(&format_scenario_yaml(recording)), recording);
    let link = ShareLink::from_recording(recording.clone(), 0);
    assert_eq!(ShareLink::parse(&link.encode()), Ok(link));
}

#[track_caller]
pub fn assert_only_error(fields: &str, expected: &str) {
    let errors = parse_scenario(&format!("{{ {fields} }}")).expect_err(fields);
    assert!(errors.len() == 1 && errors[0].to_string().contains(expected), "{fields}: {errors:?}");
}

const NAMED: &str = "
algorithm: raft
nodes: [alpha, Beta Two, 東京]
names: { store: bookings }
links: [{ from: alpha, to: bookings, latency: 5ms }]
initial: { 東京: { term: 1, vote: alpha } }
script:
  - { at: 1s, crash: beta_two }
  - { at: 1100ms, partition: [[alpha], [東京, N2]] }
  - { at: 1200ms, drop: { from: alpha, to: 東京, nth: 2 } }
  - { at: 1300ms, tune: { pre_vote: true }, of: ALPHA }
  - { at: 1400ms, voters: [alpha, 3] }
  - { at: 1500ms, transfer: 東京 }
interventions: [{ at: 1600ms, crash: bookings }]
";

const NUMBERED: &str = "
algorithm: raft
nodes: 3
links: [{ from: 1, to: store, latency: 5ms }]
initial: { 3: { term: 1, vote: 1 } }
script:
  - { at: 1s, crash: 2 }
  - { at: 1100ms, partition: [[1], [3, 2]] }
  - { at: 1200ms, drop: { from: 1, to: 3, nth: 2 } }
  - { at: 1300ms, tune: { pre_vote: true }, of: 1 }
  - { at: 1400ms, voters: [1, 3] }
  - { at: 1500ms, transfer: 3 }
interventions: [{ at: 1600ms, crash: store }]
";

#[test]
fn a_name_works_wherever_a_number_does() {
    let (named, numbered) = (parse(NAMED), parse(NUMBERED));
    assert_eq!(Scenario { labels: ClusterLabels::default(), ..named.scenario.clone() }, numbered.scenario);
    assert_eq!(named.actions, numbered.actions);
    assert_round_trips(&named);
    assert!(format_scenario_yaml(&named).contains("crash: Beta Two"));
}

#[test]
fn names_change_neither_the_history_nor_the_json_events() {
    let (named, numbered) = (parse(NAMED), parse(NUMBERED));
    assert_eq!(run(&named, 2_000).history().digest(), run(&numbered, 2_000).history().digest());
    let events = |recording| export_json_lines(recording, moment(2_000)).expect("a valid scenario").text;
    assert_eq!(events(&named), events(&numbered));
}

#[test]
fn awkward_names_survive_files_and_links() {
    let mut scenario = Scenario { nodes: 9, ..Scenario::new(Algorithm::first()) };
    let names = ["true", "a, b", "<b>\"x\" & 'y'", "N4", "S1", "#1: {z}", "all"];
    scenario.labels.nodes = names.map(String::from).to_vec();
    scenario.labels.store = Some("S3".into());
    scenario.labels.regions = vec![Region { name: "null".into(), nodes: NodeSet::up_to(8), ..Region::default() }];
    assert_round_trips(&Recording::new(scenario));
}

#[test]
fn reserved_and_duplicate_names_are_errors() {
    let long = "a".repeat(64);
    for name in ["leader", "Old-Leader", "store", "service", "best", "7", "'300'", "'1.5'", "N2", "n9", "S1", "x-ray"] {
        assert_only_error(&format!("algorithm: lease, nodes: [{name}, b]"), "already has a meaning");
    }
    for (fields, expected) in [
        ("nodes: [db-1, DB_1]", "nodes[1]: the name \"DB_1\" is already in use"),
        ("nodes: [a, b], names: { store: a }", "names.store: the name \"a\" is already in use"),
        ("nodes: [a, b], regions: { a: [b] }", "regions.a: the name \"a\" is already in use"),
        ("nodes: [zk-2], names: { service: zk }", "the name \"zk-2\" is already in use"),
        ("regions: { follower: [1] }", "already has a meaning"),
        ("nodes: ['']", "can't be empty"),
        (&format!("nodes: [{long}]"), "at most 63 characters"),
        ("nodes: [\"a\\e[2J\"]", "control characters"),
        ("nodes: []", "must list 1 to 25 names"),
        ("names: [a, b]", "list their names under \"nodes\""),
        ("nodes: [alpha], script: [{ at: 1s, crash: alpah }]", "did you mean \"alpha\""),
        ("nodes: [alpha], initial: { alpha: { term: 1 } }", "initial.alpha.term: "),
    ] {
        assert_only_error(&format!("algorithm: zookeeper, {fields}"), expected);
    }
}

#[test]
fn a_link_with_an_invalid_name_is_rejected() {
    let mut recording = parse(NAMED);
    recording.scenario.labels.nodes[0] = "a\u{1b}[2J".into();
    let error = ShareLink::parse(&ShareLink::from_recording(recording, 0).encode()).expect_err("an escape sequence");
    assert!(error.to_string().contains("control characters"), "{error}");
}

#[test]
fn only_runs_with_names_use_the_link_extension() {
    let bytes = |text| decode_envelope(&ShareLink::from_recording(parse(text), 0).encode()).expect("a checksum");
    let plain = bytes("{ algorithm: raft, nodes: 2 }");
    assert_eq!(plain[1..], [0, 1, 0, 0, 2, 1, 0, 0, 0, 0, 0, 0, 0, 0]);
    assert_eq!(bytes("{ algorithm: raft, nodes: [N1, N2] }"), plain);
    let extension = [2, 0, 7, 2, 1, b'a', 1, b'b', 0, 0, 1, 4, 1, 1, b'r', 2];
    let named = bytes("{ algorithm: raft, nodes: [a, b], regions: { r: [b] } }");
    assert_eq!(named[1..], [&[2], &plain[2..8], &extension, &plain[8..]].concat());

    let sides = Box::new([parse(NUMBERED).scenario, parse(NAMED).scenario]);
    let pair = ShareLink { shared: SharedRun::Pair(sides, Vec::new()), ..ShareLink::from_recording(parse(NAMED), 0) };
    assert_eq!(ShareLink::parse(&pair.encode()), Ok(pair));
}

#[test]
fn only_whole_default_names_are_replaced_and_only_once() {
    let text = "{ algorithm: lease, nodes: [a N2, b], names: { store: the store room, service: etcd } }";
    let names = Names::from_sim(run(&parse(text), 0).as_ref());
    let named = names.apply("The store rejects N1's 3·N2, not N12 or DN1. The lease service (S1) and S1 wait.");
    assert_eq!(named, "the store room rejects a N2's 3·b, not N12 or DN1. etcd and etcd wait.");
    assert_eq!(names.apply(named.as_str()), named);
    assert_eq!([names.sentence_case("b crashed"), names.sentence_case("beat b")], ["b crashed", "Beat b"]);
}

#[test]
fn no_description_of_a_named_run_has_a_default_name() {
    for algorithm in Algorithm::all() {
        let recording = parse(&format!(
            "{{ algorithm: {}, nodes: [ash, elm, oak], names: {{ store: ledger, service: keeper }},
               work: {{ job: database }}, script: [{{ when: elected, request: x }}, {{ after: 1s, pause: leader }}] }}",
            algorithm.id()
        ));
        let elected_at = Setup::from_scenario(recording.scenario.clone()).first_election_time() / MILLISECOND;
        let (words, mut texts) = (Words::for_algorithm(algorithm.id()), Vec::new());
        for delay in [0, 500, 2_500] {
            let sim = run(&recording, elected_at + delay);
            let sim = sim.as_ref();
            let nodes = sim.topology().nodes();
            let summary = headline(&words, sim);
            texts.extend([summary.title, summary.details]);
            texts.extend(sim.history().events().rev().take(300).map(|event| describe_event(&words, sim, event).text));
            for question in nodes.flat_map(|node| node_questions(&words, sim, node)).chain([Question::Headline]) {
                let explanation = explain(&words, sim, question);
                texts.extend(explanation.steps.into_iter().map(|step| step.text()).chain([explanation.question]));
            }
            let options = StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(900.0, 700.0) };
            let picture = Picture::new(StageState::from_sim(sim), &options);
            texts.extend(picture.targets().into_iter().map(|target| target.description));
            let markup = picture.render(&[], sim.now());
            texts.extend(markup.split('>').filter_map(|part| Some(part.split_once('<')?.0.to_owned())));
            texts.push(picture.describe_boxes());
        }
        for text in &texts {
            let defaults = ["N1", "N2", "N3", "S1", "S2", "he store"];
            assert!(!defaults.iter().any(|default| text.contains(default)), "{}: {text}", algorithm.id());
        }
        assert!(["ash", "ledger"].iter().all(|name| texts.iter().any(|text| text.contains(name))), "{algorithm:?}");
    }
}

#[test]
fn changing_the_size_or_algorithm_keeps_the_names_that_still_apply() {
    let text = "{ algorithm: raft, nodes: [a, b, S1], regions: { near: [a, b], far: [S1] },
                  links: [{ from: near, to: far, latency: 9ms }] }";
    let setup = Setup::from_scenario(parse(text).scenario);
    let smaller = setup.clone().with_nodes(2).scenario;
    assert_eq!(smaller, parse("{ algorithm: raft, nodes: [a, b], regions: { near: [a, b] } }").scenario);
    let switch = |id| setup.clone().with_algorithm(Algorithm::by_id(id).expect("an algorithm")).scenario;
    assert_eq!(
        (switch("zab").labels, switch("zab").links),
        (setup.scenario.labels.clone(), setup.scenario.links.clone())
    );
    assert_eq!(switch("lease").labels, ClusterLabels::default());
}

#[test]
fn a_search_shrinks_a_named_cluster_but_keeps_its_regions() {
    for (regions, size) in [("", 3), (", regions: { near: [a, b, c], far: [d, e] }", 5)] {
        let scenario =
            parse(&format!("{{ algorithm: raft, nodes: [a, b, c, d, e], without: [plurality]{regions} }}")).scenario;
        let search = Search::new(scenario, Goal::Violation, Vec::new(), 1);
        let found = (0..).find_map(|round| search.round(round, &|| true)).expect("a run");
        assert_round_trips(&Recording::new(found.clone()));
        let (minimized, _) = search.minimize(found);
        assert_eq!((minimized.nodes, minimized.labels.nodes.len()), (size, size.into()));
        assert_round_trips(&Recording::new(minimized));
    }
}

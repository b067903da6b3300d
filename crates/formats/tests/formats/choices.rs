//! `figure.choices`: how options override a scenario, and how they survive files and links.

use crate::names::{assert_only_error, assert_round_trips, parse};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::FigureOption;
use conclave_engine::sim::SECOND;
use conclave_formats::RunSource;
use conclave_formats::document::{format_scenario_json, parse_scenario};
use conclave_formats::link::ShareLink;

const BASE: &str = "algorithm: raft, nodes: 3, network: { latency: 30ms, loss: 1% }, script: [{ at: 1s, crash: 1 }]";

fn with_options(options: &str) -> String {
    format!("{{ {BASE}, until: 4s, figure: {{ show: [roles], choices: {{ label: Pick, options: [{options}] }} }} }}")
}

fn options(source: &RunSource) -> Vec<(String, Recording, Option<u64>)> {
    let options = source.choices().expect("choices").options.into_iter();
    options.map(|(label, run)| (label, run.recordings[0].clone(), run.figure_end())).collect()
}

#[test]
fn maps_are_merged_and_lists_are_replaced() {
    let text =
        with_options("{ label: a }, { label: 2, wires: { loss: 5% }, script: [{ at: 2s, pause: 2 }], until: 9s }");
    let same = parse(&format!("{{ {BASE}, until: 4s, figure: {{ show: [roles] }} }}"));
    let changed = parse(
        "{ algorithm: raft, nodes: 3, network: { latency: 30ms, loss: 5% }, script: [{ at: 2s, pause: 2 }], \
         figure: { show: [roles] }, until: 9s }",
    );
    let expected = [("a".into(), same, Some(4 * SECOND)), ("2".into(), changed, Some(9 * SECOND))];
    assert_eq!(options(&RunSource::parse(&text).expect("valid")), expected);
}

#[test]
fn the_default_option_is_the_run() {
    let source = RunSource::parse(&with_options("{ label: a }, { label: b, default: true, nodes: 4, until: 2s }"));
    let source = source.expect("valid");
    assert_eq!((source.recordings[0].scenario.nodes, source.until), (4, Some(2 * SECOND)));
    assert_eq!(source.choices().map(|choices| (choices.label, choices.default)), Some(("Pick".into(), 1)));
    assert_eq!(source.clone().choose(Some("A")).expect("an option").recordings[0].scenario.nodes, 3);
    assert!(source.choose(Some("other")).expect_err("no such option").to_string().contains("a, b"));
}

#[test]
fn every_option_survives_files_and_links() {
    for listed in [
        "{ label: a }, { label: b }",
        "{ label: 'On', store: { fencing: off } }, { label: '<\"2\">', default: true, until: 1s }, { label: c, script: [] }",
        "{ label: a, settings: { pre_vote: true } }, { label: b, algorithm: lease, nodes: [x, y], figure: { show: [log] } }",
        "{ label: a, network: null, seed: 9 }, { label: b, script: [{ when: elected, caption: c }], title: d }",
    ] {
        let source = RunSource::parse(&with_options(listed)).expect("valid");
        assert_round_trips(&source.recordings[0]);
        let written = format_scenario_json(&source.recordings[0]);
        for text in [&written, &source.url] {
            assert_eq!(options(&RunSource::parse(text).expect("valid")), options(&source), "{text}");
        }
    }
}

#[test]
fn mistakes_are_named() {
    for (listed, expected) in [
        ("{ label: a }", "2 to 6 options, but there are 1"),
        (&["{ label: a }"; 7].join(", "), "but there are 7"),
        ("{ label: a }, { nodes: 3 }", "needs a \"label\""),
        ("{ label: a }, b", "needs a \"label\""),
        ("{ label: a }, { label: a }", "two options have the label \"a\""),
        ("{ label: a, default: true }, { label: b, default: true }", "only one option"),
        ("{ label: a }, { label: b, nods: 3 }", "in the option \"b\": unknown field"),
        ("{ label: a }, { label: b, first_leader: 1 }", "can't override"),
        ("{ label: a }, { label: b, caption: c }", "entries of \"script\""),
        ("{ label: a }, { label: b, figure: { choices: {} } }", "only \"show\""),
        ("{ label: a }, { label: b, initial: { 1: { vote: 9 } } }", "in the option \"b\""),
    ] {
        assert_only_error(&format!("{BASE}, figure: {{ choices: {{ options: [{listed}] }} }}"), expected);
    }
    let choices = "choices: { options: [{ label: a }, { label: b }] }";
    assert_only_error(&format!("{BASE}, figure: {{ {choices}, button: {{ label: c, crash: 1 }} }}"), "but not both");
    assert_only_error(&format!("{BASE}, seeed: 1, figure: {{ {choices} }}"), "seeed: unknown field");
    assert_only_error(&format!("{BASE}, figure: {{ choices: [a, b] }}"), "needs a list of \"options\"");
}

#[test]
fn a_link_is_invalid_if_any_option_is() {
    let valid = parse(&with_options("{ label: a }, { label: b }"));
    let changed = |change: &dyn Fn(&mut FigureOption)| {
        let mut recording = valid.clone();
        change(&mut recording.scenario.figure.as_mut().and_then(|it| it.choices.as_mut()).expect("choices").others[0]);
        ShareLink::parse(&ShareLink::from_recording(recording, 0).encode())
    };
    assert!(changed(&|_| {}).is_ok());
    assert!(changed(&|option| option.scenario.nodes = 0).is_err());
    assert!(changed(&|option| option.label = "\u{1b}".into()).is_err());
    assert!(changed(&|option| option.scenario = valid.scenario.clone()).is_err());
}

#[test]
fn an_error_names_each_option_that_causes_it() {
    let captions = format!("script: [{}]", ["{ after: 1s, caption: c }"; 101].join(", "));
    for (shared, a, b, expected) in [
        ("first_leader: 5", "nodes: 5", "nodes: 3", &[Some("b")][..]),
        ("first_leader: 5", "nodes: 3", "nodes: 3", &[Some("a"), Some("b")]),
        ("first_leader: nobody", "nodes: 5", "nodes: 5", &[None]),
        ("script: [{ at: 1s, crash: 5 }]", "nodes: 3", "nodes: 4", &[Some("a"), Some("b")]),
        ("seed: 1", &captions, "nodes: 3", &[Some("a")]),
        ("seed: 1", &captions, &captions, &[Some("a"), Some("b")]),
        (&captions, "nodes: 3", "nodes: 4", &[None]),
        ("seed: 1", "default: maybe", "caption: c", &[Some("a"), Some("b")]),
    ] {
        let options = format!("[{{ label: a, {a} }}, {{ label: b, {b} }}]");
        let text = format!("{{ algorithm: raft, {shared}, figure: {{ choices: {{ options: {options} }} }} }}");
        let errors = parse_scenario(&text).expect_err(&text);
        let named = errors.iter().map(|error| error.message.strip_prefix("in the option \"")?.split('"').next());
        assert_eq!(named.collect::<Vec<_>>(), expected, "{errors:?}");
    }
}

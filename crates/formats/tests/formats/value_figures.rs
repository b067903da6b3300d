//! A figure shows the client and its values only if it lists that layer.

use crate::story_warnings::{assert_warns, source, warnings};
use crate::triggers::{PATRONI, assert_survives_files_and_links, figure, state_at};
use conclave_engine::playback::Recording;
use conclave_engine::sim::facts::Fate;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::document::format_scenario_yaml;
use conclave_output::report::describe_captions;
use conclave_render::figure::{FIGURE_WIDTH_PX, FigureStage, NARROW_FIGURE_WIDTH_PX};
use conclave_render::picture::{Boxes, PartKey};
use conclave_render::recorded::{ClickTargets, inline_still, record_stages};
use conclave_render::story::FigureStory;

const WRITE: [&str; 2] = ["at: 5s, request: x=1", "when: committed, caption: Done"];

fn with_values(text: &str) -> String {
    text.replace("figure: {}", "figure: { show: [roles, service, values] }")
}

fn still(recording: &Recording, at: Micros, width: f64) -> String {
    let options = FigureStage::new(&recording.scenario).options(width, Boxes::ALL);
    state_at(recording, at, |sim| inline_still(sim, &options))
}

#[test]
fn the_client_is_there_from_the_start_and_each_node_gets_the_value() {
    for algorithm in ["raft", "paxos", "zab", "kafka", PATRONI] {
        let text = figure(algorithm, &WRITE);
        assert!(!still(&source(&text).recordings[0], 9 * SECOND, FIGURE_WIDTH_PX).contains("Client"));
        let mut source = source(&with_values(&text));
        assert!(describe_captions(&source).expect("a list").contains("Client: x=1 confirmed"), "{algorithm}");
        let recording = source.recordings.remove(0);
        for width in [FIGURE_WIDTH_PX, NARROW_FIGURE_WIDTH_PX] {
            assert!(still(&recording, 0, width).contains(">Client<"), "{algorithm}");
            assert_eq!(still(&recording, 9 * SECOND, width).matches(">x=1<").count(), 4, "{algorithm}");
        }
        assert_survives_files_and_links(recording);
    }
}

#[test]
fn a_recording_has_the_client() {
    let recording = source(&with_values(&figure("raft", &WRITE))).recordings.remove(0);
    let story = FigureStory::plan(&recording, None, None, false).expect("a story");
    let options = FigureStage::new(&recording.scenario).options(FIGURE_WIDTH_PX, Boxes::ALL);
    let stages = record_stages(&story, &[options], &ClickTargets::default(), &mut |_, _| ()).expect("a recording");
    let (_, last) = stages[0].parts[&PartKey::Client].markup.0.last().expect("a change");
    assert!(last.contains("confirmed"), "{last}");
}

#[test]
fn the_layer_needs_a_write() {
    assert_warns(&with_values(&figure("raft", &["at: 1s, caption: x"])), &["\"values\" layer shows nothing"]);
}

#[test]
fn the_apps_name_is_the_clients() {
    let text = figure("raft\nnames: { app: checkout }", &WRITE);
    assert_warns(&text, &["no app to name"]);
    assert_eq!(warnings(&with_values(&text)), [""; 0]);
    let mut source = source(&with_values(&text));
    assert!(describe_captions(&source).expect("a list").contains("checkout: x=1 confirmed"));
    let recording = source.recordings.remove(0);
    assert!(still(&recording, 0, NARROW_FIGURE_WIDTH_PX).contains(">checkout<"));
    assert!(format_scenario_yaml(&recording).contains("app: checkout"));
    assert_survives_files_and_links(recording);
}

#[test]
fn an_app_has_no_second_client_beside_it() {
    let text = with_values(&figure("raft\napp: true", &WRITE));
    assert_warns(&text, &["no values to show"]);
    assert!(!still(&source(&text).recordings[0], 9 * SECOND, FIGURE_WIDTH_PX).contains(">Client<"));
}

#[test]
fn a_node_with_more_values_than_it_shows_says_so() {
    let script = ["at: 1s, request: a", "at: 2s, request: b", "at: 3s, request: c", "when: committed, caption: x"];
    let recording = source(&with_values(&figure("raft", &script))).recordings.remove(0);
    let marks = |at| still(&recording, at, FIGURE_WIDTH_PX).matches(">…<").count();
    assert_eq!([marks(3 * SECOND - 1), marks(4 * SECOND)], [0, 3]);
}

#[test]
fn a_partition_can_cut_off_the_client() {
    let script = ["at: 1s, caption: x", "at: 1s, partition: [[2, 3], [1, app]]", "at: 2s, request: x=1, to: 2"];
    let text = with_values(&figure("raft\nfirst_leader: 2\nnames: { app: shop }", &script));
    assert_warns(&text, &["the client is cut off from the node"]);
    assert_eq!(warnings(&text.replace("to: 2 }", "to: 2 } # ignore-warning")), [""; 0]);
}

#[test]
fn a_write_that_is_still_waiting_is_neither_confirmed_nor_lost() {
    for caption in ["x=2 is confirmed", "N1 confirms x=2", "x=2 is lost", "x=2 is discarded"] {
        let write = format!("at: 2s, request: x=2, to: 1, caption: {caption}");
        let script = ["at: 1s, isolate: 1", &write, "at: 3s, caption: x"];
        assert_warns(&with_values(&figure("raft\nfirst_leader: 1", &script)), &["doesn't show that"]);
    }
}

#[test]
fn a_retry_does_not_bring_back_the_discarded_attempt() {
    let script = [
        "at: 3s, isolate: 1",
        "at: 3s, request: x=2, to: 1",
        "when: elected, caption: New",
        "wait: 3s, heal: true",
        "wait: 5s, caption: x=2 is discarded",
        "wait: 1s, request: x=2",
        "when: committed, caption: Retried",
    ];
    for algorithm in ["raft\nfirst_leader: 1", "kafka", "zab\ninitial: { 1: { log: [1] } }"] {
        let text = with_values(&figure(algorithm, &script));
        assert_eq!(warnings(&text), [""; 0], "{algorithm}");
        let recording = source(&text).recordings.remove(0);
        let (holders, fates) = state_at(&recording, 30 * SECOND, |sim| {
            let holders: Vec<usize> = sim.accounts().writes().map(|trail| trail.holders().len()).collect();
            (holders, sim.facts().writes().requests.iter().map(|write| write.fate).collect::<Vec<_>>())
        });
        assert_eq!((holders, fates), (vec![0, 3], vec![Fate::Absent, Fate::Committed]), "{algorithm}");
    }
}

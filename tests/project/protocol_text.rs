//! Every id that a protocol emits has catalog text, so users never see a raw id.
#![allow(clippy::disallowed_methods, reason = "reads source files")]

use crate::sources::rust_files;
use conclave_engine::protocols::bully::Bully;
use conclave_engine::protocols::paxos::Paxos;
use conclave_engine::protocols::ring::Ring;
use conclave_engine::protocols::zab::Zab;
use conclave_engine::protocols::{kafka, lease, zookeeper};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::QuorumKind;
use conclave_engine::sim::network::message::Message;
use conclave_engine::sim::protocol::{Protocol, Timer};
use conclave_engine::sim::{FieldKind, InvariantChecker, NoteKind, SECOND, Settings};
use conclave_render::model::scene::Scene;
use conclave_render::model::{node_subtitle, stage_message};
use conclave_text::Words;
use conclave_text::headline::headline;
use std::fs;

/// The string literals that directly follow `marker` in a protocol's source files.
fn ids_after(protocol: &str, marker: &str) -> Vec<String> {
    let mut ids = Vec::new();
    let directory = if protocol == "appointed" { "kafka" } else { protocol };
    for path in rust_files(format!("crates/engine/src/protocols/{directory}")) {
        let text = fs::read_to_string(path).expect("readable source");
        for part in text.split(marker).skip(1) {
            ids.extend(part.split('"').next().map(str::to_owned));
        }
    }
    assert!(!ids.is_empty(), "nothing matches {marker}");
    ids
}

fn assert_has_text<P: Protocol>(protocol: &str, markers: &[(&str, &str)]) {
    let words = Words::for_algorithm(protocol);
    let mut needed: Vec<String> = Vec::new();
    for kind in P::Message::KINDS {
        needed.extend(["", ".sent", ".delivered"].map(|suffix| format!("message.{}{suffix}", kind.id)));
    }
    for name in P::Timer::NAMES {
        needed.extend(["", ".fired"].map(|suffix| format!("timer.{name}{suffix}")));
    }
    for invariant in P::Checker::INVARIANTS {
        needed.extend(["", ".violated"].map(|suffix| format!("property.{}{suffix}", invariant.id)));
    }
    for field in P::Settings::FIELDS {
        needed.extend(["", ".hint"].map(|suffix| format!("setting.{}{suffix}", field.id)));
        if let FieldKind::Choice(choices) = field.kind {
            needed.extend(choices.iter().map(|choice| format!("choice.{choice}")));
        }
    }
    needed.extend(P::Settings::PRESETS.iter().map(|(name, _)| format!("preset.{name}")));
    for (group, marker) in markers {
        needed.extend(ids_after(protocol, marker).iter().map(|id| format!("{group}.{id}")));
    }
    for (_, id) in P::Settings::PRESETS.iter().flat_map(|(_, preset)| P::legend(&preset())) {
        assert!(stage_message("legend", id).is_some(), "{protocol} has no legend text for {id}");
    }
    // The lines shown inside nodes are stage messages, which all protocols share.
    let has_text = |id: &&String| match id.strip_prefix("line.") {
        Some(line) => stage_message("line", line).is_some(),
        None => words.find(id).is_some(),
    };
    let missing: Vec<&String> = needed.iter().filter(|id| !has_text(id)).collect();
    assert!(missing.is_empty(), "{protocol} has no text for {missing:?}");
}

#[test]
fn bully_has_text_for_every_id() {
    assert_has_text::<Bully>(
        "bully",
        &[
            ("reason", "Reason(\""),
            ("line", ".subtitle = Some((\""),
            ("row", ".add_row(\""),
            ("row", ".add_durable_row(\""),
            ("reason", "then_some(\""),
        ],
    );
}

#[test]
fn paxos_has_text_for_every_id() {
    assert_has_text::<Paxos>(
        "paxos",
        &[
            ("reason", "Reason(\""),
            ("reason", "reject(\""),
            ("line", "Some((\""),
            ("row", ".add_row(\""),
            ("row", ".add_durable_row(\""),
            ("row", "row(\""),
        ],
    );
    let words = Words::for_algorithm("paxos");
    for kind in [QuorumKind::Answers, QuorumKind::Promises, QuorumKind::Accepts, QuorumKind::Heard] {
        assert!(words.find(&format!("bench.{}", kind.id())).is_some(), "{kind:?}");
    }
}

/// Pairs of an id group and the source text that precedes its ids, common to several protocols.
const COMMON_MARKERS: &[(&str, &str)] =
    &[("reason", "Reason(\""), ("row", ".add_row(\""), ("row", ".add_durable_row(\"")];

#[test]
fn zab_has_text_for_every_id() {
    assert_has_text::<Zab>("zab", COMMON_MARKERS);
    assert_has_text::<Zab>(
        "zab",
        &[("title", "label_id: \""), ("value", "return \""), ("line", ".subtitle = Some((\"")],
    );
}

#[test]
fn zookeeper_has_text_for_every_id() {
    assert_has_text::<zookeeper::Process>("zookeeper", COMMON_MARKERS);
    assert_has_text::<zookeeper::Process>("zookeeper", &[("line", "=> (\""), ("title", "is_leader => \"")]);
}

#[test]
fn lease_has_text_for_every_id() {
    assert_has_text::<lease::Process>("lease", COMMON_MARKERS);
    assert_has_text::<lease::Process>(
        "lease",
        &[("title", "label_id: \""), ("line", ".subtitle = Some((\""), ("reason", "then_some(\"")],
    );
}

#[test]
fn kafka_has_text_for_every_id() {
    assert_has_text::<kafka::Process>("appointed", COMMON_MARKERS);
    assert_has_text::<kafka::Process>("appointed", &[("line", ".subtitle = Some((\""), ("title", "label_id: \"")]);
}

#[test]
fn ring_has_text_for_every_id() {
    assert_has_text::<Ring>(
        "ring",
        &[
            ("reason", "Reason(\""),
            ("reason", "suspend(invariant, \""),
            ("row", ".add_row(\""),
            ("line", "((\""),
            ("title", "(Role::Follower, \""),
        ],
    );
}

#[test]
fn synchronous_protocols_have_text_for_every_broken_assumption() {
    let source = fs::read_to_string("crates/engine/src/sim/checks/invariants.rs").expect("readable source");
    let body = source.split("fn why_not_synchronous").nth(1).and_then(|rest| rest.split("\n    }\n").next());
    let reasons: Vec<&str> = body.expect("the function").split('"').skip(1).step_by(2).collect();
    assert_eq!(reasons.len(), 4, "{reasons:?}");
    for protocol in ["bully", "ring"] {
        let words = Words::for_algorithm(protocol);
        assert!(reasons.iter().all(|reason| words.find(&format!("reason.{reason}")).is_some()), "{protocol}");
    }
}

#[test]
fn every_rule_has_text() {
    use conclave_engine::sim::Rule;
    for (protocol, prefix, last) in [
        ("bully", 'B', 9),
        ("paxos", 'P', 17),
        ("zab", 'Z', 26),
        ("zookeeper", 'K', 10),
        ("lease", 'L', 7),
        ("appointed", 'A', 10),
        ("ring", 'C', 9),
    ] {
        let words = Words::for_algorithm(protocol);
        for number in 1..=last {
            assert!(words.rule(Rule::new(prefix, number)).is_some(), "{prefix}-{number}");
        }
    }
}

/// Two names for the same number would look like two different numbers.
#[test]
fn leader_node_and_headline_use_the_same_name_for_the_term() {
    for algorithm in Algorithm::all() {
        let mut sim = Scenario::new(algorithm).open_with_history(1_000).expect("valid scenario");
        sim.run_until(20 * SECOND);
        let leader = sim.leader().expect("a leader");
        let scene = Scene::from_sim(sim.as_ref());
        let node = scene.nodes.iter().find(|node| node.process == Some(leader)).expect("the leader is drawn");
        let (label, title) =
            (node_subtitle(node, false), headline(&Words::for_algorithm(algorithm.id()), sim.as_ref()).title);
        let has_number = label.contains(|ch: char| ch.is_ascii_digit());
        assert!(!has_number || title.contains(&label), "{}: {label}, but {title}", algorithm.id());
    }
}

#[test]
fn every_note_has_text() {
    for protocol in Algorithm::all().map(Algorithm::id) {
        for source in ids_after(protocol, "Note::") {
            let name = source.split(|letter: char| !letter.is_alphabetic()).next().expect("a variant");
            let kind = NoteKind::ALL.iter().find(|kind| format!("{kind:?}") == name).expect("a known note");
            let text = Words::for_algorithm(protocol).message(&format!("report.{}", kind.id()));
            assert!(text.is_some(), "{protocol} has no text for {name}");
        }
    }
}

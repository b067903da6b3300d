//! Fuzzes share links: no corrupted or malicious link may cause a panic, or use excessive time or memory.
#![allow(clippy::disallowed_methods, reason = "measures its own time and memory use")]

use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Recording, SeekTarget, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{
    END_OF_TIME, Fault, MILLISECOND, MessageSelector, Pcg, ProcessId, ResumeOrder, SECOND, Target, Value,
};
use conclave_formats::document::parse_scenario;
use conclave_formats::link::base64_checksum::{decode_envelope, encode_envelope};
use conclave_formats::link::{ShareLink, SharedRun};
use conclave_test_support::sweep;
use conclave_text::localized_scenario;
use std::time::{Duration, Instant};

/// Scenarios whose initial state has numbers near the limit, so that mutations push them over it.
fn large_initial_states() -> [Recording; 7] {
    let documents = [
        r#"{ "algorithm": "raft", "initial": { "1": { "term": 2000000000, "vote": 2, "log": [1, 2000000000] } } }"#,
        r#"{ "algorithm": "paxos", "initial": { "1": { "promised": [2000000000, 2], "used": 2000000000 }, "2": { "accepted": { "1": [[3, 1], "x"] } } } }"#,
        r#"{ "algorithm": "zab", "initial": { "1": { "accepted_epoch": 2000000000, "zxid": [3, 5] }, "2": { "log": [1, 2, 2000000000] } } }"#,
        r#"{ "algorithm": "bully", "initial": { "1": { "incarnation": 2000000000 } } }"#,
        r#"{ "algorithm": "zookeeper", "initial": { "S1": { "created": 2000000000 } } }"#,
        r#"{ "algorithm": "lease", "initial": { "S1": { "transitions": 2000000000 } } }"#,
        r#"{ "algorithm": "appointed", "initial": { "1": { "log": [1, 2, 2000000000] } } }"#,
    ];
    documents.map(|text| parse_scenario(text).unwrap_or_else(|error| panic!("{text} {error:?}")))
}

/// Decoded link payloads to mutate.
fn corpus() -> Vec<Vec<u8>> {
    let document = parse_scenario(include_str!("../../../docs/examples/everything.json")).expect("the example");
    let regions = parse_scenario(include_str!("../../../docs/examples/regions.yaml")).expect("the example");
    let builtins = BuiltinScenario::all().map(|builtin| Recording::new(localized_scenario(builtin)));
    let defaults = Algorithm::all().map(|algorithm| {
        let mut recording = Recording::new(Scenario::default_view(algorithm));
        let actions = [
            Fault::Crash(Target::Leader),
            Fault::Drift(Target::Process(ProcessId::Node(2)), 100_000),
            Fault::Duplicate(MessageSelector::Matching { kind: None, from: None, to: None }),
            Fault::Pause(Target::MostFollowed),
            Fault::Resume(Target::Process(ProcessId::Node(1)), ResumeOrder::Random),
            Fault::Partition(vec![
                vec![Target::Process(ProcessId::Node(1))],
                vec![Target::Process(ProcessId::Node(2))],
            ]),
        ];
        let action = |(index, fault)| UserAction { at: 100 * MILLISECOND * (1 + index as u64), after_steps: 0, fault };
        recording.actions = actions.into_iter().enumerate().map(action).collect();
        recording
    });
    let singles = builtins.chain(defaults).chain([document, regions]).chain(large_initial_states()).map(|recording| {
        let mut player = Player::new(recording).expect("a valid scenario");
        player.seek(SECOND);
        ShareLink::from_player(&player, None)
    });
    let sides =
        ["raft", "zookeeper"].map(|id| Scenario::default_view(Algorithm::by_id(id).expect("a known algorithm")));
    let pair = ShareLink {
        shared: SharedRun::Pair(Box::new(sides.clone()), Vec::new()),
        ..ShareLink::from_recording(Recording::new(sides[0].clone()), SECOND)
    };
    singles.chain([pair]).map(|link| decode_envelope(&link.encode()).expect("a valid checksum")).collect()
}

/// Makes one or two random edits: deleting, inserting or replacing bytes, or truncating.
fn mutate(bytes: &mut Vec<u8>, rng: &mut Pcg) {
    for _ in 0..=rng.between(0, 1) {
        let at = rng.between(0, bytes.len().max(1) as u64 - 1) as usize;
        let byte = [0, 1, 0x7f, 0x80, 0xff, rng.next_u32() as u8][rng.between(0, 5) as usize];
        match rng.between(0, 5) {
            0 => drop(bytes.splice(at..(at + 1).min(bytes.len()), [])),
            1 => bytes.insert(at, byte),
            2 => bytes.truncate(at),
            3 => drop(bytes.splice(at..at, [0xff, 0xff, 0xff, 0xff, 0x0f])),
            _ => {
                if let Some(old) = bytes.get_mut(at) {
                    *old = byte;
                }
            }
        }
    }
}

fn peak_memory_megabytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find(|line| line.starts_with("VmHWM:")).unwrap_or("");
    line.chars().filter(char::is_ascii_digit).collect::<String>().parse::<u64>().unwrap_or(0) / 1_024
}

fn replay(link: &ShareLink, steps: u64) {
    for recording in link.recordings() {
        let mut player = Player::new(recording).expect("a link that parses is a valid scenario");
        for _ in 0..steps {
            player.step();
        }
    }
}

#[test]
fn mutated_links_never_panic_or_exhaust_resources() {
    let corpus = corpus();
    let mut rng = Pcg::new(2_026, 1);
    let (mut valid_count, mut slowest) = (0, Duration::ZERO);
    let iterations = sweep::size(3_000, 300_000);
    for iteration in 0..iterations {
        let mut bytes = corpus[rng.between(0, corpus.len() as u64 - 1) as usize].clone();
        let text = if iteration % 4 == 0 {
            // Corruption in transit, which the checksum detects.
            let mut text = encode_envelope(&bytes).into_bytes();
            mutate(&mut text, &mut rng);
            String::from_utf8_lossy(&text).into_owned()
        } else {
            // Deliberate tampering, with a recomputed checksum.
            mutate(&mut bytes, &mut rng);
            encode_envelope(&bytes)
        };
        let start = Instant::now();
        let parsed = ShareLink::parse(&text);
        slowest = slowest.max(start.elapsed());
        if let Ok(link) = parsed {
            valid_count += 1;
            assert_eq!(ShareLink::parse(&link.encode()).as_ref(), Ok(&link), "{text}");
            // Locating a digest mismatch takes a separate replay, so exercise that only occasionally.
            if valid_count % 2_000 == 0 {
                for recording in link.recordings() {
                    let fresh = recording.scenario.open_with_history(1).expect("a valid scenario");
                    link.divergence_message(0, &recording, fresh.as_ref());
                }
            }
            let steps = if valid_count % 400 == 0 { 20_000 } else { 60 };
            let result = std::panic::catch_unwind(|| replay(&link, steps));
            assert!(result.is_ok(), "{text}\n{link:?}");
        }
    }
    assert!(valid_count > iterations / 20, "too few links parsed: {valid_count}");
    assert!(slowest < Duration::from_secs(2), "the slowest parse took {slowest:?}");
    assert!(peak_memory_megabytes() < 1_500, "{} MB", peak_memory_megabytes());
}

fn assert_seek_aborts(recording: Recording) {
    let link = ShareLink {
        moment: Moment { at: END_OF_TIME, steps: u64::MAX },
        ..ShareLink::from_recording(recording, END_OF_TIME)
    };
    let parsed = ShareLink::parse(&link.encode()).expect("valid input");
    let SharedRun::Single(recording) = parsed.shared else { panic!("one run") };
    let start = Instant::now();
    let mut player = Player::new(recording).expect("a valid scenario");
    assert!(!player.seek_bounded(SeekTarget::Moment(parsed.moment)));
    // Stepping on from there must stay within the limits too.
    for _ in 0..200 {
        player.step();
    }
    assert!(start.elapsed() < Duration::from_secs(120));
    assert!(peak_memory_megabytes() < 1_500, "{} MB", peak_memory_megabytes());
}

mod long {
    use super::*;

    #[test]
    fn seeking_in_worst_case_links_aborts_in_time() {
        let mut scenario = Scenario::new(Algorithm::by_id("raft").expect("raft"));
        scenario.nodes = 25;
        scenario.network.latency = (60 * SECOND, 60 * SECOND);
        for field in scenario.algorithm.fields() {
            if let conclave_engine::sim::FieldKind::Range { low, .. } = field.kind {
                scenario.settings.push((field.key, Value::Range(low, low)));
            }
            if let conclave_engine::sim::FieldKind::Duration { low, .. } = field.kind {
                scenario.settings.push((field.key, Value::Duration(low)));
            }
        }
        assert_seek_aborts(Recording::new(scenario));
        // Duplicate every in-flight message 60 times over.
        let mut duplicated = Recording::new(Scenario::new(Algorithm::by_id("raft").expect("raft")));
        duplicated.scenario.network.latency = (SECOND, SECOND);
        let duplicate = Fault::Duplicate(MessageSelector::Matching { kind: None, from: None, to: None });
        let actions = (0..60).map(|_| UserAction { at: 2 * SECOND, after_steps: 0, fault: duplicate.clone() });
        duplicated.actions = actions.collect();
        assert_seek_aborts(duplicated);
    }
}

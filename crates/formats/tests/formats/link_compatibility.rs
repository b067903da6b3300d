//! Links from earlier releases replay the same run, because their numbers and preset values are frozen.

use crate::share_links::{open_link, raft};
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{ENGINE_REVISION, Recording};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{SECOND, Value};
use conclave_formats::document::parse_scenario;
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Page};
use conclave_output::report::export_json_lines;
use conclave_test_support::sweep;

/// The golden links come from earlier releases. Never change one; add a line when the format gains a feature.
#[test]
fn links_from_earlier_versions_replay_the_same_run() {
    let golden = include_str!("../../../../tests/golden/links.txt");
    let lines: Vec<&str> = golden.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 3);
    for (index, line) in lines.into_iter().enumerate() {
        let (player, link) = open_link(line);
        let difference = link.divergence_message(0, player.recording(), player.sim());
        match index {
            // This link assigns a workload mid-run, which existing leaders ignored in engine revision 1.
            2 => assert!(
                difference.is_some_and(|text| text.contains("diverges from the original at 4,540 ms")),
                "{line}"
            ),
            _ => assert_eq!(difference, None, "{line}"),
        }
        assert_eq!(link.encode(), line);
    }
}

/// The scenario that a preset yields in a link from the given engine revision.
fn preset_at_revision(revision: u32, algorithm: Algorithm, preset: &'static str) -> Scenario {
    let scenario = Scenario { preset, ..Scenario::new(algorithm) };
    let link = ShareLink { engine_revision: revision, ..ShareLink::from_recording(Recording::new(scenario), 0) };
    let link = ShareLink::parse(&link.encode()).expect("valid input");
    link.scenarios()[0].clone()
}

/// A setting's value as `link_numbers.txt` spells it.
fn frozen_form(value: Value) -> String {
    match value {
        Value::Bool(flag) => format!("Switch({flag})"),
        Value::Duration(micros) => format!("Span({micros})"),
        Value::Probability(ppm) => format!("Chance({ppm})"),
        other => format!("{other:?}"),
    }
}

/// Links omit default values and refer to items by number, so both may only be extended, or old links would change
/// meaning. Corrected preset values are listed in `scenarios/legacy_presets.rs`.
#[test]
fn presets_keys_and_numbers_are_frozen() {
    let mut current = Vec::new();
    for algorithm in Algorithm::all() {
        let (key, id) = (algorithm.key(), algorithm.id());
        current.push(format!("{key} {id}"));
        for (index, preset) in algorithm.presets().iter().enumerate() {
            let scenario = preset_at_revision(6, algorithm, preset);
            let value = |field: &conclave_engine::sim::Field| {
                let value = scenario.setting(field.key).expect("a preset");
                format!("{}.{}={}", field.key, field.id, frozen_form(value))
            };
            let values: Vec<String> = algorithm.fields().iter().map(value).collect();
            current.push(format!("{id} preset {index} {preset}: {}", values.join(" ")));
        }
        let kinds: Vec<&str> = algorithm.message_kinds().iter().map(|kind| kind.id).collect();
        current.push(format!("{id} messages: {}", kinds.join(" ")));
        let rules: Vec<&str> = algorithm.switches().iter().map(|rule| rule.id).collect();
        current.push(format!("{id} without: {}", rules.join(" ")));
    }
    let Scenario { network, pauses, workload, store, .. } = Scenario::new(raft());
    // The file has the former name of the mode that checks whatever tokens it gets.
    let fencing = format!("{:?}", store.fencing).replace("Auto", "On");
    current.extend([
        format!(
            "Wires {{ latency: {:?}, tail_chance: {}, tail_latency: {:?}, loss: {}, duplicate: {}, disk: {:?} }}",
            network.latency,
            network.tail_probability,
            network.tail_latency,
            network.loss,
            network.duplicate,
            network.disk_latency
        ),
        format!("Pauses {{ every: {}, length: {:?} }}", pauses.interval, pauses.duration),
        format!(
            "Work {{ job: {:?}, pace: {}, takes: {}, raise_fence: {}, clock_token: {} }}",
            workload.job, workload.interval, workload.duration, workload.raise_fence, workload.clock_token
        ),
        format!("Guard {{ fencing: {fencing}, grants_tokens: {} }}", store.grants_tokens),
    ]);
    for frozen in include_str!("../../../../tests/golden/link_numbers.txt").lines() {
        let extends_frozen = |line: &String| {
            line.strip_prefix(frozen).is_some_and(|suffix| suffix.is_empty() || suffix.starts_with([' ', ',']))
        };
        assert!(
            current.iter().any(extends_frozen),
            "links rely on this:\n{frozen}\ncurrent values:\n{}",
            current.join("\n")
        );
    }
}

/// Through engine revision 6, the Kubernetes preset released the lease when the leader stepped down.
#[test]
fn old_link_uses_the_preset_values_of_its_revision() {
    let lease = Algorithm::by_id("lease").expect("lease");
    let release = conclave_engine::sim::field_by_id(lease.fields(), "release").expect("a setting").key;
    assert_eq!(lease.preset_value("kubernetes", release), Some(Value::Bool(false)));
    let old = preset_at_revision(6, lease, "kubernetes");
    assert_eq!(old.setting(release), Some(Value::Bool(true)));
    assert_eq!(preset_at_revision(ENGINE_REVISION, lease, "kubernetes").setting(release), Some(Value::Bool(false)));
    // Explicit values in an old link are kept, and sharing an old link again preserves its preset values.
    let mut overridden = old.clone();
    overridden
        .settings
        .iter_mut()
        .filter(|(key, _)| *key == release)
        .for_each(|(_, value)| *value = Value::Bool(false));
    let link = |scenario: &Scenario, revision| ShareLink {
        engine_revision: revision,
        ..ShareLink::from_recording(Recording::new(scenario.clone()), 0)
    };
    assert_eq!(ShareLink::parse(&link(&overridden, 6).encode()).expect("valid input").scenarios(), [overridden]);
    assert_eq!(ShareLink::parse(&link(&old, ENGINE_REVISION).encode()).expect("valid input").scenarios(), [old]);
}

/// The notice about a link from an older engine, up to the time at which the run diverges.
pub fn older_engine_notice(revision: u32) -> String {
    format!(
        "This link was created with an older simulation engine (revision {revision}; this is revision {ENGINE_REVISION}). \
         The run diverges from the original at "
    )
}

/// Each golden link is from engine revision 6. It crashes the leader at 20 s and opens at 60 s.
#[test]
fn old_preset_links_open_and_report_any_divergence() {
    let prefix = older_engine_notice(6);
    let golden = include_str!("../../../../tests/golden/links_of_presets.txt");
    for line in golden.lines().filter(|line| !line.starts_with('#')) {
        let (player, link) = open_link(line);
        let difference = link.divergence_message(0, player.recording(), player.sim());
        assert!(difference.as_ref().is_none_or(|notice| notice.starts_with(&prefix)), "{difference:?}: {line}");
    }
    assert_eq!(golden.lines().filter(|line| !line.starts_with('#')).count(), 24);
}

/// The number of events in the first 200 s of a run, and a hash of their times and kinds.
fn event_fingerprint(recording: &Recording) -> String {
    let events = export_json_lines(recording, Moment { at: 200 * SECOND, steps: u64::MAX }).expect("a valid run").text;
    let lines = events.lines().filter(|line| line.starts_with(r#"{"at_us""#));
    let prefixes: Vec<&str> = lines.filter_map(|line| line.split(r#","event":"#).next()).collect();
    let hash = prefixes.concat().bytes().fold(0u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
    format!("{} {hash}", prefixes.len())
}

#[test]
fn links_to_corrected_runs_play_as_before_even_when_shared_again() {
    let golden = include_str!("../../../../tests/golden/links_of_corrections.txt");
    let lines: Vec<&str> = golden.lines().filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 19);
    for line in sweep::sample(lines, 7) {
        let (payload, expected) = line.split_once(' ').expect("a link and its fingerprint");
        let recording = ShareLink::parse(payload).expect("a valid link").recordings().remove(0);
        assert_eq!(event_fingerprint(&recording), expected, "{payload}");
        let shared_again = ShareLink::from_recording(recording.clone(), 0).encode();
        assert_eq!(ShareLink::parse(&shared_again).expect("a valid link").recordings(), [recording]);
    }
}

#[test]
fn old_comparison_link_keeps_its_fault_schedule() {
    let Page::Compare(comparison, _) = AppRoute::parse("#/compare/zab+bully/crash?sync=0").page else {
        panic!("a comparison")
    };
    let side =
        |side| ShareLink { engine_revision: 10, ..ShareLink::from_recording(comparison.setup(side).recording(), 0) };
    let link = ShareLink::from_pair(side(0), side(1), true).expect("two runs");
    let route = AppRoute::parse(&format!("#/compare?s={}", link.encode()));
    assert!(matches!(route.page, Page::Compare(restored, Some(_)) if restored == comparison));
}

#[test]
fn old_link_without_checksums_warns_only_if_a_fix_may_change_its_run() {
    let warning = |fields: &str, engine_revision| {
        let recording = parse_scenario(&format!("{{ algorithm: raft, {fields} }}")).expect("a valid scenario");
        let link = ShareLink { engine_revision, ..ShareLink::from_recording(recording, 0) };
        let (player, link) = open_link(&link.encode());
        link.divergence_message(0, player.recording(), player.sim())
    };
    let affected = "settings: { preset: etcd }, without: [no_log_check]";
    assert!(warning(affected, 10).is_some_and(|text| text.ends_with("The run may differ from the original.")));
    assert_eq!(warning(affected, ENGINE_REVISION), None);
    assert_eq!(warning("settings: { preset: etcd }", 10), None);
    assert_eq!(warning("without: [no_log_check]", 10), None);
}

#[test]
fn old_link_warns_if_it_waits_for_the_detection_of_a_healthy_leaders_loss() {
    let warns = |fault: &str, engine_revision| {
        let script = format!("[{{ at: 1s, {fault} }}, {{ when: detected, crash: 3 }}]");
        let recording = parse_scenario(&format!("{{ algorithm: raft, script: {script} }}")).expect("a valid scenario");
        let link = ShareLink { engine_revision, ..ShareLink::from_recording(recording, 2_000_000) };
        let (player, link) = open_link(&link.encode());
        link.divergence_message(0, player.recording(), player.sim()).is_some()
    };
    let cut = "cut: { from: leader, to: follower }";
    assert!(warns(cut, 16));
    assert!(!warns(cut, ENGINE_REVISION) && !warns("crash: leader", 16));
}

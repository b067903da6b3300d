//! A listing shows the algorithm as it is configured, and folds away the extensions that are off.

use crate::pseudocode_runs::{algorithm, assert_in_order, configured, line_with, listing, open, setting_key, shown};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Entry, InitialState, Scenario};
use conclave_engine::sim::{Fault, FieldKind, ProcessId, SECOND, SettingScope, Target, Value};
use conclave_learn::pseudocode::{Row, Tracer};
use std::collections::BTreeSet;

const ON: Value = Value::Bool(true);
const TRANSFER: Fault = Fault::Transfer { from: Target::Leader, to: None };
const RAFT_EXTENSIONS: &[&str] = &["PreVote", "pre-", "CheckQuorum", "heard from", "priority", "transfer", "lease"];

fn shows(tracer: &Tracer, process: Option<ProcessId>, text: &str) -> bool {
    tracer.rows(process).iter().any(|row| row.text.contains(text))
}

#[test]
fn default_raft_has_at_most_20_lines_and_no_extensions() {
    for scenario in [Scenario::new(algorithm("raft")), Scenario::default_view(algorithm("raft"))] {
        let listing = shown(scenario);
        assert!(listing.lines().count() <= 20, "{listing}");
        assert!(!RAFT_EXTENSIONS.iter().any(|extension| listing.contains(extension)), "{listing}");
    }
}

#[test]
fn the_default_raft_listing_is_figure_2() {
    let listing = shown(Scenario::new(algorithm("raft")));
    conclave_test_support::golden::assert_golden("tests/golden/raft_listing.txt", &listing);
}

#[test]
fn each_preset_shows_its_own_extensions() {
    // The algorithm, a text, and the presets whose listings have it.
    let cases: &[(&str, &str, &[&str])] = &[
        ("raft", "I know this term's leader", &["etcd", "raft_rs", "tikv", "cockroachdb"]),
        ("raft", "if I restarted", &["tikv", "cockroachdb"]),
        ("raft", "(CheckQuorum)", &["etcd", "tikv", "cockroachdb"]),
        ("raft", "leaderLeaseTimeout", &["hashicorp_raft", "consul", "vault", "nomad"]),
        ("bully", "Ping", &["elasticsearch"]),
        ("bully", "OK", &["lan", "wan"]),
        ("paxos", "lease", &["lan", "riak_ensemble"]),
        ("paxos", "probe", &["riak_ensemble"]),
        ("paxos", "slot", &["lan", "cocagne", "riak_ensemble"]),
        ("zookeeper", "watch the first znode", &["herd", "hbase", "hdfs"]),
        ("lease", "grace period", &["chubby"]),
        ("lease", "lockDelay", &["consul", "chubby"]),
        ("lease", "lags", &["patroni"]),
        ("lease", "every second", &["patroni", "consul", "chubby"]),
        ("appointed", "shut down", &["kraft", "kafka_zookeeper", "kafka_4"]),
        ("appointed", "ELR", &["kafka_4"]),
        ("appointed", "unclean", &[]),
    ];
    for &(id, text, expected) in cases {
        let presets = algorithm(id).presets().into_iter();
        let found: Vec<_> = presets.filter(|preset| shown(configured(id, preset, &[])).contains(text)).collect();
        assert_eq!(found, expected, "{id}: `{text}`");
    }
}

#[test]
fn the_listing_follows_a_setting_that_changes_during_the_run() {
    let scenario = Scenario::new(algorithm("raft"));
    let key = setting_key(&scenario, "pre_vote");
    let (mut player, mut tracer) = open(scenario);
    player.advance(SECOND);
    let before = player.moment();
    player.apply_action(Fault::ChangeSetting(SettingScope::Protocol, key, ON));
    tracer.seek(player.recording(), player.moment());
    assert!(shows(&tracer, None, "send PreVote"));
    tracer.seek(player.recording(), before);
    assert!(!shows(&tracer, None, "PreVote"));
}

#[test]
fn a_node_without_pre_vote_still_answers_a_node_that_has_it() {
    let mut scenario = Scenario::new(algorithm("raft"));
    let (n1, n2) = (ProcessId::Node(1), ProcessId::Node(2));
    let settings = vec![(setting_key(&scenario, "pre_vote"), ON)];
    scenario.initial.push(InitialState { settings, ..InitialState::new(n2) });
    let (_, tracer) = open(scenario);
    assert!(shows(&tracer, Some(n2), "send PreVote") && !shows(&tracer, Some(n1), "send PreVote"));
    assert!(shows(&tracer, Some(n1), "on PreVote") && shows(&tracer, Some(n1), "except PreVote"));
}

#[test]
fn a_leadership_transfer_unfolds_its_lines() {
    let (mut player, mut tracer) = open(configured("raft", "etcd", &[]));
    player.advance(5 * SECOND);
    tracer.seek(player.recording(), player.moment());
    assert!(!shows(&tracer, None, "transfer"));
    player.apply_action(TRANSFER);
    tracer.seek(player.recording(), player.moment());
    let listing: String = tracer.rows(None).iter().map(|row| row.text).collect();
    assert_in_order(&listing, &["heard from my leader", "unless it is marked", "send it TimeoutNow", "on TimeoutNow"]);
}

/// Whether every heading has a body, and every indented row is below the line that it is nested in.
fn is_well_formed(algorithm: Algorithm, rows: &[Row]) -> bool {
    let lines = listing(algorithm).lines;
    rows.iter().enumerate().all(|(position, row)| {
        let has_body = rows.get(position + 1).is_some_and(|next| next.line.depth() > row.line.depth());
        let parent = lines[..row.index].iter().rposition(|above| above.depth() < row.line.depth());
        (has_body || !row.text.ends_with(':')) && parent.is_none_or(|parent| rows.iter().any(|row| row.index == parent))
    })
}

#[test]
fn a_disabled_rule_is_shown_even_if_its_extension_is_off() {
    for algorithm in Algorithm::all() {
        for (bit, switch) in algorithm.switches().iter().enumerate() {
            let has_line = listing(algorithm).lines.iter().any(|line| line.switch == Some(switch.id));
            for preset in algorithm.presets() {
                let mut scenario = Scenario { preset, ..Scenario::new(algorithm) };
                scenario.set_disabled_rules(1 << bit);
                let rows = open(scenario).1.rows(None);
                assert_eq!(rows.iter().any(|row| row.line.switch == Some(switch.id)), has_line, "{}", switch.id);
                assert!(is_well_formed(algorithm, &rows), "{} in {preset}", switch.id);
            }
        }
    }
}

#[test]
fn a_switch_can_remove_a_single_clause() {
    let raft = algorithm("raft");
    let rows = open(Scenario::new(raft)).1.rows(None);
    let row = rows.iter().find(|row| row.index == line_with(raft, "no-op")).expect("the row");
    let spans: Vec<_> = row.spans().iter().map(|span| (span.text, span.is_trigger, span.is_clause)).collect();
    let rest = " send AppendEntries(currentTerm) to all others, now and every heartbeat";
    let clause = "append a no-op entry once;";
    assert_eq!(spans, [("as leader:", true, false), (" ", false, false), (clause, false, true), (rest, false, false)]);
}

/// The values of a setting that can turn an extension on or off.
fn extremes(kind: FieldKind) -> Vec<Value> {
    match kind {
        FieldKind::Bool => vec![Value::Bool(false), ON],
        FieldKind::Choice(choices) => (0..choices.len() as u8).map(Value::Choice).collect(),
        FieldKind::Count { low: 0, .. } => vec![Value::Count(0), Value::Count(3)],
        FieldKind::Duration { low: 0, .. } => vec![Value::Duration(0), Value::Duration(SECOND)],
        _ => Vec::new(),
    }
}

#[test]
fn every_wording_is_shown_under_some_settings_and_every_listing_is_well_formed() {
    for algorithm in Algorithm::all() {
        let mut seen = BTreeSet::new();
        for preset in algorithm.presets() {
            let scenario = Scenario { preset, ..Scenario::new(algorithm) };
            let fields = open(scenario.clone()).0.sim().setting_fields();
            let changes =
                fields.iter().flat_map(|field| extremes(field.kind).into_iter().map(|value| (field.key, value)));
            for (key, value) in changes {
                for script in [Vec::new(), vec![Entry::at(SECOND, TRANSFER)]] {
                    let changed = Scenario { settings: vec![(key, value)], script, ..scenario.clone() };
                    let rows = open(changed).1.rows(None);
                    assert!(is_well_formed(algorithm, &rows), "{} {preset}, setting {key}", algorithm.id());
                    seen.extend(rows.iter().map(|row| row.text));
                }
            }
        }
        if algorithm.id() == "lease" {
            let settings = [("synchronous_mode", ON), ("failsafe_mode", ON)];
            let strict = [("synchronous_mode", ON), ("synchronous_mode_strict", ON)];
            for settings in [&settings[..], &strict] {
                seen.extend(open(configured("lease", "patroni", settings)).1.rows(None).iter().map(|row| row.text));
            }
        }
        let texts = listing(algorithm).lines.iter().flat_map(|line| line.texts());
        let unseen: Vec<_> = texts.filter(|text| !seen.contains(text)).collect();
        assert!(unseen.is_empty(), "{}: {unseen:#?}", algorithm.id());
    }
}

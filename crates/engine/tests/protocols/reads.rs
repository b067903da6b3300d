//! Read consistency as clients see it, for ReadIndex, lease and local reads.

use conclave_engine::lab::{Metric, TrialRunner};
use conclave_engine::protocols::raft::{Raft, ReadMode, Settings};
use conclave_engine::search::{Goal, Search};
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, ProcessId, RequestOutcome, Simulation, Target, WorldConfig, check_linearizability,
};
use conclave_formats::document::{parse_experiment, parse_scenario, parse_search_goal};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use conclave_test_support::run_summary::{SummaryJson, event_lines, play};

/// Isolates leader N1, whose clock drifts by `rate`, writes `x=2` at the new leader N2, then reads from both.
fn run_stale_leader(reads: &str, rate: &str, read_at: &str) -> SummaryJson {
    let json = format!(
        r#"{{ "algorithm": "raft", "nodes": 3, "wires": {{ "latency": "5ms" }},
        "settings": {{ "preset": "etcd", "reads": "{reads}", "tick": "0ms", "election_timeout": ["1s", "1900ms"] }},
        "initial": {{ "1": {{ "election_timeout": "900ms" }}, "2": {{ "election_timeout": "1s" }}, "3": {{ "election_timeout": "1900ms" }} }},
        "script": [ {{ "at": "10ms", "drift": 1, "rate": "{rate}" }}, {{ "at": "3s", "request": "x=1" }},
        {{ "at": "4s", "isolate": 1 }}, {{ "at": "4s", "read": "x", "of": 1 }},
        {{ "when": "elected", "heal": true }}, {{ "after": "0ms", "isolate": 1 }}, {{ "after": "20ms", "request": "x=2", "to": 2 }},
        {{ "after": "{read_at}", "read": "x", "of": 1 }}, {{ "after": "0ms", "read": "x", "of": 2 }} ] }}"#
    );
    play(&json, 6_000)
}

#[test]
fn stale_leader_serves_no_read_index_reads() {
    let run = run_stale_leader("read_index", "-30%", "30ms");
    assert_eq!((run.number("reads.answered"), run.get("linearizable")), (1, "true".into()));
    run.assert_no_violations();
}

/// N2 is paused across two of N1's terms and replies to a message from the first only during the second. When N1 is
/// later isolated, it must not count that reply as confirming a read.
#[test]
fn reply_from_earlier_term_does_not_confirm_read() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "seed": 8829, "settings": { "preset": "paper" },
        "script": [ { "at": "210ms", "request": "w1", "to": 1 },
        { "at": "750ms", "crash": 1 }, { "at": "750ms", "restart": 1 }, { "at": "750ms", "crash": 2 }, { "at": "750ms", "restart": 2 },
        { "at": "950ms", "pause": 2 }, { "at": "1130ms", "read": "x", "of": 1 },
        { "at": "1140ms", "timeout_now": 3 }, { "at": "1160ms", "timeout_now": 1 }, { "at": "1160ms", "resume": 2, "order": "inbox first" },
        { "at": "2s", "isolate": 1 }, { "at": "4s", "requests": 70, "to": 2 }, { "at": "7s", "read": "x", "of": 1 } ] }"#;
    let run = play(json, 8_000);
    let tenure = (run.get("leaders.3.node"), run.get("leaders.3.reign"));
    assert_eq!(tenure, ("1".into(), "5".into()), "N1 leads for the third time");
    assert_eq!((run.number("reads.answered"), run.number("reads.unanswered")), (0, 1));
    run.assert_no_violations();
}

#[test]
fn lease_read_needs_no_quorum_and_lease_expires_before_failover() {
    let run = run_stale_leader("lease", "+0%", "30ms");
    // N1 serves the read at the start of the partition, but not the one after N2 has taken over.
    assert_eq!((run.number("reads.answered"), run.get("linearizable")), (2, "true".into()));
    run.assert_no_violations();
}

#[test]
fn slow_clock_causes_stale_lease_read() {
    let run = run_stale_leader("lease", "-30%", "30ms");
    assert_eq!((run.get("linearizable"), run.get("stale_reads.0.node")), ("false".into(), "1".into()));
    assert_eq!((run.get("stale_reads.0.found"), run.get("stale_reads.0.against")), ("x=1".into(), "3".into()));
    let explanation = run.get("stale_reads.0.why");
    assert!(
        explanation.contains("returned x=1 at 4,994 ms, but the write of x=2 had already been acknowledged at"),
        "{explanation}"
    );
    // Lease reads rely on clocks, so the invariant is suspended, not violated.
    assert_eq!((run.get("broken"), run.get("suspended.0.why")), (String::new(), "reads_trust_clocks".into()));
}

#[test]
fn local_reads_are_served_without_leader_and_can_be_stale() {
    let json = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "reads": "local" }, "wires": { "latency": "5ms" },
        "script": [ { "at": "2s", "request": "x=1" }, { "at": "3s", "isolate": "follower" }, { "at": "3100ms", "request": "x=2" },
        { "at": "4s", "read": "x", "of": 1 }, { "at": "4s", "read": "x", "of": 2 }, { "at": "4s", "read": "x", "of": 3 } ] }"#;
    let run = play(json, 5_000);
    assert_eq!((run.number("reads.answered"), run.get("stale_reads.0.found")), (3, "x=1".into()));
    assert_eq!(run.get("stale_reads.1"), "");
}

#[test]
fn every_log_based_protocol_reports_read_values() {
    for (algorithm, settings) in [("raft", ""), ("paxos", ""), ("zab", ""), ("appointed", r#""preset": "quick""#)] {
        let json = format!(
            r#"{{ "algorithm": "{algorithm}", "nodes": 3, "settings": {{ {settings} }}, "script": [ {{ "when": "followed", "heal": true }},
            {{ "after": "4s", "read": "x" }}, {{ "after": "1s", "request": "x=1" }}, {{ "after": "1s", "request": "y=1" }},
            {{ "after": "1s", "read": "x" }}, {{ "after": "0ms", "read": "z" }}, {{ "after": "0ms", "read": "" }} ] }}"#
        );
        let run = play(&json, 20_000);
        assert_eq!((run.number("reads.answered"), run.get("linearizable")), (4, "true".into()), "{algorithm}");
        let events = event_lines(&json, 20_000);
        let found: Vec<&str> =
            events.split("\"found\":").skip(1).filter_map(|rest| rest.split([',', '}']).next()).collect();
        assert_eq!(found, ["null", "\"x=1\"", "null", "\"y=1\""], "{algorithm}");
    }
}

#[test]
fn stale_zookeeper_read_is_reported() {
    // An isolated follower keeps serving clients until it detects the partition.
    let json = r#"{ "algorithm": "zab", "nodes": 3, "settings": { "preset": "zookeeper" }, "script": [ { "when": "followed", "heal": true },
        { "after": "5s", "request": "x=1" }, { "after": "1s", "isolate": 1 }, { "after": "100ms", "request": "x=2" },
        { "after": "1s", "read": "x", "of": 1 } ] }"#;
    let run = play(json, 20_000);
    assert_eq!((run.get("linearizable"), run.get("stale_reads.0.found")), ("false".into(), "x=1".into()));
    run.assert_no_violations();
}

#[test]
fn lab_counts_stale_reads_and_search_finds_one() {
    let experiment = parse_experiment(
        r#"{ "base": { "algorithm": "raft", "nodes": 3, "script": [ { "at": "1s", "request": "a" }, { "at": "2s", "isolate": "follower" },
        { "at": "3s", "request": "b" }, { "at": "4s", "read": "x", "of": 1 }, { "at": "4s", "read": "x", "of": 2 }, { "at": "4s", "read": "x", "of": 3 } ] },
        "vary": { "settings.reads": ["read_index", "local"] }, "since": "start", "until": "end", "limit": "5s", "metrics": ["stale_reads"] }"#,
    )
    .expect("an experiment");
    let stale = experiment
        .cases
        .iter()
        .map(|case| TrialRunner::new(case).expect("a valid case").run(1).value(Metric::StaleReads));
    assert_eq!(stale.collect::<Vec<u64>>(), [0, 1]);
    assert_eq!(parse_search_goal("stale read"), Ok(Goal::StaleRead));
    let local = parse_scenario(r#"{ "algorithm": "raft", "settings": { "reads": "local" } }"#).expect("a document");
    let search = Search::new(local.scenario, Goal::StaleRead, Vec::new(), 1);
    assert!((0..4).any(|round| search.round(round, &|| true).is_some()));
}

/// Runs lease reads under partitions, delays and pauses, with the leader's clock `drift_ppm` slow and the others
/// equally fast. Crashes are excluded because a restarted server forgets its leader. Returns the number of answered and
/// stale reads.
fn reads_under_leases(seed: u64, drift_ppm: i32) -> (usize, usize) {
    let election_timeout = (300 * MILLISECOND, 600 * MILLISECOND);
    let settings = Settings { election_timeout, check_quorum: true, read_mode: ReadMode::Lease, ..Settings::paper() };
    let allowed = AllowedFaults { crash: false, drift: false, ..AllowedFaults::ALL };
    let mut chaos = Chaos::new(WorldConfig::<Raft>::new(3, seed, settings), seed, allowed);
    chaos.mean_interval = 100 * MILLISECOND;
    for round in 1..=60 {
        chaos.run(round * 200);
        let leader = chaos.world.sim().leader();
        for node in [1, 2, 3].map(ProcessId::Node) {
            let rate = if Some(node) == leader { -drift_ppm } else { drift_ppm };
            chaos.world.inject(Initiator::Script, &Fault::Drift(Target::Process(node), rate));
        }
    }
    let clients = chaos.world.sim().clients();
    let answered = clients.all().filter(|(_, request)| matches!(request.outcome, RequestOutcome::Read { .. })).count();
    (answered, check_linearizability(clients).stale_reads.len())
}

#[test]
fn lease_reads_are_stale_only_with_large_clock_drift() {
    let runs: Vec<(usize, usize)> = (1..=20).map(|seed| reads_under_leases(seed, 50_000)).collect();
    assert!(runs.iter().all(|&(answered, stale)| answered > 20 && stale == 0), "{runs:?}");
    // A lease ends 10% before the followers may vote again, so it tolerates no more drift than that.
    let runs: Vec<(usize, usize)> = (1..=20).map(|seed| reads_under_leases(seed, 600_000)).collect();
    assert!(runs.iter().any(|&(_, stale)| stale > 0), "{runs:?}");
}

#[test]
fn tikv_and_cockroachdb_use_lease_reads_and_etcd_uses_read_index() {
    // Isolate the leader, then read from it 10 ms later.
    for (preset, answered) in [("tikv", 1), ("cockroachdb", 1), ("etcd", 0), ("raft_rs", 0)] {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ "preset": "{preset}" }}, "script": [ {{ "when": "followed", "heal": true }},
            {{ "after": "5s", "isolate": "leader" }}, {{ "after": "10ms", "read": "x" }} ] }}"#
        );
        assert_eq!(play(&json, 30_000).number("reads.answered"), answered, "{preset}");
    }
}

/// Follower support lasts 3 s from the leader's request, and the leader does not use the last 0.5 s.
#[test]
fn cockroachdb_lease_lasts_two_and_a_half_seconds() {
    for (delay, answered) in [("1400ms", 1), ("2510ms", 0)] {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ "preset": "cockroachdb" }}, "script": [ {{ "when": "followed", "heal": true }},
            {{ "after": "5s", "isolate": "leader" }}, {{ "after": "{delay}", "read": "x" }} ] }}"#
        );
        assert_eq!(play(&json, 30_000).number("reads.answered"), answered, "{delay}");
    }
}

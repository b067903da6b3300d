//! Reading traces from a user's own program: leaders, crashes and invariant violations.

use crate::observed_runs::load_observed;
use crate::recorded::parse_logs;
use conclave_logs::analyze::find_tenures;
use conclave_logs::pipeline::{self, LogFile, render_trace};
use conclave_logs::replay::{Liveness, ObservedRun, find_violations};
use conclave_test_support::run_summary::event_lines;
use conclave_test_support::sweep;
use conclave_text::why::Question;

fn parse_trace(lines: &[&str]) -> ObservedRun {
    let text = lines.join("\n");
    let log = pipeline::parse_logs(&[LogFile { name: "trace.jsonl", bytes: text.as_bytes() }], 0).expect("a trace");
    let run = ObservedRun::parse(&render_trace(&log)).expect("a run");
    assert_eq!(find_violations(&log, &find_tenures(&log)), run.violations(), "the CLI and the web app must agree");
    run
}

#[test]
fn different_entries_at_one_index_violate_state_machine_safety() {
    let first = r#"{"at_us":0,"kind":"became","node":1,"role":"leader","reign":1}"#;
    let commit_event = |node: u8, entry: &str| {
        format!(r#"{{"at_us":{node}0,"kind":"told","node":{node},"tale":"committed","numbers":{entry}}}"#)
    };
    let violation = |entries: [&str; 2]| {
        let run = parse_trace(&[first, &commit_event(1, entries[0]), &commit_event(2, entries[1])]);
        run.check_invariants().into_iter().last().expect("an invariant").violation
    };
    assert_eq!(violation(["[4,1,0]", "[4,1,0]"]), None);
    assert_eq!(violation([r#"[4,1,"x=1"]"#, r#"[4,1,"x=1"]"#]), None);
    assert_eq!(violation(["[4,1,0]", "[5,2,0]"]), None);
    let message = |entries| violation(entries).expect("a violation");
    assert_eq!(
        message(["[4,1,0]", "[4,2,0]"]),
        "N1 (entry from term 1) and N2 (entry from term 2) committed different entries at index 4"
    );
    assert!(
        message([r#"[4,1,"set x to 1"]"#, r#"[4,1,"set x to 2"]"#])
            .contains("N1 (entry from term 1) and N2 (entry from term 1)")
    );
}

/// Simulates a scenario for 20 s and returns the violations found in its trace.
fn trace_violations(document: &str) -> Vec<String> {
    let run = parse_trace(&event_lines(document, 20_000).lines().collect::<Vec<&str>>());
    run.check_invariants().into_iter().filter_map(|invariant| invariant.violation).collect()
}

#[test]
fn simulated_traces_have_violations_only_with_a_rule_disabled() {
    for algorithm in sweep::sample(["raft", "paxos", "zab", "bully", "ring", "lease", "zookeeper", "appointed"], 8) {
        for seed in 1..=sweep::size(1, 4) {
            let document = format!(
                "{{ algorithm: {algorithm}, seed: {seed}, script: [
                    {{ at: 1s, requests: 3 }}, {{ at: 3s, crash: leader }}, {{ at: 5s, restart: leader }},
                    {{ at: 7s, partition: [[1, 2], [3, 4, 5]] }}, {{ at: 9s, heal: true }}, {{ at: 12s, pause: leader }},
                    {{ at: 15s, resume: leader }}, {{ at: 16s, requests: 2 }}] }}"
            );
            assert_eq!(trace_violations(&document), [""; 0], "{algorithm}, seed {seed}");
        }
    }
    let rule_disabled = "{ algorithm: raft, nodes: 3, seed: 8862, settings: { preset: paper }, without: [no_log_check],
        script: [{ at: 260ms, request: w1, to: 2 }, { at: 280ms, isolate: 2 }] }";
    assert_eq!(
        trace_violations(rule_disabled),
        ["N2 (entry from term 1) and N1 (entry from term 2) committed different entries at index 2"]
    );
}

/// Many programs write a space after each colon, and string values may contain brackets and commas.
#[test]
fn traces_may_contain_spaces_and_punctuation_in_values() {
    let run = parse_trace(&[
        r#"{"at_us": 0, "kind": "became", "node": 1, "role": "leader", "reign": 1, "already": true}"#,
        r#"{"kind": "told", "node": 1, "tale": "committed", "numbers": [4, 1, "a]=1, 2"], "at_us": 9}"#,
        r#"{"kind": "told", "node": 2, "tale": "committed", "numbers": [4, 1, "a]=1, 3"], "at_us": 9}"#,
    ]);
    assert_eq!(run.members, ["N1", "N2"]);
    assert_eq!(run.check_invariants().iter().filter(|invariant| invariant.violation.is_some()).count(), 1);
}

/// Ballots include the node ID, so two nodes may lead in the same round.
#[test]
fn ballots_of_the_same_round_are_distinct_terms() {
    let leader_event = |node: u8, term: &str| {
        format!(r#"{{"at_us":{node}0,"kind":"became","node":{node},"role":"leader","reign":{term}}}"#)
    };
    let has_violation = |run: ObservedRun| run.check_invariants().iter().any(|invariant| invariant.violation.is_some());
    assert!(!has_violation(parse_trace(&[&leader_event(1, "[9,1]"), &leader_event(4, "[9,4]")])));
    assert!(has_violation(parse_trace(&[&leader_event(1, "9"), &leader_event(4, "9")])));
}

#[test]
fn two_leaders_in_one_term_violate_election_safety() {
    let has_violation = |directory: &str| {
        load_observed(directory).check_invariants().iter().any(|invariant| invariant.violation.is_some())
    };
    assert!(!has_violation("etcd") && !has_violation("etcd-majority-lost") && !has_violation("hashicorp-raft"));
    let line = |at: u64, node: u8, fields: &str| {
        format!("{{\"at_us\":{at},\"node\":{node},\"member\":\"m{node}\",{fields}}}\n")
    };
    let leader_fields = "\"kind\":\"became\",\"role\":\"leader\",\"reign\":3";
    let vote = |peer: &str| format!("\"kind\":\"told\",\"tale\":\"voted\",\"peer\":\"{peer}\",\"reign\":3");
    let trace = [
        line(0, 1, leader_fields),
        line(10, 3, &vote("m1")),
        line(20, 3, &vote("m2")),
        line(30, 2, leader_fields),
        line(90, 3, leader_fields),
    ];
    let log = parse_logs(&vec![("mine.jsonl".into(), trace[..4].concat())]);
    let violations: Vec<String> = ObservedRun::parse(&render_trace(&log))
        .expect("a run")
        .check_invariants()
        .into_iter()
        .flat_map(|invariant| invariant.violation)
        .collect();
    assert_eq!(violations, ["m1 and m2 each became leader in term 3", "m3 voted for m1 and m2 in term 3"]);
    assert_eq!(find_violations(&log, &find_tenures(&log)).map(|found| found.len()), Some(2));
    let run = ObservedRun::parse(&render_trace(&log)).expect("a run");
    let explanation = run.explain(Question::Invariant(0), 0);
    assert_eq!(explanation.question, "Why was “Election Safety (at most one leader per term)” violated?");
    let steps: Vec<_> = explanation.steps.iter().map(|step| (step.at, step.text())).collect();
    assert_eq!(
        steps,
        [(Some(30), "m2 becomes leader in term 3".into()), (Some(0), "m1 becomes leader in term 3".into())]
    );
}

#[test]
fn crashed_and_paused_nodes_keep_that_status_until_they_return() {
    let trace = r#"{"at_us":0,"event":1,"kind":"became","node":1,"role":"leader","reign":1}
{"at_us":100000,"event":2,"kind":"became","node":2,"role":"follower","reign":1,"follows":1}
{"at_us":1000000,"event":3,"kind":"crashed","node":1}
{"at_us":2000000,"event":4,"kind":"became","node":2,"role":"leader","reign":2}
{"at_us":3000000,"event":5,"kind":"booted","node":1}
{"at_us":4000000,"event":6,"kind":"paused","node":2}
{"at_us":5000000,"event":7,"kind":"became","node":1,"role":"leader","reign":3}"#;
    let run = ObservedRun::parse(&render_trace(&parse_logs(&vec![("-".into(), trace.into())]))).expect("a run");
    let statuses =
        |at| run.member_states(run.events_until(at)).iter().map(|member| member.liveness).collect::<Vec<_>>();
    assert_eq!(run.member_states(run.events_until(500_000))[1].follows, Some(0));
    assert_eq!(
        [statuses(1_500_000), statuses(3_500_000)],
        [[Liveness::Down, Liveness::Up], [Liveness::Up, Liveness::Up]]
    );
    assert_eq!(statuses(4_500_000), [Liveness::Up, Liveness::Unresponsive]);
    let causes: Vec<&str> = run.causes.iter().map(|(_, cause)| cause.as_str()).collect();
    assert_eq!(causes, ["00:00:01.000: N1 crashed.", "00:00:04.000: N2 was paused."]);
}

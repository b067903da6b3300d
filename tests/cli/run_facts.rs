//! `run --text` agrees with the events in runs that are easy to summarize wrongly.

use crate::run_check_link::{cli, stdout_lines};
use crate::run_reports::{assert_in_order, row, summary, text};
use serde_json::json;

#[test]
fn an_outage_begins_when_the_leader_is_isolated() {
    for system in ["zab, settings: {preset: zookeeper}", "raft, settings: {preset: etcd}", "paxos"] {
        let scenario = format!("{{algorithm: {system}, nodes: 3, until: 40s, script: [{{at: 10s, isolate: leader}}]}}");
        let summary = summary(&scenario, &[]);
        assert_eq!(summary["outages"][1]["from_us"], 10_000_000, "{system}");
        assert!(summary["outages"][1]["until_us"].as_u64() >= summary["leaders"][1]["from_us"].as_u64(), "{system}");
        assert_in_order(&text(&scenario), &["Unavailable:", "from 10,000 to"]);
    }
    let blip = "{algorithm: zab, settings: {preset: zookeeper}, until: 30s, script: [{at: 10s, isolate: leader}, {at: 18s, heal: true}]}";
    assert_in_order(&text(blip), &["8,000 ms from 10,000 to 18,000 ms"]);
}

#[test]
fn an_offline_partition_is_explained_and_keeps_its_committed_record() {
    let run = |unclean: bool| {
        text(&format!("{{algorithm: kafka, nodes: 2, settings: {{preset: kraft, unclean: {unclean}}}, until: 60s,
              script: [{{at: 2s, crash: 2}}, {{at: 20s, request: a=1}}, {{at: 30s, crash: 1}}, {{at: 45s, restart: 2}}]}}"))
    };
    let (offline, unclean) = (run(false), run(true));
    assert_in_order(&offline, &["has to wait for N1", "No leader", "(ISR), which is now N1."]);
    assert_eq!(row(&unclean, "Lost writes"), Some("1 of 1 acknowledged: \"a=1\""));
    assert_eq!((row(&offline, "Not committed"), row(&unclean, "Not committed")), (None, None));
}

#[test]
fn each_term_has_its_own_line_with_votes_and_refusals() {
    let text = text("{algorithm: raft, nodes: 3, until: 1s, script: [{at: 5ms, timeout_now: 1}],
          initial: {1: {term: 2, log: [1]}, 2: {term: 2, log: [1, 2], election_timeout: 100ms}, 3: {term: 2, log: [1, 2]}}}");
    let refused = " 5 ms  N1 asks for votes to lead in term 3. N2 and N3 will refuse, each because the candidate's log";
    assert_in_order(&text, &[refused, "100 ms  N2 asks for votes to lead in term 4. N1 and N3 will agree."]);
}

#[test]
fn figure_8_has_one_winner_per_election() {
    let text = stdout_lines(&cli(&["run", "raft-figure-8", "--text"], "")).join("\n");
    assert_in_order(
        &text,
        &["won by S1 in term 2", "won by S5 in term 3", "won by S1 in term 4", "won by S5 in term 5"],
    );
}

#[test]
fn each_join_ends_when_the_server_follows() {
    let scenario = "{algorithm: zab, until: 70s, initial: {1: {down: true}, 2: {down: true}},
      script: [{at: 5s, restart: 1}, {at: 65s, restart: 2}]}";
    let elections = &summary(scenario, &[])["elections"];
    for (node, at) in [(1, 5_000_000), (2, 65_000_000)] {
        assert_eq!((&elections[node]["from_us"], &elections[node]["candidates"]), (&json!(at), &json!([node])));
        assert!(elections[node]["until_us"].as_u64().is_some_and(|until| until < at + 100_000), "{elections}");
    }
    assert_in_order(&text(scenario), &["N1 starts following N5.", "N2 starts following N5."]);
}

#[test]
fn a_stalled_zab_election_is_explained() {
    let cuts = [(2, 3), (2, 4), (2, 5), (3, 4), (3, 5), (4, 5)]
        .map(|(a, b)| format!("{{at: 2s, cut: {{from: {a}, to: {b}}}}}"));
    let text = text(&format!("{{algorithm: zab, until: 60s, script: [{}]}}", cuts.join(", ")));
    assert_in_order(
        &text,
        &["from 2,000 ms to the end", "keep choosing N5, which ranks highest but can't reach a quorum", "No leader"],
    );
}

#[test]
fn zookeeper_names_the_expired_session_and_both_leaders() {
    let run = |fields: &str, faults: &str| {
        text(&format!("{{algorithm: zookeeper, nodes: 3, network: {{latency: [1ms, 5ms]}}, until: 116s, {fields},
              initial: {{2: {{down: true}}, 3: {{down: true}}}}, script: [{{at: 6s, restart: 2}}, {{at: 10s, restart: 3}}, {faults}]}}"))
    };
    let cut_off = run(
        "seed: 10, settings: {preset: curator, session_timeout: 4s}",
        "{at: 21s, partition: [[2, 3, S2, S3], [1, S1]]}",
    );
    assert_in_order(
        &cut_off,
        &["(N1 and N2)", "expires N1's session", "N2 becomes the leader", "N1 steps down: it lost"],
    );
    let unchecked = run(
        "without: [no_owner_test], settings: {preset: curator, session_timeout: 18s}",
        "{at: 23s, crash: S2}, {at: 23s, crash: S3}, {at: 68s, restart: S2}, {at: 68s, restart: S3}",
    );
    assert_in_order(&unchecked, &["Two leaders: N1 and N", "“The leader's session owns its znode” was violated"]);
}

fn patroni(settings: &str, fields: &str) -> String {
    format!(
        "{{algorithm: lease, nodes: 3, settings: {{preset: patroni, {settings}}}, names: {{service: etcd}}, until: 150s, {fields}}}"
    )
}

#[test]
fn a_primary_with_a_frozen_agent_still_acts() {
    let scenario = patroni("failsafe_mode: false", "script: [{at: 15s, freeze_agent: leader}]");
    assert_in_order(&text(&scenario), &["both acted as primary"]);
    let summary = summary(&scenario, &[]);
    assert_eq!(summary["unavailable_us"], summary["leaders"][0]["from_us"]);
}

#[test]
fn a_primary_in_failsafe_mode_is_elected_once() {
    let text = text(&patroni(
        "failsafe_mode: true",
        "script: [{at: 15s, cut: {from: leader, to: S1}}, {at: 90s, heal: true}]",
    ));
    assert_eq!((row(&text, "Leaders elected"), text.matches("becomes the leader").count()), (Some("1"), 1), "{text}");
    assert_in_order(&text, &["in failsafe mode", "continues as the leader with lease 2"]);
}

#[test]
fn a_holder_in_jeopardy_is_no_second_leader() {
    let text = text(
        "{algorithm: lease, settings: {preset: chubby, lock_delay: 0s}, until: 100s, script: [{at: 10s, cut: {from: leader, to: S1}}]}",
    );
    assert_eq!(row(&text, "Leaders elected"), Some("2"));
    assert_eq!((row(&text, "Protocol safety"), row(&text, "With several leaders")), (Some("no violations"), None));
}

#[test]
fn region_verdicts_allow_for_current_faults_and_failsafe_mode() {
    let isolated = text(&patroni(
        "failsafe_mode: false",
        "regions: {a: [1, etcd-1], b: [2, etcd-2], c: [3, etcd-3]}, script: [{at: 35s, isolate: a}]",
    ));
    assert_eq!(row(&isolated, "Tolerates losing"), Some("any one of a, b and c, once all regions are healthy"));
    let witness = text(&patroni("failsafe_mode: true", "regions: {a: [1, 2, 3, etcd-1], b: [etcd-2, etcd-3]}"));
    assert_eq!(row(&witness, "Tolerates losing"), Some("b"));
    assert_in_order(&witness, &["The primary continues in failsafe mode, but can't fail over."]);
}

#[test]
fn isolating_a_witness_has_an_effect_the_first_time() {
    let scenario = patroni(
        "failsafe_mode: false",
        "regions: {north: [1, 2, etcd-1], south: [3, etcd-2], witness: [etcd-3]},
         script: [{at: 40s, isolate: witness}, {at: 45s, isolate: witness}, {at: 50s, heal: true}]",
    );
    let warnings = String::from_utf8(cli(&["run", "-"], &scenario).stderr).expect("text");
    assert!(warnings.matches("no effect").count() == 1 && warnings.contains("at 45s"), "{warnings}");
}

#[test]
fn a_violation_stays_after_the_cluster_recovers() {
    let text = text("{algorithm: bully, until: 10s, script: [{at: 2s, cut: {from: 5, to: 4}}, {at: 3s, heal: true}]}");
    assert_in_order(&text, &["Protocol safety:", "was violated", "(First at 2,"]);
}

#[test]
fn an_expired_lease_has_a_lock_delay_and_no_other_holder() {
    let run = |until: &str| {
        text(&format!(
            "{{algorithm: lease, settings: {{preset: chubby}}, nodes: 3, until: {until},
              script: [{{at: 10s, pause: S1}}, {{at: 35s, resume: S1}}]}}"
        ))
    };
    assert_eq!(row(&run("11s"), "Not running"), Some("S1 (paused)"));
    assert_in_order(&run("40s"), &["lock delay of 60 s", "steps down: it no longer holds the lease"]);
    assert_in_order(
        &run("120s"),
        &["No takeover was possible for", "lock delay of 60 s", "Recent actions:", "paused S1 (10,000 ms)"],
    );
}

#[test]
fn no_successor_is_promised_while_the_session_may_survive() {
    let text = text(
        "{algorithm: zookeeper, nodes: 3, until: 6300ms,
          script: [{at: 2s, crash: S1}, {at: 2500ms, crash: S2}, {at: 6s, restart: S1}]}",
    );
    assert_in_order(&text, &["No winner yet."]);
}

#[test]
fn a_participant_that_missed_the_result_starts_a_new_election() {
    let text = text(
        "{algorithm: ring, settings: {preset: lan}, nodes: 4, until: 13s, network: {loss: 5%},
          work: {job: scheduler}, script: [{at: 5s, pause: leader}, {at: 10s, resume: leader}]}",
    );
    assert_in_order(&text, &["10,053 ms, won by N4: 4 Election", "12,212 to 12,276 ms, won by N3: 5 Election"]);
}

#[test]
fn observers_still_hear_from_a_leader_without_voters() {
    let text = text(
        "{algorithm: zab, settings: {preset: zookeeper, members: 3}, until: 6s,
          script: [{at: 3s, partition: [[1, 2], [3, 4, 5]]}]}",
    );
    assert_in_order(&text, &["N3 was left with 1 of 3 voters"]);
}

#[test]
fn outages_add_up_as_printed() {
    let text = text(&conclave_test_support::repo::read("docs/examples/failover.yaml"));
    assert_in_order(&text, &["441 ms in total: 193 ms from 0 to 193 ms (no leader); 248 ms from 2,000 to 2,248 ms"]);
}

#[test]
fn a_voter_that_is_cut_off_cannot_break_a_tie() {
    let text = text(
        "{algorithm: raft, until: 100ms, script: [{at: 1ms, crash: 5}, {at: 1ms, isolate: 4},
          {at: 5ms, timeout_now: 1}, {at: 5ms, timeout_now: 2}]}",
    );
    assert_in_order(&text, &["Split vote", "no candidate got 3"]);
}

#[test]
fn a_wiped_node_recovers_nothing() {
    let text = text("{algorithm: raft, until: 2s, script: [{at: 1s, wipe: 1}, {at: 1500ms, restart: 1}]}");
    assert!(text.contains("N1 starts.") && !text.contains("recovers"), "{text}");
}

#[test]
fn neither_of_two_simultaneous_candidates_was_first() {
    let text = text("{algorithm: raft, settings: {preset: etcd}, until: 1s}");
    assert_in_order(&text, &["It reached the voters first", "200 ms  N2 asks", "200 ms  N4 asks"]);
}

#[test]
fn the_outcome_names_the_damage_and_the_fault_behind_it_after_later_elections() {
    let text = text(
        "{algorithm: bully, work: {job: database}, store: {fencing: off}, until: 9s,
          script: [{at: 2s, partition: [[1, 2], [3, 4, 5]]}, {at: 4s, heal: true}, {at: 6s, crash: 5}]}",
    );
    assert_in_order(
        &text,
        &["Recent actions:", "partitioned", "Store damage:", "seats sold twice", "Protocol safety:"],
    );
}

#[test]
fn a_replaced_primary_loses_writes_up_to_the_end_of_the_run() {
    let scenario = "{algorithm: lease, settings: {preset: patroni}, nodes: 3, until: 45s, script: [{at: 20s, freeze_agent: leader}]}";
    let promotion = &summary(scenario, &[])["promotions"][0];
    assert_eq!(promotion["unreplicated_us"], 45_000_000 - promotion["at_us"].as_u64().unwrap());
}

#[test]
fn a_paused_leader_and_a_late_winner_are_described_as_such() {
    let text = text("{algorithm: paxos, until: 2600ms, script: [{at: 2s, pause: leader}]}");
    assert_in_order(&text, &["Unavailable:", "N3 won ballot", "N4 is paused", "Recent actions:"]);
}

#[test]
fn the_announcement_of_a_crashed_winner_is_not_an_election() {
    let text = text("{algorithm: ring, until: 9s, script: [{at: 4s, crash: 5}, {at: 5500ms, crash: 4}]}");
    assert_in_order(&text, &["Election 3:  7,010 to 7,100 ms, won by N3"]);
}

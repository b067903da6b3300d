//! What `run` reports about blocked, lost and repeated writes, and about missed jobs.

use crate::run_check_link::cli;
use crate::run_reports::{assert_in_order, row, summary, text};
use serde_json::{Value, json};

const PATRONI: &str = "algorithm: lease, nodes: 3, first_leader: 1, settings: {preset: patroni}";
const KAFKA: &str = "algorithm: kafka, nodes: 3, settings: {preset: kraft, min_insync: 2}";

/// The lengths, in whole milliseconds, of the periods in a list that began after the first second.
fn lengths(periods: &Value) -> Vec<u64> {
    let time = |period: &Value, field| period[field].as_u64().unwrap() / 1000;
    let later = periods.as_array().unwrap().iter().filter(|period| time(period, "from_us") > 1000);
    later.map(|period| time(period, "until_us") - time(period, "from_us")).collect()
}

#[test]
fn a_write_whose_confirmation_never_reached_the_app_is_not_lost() {
    let scenario = format!("{{{PATRONI}, app: true, script: [{{at: 15s, isolate: 1}}], until: 70s}}");
    let report = text(&scenario);
    assert!(!report.contains("lost") && !report.contains("acknowledgment"), "{report}");
    let summary = summary(&scenario, &[]);
    assert_eq!([&summary["app"]["lost"], &summary["lost_writes"]], [0, 0]);
    assert_eq!(summary["failovers"][1]["cost"]["loses_writes"], false);
}

#[test]
fn a_replaced_broker_does_not_hide_a_later_outage() {
    let scenario = format!(
        "{{{KAFKA}, until: 60s, script: [{{at: 5s, isolate: 1}}, {{at: 20s, crash: 3}}, {{at: 20s, crash: 2}},
        {{at: 49s, heal: true}}, {{at: 50s, restart: 2}}, {{at: 50s, restart: 3}}]}}"
    );
    let report = text(&scenario);
    assert_in_order(&report, &["Failover 2", "No new write could commit for 30.1 s."]);
    assert!(!report.contains("was active") && !report.contains("leaderless"), "{report}");
    let outages = &summary(&scenario, &[])["write_outages"];
    assert_eq!(lengths(outages), [8_042, 30_066]);
    assert_eq!([&outages[1]["reason"], &outages[2]["reason"]], ["in_sync_replica", "leader"]);
}

#[test]
fn a_stall_has_its_own_account_and_is_an_outage_for_the_app() {
    let scenario = format!("{{{KAFKA}, app: {{timeout: 30s}}, script: [{{at: 10s, crash: 3}}], until: 30s}}");
    let parts = [
        "Unavailable:",
        "9,026 ms from 10,000 to 19,026 ms (waiting for an in-sync replica)",
        "Writes can commit: each write needs both in-sync replicas, and the minimum is 2.",
        "Stall 1, 10,000 to 19,026 ms: Writes resumed after 9,026 ms",
        "The scenario crashed N3.",
        "N1 waited for N3 in the ISR.",
        "The controller removed N3 from the ISR.",
        "10,000 ms  Writes are blocked: N1 is waiting for N3 in the ISR.",
        "19,026 ms  Writes can commit",
    ];
    assert_in_order(&text(&scenario), &parts);
    let summary = summary(&scenario, &[]);
    assert_eq!((lengths(&summary["write_outages"]), lengths(&summary["app"]["outages"])), (vec![9_026], vec![9_226]));
    let cause = json!({"reason": "in_sync_replica", "faults": [{"at_us": 10_000_000, "action": "crash", "target": 3}]});
    assert_eq!(summary["stalls"][0]["cause"], cause);
    assert!(summary["unavailable_us"].as_u64().unwrap() < 20_000, "this counts only the time without a leader");
}

#[test]
fn runs_that_fall_into_a_failover_are_missed() {
    let scenario = |script| {
        format!(
            "{{algorithm: lease, nodes: 2, settings: {{preset: kubernetes}}, work: {{job: scheduler, pace: 2s}},
            script: [{script}], until: 60s}}"
        )
    };
    let crash = scenario("{at: 21s, crash: leader}");
    assert_eq!(summary(&crash, &[])["store"]["missed_runs"], 7);
    assert!(row(&text(&crash), "What it cost").unwrap().contains("7 scheduled runs were missed."));
    assert_eq!(summary(&scenario(""), &[])["store"]["missed_runs"], 0);
}

#[test]
fn two_leaders_that_share_a_voter_can_both_commit_whenever_the_run_ends() {
    for until in ["100ms", "199ms", "1s"] {
        let report = text(&format!(
            "{{algorithm: raft, nodes: 3, without: [forget_vote], network: {{latency: 10ms}}, until: {until},
            settings: {{election_timeout: [1s, 2s]}}, script: [{{at: 0ms, cut: {{from: 1, to: 3}}}},
            {{at: 10ms, timeout_now: 1}}, {{at: 35ms, crash: 2}}, {{at: 45ms, restart: 2}}, {{at: 50ms, timeout_now: 3}}]}}"
        ));
        assert!(report.contains("More than one leader can write.") && !report.contains("can't commit"), "{report}");
    }
}

#[test]
fn a_slow_demotion_is_one_outage() {
    let scenario = format!(
        "{{{PATRONI}, app: {{pace: 100ms, retries: 0}}, until: 90s,
        script: [{{at: 21s, crash: S1}}, {{at: 62s, restart: S1}}]}}"
    );
    let summary = summary(&scenario, &[]);
    assert_eq!((lengths(&summary["write_outages"]), lengths(&summary["app"]["outages"])), (vec![21_861], vec![25_797]));
    assert_eq!(lengths(&summary["outages"]).len(), 1);
}

#[test]
fn a_reply_in_flight_does_not_cut_the_apps_outage_short() {
    let scenario = "{algorithm: raft, nodes: 3, first_leader: 1, settings: {preset: etcd}, until: 5s,
        app: {pace: 1s, timeout: 1s, retries: 3}, script: [{at: 2042ms, partition: [[2, 3], [1]]}]}";
    assert_eq!(lengths(&summary(scenario, &[])["app"]["outages"]), [1_415]);
    assert!(text(scenario).contains("The app got no confirmation for 1.4 s."));
}

#[test]
fn the_cost_counts_every_double_charge() {
    let scenario = |work| {
        format!(
            "{{algorithm: lease, nodes: 2, first_leader: 1, settings: {{preset: kubernetes}}, until: 35s,
            work: {{job: invoices, pace: 5s, {work}}}, script: [{{when: run claimed, pause: 1}}, {{at: 24188ms, resume: 1}}]}}"
        )
    };
    let report = text(&scenario(""));
    assert_in_order(&report, &["3 invoices were sent more than once (no. 1, 5 and 6).", "3 invoices were late."]);
    assert!(!text(&scenario("idempotency_key: true")).contains("more than once"));
}

#[test]
fn duplicates_belong_to_the_stall_and_requests_are_counted_once() {
    let report = text(
        "{algorithm: kafka, nodes: 3, settings: {preset: kafka_4}, app: steady, until: 60s, script: [{at: 20100ms, crash: 3}]}",
    );
    assert_in_order(
        &report,
        &[
            "206 confirmed; 33 applied more than once (24 never confirmed)",
            "Stall 1",
            "Retries applied 33 writes more than once.",
            "gave up on 24 requests.",
        ],
    );
    assert!(!report.contains("First election") && !report.contains("acknowledged"), "{report}");
}

#[test]
fn the_losses_of_one_failover_take_one_line() {
    let report = text(&conclave_test_support::repo::read("docs/examples/app.yaml"));
    let lines: Vec<&str> = report.lines().filter(|line| line.contains("is lost.")).collect();
    assert!(matches!(lines[..], [line] if line.ends_with("(9 more like this.)")), "{report}");
}

#[test]
fn extreme_retries_are_refused_with_the_limit() {
    let output = cli(&["run", "-"], "{algorithm: raft, app: {pace: 1ms, timeout: 1ms, retries: 100, backoff: 0ms}}");
    assert!(!output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).contains("the limit is 5000"));
}

#[test]
fn a_request_that_the_app_gave_up_on_counts_even_if_it_was_applied_twice() {
    let costs = ["true", "false"].map(|ids| {
        let report = text(&format!(
            "{{{KAFKA}, app: {{preset: steady, request_ids: {ids}}}, until: 30s, script: [{{at: 10s, crash: 3}}]}}"
        ));
        report.lines().find_map(|line| line.split_once(", and gave up on")).unwrap().1.to_owned()
    });
    assert_eq!(costs[0], costs[1]);
}

#[test]
fn a_leader_that_stays_has_no_failover_and_each_change_of_margin_has_a_line() {
    let report = text(
        "{algorithm: raft, first_leader: 1, until: 12s,
        script: [{at: 2s, crash: 2}, {at: 4s, crash: 3}, {at: 6s, crash: 4}, {at: 10s, restart: 2}]}",
    );
    let parts = [
        "Stall 1, 6,000 to 10,0",
        "2,000 ms  Writes can commit: N1 has 4 of 5 voters and needs 3.",
        "4,000 ms  Writes can commit: N1 has 3 of 5 voters and needs 3.",
        "6,000 ms  Writes are blocked",
    ];
    assert_in_order(&report, &parts);
    assert!(!report.contains("Failover"), "{report}");
}

#[test]
fn an_app_that_has_tried_a_slow_leader_is_not_looking_for_it() {
    for until in (5..10).map(|seconds| format!("{seconds}s")) {
        let report = text(&format!(
            "{{algorithm: raft, nodes: 3, first_leader: 1, app: true, until: {until},
            script: [{{at: 2s, slow_disk: 2, time: [2s, 3s]}}, {{at: 4s, crash: 3}}]}}"
        ));
        let outage = row(&report, "App's outage").unwrap();
        assert!(outage.contains("waiting for a degraded disk") && !outage.contains("find the leader"), "{outage}");
    }
}

#[test]
fn a_slow_disk_that_every_commit_needs_is_named_until_its_backlog_is_written() {
    let report = text(
        "{algorithm: zab, first_leader: 5, settings: {preset: zookeeper}, app: true, until: 27s, script: [
        {at: 5s, crash: 1}, {at: 6s, slow_disk: 3, time: [3s, 4s]}, {at: 10s, crash: 2}, {at: 18s, slow_disk: 3}]}",
    );
    let slow = "10,000 ms  Writes can commit, but are held up by a degraded disk or link at N3.";
    assert_in_order(&report, &["5,000 ms  Writes can commit: N5 has 4", slow, "Writes can commit: N5 has 3"]);
    assert_eq!(report.matches(" ms  Writes").count(), 3, "{report}");
    assert!(!report.contains("18,000 ms  Writes") && !report.contains("find the leader"), "{report}");
}

#[test]
fn a_stale_leaders_step_down_belongs_to_the_failover_that_replaced_it() {
    let report = text(
        "{algorithm: raft, first_leader: 1, app: true, until: 15s,
        script: [{at: 3s, partition: [[1, 2], [3, 4, 5]]}, {at: 6s, crash: 5}, {at: 9s, heal: true}]}",
    );
    assert_in_order(&report, &["without a majority", "Failover 1", "were overwritten", "N1 stepped down", "Stall 1"]);
    assert!(!report.contains("Failover 2"), "{report}");
}

#[test]
fn an_invoice_that_waits_behind_a_backlog_is_late_because_of_the_failover() {
    let report = text(
        "{algorithm: raft, nodes: 3, first_leader: 1, work: {job: invoices, pace: 1s, takes: 100ms}, until: 25s,
        script: [{at: 5s, crash: 3}, {at: 9228ms, pause: 1}, {at: 14s, restart: 3}]}",
    );
    let total = row(&report, "Late invoices").unwrap();
    assert!(row(&report, "Further cost").unwrap().contains(&format!("{total} invoices were late.")), "{report}");
}

#[test]
fn the_leaders_slow_disk_is_named_only_if_a_write_waits_for_it() {
    for cluster in ["raft", "raft, settings: {preset: etcd}", "paxos", "zab", "kafka, settings: {acks_all: false}"] {
        let scenario = format!(
            "{{algorithm: {cluster}, nodes: 3, app: {{timeout: 100ms, retries: 0}}, until: 8s,
            script: [{{at: 5s, slow_disk: leader, time: [120ms, 120ms]}}]}}"
        );
        let is_slow = summary(&scenario, &[])["app"]["unknown"].as_u64().unwrap() > 10;
        assert_eq!(row(&text(&scenario), "Final status").unwrap().contains("degraded disk"), is_slow, "{cluster}");
    }
}

#[test]
fn heavy_loss_on_a_link_that_every_commit_needs_is_named() {
    for (loss, is_named) in [(5, false), (60, true), (100, true)] {
        let report = text(&format!(
            "{{algorithm: zab, nodes: 3, until: 6s,
            script: [{{at: 3s, crash: 1}}, {{at: 5s, link: {{from: 2, to: 3, loss: {loss}%}}}}]}}"
        ));
        let status = row(&report, "Final status").unwrap();
        assert_eq!(status.ends_with("a degraded disk or link at N2."), is_named, "{report}");
    }
}

#[test]
fn an_outage_of_the_app_alone_names_the_slow_disk() {
    let report = text(
        "{algorithm: raft, nodes: 3, first_leader: 1, settings: {preset: etcd}, app: true, until: 30s, script: [
        {at: 5s, slow_disk: 2, time: [1500ms, 1500ms]}, {at: 8s, cut: {from: 3, to: 1, one_way: true}}, {at: 16s, heal: true}]}",
    );
    assert!(row(&report, "App's outage").unwrap().contains("8 s waiting for a degraded disk or link"), "{report}");
}

#[test]
fn the_status_names_a_replaced_leader_for_as_long_as_it_confirms_writes() {
    let report = text(
        "{algorithm: kafka, nodes: 3, settings: {acks_all: false}, until: 20s,
        script: [{at: 5s, isolate: 1}, {at: 10s, heal: true}]}",
    );
    let parts = ["6,331 ms  More than one leader confirms writes: N1 and N2.", "ms  Writes can commit: N2 confirms"];
    assert_in_order(&report, &parts);
}

#[test]
fn rounding_keeps_the_order_of_an_outages_parts() {
    let scenario = "{algorithm: paxos, app: true, until: 6s, script: [{at: 3s, partition: [[], [leader, follower]]}]}";
    let outage = &summary(scenario, &[])["app"]["outages"][0];
    let parts = ["leaderless_us", "discovery_us", "retry_us"].map(|part| outage[part].as_u64().unwrap() / 10_000);
    assert_eq!(parts, [67, 35, 32]);
    assert_in_order(&text(scenario), &["1.4 s", "700 ms without", "400 ms to find the leader", "300 ms between"]);
}

#[test]
fn the_wait_for_an_unanswered_attempt_is_not_time_between_attempts() {
    let scenario = "{algorithm: raft, nodes: 3, first_leader: 1, settings: {preset: etcd}, app: true, until: 12s,
        network: {transport: datagram}, script: [{at: 5s, crash: 3}, {at: 10s, link: {from: 1, to: 2, loss: 60%}}]}";
    let summary = summary(scenario, &[]);
    let retries = summary["app"]["outages"].as_array().unwrap().iter().map(|it| it["retry_us"].as_u64().unwrap());
    assert!(retries.max().unwrap() <= 250_000, "the app sends a request every 250 ms: {}", summary["app"]);
}

#[test]
fn writes_resume_only_when_the_follower_that_they_need_has_caught_up() {
    let scenario = "{algorithm: raft, nodes: 3, first_leader: 1, app: {pace: 20ms}, until: 25s,
        script: [{at: 2s, crash: 2}, {at: 20s, crash: 3}, {at: 21s, restart: 2}]}";
    let summary = summary(scenario, &[]);
    let end = |periods: &Value| periods.as_array().unwrap().last().unwrap()["until_us"].as_u64().unwrap();
    let (resumed, confirmed) = (end(&summary["write_outages"]), end(&summary["app"]["outages"]));
    assert!(21_100_000 < resumed && resumed < confirmed && confirmed < resumed + 80_000, "{resumed}, {confirmed}");
}

#[test]
fn runs_that_are_missed_across_two_failovers_are_divided_between_them() {
    let scenario = "{algorithm: raft, first_leader: 1, settings: {election_timeout: [2s, 3s]}, until: 20s,
        work: {job: scheduler, pace: 200ms}, script: [{at: 5s, crash: 1}, {when: elected, crash: leader}]}";
    let report = text(scenario);
    let counts = report.split(" scheduled runs were missed").filter_map(|it| it.rsplit(' ').next()?.parse().ok());
    let counts: Vec<u64> = counts.collect();
    assert!(matches!(counts[..], [9..=16, 9..=16]), "each failover takes 2 to 3 s: {report}");
    assert_eq!(summary(scenario, &[])["store"]["missed_runs"], counts.iter().sum::<u64>());
}

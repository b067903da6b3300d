//! What `run --text` says about Patroni's replicas.

use crate::run_reports::{assert_in_order, text};

/// N1 is the first primary, and N2 its first standby.
fn report(setting: &str, until: &str, script: &str) -> String {
    text(&format!(
        "{{algorithm: lease, nodes: 3, network: {{latency: 10ms}}, settings: {{preset: patroni, {setting}}},
          until: {until}, script: [{script}]}}"
    ))
}

#[test]
fn commits_that_wait_for_a_standby_are_reported() {
    let text = report("synchronous_mode: true", "80s", "{at: 35s, cut: {from: 1, to: 2}}");
    assert_in_order(&text, &["45,000 ms from 35,000", "synchronous standby", "Primary N1 can't commit"]);
}

#[test]
fn a_rival_without_a_member_key_blocks_no_failover() {
    let script =
        "{at: 1s, tune: {failover_priority: 2}, of: 2}, {at: 35s, cut: {from: 2, to: S1}}, {at: 95s, crash: 1}";
    assert_in_order(&report("lag: 0", "100s", script), &["crashed primary N1", "leader key has to expire"]);
    assert_in_order(&report("lag: 0", "130s", script), &["N3 was promoted", "N2 wasn't asked", "none lost"]);
}

#[test]
fn a_wiped_standby_explains_the_missing_failover() {
    let script = "{at: 35s, crash: 1}, {at: 36s, wipe: 2}, {at: 37s, restart: 2}";
    assert_in_order(
        &report("synchronous_mode: true", "100s", script),
        &["No node can take over", "crashed N2 and wiped its disk", "synchronous standby"],
    );
}

#[test]
fn a_diverged_timeline_explains_the_lost_writes() {
    let script = "{at: 35s, isolate: 1}, {at: 75s, rejoin: 1}, {at: 99s, crash: 2}, {at: 99s, crash: 3}";
    assert_in_order(&report("lag: 0", "90s", script), &["Diverged timeline:", "N1 can't follow the primary"]);
    assert_in_order(
        &report("lag: 0", "140s", script),
        &["Failover 2", "never reached N1", "its timeline had diverged", "some were lost"],
    );
}

#[test]
fn demotion_explains_lost_writes_and_a_slow_switchover() {
    let text = report("lag: 0", "80s", "{at: 35s, pause: 1}, {at: 75s, resume: 1}");
    assert_in_order(&text, &["N1 acknowledged background writes for 200 ms", "until Patroni had demoted it"]);
    let text = report("lag: 0", "60s", "{at: 35s, cut: {from: 1, to: 2}}, {at: 45s, resign: 1}");
    assert_in_order(&text, &["Demotion: 3,2", "none lost"]);
}

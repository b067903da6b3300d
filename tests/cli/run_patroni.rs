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
    assert_in_order(&text, &["Primary N1 can't commit", "Commits blocked:", "45,000 ms from 35,000"]);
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
        &["No node can take over", "wiped the disk on N2", "synchronous standby"],
    );
}

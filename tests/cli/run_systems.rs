//! What `run` reports about an app and about invoices.

use crate::run_reports::{assert_in_order, summary, text};
use conclave_test_support::repo;

#[test]
fn the_report_counts_the_requests_and_splits_the_outage() {
    let scenario = repo::read("docs/examples/app.yaml");
    let rows = [
        "10 confirmed, then lost",
        "12.1 s without a primary + 5.9 s for health checks",
        "10 acknowledged writes were lost",
    ];
    assert_in_order(&text(&scenario), &rows);
    let app = &summary(&scenario, &[])["app"];
    assert_eq!(app["lost"], 10);
    let time = |field: &str| app["outages"][0][field].as_u64().unwrap();
    let parts = ["stalled_us", "leaderless_us", "discovery_us", "retry_us"].map(time);
    assert_eq!(parts.iter().sum::<u64>(), time("until_us") - time("from_us"));
}

#[test]
fn a_repeated_invoice_is_a_cost_of_its_failover() {
    let scenario = "{algorithm: lease, nodes: 3, settings: {preset: kubernetes}, until: 50s,
        work: {job: invoices, pace: 4s, unique_key: true}, script: [{when: invoice sent, crash: leader}]}";
    assert_in_order(&text(scenario), &["1 sent more than once", "What it cost:", "sent more than once (no. 1)"]);
    assert_eq!(summary(scenario, &[])["charges"]["repeated"], 1);
}

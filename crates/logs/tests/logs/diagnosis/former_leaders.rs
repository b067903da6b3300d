//! A lost leader that the lines don't name, or whose own log doesn't say which member wrote it.

use super::{assert_says, diagnose, excerpt, report, summarize_logs};
use serde_json::Value;

fn redis(names: &[&str], edit: fn(String) -> String) -> Value {
    summarize_logs(
        &names.iter().map(|name| (format!("{name}.log"), edit(excerpt(&format!("redis-shutdown/{name}"))))).collect(),
    )
}

#[test]
fn another_shards_master_does_not_hide_the_failover() {
    let diagnosis = &redis(&["replica", "voter"], |text| text)["diagnosis"];
    assert_eq!(diagnosis["cause"], "leader_down");
    assert_says(&diagnosis["text"], &["192.0.2.31:7000 lost leadership", "replica took over at 11:30:12.058"]);
}

#[test]
fn a_master_that_exits_as_the_replica_disconnects_is_its_master() {
    let summary = redis(&["old-master", "replica", "voter"], |text| text);
    assert_eq!(summary["diagnosis"]["cause"], "shutdown");
    assert_says(&summary["diagnosis"]["text"], &["old-master lost leadership", "replica took over at 11:30:12.058"]);
    assert_says(&summary["story"].to_string().into(), &["old-master is probably 192.0.2.31:7000"]);
    assert!(summary["diagnosis"]["missing"].is_null());
}

#[test]
fn a_master_that_exits_at_another_time_is_not_matched() {
    let summary = redis(&["old-master", "replica"], |text| text.replace("11:30:05.20", "11:29:45.20"));
    assert_eq!(summary["diagnosis"]["cause"], "leader_down");
    assert_says(&summary["diagnosis"]["missing"], &["can't tell whether 192.0.2.31:7000 wrote"]);
}

#[test]
fn the_leader_that_just_stepped_down_is_the_one_that_a_follower_lost() {
    let text = excerpt("vault-captions-differ-from-hosts");
    assert_says(&report(&text), &["is probably kv-a.example.net:8201"]);
    let missing = diagnose(&text)["missing"].to_string();
    assert!(missing.contains("kv-b") && !missing.contains("kv-a"), "{missing}");
    assert!(!report(&text.replace("last-leader=kv-a", "last-leader=kv-b")).to_string().contains("is probably"));
}

#[test]
fn followers_that_lose_an_unnamed_leader_together_show_a_failover() {
    let text = excerpt("zookeeper-two-followers-lose-leader");
    let diagnosis = diagnose(&text);
    assert_eq!(diagnosis["cause"], "unresponsive_leader");
    assert_says(
        &diagnosis["text"],
        &["zk-b and zk-c lost their leader", "within 3 ms", "zk-c was probably elected at 18:20:41.355"],
    );
    assert_ne!(diagnose(&text.replace("18:20:41,102", "18:19:41,102"))["cause"], "unresponsive_leader");
}

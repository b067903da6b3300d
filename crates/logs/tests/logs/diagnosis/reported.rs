//! Excerpts in the shape of public bug reports, in which the cause is in the lines or no leader is elected.

use super::{A1, B2, C3, assert_says, cited_lines, diagnose, excerpt, summarize};

#[test]
fn etcd_leader_with_a_slow_disk() {
    let summary = summarize(&excerpt("etcd35-slow-disk"));
    let diagnosis = &summary["diagnosis"];
    assert_eq!(diagnosis["cause"], "slow_disk");
    assert_says(&diagnosis["text"], &[&format!("sync on {A1} took 2.4 s"), "heartbeats up to 2.2 s late"]);
    assert_eq!(cited_lines(diagnosis)[..2], [1, 2]);
    assert_says(&diagnosis["checks"][0]["text"], &["etcd_disk_wal_fsync_duration_seconds"]);
    assert_eq!(summary["story"][1], diagnosis["text"]);
    assert_eq!(summary["cause"].as_array().and_then(|causes| causes.last()), Some(&diagnosis["text"]));
    assert_says(&summary["cause"][0], &["lost quorum"]);
}

#[test]
fn etcd_leader_with_late_heartbeats() {
    let summary = summarize(&excerpt("etcd33-late-heartbeats"));
    let diagnosis = &summary["diagnosis"];
    assert_eq!(diagnosis["cause"], "overload");
    assert_says(&diagnosis["text"], &["overloaded", "930 ms late"]);
    assert_says(&diagnosis["also"][0]["text"], &[&format!("{B2} had a higher term")]);
    assert!(!summary["story"].to_string().contains("found no cause"), "{}", summary["story"]);
}

#[test]
fn patroni_primary_that_cannot_update_its_lock() {
    let diagnosis = diagnose(&excerpt("patroni-lock-not-updated"));
    assert_eq!(diagnosis["cause"], "lease_renewal");
    assert_says(&diagnosis["text"], &["pg-a lost leadership", "a failed lease renewal"]);
    assert_says(&diagnosis["missing"], &["the lock service"]);
}

#[test]
fn zookeeper_leader_that_gives_its_reason_in_an_exception() {
    let diagnosis = diagnose(&excerpt("zookeeper35-reason-on-next-line"));
    assert_eq!(diagnosis["cause"], "lost_quorum");
    assert_says(&diagnosis["text"], &["3 didn't hear from a majority"]);
    assert_says(&diagnosis["missing"], &["Add the logs of the other members"]);
}

#[test]
fn nomad_server_that_returns_with_a_higher_term() {
    let diagnosis = diagnose(&excerpt("nomad-old-newer-term"));
    assert_eq!(diagnosis["cause"], "disruptive_member");
    assert_says(&diagnosis["text"], &["192.0.2.12:4647 had been out of contact and came back with a higher term"]);
    assert!([1, 3].iter().all(|line| cited_lines(&diagnosis).contains(line)), "{diagnosis}");
}

#[test]
fn controller_whose_lease_renewal_times_out() {
    let diagnosis = diagnose(&excerpt("lease-renewal-timed-out"));
    assert_eq!(diagnosis["cause"], "lease_renewal");
    assert_says(&diagnosis["text"], &["Likely cause: a failed lease renewal."]);
}

#[test]
fn sentinel_without_a_majority_of_sentinels() {
    let diagnosis = diagnose(&excerpt("sentinel-no-majority-of-sentinels"));
    assert_eq!(diagnosis["cause"], "lost_quorum");
    assert_says(&diagnosis["text"], &["3 of the 5 known sentinels were down", "2 votes are not a majority"]);
    assert_eq!(cited_lines(&diagnosis)[..3], [2, 3, 4]);
}

#[test]
fn etcd_without_a_leader_because_of_certificates() {
    let summary = summarize(&excerpt("etcd34-no-leader-certificate"));
    assert_eq!(summary["members"], serde_json::json!([A1, B2, C3]));
    assert_eq!(summary["diagnosis"]["cause"], "tls");
    let certificates = format!("{B2} and {C3} (a certificate has expired or is not yet valid)");
    assert_says(&summary["diagnosis"]["text"], &["was without a leader", "terms 41 to 43", &certificates]);
}

#[test]
fn k3s_without_a_leader_because_its_peers_are_gone() {
    let text = excerpt("k3s-no-leader-peers-gone");
    let diagnosis = diagnose(&text);
    assert_eq!(diagnosis["cause"], "unreachable_peers");
    assert_says(&diagnosis["text"], &["requested PreVotes", &format!("{B2} and {C3} (no route to host)")]);
    let with_dns_errors =
        text.replace("connect: no route to host", "lookup etcd.example on 192.0.2.53:53: no such host");
    assert_eq!(diagnose(&with_dns_errors)["cause"], "dns");
}

#[test]
fn zookeeper_without_a_leader_because_of_dns() {
    let diagnosis = diagnose(&excerpt("zookeeper-no-leader-dns"));
    assert_eq!(diagnosis["cause"], "dns");
    assert_says(
        &diagnosis["text"],
        &["1 sought a majority without apparent success", "Server 2 and Server 3 (the host name didn't resolve)"],
    );
}

#[test]
fn two_zookeeper_servers_in_the_leading_state() {
    let summary = summarize(&excerpt("zookeeper-two-say-leading"));
    assert_eq!(summary["diagnosis"]["cause"], "no_leader");
    assert_says(&summary["diagnosis"]["text"], &["Server 2 and Server 3 each entered the LEADING state", "no quorum"]);
    assert_eq!(summary["leaders"], serde_json::json!([]));
}

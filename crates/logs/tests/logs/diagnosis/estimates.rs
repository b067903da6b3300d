//! An estimated time lies between the lines that bound it.

use super::{assert_says, cited_lines, diagnose, etcd, excerpt, report, summarize, without_lines};

#[test]
fn a_later_failure_of_a_demoted_master_does_not_date_the_failover() {
    for time in ["08:30:", "08:12:", "08:11:"] {
        let summary = summarize(&excerpt("sentinel-late-sdown").replace("08:30:", time));
        assert_says(&summary["diagnosis"]["text"], &["as down at 08:10:16.390"]);
        assert!(summary["leaders"][0]["until_unix"].as_f64() >= summary["first_unix"].as_f64());
    }
}

#[test]
fn a_master_fails_after_its_last_recovery() {
    let line = |time, event| format!("311:X 09 Jun 2026 {time}.100 # {event} master cache 192.0.2.11 6379\n");
    let failover = excerpt("sentinel-late-sdown").replace("08:30:16", "08:10:27");
    for (recovered_at, earliest) in [("08:00:05", 5.0), ("08:10:12", 612.0)] {
        let summary = summarize(&(line("08:00:00", "+sdown") + &line(recovered_at, "-sdown") + &failover));
        let end = summary["leaders"][0]["until_unix"].as_f64().expect("an end");
        assert!(end - summary["first_unix"].as_f64().expect("a time") > earliest - 0.01, "{summary}");
        assert_says(&summary["diagnosis"]["text"], &["as down at 08:10:16.390"]);
    }
}

#[test]
fn a_consul_leader_fails_before_gossip_declares_it_failed() {
    let text = excerpt("consul-failure-time");
    let diagnosis = diagnose(&text);
    assert_says(&diagnosis["text"], &["srv-a lost leadership at about 10:15:20.300"]);
    assert!(cited_lines(&diagnosis).contains(&2));
    let marked = text.replace("serf: EventMemberFailed: srv-a 192.0.2.21", "memberlist: Marking srv-a as failed");
    assert_says(&diagnose(&marked)["text"], &["at about 10:15:20.300"]);
    assert_says(&diagnose(&text.replace("29.700Z", "29Z"))["text"], &["at about 10:15:20.300"]);
}

#[test]
fn without_gossip_about_the_leader_the_estimate_uses_consuls_timeout() {
    let text = excerpt("consul-failure-time");
    let join = "srv-a 192.0.2.21\n2026-03-12T10:15:16.300Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: srv-a 192.0.2.21\n";
    for text in [
        without_lines(&text, "EventMemberFailed"),
        text.replace("Failed: srv-a", "Failed: client-7"),
        without_lines(&text, "Coordinate").replacen("25.300", "15.300", 1).replace("srv-a 192.0.2.21\n", join),
    ] {
        assert_says(&diagnose(&text)["text"], &["srv-a lost leadership at about 10:15:22.200"]);
    }
}

#[test]
fn a_leader_fails_after_it_was_announced() {
    let text = excerpt("consul-failure-time").replace(
        "agent.server.serf.lan: serf: EventMemberFailed: srv-a 192.0.2.21",
        "agent.server: New leader elected: payload=srv-a",
    );
    assert_says(&report(&text), &["srv-a lost leadership at about 10:15:25.300"]);
}

#[test]
fn an_etcd_leader_fails_before_connections_to_it_do() {
    let text = etcd(&[
        "10:00:01.1 raft: raft.node: A1 elected leader B2 at term 7",
        "10:00:26.1 rafthttp: health check for peer B2 could not connect: dial tcp 192.0.2.12:2380: no route to host",
        "10:00:30.1 raft: A1 is starting a new election at term 7",
        "10:00:30.1 raft: A1 became candidate at term 8",
        "10:00:30.1 raft: raft.node: A1 lost leader B2 at term 8",
        "10:00:30.2 raft: A1 became leader at term 8",
    ]);
    assert_says(&diagnose(&text)["text"], &["lost leadership at about 10:00:26.100"]);
}

#[test]
fn a_consul_leader_fails_before_requests_to_it_do() {
    let error = "failed to get conn: dial tcp <nil>->192.0.2.21:8300: connect: connection refused";
    let text = without_lines(&excerpt("consul-failure-time"), "EventMemberFailed").replace("stream closed", error);
    assert_says(&diagnose(&text)["text"], &["srv-a lost leadership at about 10:15:20.100", "the leader went down"]);
}

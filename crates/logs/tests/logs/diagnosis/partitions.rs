//! What each side of a partition can tell, and which members a report calls unavailable.

use super::{assert_says, cause, cited_lines, diagnose, excerpt, report, summarize_logs, trial, without_lines};
use serde_json::Value;

fn diagnose_trial(name: &str, members: &[&str]) -> Value {
    summarize_logs(&trial(name, members))["diagnosis"].take()
}

#[test]
fn a_delayed_heartbeat_does_not_end_an_outage() {
    let mut logs = trial("etcd-all-partitioned", &["m1", "m2", "m3"]);
    let text = summarize_logs(&logs)["diagnosis"]["text"].take();
    assert_says(&text, &["no leader could be elected from 09:33:41.391 to 09:33:55.297"]);
    assert!(!text.to_string().contains("was reachable"), "{text}");
    // Either the former leader's vote requests or its own log show that the heartbeat is old.
    assert_says(&diagnose(&logs[2].1)["text"], &["without a leader from 09:33:41.391 to 09:33:55.300"]);
    logs.iter_mut().for_each(|(_, text)| *text = without_lines(text, "ignored MsgPreVote"));
    assert_says(&summarize_logs(&logs)["diagnosis"]["text"], &["to 09:33:55.297"]);
}

#[test]
fn a_minority_speaks_only_for_itself() {
    let diagnosis = diagnose_trial("etcd-minority-follower", &["m2"]);
    assert_says(
        &diagnosis["text"],
        &["m1 and m2 were without a leader", "the other members may still have had a leader"],
    );
}

#[test]
fn a_bystander_recognizes_a_rejoining_member_by_the_jump_in_terms() {
    let (_, text) = &trial("etcd-disruption-bystander", &["m1"])[0];
    assert_says(&diagnose(text)["text"], &["a rejoining member disrupted the leader. m3 had been out of contact"]);
    assert!(!report(text).to_string().contains("unresponsive"));
    assert_eq!(cause(&without_lines(text, "ignored MsgVote")), "disruptive_member");
    assert_eq!(cause(&without_lines(text, "prober")), "higher_term");
    assert_eq!(cause(&text.replace("term 12", "term 4").replace("term: 12", "term: 4")), "unresponsive_leader");
}

#[test]
fn every_set_of_logs_shows_a_failed_link() {
    for (members, cause, phrase) in [
        (&["m1", "m2", "m3"][..], "partition", "m2 couldn't connect to m1 (timed out). m1 couldn't connect to m2"),
        (&["m1", "m2"], "partition", "m2 was in contact with m1 again at 09:26:53.237"),
        (&["m1", "m3"], "peer_lost", "m1 couldn't reach its follower m2"),
        (&["m2", "m3"], "unreachable_peers", "m2 couldn't connect to m1"),
        (&["m1"], "peer_lost", "m1 couldn't reach its follower m2 (timed out)"),
        (&["m2"], "unreachable_peers", "m2 couldn't connect to m1"),
        (&["m3"], "isolated_follower", "m3 refused to vote for m2"),
    ] {
        let diagnosis = diagnose_trial("etcd-one-link", members);
        assert_eq!(diagnosis["cause"], cause, "{members:?}");
        assert_says(&diagnosis["text"], &[phrase]);
    }
}

#[test]
fn a_link_that_never_heals_is_diagnosed() {
    let mut logs = trial("etcd-one-link", &["m1", "m2", "m3"]);
    logs.iter_mut().for_each(|(_, text)| *text = without_lines(text, "09:26:53"));
    assert_eq!(summarize_logs(&logs)["diagnosis"]["cause"], "partition");
}

#[test]
fn a_members_later_lines_do_not_hide_that_it_was_unavailable() {
    let text = excerpt("etcd-two-peers-lost");
    let diagnosis = diagnose(&text);
    assert_says(&diagnosis["text"], &["b2b2b2b2b2b2b202 and kv-b were unavailable"]);
    assert!(cited_lines(&diagnosis).contains(&11));
    let third = "kv-c | raft2026/05/04 13:07:11 INFO: b2b2b2b2b2b2b202 became follower at term 206\n";
    assert_says(&diagnose(&(text + third))["text"], &["kv-b and kv-c were unavailable"]);
}

#[test]
fn a_list_too_short_to_cost_the_quorum_says_so() {
    let text = without_lines(&excerpt("etcd-two-peers-lost"), "13:02:10.52");
    assert_says(&diagnose(&text)["text"], &["b2b2b2b2b2b2b202 and at least one other member"]);
}

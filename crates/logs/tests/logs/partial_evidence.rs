//! Reports use the evidence in lines that show a leader, an election or a cause only indirectly.

use crate::excerpts::{assert_report, one_log};
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_logs::report::build_report;

/// A log in which each line is `layout` with a time of day in place of `TIME`, followed by a message.
fn log_of(layout: &str, lines: &[(&str, &str)]) -> ClusterLog {
    let line = |(time, text): &(&str, &str)| format!("{}{text}\n", layout.replace("TIME", time));
    one_log(lines.iter().map(line).collect::<Vec<_>>().concat())
}

fn missing_log(log: &ClusterLog) -> String {
    build_report(log, &find_tenures(log)).diagnosis.and_then(|diagnosis| diagnosis.missing).unwrap_or_default()
}

const VAULT: &str = "2024-03-12TTIME.250Z [INFO]  storage.raft: ";
const KLOG: &str = "I0312 TIME.250000       1 leaderelection.go:278] ";
const SENTINEL: &str = "1:X 12 Mar 2024 TIME.250 # ";
const CANDIDATE: &str = "entering candidate state: node=\"Node at 192.0.2.1:8201 [Candidate]\" term=8";
const HELD: &str = "lock is held by pod-2 and has not yet expired";
const NOT_RENEWED: &str = "failed to renew lease ops/widgets: timed out waiting for the condition";

#[test]
fn hashicorp_follower_names_its_leader() {
    let new = "entering follower state: follower=\"Node at 192.0.2.1:8201 [Follower]\"";
    for follower in [
        "Node at 192.0.2.1:8201 [Follower] entering Follower state (Leader: \"ADDRESS\")".into(),
        format!("{new} leader=ADDRESS"),
        format!("{new} leader-address=ADDRESS leader-id="),
    ] {
        let log =
            |address| log_of(VAULT, &[("10:00:00", CANDIDATE), ("10:00:02", &follower.replace("ADDRESS", address))]);
        assert_report(&log("192.0.2.2:8201"), &["192.0.2.2:8201 was already leader"], &["no line that names a leader"]);
        assert_report(&log(""), &["no line that names a leader"], &[]);
    }
}

#[test]
fn hashicorp_pre_vote_is_not_an_election() {
    let failed = "pre-vote campaign failed, waiting for election timeout: term=7 tally=1 refused=2 votesNeeded=2";
    for second in [failed, CANDIDATE] {
        assert_report(&log_of(VAULT, &[("10:00:00", CANDIDATE), ("10:00:07", second)]), &["PreVotes"], &["started"]);
    }
    let won = "pre-vote successful, starting election: term=8 tally=2 refused=0 votesNeeded=2";
    let log = log_of(VAULT, &[("10:00:00", CANDIDATE), ("10:00:07", CANDIDATE), ("10:00:08", won)]);
    assert_report(&log, &["started an election in term 8"], &[]);
}

#[test]
fn failed_renewal_shows_that_a_former_candidate_held_the_lease() {
    let log = log_of(KLOG, &[("10:00:00", HELD), ("10:05:00", NOT_RENEWED)]);
    let expected = ["pod-2 was already leader", "a lost leadership at 10:05:00.250", "a failed to renew its lease"];
    assert_report(&log, &expected, &["no later change"]);
}

#[test]
fn holder_seen_during_a_renewal_is_not_the_predecessor() {
    let log = log_of(KLOG, &[("10:00:00", HELD), ("10:00:04", HELD), ("10:00:08", NOT_RENEWED)]);
    assert_report(
        &log,
        &["a lost leadership", "a failed lease renewal"],
        &["no later change", "a had become", "pod-2 was already"],
    );
}

#[test]
fn etcd_error_puts_the_fault_behind_the_api_server() {
    let error = "Failed to update lock: etcdserver: request timed out";
    let log = log_of(KLOG, &[("10:00:00", error), ("10:00:01", NOT_RENEWED)]);
    assert_report(&log, &["etcd returned an error", "The lines used in this report cover"], &["in time"]);
    assert!(missing_log(&log).contains("Add the etcd logs"));
}

#[test]
fn every_aborted_sentinel_failover_counts() {
    let abort = "-failover-abort-not-elected master cache 192.0.2.11 6379";
    let log = log_of(
        SENTINEL,
        &[
            ("10:00:00", "+vote-for-leader a1a1a1a1 4"),
            ("10:00:10", abort),
            ("10:00:20", "+new-epoch 5"),
            ("10:00:20", "+try-failover master cache 192.0.2.11 6379"),
            ("10:00:20", "+vote-for-leader a1a1a1a1 5"),
            ("10:00:30", abort),
        ],
    );
    assert_report(&log, &["saw no successful failover from 10:00:00.250", "epochs 4 to 5"], &["could be elected"]);
    assert!(missing_log(&log).contains("the other sentinels"));
}

#[test]
fn new_master_that_is_marked_down_is_reported() {
    let log = log_of(
        SENTINEL,
        &[
            ("10:00:00", "+switch-master cache 192.0.2.11 6379 192.0.2.12 6379"),
            ("10:00:06", "+odown master cache 192.0.2.12 6379 #quorum 2/2"),
            ("10:00:07", "+vote-for-leader b2b2b2b2 5"),
        ],
    );
    assert_report(&log, &["10:00:06.250: Sentinel marked the master 192.0.2.12:6379 as down"], &[]);
}

#[test]
fn zookeeper_leader_names_the_followers_that_it_synchronizes() {
    let layout = "2024-03-12 TIME,250 - INFO [LearnerHandler-/192.0.2.2:40000:LearnerHandler@273] - ";
    let sync = "Synchronizing with Follower sid: 2 maxCommittedLog=0x0 minCommittedLog=0x0";
    assert_report(&log_of(layout, &[("10:00:00", "LEADING"), ("10:00:03", sync)]), &["2 known members"], &[]);
}

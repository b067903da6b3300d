//! One file that may hold the excerpts of two members, with no step back in time between them.

use super::{assert_says, cause, diagnose, etcd, leaders, report};

const REPLICATING: &str = "10:00:01.100Z [WARN]  raft: failed to contact: server-id=n2 time=500ms";
const WON: &str = "10:00:01.100Z [INFO]  raft: election won: tally=2";
const CANDIDATE: &str =
    "10:00:05.100Z [INFO]  raft: entering candidate state: node=\"Node at 10.0.0.2:8300 [Candidate]\" term=3";
const FOLLOWER: &str =
    "10:00:03.100Z [INFO]  raft: entering follower state: follower=\"Node at 10.0.0.2:8300 [Follower]\"";

fn raft(prefix: &str, lines: &[&str]) -> String {
    lines.iter().flat_map(|line| [prefix, "2024-03-12T", line, "\n"]).collect()
}

#[test]
fn a_candidate_is_taken_for_a_former_leader_only_with_a_step_down_or_a_prefix() {
    assert!(leaders(&raft("", &[REPLICATING, CANDIDATE])).is_empty());
    assert_eq!(leaders(&raft("", &[REPLICATING, FOLLOWER, CANDIDATE])), ["10.0.0.2:8300"]);
    assert_eq!(leaders(&raft("db  | ", &[REPLICATING, CANDIDATE])), ["db"]);
}

#[test]
fn a_win_that_may_be_another_members_is_reported_as_skipped() {
    let late_win = WON.replace(":01.", ":04.");
    for text in [raft("", &[WON, CANDIDATE]), raft("", &[FOLLOWER, &late_win])] {
        assert!(leaders(&text).is_empty(), "{text}");
        assert_says(&report(&text), &["Conclave skipped"]);
    }
}

#[test]
fn a_leader_cannot_have_missed_a_peer_since_before_its_election() {
    let log = |silence: &str| {
        let contact = format!("10:00:04.100Z [WARN]  raft: failed to contact: server-id=n2 time={silence}");
        raft("", &[WON, &contact, "10:00:04.100Z [WARN]  raft: failed to contact quorum of nodes, stepping down"])
    };
    assert_eq!(cause(&log("2.5s")), "lost_quorum");
    assert_eq!(cause(&log("10s")), "none");
}

#[test]
fn a_diagnosis_that_assumes_one_writer_says_so() {
    let assumption = "assumes that one member wrote all of these lines";
    let text = raft("", &[REPLICATING, FOLLOWER]);
    assert_says(&diagnose(&text)["text"], &["10.0.0.2:8300 lost leadership", assumption]);
    assert_eq!(report(&text).to_string().matches(assumption).count(), 1);
}

#[test]
fn a_redis_server_on_another_port_is_not_a_restart() {
    let log = |port: u16| {
        format!(
            "501:M 12 Mar 2024 10:00:00.100 * MASTER MODE enabled (user request from 'id=5 laddr=10.0.0.1:7001 fd=9')\n\
             777:M 12 Mar 2024 10:00:09.100 * Running mode=standalone, port={port}.\n"
        )
    };
    assert_eq!(cause(&log(7001)), "leader_down");
    assert_eq!(cause(&log(7002)), "none");
}

#[test]
fn a_late_heartbeat_does_not_make_a_leader_of_a_member_that_lost_its_own() {
    let text = etcd(&[
        "10:00:01.5 raft: raft.node: A1 lost leader B2 at term 8",
        "10:00:09.5 etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 9s, to C3)",
    ]);
    assert_eq!(leaders(&text), [super::B2]);
}

#[test]
fn a_second_paste_does_not_rename_its_writer() {
    let logs = vec![
        ("-".into(), etcd(&["10:00:01.5 raft: A1 became follower at term 8"])),
        ("(paste 2)".into(), etcd(&["10:00:01.6 raft: B2 became leader at term 8"])),
    ];
    assert_eq!(super::summarize_logs(&logs)["leaders"][0]["member"], super::B2);
}

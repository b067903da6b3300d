//! Elections that fail for lack of votes, as the candidate sees them.

use super::{assert_says, cause, diagnose, etcd};

#[test]
fn the_only_known_peer_explains_elections_that_keep_failing() {
    let lines = [
        "10:00:01.5 raft: A1 became candidate at term 7",
        "10:00:03.5 raft: A1 became candidate at term 8",
        "10:00:04.5 rafthttp: health check for peer B2 could not connect: dial tcp 10.0.0.2:2380: connect: connection refused",
        "10:00:05.5 raft: A1 became candidate at term 9",
        "10:00:05.5 raft: A1 [logterm: 6, index: 9] sent MsgVote request to C3 at term 9",
    ];
    assert_eq!(cause(&etcd(&lines[..4])), "unreachable_peers");
    assert_eq!(cause(&etcd(&lines[..3])), "no_leader", "two rounds may be a split vote");
    assert_eq!(cause(&etcd(&lines)), "no_leader", "the third member would complete a quorum");
}

#[test]
fn a_kraft_candidate_lists_the_voters_that_did_not_answer() {
    let log = |third: &str| {
        format!(
            "[2024-03-12 10:00:00,100] INFO [RaftManager id=1] Completed transition to \
             CandidateState(localId=1, epoch=9, retries=4, voteStates={{1=GRANTED, 2=UNRECORDED, 3=UNRECORDED}}) from \
             CandidateState(localId=1, epoch=8, retries=3, voteStates={{1=GRANTED, 2=UNRECORDED, 3={third}}}) \
             (org.apache.kafka.raft.QuorumState)\n"
        )
    };
    assert_says(&diagnose(&log("UNRECORDED"))["text"], &["unreachable peers", "no answer from Node 2 and Node 3"]);
    assert_eq!(cause(&log("REJECTED")), "none");
}

#[test]
fn a_sentinel_that_is_not_elected_needs_a_majority() {
    let diagnosis = diagnose(
        "811:X 12 Mar 2024 10:00:00.100 # +try-failover master cache 10.0.0.1 6379\n\
         905:S 12 Mar 2024 10:00:01.100 * Connecting to MASTER 10.0.0.1:6379\n\
         905:S 12 Mar 2024 10:00:02.100 # Error condition on socket for SYNC: No route to host\n\
         811:X 12 Mar 2024 10:00:10.100 # -failover-abort-not-elected master cache 10.0.0.1 6379\n",
    );
    assert_says(&diagnosis["text"], &["too few votes", "a majority of all the sentinels"]);
    assert_says(&diagnosis["also"].to_string().into(), &["no route to host"]);
}

#[test]
fn a_sentinel_that_loses_with_every_logged_vote_may_know_stale_sentinels() {
    let [own, second, third] = ["a1", "b2", "c3"].map(|id| id.repeat(20));
    let text = |choice: &str| {
        let log = format!(
            "811:X 12 Mar 2024 10:00:00.100 # +try-failover master cache 10.0.0.1 6379\n\
             811:X 12 Mar 2024 10:00:00.101 # +vote-for-leader {own} 4\n\
             811:X 12 Mar 2024 10:00:00.102 # {second} voted for {own} 4\n\
             811:X 12 Mar 2024 10:00:00.103 # {third} voted for {choice} 4\n\
             811:X 12 Mar 2024 10:00:10.100 # -failover-abort-not-elected master cache 10.0.0.1 6379\n"
        );
        diagnose(&log)["text"].to_string()
    };
    assert!(text(&own).contains("despite 3 votes"));
    assert!(!text(&third).contains("despite"));
}

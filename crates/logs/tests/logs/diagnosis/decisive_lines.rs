//! Reports that have to use the one line, or the one gap, that tells two incidents apart.

use super::{assert_says, cause, cited_lines, diagnose, summarize_logs};

const FAILSAFE: &str = "\
2026-03-02 14:00:01,000 INFO: no action. I am (db1), the leader with the lock
2026-03-02 14:00:11,000 INFO: Lock owner: db1; I am db1
2026-03-02 14:00:20,500 ERROR: Error communicating with DCS
2026-03-02 14:00:20,700 INFO: Got response from db3 http://db3:8008/failsafe: Accepted
2026-03-02 14:00:24,600 WARNING: Request failed to db2: POST http://db2:8008/failsafe (timed out)
2026-03-02 14:00:24,700 INFO: demoting self because DCS is not accessible and I was a leader
2026-03-02 14:00:24,701 INFO: Demoting self (offline)
2026-03-02 14:00:26,000 INFO: demoted self because DCS is not accessible and I was a leader
";

#[test]
fn a_demotion_in_failsafe_mode_names_the_member_that_did_not_answer() {
    for length in [6, 8] {
        let diagnosis = diagnose(&FAILSAFE.split_inclusive('\n').take(length).collect::<String>());
        assert_eq!(diagnosis["cause"], "failsafe_check");
        assert_says(&diagnosis["text"], &["got no answer from db2"]);
        assert_says(&diagnosis["missing"], &["db2"]);
        assert!(cited_lines(&diagnosis).contains(&5));
    }
}

fn zookeeper_line(time: &str, id: u8, level: &str, message: &str) -> String {
    format!("2026-03-02 {time} [myid:{id}] - {level}  [QuorumPeer[myid={id}]/0.0.0.0:2181:QuorumPeer@1] - {message}\n")
}

#[test]
fn every_server_that_is_looking_for_a_leader_is_named() {
    let line =
        |second: u8, id| zookeeper_line(&format!("09:00:{second:02},000"), id, "INFO", "Notification time out: 800");
    let text: String = (10..30).step_by(4).flat_map(|second| [line(second, 4), line(second + 2, 1)]).collect();
    assert_says(&diagnose(&text)["text"], &["Server 1 and Server 4 were without a leader", "may still have had"]);
}

#[test]
fn a_timeout_while_joining_is_not_the_loss_of_a_leader() {
    let timeout_in = |method: &str| {
        let lines = [
            zookeeper_line("09:00:01,000", 2, "INFO", "FOLLOWING"),
            zookeeper_line("09:00:21,000", 2, "WARN", "Exception when following the leader"),
            "java.net.SocketTimeoutException: Read timed out\n".into(),
            format!("\tat org.apache.zookeeper.server.quorum.{method}(Learner.java:1)\n"),
            zookeeper_line("09:00:21,002", 2, "INFO", "LOOKING"),
        ];
        assert_eq!(cause(&lines.concat()), "no_leader_contact");
        diagnose(&lines.concat())["text"].take()
    };
    for method in ["Learner.registerWithLeader", "Learner.syncWithLeader"] {
        assert_says(&timeout_in(method), &["still joining", "initLimit"]);
    }
    assert_says(&timeout_in("Follower.followLeader"), &["stopped following it"]);
}

#[test]
fn gossip_dates_the_failure_of_a_leader_that_raft_knows_by_its_address() {
    let text = "\
2026-03-02T10:00:00.000Z [WARN]  agent.server.raft: rejecting vote request since we have a leader: from=192.0.2.3:8300 leader=192.0.2.1:8300
2026-03-02T10:00:08.000Z [INFO]  agent.server.serf.lan: serf: EventMemberFailed: alpha 192.0.2.1
2026-03-02T10:00:12.000Z [WARN]  agent.server.raft: heartbeat timeout reached, starting election: last-leader-addr=192.0.2.1:8300
2026-03-02T10:00:12.000Z [INFO]  agent.server.raft: entering candidate state: node=\"Node at 192.0.2.2:8300 [Candidate]\" term=8
2026-03-02T10:00:13.000Z [INFO]  agent.server: New leader elected: payload=gamma
";
    assert_says(&diagnose(text)["text"], &["lost leadership at about 10:00:03"]);
    assert_says(&diagnose(&text.replace("10:00:00", "10:00:07"))["text"], &["lost leadership at about 10:00:07"]);
}

#[test]
fn an_overlap_mentions_that_the_old_primary_logged_nothing() {
    let lines = |seconds: &[u8], message: &str| -> String {
        seconds.iter().map(|second| format!("2026-03-02 14:00:{second:02},000 INFO: {message}\n")).collect()
    };
    let old = lines(&[7, 25, 27, 29], "no action. I am (db1), the leader with the lock");
    let new = [
        lines(&[8, 10, 12, 14, 16], "no action. I am (db2), a secondary, and following a leader (db1)"),
        lines(&[19], "promoted self to leader by acquiring session lock"),
        lines(&[21, 23], "no action. I am (db2), the leader with the lock"),
        lines(&[26], "demoting self because I do not have the lock and I was a leader"),
        lines(&[26], "Demoting self (immediate-nolock)"),
    ];
    let summary = summarize_logs(&vec![("db1.log".into(), old), ("db2.log".into(), new.concat())]);
    assert_says(&summary["diagnosis"]["text"], &["db1 logged nothing from 14:00:07", "until 14:00:25"]);
}

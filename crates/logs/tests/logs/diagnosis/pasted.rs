//! Short excerpts in the shape of public bug reports, with other names, addresses and times.

use super::{A1, B2, cause, cited_lines, diagnose, etcd, leaders, summarize};
use serde_json::Value;

/// Puts `prefix`, which ends with the start of a timestamp, in front of each line.
fn lines(prefix: &str, lines: &[&str]) -> String {
    lines.iter().map(|line| format!("{prefix}{line}\n")).collect()
}

fn patroni(text: &[&str]) -> String {
    lines("2024-03-12 10:", text)
}

fn hclog(text: &[&str]) -> String {
    lines("2024-03-12T10:", text)
}

fn replica(text: &[&str]) -> String {
    lines("7:S 12 Mar 2024 10:", text)
}

/// The kinds of all further causes.
fn further_causes(text: &str) -> Vec<Value> {
    diagnose(text)["also"].as_array().expect("a list").iter().map(|other| other["cause"].clone()).collect()
}

#[test]
fn rfc_5424_headers_are_read() {
    for rest in ["1180 - -", "- ID7 -", r#"1180 - [a x="]\""][b y="1"]"#] {
        let summary =
            summarize(&format!("<30>1 2024-03-12T11:00:01.25+01:00 cp-1 etcd {rest} {A1} became leader at term 8\n"));
        assert_eq!(summary["leaders"][0]["term"], 8, "{rest}");
        assert_eq!(summary["leaders"][0]["from_unix"], 1_710_237_601.25, "{rest}");
    }
}

/// etcd-io/etcd#9566
#[test]
fn a_message_in_brackets_is_read() {
    let text =
        format!("2024/03/12 10:00:00.200 log.go:86: [info] raft: [raft.node: {A1} elected leader {B2} at term 4]\n");
    assert_eq!(leaders(&text), [B2]);
}

#[test]
fn replayed_membership_changes_are_not_new() {
    let mentions_peer = |lines: &[&str]| summarize(&etcd(lines))["story"].to_string().contains("Membership");
    let elected = "10:00:20.0 raft: raft.node: a1a1a1a1 elected leader b2b2b2b2 at term 8";
    let one = "10:00:00.100 raft: a1a1a1a1 switched to configuration voters=(2711724449)";
    let two = "10:00:00.101 raft: a1a1a1a1 switched to configuration voters=(2711724449 2998055602)";
    assert!(!mentions_peer(&[one, two, elected]));
    assert!(mentions_peer(&[one, &two.replace("00.101", "09.101"), elected]));
    let added = "10:00:00.100 etcdserver: added member B2 [http://192.0.2.12:2380] to cluster cdf818194e3a8c32";
    assert!(mentions_peer(&[added, elected]));
    assert!(!mentions_peer(&[&format!("{added} from store"), elected]));
    assert!(!mentions_peer(&[added, &added.replace("B2", "C3").replace(".12:", ".13:"), elected]));
}

/// etcd-io/etcd#3806 and #16220
#[test]
fn etcd_states_full_buffers_slow_reads_and_a_lost_log() {
    let dropped =
        etcd(&["10:00:00.0 rafthttp: dropped MsgHeartbeatResp to B2 since pipeline's sending buffer is full"]);
    assert_eq!((cause(&dropped), leaders(&dropped)), ("unreachable_peers".into(), vec![B2.into()]));
    assert!(leaders(&dropped.replace("MsgHeartbeatResp", "MsgAppResp")).is_empty());
    assert_eq!(cause(&etcd(&["10:00:00.0 etcdserver: timed out waiting for read index response"])), "slow_member");
    let stats = r#"{"level":"warn","ts":"2024-03-12T10:00:00.9Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","time spent":"3.3s"}"#;
    assert_eq!(cause(stats), "slow_member");
    let lost = [
        "10:00:00.1 raft: A1 [term: 1] received a MsgHeartbeat message with higher term from B2 [term: 38]",
        "10:00:00.2 raft: tocommit(900) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?",
    ];
    assert_eq!(cause(&etcd(&lost)), "damaged_data");
}

#[test]
fn a_transfer_request_names_the_leader() {
    let request =
        "10:00:00.0 raft: A1 [term 8] received MsgTimeoutNow from B2 and starts an election to get leadership.";
    assert_eq!(leaders(&etcd(&[request])), [B2]);
}

/// hashicorp/vault#30480
#[test]
fn a_pre_vote_is_not_an_election() {
    let text = hclog(&[
        r#"00:00.1Z [INFO] storage.raft: entering candidate state: node="Node at vault-2:8201 [Candidate]" term=253"#,
        "00:00.1Z [DEBUG] storage.raft: pre-voting for self: term=253 id=vault-2",
    ]);
    assert!(!summarize(&text)["story"].to_string().contains("253"));
}

/// hashicorp/consul#1992
#[test]
fn a_departing_server_explains_its_own_elections() {
    let leave = "00:00.0Z [INFO] agent.server: server starting leave";
    assert_eq!(cause(&hclog(&[leave])), "member_leaving");
    let round = |at, term| {
        format!(
            r#"00:{at}.0Z [INFO] agent.server.raft: entering candidate state: node="Node at 192.0.2.12:8300 [Candidate]" term={term}"#
        )
    };
    assert_eq!(cause(&hclog(&[leave, &round(10, 8), &round(15, 9)])), "member_leaving");
}

const ACTIVE: &str = "00:00.0Z [INFO] core: acquired lock, enabling active operation";

#[test]
fn vault_loses_its_lock_in_external_storage() {
    let lost = "05:08.0Z [WARN] core: leadership lost, stopping active operation";
    let unlock = |error| format!("05:08.6Z [ERROR] core: unlocking HA lock failed: error=\"{error}\"");
    assert_eq!(cause(&hclog(&[ACTIVE, lost, &unlock("Unexpected response code: 500")])), "lease_renewal");
    for error in ["node is not the leader", "timed out enqueuing operation"] {
        assert_eq!(cause(&hclog(&[ACTIVE, lost, &unlock(error)])), "unknown");
    }
    let standby = "00:00.0Z [ERROR] core: failed to acquire lock: error=\"Unexpected response code: 500\"";
    assert_eq!(cause(&hclog(&[standby])), "store_unreachable");
    assert!(!diagnose(&hclog(&[standby]))["text"].to_string().contains("majority"));
}

#[test]
fn vault_releases_its_lock() {
    let failed = "00:00.5Z [ERROR] core: post-unseal setup failed: error=\"failed to setup audit table\"";
    assert_eq!(cause(&hclog(&[ACTIVE, failed])), "fatal_error");
    let request = "01:00.0Z [WARN] core: stepping down from active operation to standby";
    let text = hclog(&[ACTIVE, request, "01:00.6Z [INFO] core: pre-seal teardown complete"]);
    assert!(summarize(&text)["leaders"][0]["until_unix"].is_number());
    assert_eq!(cause(&text), "planned_transfer");
}

const FOLLOWING: &str = "00:00,000 INFO: no action. I am (pg-b), a secondary, and following a leader (pg-a)";
const HOLDS_LOCK: &str = "00:40,000 INFO: Lock owner: pg-b; I am pg-b";

/// patroni/patroni#3314
#[test]
fn a_lock_can_move_without_a_promotion() {
    let text = patroni(&[FOLLOWING, HOLDS_LOCK]);
    assert_eq!((cause(&text), leaders(&text)), ("lock_vacant".into(), vec!["pg-a".into()]));
    assert_eq!(cited_lines(&diagnose(&text)), [1, 2]);
    assert_eq!(cause(&patroni(&[HOLDS_LOCK])), "none");
}

/// patroni/patroni#3572
#[test]
fn a_demoted_lock_holder_is_not_the_primary() {
    let text = patroni(&[HOLDS_LOCK, "00:40,200 INFO: updated leader lock during starting after demotion"]);
    assert_eq!((cause(&text), leaders(&text)), ("demoted".into(), vec![]));
}

/// patroni/patroni#2868
#[test]
fn a_promotion_belongs_to_the_member_whose_lines_enclose_it() {
    let text = patroni(&[
        "00:00,000 INFO: no action. I am (pg-a), the leader with the lock",
        &FOLLOWING.replace("00:00", "00:02"),
        "00:18,000 INFO: promoted self to leader by acquiring session lock",
        "00:19,000 INFO: no action. I am (pg-b), the leader with the lock",
    ]);
    assert_eq!(summarize(&text)["leaders"][1]["from_unix"], 1_710_237_618.0);
    assert_eq!(cause(&text), "lock_vacant");
    assert!(cited_lines(&diagnose(&text)).contains(&3));
}

/// zalando/postgres-operator#1978 and #2120
#[test]
fn patroni_states_why_it_waits() {
    let waiting = ["00:00,000 INFO: Lock owner: None; I am pg-b", "00:00,001 INFO: not healthy enough for leader race"];
    assert_eq!(cause(&patroni(&waiting)), "no_eligible_replica");
    let retry = "00:50,000 WARNING: Retry got exception: HTTPSConnectionPool(host='192.0.2.1'): Read timed out.";
    assert_eq!(cause(&patroni(&[HOLDS_LOCK, retry])), "store_unreachable");
    let failsafe =
        "00:40,100 INFO: continue to run as a leader because failsafe mode is enabled and all members are accessible";
    let text = patroni(&[HOLDS_LOCK, failsafe]);
    assert_eq!((cause(&text), leaders(&text)), ("store_unreachable".into(), vec!["pg-b".into()]));
}

#[test]
fn a_vote_count_matters_only_if_the_election_fails() {
    let start = "00:00.000 * Starting a failover election for epoch 11, node config epoch is 1";
    let count = "00:00.020 * Needed quorum: 4. Number of votes received so far: 3";
    let expired = "00:30.000 * Currently unable to failover: Failover attempt expired.";
    assert_eq!(further_causes(&replica(&[start, count, expired])), ["too_few_votes"]);
    assert_eq!(cause(&replica(&[start, count, "00:00.050 * Failover election won: I'm the new primary."])), "none");
}

#[test]
fn a_grandmaster_is_not_a_node_name() {
    let moved = "00:00.000 * I'm a sub-replica! Reconfiguring myself as a replica of grandmaster d4d4d4d4";
    let text = replica(&[moved, "00:00.001 * Connecting to MASTER 192.0.2.4:6379"]);
    assert!(!summarize(&text)["members"].to_string().contains("grandmaster"));
}

#[test]
fn a_replica_reports_an_unreachable_master_until_it_replies() {
    let connecting = "00:00.000 * Connecting to MASTER 192.0.2.4:6379";
    let error = "00:01.000 # Error condition on socket for SYNC: No route to host";
    assert_eq!(cause(&replica(&[connecting, error])), "no_leader_contact");
    let reply = "00:02.000 * Master replied to PING, replication can continue...";
    assert_eq!(cause(&replica(&[connecting, error, reply])), "none");
}

/// bitnami/containers#43226
#[test]
fn a_new_kraft_leader_has_no_high_watermark_yet() {
    let elected = "00,100] INFO [RaftManager id=0] Completed transition to Leader(localId=0, epoch=1)";
    let waiting = "00,150] INFO [MetadataLoader id=0] the loader is still catching up because we still don't know the high water mark yet.";
    assert_eq!(cause(&lines("[2024-03-12 10:00:", &[elected, waiting])), "none");
    let later = waiting.replace("00,150", "09,150");
    assert_eq!(cause(&lines("[2024-03-12 10:00:", &[elected, &later])), "no_leader_contact");
}

/// nats-io/nats-server#4924
#[test]
fn nats_states_slow_requests() {
    let slow = "[7] 2024/03/12 10:00:00.500000 [WRN] Internal subscription on \"$JS.API.INFO\" took too long: 5m22.02s";
    assert_eq!(cause(slow), "slow_member");
}

/// etcd-io/etcd#7970
#[test]
fn a_stall_is_reported_beside_an_open_election() {
    let lines = [
        "10:00:00.0 wal: sync duration of 10.8s, expected less than 1s",
        "10:00:01.6 raft: A1 became candidate at term 9",
    ];
    assert_eq!(cause(&etcd(&lines)), "slow_disk");
}

/// patroni/patroni#3306
#[test]
fn a_promotion_that_never_finishes_makes_no_primary() {
    let promoted = "00:00,000 INFO: promoted self to leader by acquiring session lock";
    let waiting = "00:30,000 INFO: updated leader lock during promote";
    let removed = "25:00,000 INFO: PAUSE: removed leader lock because postgres is not running as primary";
    let text = patroni(&[promoted, waiting, removed]);
    assert_eq!((cause(&text), leaders(&text)), ("lock_vacant".into(), vec![]));
    let leading = "00:40,000 INFO: no action. I am (pg-b), the leader with the lock";
    assert_eq!(leaders(&patroni(&[promoted, waiting, leading, removed])), ["pg-b"]);
}

#[test]
fn a_database_that_is_down_or_unreadable_is_reported() {
    let restart = "00:40,100 INFO: starting as readonly because i had the session lock";
    assert_eq!(cause(&patroni(&[HOLDS_LOCK, restart])), "leader_down");
    assert_eq!(cause(&super::zookeeper(&["10:00:00,000 Unable to load database on disk"])), "damaged_data");
}

#[test]
fn quotation_marks_borders_and_one_letter_levels_hide_nothing() {
    let line =
        "2024-03-12 10:00:01.100\tE\terror retrieving resource lock ops/widgets: leases \"widgets\" is forbidden";
    for text in
        [line.to_owned(), format!("\"{line}\""), format!("\u{201c}{line}"), format!("\u{2502} {line}   \u{2502}")]
    {
        let summary = summarize(&text);
        assert_eq!(summary["diagnosis"]["cause"], "store_unreachable", "{text}");
        assert_eq!(summary["first_unix"], 1_710_237_601.1, "{text}");
    }
}

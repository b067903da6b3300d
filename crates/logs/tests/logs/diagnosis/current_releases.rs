//! Messages of recent releases that no recording contains. The Redis and Valkey lines follow the output of Redis 8.8
//! and Valkey 9.1, and the others are written from each system's source.

use super::{assert_says, cause, diagnose, summarize, summarize_logs};
use crate::recorded::parse_files;

/// Expands lines such as `M 00:01.500 * message` to the layout of Redis.
fn redis(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("7:{}\n", line.replacen(' ', " 12 Mar 2024 10:", 1))).collect()
}

fn hclog(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("2024-03-12T10:{}\n", line.replacen(' ', "Z ", 1))).collect()
}

fn nats(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("[7] 2024/03/12 10:{line}\n")).collect()
}

const NEW_MASTER: &str = "M 00:00.000 * configEpoch set to 1 via CLUSTER SET-CONFIG-EPOCH";
const REPLICA: &str = "d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4d4";

#[test]
fn a_crash_report_explains_a_failover_unless_a_child_process_wrote_it() {
    let with = |crash| {
        let master = redis(&[
            "M 00:00.000 * Running mode=standalone, port=6379.",
            "M 00:00.100 * Ready to accept connections tcp",
            crash,
        ]);
        let replica = redis(&[
            "S 00:01.000 * Connecting to MASTER 192.0.2.11:6379",
            "S 05:00.500 * Connection with master lost.",
            "S 05:00.600 # Error condition on socket for SYNC: Connection refused",
            "M 05:06.000 * MASTER MODE enabled (user request from 'id=5 name=sentinel-219c871b-cmd')",
        ]);
        summarize_logs(&vec![("n1.log".into(), master), ("n2.log".into(), replica)])["diagnosis"]["cause"].take()
    };
    assert_eq!(with("M 05:00.000 # Redis 8.8.0 crashed by signal: 11, si_code: 1"), "fatal_error");
    assert_eq!(with("M 05:00.000 # valkey 9.1.0 crashed by signal: 11, si_code: 1"), "fatal_error");
    assert_eq!(with("M 05:00.000 # === ASSERTION FAILED ==="), "fatal_error");
    assert_ne!(with("C 05:00.000 # Redis 8.8.0 crashed by signal: 11, si_code: 1"), "fatal_error");
}

#[test]
fn a_valkey_failover_on_shutdown_is_planned() {
    let log = redis(&[
        "S 00:00.000 * Connecting to PRIMARY 192.0.2.11:6379",
        "S 05:00.000 * Forced failover primary request accepted (primary request from 'id=5 addr=192.0.2.11:6379').",
        "S 05:00.001 * Starting a failover election for epoch 7, node config epoch is 1",
        "S 05:00.004 * Failover election won: I'm the new primary.",
    ]);
    assert_eq!(cause(&log), "planned_transfer");
}

#[test]
fn a_valkey_node_is_in_a_minority_only_if_its_cluster_was_working() {
    let minority = "M 10:00.000 # Cluster is currently down: I am part of a minority partition.";
    let (ok, fail) = ("M 00:02.000 * Cluster state changed: ok", "M 10:00.000 # Cluster state changed: fail");
    let diagnosis = diagnose(&redis(&[NEW_MASTER, ok, fail, minority]));
    assert_eq!(diagnosis["cause"], "lost_quorum");
    assert_says(&diagnosis["text"], &["minority partition"]);
    assert_eq!(cause(&redis(&[NEW_MASTER, minority])), "none");
    let recovered = diagnose(&redis(&[NEW_MASTER, ok, fail, minority, "M 10:09.000 * Cluster state changed: ok"]));
    assert_says(&recovered["text"], &["minority partition", "again at"]);
}

#[test]
fn a_master_that_gives_away_its_last_slot_says_so() {
    let reconfigured = format!(
        "M 05:00.000 * Lost my last slot during slot migration. Reconfiguring myself as a replica of {REPLICA} () in shard 5e"
    );
    let diagnosis = diagnose(&redis(&["M 00:00.000 * Cluster state changed: ok", &reconfigured])).to_string();
    assert!(diagnosis.contains("had taken over its hash slots"), "{diagnosis}");
}

#[test]
fn a_demotion_command_dates_an_overlap_in_any_layout_and_version() {
    for (demotion, command) in [("replica", "* REPLICAOF"), ("slave", "* SLAVE OF"), ("replica", "# REPLICAOF")] {
        let former = redis(&[
            &format!("S 05:10.000 * Before turning into a {demotion}, using my master parameters"),
            "S 05:10.000 * Connecting to MASTER 192.0.2.12:6379",
            &format!(
                "S 05:10.001 {command} 192.0.2.12:6379 enabled (user request from 'id=9 laddr=192.0.2.11:6379 name=sentinel-219c871b-cmd')"
            ),
        ]);
        let successor = redis(&[
            "S 00:00.000 * Connecting to MASTER 192.0.2.11:6379",
            "M 05:00.000 * MASTER MODE enabled (user request from 'id=5 laddr=192.0.2.12:6379 name=sentinel-219c871b-cmd')",
        ]);
        let first = redis(&["M 00:00.000 * Synchronization with replica 192.0.2.12:6379 succeeded"]);
        let summary = summarize_logs(&vec![("n1.log".into(), first + &former), ("n2.log".into(), successor)]);
        assert!(summary.to_string().contains("both considered themselves master for 10.0 s"), "{command}: {summary}");
    }
}

#[test]
fn an_openbao_standby_that_tears_down_its_services_is_not_a_leader() {
    let summary = summarize(&hclog(&[
        "00:00.000 [INFO]  core: pre-seal teardown starting",
        "00:00.001 [INFO]  core: stopping raft active node",
        "00:00.002 [INFO]  core: pre-seal teardown complete",
        "00:00.100 [INFO]  core: vault is unsealed",
    ]));
    assert_eq!(summary["leaders"].as_array().map(Vec::len), Some(0), "{summary}");
}

#[test]
fn a_raft_leader_that_cannot_write_its_log_has_failed_unless_it_is_stopping() {
    let with = |earlier| {
        cause(&hclog(&[
            "00:00.000 [INFO]  raft: entering leader state: leader=\"Node at 192.0.2.11:8300 [Leader]\"",
            earlier,
            "05:00.000 [ERROR] raft: failed to commit logs: error=\"write raft.db: input/output error\"",
            "05:00.001 [INFO]  raft: entering follower state: follower=\"Node at 192.0.2.11:8300 [Follower]\"",
        ]))
    };
    assert_eq!(with("04:59.900 [INFO]  raft: starting snapshot up to: index=900"), "fatal_error");
    assert_eq!(with("04:59.900 [INFO]  agent.server: shutting down server"), "shutdown");
}

#[test]
fn a_vote_denied_to_a_non_voter_says_nothing_about_its_log() {
    let refusal = |reason| {
        let line = format!("00:00.000 [WARN]  raft: rejecting vote request since {reason}: from=192.0.2.12:8300");
        let log = parse_files(&[("n1.log", hclog(&[&line]).as_bytes())]).expect("a log");
        format!("{:?}", log.events)
    };
    assert!(refusal("node is not a voter").contains("reason: Unknown"));
    assert!(refusal("our last index is greater").contains("reason: VotedOrBehind"));
}

#[test]
fn a_non_voter_is_recognized_in_both_wordings() {
    for configuration in ["stable configuration", "a stable configuration or a non-voter"] {
        let line =
            format!("00:00.000 [WARN]  raft: heartbeat timeout reached, not part of {configuration}, not triggering");
        assert_eq!(cause(&hclog(&[&line])), "not_a_voter", "{configuration}");
    }
}

#[test]
fn a_nats_write_error_explains_only_the_meta_groups_change() {
    let with = |group| {
        cause(&nats(&[
            "00:00.000000 [INF] Self is new JetStream cluster metadata leader",
            &format!("05:00.000000 [ERR] RAFT [fjFyEjc1 - {group}] Critical write error: input/output error"),
            "05:00.100000 [INF] JetStream cluster no metadata leader",
        ]))
    };
    assert_eq!((with("_meta_"), with("S-R3F-41Cn2Bx9")), ("fatal_error".into(), "unknown".into()));
}

#[test]
fn nats_logs_about_streams_and_consumers_are_refused_with_advice() {
    let log = nats(&[
        "00:00.000000 [INF] JetStream cluster new stream leader for '$G > orders'",
        "00:00.200000 [INF] JetStream cluster new consumer leader for '$G > orders > billing'",
    ]);
    let message = parse_files(&[("n1.log", log.as_bytes())]).err().expect("an error").to_string();
    assert_says(&message.into(), &["follows the meta leader", "own Raft group", "\"metadata leader\""]);
}

#[test]
fn client_go_35_reports_a_lease_that_it_cannot_create_or_take() {
    let klog =
        |message: &str| format!("E0312 10:00:00.100000 1 leaderelection.go:456] {message} lock=\"ops/widgets\"\n");
    let denied = klog("\"Error initially creating lease lock\" err=\"leases.coordination.k8s.io is forbidden\"");
    assert_eq!(cause(&denied), "store_unreachable");
    let held = summarize(&klog("\"Lease is held and has not yet expired\" holder=\"pod-2\""));
    assert_eq!(held["leaders"][0]["member"], "pod-2");
}

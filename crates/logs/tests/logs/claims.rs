//! Reports claim no more than their lines support, and say which member and which lines they mean.

use crate::excerpts::{assert_report, elections, etcd_log, one_log};
use crate::recorded::{leaders, parse_logs};

fn nats_log(lines: &[(&str, &str)]) -> String {
    lines.iter().map(|(time, text)| format!("[7] 2024/03/12 {time}000 {text}\n")).collect::<Vec<_>>().concat()
}

const NO_META_LEADER: &str = "[INF] JetStream cluster no metadata leader";

#[test]
fn nats_server_without_a_leader_did_not_lead() {
    let log = one_log(nats_log(&[
        ("10:00:00.000", NO_META_LEADER),
        ("10:00:00.100", "[WRN] 192.0.2.2:6222 - rid:4 - Readloop processing time: 31.5s"),
        ("10:00:00.200", "[INF] Self is new JetStream cluster metadata leader"),
    ]));
    assert_eq!(leaders(&log), ["a - 1710237600.200 -"]);
    assert_report(&log, &["10:00:00.000: a had no meta leader", "31.5 s"], &["lost leadership"]);

    let successor = "[INF] JetStream cluster new metadata leader: n2/main";
    let log = one_log(nats_log(&[("10:00:00.000", NO_META_LEADER), ("10:00:00.400", successor)]));
    assert_eq!(leaders(&log), ["n2 - 1710237600.400 -"]);
}

#[test]
fn deposed_leader_did_not_lead_the_term_that_deposed_it() {
    let log = one_log(etcd_log(&[
        ("10:00:00.500", "A1 became follower at term 30"),
        ("10:00:00.500", "raft.node: A1 lost leader A1 at term 30"),
        ("10:00:01.000", "A1 [term: 30] received a MsgVote message with higher term from B2 [term: 31]"),
        ("10:00:01.000", "A1 became follower at term 31"),
    ]));
    assert_eq!(leaders(&log), ["a - - 1710237600.500"]);
    assert_report(&log, &["a1 lost leadership at 10:00:00.500"], &["in term 30", "00.499", "can't tell"]);
}

#[test]
fn demoted_primary_did_not_lead_its_successors_timeline() {
    let log = one_log(
        "2024-03-12 10:00:00,000 INFO: no action. I am (pg1), the leader with the lock
2024-03-12 10:00:10,000 ERROR: failed to update leader lock
2024-03-12 10:00:10,001 INFO: Demoting self (immediate-nolock)
2024-03-12 10:00:11,000 INFO: primary_timeline=8\n"
            .into(),
    );
    assert_eq!(leaders(&log), ["pg1 - - 1710237610.001"]);
    assert_report(&log, &["10:00:00.000: pg1 was already primary", "failed to renew"], &["failing since"]);
}

#[test]
fn lease_holder_that_may_be_the_former_leader_is_not_a_failover() {
    let lines = "I0312 10:00:00.000000       1 leaderelection.go:278] failed to renew lease ops/widgets: timed out waiting for the condition
E0312 10:00:00.001000       1 leaderelection.go:301] Failed to release lock: resource name may not be empty
I0312 10:00:09.000000       1 leaderelection.go:346] lock is held by pod-1 and has not yet expired\n";
    let log = one_log(lines.into());
    assert_eq!((leaders(&log).len(), elections(&log)), (1, 0));
    let expected =
        ["Kubernetes lease ops/widgets", "a also failed to release the lease", "held by pod-1. That may be a "];
    assert_report(&log, &expected, &["had become leader", "cluster"]);

    // A second name shows that the lease did change hands.
    let later = "I0312 10:00:20.000000       1 leaderelection.go:346] lock is held by pod-2 and has not yet expired\n";
    assert_report(&one_log(lines.to_owned() + later), &["pod-2 had become leader"], &[]);
}

#[test]
fn opening_cites_the_first_and_the_last_line() {
    let text = etcd_log(&[
        ("10:00:00.000", "A1 became candidate at term 3"),
        ("10:00:00.000", "A1 became leader at term 3"),
        ("10:00:01.000", "raft.node: A1 elected leader A1 at term 3"),
    ]);
    assert_report(&one_log(text.clone()), &["2024. The timestamps have no time zone. (a.log:1,3)"], &[]);
    assert_report(
        &parse_logs(&vec![("-".into(), text)]),
        &["2024. The timestamps have no time zone. (lines 1, 3)", "term 3. (line 2)"],
        &["-:"],
    );
}

#[test]
fn time_that_no_line_has_is_marked_as_an_estimate() {
    let log = one_log(etcd_log(&[
        ("10:00:05.000", "A1 is starting a new election at term 2"),
        ("10:00:05.000", "A1 became candidate at term 3"),
        ("10:00:05.000", "raft.node: A1 lost leader B2 at term 3"),
        ("10:00:05.100", "A1 became leader at term 3"),
    ]));
    assert_report(&log, &["lost leadership at about 10:00:04.000", "10:00:04.000 (estimated): "], &[]);
}

#[test]
fn repeated_lack_of_a_meta_leader_means_failed_elections() {
    let log = one_log(nats_log(&[("10:00:00.000", NO_META_LEADER), ("10:00:21.000", NO_META_LEADER)]));
    assert_report(&log, &["a was without a meta leader"], &["lost leadership"]);
}

#[test]
fn patroni_lock_lines_show_who_gained_and_lost_the_lock() {
    let journal = |lines: &[(&str, u32, &str)]| {
        let line = |(time, pid, text): &(&str, u32, &str)| format!("Mar 12 {time} db1 patroni[{pid}]: {text}\n");
        one_log(lines.iter().map(line).collect::<Vec<_>>().concat())
    };
    let holds = ("10:00:00", 7, "INFO: Lock owner: pg1; I am pg1");
    let log =
        journal(&[holds, ("10:00:01", 99, "server promoting"), ("10:00:50", 7, "INFO: Lock owner: pg2; I am pg1")]);
    assert_report(&log, &["2 known members: pg1 (host db1) and pg2", "pg1 found that pg2 held the lock"], &[]);
    let log = journal(&[
        ("10:00:00", 7, "INFO: promoted self to leader by acquiring session lock"),
        ("10:00:30", 7, "INFO: PAUSE: removed leader lock because postgres is not running as primary"),
    ]);
    assert_report(&log, &["lost leadership"], &["no later change"]);
}

#[test]
fn two_lock_holders_without_elections_are_a_change_of_leader() {
    let logs = vec![
        ("pg1.log".into(), "2024-03-12 10:01:00,000 INFO: Lock owner: pg1; I am pg1\n".into()),
        ("pg2.log".into(), "2024-03-12 10:00:00,000 INFO: Lock owner: pg3; I am pg2\n".into()),
    ];
    assert_report(
        &parse_logs(&logs),
        &["pg3 was already", "10:01:00.000: pg1 had become primary"],
        &["no later change"],
    );
}

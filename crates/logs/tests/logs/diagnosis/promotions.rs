//! The reasons that Patroni and PostgreSQL give for a promotion that failed or lost data.

use super::{assert_says, cause, diagnose, excerpt, summarize, summarize_logs, trial, without_lines};

#[test]
fn promoting_a_diverged_replica_discards_writes() {
    let summary = summarize_logs(&trial("patroni-diverged-timeline", &["n1", "n2", "n3"]));
    let diagnosis = &summary["diagnosis"];
    assert_eq!(diagnosis["cause"], "diverged_timeline");
    assert_says(&diagnosis["text"], &["promotion of n1 at 10:03:03.536 discarded any writes that n3 had accepted"]);
    assert_says(&diagnosis["checks"][0]["text"], &["use_pg_rewind"]);
    assert_eq!(diagnosis["also"][0]["cause"], "lease_renewal");
}

#[test]
fn a_replica_stays_diverged_until_it_is_rewound() {
    let (_, text) = &trial("patroni-diverged-timeline", &["n1"])[0];
    let promotion = "2026-12-31 10:03:03,536";
    let rewind = |code| {
        text.replace(promotion, &format!("2026-12-31 10:03:01,100 INFO: pg_rewind exit code={code}\n{promotion}"))
    };
    assert!(!summarize(&rewind(0)).to_string().contains("diverged_timeline"));
    assert_eq!(cause(&rewind(1)), "diverged_timeline");
    assert_says(&diagnose(&without_lines(text, " 10:03:"))["also"][0]["text"], &["n1 couldn't follow the primary"]);
}

#[test]
fn every_lagging_replica_is_named() {
    let logs = trial("patroni-lagging-replicas", &["n1", "n2", "n3"]);
    assert_says(
        &summarize_logs(&logs)["diagnosis"]["text"],
        &["no primary could be elected", "lag of n2 and n3 exceeded maximum_lag_on_failover"],
    );
    assert_says(&diagnose(&logs[1].1)["text"], &["n2 was without a primary", "a replica that wasn't eligible"]);
}

#[test]
fn a_stated_reason_replaces_the_guesses() {
    for (line, reason) in [
        ("My timeline 1 is behind last known cluster timeline 2", "was behind the cluster's"),
        ("Can not figure out my timeline", "couldn't determine the timeline"),
        ("Wal position of n4 is ahead of my wal position", "n4 had received more of the WAL"),
        ("Primary (n1) is still alive", "PostgreSQL on n1 was still running as a primary"),
        ("Master (n1) is still alive", "PostgreSQL on n1 was still running as a primary"),
        ("n4 has equally tolerable WAL position and priority 2", "higher failover_priority"),
        ("Watchdog device is not usable", "The required watchdog on n2"),
        ("following a different leader because I am not allowed to promote", "The nofailover tag"),
    ] {
        for members in [&["n1", "n2", "n3"][..], &["n2"]] {
            let mut logs = trial("patroni-lagging-replicas", members);
            for (_, text) in &mut logs {
                *text = text.replace("My wal position exceeds maximum replication lag", line);
            }
            let summary = summarize_logs(&logs);
            assert_says(&summary["diagnosis"]["text"], &[reason]);
            assert!(!summary.to_string().contains("may be lagging"), "{line}");
        }
    }
}

#[test]
fn a_refused_switchover_quotes_its_reason() {
    let text = "2026-07-14 16:20:05,080 INFO: Lock owner: db-a; I am db-a
2026-07-14 16:20:05,180 INFO: Member db-b exceeds maximum replication lag
2026-07-14 16:20:05,181 WARNING: switchover: no healthy members found, switchover is not possible\n";
    assert_says(&diagnose(text)["text"], &["declined a switchover", "db-b exceeds maximum replication lag"]);
}

#[test]
fn a_paste_shows_one_members_demotion_and_anothers_promotion() {
    let text = excerpt("patroni-two-members-pasted");
    let (old, new) = text.split_once("\n\n").expect("two members");
    for separator in ["\n\n", "\n \t\n", "\r\n\r\n", "\n\n\n", "\n-----\n", "\n```\n```\n"] {
        for parts in [[old, new.trim_end()], [new.trim_end(), old]] {
            assert_says(
                &diagnose(&parts.join(separator))["text"],
                &["db-a lost leadership at 16:20:33.181", "DCS", "db-b took over at 16:20:45.530"],
            );
        }
    }
}

#[test]
fn a_pasted_member_without_a_name_is_not_taken_for_the_other() {
    for name in ["db-a", "db-b"] {
        let text = without_lines(&excerpt("patroni-two-members-pasted"), name);
        assert_says(&diagnose(&text)["text"], &["lost leadership at 16:20:33.181", "took over at 16:20:45.530"]);
    }
}

#[test]
fn a_bystander_names_the_switchover_that_it_saw() {
    let log = conclave_test_support::repo::read("tests/golden/recordings/patroni-switchover/pg3.log");
    assert_says(&diagnose(&log)["text"], &["planned", "pg2"]);
}

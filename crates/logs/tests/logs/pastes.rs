//! Text as people paste it: with omission marks, captions, and wrapped or clipped lines.

use crate::excerpts::{assert_report, elections};
use crate::recorded::{Logs, leaders, load_fixture, parse_logs};
use conclave_logs::analyze::{ClusterLog, find_tenures};
use conclave_logs::report::build_report;

fn paste(text: &str) -> ClusterLog {
    parse_logs(&vec![("-".into(), text.into())])
}

fn members(log: &ClusterLog) -> Vec<&str> {
    log.members.iter().map(|&id| log.name(id)).collect()
}

/// Patroni's log, from lines that begin with the minutes and seconds. Other lines are kept as they are.
fn patroni(lines: &[&str]) -> String {
    let expand = |line: &&str| match line.split_once(' ').filter(|(time, _)| time.find(':') == Some(2)) {
        Some((time, text)) => format!("2024-03-12 10:{time},000 INFO: {text}\n"),
        None => format!("{line}\n"),
    };
    lines.iter().map(expand).collect()
}

fn edit_lines(logs: &Logs, edit: impl Fn(&str) -> String) -> Logs {
    logs.iter().map(|(name, text)| (name.clone(), text.lines().map(|line| edit(line) + "\n").collect())).collect()
}

#[test]
fn an_omission_mark_makes_complete_logs_an_excerpt() {
    let is_excerpt = |logs: &Logs| {
        let log = parse_logs(logs);
        build_report(&log, &find_tenures(&log)).is_excerpt
    };
    let logs = load_fixture("../recordings/etcd35-leader-killed");
    assert!(!is_excerpt(&logs));
    for mark in ["...", "    [...]", "> <snip>", "--"] {
        let mut marked = logs.clone();
        marked[0].1 = marked[0].1.replacen('\n', &format!("\n{mark}\n"), 1);
        assert!(is_excerpt(&marked), "{mark}");
    }
}

#[test]
fn omitted_lines_are_not_silence() {
    let logs = |mark: &str| {
        let renewals = (0..5).map(|tens| format!("00:{tens}0 no action. I am (pg-a), the leader with the lock"));
        let mut old: Vec<String> = renewals.collect();
        old.extend([mark.into(), "02:00 no action. I am (pg-a), a secondary, and following a leader (pg-b)".into()]);
        let new = [
            "00:05 no action. I am (pg-b), a secondary, and following a leader (pg-a)",
            "01:15 promoted self to leader by acquiring session lock",
        ];
        let old: Vec<&str> = old.iter().map(String::as_str).collect();
        parse_logs(&vec![("a.log".into(), patroni(&old)), ("b.log".into(), patroni(&new))])
    };
    assert_report(&logs(""), &["pg-a logged nothing"], &[]);
    assert_report(&logs("..."), &["pg-b became primary"], &["logged nothing", "pause"]);

    let demoted = "00:00 demoted self because failed to update leader lock in DCS";
    let log = paste(&patroni(&[demoted, "......", "07:00 Lock owner: None; I am pg-a"]));
    assert_report(&log, &["marks lines as omitted"], &["no lines from any member"]);
}

const RENEWED: &str = "00:00 no action.  i am the leader with the lock";
const PROMOTED: &str = "00:40 promoted self to leader by acquiring session lock";

#[test]
fn captions_split_a_paste_and_name_its_members() {
    for (first, second, expected) in [
        ("node 1:", "Node 2 (replica):", ["Node 2", "node 1"]),
        ("# db-1", "# db-2", ["db-1", "db-2"]),
        ("**db-1 log**", "**db-2 log**", ["db-1", "db-2"]),
        ("$ kubectl logs db-1", "$ kubectl logs db-2", ["db-1", "db-2"]),
        ("old primary:", "new primary:", ["\"new primary\"", "\"old primary\""]),
    ] {
        let log = paste(&patroni(&[first, "```", RENEWED, "```", "", second, "```", PROMOTED, "```"]));
        assert_eq!((members(&log), elections(&log)), (expected.to_vec(), 1));
    }
}

#[test]
fn captions_are_ignored_unless_all_are_understood() {
    for lines in [["node 1:", RENEWED, "and the other one:", PROMOTED], ["", RENEWED, "node 2:", PROMOTED]] {
        assert_eq!(members(&paste(&patroni(&lines))), ["-"]);
    }
}

const SYSTEMS: [&str; 6] = ["etcd", "hashicorp-raft", "nats", "patroni", "redis-sentinel", "redis-cluster"];

#[test]
fn lines_that_a_terminal_wrapped_are_rejoined() {
    for (system, width) in SYSTEMS.into_iter().flat_map(|system| [(system, 80), (system, 91)]) {
        let logs = load_fixture(system);
        let wrap =
            |line: &str| line.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join("\n");
        let wrapped = parse_logs(&edit_lines(&logs, wrap));
        assert_eq!(leaders(&wrapped), leaders(&parse_logs(&logs)), "{system} at {width}");
    }
}

#[test]
fn lines_that_a_mail_client_wrapped_are_rejoined_and_cited_by_their_first_piece() {
    let text = "> 2024/03/12 10:00:16 [WARN] raft: Heartbeat timeout from \"192.0.2.11:8300\"\n\
        > reached, starting election\n\
        > 2024/03/12 10:00:16 [INFO] raft: Node at 192.0.2.12:8300 [Candidate]\n\
        > entering Candidate state in term 9\n\
        > 2024/03/12 10:00:17 [INFO] raft: Node at 192.0.2.12:8300 [Leader]\n\
        > entering Leader state\n";
    assert_report(&paste(text), &["192.0.2.12:8300 became leader in term 9", "5)"], &[]);
}

/// hashicorp/consul#4084
fn rejections(rounds: u32) -> String {
    let line = |second: u32, host: u32| {
        format!(
            "Mar 12 10:00:0{second} kv{host} consul[90{host}]: raft: Rejecting vote request from 192.0.2.13:8300 \
            since we have a leader: 192.0.2.11:8300\n"
        )
    };
    (0..rounds).flat_map(|round| [line(2 * round, 4), line(2 * round, 5)]).collect()
}

#[test]
fn voters_that_keep_their_leader_for_three_rounds_show_an_isolated_follower() {
    let cause = |rounds| {
        let log = paste(&rejections(rounds));
        build_report(&log, &find_tenures(&log)).diagnosis.map(|diagnosis| diagnosis.cause)
    };
    assert_eq!((cause(2), cause(3).as_deref()), (None, Some("isolated_follower")));
}

#[test]
fn a_clipped_last_line_names_no_new_member() {
    let whole = rejections(2);
    for cut in 2..16 {
        let log = paste(&whole[..whole.len() - cut]);
        assert_eq!((members(&log), elections(&log)), (members(&paste(&whole)), 0), "{cut}");
    }
    // hashicorp/vault-helm#40
    let text = "2024-03-12T10:00:00.000Z [INFO]  storage.raft: entering candidate state: \
        node=\"Node at 192.0.2.11:8201 [Candidate]\" term=8\n\
        2024-03-12T10:00:00.100Z [ERROR] storage.raft: failed to make requestVote RPC: target=\"{Voter kv-1 kv-1.k";
    assert_eq!(members(&paste(text)), ["192.0.2.11:8201"]);
}

#[test]
fn lines_cut_at_a_column_yield_no_partial_names_or_terms() {
    let text = [
        "a1a1a1a1a1a1a1a1 became leader at term 1234",
        "raft.node: a1a1a1a1a1a1a1a1 elected leader a1a1a1a1a1a1a1a1 at term 1234",
        "a1a1a1a1a1a1a1a1 is starting a new election at term 1234",
        "a1a1a1a1a1a1a1a1 became candidate at term 1235",
    ];
    let cut = |line: &str| format!("2024-03-12 10:00:00.000000 I | raft: {}\n", &line[..41]);
    let log = paste(&(text.map(cut).concat() + "2024-03-12 10:00:09.000000 I | raft: b2 became leader at term 1236\n"));
    assert_eq!(find_tenures(&log).iter().map(|tenure| tenure.term).collect::<Vec<_>>(), [Some(1236)]);
}

/// patroni/patroni#2738
#[test]
fn a_patroni_failover_request_without_an_outcome_leads_the_report() {
    let request = "00:02 received failover request with leader=None candidate=pg-b scheduled_at=None";
    let log = paste(&patroni(&[RENEWED, request]));
    let diagnosis = build_report(&log, &find_tenures(&log)).diagnosis.expect("a diagnosis");
    assert!(diagnosis.text.starts_with("A manual failover was requested at 10:00:02"), "{}", diagnosis.text);
}

/// apache/kafka#17146
#[test]
fn a_controller_that_finds_itself_deposed_has_not_failed() {
    let text = "[2024-03-12 10:00:00,120] INFO [QuorumController id=1] writeNoOpRecord: event failed with \
        NotLeaderException (treated as NotControllerException) at epoch 4 in 300 microseconds. Renouncing leadership \
        and reverting to the last committed offset 90. (org.apache.kafka.controller.QuorumController)";
    assert_report(&paste(text), &["Node 1 was leader in epoch 4"], &["error"]);
}

/// hashicorp/consul#7486
#[test]
fn an_election_on_the_last_line_is_still_open() {
    let lines = [
        "10:00:00 box6 nomad[900]: 2024/03/12 10:00:00 [ERR] worker: failed to dequeue evaluation: No cluster leader",
        "10:00:05 box6 nomad[900]: 2024/03/12 10:00:05 [WARN] raft: Election timeout reached, restarting election",
        "10:00:05 box6 nomad[900]: 2024/03/12 10:00:05 [INFO] raft: Node at 192.0.2.11:4647 [Candidate] entering \
        Candidate state in term 9",
    ]
    .map(|line| format!("Mar 12 {line}\n"));
    assert_report(&paste(&lines.concat()), &["the logs end less than a second later"], &["onward"]);
}

/// hashicorp/nomad#2508
#[test]
fn a_lone_writer_goes_by_its_host() {
    let line = "Mar 12 10:00:00 box6 nomad[900]: 2024/03/12 10:00:00 [ERR] worker: failed to dequeue evaluation: \
        No cluster leader\n";
    assert_report(&paste(&line.repeat(2)), &["member: box6."], &["nomad[900]"]);
}

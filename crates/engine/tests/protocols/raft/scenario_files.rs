//! Well-known Raft cases as scenario files: dueling candidates, stuck servers, leadership transfer and diverging logs.
//! Only heartbeat timers expire on their own, and actions are 200 ms apart.

use super::membership::{HEAL, TIMEOUT_1, TIMEOUT_2, WRITE};
use conclave_test_support::run_summary::{SummaryJson, play, play_actions};
use std::collections::BTreeSet;

/// Runs `actions` and stops just before another would be due. `settings` starts with the heartbeat interval.
fn run_raft(nodes: u8, settings: &str, initial: &str, actions: &[&str]) -> SummaryJson {
    let fields = format!(
        r#""algorithm": "raft", "nodes": {nodes}, "wires": {{ "latency": "10ms" }}, "initial": {{ {initial} }},
        "settings": {{ "election_timeout": "1h", "heartbeat": {settings} }}"#
    );
    play_actions(&fields, actions)
}

/// Checks the invariants and returns one summary field for every node.
fn field_of_all(run: &SummaryJson, field: &str) -> Vec<String> {
    run.assert_no_violations();
    (1..=25).map(|node| run.node_field(node, field)).take_while(|field| !field.is_empty()).collect()
}

const HEARTBEATS: &str = r#""50ms""#;
const NO_HEARTBEATS: &str = r#""1h""#;
const TIMEOUT_3: &str = r#""timeout_now": 3"#;
const ISOLATE_1: &str = r#""isolate": 1"#;
const ISOLATE_3: &str = r#""isolate": 3"#;
const START_HEARTBEATS: &str = r#""tune": { "heartbeat": "50ms" }"#;

#[test]
fn losing_candidate_deposes_winner_unless_pre_vote_is_on() {
    let actions = [r#""cut": { "from": 1, "to": 3 }"#, TIMEOUT_1, TIMEOUT_3, HEAL, TIMEOUT_3];
    let run = run_raft(3, NO_HEARTBEATS, "", &actions);
    assert_eq!(field_of_all(&run, "title"), ["follower", "follower", "candidate"]);
    assert_eq!(field_of_all(&run, "term"), ["2"; 3]);
    assert_eq!(field_of_all(&run, "last_index"), ["1", "1", "0"]);
    let run = run_raft(3, r#""1h", "pre_vote": true"#, "", &actions);
    assert_eq!((run.nodes_with_role("leader"), field_of_all(&run, "term")), (vec![1], vec!["1".into(); 3]));
}

#[test]
fn stuck_candidate_rejoins_by_replying_to_leader() {
    let settings = r#""1h", "check_quorum": true"#;
    let actions = [TIMEOUT_1, ISOLATE_1, TIMEOUT_3, TIMEOUT_3, HEAL, START_HEARTBEATS, TIMEOUT_3];
    let run = run_raft(3, settings, "", &actions[..5]);
    assert_eq!(field_of_all(&run, "title"), ["leader", "follower", "candidate"]);
    assert_eq!(field_of_all(&run, "term"), ["1", "1", "3"]);
    assert!(run_raft(3, settings, "", &actions[..6]).nodes_with_role("leader").is_empty());
    let run = run_raft(3, settings, "", &actions);
    assert_eq!((run.nodes_with_role("leader"), field_of_all(&run, "term")), (vec![3], vec!["4".into(); 3]));
}

#[test]
fn two_successful_pre_candidates_split_vote_and_retry() {
    let both = r#""crash": 1 }, { "after": "100ms", "timeout_now": 2 }, { "after": "0ms", "timeout_now": 3"#;
    let run = run_raft(3, r#""1h", "pre_vote": true"#, "", &[TIMEOUT_1, both]);
    assert_eq!([2, 3].map(|node| run.node_field(node, "title")), ["candidate"; 2]);
    let run = run_raft(3, r#""1h", "pre_vote": true"#, "", &[TIMEOUT_1, both, r#""heal": true"#, TIMEOUT_2]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(2, "term")), (vec![2], "3".into()));
}

#[test]
fn diverged_terms_do_not_prevent_election() {
    for etcd in ["", r#", "refused_by_quorum_steps_back": true"#] {
        let settings = format!(r#""1h", "pre_vote": true{etcd}"#);
        let actions = [TIMEOUT_1, ISOLATE_3, TIMEOUT_2, TIMEOUT_3, HEAL, r#""isolate": 2"#, TIMEOUT_3, TIMEOUT_1];
        let run = run_raft(3, &settings, "", &actions);
        assert_eq!((run.leader_history(), run.node_field(1, "term")), (vec![1, 2, 1], "3".into()));
    }
}

#[test]
fn old_term_entry_commits_only_with_current_term_entry() {
    let split = r#""partition": [[1, 2], [3, 4, 5]]"#;
    let drop_appends = r#""drop": { "kind": "append", "every": true }"#;
    let actions = [TIMEOUT_1, split, WRITE, WRITE, HEAL, drop_appends, TIMEOUT_2, HEAL];
    assert_eq!(run_raft(5, NO_HEARTBEATS, "", &actions[..7]).node_field(2, "commit"), "1");
    let run = run_raft(5, HEARTBEATS, "", &[TIMEOUT_1, split, WRITE, WRITE, HEAL, TIMEOUT_2]);
    assert_eq!(field_of_all(&run, "commit"), ["4"; 5]);
}

#[test]
fn commit_index_reaches_followers_with_next_message_or_immediately_in_etcd() {
    for (preset, commits) in [("paper", ["2", "1", "1"]), ("etcd", ["2"; 3]), ("raft_rs", ["2"; 3])] {
        let run = run_raft(3, &format!(r#""1h", "preset": "{preset}""#), "", &[TIMEOUT_1, WRITE]);
        assert_eq!(field_of_all(&run, "commit"), commits, "{preset}");
    }
    // A new leader's no-op commits the earlier entries, and every server learns of it, including the old leader.
    let split = r#""partition": [[1, 2], [3, 4, 5]]"#;
    let run =
        run_raft(5, r#""1h", "tell_commits_at_once": true"#, "", &[TIMEOUT_1, split, WRITE, WRITE, HEAL, TIMEOUT_2]);
    assert_eq!(field_of_all(&run, "commit"), ["4"; 5]);
}

#[test]
fn leadership_transfers_to_target_that_catches_up_in_time() {
    let transfer_to = |node: u8| format!(r#""transfer": {node}"#);
    let (one, two, three) = (transfer_to(1), transfer_to(2), transfer_to(3));
    let leaders = |actions: &[&str]| run_raft(3, r#""50ms", "check_quorum": true"#, "", actions).leader_history();
    assert_eq!(leaders(&[TIMEOUT_1, &two, WRITE, &one]), [1, 2, 1], "there and back");
    assert_eq!(leaders(&[TIMEOUT_1, ISOLATE_3, WRITE, HEAL, &three]), [1, 3], "a lagging target catches up first");
    assert_eq!(leaders(&[TIMEOUT_1, ISOLATE_3, &three, &two]), [1, 2], "a new target replaces the first");
    let run = run_raft(3, HEARTBEATS, "", &[TIMEOUT_1, ISOLATE_3, &three, WRITE, &one, WRITE]);
    assert_eq!(run.leader_history(), [1], "no writes until the transfer is canceled");
    assert_eq!(run.node_field(1, "commit"), "2", "no writes until the transfer is canceled");
}

#[test]
fn leader_overwrites_uncommitted_entries() {
    let initial = r#""1": { "term": 1, "vote": 1, "log": [1] }, "2": { "term": 1, "vote": 1, "log": [1] },
        "3": { "term": 2, "vote": 3, "log": [2] }, "4": { "term": 2, "vote": 3 }, "5": { "term": 2, "vote": 3 }"#;
    let run = run_raft(5, HEARTBEATS, initial, &[TIMEOUT_1]);
    assert!(run.nodes_with_role("leader").is_empty(), "a majority has voted in term 2");
    assert_eq!(run.node_field(1, "term"), "2", "a majority has voted in term 2");
    let run = run_raft(5, HEARTBEATS, initial, &[TIMEOUT_1, TIMEOUT_1]);
    assert_eq!(field_of_all(&run, "log"), ["1 3"; 5]);
}

#[test]
fn partitions_accumulate() {
    let partition = |groups: &str| format!(r#""partition": {groups}"#);
    let (first, second) = (partition("[[1, 2], [3, 4, 5]]"), partition("[[1, 2, 3], [4, 5]]"));
    let run = run_raft(5, HEARTBEATS, "", &[TIMEOUT_1, &first, &second, WRITE]);
    assert_eq!(field_of_all(&run, "commit"), ["1"; 5]);
    let run = run_raft(5, HEARTBEATS, "", &[TIMEOUT_1, &first, HEAL, &second, WRITE]);
    assert_eq!(field_of_all(&run, "commit"), ["2", "2", "2", "1", "1"]);
    // A node that a role puts in one group stays there, even if a later group lists it too.
    let run = run_raft(5, HEARTBEATS, "", &[TIMEOUT_1, &partition(r#"[["leader", 2, 3], [1, 4, 5]]"#), WRITE]);
    assert_eq!(field_of_all(&run, "commit"), ["2", "2", "2", "1", "1"]);
}

#[test]
fn next_index_follows_match_index_including_leaders_own() {
    let run = run_raft(3, HEARTBEATS, "", &[TIMEOUT_1, WRITE]);
    assert_eq!((run.node_field(1, "match"), run.node_field(1, "next")), ("2 2 2".into(), "3 3 3".into()));
}

#[test]
fn per_node_timeout_affects_only_when_node_campaigns() {
    let first = r#"{ "algorithm": "raft", "nodes": 3, "settings": { "preset": "etcd" },
        "initial": { "1": { "election_timeout": "10ms" } } }"#;
    assert_eq!(play(first, 10_000).leader_history(), [1], "CheckQuorum must not use the 10 ms timeout");
    let never = r#"{ "election_timeout": ["1h", "1h"] }"#;
    let run = |script: &str| {
        let json = format!(
            r#"{{ "algorithm": "raft", "nodes": 3, "settings": {{ "check_quorum": true }},
            "initial": {{ "1": {never}, "2": {never}, "3": {never} }},
            "script": [{{ "at": "100ms", "timeout_now": 1 }}, {{ "at": "500ms", "isolate": 1 }} {script}] }}"#
        );
        play(&json, 1_500)
    };
    assert!(run("").nodes_with_role("leader").is_empty(), "a leader without replies steps down");
    let run = run(r#", { "at": "1s", "timeout_now": 3 }"#);
    assert_eq!(run.nodes_with_role("leader"), [3], "stickiness lasts only while voters hear from the leader");
}

#[test]
fn timeouts_are_rounded_up_to_whole_ticks() {
    let elected_at = |timeout: &str, seed: u32| {
        let settings = format!(r#"{{ "preset": "etcd", "election_timeout": {timeout} }}"#);
        let json = format!(r#"{{ "algorithm": "raft", "nodes": 1, "seed": {seed}, "settings": {settings} }}"#);
        play(&json, 1_000).get("leaders.0.from_us")
    };
    let election_times: BTreeSet<String> = (1..=20).map(|seed| elected_at(r#"["150ms", "300ms"]"#, seed)).collect();
    assert_eq!(election_times, ["200000".into(), "300000".into()].into());
    assert_eq!(elected_at(r#""150ms""#, 1), "200000");
}

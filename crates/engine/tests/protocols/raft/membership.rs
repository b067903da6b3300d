//! Raft membership changes (R-26 to R-29) as scenario files. Only heartbeat timers expire on their own, and actions are
//! 200 ms apart.

use conclave_test_support::run_summary::{SummaryJson, play, play_actions};

/// Runs `actions` and checks the invariants. `settings` usually sets the initial members, as in `"members": 3`.
pub(super) fn run_raft(nodes: u8, settings: &str, initial: &str, actions: &[&str]) -> SummaryJson {
    let fields = format!(
        r#""algorithm": "raft", "nodes": {nodes}, "wires": {{ "latency": "10ms" }}, "initial": {{ {initial} }},
        "settings": {{ "election_timeout": "1h", "heartbeat": "50ms", {settings} }}"#
    );
    let run = play_actions(&fields, actions);
    run.assert_no_violations();
    run
}

pub(super) const TIMEOUT_1: &str = r#""timeout_now": 1"#;
pub(super) const TIMEOUT_2: &str = r#""timeout_now": 2"#;
pub(super) const WRITE: &str = r#""request": "x""#;
pub(super) const HEAL: &str = r#""heal": true"#;

pub(super) fn isolate(node: u8) -> String {
    format!(r#""isolate": {node}"#)
}

#[test]
fn new_member_receives_whole_log_and_counts_immediately() {
    let actions = [TIMEOUT_1, WRITE, r#""add": 4"#, WRITE];
    let run = run_raft(4, r#""members": 3"#, "", &actions[..2]);
    assert_eq!(run.node_fields(4, ["title", "log"]), ["outside", ""]);
    assert_eq!(run.node_field(1, "members"), "1 2 3");
    let run = run_raft(4, r#""members": 3"#, "", &actions);
    assert_eq!((run.node_field(4, "log"), run.node_field(4, "title")), (run.node_field(1, "log"), "follower".into()));
    assert_eq!((run.node_field(4, "members"), run.node_field(1, "commit")), ("1 2 3 4".into(), "4".into()));
    // Two servers are a majority of three, but not of four.
    let (two, three) = (isolate(2), isolate(3));
    let run = run_raft(4, r#""members": 3"#, "", &[TIMEOUT_1, &three, &two, r#""add": 4"#, WRITE]);
    assert_eq!((run.node_field(4, "last_index"), run.node_field(1, "commit")), ("3".into(), "1".into()));
}

#[test]
fn learner_replicates_but_neither_counts_nor_campaigns_until_promoted() {
    let settings = r#""members": 2, "learners": 1"#;
    let isolate_2 = isolate(2);
    let run = run_raft(3, settings, "", &[TIMEOUT_1, &isolate_2, WRITE, r#""timeout_now": 3"#]);
    assert_eq!(run.node_fields(3, ["title", "term", "last_index"]), ["learner", "1", "2"]);
    assert_eq!((run.node_field(1, "commit"), run.leader_history()), ("1".into(), vec![1]));
    // TestLearnerPromotion: a promoted learner can become leader.
    let run = run_raft(3, settings, "", &[TIMEOUT_1, r#""promote": 3"#, r#""timeout_now": 3"#]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(1, "follows")), (vec![3], "3".into()));
    let run = run_raft(3, r#""members": 1"#, "", &[TIMEOUT_1, r#""add": 2, "learner": true"#, r#""add": 2"#, WRITE]);
    assert_eq!((run.node_field(2, "members"), run.node_field(1, "commit")), ("1 2".into(), "4".into()));
}

#[test]
fn learner_grants_votes_but_is_asked_only_if_considered_a_voter() {
    // TestLearnerCanVote: the candidate already considers the learner a voter.
    let run = run_raft(2, r#""members": 1, "learners": 1"#, r#""1": { "members": 2 }"#, &[TIMEOUT_1]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(2, "vote")), (vec![1], "1".into()));
    // test_learner_respond_vote: with one of two voters isolated, only forcibly promoting the learner gives a leader.
    let (settings, cut_off) = (r#""members": 2, "learners": 1"#, isolate(2));
    let run = run_raft(3, settings, "", &[&cut_off, TIMEOUT_1]);
    assert_eq!((run.node_field(1, "title"), run.sent_count("vote_request")), ("candidate".into(), 1));
    let run = run_raft(3, settings, "", &[&cut_off, TIMEOUT_1, r#""voters": [1, 2, 3], "by": 1, "force": true"#]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(3, "members")), (vec![1], "1 2 3".into()));
}

#[test]
fn server_outside_its_own_config_follows_and_never_campaigns() {
    // TestNonPromotableVoterWithCheckQuorum.
    let run = run_raft(2, r#""check_quorum": true"#, r#""2": { "members": 1 }"#, &[TIMEOUT_2, TIMEOUT_1, TIMEOUT_2]);
    assert_eq!(run.nodes_with_role("leader"), [1]);
    assert_eq!(run.node_fields(2, ["follows", "term"]), ["1", "1"]);
}

#[test]
fn leader_that_removes_itself_leads_until_removal_commits() {
    let run = run_raft(3, r#""members": 3"#, "", &[TIMEOUT_1, r#""remove": "leader""#]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(1, "title")), (vec![], "outside".into()));
    assert_eq!(run.node_fields(2, ["members", "commit"]), ["2 3", "2"]);
    assert_eq!(run.node_field(1, "commit"), "2");
    // With one of the two remaining voters isolated, the removal can't commit. The leader stays but doesn't count.
    let cut_off = isolate(3);
    let run = run_raft(3, r#""members": 3"#, "", &[TIMEOUT_1, &cut_off, r#""remove": 1"#, WRITE]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(1, "commit")), (vec![1], "1".into()));
}

#[test]
fn removed_server_does_not_disrupt_if_it_learns_of_removal() {
    let settings = r#""election_timeout": ["150ms", "300ms"], "members": 4"#;
    let script = |actions: &str| {
        format!(
            r#"{{ "algorithm": "raft", "nodes": 4, "settings": {{ {settings} }}, "initial": {{ "1": {{ "election_timeout": "100ms" }} }},
            "script": [ {actions} ] }}"#
        )
    };
    let run = play(&script(r#"{ "at": "1s", "remove": 4 }"#), 5_000);
    assert_eq!((run.assert_no_violations().leader_history(), run.node_field(4, "title")), (vec![1], "outside".into()));
    // A server that is isolated during its removal never learns of it and returns with a high term.
    let cut = r#"{ "at": "1s", "isolate": 4 }, { "at": "1.1s", "remove": 4 }, { "at": "3s", "heal": true }"#;
    assert!(play(&script(cut), 5_000).assert_no_violations().leader_history().len() > 1);
}

#[test]
fn change_requires_previous_change_and_leaders_no_op_to_be_committed() {
    let split = r#""partition": [[1, 4, 5], [2, 3]]"#;
    // The second change is rejected because the first is uncommitted.
    let run = run_raft(5, r#""members": 3"#, "", &[TIMEOUT_1, split, r#""add": 4"#, r#""add": 5"#, HEAL]);
    assert_eq!((run.node_field(1, "members"), run.node_field(1, "last_index")), ("1 2 3 4".into(), "2".into()));
    let run = run_raft(5, r#""members": 3"#, "", &[TIMEOUT_1, split, r#""add": 4"#, HEAL, r#""add": 5"#]);
    assert_eq!(run.node_field(5, "members"), "1 2 3 4 5");
    // The leader has not committed an entry in its term yet.
    let drop_appends = r#""drop": { "kind": "append", "every": true }"#;
    let run = run_raft(4, r#""members": 3"#, "", &[drop_appends, TIMEOUT_1, r#""add": 4"#, HEAL]);
    assert_eq!(run.node_field(1, "members"), "1 2 3");
}

#[test]
fn truncating_config_entry_restores_previous_config() {
    let (split, heal) = (r#""partition": [[1, 4], [2, 3]]"#, HEAL);
    let run = run_raft(4, r#""members": 3"#, "", &[TIMEOUT_1, split, r#""add": 4"#, TIMEOUT_2]);
    assert_eq!((run.node_field(1, "members"), run.node_field(2, "members")), ("1 2 3 4".into(), "1 2 3".into()));
    let run = run_raft(4, r#""members": 3"#, "", &[TIMEOUT_1, split, r#""add": 4, "by": 1"#, TIMEOUT_2, heal, WRITE]);
    assert_eq!((run.node_field(1, "members"), run.node_field(4, "members")), ("1 2 3".into(), "1 2 3 4".into()));
}

#[test]
fn joint_consensus_replaces_several_members() {
    let run = run_raft(5, r#""members": 3"#, "", &[TIMEOUT_1, WRITE, r#""voters": [1, 4, 5]"#, WRITE]);
    assert_eq!((run.node_field(5, "members"), run.node_field(5, "commit")), ("1 4 5".into(), "5".into()));
    assert_eq!([2, 3].map(|node| run.node_field(node, "title")), ["outside"; 2]);
    // Neither the old nor the new majority can commit alone.
    for split in [r#""partition": [[1, 2, 3], [4, 5]]"#, r#""partition": [[1, 4, 5], [2, 3]]"#] {
        let run = run_raft(5, r#""members": 3"#, "", &[TIMEOUT_1, split, r#""voters": [1, 4, 5]"#, WRITE]);
        assert_eq!(run.node_fields(1, ["commit", "members_before"]), ["1", "1 2 3"], "{split}");
    }
    // A new leader completes the change that the old leader started.
    let (split, change) = (r#""partition": [[1, 2, 3], [4, 5]]"#, r#""voters": [2, 4, 5]"#);
    let run = run_raft(5, r#""members": 3"#, "", &[TIMEOUT_1, split, change, r#""crash": 1"#, HEAL, TIMEOUT_2, HEAL]);
    assert_eq!((run.nodes_with_role("leader"), run.node_field(5, "members")), (vec![2], "2 4 5".into()));
}

#[test]
fn wiped_and_re_added_server_receives_whole_log() {
    let actions = [TIMEOUT_1, WRITE, r#""remove": 3"#, r#""wipe": 3"#, r#""restart": 3"#, r#""add": 3"#, WRITE];
    let run = run_raft(3, r#""members": 3"#, "", &actions);
    assert_eq!((run.node_field(3, "log"), run.node_field(3, "commit")), (run.node_field(1, "log"), "5".into()));
}

#[test]
fn forced_config_recovers_from_losing_majority() {
    let crash_three = r#""crash": 3 }, { "after": "0ms", "crash": 4 }, { "after": "0ms", "crash": 5"#;
    let force = r#""voters": [1], "by": 1, "force": true"#;
    let run = run_raft(5, r#""members": 5"#, "", &[TIMEOUT_1, WRITE, crash_three, WRITE]);
    assert_eq!((run.node_field(1, "commit"), run.get("requests.unanswered")), ("2".into(), "1".into()));
    let run = run_raft(5, r#""members": 5"#, "", &[TIMEOUT_1, WRITE, crash_three, force, r#""add": 2"#, WRITE]);
    assert_eq!(run.nodes_with_role("leader"), [1]);
    assert_eq!(run.node_fields(2, ["members", "last_index"]), ["1 2", "6"]);
    assert_eq!(run.get("suspended.0.why"), "majority_overruled");
    assert_eq!(run.get("lost_writes"), "0");
}

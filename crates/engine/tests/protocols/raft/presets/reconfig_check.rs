//! The membership changes that etcd and TiKV refuse (R-27b).

use super::Run;

/// The voters and learners that N1 has at 100 s, and whether a server gave `reason` on the way.
fn outcome(nodes: u8, settings: &str, script: &str, reason: &str) -> (String, bool) {
    let run = Run::new(nodes, settings, "", script, 100_000);
    run.summary.assert_no_violations();
    let voters = Some(run.field(1, "members")).filter(|voters| !voters.is_empty()).unwrap_or("all".into());
    (format!("{voters} {}", run.field(1, "learners")).trim().into(), run.has_reason(reason))
}

#[test]
fn etcd_refuses_an_addition_that_would_cost_it_the_quorum() {
    // server/etcdserver/server.go, mayAddMember. etcd 2.3 accepted it (issue 6103).
    let document = |settings: &str| {
        format!(
            "{{algorithm: raft, nodes: 4, settings: {{preset: etcd, members: 3{settings}}}, initial: {{4: {{down: true}}}},
              script: [{{at: 5s, crash: follower}}, {{at: 15s, add: 4}}, {{at: 20s, request: a}}]}}"
        )
    };
    let run = Run::of(&document(""), 30_000);
    assert_eq!((run.has_reason("unhealthy_cluster"), run.written()), (true, 1));
    let run = Run::of(&document(", reconfig_check: none"), 30_000);
    assert_eq!((run.summary.nodes_with_role("leader"), run.written()), (vec![], 0));
}

#[test]
fn new_etcd_leader_does_not_wait_another_five_seconds() {
    let script = "{at: 10s, transfer: 2}, {at: 10.5s, add: 4}";
    assert_eq!(outcome(4, "etcd, members: 3", script, "unhealthy_cluster"), ("1 2 3 4".into(), false));
}

#[test]
fn etcd_removes_a_live_voter_only_if_a_quorum_remains() {
    // server/etcdserver/server.go, mayRemoveMember.
    for (removed, expected) in
        [(1, ("1 2 3 4", true)), (2, ("1 2 3 4", true)), (3, ("1 2 4", false)), (4, ("1 2 3", false))]
    {
        let script = format!("{{at: 6s, crash: 3}}, {{at: 7s, remove: {removed}}}");
        let (members, is_refused) = outcome(4, "etcd, learners: 1", &script, "unhealthy_cluster");
        assert_eq!((members.as_str(), is_refused), expected, "removing N{removed}");
    }
    assert_eq!(outcome(3, "etcd", "{at: 6s, remove: 2}", "unhealthy_cluster"), ("1 3".into(), false));
}

#[test]
fn etcd_promotes_only_a_learner_that_has_caught_up() {
    // server/etcdserver/server.go, isLearnerReady.
    let lagging = "{at: 1s, crash: 4}, {at: 2s, request: a}, {at: 6s, promote: 4}";
    let run = Run::new(4, "etcd, learners: 1", "", lagging, 7_000);
    assert_eq!((run.field(1, "learners"), run.has_reason("learner_not_ready")), ("4".into(), true));
    let run = Run::new(
        4,
        "etcd, learners: 1",
        "",
        &format!("{lagging}, {{at: 7s, restart: 4}}, {{at: 8s, promote: 4}}"),
        9_000,
    );
    assert_eq!(run.field(1, "members"), "1 2 3 4");
}

#[test]
fn etcd_allows_one_learner_and_never_adds_an_existing_member() {
    // server/etcdserver/api/membership/cluster.go, ValidateConfigurationChange.
    for (action, reason) in [
        ("add: 5, learner: true", "too_many_learners"),
        ("add: 2, learner: true", "a_member_already"),
        ("add: 4", "a_member_already"),
    ] {
        let run = Run::new(5, "etcd, members: 3, learners: 1", "", &format!("{{at: 6s, {action}}}"), 7_000);
        assert_eq!((run.field(1, "last_index"), run.has_reason(reason)), ("1".into(), true), "{action}");
    }
}

#[test]
fn tikv_never_removes_or_demotes_its_leader() {
    // components/raftstore/src/store/util.rs, check_conf_change.
    for action in ["remove: 1", "add: 1, learner: true", "voters: [2, 3]"] {
        assert_eq!(
            outcome(3, "tikv", &format!("{{at: 6s, {action}}}"), "removes_leader"),
            ("all".into(), true),
            "{action}"
        );
    }
}

#[test]
fn tikv_keeps_more_responsive_voters_than_slow_ones() {
    // components/raftstore/src/store/util.rs, check_availability_by_last_heartbeats: a voter is slow after 40 s.
    for (action, expected) in [
        ("at: 50s, remove: 2", ("all", true)),
        ("at: 50s, remove: 3", ("1 2", false)),
        ("at: 30s, remove: 2", ("1 3", false)),
    ] {
        let (members, is_refused) =
            outcome(3, "tikv", &format!("{{at: 5s, crash: 3}}, {{{action}}}"), "too_many_slow_voters");
        assert_eq!((members.as_str(), is_refused), expected, "{action}");
    }
}

mod long {
    use super::*;

    #[test]
    fn etcd_adds_a_member_only_if_enough_voters_have_been_connected_for_five_seconds() {
        // server/etcdserver/util.go, isConnectedToQuorumAfterAddingNewMemberSince.
        let restart = "{at: 6s, crash: 3}, {at: 10s, restart: 3}";
        for (voters, script, expected) in [
            (3, "{at: 5s, add: 6}".to_owned(), ("1 2 3 6", false)),
            (3, "{at: 4s, add: 6}".to_owned(), ("1 2 3", true)),
            (1, "{at: 1s, add: 6}".to_owned(), ("1 6", false)),
            (3, "{at: 6s, crash: 3}, {at: 7s, add: 6, learner: true}".to_owned(), ("1 2 3", true)),
            (3, format!("{restart}, {{at: 14s, add: 6}}"), ("1 2 3", true)),
            (3, format!("{restart}, {{at: 16s, add: 6}}"), ("1 2 3 6", false)),
            (5, "{at: 6s, crash: 3}, {at: 7s, add: 6}".to_owned(), ("1 2 3 4 5 6", false)),
            (5, "{at: 6s, crash: 3}, {at: 6s, crash: 4}, {at: 7s, add: 6}".to_owned(), ("1 2 3 4 5", true)),
        ] {
            let (members, is_refused) = outcome(6, &format!("etcd, members: {voters}"), &script, "unhealthy_cluster");
            assert_eq!((members.as_str(), is_refused), expected, "{script}");
        }
    }
}

//! Disables the Raft membership and snapshot rules. Each schedule is safe only with its rule.

use super::raft::assert_violates;
use conclave_engine::protocols::raft::{Settings, Switch};
use conclave_engine::sim::{Fault, MembershipChange, Target};
use conclave_test_support::cluster::{n, target};
use conclave_test_support::manual_raft::{ManualRaft, RaftOps, manual_raft};

/// A cluster whose first `members` nodes are voters, led by server 1.
fn elected_cluster(nodes: u8, members: u8, settings: Settings) -> ManualRaft {
    let mut c = manual_raft(nodes, Settings { members, ..settings }, &[]);
    c.campaign(1);
    c
}

fn change_member(c: &mut ManualRaft, leader: u8, step: MembershipChange, node: u8) {
    c.inject(Fault::ChangeMember(step, Target::Process(n(node)), Target::Process(n(leader)))).deliver_all();
}

/// The single-server change bug from 2015: one leader adds a server, the next removes another, and their majorities
/// don't overlap.
#[test]
fn changing_members_before_committing_in_the_term_loses_committed_entries() {
    assert_violates(Switch::ChangeBeforeTermCommit, &["committed_survive"], |settings| {
        let mut c = elected_cluster(5, 4, settings);
        // Server 1 adds server 5, and no other server learns of it.
        c.connect_only(&[1, 5]);
        change_member(&mut c, 1, MembershipChange::Add, 5);
        // Servers 3 and 4 elect server 2, which removes server 1. That entry reaches only servers 2 and 3.
        c.connect_only(&[2, 3, 4]).drop_messages("append", None, Some(4)).campaign(2);
        change_member(&mut c, 2, MembershipChange::Remove, 1);
        // Server 1 learns the newer term from server 4, then wins the votes of servers 4 and 5.
        c.connect_only(&[1, 4, 5]).send_heartbeats(1).campaign(1).send_heartbeats(1);
        c
    });
}

#[test]
fn concurrent_membership_changes_lose_committed_entries() {
    assert_violates(Switch::AllowConcurrentChanges, &["committed_survive"], |settings| {
        let mut c = elected_cluster(5, 3, settings);
        c.connect_only(&[1, 4, 5]);
        change_member(&mut c, 1, MembershipChange::Add, 4);
        change_member(&mut c, 1, MembershipChange::Add, 5);
        c.write(1, "x").connect_only(&[2, 3]).campaign(2);
        c
    });
}

#[test]
fn removed_leader_that_counts_itself_commits_without_a_quorum() {
    assert_violates(Switch::CountRemovedLeader, &["commit_has_quorum"], |settings| {
        let mut c = elected_cluster(3, 3, settings);
        c.connect_only(&[1, 2]);
        change_member(&mut c, 1, MembershipChange::Remove, 1);
        c
    });
}

#[test]
fn skipping_joint_consensus_loses_committed_entries() {
    assert_violates(Switch::SkipJointConsensus, &["committed_survive"], |settings| {
        let mut c = elected_cluster(5, 3, settings);
        c.connect_only(&[1, 4, 5]);
        let voters = [1, 4, 5].map(n).into_iter().collect();
        c.inject(Fault::SetVoters(MembershipChange::Replace, voters, target(1))).deliver_all();
        c.write(1, "x").connect_only(&[2, 3]).campaign(2);
        c
    });
}

/// A restarted server has no commit index, so it reverts to the initial members and wins without committed entries.
#[test]
fn using_only_committed_configurations_loses_committed_entries() {
    assert_violates(Switch::UseCommittedConfig, &["committed_survive"], |settings| {
        let mut c = elected_cluster(5, 3, settings);
        // Servers 4 and 5 join without server 2 learning of it.
        c.connect_only(&[1, 3, 4]);
        change_member(&mut c, 1, MembershipChange::Add, 4);
        change_member(&mut c, 1, MembershipChange::Add, 5);
        c.connect_only(&[1, 4, 5]).write(1, "x");
        c.crash_node(3).restart_node(3).connect_only(&[2, 3]).campaign(3);
        c
    });
}

#[test]
fn compacting_uncommitted_entries_violates_state_machine_safety() {
    assert_violates(Switch::CompactUncommitted, &["same_applied"], |settings| {
        let mut c = elected_cluster(5, 5, Settings { snapshot_every: 1, ..settings });
        // When the first write commits, only server 1 has the second.
        c.connect_only(&[1, 2, 4, 5]).request(n(1), "a").run_for(1_500);
        c.drop_messages("append", Some(1), None).request(n(1), "b").deliver_all();
        // Server 3 receives a snapshot. The others then continue without servers 1 and 3.
        c.connect_only(&[1, 3]).send_heartbeats(1).connect_only(&[2, 4, 5]).campaign(2);
        c
    });
}

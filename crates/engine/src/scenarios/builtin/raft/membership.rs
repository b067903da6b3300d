//! Raft membership changes and snapshots (docs/protocols/raft.md).

use crate::protocols::raft::{MEMBERS, SNAPSHOT_EVERY, SNAPSHOT_TIME, Switch};
use crate::scenarios::builtin::builders::{node, partition, raft, write};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{DISABLED_RULES_KEY, Fault, MembershipChange, ProcessId, SettingScope, Target, Value};

/// A Raft scenario with `nodes` nodes, of which the first `members` are the initial voters. N1 is elected first.
fn cluster_led_by_n1(nodes: u8, members: u64) -> Scenario {
    let mut scenario = raft();
    scenario.preset = "wide";
    scenario.nodes = nodes;
    if members != u64::from(nodes) {
        scenario.settings.push((MEMBERS, Value::Count(members)));
    }
    scenario.elect_n1_first();
    scenario
}

fn immediately(action: Fault) -> Entry {
    Entry::after(0, action)
}

fn change_member(change: MembershipChange, number: u8, via: Target) -> Fault {
    Fault::ChangeMember(change, node(number), via)
}

fn change_voters(change: MembershipChange, numbers: &[u8], via: Target) -> Fault {
    Fault::SetVoters(change, numbers.iter().map(|&number| ProcessId::Node(number)).collect(), via)
}

/// Two servers join a cluster of three as learners and are promoted. The cluster then survives two crashes.
pub fn grow_to_five() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 3);
    scenario.script = vec![
        Entry::at(ms(1_000), write("first", Target::Leader)),
        Entry::at(ms(1_500), change_member(MembershipChange::AddLearner, 4, Target::Leader)),
        Entry::at(ms(2_000), change_member(MembershipChange::AddLearner, 5, Target::Leader)),
        Entry::at(ms(3_000), change_member(MembershipChange::Promote, 4, Target::Leader)),
        Entry::at(ms(3_500), change_member(MembershipChange::Promote, 5, Target::Leader)),
        Entry::at(ms(5_000), Fault::Crash(node(1))),
        immediately(Fault::Crash(node(2))),
        Entry::when(Condition::Elected, write("second", Target::Leader)),
    ];
    scenario
}

/// One of three servers fails permanently and is replaced through joint consensus.
pub fn replace_server() -> Scenario {
    let mut scenario = cluster_led_by_n1(4, 3);
    scenario.script = vec![
        Entry::at(ms(1_500), Fault::Crash(node(3))),
        Entry::at(ms(2_500), change_voters(MembershipChange::Replace, &[1, 2, 4], Target::Leader)),
        Entry::at(ms(4_500), Fault::Crash(node(2))),
        Entry::at(ms(5_000), write("goes on", Target::Leader)),
    ];
    scenario
}

/// A partition during joint consensus leaves one side with the old majority and the other with the new one.
pub fn joint_consensus_partition() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 3);
    scenario.script = vec![
        Entry::at(ms(1_000), change_member(MembershipChange::AddLearner, 4, Target::Leader)),
        Entry::at(ms(1_300), change_member(MembershipChange::AddLearner, 5, Target::Leader)),
        // The messages in flight are delivered, but the replies are lost.
        Entry::at(ms(2_000), change_voters(MembershipChange::Replace, &[3, 4, 5], Target::Leader)),
        immediately(partition(&[1, 2], &[3, 4, 5])),
        Entry::at(ms(4_000), Fault::Heal),
    ];
    scenario
}

/// The 2015 bug in single-server changes: two leaders each change one server, and their majorities do not overlap.
pub fn single_server_change_bug() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 4);
    scenario.set_disabled_rules(1 << Switch::ChangeBeforeTermCommit as u64);
    scenario.set_election_timeout(2, ms(310), ms(320));
    for number in 3..=5 {
        scenario.set_election_timeout(number, ms(900), ms(1_000));
    }
    scenario.script = vec![
        Entry::at(ms(1_500), partition(&[1, 5], &[2, 3, 4])),
        immediately(change_member(MembershipChange::Add, 5, node(1))),
        // N4 has voted for N2 and crashes before it receives any of N2's entries.
        Entry::when(Condition::Elected, Fault::Crash(node(4))),
        immediately(change_member(MembershipChange::Remove, 1, node(2))),
        Entry::after(ms(500), Fault::Heal),
        immediately(partition(&[1, 4, 5], &[2, 3])),
        immediately(Fault::Restart(node(4))),
        Entry::after(ms(2_000), Fault::Heal),
    ];
    scenario
}

/// Three of five servers fail, an operator forces a new configuration, and then the three come back.
pub fn quorum_loss() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 5);
    scenario.script = vec![
        Entry::at(ms(1_500), Fault::Crash(node(3))),
        immediately(Fault::Crash(node(4))),
        immediately(Fault::Crash(node(5))),
        Entry::at(ms(2_000), write("stuck", node(1))),
        Entry::at(ms(4_000), change_voters(MembershipChange::ForceReplace, &[1, 2], node(1))),
        Entry::at(ms(5_000), write("goes on", node(1))),
        Entry::at(ms(8_000), Fault::Restart(node(3))),
        immediately(Fault::Restart(node(4))),
        immediately(Fault::Restart(node(5))),
    ];
    scenario
}

/// After a long outage, N5 needs a snapshot that takes longer to load than its election timeout.
pub fn slow_snapshot() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 5);
    scenario.settings.extend([(SNAPSHOT_EVERY, Value::Count(3)), (SNAPSHOT_TIME, Value::Duration(ms(1_000)))]);
    scenario.set_disabled_rules(1 << Switch::IgnoreMessagesDuringInstall as u64);
    scenario.script = vec![Entry::at(ms(1_000), Fault::Crash(node(5)))];
    scenario.script.extend((0..4).map(|index| Entry::at(ms(1_200 + 200 * index), write("x", node(1)))));
    scenario.script.push(Entry::at(ms(3_000), Fault::Restart(node(5))));
    let enable_all_rules = Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(0));
    scenario.script.push(Entry::at(ms(10_000), enable_all_rules));
    scenario
}

/// Three of five servers restart with empty disks under their old IDs, forming a majority with no state.
pub fn empty_disks() -> Scenario {
    let mut scenario = cluster_led_by_n1(5, 5);
    scenario.script = vec![
        Entry::at(ms(1_000), write("decided", node(1))),
        Entry::at(ms(2_000), Fault::Crash(node(1))),
        immediately(Fault::Crash(node(2))),
        immediately(Fault::Wipe(node(3))),
        immediately(Fault::Wipe(node(4))),
        immediately(Fault::Wipe(node(5))),
        Entry::at(ms(3_000), Fault::Restart(node(3))),
        Entry::at(ms(4_500), Fault::Restart(node(4))),
        Entry::at(ms(5_500), Fault::Restart(node(5))),
        Entry::when(Condition::Elected, write("new", Target::Leader)),
        Entry::after(ms(2_000), Fault::Restart(node(1))),
        immediately(Fault::Restart(node(2))),
    ];
    scenario
}

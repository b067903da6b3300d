//! Bounded model checks of Raft with 3 servers.

use super::checker::{ClusterModel, ClusterState, History, NetworkMode, explore};
use conclave_engine::protocols::raft::{Entry, Message, Raft, Settings, Switch, Timer};
use conclave_engine::sim::protocol::Timer as _;
use conclave_engine::sim::{MembershipChange, ProcessId};
use conclave_test_support::cluster::n;
use stateright::{Checker, Property};
use std::collections::BTreeSet;

/// The leaders of each term, and the index and term of each committed entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct RaftHistory {
    leaders: BTreeSet<(u64, ProcessId)>,
    committed: BTreeSet<(u64, u64)>,
}

impl History<Raft> for RaftHistory {
    fn on_step(&mut self, id: ProcessId, process: &Raft) {
        if process.is_leader() {
            self.leaders.insert((process.current_term, id));
        }
        for index in 1..=process.commit_index {
            self.committed.extend(process.log.term_at(index).map(|term| (index, term)));
        }
    }
}

type State = ClusterState<Raft, RaftHistory>;

/// Whether no two pairs have the same first element.
fn has_unique_keys<T: Ord>(pairs: &BTreeSet<(u64, T)>) -> bool {
    let mut keys = pairs.iter().map(|(key, _)| key);
    let mut previous = keys.next();
    keys.all(|key| previous.replace(key) != Some(key))
}

fn logs_match(state: &State) -> bool {
    let logs: Vec<_> = state.disks.iter().map(|disk| disk.log.entries()).collect();
    let agree = |one: &[Entry], other: &[Entry]| {
        let last = (0..one.len().min(other.len())).rev().find(|&index| one[index].term == other[index].term);
        last.is_none_or(|last| one[..=last] == other[..=last])
    };
    logs.iter().all(|one| logs.iter().all(|other| agree(one, other)))
}

/// `timer_budget` limits the election timeouts of each server. One of the `crashable` servers may crash once.
fn elections(settings: Settings, timer_budget: [u8; 3], crashable: &[u8]) -> ClusterModel<Raft, RaftHistory> {
    ClusterModel {
        timers: vec![Timer::Election.number()],
        timer_budget: timer_budget.to_vec(),
        crashes: u8::from(!crashable.is_empty()),
        crashable: crashable.iter().map(|&node| n(node)).collect(),
        properties: vec![
            Property::always("one leader per term", |_, state: &State| has_unique_keys(&state.history.leaders)),
            Property::always("committed entries never change", |_, state: &State| {
                has_unique_keys(&state.history.committed)
            }),
            Property::always("log matching", |_, state| logs_match(state)),
            Property::sometimes("a leader is elected", |_, state: &State| !state.history.leaders.is_empty()),
            Property::sometimes("an entry is committed", |_, state: &State| !state.history.committed.is_empty()),
        ],
        ..ClusterModel::new(3, settings)
    }
}

/// Drops every message except RequestVote and its reply.
fn only_votes(mut model: ClusterModel<Raft, RaftHistory>) -> ClusterModel<Raft, RaftHistory> {
    model.message_filter = |_, message| matches!(message, Message::RequestVote(_) | Message::RequestVoteReply { .. });
    model.properties.retain(|property| property.name != "an entry is committed");
    model
}

#[test]
fn elections_among_three_with_one_crash_are_safe() {
    let bound = "Raft, 3 servers, one election each, votes only, unreliable network, one crash";
    explore(bound, only_votes(elections(Settings::default(), [1, 1, 1], &[1, 2, 3]))).assert_properties();
}

#[test]
fn two_successive_leaders_with_a_crashing_voter_are_safe() {
    let bound = "Raft, 3 servers, two start one election each, unreliable network, the third crashes once";
    explore(bound, elections(Settings::default(), [1, 1, 0], &[3])).assert_properties();
}

#[test]
fn two_elections_by_one_server_with_one_crash_are_safe() {
    let bound = "Raft, 3 servers, one starts two elections, unreliable network, one crash";
    explore(bound, elections(Settings::default(), [2, 0, 0], &[1, 2, 3])).assert_properties();
}

/// Server 1 leads a cluster of two and is asked to add a third server, which may then start an election.
fn add_third_server(settings: Settings) -> ClusterModel<Raft, RaftHistory> {
    let mut model = elections(Settings { members: 2, ..settings }, [0, 0, 1], &[]);
    model.membership_changes = vec![(n(1), MembershipChange::Add, n(3).into())];
    model.setup = |model, state| {
        model.fire_timer(state, n(1), Timer::Election.number());
        model.deliver_all(state, &[n(1), n(2)]);
    };
    model.properties.push(Property::sometimes("the added server becomes leader", |_, state| third_leads(state)));
    model
}

fn third_leads(state: &State) -> bool {
    state.history.leaders.iter().any(|&(_, leader)| leader == n(3))
}

#[test]
fn adding_a_third_server_is_safe() {
    let bound = "Raft, 2 servers and a third that joins and starts one election, unreliable network";
    explore(bound, add_third_server(Settings::default())).assert_properties();
}

/// Server 1 leads a cluster of two, with server 3 as a learner, and changes the voters to 1 and 3 through joint
/// consensus. It may crash partway through, and both other servers may start an election.
#[test]
fn replacing_a_voter_is_safe_when_the_leader_crashes() {
    let mut model = add_third_server(Settings { learners: 1, ..Settings::default() });
    model.membership_changes = vec![(n(1), MembershipChange::Replace, [1, 3].map(n).into_iter().collect())];
    (model.crashes, model.crashable) = (1, vec![n(1)]);
    model.timer_budget = vec![0, 1, 1];
    model.setup = |model, state| {
        model.fire_timer(state, n(1), Timer::Election.number());
        model.deliver_all(state, &[1, 2, 3].map(n));
    };
    model.network = NetworkMode::Ordered;
    let bound = "Raft, one of 2 voters replaced, two elections, ordered network, the leader crashes once";
    explore(bound, model).assert_properties();
}

#[test]
fn detects_a_server_that_forgets_its_vote() {
    let settings = Settings::default().without(Switch::ForgetVote);
    let checker = explore("Raft without persisted votes", only_votes(elections(settings, [1, 1, 0], &[1, 2, 3])));
    assert!(checker.discovery("one leader per term").is_some());
}

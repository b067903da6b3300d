//! Bounded model checks of Fast Leader Election and Zab with 3 servers.

use super::checker::{ClusterModel, ClusterState, History, NetworkMode, explore};
use conclave_engine::protocols::zab::{Ballot, Disk, Message, State, Timer, Txn, Zab, ZabSettings, Zxid};
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::protocol::{Protocol, Timer as _};
use conclave_test_support::cluster::n;
use stateright::{Checker, Property};
use std::collections::BTreeSet;

/// Each epoch, with the server that served as its leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct EpochHistory(BTreeSet<(u64, ProcessId)>);

impl History<Zab> for EpochHistory {
    fn on_step(&mut self, id: ProcessId, process: &Zab) {
        let role_state = process.role_state();
        if role_state.role == Role::Leader {
            self.0.extend(role_state.term.map(|epoch| (epoch.number, id)));
        }
    }
}

type ModelState = ClusterState<Zab, EpochHistory>;
type ProtocolModel = ClusterModel<Zab, EpochHistory>;

/// A disk with `count` transactions from epoch 1.
fn disk(count: u32) -> Disk {
    let txn = |counter| Txn { zxid: Zxid { epoch: 1, counter }, value: counter.into(), origin: 0, request: 0 };
    Disk { accepted_epoch: 1, current_epoch: 1, history: (1..=count).map(txn).collect(), ..Disk::default() }
}

/// Counts the LOOKING servers that voted for `leader` in `round`. Votes stay in flight forever, so none are missed.
fn count_voters(state: &ModelState, leader: ProcessId, round: u32) -> usize {
    let is_matching_vote = |message: &Message| match message {
        Message::Notification(Ballot { vote, round: vote_round, state: State::Looking, .. }) => {
            n(vote.leader) == leader && *vote_round == round
        }
        _ => false,
    };
    let votes = state.in_flight.iter().filter(|envelope| is_matching_vote(&envelope.message));
    votes.map(|envelope| envelope.from).collect::<BTreeSet<_>>().len()
}

/// The servers in the LEADING state, whether or not they go on to serve.
fn elected(state: &ModelState) -> impl Iterator<Item = (ProcessId, &Zab)> {
    let servers = (1..).map(n).zip(&state.processes);
    servers.filter(|(_, process)| process.state() == State::Leading)
}

fn elected_by_a_quorum(state: &ModelState) -> bool {
    elected(state).all(|(server, process)| count_voters(state, server, process.round()) >= 2)
}

/// Whether N3 is not elected. Both other servers have a newer history, so no quorum can prefer it.
fn newest_of_a_quorum(state: &ModelState) -> bool {
    elected(state).all(|(server, _)| server != n(3))
}

/// Whether every follower follows a server that voted for itself.
fn follows_a_candidate(state: &ModelState) -> bool {
    let follows = |process: &Zab| process.role_state().leader;
    let followers = (1..).map(n).zip(&state.processes).filter(|(_, p)| p.state() == State::Following);
    let is_candidate = |leader: ProcessId| {
        state.in_flight.iter().any(|envelope| {
            let Message::Notification(Ballot { vote, .. }) = &envelope.message else { return false };
            envelope.from == leader && n(vote.leader) == leader
        })
    };
    followers.filter_map(|(_, process)| follows(process)).all(is_candidate)
}

/// N1 has 2 transactions, N2 has 1 and N3 has none. Only votes are delivered, so elected leaders never start serving.
fn elections(settings: ZabSettings, timer_budget: [u8; 3], crashable: &[u8]) -> ProtocolModel {
    ClusterModel {
        timers: vec![Timer::FinalizeWait.number()],
        timer_budget: timer_budget.to_vec(),
        crashes: u8::from(!crashable.is_empty()),
        crashable: crashable.iter().map(|&id| n(id)).collect(),
        message_filter: |_, message| matches!(message, Message::Notification(_)),
        initial_disks: vec![disk(2), disk(1), disk(0)],
        properties: vec![
            Property::always("every leader has votes from a quorum", |_, state| elected_by_a_quorum(state)),
            Property::always("the leader has the newest history in a quorum", |_, state| newest_of_a_quorum(state)),
            Property::always("followers follow a server that voted for itself", |_, state| follows_a_candidate(state)),
            Property::sometimes("N1 is elected", |_, state| elected(state).any(|(id, _)| id == n(1))),
            Property::sometimes("N2 is elected", |_, state| elected(state).any(|(id, _)| id == n(2))),
            // Being elected is not the same as being established, so two elected leaders are allowed.
            Property::sometimes("two servers are LEADING at once", |_, state| elected(state).count() == 2),
        ],
        ..ClusterModel::new(3, settings)
    }
}

#[test]
fn fast_leader_election_elects_the_newest_history_in_a_quorum() {
    let bound = "FLE, 3 servers that finalize one vote each, unreliable network";
    explore(bound, elections(ZabSettings::default(), [1, 1, 1], &[])).assert_properties();
}

#[test]
fn fast_leader_election_is_safe_with_one_crash() {
    let bound = "FLE, 3 servers, unreliable network, one crash";
    explore(bound, elections(ZabSettings::default(), [1, 1, 1], &[1, 2, 3])).assert_properties();
}

fn one_leader_per_epoch(state: &ModelState) -> bool {
    let epochs: BTreeSet<u64> = state.history.0.iter().map(|&(epoch, _)| epoch).collect();
    epochs.len() == state.history.0.len()
}

fn has_served(state: &ModelState, server: u8) -> bool {
    state.history.0.iter().any(|&(_, leader)| leader == n(server))
}

fn accepted_epoch_covers_current(state: &ModelState) -> bool {
    state.disks.iter().all(|disk| disk.accepted_epoch >= disk.current_epoch)
}

/// Runs from the first vote until a leader serves, on an ordered network.
fn leader_activation(settings: ZabSettings, timer_budget: [u8; 3], crashable: &[u8]) -> ProtocolModel {
    ClusterModel {
        timers: vec![Timer::FinalizeWait.number()],
        timer_budget: timer_budget.to_vec(),
        crashes: u8::from(!crashable.is_empty()),
        crashable: crashable.iter().map(|&id| n(id)).collect(),
        network: NetworkMode::Ordered,
        properties: vec![
            Property::always("one leader serves per epoch", |_, state| one_leader_per_epoch(state)),
            Property::always("accepted epoch is at least current epoch", |_, state| {
                accepted_epoch_covers_current(state)
            }),
            Property::sometimes("N3 serves", |_, state| has_served(state, 3)),
            Property::sometimes("N2 serves", |_, state| has_served(state, 2)),
        ],
        ..ClusterModel::new(3, settings)
    }
}

#[test]
fn one_leader_serves_per_epoch() {
    let bound = "Zab, 3 servers that finalize one vote each, ordered network, until a leader serves";
    explore(bound, leader_activation(ZabSettings::default(), [1, 1, 1], &[])).assert_properties();
}

/// Makes N3 serve with N2 as its follower, while messages to and from N1 are still in flight.
fn n3_serves_with_n2(model: &ProtocolModel, state: &mut ModelState) {
    let pair = [n(2), n(3)];
    model.deliver_all(state, &pair);
    model.fire_timer(state, n(3), Timer::FinalizeWait.number());
    model.fire_timer(state, n(2), Timer::FinalizeWait.number());
    model.deliver_all(state, &pair);
    assert!(!state.history.0.is_empty(), "N3 serves");
}

/// Starts with N3 serving and lets N2 crash.
fn second_epoch(settings: ZabSettings) -> ProtocolModel {
    ClusterModel { setup: n3_serves_with_n2, ..leader_activation(settings, [1, 1, 0], &[2]) }
}

#[test]
fn one_leader_serves_per_epoch_with_a_crash() {
    let bound = "Zab, N3 leads N2 while N1 is delayed, N2 crashes once, N1 and N2 finalize one vote each";
    explore(bound, second_epoch(ZabSettings::default())).assert_properties();
}

/// The model checker finds the violations that disabled rules cause.
mod disabled_rules {
    use super::*;
    use conclave_engine::protocols::zab::Switch;

    fn without(rule: Switch) -> ZabSettings {
        ZabSettings::default().without(rule)
    }

    #[test]
    fn detects_an_election_that_compares_only_server_ids() {
        let checker =
            explore("FLE comparing only server ids", elections(without(Switch::CompareServerIdOnly), [1, 1, 1], &[]));
        assert!(checker.discovery("the leader has the newest history in a quorum").is_some());
    }

    #[test]
    fn detects_epochs_that_are_not_persisted() {
        let checker = explore("Zab without persisted epochs", second_epoch(without(Switch::SkipEpochPersistence)));
        assert!(checker.discovery("one leader serves per epoch").is_some());
    }
}

//! Bounded model checks of Paxos with 3 acceptors and 2 proposers.

use super::checker::{ClusterModel, ClusterState, History, explore};
use conclave_engine::protocols::paxos::{
    Ballot, Mode, Paxos, PaxosMessage, PaxosRecord, PaxosSettings, PaxosTimer, Value,
};
use conclave_engine::sim::protocol::Timer;
use conclave_engine::sim::{ProcessId, Request, ShortText};
use stateright::{Checker, Property};
use std::collections::BTreeSet;

/// Every ballot and value that each acceptor has ever accepted.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Acceptances(BTreeSet<(Ballot, Value, ProcessId)>);

impl History<Paxos> for Acceptances {
    fn on_persist(&mut self, acceptor: ProcessId, record: &PaxosRecord) {
        if let PaxosRecord::Accepted { ballot, value, .. } = *record {
            self.0.insert((ballot, value, acceptor));
        }
    }
}

impl Acceptances {
    /// Values that at least 2 of the 3 acceptors accepted in one ballot.
    fn chosen(&self) -> BTreeSet<Value> {
        let votes = |ballot: Ballot| self.0.iter().filter(move |(other, ..)| *other == ballot);
        let is_chosen = |(ballot, value, _): &&(Ballot, Value, ProcessId)| {
            votes(*ballot).filter(|(_, other, _)| other == value).count() >= 2
        };
        self.0.iter().filter(is_chosen).map(|(_, value, _)| *value).collect()
    }
}

type State = ClusterState<Paxos, Acceptances>;

fn agreement(state: &State) -> bool {
    state.history.chosen().len() <= 1
}

fn one_value_per_ballot(state: &State) -> bool {
    let votes = &state.history.0;
    votes.iter().all(|(ballot, value, _)| votes.iter().all(|(b, v, _)| b != ballot || v == value))
}

fn learned_is_chosen(state: &State) -> bool {
    let chosen = state.history.chosen();
    state.processes.iter().filter_map(|process| process.chosen().first()).all(|value| chosen.contains(value))
}

fn validity(state: &State) -> bool {
    state.history.0.iter().all(|(_, value, _)| value.request().is_some())
}

/// N1 proposes v and N2 proposes w. `timer_budget` limits the retries of each node, and `crashes` the total crashes.
fn two_proposers(settings: PaxosSettings, crashes: u8, timer_budget: [u8; 3]) -> ClusterModel<Paxos, Acceptances> {
    let write =
        |node, text| (ProcessId::Node(node), Request::Write(ShortText::new(text).expect("within the size limit")));
    let settings = PaxosSettings { mode: Mode::SingleDecree, ..settings };
    ClusterModel {
        timers: vec![PaxosTimer::Backoff.number()],
        timer_budget: timer_budget.to_vec(),
        crashes,
        crashable: (1..=3).map(ProcessId::Node).collect(),
        requests: vec![write(1, "v"), write(2, "w")],
        // Only a ballot's proposer acts as a learner, and Nacks are not needed for safety.
        message_filter: |to, message| match message {
            PaxosMessage::Accepted { ballot, .. } => to.number() == ballot.node,
            PaxosMessage::Nack { .. } => false,
            _ => true,
        },
        properties: vec![
            Property::always("at most one value is chosen", |_, state| agreement(state)),
            Property::always("one value per ballot", |_, state| one_value_per_ballot(state)),
            Property::always("only a chosen value is learned", |_, state| learned_is_chosen(state)),
            Property::always("only a proposed value is accepted", |_, state| validity(state)),
            Property::sometimes("v is chosen", |_, state| is_chosen(state, "v")),
            Property::sometimes("w is chosen", |_, state| is_chosen(state, "w")),
        ],
        ..ClusterModel::new(3, settings)
    }
}

fn is_chosen(state: &State, text: &str) -> bool {
    state.history.chosen().iter().any(|value| value.to_string() == text)
}

#[test]
fn two_proposers_agree_despite_loss_duplication_and_one_crash() {
    let bound = "Paxos, 3 acceptors, 2 proposers with one ballot each, unreliable network, one crash";
    explore(bound, two_proposers(PaxosSettings::default(), 1, [0, 0, 0])).assert_properties();
}

#[test]
fn two_proposers_agree_when_one_retries() {
    let bound = "Paxos, 3 acceptors, 2 proposers, one with two ballots, unreliable network, no crash";
    explore(bound, two_proposers(PaxosSettings::default(), 0, [1, 0, 0])).assert_properties();
}

/// The model checker finds the violations that disabled rules cause.
mod disabled_rules {
    use super::*;
    use conclave_engine::protocols::paxos::Switch;

    fn assert_finds_violation(rule: Switch, crashes: u8, property: &'static str) {
        let bound = format!("Paxos without {rule:?}");
        let settings = PaxosSettings::default().without(rule);
        let checker = explore(&bound, two_proposers(settings, crashes, [0, 0, 0]));
        assert!(checker.discovery(property).is_some(), "{rule:?} was not found");
    }

    #[test]
    fn detects_a_proposer_that_ignores_reported_values() {
        assert_finds_violation(Switch::IgnoreReportedValues, 0, "at most one value is chosen");
    }

    #[test]
    fn detects_an_acceptor_that_forgets_accepted_values() {
        assert_finds_violation(Switch::ForgetAccepted, 1, "at most one value is chosen");
    }
}

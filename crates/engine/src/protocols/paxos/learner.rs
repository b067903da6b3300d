//! The learner: a value is chosen once a quorum has accepted it in the same ballot (P-5).

use super::disk::{Acceptance, PaxosRecord};
use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use super::proposer::SINGLE_DECREE_SLOT;
use super::rule_switches::Switch;
use super::settings::Mode;
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::{Note, ProcessId, Reason, Response};

impl Paxos {
    pub(super) fn on_accepted(&mut self, from: ProcessId, ballot: Ballot, slot: Slot, value: Value, fx: &mut Fx<'_>) {
        if from != self.me {
            fx.because(rule(5));
        }
        match fx.settings.mode {
            Mode::Multi => self.count_accepted_as_leader(from, ballot, slot, fx),
            Mode::SingleDecree => self.count_accepted_as_learner(from, Acceptance { ballot, value }, fx),
        }
    }

    /// In single-decree mode, records each acceptor's highest acceptance, and learns the value once a quorum has
    /// accepted it in the same ballot (P-5).
    fn count_accepted_as_learner(&mut self, from: ProcessId, vote: Acceptance, fx: &mut Fx<'_>) {
        if !self.chosen.is_empty() {
            return fx.ignore(Reason("already_chosen"));
        }
        if let Phase::Accepting { ballot, accepts, .. } = &mut self.phase
            && *ballot == vote.ballot
        {
            accepts.insert(from);
        }
        let latest = &mut self.votes[usize::from(from.number()) - 1];
        if latest.is_some_and(|latest| latest.ballot >= vote.ballot) {
            return fx.ignore(Reason("older_than_known"));
        }
        *latest = Some(vote);
        let by_value = fx.settings.switches.contains(Switch::CountByValue);
        let is_match =
            |other: &&Acceptance| if by_value { other.value == vote.value } else { other.ballot == vote.ballot };
        let votes = (1..).map(ProcessId::Node).zip(&self.votes);
        let matching = votes.filter(|(_, latest)| latest.as_ref().is_some_and(|latest| is_match(&latest)));
        if self.is_quorum(matching.map(|(node, _)| node).collect(), fx) {
            self.decide(vote, fx);
        }
    }

    fn decide(&mut self, vote: Acceptance, fx: &mut Fx<'_>) {
        fx.note(Note::Chosen { slot: SINGLE_DECREE_SLOT, round: vote.ballot.number, value: vote.value.number() });
        self.learn(SINGLE_DECREE_SLOT, vote.value, fx);
        self.step_down(fx);
        if let Some((id, requested)) = self.pending_write.take() {
            let response = match requested == vote.value {
                true => Response::Written { index: SINGLE_DECREE_SLOT },
                false => Response::Rejected(Reason("another_value_chosen")),
            };
            fx.respond(id, response);
        }
    }

    /// Records a chosen value. A value that follows a gap is buffered until the gap is filled.
    pub(super) fn learn(&mut self, slot: Slot, value: Value, fx: &mut Fx<'_>) {
        if slot <= self.chosen_up_to() {
            return;
        }
        if slot > self.chosen_up_to() + 1 {
            self.chosen_after_gap.insert(slot, value);
            return;
        }
        self.append_chosen(value, fx);
        while let Some(value) = self.chosen_after_gap.remove(&(self.chosen_up_to() + 1)) {
            self.append_chosen(value, fx);
        }
    }

    fn append_chosen(&mut self, value: Value, fx: &mut Fx<'_>) {
        self.chosen.push(value);
        if let Some(voters) = value.voters() {
            self.voters = voters;
            self.has_chosen_voters = true;
        }
        // Nothing waits for this write, because a learner can relearn the value.
        fx.persist(PaxosRecord::Chosen(value));
    }

    /// P-10: learns the slots up to `chosen`, which the leader of `ballot` reports as chosen. Stops at the first slot
    /// that was not accepted in that ballot, because only the leader knows its value.
    pub(super) fn learn_up_to(&mut self, chosen: Slot, ballot: Ballot, fx: &mut Fx<'_>) {
        while self.chosen_up_to() < chosen {
            let slot = self.chosen_up_to() + 1;
            match self.accepted.get(&slot) {
                Some(acceptance) if acceptance.ballot == ballot => self.learn(slot, acceptance.value, fx),
                _ => return,
            }
        }
    }

    pub(super) fn on_chosen(&mut self, first_slot: Slot, values: &[Value], fx: &mut Fx<'_>) {
        fx.because(rule(10));
        for (slot, &value) in (first_slot..).zip(values) {
            self.learn(slot, value, fx);
        }
        if fx.settings.mode == Mode::SingleDecree && !self.chosen.is_empty() {
            fx.cancel_timer(PaxosTimer::Backoff);
        }
    }
}

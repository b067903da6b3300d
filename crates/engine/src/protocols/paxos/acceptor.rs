//! The acceptor: handling Prepare and Accept (P-2, P-4).

use super::disk::{Acceptance, PaxosRecord};
use super::message::{AcceptedSlot, NackReason, PaxosMessage};
use super::process::{Fx, OwnReply, Paxos, rule};
use super::rule_switches::Switch;
use super::settings::Mode;
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::{ProcessId, Reason};

impl Paxos {
    /// Handles Prepare (P-2): promises a higher ballot, repeats the current promise to its proposer, or rejects the
    /// ballot. A Promise reports the values accepted from log slot `slot` on.
    pub(super) fn on_prepare(&mut self, from: ProcessId, ballot: Ballot, slot: Slot, fx: &mut Fx<'_>) {
        self.observe_ballot(ballot);
        if self.is_leased_to_other(from, fx) {
            fx.because(rule(13));
            fx.ignore(Reason("lease_granted"));
            return self.send_nack(from, ballot, NackReason::Leased, fx);
        }
        fx.because(rule(2));
        if ballot > self.promised {
            self.promise(ballot, fx);
            self.yield_to(ballot, fx);
        } else if !self.can_repeat_promise(from, ballot, fx) {
            fx.ignore(Reason("promised_a_higher_ballot"));
            return self.send_nack(from, ballot, NackReason::Preempted, fx);
        }
        fx.because(rule(2));
        let first_slot =
            if fx.settings.switches.contains(Switch::OmitChosenFromPromise) { self.chosen_up_to() + 1 } else { slot };
        let accepted = self.report_acceptances(first_slot);
        self.send_when_durable(from, PaxosMessage::Promise { ballot, accepted }, fx);
    }

    /// The values that this acceptor has accepted in log slots from `first_slot` on, with their ballots, for a Promise.
    pub(super) fn report_acceptances(&self, first_slot: Slot) -> Vec<AcceptedSlot> {
        let accepted = self.accepted.range(first_slot..);
        accepted.map(|(&slot, &Acceptance { ballot, value })| AcceptedSlot { slot, ballot, value }).collect()
    }

    /// Whether this is a repeated Prepare from the owner of the promised ballot, whose Promise may have been lost.
    fn can_repeat_promise(&self, from: ProcessId, ballot: Ballot, fx: &Fx<'_>) -> bool {
        let is_owner = ProcessId::Node(ballot.node) == from || fx.settings.switches.contains(Switch::ShareBallots);
        ballot == self.promised && is_owner
    }

    pub(super) fn promise(&mut self, ballot: Ballot, fx: &mut Fx<'_>) {
        self.promised = ballot;
        self.last_write = Some(fx.persist(PaxosRecord::Promised(ballot)));
    }

    /// Handles Accept (P-4): accepts the value unless a higher ballot was promised, even if no Prepare was seen.
    pub(super) fn on_accept(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        slot: Slot,
        value: Value,
        chosen: Slot,
        fx: &mut Fx<'_>,
    ) {
        self.observe_ballot(ballot);
        fx.because(rule(4));
        if ballot < self.promised && !fx.settings.switches.contains(Switch::AcceptAnyBallot) {
            fx.ignore(Reason("promised_a_higher_ballot"));
            return self.send_nack(from, ballot, NackReason::Preempted, fx);
        }
        self.accept(ballot, slot, value, fx);
        self.yield_to(ballot, fx);
        fx.because(rule(4));
        let reply = PaxosMessage::Accepted { ballot, slot, value };
        match fx.settings.mode {
            Mode::SingleDecree => self.notify_learners(&reply, fx),
            Mode::Multi => {
                self.send_when_durable(from, reply, fx);
                self.follow(ballot, fx);
                self.learn_up_to(chosen, ballot, fx);
            }
        }
    }

    /// Records and persists that this acceptor accepted `value` for log slot `slot`, unless it is a duplicate.
    pub(super) fn accept(&mut self, ballot: Ballot, slot: Slot, value: Value, fx: &mut Fx<'_>) {
        let acceptance = Acceptance { ballot, value };
        if self.accepted.get(&slot) == Some(&acceptance) {
            return;
        }
        self.promised = self.promised.max(ballot);
        self.accepted.insert(slot, acceptance);
        match value.voters() {
            Some(voters) => self.accepted_voters.insert(slot, voters),
            None => self.accepted_voters.remove(&slot),
        };
        let write_id = fx.persist(PaxosRecord::Accepted { slot, ballot, value });
        self.last_write = Some(write_id);
        if fx.settings.mode == Mode::SingleDecree || self.ballot() == Some(ballot) {
            self.own_replies.push_back((write_id, OwnReply::Accepted { ballot, slot, value }));
        }
    }

    /// Sends Accepted to all peers. In single-decree mode, each node counts acceptances itself.
    pub(super) fn notify_learners(&mut self, accepted: &PaxosMessage, fx: &mut Fx<'_>) {
        for peer in fx.peers() {
            self.send_when_durable(peer, accepted.clone(), fx);
        }
    }

    /// Sends a message once the latest promise or acceptance is durable.
    pub(super) fn send_when_durable(&self, to: ProcessId, message: PaxosMessage, fx: &mut Fx<'_>) {
        match self.last_write {
            Some(write_id) => fx.send_after(write_id, to, message),
            None => fx.send(to, message),
        }
    }

    pub(super) fn send_nack(&self, to: ProcessId, ballot: Ballot, reason: NackReason, fx: &mut Fx<'_>) {
        fx.send(to, PaxosMessage::Nack { ballot, promised: self.promised, reason });
    }
}

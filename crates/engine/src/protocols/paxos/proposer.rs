//! The proposer: picking a ballot, collecting promises, selecting a value and retrying (P-1, P-3, P-7).

use super::disk::{Acceptance, PaxosRecord};
use super::message::{AcceptedSlot, NackReason, PaxosMessage};
use super::process::{Fx, OwnReply, Paxos, PaxosTimer, Phase, rule};
use super::rule_switches::Switch;
use super::settings::Mode;
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::{MILLISECOND, NodeSet, Note, ProcessId, Reason, RequestId, Response};
use std::collections::BTreeMap;

pub(super) const SINGLE_DECREE_SLOT: Slot = 1;

impl Paxos {
    /// Tries to get a client's `value` chosen in single-decree Paxos. Rejects the write if a value is already chosen or
    /// another write is pending here.
    pub(super) fn propose_single_decree(&mut self, id: RequestId, value: Value, fx: &mut Fx<'_>) {
        if !self.chosen.is_empty() {
            return fx.respond(id, Response::Rejected(Reason("already_chosen")));
        }
        if self.pending_write.is_some() {
            return fx.respond(id, Response::Rejected(Reason("already_proposes")));
        }
        self.pending_write = Some((id, value));
        match self.phase {
            Phase::Accepting { ballot, value: None, .. } => self.send_accept(ballot, value, fx),
            Phase::Follower { .. } if !fx.is_running(PaxosTimer::Backoff) => self.start_round(fx),
            _ => {}
        }
    }

    /// P-1 and phase 1a: sends Prepare with a ballot higher than any used or seen. One write persists the ballot and
    /// the node's own promise.
    pub(super) fn start_round(&mut self, fx: &mut Fx<'_>) {
        if fx.settings.mode == Mode::Multi && !self.is_voter() {
            // A non-voter waits for another node to become leader.
            fx.ignore(Reason("has_no_vote"));
            return self.start_leader_timer(fx.settings.leader_timeout, fx);
        }
        let by = if fx.settings.switches.contains(Switch::ShareBallots) { 0 } else { self.me.number() };
        let ballot = Ballot { number: self.last_ballot_number.max(self.highest_seen.number) + 1, node: by };
        fx.because(rule(if fx.settings.mode == Mode::Multi { 8 } else { 1 }));
        self.cancel_election_timers(fx);
        self.last_ballot_number = ballot.number;
        self.observe_ballot(ballot);
        self.promised = self.promised.max(ballot);
        let write_id = fx.persist(PaxosRecord::BallotUsed(ballot));
        self.last_write = Some(write_id);
        self.own_replies.push_back((write_id, OwnReply::Promise(ballot)));
        let first_slot = match fx.settings.mode {
            Mode::SingleDecree => SINGLE_DECREE_SLOT,
            Mode::Multi => self.chosen_up_to() + 1,
        };
        // Discard promises for earlier ballots.
        self.phase = Phase::Preparing {
            ballot,
            first_slot,
            promises: NodeSet::default(),
            rejections: NodeSet::default(),
            reports: BTreeMap::new(),
        };
        for peer in fx.peers() {
            fx.send_after(write_id, peer, PaxosMessage::Prepare { ballot, first_slot });
        }
        fx.set_timer(PaxosTimer::Round, fx.settings.round_timeout);
    }

    /// Counts the proposer's own promise, and the values that it has accepted, once the promise is durable.
    pub(super) fn on_own_promise_saved(&mut self, ballot: Ballot, fx: &mut Fx<'_>) {
        let Phase::Preparing { first_slot, .. } = self.phase else { return };
        self.on_promise(self.me, ballot, &self.report_acceptances(first_slot), fx);
    }

    /// P-3: starts phase 2 once a quorum has promised the current ballot.
    pub(super) fn on_promise(&mut self, from: ProcessId, ballot: Ballot, accepted: &[AcceptedSlot], fx: &mut Fx<'_>) {
        self.observe_ballot(ballot);
        if from != self.me {
            fx.because(rule(3));
        }
        let Phase::Preparing { ballot: own_ballot, promises, reports, .. } = &mut self.phase else {
            return fx.ignore(Reason("not_preparing"));
        };
        if ballot != *own_ballot {
            return fx.ignore(Reason("promises_another_ballot"));
        }
        if !promises.insert(from) {
            return fx.ignore(Reason("counted_already"));
        }
        for report in accepted {
            merge_report(reports, report, fx);
        }
        // P-17: every reported voter set may have been chosen, so each needs a majority too.
        let promises = *promises;
        let mut reported_voters = reports.values().filter_map(|acceptance| acceptance.value.voters());
        if reported_voters.all(|voters| promises.is_majority_of(voters)) && self.is_quorum(promises, fx) {
            self.start_phase_two(fx);
        }
    }

    fn start_phase_two(&mut self, fx: &mut Fx<'_>) {
        let phase = std::mem::replace(&mut self.phase, Phase::Follower { leader: None });
        let Phase::Preparing { ballot, first_slot, reports, .. } = phase else { return };
        if fx.settings.mode == Mode::Multi {
            return self.become_leader(ballot, first_slot, reports, fx);
        }
        let adopted = reports.get(&SINGLE_DECREE_SLOT).map(|acceptance| acceptance.value);
        let value = adopted.or(self.pending_write.map(|(_, value)| value));
        self.phase = Phase::Accepting { ballot, value: None, accepts: NodeSet::default() };
        let Some(value) = value else {
            fx.cancel_timer(PaxosTimer::Round);
            return fx.ignore(Reason("nothing_to_propose"));
        };
        if adopted.is_some() {
            fx.note(Note::Adopted { slot: SINGLE_DECREE_SLOT, value: value.number(), round: 0 });
        }
        self.send_accept(ballot, value, fx);
    }

    /// Sends Accept for `value` (phase 2a) in single-decree mode. Called at most once per ballot.
    fn send_accept(&mut self, ballot: Ballot, value: Value, fx: &mut Fx<'_>) {
        fx.because(rule(3));
        self.phase = Phase::Accepting { ballot, value: Some(value), accepts: NodeSet::default() };
        fx.set_timer(PaxosTimer::Round, fx.settings.round_timeout);
        fx.broadcast(&PaxosMessage::Accept { ballot, slot: SINGLE_DECREE_SLOT, value, chosen: 0 });
        // The node's own acceptor may have promised a higher ballot in the meantime.
        if ballot >= self.promised {
            self.accept(ballot, SINGLE_DECREE_SLOT, value, fx);
            self.notify_learners(&PaxosMessage::Accepted { ballot, slot: SINGLE_DECREE_SLOT, value }, fx);
        }
    }

    /// Handles an acceptor's rejection of this node's `ballot`, because it has `promised` a higher ballot (P-11) or
    /// granted a lease to another leader (P-13).
    pub(super) fn on_nack(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        promised: Ballot,
        reason: NackReason,
        fx: &mut Fx<'_>,
    ) {
        self.observe_ballot(promised);
        if self.ballot() != Some(ballot) {
            return fx.ignore(Reason("refuses_an_earlier_ballot"));
        }
        if promised > ballot {
            fx.because(rule(11));
            if let Phase::Leading(leader) = &mut self.phase {
                leader.rejections.insert(from);
                // A leader with leases always steps down, or its leases would lock out the higher ballot.
                let remaining = NodeSet::up_to(fx.topology.nodes) - leader.rejections;
                if fx.settings.tolerate_nacks && self.is_quorum(remaining, fx) && !fx.settings.uses_leases() {
                    return fx.ignore(Reason("already_promised"));
                }
                return self.yield_to(promised, fx);
            }
            // The owner of the higher ballot has not been heard from and may have crashed, so retry soon (P-7).
            self.step_down(fx);
            return self.back_off(fx);
        }
        let Phase::Preparing { rejections, .. } = &mut self.phase else { return fx.ignore(Reason("already_promised")) };
        rejections.insert(from);
        let remaining = NodeSet::up_to(fx.topology.nodes) - *rejections;
        if reason == NackReason::Leased && !self.is_quorum(remaining, fx) {
            fx.because(rule(13));
            self.step_down(fx);
            self.back_off(fx);
        }
    }

    /// P-11: stops proposing or leading on seeing a higher ballot.
    pub(super) fn yield_to(&mut self, ballot: Ballot, fx: &mut Fx<'_>) {
        if self.ballot().is_some_and(|own_ballot| own_ballot >= ballot) {
            return;
        }
        let was_proposing = self.ballot().is_some();
        if was_proposing {
            fx.because(rule(11));
            self.step_down(fx);
        }
        match fx.settings.mode {
            Mode::Multi => self.defer_to(ballot, fx),
            Mode::SingleDecree if was_proposing && self.pending_write.is_some() => self.back_off(fx),
            Mode::SingleDecree => {}
        }
    }

    /// P-7: schedules a retry after a randomized, optionally exponential, delay.
    pub(super) fn back_off(&mut self, fx: &mut Fx<'_>) {
        if fx.settings.switches.contains(Switch::SkipBackoff) {
            return self.start_round(fx);
        }
        if self.uses_probes(fx) {
            return self.start_probe(fx);
        }
        fx.because(rule(7));
        let (low, high) = fx.settings.backoff;
        let doublings = if fx.settings.exponential_backoff { self.failed_attempts.min(5) } else { 0 };
        // Wait at least 1 ms, or a node that is blocked by a lease would retry forever at the same instant.
        let delay = (fx.random_between(low, high) << doublings).max(MILLISECOND);
        self.failed_attempts = self.failed_attempts.saturating_add(1);
        fx.set_timer(PaxosTimer::Backoff, delay);
    }

    pub(super) fn on_backoff_timer(&mut self, fx: &mut Fx<'_>) {
        if self.uses_probes(fx) {
            return self.start_probe(fx);
        }
        fx.because(rule(7));
        if self.is_leased_to_other(self.me, fx) {
            fx.ignore(Reason("lease_granted"));
            return self.back_off(fx);
        }
        self.start_round(fx);
    }

    /// Handles a probe, Prepare or Accept round that reached no quorum in time.
    pub(super) fn on_round_timeout(&mut self, fx: &mut Fx<'_>) {
        if let Phase::Probing { .. } = self.phase {
            return self.on_probe_timeout(fx);
        }
        self.step_down(fx);
        self.back_off(fx);
    }
}

/// Merges one acceptance reported in a Promise into `reports`, keeping the highest-ballot value for each slot (P-3).
fn merge_report(reports: &mut BTreeMap<Slot, Acceptance>, report: &AcceptedSlot, fx: &Fx<'_>) {
    if fx.settings.switches.contains(Switch::IgnoreReportedValues) {
        return;
    }
    let acceptance = Acceptance { ballot: report.ballot, value: report.value };
    let best = reports.entry(report.slot).or_insert(acceptance);
    let prefer_lowest = fx.settings.switches.contains(Switch::AdoptLowestBallot);
    let is_better = if prefer_lowest { acceptance.ballot < best.ballot } else { acceptance.ballot > best.ballot };
    if is_better {
        *best = acceptance;
    }
}

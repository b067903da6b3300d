//! The Multi-Paxos leader: log takeover, proposals, counting acceptances, and heartbeats (P-8 to P-11).

use super::disk::Acceptance;
use super::message::PaxosMessage;
use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use super::rule_switches::Switch;
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::{Micros, NodeSet, Note, ProcessId, Reason, RequestId, Response};
use std::collections::{BTreeMap, VecDeque};

/// How many unconfirmed heartbeats are tracked. Replies to older ones don't count toward a quorum.
const MAX_PENDING_HEARTBEATS: usize = 8;

/// How many chosen values are sent to a lagging node in one message.
const MAX_CATCH_UP_VALUES: usize = 64;

/// How many pending proposals are resent with each heartbeat.
const MAX_RETRIES_PER_HEARTBEAT: usize = 16;

/// A value that has been proposed for a slot but is not chosen yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Proposal {
    pub slot: Slot,
    pub value: Value,
    pub accepts: NodeSet,
    /// Sequence number of the last heartbeat sent before this proposal, used to decide when to resend the proposal.
    heartbeat_seq: u64,
}

/// A heartbeat that a quorum has not acknowledged yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct PendingHeartbeat {
    pub seq: u64,
    pub sent_at: Micros,
    pub acks: NodeSet,
}

/// State that only the leader has.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    pub ballot: Ballot,
    pub next_slot: Slot,
    /// The last log slot that this leader took over from earlier ballots when it was elected.
    pub last_inherited_slot: Slot,
    /// In slot order.
    pub proposals: VecDeque<Proposal>,
    /// The nodes that replied to a heartbeat in the previous interval and in the current one.
    pub recently_active: [NodeSet; 2],
    /// The acceptors that rejected this ballot because they promised a higher one.
    pub(super) rejections: NodeSet,
    /// Client writes that are waiting for their slot to be chosen.
    pub(super) pending_writes: VecDeque<(Slot, RequestId)>,
    /// Waiting client reads, each with the sequence number of the first heartbeat whose acknowledgment by a quorum lets
    /// it be served.
    pub(super) pending_reads: Vec<(RequestId, u64)>,
    pub(super) heartbeat_seq: u64,
    pub(super) pending_heartbeats: VecDeque<PendingHeartbeat>,
    /// Sequence number of the latest heartbeat that a quorum has acknowledged.
    pub(super) confirmed_seq: u64,
    /// Send time of the latest heartbeat that a quorum acknowledged. The leader's lease is measured from this time
    /// (P-13).
    pub(super) lease_start: Option<Micros>,
    pub(super) lease_end: Micros,
}

impl Leader {
    /// Fails all waiting client requests when the leader steps down.
    pub(super) fn fail_pending_requests(self, fx: &mut Fx<'_>) {
        for (_, id) in self.pending_writes {
            // A later leader may still get the value chosen.
            fx.respond(id, Response::Unknown(Reason("outcome_unknown")));
        }
        for (id, _) in self.pending_reads {
            fx.respond(id, Response::Rejected(Reason("not_the_leader")));
        }
    }
}

impl Paxos {
    /// Becomes the leader of `ballot` (P-9): re-proposes the values reported in promises for the log slots from
    /// `first_slot` on, fills gaps with no-ops and starts sending heartbeats.
    pub(super) fn become_leader(
        &mut self,
        ballot: Ballot,
        first_slot: Slot,
        reports: BTreeMap<Slot, Acceptance>,
        fx: &mut Fx<'_>,
    ) {
        fx.because(rule(9));
        fx.cancel_timer(PaxosTimer::Round);
        fx.cancel_timer(PaxosTimer::LeaderTimeout);
        self.failed_attempts = 0;
        let last_slot = reports.keys().next_back().copied().unwrap_or(0).max(self.chosen_up_to());
        self.phase = Phase::Leading(Leader {
            ballot,
            next_slot: last_slot + 1,
            last_inherited_slot: last_slot,
            proposals: VecDeque::new(),
            recently_active: [NodeSet::default(); 2],
            rejections: NodeSet::default(),
            pending_writes: VecDeque::new(),
            pending_reads: Vec::new(),
            heartbeat_seq: 0,
            pending_heartbeats: VecDeque::new(),
            confirmed_seq: 0,
            lease_start: None,
            lease_end: 0,
        });
        for slot in first_slot.max(self.chosen_up_to() + 1)..=last_slot {
            match reports.get(&slot) {
                Some(acceptance) => {
                    fx.note(Note::Adopted { slot, value: acceptance.value.number(), round: acceptance.ballot.number });
                    self.propose(slot, acceptance.value, fx);
                }
                None if fx.settings.switches.contains(Switch::LeaveGaps) => {}
                None => {
                    fx.note(Note::GapFilled { slot });
                    self.propose(slot, Value::NoOp, fx);
                }
            }
        }
        self.send_heartbeat(fx);
    }

    pub(super) fn propose_for_client(&mut self, id: RequestId, value: Value, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return };
        fx.because(rule(10));
        leader.pending_writes.push_back((leader.next_slot, id));
        self.propose_next(value, fx);
    }

    pub(super) fn propose_next(&mut self, value: Value, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return };
        let slot = leader.next_slot;
        leader.next_slot += 1;
        self.propose(slot, value, fx);
    }

    /// Proposes `value` for one log slot by sending Accept (phase 2a). The leader's own acceptance counts once it is
    /// durable.
    fn propose(&mut self, slot: Slot, value: Value, fx: &mut Fx<'_>) {
        let chosen = self.chosen_up_to();
        let Phase::Leading(leader) = &mut self.phase else { return };
        let (ballot, heartbeat_seq) = (leader.ballot, leader.heartbeat_seq);
        leader.proposals.push_back(Proposal { slot, value, accepts: NodeSet::default(), heartbeat_seq });
        fx.broadcast(&PaxosMessage::Accept { ballot, slot, value, chosen });
        self.accept(ballot, slot, value, fx);
    }

    /// Counts an Accepted message for the leader's own ballot, and marks the slot's value as chosen once a quorum has
    /// accepted it (P-5).
    pub(super) fn count_accepted_as_leader(&mut self, from: ProcessId, ballot: Ballot, slot: Slot, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return fx.ignore(Reason("not_the_leader")) };
        if ballot != leader.ballot {
            return fx.ignore(Reason("accepts_another_ballot"));
        }
        let Ok(index) = leader.proposals.binary_search_by_key(&slot, |proposal| proposal.slot) else {
            return fx.ignore(Reason("already_chosen"));
        };
        leader.proposals[index].accepts.insert(from);
        let old_voters = self.voters;
        let mut next = Some(index);
        while let Some(index) = next.take() {
            let Phase::Leading(leader) = &self.phase else { return };
            if !self.is_quorum(leader.proposals[index].accepts, fx) {
                break;
            }
            let Phase::Leading(leader) = &mut self.phase else { return };
            let Some(Proposal { slot, value, .. }) = leader.proposals.remove(index) else { return };
            fx.note(Note::Chosen { slot, round: ballot.number, value: value.number() });
            self.learn(slot, value, fx);
            self.respond_to_clients(fx);
            if self.voters != old_voters {
                // With the new voters, other pending proposals may already have a quorum.
                next = self.first_proposal_with_quorum(fx);
            }
        }
        if self.voters != old_voters {
            self.on_voters_chosen(fx);
        }
    }

    fn first_proposal_with_quorum(&self, fx: &Fx<'_>) -> Option<usize> {
        let Phase::Leading(leader) = &self.phase else { return None };
        leader.proposals.iter().position(|proposal| self.is_quorum(proposal.accepts, fx))
    }

    /// Acknowledges each write once all slots up to its own are chosen, then serves waiting reads.
    fn respond_to_clients(&mut self, fx: &mut Fx<'_>) {
        let chosen = self.chosen_up_to();
        let Phase::Leading(leader) = &mut self.phase else { return };
        while let Some(&(slot, id)) = leader.pending_writes.front().filter(|(slot, _)| *slot <= chosen) {
            leader.pending_writes.pop_front();
            fx.respond(id, Response::Written { index: slot });
        }
        self.serve_reads(fx);
    }

    /// P-10: broadcasts the leader's ballot and how far the log is chosen, and resends overdue proposals.
    pub(super) fn send_heartbeat(&mut self, fx: &mut Fx<'_>) {
        let chosen = self.chosen_up_to();
        let Phase::Leading(leader) = &mut self.phase else { return };
        fx.because(rule(10));
        leader.heartbeat_seq += 1;
        if leader.pending_heartbeats.len() == MAX_PENDING_HEARTBEATS {
            leader.pending_heartbeats.pop_front();
        }
        let (ballot, seq) = (leader.ballot, leader.heartbeat_seq);
        leader.pending_heartbeats.push_back(PendingHeartbeat { seq, sent_at: fx.now, acks: NodeSet::default() });
        leader.recently_active = [leader.recently_active[1], NodeSet::default()];
        self.last_heartbeat = self.last_heartbeat.max((ballot, seq));
        fx.broadcast(&PaxosMessage::Heartbeat { ballot, seq, chosen });
        let overdue = leader.proposals.iter().take_while(|proposal| proposal.heartbeat_seq + 2 <= seq);
        for proposal in overdue.take(MAX_RETRIES_PER_HEARTBEAT) {
            let retry = PaxosMessage::Accept { ballot, slot: proposal.slot, value: proposal.value, chosen };
            for peer in fx.peers().filter(|&peer| !proposal.accepts.contains(peer)) {
                fx.send(peer, retry.clone());
            }
        }
        fx.set_timer(PaxosTimer::Heartbeat, fx.settings.heartbeat);
        self.grant_lease(self.me, fx);
        self.on_heartbeat_reply(self.me, ballot, seq, chosen, fx);
    }

    /// Counts a heartbeat reply, and sends a lagging node the chosen values that it lacks.
    pub(super) fn on_heartbeat_reply(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        seq: u64,
        chosen: Slot,
        fx: &mut Fx<'_>,
    ) {
        let own_chosen = self.chosen_up_to();
        let Phase::Leading(leader) = &mut self.phase else { return fx.ignore(Reason("not_the_leader")) };
        if ballot != leader.ballot {
            return fx.ignore(Reason("answers_another_ballot"));
        }
        leader.recently_active[1].insert(from);
        self.count_heartbeat_ack(from, seq, fx);
        if chosen < own_chosen {
            let first = chosen as usize;
            let values = self.chosen[first..self.chosen.len().min(first + MAX_CATCH_UP_VALUES)].to_vec();
            fx.send(from, PaxosMessage::Chosen { ballot, first_slot: chosen + 1, values });
        }
    }

    pub(super) fn resign(&mut self, fx: &mut Fx<'_>) {
        if !matches!(self.phase, Phase::Leading(_)) {
            return fx.ignore(Reason("not_the_leader"));
        }
        self.step_down(fx);
        self.discover_leader(fx.settings.deferral_timeout, fx);
    }

    /// Handles a write that the store rejected: steps down if the store's fencing token is a higher ballot (P-14,
    /// P-11).
    pub(super) fn on_fenced(&mut self, token: Ballot, fx: &mut Fx<'_>) {
        self.observe_ballot(token);
        if self.ballot().is_none_or(|own_ballot| own_ballot >= token) {
            return fx.ignore(Reason("not_the_leader"));
        }
        fx.because(rule(14));
        self.yield_to(token, fx);
    }
}

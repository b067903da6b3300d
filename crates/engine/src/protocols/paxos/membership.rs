//! Membership changes: the voter set is a value in the log (P-17). Other nodes receive the log but don't count toward
//! quorums. During a change, both sets need a majority, as with riak_ensemble's views (`riak_ensemble_peer.erl`,
//! `riak_ensemble_msg.erl`).

use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use super::rule_switches::Switch;
use super::settings::{Mode, PaxosSettings};
use super::value::Value;
use crate::sim::{Members, MembershipChange, NodeSet, Note, Reason, Topology};

/// The nodes that vote until a membership change in the log replaces them.
pub(super) fn initial_voters(settings: &PaxosSettings, topology: Topology) -> NodeSet {
    NodeSet::up_to(if settings.members == 0 { topology.nodes } else { settings.members.min(topology.nodes) })
}

/// The voting nodes named by the last membership change in `values`, if there is one.
pub(super) fn latest_voters(values: &[Value]) -> Option<NodeSet> {
    values.iter().rev().find_map(|value| value.voters())
}

impl Paxos {
    /// The voter sets of the membership changes that this node has accepted beyond the part of the log known to be
    /// chosen.
    pub(super) fn pending_voter_sets(&self) -> impl Iterator<Item = NodeSet> {
        self.accepted_voters.range(self.chosen_up_to() + 1..).map(|(_, &voters)| voters)
    }

    /// Whether `nodes` include a majority of the current voters and of every pending voter set.
    pub(super) fn is_quorum(&self, nodes: NodeSet, fx: &Fx<'_>) -> bool {
        let mut pending = self.pending_voter_sets().peekable();
        let ignore_old_voters = fx.settings.switches.contains(Switch::SkipJointQuorum) && pending.peek().is_some();
        (ignore_old_voters || nodes.is_majority_of(self.voters)) && pending.all(|voters| nodes.is_majority_of(voters))
    }

    pub(super) fn is_voter(&self) -> bool {
        self.voters.contains(self.me) || self.pending_voter_sets().any(|voters| voters.contains(self.me))
    }

    pub(super) fn membership(&self) -> Members {
        let all_nodes = NodeSet::up_to(self.votes.len() as u8);
        let voters = self.pending_voter_sets().last().unwrap_or(self.voters);
        let before = if voters == self.voters { NodeSet::default() } else { self.voters };
        Members { voters, outgoing_voters: before, learners: all_nodes - (voters | before) }
    }

    pub(super) fn change_voters(&mut self, step: MembershipChange, nodes: NodeSet, fx: &mut Fx<'_>) {
        fx.because(rule(17));
        let next = match step {
            MembershipChange::Add | MembershipChange::Promote => self.voters | nodes,
            MembershipChange::AddLearner | MembershipChange::Remove => self.voters - nodes,
            MembershipChange::Replace => nodes,
            MembershipChange::ForceReplace => return fx.ignore(Reason("majority_decides")),
        };
        let reason = match &self.phase {
            _ if fx.settings.mode == Mode::SingleDecree => "one_decision_same_voters",
            Phase::Leading(_) if self.pending_voter_sets().next().is_some() => "change_not_chosen",
            Phase::Leading(_) if next == self.voters => "same_voters",
            Phase::Leading(_) if next.is_empty() => "nobody_left",
            Phase::Leading(_) => {
                fx.note(Note::VotersProposed { voters: next.len() as u64, quorum: next.len() as u64 / 2 + 1 });
                return self.propose_next(Value::Voters(next), fx);
            }
            _ => "not_the_leader",
        };
        fx.ignore(Reason(reason));
    }

    /// Handles a chosen membership change: drops the lease that the old voters granted, and steps down if the leader is
    /// no longer a voter.
    pub(super) fn on_voters_chosen(&mut self, fx: &mut Fx<'_>) {
        let Phase::Leading(leader) = &mut self.phase else { return };
        fx.because(rule(17));
        leader.pending_heartbeats.clear();
        (leader.lease_start, leader.lease_end) = (None, 0);
        fx.cancel_timer(PaxosTimer::Lease);
        if !self.voters.contains(self.me) {
            fx.ignore(Reason("has_no_vote"));
            self.step_down(fx);
            self.discover_leader(fx.settings.deferral_timeout, fx);
        }
    }
}

//! Optional quorum requirement, modeled on Elasticsearch's `minimum_master_nodes` (B-10).

use super::message::Attempt;
use super::process::{Bully, BullyTimer, Fx, State, rule};
use crate::sim::{NodeSet, ProcessId, Reason};

impl Bully {
    /// Whether the nodes that have replied, plus this one, reach the configured quorum. Always true if none is
    /// required.
    pub(super) fn has_quorum(&self, fx: &Fx<'_>) -> bool {
        !fx.settings.requires_quorum() || self.responders.len() as u64 + 1 >= fx.settings.quorum
    }

    /// Counts the sender of a `Here` reply toward this node's quorum, unless it answers a finished election.
    pub(super) fn on_here(&mut self, from: ProcessId, attempt: Option<Attempt>, fx: &mut Fx<'_>) {
        let is_current = match self.state {
            State::Electing => attempt == Some(self.attempt),
            State::Coordinator => true,
            _ => false,
        };
        fx.because(rule(10));
        if !is_current {
            return fx.ignore(Reason("election_is_over"));
        }
        self.responders.insert(from);
        // The highest node can't receive an OK, so it doesn't wait for the answer timeout.
        if self.state == State::Electing && self.me.number() == self.node_count && self.has_quorum(fx) {
            self.announce(fx);
        }
    }

    /// Sets the timer for the coordinator's next quorum check, if a quorum is required.
    pub(super) fn schedule_quorum_check(&mut self, fx: &mut Fx<'_>) {
        match fx.settings.requires_quorum() {
            true => fx.set_timer(BullyTimer::QuorumCheck, fx.settings.silence_timeout),
            false => fx.cancel_timer(BullyTimer::QuorumCheck),
        }
    }

    /// Steps down and starts an election if too few nodes have replied since the last check (B-10).
    pub(super) fn check_quorum(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(10));
        if !self.has_quorum(fx) {
            fx.note("too_few", [self.responders.len() as u64 + 1, fx.settings.quorum, 0]);
            return self.start_election(fx);
        }
        self.responders = NodeSet::default();
        self.schedule_quorum_check(fx);
    }
}

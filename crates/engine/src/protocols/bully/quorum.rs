//! Optional quorum requirement, modeled on Elasticsearch's `minimum_master_nodes` (B-10).

use super::message::Attempt;
use super::process::{Bully, BullyTimer, Fx, State, rule};
use crate::sim::{Micros, Note, ProcessId, Reason};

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
        self.last_reply_at[usize::from(from.number()) - 1] = fx.now;
        // The highest node can't receive an OK, so it doesn't wait for the answer timeout.
        if self.state == State::Electing && self.higher.is_empty() && self.has_quorum(fx) {
            self.announce(fx);
        }
    }

    /// Gives every node a full `silence_timeout` to reply before the coordinator checks its quorum, if one is required.
    pub(super) fn schedule_quorum_check(&mut self, fx: &mut Fx<'_>) {
        self.last_reply_at.fill(fx.now);
        match fx.settings.requires_quorum() {
            true => fx.set_timer(BullyTimer::QuorumCheck, fx.settings.silence_timeout),
            false => fx.cancel_timer(BullyTimer::QuorumCheck),
        }
    }

    /// Steps down and starts an election if too few nodes have replied recently (B-10).
    pub(super) fn check_quorum(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(10));
        self.responders = self.responders.nodes().filter(|&node| self.time_left(node, fx) > 0).collect();
        if !self.has_quorum(fx) {
            fx.note(Note::TooFewPresent { present: self.responders.len() as u64 + 1, quorum: fx.settings.quorum });
            return self.start_election(fx);
        }
        match self.responders.nodes().map(|node| self.time_left(node, fx)).min() {
            Some(next_timeout) => fx.set_timer(BullyTimer::QuorumCheck, next_timeout),
            None => self.schedule_quorum_check(fx),
        }
    }

    /// How much longer `node` counts toward the quorum if it doesn't reply again.
    fn time_left(&self, node: ProcessId, fx: &Fx<'_>) -> Micros {
        (self.last_reply_at[usize::from(node.number()) - 1] + fx.settings.silence_timeout).saturating_sub(fx.now)
    }
}

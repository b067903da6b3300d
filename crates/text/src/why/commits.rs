//! Explains why an entry is not committed: which nodes have it, why the others don't, and what else a commit requires.

use super::causes::is_lost;
use super::explainer::Explainer;
use super::state_rules::RuleTopic;
use crate::formatting::{format_duration, format_nodes, format_number};
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{LogKind, ProcessId, Status};

impl<'a> Explainer<'a> {
    /// Explains whether the entry at `index` (1-based) in the process's log is committed and, if not, which nodes lack
    /// it.
    pub(super) fn explain_commit_status(&mut self, process: ProcessId, index: u64) {
        let Some((term, is_committed)) = self.entry(process, index) else {
            return self.add_note(t!("why-entry-gone", node = process, index = format_number(index)));
        };
        if is_committed {
            let text = t!("why-entry-committed", node = process, index = format_number(index));
            return self.add_note_citing(RuleTopic::Committing, text);
        }
        let has_entry = |node: &ProcessId| self.shares_entry(process, *node, index);
        let members = self.sim.members();
        let voters = self.nodes().filter(|&node| members.may_vote(node));
        let (holders, others): (Vec<ProcessId>, Vec<ProcessId>) = voters.partition(has_entry);
        let (count, total, quorum) = (holders.len(), members.voters.len(), members.quorum());
        let (nodes, term_name) = (format_nodes(&holders), self.words.term(term));
        let text =
            t!("why-entry-replicas", index = format_number(index), term = term_name, nodes, count, total, quorum);
        self.add_note_citing(RuleTopic::Committing, text);
        if let Some(informed_node) = self.node_aware_of_commit(process, index) {
            self.add_note(t!("why-commit-not-propagated", other = informed_node, node = process));
        } else if members.is_majority(holders.iter().copied().collect()) {
            self.explain_pending_commit(process, term);
        }
        for other in others {
            self.explain_missing_entry(other, process);
        }
    }

    /// A node that knows that the process's entry at `index` is committed.
    pub(super) fn node_aware_of_commit(&self, process: ProcessId, index: u64) -> Option<ProcessId> {
        let is_committed = |node| self.entry(node, index).is_some_and(|(_, is_committed)| is_committed);
        self.nodes().find(|&node| is_committed(node) && self.shares_entry(process, node, index))
    }

    /// Whether `other` has the process's entry at `index`. In Paxos, a value keeps its slot under a new ballot.
    fn shares_entry(&self, process: ProcessId, other: ProcessId, index: u64) -> bool {
        let slots = |node| self.sim.node(node).log().filter(|log| log.kind() == LogKind::Slots);
        let value = |node| slots(node)?.get(usize::try_from(index.checked_sub(1)?).ok()?)?.value;
        let term = |node| self.entry(node, index).map(|(term, _)| term);
        term(process).is_some() && term(other) == term(process)
            || value(process).is_some_and(|it| value(other) == Some(it))
    }

    /// The term of the process's entry at `index`, and whether the process knows that it is committed.
    fn entry(&self, process: ProcessId, index: u64) -> Option<(Term, bool)> {
        let inspection = self.sim.inspect(process);
        let offset = usize::try_from(index.checked_sub(inspection.log_start)?).ok()?;
        inspection.log.get(offset).filter(|cell| cell.prefix == ' ').map(|cell| (cell.term, cell.settled))
    }

    /// Explains why an entry that a majority has stored is not yet known to be committed.
    fn explain_pending_commit(&mut self, process: ProcessId, term: Term) {
        if !self.is_leader(process) {
            return self.add_note(t!("why-follower-learns-commit", node = process));
        }
        if let Some(leader_term) = self.role_state(process).term.filter(|&leader_term| leader_term > term) {
            let (term_word, leader_term) = (self.words.term_word(), self.words.term(leader_term));
            return self.add_note(t!("why-entry-from-earlier-term", term_word, node = process, leader_term));
        }
        self.add_note(t!("why-too-few-acks", node = process));
    }

    /// Explains why node `other` lacks a log entry that node `from` has: `other` is down, or else the last message that
    /// `from` sent it shows why.
    fn explain_missing_entry(&mut self, other: ProcessId, from: ProcessId) {
        if self.status(other) == Status::Down {
            return self.add_note(t!("why-node-down", node = other));
        }
        let in_flight = self.sim.messages_in_flight().find(|flight| {
            let message = &flight.message;
            message.from == from && message.to == other && self.has_purpose(message, Purpose::Replication)
        });
        if let Some(flight) = in_flight {
            let remaining = format_duration(flight.arrives_at.saturating_sub(self.sim.now()));
            return self.add_event_with_remark(flight.sent_event, t!("why-arrives-in", duration = remaining));
        }
        let lost = self.find_last(|event| is_lost(event, from, other));
        let is_cut = self.sim.network().is_severed(from, other);
        match lost.filter(|_| is_cut) {
            Some(lost) => {
                self.add_event(lost.id);
                self.add_if_found(self.last_partition(from, other, lost.id));
            }
            None if is_cut => self.add_note(t!("why-link-cut", from, to = other)),
            None if self.status(other) == Status::Paused => self.add_note(t!("why-node-paused", node = other)),
            None => self.add_note(t!("why-entry-not-replicated", node = other)),
        }
    }
}

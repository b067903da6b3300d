//! Advancing the commit index (R-12 to R-14, Raft 5.3 and 5.4.2).

use super::applied_membership::persists_commit;
use super::message::LastCommitted;
use super::role::Role;
use super::rule_switches::Switch;
use super::rules;
use super::server::{Fx, Raft};
use crate::sim::{Note, Response, Rule};

impl Raft {
    /// commits the highest entry that a quorum has persisted, provided that it is from the current term.
    pub(super) fn advance_commit(&mut self, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        let extra_count = self.removed_leader_count(fx);
        let is_replicated =
            |index: u64| self.is_quorum(leader.nodes_where(|progress| progress.match_index >= index), extra_count);
        let match_indexes = leader.progress.iter().map(|progress| progress.match_index);
        let Some(index) = match_indexes.filter(|&index| index > self.commit_index && is_replicated(index)).max() else {
            return;
        };
        let is_current_term = self.log.term_at(index) == Some(self.current_term);
        if !is_current_term && !fx.settings.switches.contains(Switch::CommitOldTerms) {
            return;
        }
        let had_committed_in_term = self.has_committed_in_term();
        let (old_commit, old_members) = (self.commit_index, self.members());
        fx.because(rules::LEADER_COMMIT);
        self.commit_to(index, rules::LEADER_COMMIT, fx);
        self.respond_to_writes(fx);
        let has_new_members = fx.settings.apply_changes_on_commit && self.members() != old_members;
        if has_new_members {
            self.on_members_applied(old_members, fx);
        }
        if fx.settings.broadcast_commit || has_new_members {
            self.broadcast_append(fx);
        }
        if !had_committed_in_term {
            self.start_deferred_reads(fx);
        }
        self.maybe_compact(rules::LEADER_COMMIT, fx);
        self.finish_membership_change(old_commit, fx);
        if has_new_members {
            // The new quorum may already have acknowledged later entries and pending reads.
            self.advance_commit(fx);
            self.serve_reads(fx);
        }
    }

    /// The commit information to put in a vote request or rejection (R-12b).
    pub(super) fn last_committed(&self, fx: &Fx<'_>) -> LastCommitted {
        let index = if fx.settings.piggyback_commit { self.commit_index } else { 0 };
        (index, self.log.term_at(index).unwrap_or(0))
    }

    /// R-12b: commits an entry that another server reports as committed, if this log has the same entry. A candidate
    /// gives up its election if that changes the voters (raft-rs, src/raft.rs, maybe_commit_by_vote).
    pub(super) fn learn_commit(&mut self, (index, term): LastCommitted, fx: &mut Fx<'_>) {
        let old_commit = self.commit_index;
        let is_news = index > old_commit && self.log.term_at(index) == Some(term);
        if !fx.settings.piggyback_commit || !is_news || self.is_leader() {
            return;
        }
        fx.because(rules::PIGGYBACKED_COMMIT);
        self.commit_to(index, rules::PIGGYBACKED_COMMIT, fx);
        if !matches!(self.role, Role::Follower { .. }) && self.has_committed_config_since(old_commit) {
            self.become_follower(None, fx);
        }
    }

    /// raises a follower's commit index. The follower's log must be known to match the leader's up to `index`.
    pub(super) fn update_follower_commit(&mut self, index: u64, fx: &mut Fx<'_>) {
        // the commit index never decreases.
        if index > self.commit_index {
            self.commit_to(index, rules::FOLLOWER_COMMIT, fx);
        }
    }

    /// Sets the commit index and serves the client requests that waited for it. `resume_rule` is the protocol rule that
    /// the event log cites for the caller's subsequent actions.
    fn commit_to(&mut self, index: u64, resume_rule: Rule, fx: &mut Fx<'_>) {
        let old_commit = std::mem::replace(&mut self.commit_index, index);
        fx.note(Note::Committed { index, term: self.log.term_at(index).unwrap_or(0) });
        self.refresh_membership(fx);
        if persists_commit(fx.settings) && self.has_committed_config_since(old_commit) {
            // Otherwise, the commit index reaches the disk only with the next change to the log.
            self.persist_log(self.log.last_index(), Vec::new(), index, fx);
        }
        self.respond_to_forwarded_writes(old_commit, fx);
        self.serve_follower_reads(resume_rule, fx);
    }

    /// Acknowledges committed client writes. An etcd server first waits for its own disk write (R-6c).
    pub(super) fn respond_to_writes(&mut self, fx: &mut Fx<'_>) {
        let limit = if fx.settings.etcd_server { self.durable_index } else { u64::MAX };
        let commit = self.commit_index.min(limit);
        let Role::Leader(leader) = &mut self.role else { return };
        while let Some(write) = leader.pending_writes.front().copied().filter(|write| write.index <= commit) {
            leader.pending_writes.pop_front();
            fx.respond(write.id, Response::Written { index: write.index });
        }
    }
}

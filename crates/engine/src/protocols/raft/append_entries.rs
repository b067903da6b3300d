//! How a follower handles AppendEntries, including heartbeats (R-10 to R-12, Raft 5.3).

use super::log::Entry;
use super::message::{AppendEntries, AppendEntriesReply, Message};
use super::role::Role;
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft, UnsavedWrite};
use super::vote::restart_stickiness;
use crate::sim::{Note, ProcessId};

/// Sends an AppendEntries reply that confirms the log up to `index`, once every write so far is durable. `round` echoes
/// the request's heartbeat round number, which the leader uses to confirm reads.
pub(super) fn acknowledge(to: ProcessId, term: u64, index: u64, round: u64, fx: &mut Fx<'_>) {
    let reply = AppendEntriesReply { term, success: true, index, hint_term: 0, round };
    fx.send_after(fx.last_write(), to, Message::AppendEntriesReply(reply));
}

impl Raft {
    pub(super) fn on_append_entries(&mut self, from: ProcessId, request: AppendEntries, fx: &mut Fx<'_>) {
        if request.term < self.current_term && !fx.settings.switches.contains(Switch::AcceptStaleAppend) {
            return self.reject_stale_leader(from, fx);
        }
        if request.term > self.current_term {
            self.advance_term(request.term, fx);
        }
        if self.is_leader() {
            return fx.ignore(reason::ALREADY_LEADER);
        }
        self.follow_leader(from, fx);
        self.handle_entries(from, request, fx);
    }

    /// rejects a request from a leader of an earlier term. With PreVote or CheckQuorum, the reply makes that
    /// leader step down, so that this server can rejoin; etcd replies only in that case. The reply carries read
    /// confirmation round 0, so a sender that has since been reelected cannot count it toward a read.
    fn reject_stale_leader(&self, from: ProcessId, fx: &mut Fx<'_>) {
        let must_reply = fx.settings.pre_vote || fx.settings.check_quorum;
        fx.because(if must_reply { rules::REPLY_TO_STALE_LEADER } else { rules::LOWER_TERM });
        fx.ignore(reason::STALE_TERM);
        if fx.settings.etcd_rules && !must_reply || fx.settings.switches.contains(Switch::IgnoreStaleLeader) {
            return;
        }
        let term = self.current_term;
        let reply = AppendEntriesReply { term, success: false, index: self.log.last_index(), hint_term: 0, round: 0 };
        self.send(from, Message::AppendEntriesReply(reply), fx);
    }

    /// Follows the leader of the current term: a candidate steps down, and a follower resets its election timer.
    fn follow_leader(&mut self, leader: ProcessId, fx: &mut Fx<'_>) {
        self.take_forced_members();
        self.fail_reads_on_leader_change(leader, fx);
        match &mut self.role {
            Role::Follower { leader: known_leader } => {
                *known_leader = Some(leader);
                self.extend_election_timer(fx);
            }
            _ => {
                fx.because(rules::ELECTION_RESULT);
                self.role = Role::Follower { leader: Some(leader) };
                self.restart_election_timer(fx);
            }
        }
        restart_stickiness(fx);
    }

    /// Runs the consistency check, appends the entries, advances the commit index and replies.
    fn handle_entries(&mut self, from: ProcessId, request: AppendEntries, fx: &mut Fx<'_>) {
        let AppendEntries { prev_index, prev_term, leader_commit, round, .. } = request;
        let term = self.current_term;
        if self.is_installing_snapshot() {
            return self.reply_while_installing(from, round, fx);
        }
        if request.is_snapshot {
            return self.on_install_snapshot(from, request, fx);
        }
        if self.log.term_at(prev_index) != Some(prev_term) {
            fx.because(rules::CONSISTENCY_CHECK);
            fx.ignore(reason::LOG_MISMATCH);
            let index = self.log.find_conflict_by_term(prev_index, prev_term);
            let hint_term = self.log.term_at(index).unwrap_or(0);
            let reply = AppendEntriesReply { term, success: false, index, hint_term, round };
            return self.send(from, Message::AppendEntriesReply(reply), fx);
        }
        let match_index = prev_index + request.entries.len() as u64;
        let should_append = !request.entries.is_empty() || fx.settings.switches.contains(Switch::AlwaysTruncate);
        if should_append {
            fx.because(rules::APPEND_ENTRIES);
            self.append_to_log(prev_index, &request.entries, leader_commit.min(match_index), fx);
        }
        let commits_unmatched = fx.settings.switches.contains(Switch::CommitUnmatchedEntries);
        let commit_limit = if commits_unmatched { self.log.last_index() } else { match_index };
        fx.because(rules::FOLLOWER_COMMIT);
        self.update_follower_commit(leader_commit.min(commit_limit), fx);
        self.maybe_compact(rules::FOLLOWER_COMMIT, fx);
        if should_append {
            // Attribute the reply to the append rule, not to the commit rule.
            fx.because(rules::APPEND_ENTRIES);
        }
        acknowledge(from, term, match_index, round, fx);
    }

    /// Appends those of the leader's `entries`, which follow log index `prev_index`, that this log lacks. Only a
    /// conflicting entry truncates the log, never a shorter message. `commit_index` is persisted with the entries.
    pub(super) fn append_to_log(&mut self, prev_index: u64, entries: &[Entry], commit_index: u64, fx: &mut Fx<'_>) {
        let is_present = |&(entry, index): &(&Entry, u64)| self.log.term_at(index) == Some(entry.term);
        let present = entries.iter().zip(prev_index + 1..).take_while(is_present).count();
        let keep_up_to = prev_index + present as u64;
        let missing = &entries[present..];
        let truncates = self.log.last_index() > keep_up_to
            && (!missing.is_empty() || fx.settings.switches.contains(Switch::AlwaysTruncate));
        if missing.is_empty() && !truncates {
            return;
        }
        if truncates {
            fx.note(Note::EntriesTruncated { first: keep_up_to + 1, last: self.log.last_index() });
            self.truncate_log(keep_up_to);
        }
        for &entry in missing {
            self.log.push(entry);
        }
        self.persist_log(keep_up_to, missing.to_vec(), commit_index, fx);
        self.refresh_membership(fx);
    }

    /// Drops the entries after `keep_up_to`, and stops pending disk writes from marking them durable.
    fn truncate_log(&mut self, keep_up_to: u64) {
        self.log.truncate(keep_up_to);
        self.durable_index = self.durable_index.min(keep_up_to);
        for write in &mut self.unsaved_writes {
            if let UnsavedWrite::Log { up_to } = write {
                *up_to = (*up_to).min(keep_up_to);
            }
        }
    }
}

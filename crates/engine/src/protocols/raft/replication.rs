//! The leader's side of log replication: appending, sending AppendEntries and handling replies (R-15, Raft 5.3).

use super::applied_membership::persists_commit;
use super::disk::Record;
use super::log::{Command, Entry};
use super::message::{AppendEntries, AppendEntriesReply, Message};
use super::reconfig_check::ReconfigCheck;
use super::role::{Role, progress_index};
use super::rules::{self, reason};
use super::server::{Fx, Raft, UnsavedWrite};
use super::timer::Timer;
use crate::sim::ProcessId;

impl Raft {
    /// appends an entry to the leader's log and returns its index. A leader never removes entries.
    pub(super) fn append_as_leader(&mut self, command: Command, fx: &mut Fx<'_>) -> u64 {
        let entry = Entry { term: self.current_term, command };
        let keep_up_to = self.log.last_index();
        self.log.push(entry);
        self.persist_log(keep_up_to, vec![entry], 0, fx);
        keep_up_to + 1
    }

    /// Writes a change of the in-memory log to disk: `entries` replace everything after index `keep_up_to`. If R-26b
    /// needs it, the same write stores the higher of `commit_index` and the current commit index.
    pub(super) fn persist_log(&mut self, keep_up_to: u64, entries: Vec<Entry>, commit_index: u64, fx: &mut Fx<'_>) {
        self.unsaved_writes.push_back(UnsavedWrite::Log { up_to: self.log.last_index() });
        let commit_index = if persists_commit(fx.settings) { commit_index.max(self.commit_index) } else { 0 };
        let (snapshot_index, trailing_entries) = (self.log.snapshot_index, self.log.trailing_entries);
        fx.persist(Record::Log { keep_up_to, entries, snapshot_index, trailing_entries, commit_index });
    }

    pub(super) fn on_heartbeat_timer(&mut self, fx: &mut Fx<'_>) {
        let is_blocked = self.is_blocked_on_disk(fx);
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        if is_blocked {
            fx.because(rules::ETCD_LOOP);
            fx.set_timer(Timer::Heartbeat, fx.settings.heartbeat);
            return fx.ignore(reason::DISK_BUSY);
        }
        leader.blocking_write = fx.last_write_before();
        let max_missed = leader.heartbeats_per_timeout.saturating_add(1);
        for progress in &mut leader.progress {
            progress.missed_heartbeats = max_missed.min(progress.missed_heartbeats.saturating_add(1));
        }
        fx.because(rules::LEADER_APPENDS);
        fx.set_timer(Timer::Heartbeat, fx.settings.heartbeat);
        self.broadcast_heartbeat(fx);
    }

    /// Sends AppendEntries to every follower, except those whose replication is paused (R-31c).
    pub(super) fn broadcast_append(&mut self, fx: &mut Fx<'_>) {
        self.broadcast(false, fx);
    }

    /// Sends AppendEntries to every follower, without entries if its replication is paused (R-31c).
    pub(super) fn broadcast_heartbeat(&mut self, fx: &mut Fx<'_>) {
        self.broadcast(true, fx);
    }

    fn broadcast(&mut self, is_heartbeat: bool, fx: &mut Fx<'_>) {
        self.start_lease_round(fx);
        for peer in self.replication_targets(fx) {
            self.replicate_to(peer, is_heartbeat, fx);
        }
    }

    /// Sends the entries that a follower lacks, or a heartbeat, unless its replication is paused (R-31c).
    pub(super) fn send_append(&mut self, to: ProcessId, fx: &mut Fx<'_>) {
        self.replicate_to(to, false, fx);
    }

    /// Sends one AppendEntries or InstallSnapshot, and advances `next_index` without waiting for the reply.
    fn replicate_to(&mut self, to: ProcessId, is_heartbeat: bool, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let progress = &mut leader.progress[progress_index(to)];
        let prev_index = progress.next_index - 1;
        let needs_snapshot = prev_index < self.log.compacted_index();
        let is_unresponsive = progress.missed_heartbeats > leader.heartbeats_per_timeout;
        let is_paused =
            progress.snapshot_deadline.is_some() || needs_snapshot && is_unresponsive && fx.settings.pause_for_snapshot;
        if is_paused && !is_heartbeat {
            return;
        }
        if needs_snapshot && !is_paused {
            return self.send_snapshot(to, fx);
        }
        let limit = if is_paused { 0 } else { fx.settings.max_entries as usize };
        let entries = self.log.entries_after(prev_index, limit).to_vec();
        progress.next_index += entries.len() as u64;
        let request = AppendEntries {
            term: self.current_term,
            prev_index,
            prev_term: self.log.term_at(prev_index).unwrap_or(0),
            entries,
            leader_commit: self.commit_index,
            round: leader.round,
            is_snapshot: false,
        };
        self.send(to, Message::AppendEntries(request), fx);
    }

    pub(super) fn on_append_entries_reply(&mut self, from: ProcessId, reply: AppendEntriesReply, fx: &mut Fx<'_>) {
        if reply.term > self.current_term {
            return self.advance_term(reply.term, fx);
        }
        if reply.term < self.current_term {
            fx.because(rules::LOWER_TERM);
            return fx.ignore(reason::STALE_REPLY);
        }
        let last_index = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return fx.ignore(reason::NO_LONGER_LEADER) };
        leader.recently_active.insert(from);
        let progress = &mut leader.progress[progress_index(from)];
        progress.missed_heartbeats = 0;
        if fx.settings.reconfig_check != ReconfigCheck::None || fx.settings.leader_lease_timeout > 0 {
            progress.record_contact(fx);
        }
        progress.round = progress.round.max(reply.round);
        if reply.success {
            self.on_append_success(from, reply.index.min(last_index), fx);
        } else {
            self.on_append_rejected(from, reply, fx);
        }
        self.serve_reads(fx);
    }

    fn on_append_success(&mut self, from: ProcessId, index: u64, fx: &mut Fx<'_>) {
        let last_index = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return };
        let progress = &mut leader.progress[progress_index(from)];
        let has_advanced = index > progress.match_index;
        fx.because(rules::LEADER_COMMIT);
        progress.match_index = progress.match_index.max(index);
        if index + 1 >= progress.next_index {
            progress.next_index = index + 1;
            progress.snapshot_deadline = None;
        }
        if progress.round >= progress.recheck_round {
            progress.recheck_round = 0;
        }
        if has_advanced {
            // The libraries send TimeoutNow only when the target catches up, and before they apply any membership
            // change that this reply commits (raft-rs, src/raft.rs, handle_append_response).
            if fx.settings.etcd_rules && self.maybe_send_timeout_now(from, fx) {
                fx.because(rules::LEADER_COMMIT);
            }
            self.advance_commit(fx);
        }
        if matches!(&self.role, Role::Leader(leader) if leader.progress[progress_index(from)].next_index <= last_index)
        {
            self.send_append(from, fx);
        }
        if !fx.settings.etcd_rules {
            self.maybe_send_timeout_now(from, fx);
        }
        self.promote_if_caught_up(from, fx);
    }

    /// Moves `next_index` back to where the logs may match (R-10, thesis 3.5). A rejection of acknowledged entries is
    /// treated as a delayed message (etcd-io/raft, tracker/progress.go, MaybeDecrTo), unless the follower repeats it in
    /// a later round, which means that it lost its disk.
    fn on_append_rejected(&mut self, from: ProcessId, reply: AppendEntriesReply, fx: &mut Fx<'_>) {
        fx.because(rules::CONSISTENCY_CHECK);
        let possible_match = self.log.find_conflict_by_term(reply.index, reply.hint_term);
        let Role::Leader(leader) = &mut self.role else { return };
        let progress = &mut leader.progress[progress_index(from)];
        if progress.snapshot_deadline.is_some_and(|deadline| fx.now < deadline) {
            // The heartbeat may have overtaken the snapshot.
            fx.because(rules::PAUSE_FOR_SNAPSHOT);
            return fx.ignore(reason::SNAPSHOT_PENDING);
        }
        let contradicts_ack = possible_match < progress.match_index;
        // Start a recheck, unless the follower has since replied to a later round, which proves the rejection stale.
        if contradicts_ack && progress.recheck_round == 0 && reply.round >= progress.round {
            leader.round += 1;
            progress.recheck_round = leader.round;
        }
        if possible_match + 1 >= progress.next_index
            || contradicts_ack && reply.round < progress.recheck_round.max(progress.round)
        {
            return fx.ignore(reason::STALE_REPLY);
        }
        progress.next_index = possible_match + 1;
        progress.snapshot_deadline = None;
        self.send_append(from, fx);
    }
}

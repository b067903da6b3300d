//! Log compaction and InstallSnapshot (R-30, R-31, Raft 7). Compacted entries stay in the log for the invariant
//! checker, but are no longer replicated individually or shown.

use super::append_entries::acknowledge;
use super::message::{AppendEntries, AppendEntriesReply, Message};
use super::role::{Role, progress_index};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{Micros, Note, ProcessId, Rule, SECOND};

/// How long a snapshot may be in transit before the leader considers it lost (R-31c). This is etcd's timeout for a
/// stalled connection (server/etcdserver/api/rafthttp/peer.go, DefaultConnReadTimeout).
const TRANSFER_TIMEOUT: Micros = 5 * SECOND;

/// A snapshot that a follower is installing.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct PendingSnapshot {
    from: ProcessId,
    snapshot: AppendEntries,
}

impl Raft {
    /// takes a snapshot if `snapshot_every` entries were committed since the last one. Afterward, the trace
    /// attributes the caller's actions to `resume_rule`.
    #[inline]
    pub(super) fn maybe_compact(&mut self, resume_rule: Rule, fx: &mut Fx<'_>) {
        let threshold = fx.settings.snapshot_every;
        let limit =
            if fx.settings.switches.contains(Switch::CompactUncommitted) { u64::MAX } else { self.commit_index };
        let index = limit.min(self.durable_index);
        if threshold == 0 || index < self.log.snapshot_index().saturating_add(threshold) {
            return;
        }
        fx.because(rules::COMPACT_LOG);
        self.compact_log(index, fx.settings.trailing_entries, fx);
        fx.because(resume_rule);
    }

    fn compact_log(&mut self, index: u64, keep: u64, fx: &mut Fx<'_>) {
        self.log.compact(index, keep);
        self.persist_log(self.log.last_index(), Vec::new(), 0, fx);
        fx.note(Note::LogCompacted {
            index,
            term: self.log.term_at(index).unwrap_or(0),
            retained: self.log.trailing_entries,
        });
    }

    /// sends the snapshot, with its last index and term, to a follower that needs compacted entries.
    pub(super) fn send_snapshot(&mut self, to: ProcessId, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let index = self.log.snapshot_index();
        let progress = &mut leader.progress[progress_index(to)];
        progress.next_index = index + 1;
        progress.snapshot_deadline = fx.settings.pause_for_snapshot.then_some(fx.now + TRANSFER_TIMEOUT);
        let snapshot = AppendEntries {
            term: self.current_term,
            prev_index: index,
            prev_term: self.log.term_at(index).unwrap_or(0),
            entries: self.log.entries_after(0, usize::try_from(index).unwrap_or(usize::MAX)).to_vec(),
            leader_commit: index,
            round: leader.round,
            is_snapshot: true,
        };
        self.send(to, Message::AppendEntries(snapshot), fx);
    }

    /// Whether a snapshot from the current term is being installed. One from an earlier term is never completed.
    pub(super) fn is_installing_snapshot(&self) -> bool {
        self.pending_snapshot.as_ref().is_some_and(|pending| pending.snapshot.term == self.current_term)
    }

    /// R-31b: returns true, and logs why, if this server must finish installing a snapshot before it can campaign.
    pub(super) fn postpone_election_for_install(&self, fx: &mut Fx<'_>) -> bool {
        let must_wait = fx.settings.wait_for_install && self.is_installing_snapshot();
        if must_wait {
            fx.because(rules::WAIT_FOR_INSTALL);
            fx.ignore(reason::INSTALLING_SNAPSHOT);
        }
        must_wait
    }

    /// The last index of the snapshot that is being installed.
    pub(super) fn pending_snapshot_index(&self) -> Option<u64> {
        let pending = self.pending_snapshot.as_ref().filter(|_| self.is_installing_snapshot())?;
        Some(pending.snapshot.prev_index)
    }

    /// Answers the leader while a snapshot is being installed: the server accepts no entries but still reports its
    /// progress. `round` echoes the request's heartbeat round number.
    pub(super) fn reply_while_installing(&self, from: ProcessId, round: u64, fx: &mut Fx<'_>) {
        fx.because(rules::INSTALL_SNAPSHOT);
        fx.ignore(reason::INSTALLING_SNAPSHOT);
        self.report_progress(from, round, fx);
    }

    fn report_progress(&self, to: ProcessId, round: u64, fx: &mut Fx<'_>) {
        let index = self.commit_index.min(self.durable_index);
        let reply = AppendEntriesReply { term: self.current_term, success: true, index, hint_term: 0, round };
        self.send(to, Message::AppendEntriesReply(reply), fx);
    }

    pub(super) fn on_install_snapshot(&mut self, from: ProcessId, snapshot: AppendEntries, fx: &mut Fx<'_>) {
        fx.because(rules::INSTALL_SNAPSHOT);
        if snapshot.prev_index <= self.commit_index {
            fx.ignore(reason::NOTHING_TO_DO);
            return self.report_progress(from, snapshot.round, fx);
        }
        fx.note(Note::InstallingSnapshot { index: snapshot.prev_index, term: snapshot.prev_term });
        self.pending_snapshot = Some(PendingSnapshot { from, snapshot });
        match fx.settings.snapshot_time {
            0 => self.finish_snapshot_install(fx),
            duration => fx.set_timer(Timer::Snapshot, duration),
        }
    }

    /// Replaces the log up to the snapshot's last entry and acknowledges the snapshot.
    pub(super) fn finish_snapshot_install(&mut self, fx: &mut Fx<'_>) {
        let Some(PendingSnapshot { from, snapshot }) = self.pending_snapshot.take() else { return };
        fx.because(rules::INSTALL_SNAPSHOT);
        if fx.settings.wait_for_install && !self.is_leader() && self.can_campaign() && !fx.is_running(Timer::Election) {
            // The election timeout expired during the installation, so the server campaigns on its next tick.
            fx.set_timer(Timer::Election, fx.settings.align_to_tick(fx.settings.tick.max(1), fx.now));
        }
        if snapshot.term != self.current_term {
            return fx.ignore(reason::STALE_TERM);
        }
        self.append_to_log(0, &snapshot.entries, snapshot.prev_index, fx);
        self.update_follower_commit(snapshot.prev_index, fx);
        self.compact_log(snapshot.prev_index, 0, fx);
        acknowledge(from, self.current_term, snapshot.prev_index, snapshot.round, fx);
    }
}

//! The shared store and its fencing token check (docs/protocols/fencing.md). The store knows nothing about elections
//! and sees only writes and their tokens.

pub(crate) mod config;
mod conflicts;
pub(crate) mod schedule;

use crate::sim::cluster::term_and_role::FencingToken;
use crate::sim::{EventId, MILLISECOND, Micros, ProcessId};
use config::{FencingMode, Job, StoreConfig};
use conflicts::WorkItem;
use schedule::Schedule;
use std::collections::VecDeque;

/// A message between a leader and the store. A retry reuses its `request` number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum StoreMessage {
    /// Requests the store's current state.
    Read { request: u64, token: Option<FencingToken> },
    /// Registers a token without writing data, so that lower tokens are rejected from now on (F-4).
    RaiseFence { request: u64, token: Option<FencingToken> },
    /// Writes to the store. `number` is the row version that the writer read, the job number or the log offset. For a
    /// scheduler job, `finishes` is false when the job starts and true when it ends.
    Write { request: u64, token: Option<FencingToken>, number: u64, finishes: bool },
    /// The store's response to `Read`. `latest` is its current row version, job number or log offset. `granted` is the
    /// fencing token that the store issued to the reader, if any.
    State { request: u64, latest: u64, granted: Option<FencingToken> },
    /// The response to a successful `RaiseFence` or `Write`.
    Accepted { request: u64, latest: u64 },
    /// The store's response when it rejects a request's fencing token. `seen` is the highest it has seen.
    Fenced { request: u64, seen: FencingToken },
}

/// How the store handled a write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum WriteOutcome {
    Accepted,
    /// A retry of an accepted write, which is not applied again.
    Duplicate,
    /// The store rejected the write because its fencing token failed the check.
    Rejected,
    /// The store accepted the write even though it had already accepted a higher fencing token.
    Stale,
    /// The store accepted the write, which overwrote or duplicated another leader's work.
    Overwrote,
}

/// The store's record of one write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LedgerEntry {
    pub at: Micros,
    pub writer: ProcessId,
    pub token: Option<FencingToken>,
    /// The database row version, scheduler job number or log offset that the write refers to.
    pub number: u64,
    /// For scheduler jobs, false when the job starts and true when it finishes.
    pub finishes: bool,
    pub outcome: WriteOutcome,
    /// The earlier write that this one overwrote or duplicated.
    pub conflict: Option<Conflict>,
    /// A fencing token higher than this write's, if the store had already seen one, or if one was issued but had not
    /// reached the store (allowed by F-5).
    pub newer_token: Option<FencingToken>,
    /// The event in which the store handled the write.
    pub event: EventId,
}

/// An earlier write that another leader overwrote or duplicated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Conflict {
    pub writer: ProcessId,
    pub at: Micros,
    pub number: u64,
}

/// Counts of the store's writes and the anomalies they caused.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct WriteStats {
    pub accepted: u64,
    pub rejected: u64,
    /// Accepted writes that had a stale token or conflicted with another leader's work.
    pub corrupted: u64,
    /// Accepted writes whose fencing token was lower than one already accepted. A subset of `corrupted`.
    pub stale: u64,
    /// Database updates based on a version that another leader had already updated.
    pub lost_updates: u64,
    /// Scheduler jobs started by two leaders.
    pub duplicate_runs: u64,
    /// Scheduler jobs that were still unfinished when a later job started.
    pub unfinished_runs: u64,
    /// Log offsets at which two leaders wrote different records.
    pub diverged: u64,
}

impl WriteStats {
    /// Accepted writes that repeated another leader's work: seats sold twice, jobs run twice and diverged offsets.
    pub fn conflicts(&self) -> u64 {
        self.lost_updates + self.duplicate_runs + self.diverged
    }
}

/// How many recent writes, requests and `WorkItem`s the store retains in each list. Older ones are evicted.
const MAX_RETAINED: usize = 256;

/// The longer of two alternating delays between checking a write's token and applying it in `check_then_apply` mode.
const SLOW_APPLY_DELAY: Micros = 400 * MILLISECOND;
const FAST_APPLY_DELAY: Micros = 5 * MILLISECOND;

/// The shared resource that leaders write to, with a record (the ledger) of recent writes and their outcomes.
#[derive(Clone, Debug, Default)]
pub struct Store {
    pub config: StoreConfig,
    pub job: Job,
    /// Whether the store issues tokens because fencing is on and the writers have none of their own.
    pub(in crate::sim) supplies_tokens: bool,
    /// The highest fencing token that the store remembers seeing.
    pub highest_token: Option<FencingToken>,
    pub ledger: VecDeque<LedgerEntry>,
    /// Total number of writes recorded in `ledger`, including those since evicted.
    pub entry_count: u64,
    pub stats: WriteStats,
    pub(in crate::sim) schedule: Schedule,
    /// The latest accepted write that had a stale token or clashed with another leader's work, preferring one with a
    /// known `conflict`.
    pub last_corruption: Option<LedgerEntry>,
    /// Each distinct fencing token that the store has seen, with the time it was first seen. Grows by one entry per
    /// term.
    pub tokens: Vec<(Micros, FencingToken)>,
    /// The latest database row version, scheduler job number or log offset, depending on the workload.
    latest: u64,
    /// The highest token ever accepted, even if the store has forgotten it. Used only to detect stale writes.
    highest_accepted: Option<FencingToken>,
    recent_requests: VecDeque<(ProcessId, u64)>,
    recent_work: VecDeque<WorkItem>,
    /// Numbers of the scheduler jobs that were unfinished when a later job started. They may still finish.
    unfinished_jobs: Vec<u64>,
    /// Writes that passed the token check but are not applied yet, as (due time, request, entry).
    pending_writes: Vec<(Micros, u64, LedgerEntry)>,
    deferred_count: u64,
    /// Each writer's latest granted token and its request number, so that a retry gets the same token.
    grants: Vec<(ProcessId, u64, FencingToken)>,
    grant_count: u64,
    /// The first stale write accepted with fencing on, as (writer, its token, highest accepted token).
    pub token_regression: Option<(ProcessId, FencingToken, FencingToken)>,
}

impl Store {
    pub fn new(config: StoreConfig, job: Job) -> Store {
        Store { config, job, ..Store::default() }
    }

    /// Whether a writer that reads without a token gets one.
    pub(in crate::sim) fn issues_tokens(&self) -> bool {
        self.config.grants_tokens || self.supplies_tokens
    }

    /// Issues a token that is higher than any seen so far, to a leader that is already at work.
    pub(in crate::sim) fn issue_next_token(&mut self, now: Micros) -> FencingToken {
        self.grant_count = self.grant_count.max(self.highest_token.map_or(0, |token| token.number)) + 1;
        let token = FencingToken::new(self.grant_count);
        self.observe_token(now, Some(token));
        token
    }

    /// Registers a leader's token, so that lower ones are rejected from now on (F-4).
    pub(in crate::sim) fn raise_fence(&mut self, now: Micros, token: Option<FencingToken>) {
        // F-7: each resource tracks its own highest token, so the fence must be raised on each one.
        if self.config.fencing != FencingMode::RaisedElsewhere {
            self.observe_token(now, token);
        }
    }

    /// Switches to another kind of workload and discards the recorded work, whose versions, job numbers or offsets no
    /// longer apply.
    pub fn change_job(&mut self, job: Job) {
        self.job = job;
        self.recent_work.clear();
        self.unfinished_jobs.clear();
    }

    /// Crashes the store: it loses writes not yet applied and, in `InMemory` mode, the highest token seen.
    pub fn crash(&mut self) {
        self.pending_writes.clear();
        if self.config.fencing == FencingMode::InMemory {
            self.highest_token = None;
        }
    }

    /// Handles a request and returns the response. A deferred write gets its response from `apply_pending`.
    pub fn receive(&mut self, now: Micros, from: ProcessId, message: StoreMessage) -> Option<StoreMessage> {
        match message {
            StoreMessage::Read { request, token } => {
                let needs_token = self.issues_tokens() && token.is_none();
                let granted = needs_token.then(|| self.grant_token(now, from, request));
                Some(StoreMessage::State { request, latest: self.latest, granted })
            }
            StoreMessage::RaiseFence { request, token } => match self.check_token(token) {
                Some(seen) => Some(StoreMessage::Fenced { request, seen }),
                None => {
                    self.raise_fence(now, token);
                    Some(StoreMessage::Accepted { request, latest: self.latest })
                }
            },
            StoreMessage::Write { request, token, number, finishes } => {
                let entry = LedgerEntry {
                    at: now,
                    writer: from,
                    token,
                    number,
                    finishes,
                    outcome: WriteOutcome::Accepted,
                    conflict: None,
                    newer_token: None,
                    event: 0,
                };
                self.write(entry, request)
            }
            _ => None,
        }
    }

    /// Applies the earliest deferred write that is due, without checking its token again (`check_then_apply`). Returns
    /// the writer and the response to send to it.
    pub fn apply_pending(&mut self, now: Micros) -> Option<(ProcessId, StoreMessage)> {
        let due = self.pending_writes.iter().enumerate().filter(|(_, (due, ..))| *due <= now);
        let (first, _) = due.min_by_key(|(_, (due, ..))| *due)?;
        let (_, request, entry) = self.pending_writes.remove(first);
        Some((entry.writer, self.accept(LedgerEntry { at: now, ..entry }, request)))
    }

    /// Number of writes that passed the token check but are not applied yet (`check_then_apply`).
    pub fn pending_count(&self) -> usize {
        self.pending_writes.len()
    }

    /// Whether a write by `writer` has passed the token check but is not applied yet (`check_then_apply`).
    pub(crate) fn has_pending_write(&self, writer: ProcessId) -> bool {
        self.pending_writes.iter().any(|(.., entry)| entry.writer == writer)
    }

    /// When the write that most recently passed the token check will be applied, if any is waiting
    /// (`check_then_apply`).
    pub(crate) fn last_pending_due(&self) -> Option<Micros> {
        self.pending_writes.last().map(|&(due, ..)| due)
    }

    /// Completes the ledger entries from number `first_new` on with what only the simulator knows: `event`, in which
    /// the store handled them, and `issued`, the highest fencing token issued to any leader.
    pub fn annotate(&mut self, first_new: u64, event: EventId, issued: Option<FencingToken>) {
        let new_count = (self.entry_count - first_new).min(self.ledger.len() as u64) as usize;
        let old_count = self.ledger.len() - new_count;
        for entry in self.ledger.iter_mut().skip(old_count) {
            entry.event = event;
            if entry.outcome == WriteOutcome::Accepted && entry.token.is_some() && issued > entry.token {
                entry.newer_token = issued;
            }
            if matches!(entry.outcome, WriteOutcome::Stale | WriteOutcome::Overwrote) {
                // Prefer an example with a known conflict.
                if entry.conflict.is_some() || self.last_corruption.is_none_or(|last| last.conflict.is_none()) {
                    self.last_corruption = Some(*entry);
                }
            }
        }
    }

    /// Atomically issues the next fencing token to a leader that reads without one. A retry gets the same token.
    fn grant_token(&mut self, now: Micros, from: ProcessId, request: u64) -> FencingToken {
        if let Some(&(_, _, known)) = self.grants.iter().find(|grant| (grant.0, grant.1) == (from, request)) {
            return known;
        }
        self.grant_count += 1;
        let token = FencingToken::new(self.grant_count);
        self.grants.retain(|grant| grant.0 != from);
        self.grants.push((from, request, token));
        self.observe_token(now, Some(token));
        token
    }

    /// The fencing token check. Returns the highest token seen if `token` must be rejected.
    fn check_token(&self, token: Option<FencingToken>) -> Option<FencingToken> {
        let (highest, token) = (self.highest_token?, token?);
        let too_old = match self.config.fencing {
            FencingMode::Off => false,
            FencingMode::Strict => token <= highest,
            _ => token < highest,
        };
        too_old.then_some(highest)
    }

    fn observe_token(&mut self, now: Micros, token: Option<FencingToken>) {
        let Some(token) = token else { return };
        self.highest_token = self.highest_token.max(Some(token));
        if self.tokens.iter().all(|&(_, known)| known != token) {
            self.tokens.push((now, token));
        }
    }

    pub(crate) fn has_applied(&self, writer: ProcessId, request: u64) -> bool {
        self.recent_requests.contains(&(writer, request))
    }

    fn write(&mut self, entry: LedgerEntry, request: u64) -> Option<StoreMessage> {
        // F-6: check the token before deduplicating, so that a stale leader's retry is rejected too.
        if let Some(seen) = self.check_token(entry.token) {
            self.stats.rejected += 1;
            self.append_to_ledger(LedgerEntry { outcome: WriteOutcome::Rejected, newer_token: Some(seen), ..entry });
            return Some(StoreMessage::Fenced { request, seen });
        }
        if self.has_applied(entry.writer, request) {
            self.append_to_ledger(LedgerEntry { outcome: WriteOutcome::Duplicate, ..entry });
            return Some(StoreMessage::Accepted { request, latest: self.latest });
        }
        if self.config.fencing == FencingMode::CheckThenApply {
            // Alternate between slow and fast applies so that writes get reordered.
            let delay = if self.deferred_count.is_multiple_of(2) { SLOW_APPLY_DELAY } else { FAST_APPLY_DELAY };
            self.deferred_count += 1;
            self.pending_writes.push((entry.at + delay, request, entry));
            return None;
        }
        Some(self.accept(entry, request))
    }

    fn accept(&mut self, entry: LedgerEntry, request: u64) -> StoreMessage {
        let previous_highest = self.highest_accepted;
        let stale = matches!((entry.token, previous_highest), (Some(token), Some(highest)) if token < highest);
        let conflict = self.apply_write(&entry);
        let outcome = match (stale, conflict) {
            (true, _) => WriteOutcome::Stale,
            (false, Some(_)) => WriteOutcome::Overwrote,
            (false, None) => WriteOutcome::Accepted,
        };
        self.stats.accepted += 1;
        self.stats.corrupted += u64::from(outcome != WriteOutcome::Accepted);
        self.stats.stale += u64::from(outcome == WriteOutcome::Stale);
        if let (true, Some(token), Some(highest)) = (stale, entry.token, self.highest_accepted) {
            // The invariant doesn't apply with fencing off.
            if self.config.fencing != FencingMode::Off {
                self.token_regression.get_or_insert((entry.writer, token, highest));
            }
        }
        self.observe_token(entry.at, entry.token);
        self.highest_accepted = self.highest_accepted.max(entry.token);
        push_bounded(&mut self.recent_requests, (entry.writer, request));
        let newer_token = previous_highest.filter(|_| stale);
        self.append_to_ledger(LedgerEntry { outcome, conflict, newer_token, ..entry });
        StoreMessage::Accepted { request, latest: self.latest }
    }

    fn append_to_ledger(&mut self, entry: LedgerEntry) {
        self.entry_count += 1;
        push_bounded(&mut self.ledger, entry);
    }
}

/// Appends `item`, evicting the oldest one beyond `MAX_RETAINED`.
fn push_bounded<T>(list: &mut VecDeque<T>, item: T) {
    if list.len() == MAX_RETAINED {
        list.pop_front();
    }
    list.push_back(item);
}

//! Reads that bypass the log: ReadIndex (R-16, thesis 6.4), lease reads (6.4.1) and local reads.

use super::message::{Message, ReadIndex};
use super::role::{PendingRead, Role, progress_index};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::settings::Settings;
use crate::sim::{Micros, Note, ProcessId, RequestId, Response, Rule, Verdicts};

const LEASE_READ: Rule = Rule::with_suffix('R', 16, 'b');
const LOCAL_READ: Rule = Rule::with_suffix('R', 16, 'c');

/// How a server confirms that its state is current before it serves a read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReadMode {
    /// The leader confirms its leadership with a quorum before it serves each read.
    ReadIndex,
    /// The leader serves reads without contacting a quorum if one has acknowledged a recent enough heartbeat.
    Lease,
    /// Any server responds from its own state, which may be stale.
    Local,
}

impl ReadMode {
    pub(super) const IDS: &'static [&'static str] = &["read_index", "lease", "local"];
    pub(super) const ALL: [ReadMode; 3] = [ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Local];
}

/// The lease duration, measured from sending a heartbeat: the leader stickiness period minus one tick or 10%,
/// whichever is larger. For TiKV, that is 9 s of 10 s (components/raftstore/src/store/config.rs,
/// raft-store-max-leader-lease).
fn lease_duration(settings: &Settings) -> Micros {
    let sticky_for = settings.stickiness();
    sticky_for.saturating_sub(settings.tick.max(sticky_for / 10))
}

/// Returns the ID of a warning for the user if any node uses lease reads without CheckQuorum. etcd rejects that
/// combination, because a leader could be replaced mid-lease.
pub(super) fn settings_warning(nodes: &[Settings]) -> Option<&'static str> {
    let is_unsafe = |settings: &Settings| settings.read_mode == ReadMode::Lease && !settings.check_quorum;
    nodes.iter().any(is_unsafe).then_some("lease_without_loyalty")
}

/// Marks the stale read invariant as not guaranteed in the lease and local read modes, which can return stale data.
pub(super) fn suspend_if_not_guaranteed(settings: &Settings, invariant: usize, verdicts: &mut Verdicts) {
    match settings.read_mode {
        ReadMode::ReadIndex => {}
        ReadMode::Lease => verdicts.suspend(invariant, "reads_trust_clocks"),
        ReadMode::Local => verdicts.suspend(invariant, "reads_ask_nobody"),
    }
}

impl Raft {
    /// Handles a client read. R-16: by default, the leader replies only after it has committed an entry in its term and
    /// a quorum has acknowledged a heartbeat sent after the request.
    pub(super) fn on_read(&mut self, id: RequestId, fx: &mut Fx<'_>) {
        if fx.settings.read_mode == ReadMode::Local {
            fx.because(LOCAL_READ);
            return fx.respond(id, Response::Read { as_of: self.commit_index });
        }
        match self.role {
            Role::Leader(_) => self.start_leader_read(id, fx.me, fx),
            _ if fx.settings.follower_reads => self.start_follower_read(id, fx),
            _ => self.reject_as_follower(id, fx),
        }
    }

    /// Starts client read `id` on the leader, which serves it under a lease or after a quorum confirms its leadership.
    /// `origin` is the server, leader or follower, that got the request.
    pub(super) fn start_leader_read(&mut self, id: RequestId, origin: ProcessId, fx: &mut Fx<'_>) {
        fx.because(rules::READ);
        let index = self.commit_index;
        let can_start = self.has_committed_in_term() || fx.settings.switches.contains(Switch::SkipNoop);
        let Role::Leader(leader) = &mut self.role else { return };
        if !can_start {
            leader.pending_reads.push_back(PendingRead { id, round: None, index, origin });
            return fx.ignore(reason::NO_COMMIT_IN_TERM);
        }
        if fx.settings.read_mode == ReadMode::Lease && self.has_lease(fx) {
            fx.because(LEASE_READ);
            return self.respond_to_read(PendingRead { id, round: None, index, origin }, fx);
        }
        let Role::Leader(leader) = &mut self.role else { return };
        leader.round += 1;
        leader.pending_reads.push_back(PendingRead { id, round: Some(leader.round), index, origin });
        self.broadcast_heartbeat(fx);
        self.serve_reads(fx);
    }

    /// Sends heartbeats to confirm leadership for the reads that were waiting for the first commit of this term.
    pub(super) fn start_deferred_reads(&mut self, fx: &mut Fx<'_>) {
        let index = self.commit_index;
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.pending_reads.is_empty() || index < leader.term_start_index {
            return;
        }
        leader.round += 1;
        for read in leader.pending_reads.iter_mut().filter(|read| read.round.is_none()) {
            read.round = Some(leader.round);
            read.index = index;
        }
        fx.because(rules::READ);
        self.broadcast_heartbeat(fx);
        self.serve_reads(fx);
    }

    /// Serves the pending reads for which a quorum, counting the leader, has acknowledged the confirming heartbeat
    /// round.
    pub(super) fn serve_reads(&mut self, fx: &mut Fx<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.pending_reads.is_empty() {
            return;
        }
        leader.progress[progress_index(self.me)].round = leader.round;
        while let Role::Leader(leader) = &self.role
            && let Some(&read) = leader.pending_reads.front()
        {
            let Some(round) = read.round else { return };
            if !self.is_quorum(leader.nodes_where(|progress| progress.round >= round), 0) {
                return;
            }
            if let Role::Leader(leader) = &mut self.role {
                leader.pending_reads.pop_front();
            }
            fx.because(rules::READ);
            self.respond_to_read(read, fx);
        }
    }

    fn respond_to_read(&self, read: PendingRead, fx: &mut Fx<'_>) {
        if read.origin == self.me {
            // Entries are applied as soon as they commit, so the state includes the read index.
            return fx.respond(read.id, Response::Read { as_of: read.index.max(self.commit_index) });
        }
        let reply = ReadIndex { term: self.current_term, request: read.id, index: Some(read.index) };
        self.send(read.origin, Message::ReadIndex(reply), fx);
    }

    /// R-16b: with lease reads, sets the heartbeat round number to the current time. Replies echo the number, which
    /// tells the leader when it sent the acknowledged heartbeat.
    pub(super) fn start_lease_round(&mut self, fx: &Fx<'_>) {
        if fx.settings.read_mode == ReadMode::Lease
            && let Role::Leader(leader) = &mut self.role
        {
            leader.round = leader.round.max(fx.now);
        }
    }

    /// Whether the leader holds a read lease: a quorum, counting itself, acknowledged a heartbeat sent within the lease
    /// duration. A leadership transfer voids the lease, because the target doesn't wait for it to expire (R-24b).
    fn has_lease(&self, fx: &Fx<'_>) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let is_within_lease = |round: Micros| round > 0 && fx.now < round + lease_duration(fx.settings);
        let acked = leader.nodes_where(|progress| is_within_lease(progress.round)) | self.me.into();
        leader.transfer_target.is_none() && self.commit_index >= leader.lease_commit_index && self.is_quorum(acked, 0)
    }

    /// Rejects a client request and names the leader, if known.
    pub(super) fn reject_as_follower(&self, id: RequestId, fx: &mut Fx<'_>) {
        let reason = match self.leader() {
            Some(leader) => {
                fx.note(Note::Redirected { leader });
                reason::NOT_LEADER
            }
            None => reason::NO_LEADER_KNOWN,
        };
        fx.ignore(reason);
        fx.respond(id, Response::Rejected(reason));
    }
}

//! A Raft server's state (Raft figure 2) and event dispatch.

use super::disk::Disk;
use super::follower_read::FollowerRead;
use super::forwarding::ForwardedWrite;
use super::invariants::Invariants;
use super::log::Log;
use super::membership::Membership;
use super::message::Message;
use super::role::{Role, progress_index};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::settings::Settings;
use super::snapshot::PendingSnapshot;
use super::timer::Timer;
use crate::sim::cluster::term_and_role::{self, RoleState, Term};
use crate::sim::protocol::{Protocol, WriteId};
use crate::sim::{
    AdminCommand, Effects, Members, MembershipChange, Micros, NodeSet, ProcessId, Request, RequestId, Topology,
    WriteDigest,
};
use std::collections::VecDeque;

pub(super) type Fx<'a> = Effects<'a, Raft>;

/// A disk write that has been issued but is not durable yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum UnsavedWrite {
    /// A write of the current term and vote.
    Vote { term: u64 },
    /// A write of the log through index `up_to`, which is lowered if the log is truncated before the write completes.
    Log { up_to: u64 },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Raft {
    pub me: ProcessId,
    pub topology: Topology,
    pub current_term: u64,
    pub voted_for: Option<ProcessId>,
    pub log: Log,
    pub commit_index: u64,
    pub role: Role,
    /// The random election timeout that etcd's rules reuse until the role or term changes. If 0, every timer reset
    /// draws a new one.
    pub(super) randomized_timeout: Micros,
    /// The local time at which the election timer was last reset, or would have been if this server were a voter.
    pub(super) election_timer_reset_at: Micros,
    /// With `heartbeat_timeout`, the local time at which this follower will notice that its leader is silent.
    pub(super) next_leader_check: Micros,
    /// The last log index that is durable on this server's disk.
    pub(super) durable_index: u64,
    /// Disk writes in progress, in the order in which they will complete.
    pub(super) unsaved_writes: VecDeque<UnsavedWrite>,
    /// This server's view of the cluster configuration.
    pub(super) membership: Membership,
    /// The snapshot that is being installed.
    pub(super) pending_snapshot: Option<PendingSnapshot>,
    /// Client reads that this server is serving as a follower, oldest first.
    pub(super) follower_reads: Vec<FollowerRead>,
    /// Client writes that this server has forwarded to a leader, oldest first.
    pub(super) forwarded_writes: Vec<ForwardedWrite>,
    /// The local time at which the process started. It is 0 only for a server that started with the run.
    pub(super) started_at: Micros,
}

impl Raft {
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    pub fn leader(&self) -> Option<ProcessId> {
        match self.role {
            Role::Follower { leader } => leader,
            Role::Leader(_) => Some(self.me),
            Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    /// Whether the in-memory term, vote and log are all durable.
    pub fn is_fully_persisted(&self) -> bool {
        self.unsaved_writes.is_empty()
    }

    /// Whether this is a leader that has committed an entry in its term, so its commit index is current.
    pub(crate) fn has_committed_in_term(&self) -> bool {
        matches!(&self.role, Role::Leader(leader) if self.commit_index >= leader.term_start_index)
    }
}

impl Protocol for Raft {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Checker = Invariants;

    const COMPARES_LOGS: bool = true;
    const SUPPORTS_MEMBERSHIP_CHANGES: bool = true;
    const SUPPORTS_MEMBER_REMOVAL: bool = true;

    fn on_start(disk: &Disk, fx: &mut Fx<'_>) -> Raft {
        // A snapshot contains only committed entries.
        let commit_index = disk.log.snapshot_index().max(disk.commit_index);
        let mut raft = Raft {
            me: fx.me,
            topology: fx.topology,
            current_term: disk.term,
            voted_for: disk.vote,
            log: disk.log.clone(),
            commit_index,
            role: Role::Follower { leader: None },
            randomized_timeout: 0,
            election_timer_reset_at: fx.now,
            next_leader_check: 0,
            durable_index: disk.log.last_index(),
            unsaved_writes: VecDeque::new(),
            membership: Membership::new(fx.settings, fx.topology, &disk.log, commit_index),
            pending_snapshot: None,
            follower_reads: Vec::new(),
            forwarded_writes: Vec::new(),
            started_at: fx.now,
        };
        if fx.settings.etcd_server {
            // etcd keeps the entries before a snapshot only in memory.
            raft.log.trailing_entries = 0;
        }
        raft.start_first_election_timer(fx);
        raft
    }

    fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        let is_superseded = self.is_leader() && message.term() > self.current_term;
        if is_superseded && fx.settings.switches.contains(Switch::IgnoreHigherTerm) {
            return fx.ignore(reason::ALREADY_LEADER);
        }
        if self.is_installing_snapshot() && fx.settings.switches.contains(Switch::IgnoreMessagesDuringInstall) {
            return fx.ignore(reason::INSTALLING_SNAPSHOT);
        }
        if fx.settings.etcd_rules && message.is_reply() && !self.members().all_nodes().contains(from) {
            // The libraries drop it before they look at its term (raft-rs, src/raw_node.rs, step).
            return fx.ignore(reason::NOT_A_MEMBER);
        }
        match message {
            Message::AppendEntries(request) => self.on_append_entries(from, request, fx),
            Message::AppendEntriesReply(reply) => self.on_append_entries_reply(from, reply, fx),
            Message::RequestVote(_) | Message::PreVoteRequest(_) if self.is_delaying_votes(fx) => {
                fx.because(rules::VOTE_DELAY);
                fx.ignore(reason::JUST_RESTARTED);
            }
            Message::RequestVote(request) => self.on_request_vote(from, request, fx),
            Message::RequestVoteReply { term, granted, commit } => {
                self.on_request_vote_reply(from, term, granted, commit, fx)
            }
            Message::PreVoteRequest(request) => self.on_pre_vote_request(from, request, fx),
            Message::PreVoteReply { term, granted, commit } => self.on_pre_vote_reply(from, term, granted, commit, fx),
            Message::TimeoutNow { term } => self.on_timeout_now(term, fx),
            Message::ReadIndex(read) => self.on_read_index(from, read, fx),
            Message::Propose(propose) => self.on_propose(propose.proposal, fx),
        }
        self.propose_held_writes(fx);
    }

    fn on_timer(&mut self, timer: Timer, fx: &mut Fx<'_>) {
        match timer {
            Timer::Election => self.on_election_timeout(fx),
            Timer::Heartbeat => self.on_heartbeat_timer(fx),
            Timer::LeaderContact => fx.ignore(reason::LEADER_CONTACT_EXPIRED),
            Timer::QuorumCheck => self.on_quorum_check(fx),
            Timer::Transfer => self.on_transfer_timeout(fx),
            Timer::Snapshot => self.finish_snapshot_install(fx),
            Timer::ReadIndex => self.retry_read_index(fx),
            Timer::Proposal => self.on_proposal_timeout(fx),
        }
    }

    fn on_persisted(&mut self, _write_id: WriteId, fx: &mut Fx<'_>) {
        match self.unsaved_writes.pop_front() {
            Some(UnsavedWrite::Vote { term }) => self.on_own_vote_saved(term, fx),
            Some(UnsavedWrite::Log { up_to }) => self.on_own_log_saved(up_to, fx),
            None => {}
        }
        self.propose_held_writes(fx);
    }

    fn on_client_request(&mut self, id: RequestId, request: Request, fx: &mut Fx<'_>) {
        match request {
            Request::Write(text) => self.on_write(id, text, fx),
            Request::Read(_) => self.on_read(id, fx),
        }
    }

    fn on_first_timeout_changed(&mut self, fx: &mut Fx<'_>) {
        if matches!(self.role, Role::Follower { .. }) {
            self.next_leader_check = 0;
            self.start_first_election_timer(fx);
        }
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        match command {
            AdminCommand::TimeoutNow => self.on_election_timeout(fx),
            AdminCommand::Transfer(target) => self.start_transfer(target, fx),
            AdminCommand::Resign => self.on_resign(fx),
            AdminCommand::ForgetLeader => self.on_forget_leader(fx),
            AdminCommand::Fenced(token) => self.on_fenced(token, fx),
            AdminCommand::SettingsChanged => self.on_settings_changed(fx),
        }
    }

    fn on_membership_change(&mut self, step: MembershipChange, nodes: NodeSet, fx: &mut Fx<'_>) {
        self.change_members(step, nodes, fx);
    }

    #[inline]
    fn members(&self) -> Option<Members> {
        Some(self.cluster_members())
    }

    fn digest_at(&self, index: u64) -> Option<WriteDigest> {
        self.log.digest(index)
    }

    #[inline]
    fn role_state(&self) -> RoleState {
        let (role, label_id) = match self.role {
            Role::Follower { .. } if !self.can_campaign() => (term_and_role::Role::Follower, self.non_voter_label_id()),
            Role::Follower { .. } => (term_and_role::Role::Follower, "follower"),
            Role::PreCandidate { .. } => (term_and_role::Role::Candidate, "pre_candidate"),
            Role::Candidate { .. } => (term_and_role::Role::Candidate, "candidate"),
            Role::Leader(_) => (term_and_role::Role::Leader, "leader"),
        };
        let term = Term::new(self.current_term);
        let token = self.has_committed_in_term().then_some(term);
        RoleState { role, label_id, term: Some(term), leader: self.leader(), token }
    }
}

impl Raft {
    /// R-6b: counts the candidate's own vote now that it is durable.
    fn on_own_vote_saved(&mut self, term: u64, fx: &mut Fx<'_>) {
        let me = self.me;
        if term != self.current_term || self.voted_for != Some(me) {
            return;
        }
        if let Role::Candidate { votes } = &mut self.role {
            let replies = votes.granted.len() + votes.rejected.len();
            votes.granted.insert(me);
            if replies == 0 && !self.is_quorum(me.into(), 0) && !fx.settings.switches.contains(Switch::WinByPlurality) {
                // No replies have arrived yet, so there is nothing to count.
                return;
            }
            fx.because(rules::PERSIST_OWN_VOTE);
            self.count_votes(fx);
        }
    }

    /// Handles a completed disk write by marking the log as durable through index `up_to`. A leader's own copy counts
    /// toward a quorum only from this point (R-6b).
    fn on_own_log_saved(&mut self, up_to: u64, fx: &mut Fx<'_>) {
        self.durable_index = self.durable_index.max(up_to);
        if let Role::Leader(leader) = &mut self.role {
            leader.progress[progress_index(self.me)].match_index = self.durable_index;
            self.advance_commit(fx);
            self.respond_to_writes(fx);
        }
    }
}

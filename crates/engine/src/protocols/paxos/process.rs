//! A Paxos node's state and event dispatch.

use super::disk::{Acceptance, PaxosDisk};
use super::invariants::Invariants;
use super::leader::Leader;
use super::membership::{initial_voters, latest_voters};
use super::message::PaxosMessage;
use super::probe::HeartbeatId;
use super::rule_switches::Switch;
use super::settings::{Mode, PaxosSettings};
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::cluster::term_and_role::{Role, RoleState};
use crate::sim::protocol::{Protocol, Timer, WriteId};
use crate::sim::{
    AdminCommand, Effects, Members, MembershipChange, NodeSet, Note, ProcessId, Reason, Request, RequestId, Response,
    Rule, WriteDigest,
};
use std::collections::{BTreeMap, VecDeque};

pub(super) type Fx<'a> = Effects<'a, Paxos>;

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('P', number)
}

/// The state of a node's proposer. Its acceptor and learner are always active.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    /// The node is not proposing. `leader` is the ballot of the current leader, if known.
    Follower { leader: Option<Ballot> },
    /// The node asks its peers for a live leader (P-16). `leader` is the latest heartbeat that they reported.
    Probing { replies: NodeSet, leader: Option<HeartbeatId> },
    /// A quorum of nodes reported no live leader. This node will start an election unless another node does so first.
    Waiting,
    /// Phase 1: the proposer has sent Prepare and is collecting promises and the accepted values that they report.
    Preparing {
        ballot: Ballot,
        first_slot: Slot,
        promises: NodeSet,
        rejections: NodeSet,
        reports: BTreeMap<Slot, Acceptance>,
    },
    /// Single-decree phase 2: the proposer collects Accepted replies. `value` is `None` until it has a value.
    Accepting { ballot: Ballot, value: Option<Value>, accepts: NodeSet },
    /// The node is the Multi-Paxos leader and runs phase 2 (Accept) for every log slot.
    Leading(Leader),
}

/// A Promise or Accepted from a node's acceptor to the node itself. It counts toward a quorum once it is durable.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum OwnReply {
    Promise(Ballot),
    Accepted { ballot: Ballot, slot: Slot, value: Value },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Paxos {
    pub(super) me: ProcessId,
    pub(super) mode: Mode,
    pub phase: Phase,
    // Acceptor state.
    pub(super) promised: Ballot,
    pub(super) accepted: BTreeMap<Slot, Acceptance>,
    /// The membership changes among `accepted`, so that counting a quorum doesn't search the open slots for them.
    pub(super) accepted_voters: BTreeMap<Slot, NodeSet>,
    /// The latest disk write of a promise or acceptance. Replies wait until it is durable.
    pub(super) last_write: Option<WriteId>,
    pub(super) own_replies: VecDeque<(WriteId, OwnReply)>,
    /// The leader to which this acceptor granted a lease. Unknown after a restart, although the lease timer runs.
    pub(super) lease_holder: Option<ProcessId>,
    // Proposer state.
    pub(super) last_ballot_number: u64,
    /// The highest ballot that this node has seen.
    pub(super) highest_seen: Ballot,
    /// The latest heartbeat that this node has sent, received or learned of from a probe.
    pub(super) last_heartbeat: HeartbeatId,
    /// The latest heartbeat known when this node last timed out on a leader. Only a newer one shows that a leader is
    /// alive.
    pub(super) abandoned_heartbeat: HeartbeatId,
    /// Number of consecutive failed attempts to get a ballot through, for exponential backoff.
    pub(super) failed_attempts: u32,
    /// In single-decree mode, the client write that this node is trying to get chosen.
    pub(super) pending_write: Option<(RequestId, Value)>,
    // Learner state.
    pub(super) chosen: Vec<Value>,
    /// The voting nodes, after applying every membership change in `chosen`.
    pub(super) voters: NodeSet,
    /// Whether `chosen` has a membership change.
    pub(super) has_chosen_voters: bool,
    /// Chosen values that follow a gap in the log.
    pub(super) chosen_after_gap: BTreeMap<Slot, Value>,
    /// In single-decree mode, the latest acceptance received from each node.
    pub(super) votes: Vec<Option<Acceptance>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PaxosTimer {
    Heartbeat,
    LeaderTimeout,
    Round,
    Backoff,
    /// Fires when the lease that this node holds as leader expires.
    Lease,
    /// Fires when the lease that this acceptor granted to a leader expires.
    GrantedLease,
    /// Starts an election after a random delay, once a quorum of nodes has reported that there is no leader.
    Election,
}

impl Timer for PaxosTimer {
    const NAMES: &'static [&'static str] = &["heartbeat", "window", "round", "back_off", "lease", "grant", "election"];
    const FAILURE_DETECTORS: &'static [&'static str] = &["window", "election"];
    const ROUTINE: &'static [&'static str] = &["heartbeat"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Self {
        use PaxosTimer::*;
        [Heartbeat, LeaderTimeout, Round, Backoff, Lease, GrantedLease, Election][usize::from(number)]
    }
}

impl Paxos {
    /// The ballot in which this node is proposing or leading.
    pub fn ballot(&self) -> Option<Ballot> {
        match &self.phase {
            Phase::Follower { .. } | Phase::Probing { .. } | Phase::Waiting => None,
            Phase::Preparing { ballot, .. } | Phase::Accepting { ballot, .. } => Some(*ballot),
            Phase::Leading(leader) => Some(leader.ballot),
        }
    }

    pub fn promised(&self) -> Ballot {
        self.promised
    }

    pub fn accepted(&self, slot: Slot) -> Option<Acceptance> {
        self.accepted.get(&slot).copied()
    }

    /// The values known to be chosen, from slot 1 up to the first gap.
    pub fn chosen(&self) -> &[Value] {
        &self.chosen
    }

    /// The highest log slot up to which this node knows every chosen value, or 0 if there is none.
    pub(super) fn chosen_up_to(&self) -> Slot {
        self.chosen.len() as Slot
    }

    pub(super) fn observe_ballot(&mut self, ballot: Ballot) {
        self.highest_seen = self.highest_seen.max(ballot);
    }

    /// Stops proposing or leading. A leader also fails its pending client requests.
    pub(super) fn step_down(&mut self, fx: &mut Fx<'_>) {
        use PaxosTimer::*;
        let phase = std::mem::replace(&mut self.phase, Phase::Follower { leader: None });
        for timer in [Heartbeat, Round, Backoff, Lease] {
            fx.cancel_timer(timer);
        }
        if let Phase::Leading(leader) = phase {
            if self.lease_holder == Some(self.me) {
                // Release the lease that this node granted itself.
                self.lease_holder = None;
                fx.cancel_timer(GrantedLease);
            }
            leader.fail_pending_requests(fx);
        }
    }
}

impl Protocol for Paxos {
    type Settings = PaxosSettings;
    type Message = PaxosMessage;
    type Timer = PaxosTimer;
    type Disk = PaxosDisk;
    type Checker = Invariants;

    const SUPPORTS_MEMBERSHIP_CHANGES: bool = true;

    fn on_start(disk: &PaxosDisk, fx: &mut Fx<'_>) -> Paxos {
        let chosen_voters = latest_voters(&disk.chosen);
        let mut node = Paxos {
            me: fx.me,
            mode: fx.settings.mode,
            phase: Phase::Follower { leader: None },
            promised: disk.promised,
            accepted: disk.accepted.clone(),
            accepted_voters: disk.accepted.iter().filter_map(|(&slot, it)| Some((slot, it.value.voters()?))).collect(),
            last_write: None,
            own_replies: VecDeque::new(),
            lease_holder: None,
            last_ballot_number: disk.last_ballot_number,
            highest_seen: disk.promised,
            last_heartbeat: HeartbeatId::default(),
            abandoned_heartbeat: HeartbeatId::default(),
            failed_attempts: 0,
            pending_write: None,
            chosen: disk.chosen.clone(),
            voters: chosen_voters.unwrap_or(initial_voters(fx.settings, fx.topology)),
            has_chosen_voters: chosen_voters.is_some(),
            chosen_after_gap: BTreeMap::new(),
            votes: vec![None; usize::from(fx.topology.nodes)],
        };
        node.apply_forget_switches(fx);
        node.wait_out_old_leases(fx);
        if fx.settings.mode == Mode::Multi {
            node.discover_leader(fx.settings.leader_timeout, fx);
        }
        node
    }

    fn on_message(&mut self, from: ProcessId, message: PaxosMessage, fx: &mut Fx<'_>) {
        use PaxosMessage::*;
        match message {
            Prepare { ballot, first_slot } => self.on_prepare(from, ballot, first_slot, fx),
            Promise { ballot, accepted } => self.on_promise(from, ballot, &accepted, fx),
            Accept { ballot, slot, value, chosen } => self.on_accept(from, ballot, slot, value, chosen, fx),
            Accepted { ballot, slot, value } => self.on_accepted(from, ballot, slot, value, fx),
            Nack { ballot, promised, reason } => self.on_nack(from, ballot, promised, reason, fx),
            Heartbeat { ballot, seq, chosen } => self.on_heartbeat(from, ballot, seq, chosen, fx),
            HeartbeatReply { ballot, seq, chosen } => self.on_heartbeat_reply(from, ballot, seq, chosen, fx),
            Chosen { first_slot, values, .. } => self.on_chosen(first_slot, &values, fx),
            Probe { ballot } => {
                self.observe_ballot(ballot);
                self.on_probe(from, fx);
            }
            ProbeReply { ballot, seq, has_leader } => self.on_probe_reply(from, (ballot, seq), has_leader, fx),
        }
    }

    fn on_timer(&mut self, timer: PaxosTimer, fx: &mut Fx<'_>) {
        match timer {
            PaxosTimer::Heartbeat => self.on_heartbeat_timer(fx),
            PaxosTimer::LeaderTimeout => self.on_leader_timeout(fx),
            PaxosTimer::Round => self.on_round_timeout(fx),
            PaxosTimer::Backoff => self.on_backoff_timer(fx),
            PaxosTimer::Lease => fx.note(Note::ReadLeaseEnded),
            PaxosTimer::GrantedLease => self.lease_holder = None,
            PaxosTimer::Election => self.start_round(fx),
        }
    }

    fn on_persisted(&mut self, write_id: WriteId, fx: &mut Fx<'_>) {
        while let Some((_, reply)) = self.own_replies.pop_front_if(|(required, _)| *required <= write_id) {
            match reply {
                OwnReply::Promise(ballot) => self.on_own_promise_saved(ballot, fx),
                OwnReply::Accepted { ballot, slot, value } => self.on_accepted(self.me, ballot, slot, value, fx),
            }
        }
    }

    fn on_client_request(&mut self, id: RequestId, request: Request, fx: &mut Fx<'_>) {
        let reject = |reason| Response::Rejected(Reason(reason));
        match (fx.settings.mode, request) {
            (Mode::SingleDecree, Request::Write(text)) => {
                self.propose_single_decree(id, Value::Write { request: id, text }, fx)
            }
            (Mode::SingleDecree, Request::Read(_)) => fx.respond(id, reject("one_decision_no_reads")),
            (Mode::Multi, _) if !matches!(self.phase, Phase::Leading(_)) => fx.respond(id, reject("not_the_leader")),
            (Mode::Multi, Request::Write(text)) => self.propose_for_client(id, Value::Write { request: id, text }, fx),
            (Mode::Multi, Request::Read(_)) => self.read_for_client(id, fx),
        }
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        match command {
            AdminCommand::TimeoutNow => self.start_election_now(fx),
            AdminCommand::ForgetLeader => match &mut self.phase {
                Phase::Follower { leader } if leader.is_some() => *leader = None,
                _ => fx.ignore(Reason("follows_nobody")),
            },
            AdminCommand::Transfer(_) => fx.ignore(Reason("paxos_hands_nothing_over")),
            AdminCommand::Resign => self.resign(fx),
            AdminCommand::Fenced(token) => self.on_fenced(token, fx),
            AdminCommand::SettingsChanged => self.on_settings_changed(fx),
        }
    }

    fn on_membership_change(&mut self, step: MembershipChange, nodes: NodeSet, fx: &mut Fx<'_>) {
        self.change_voters(step, nodes, fx);
    }

    fn members(&self) -> Option<Members> {
        Some(self.membership())
    }

    fn digest_at(&self, slot: u64) -> Option<WriteDigest> {
        let chosen = self.chosen.get(slot as usize - 1).or_else(|| self.chosen_after_gap.get(&slot));
        let value = chosen.copied().or_else(|| self.accepted(slot).map(|accepted| accepted.value));
        value.map(Value::digest)
    }

    fn role_state(&self) -> RoleState {
        match &self.phase {
            Phase::Follower { leader } => RoleState {
                role: Role::Follower,
                label_id: match self.mode {
                    Mode::Multi if !self.is_voter() => "learner",
                    Mode::Multi => "follower",
                    Mode::SingleDecree if self.chosen.is_empty() => "acceptor",
                    Mode::SingleDecree => "learner",
                },
                term: leader.or((self.promised.number > 0).then_some(self.promised)),
                leader: leader.filter(|ballot| ballot.node > 0).map(|ballot| ProcessId::Node(ballot.node)),
                token: None,
            },
            Phase::Probing { .. } | Phase::Waiting => RoleState {
                role: Role::Follower,
                label_id: if self.phase == Phase::Waiting { "waiting" } else { "asking" },
                term: (self.promised.number > 0).then_some(self.promised),
                ..RoleState::default()
            },
            Phase::Preparing { ballot, .. } => {
                RoleState { role: Role::Candidate, label_id: "preparing", term: Some(*ballot), ..RoleState::default() }
            }
            Phase::Accepting { ballot, .. } => {
                RoleState { role: Role::Candidate, label_id: "accepting", term: Some(*ballot), ..RoleState::default() }
            }
            // P-14: the ballot is the fencing token.
            Phase::Leading(leader) => RoleState {
                role: Role::Leader,
                label_id: "leader",
                term: Some(leader.ballot),
                leader: Some(self.me),
                token: Some(leader.ballot),
            },
        }
    }
}

impl Paxos {
    /// After a restart, forgets the promises, accepted values or ballot numbers if the rule that persists them is
    /// disabled.
    fn apply_forget_switches(&mut self, fx: &Fx<'_>) {
        if fx.settings.switches.contains(Switch::ForgetPromises) {
            self.promised = self.accepted.values().map(|accepted| accepted.ballot).max().unwrap_or_default();
        }
        if fx.settings.switches.contains(Switch::ForgetAccepted) {
            self.accepted.clear();
            self.accepted_voters.clear();
        }
        if fx.settings.switches.contains(Switch::ForgetBallots) {
            (self.last_ballot_number, self.highest_seen) = (0, Ballot::default());
        }
    }
}

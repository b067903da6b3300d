//! A Bully node's state and its `Protocol` implementation.

use super::disk::{BullyDisk, BullyRecord};
use super::invariants::Invariants;
use super::message::{Attempt, BullyMessage};
use super::rule_switches::Switch;
use super::settings::BullySettings;
use super::zen_discovery::Discovery;
use crate::sim::cluster::term_and_role::{Role, RoleState};
use crate::sim::protocol::{LinkChange, Protocol, Timer, WriteId};
use crate::sim::{AdminCommand, Effects, Micros, NodeSet, ProcessId, Reason, Rule};

pub(super) type Fx<'a> = Effects<'a, Bully>;

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('B', number)
}

/// A node's current phase in the Bully algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum State {
    /// The node is not running an election. It follows `coordinator`, or knows of none if that is `None`.
    Follower { coordinator: Option<ProcessId> },
    /// The node has sent Election to all nodes with higher IDs and is waiting for an OK reply.
    Electing,
    /// The node got an OK and awaits a Coordinator message. `highest` is the highest node that replied. In
    /// Zen discovery, it is the node that this one has chosen, which may be itself.
    Waiting { highest: ProcessId },
    /// The node won the election. It is the coordinator (leader) and sends heartbeats.
    Coordinator,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Bully {
    pub(super) me: ProcessId,
    /// The ID that the scenario gives this node, if any.
    pub(super) given_id: Option<u32>,
    pub(super) node_count: u8,
    /// The nodes with a higher ID than this one.
    pub(super) higher: NodeSet,
    pub state: State,
    pub(super) attempt: Attempt,
    /// Latest election attempt seen from each lower node, indexed by node number minus one. Coordinator messages echo
    /// it.
    pub(super) peer_attempts: Vec<Option<Attempt>>,
    /// Disk write of the new incarnation number; `None` once it is durable.
    pub(super) incarnation_write: Option<WriteId>,
    /// Nodes that count toward this node's quorum, because they replied to its election or to recent heartbeats (B-10).
    pub(super) responders: NodeSet,
    /// Local time of each responder's last reply, indexed by node number minus one.
    pub(super) last_reply_at: Vec<Micros>,
    pub(super) discovery: Discovery,
    /// Whether the naive standby replaces the election (B-12).
    pub(super) is_standby_mode: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BullyTimer {
    /// The answer timeout (T). Fires if no higher node replies OK to an Election message.
    Answer,
    /// The coordinator timeout (T'). Fires if a higher node replied OK but no Coordinator announcement followed.
    Coordinator,
    Heartbeat,
    /// Fires if no heartbeat arrives from the coordinator within `silence_timeout`.
    Silence,
    /// Runs for one answer timeout after this node announces itself as coordinator. Until it fires, the election still
    /// counts as in progress (B-9).
    Settling,
    /// Fires on the coordinator when a node may have timed out. It steps down if too few nodes are left (B-10).
    QuorumCheck,
}

impl Timer for BullyTimer {
    const NAMES: &'static [&'static str] = &["answer", "coordinator", "heartbeat", "silence", "settling", "quorum"];
    const FAILURE_DETECTORS: &'static [&'static str] = &["silence"];
    const ROUTINE: &'static [&'static str] = &["heartbeat", "quorum"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Self {
        use BullyTimer::*;
        [Answer, Coordinator, Heartbeat, Silence, Settling, QuorumCheck][usize::from(number)]
    }
}

impl Bully {
    pub(super) fn is_electing(&self) -> bool {
        matches!(self.state, State::Electing | State::Waiting { .. })
    }

    /// The coordinator according to this node.
    pub fn coordinator(&self) -> Option<ProcessId> {
        match self.state {
            State::Follower { coordinator } => coordinator,
            State::Coordinator => Some(self.me),
            State::Electing | State::Waiting { .. } => None,
        }
    }

    /// The current or most recent election attempt.
    pub(crate) fn attempt(&self) -> Attempt {
        self.attempt
    }

    pub(super) fn higher_nodes(&self) -> impl Iterator<Item = ProcessId> + use<> {
        self.higher.nodes()
    }

    pub(super) fn lower_nodes(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (NodeSet::up_to(self.node_count) - self.higher - self.me.into()).nodes()
    }
}

impl Protocol for Bully {
    type Settings = BullySettings;
    type Message = BullyMessage;
    type Timer = BullyTimer;
    type Disk = BullyDisk;
    type Checker = Invariants;

    const REQUIRES_MAJORITY: bool = false;
    const COMPARES_IDS: bool = true;

    /// Persists a new incarnation number. The node starts an election once it is durable (B-1).
    fn on_start(disk: &BullyDisk, fx: &mut Fx<'_>) -> Bully {
        let reuse_incarnation = fx.settings.switches.contains(Switch::ReuseIncarnation);
        let incarnation = if reuse_incarnation { 1 } else { disk.incarnation.saturating_add(1) };
        let incarnation_write = Some(fx.persist(BullyRecord::Incarnation(incarnation)));
        Bully {
            me: fx.me,
            given_id: fx.settings.ids.given(fx.me),
            node_count: fx.topology.nodes,
            higher: fx.peers().filter(|&peer| fx.settings.ids.is_higher(peer, fx.me)).collect(),
            state: State::Follower { coordinator: None },
            attempt: Attempt { incarnation, number: 0 },
            peer_attempts: vec![None; usize::from(fx.topology.nodes)],
            incarnation_write,
            responders: NodeSet::default(),
            discovery: Discovery::default(),
            is_standby_mode: fx.settings.standby,
            last_reply_at: vec![0; usize::from(fx.topology.nodes)],
        }
    }

    fn on_message(&mut self, from: ProcessId, message: BullyMessage, fx: &mut Fx<'_>) {
        match message {
            _ if self.is_standby_mode => self.on_message_in_standby_mode(from, message, fx),
            BullyMessage::Ping { attempt } => self.on_ping(from, attempt, fx),
            BullyMessage::PingReply { attempt, coordinator, version } => {
                self.on_ping_reply(from, attempt, coordinator, version, fx);
            }
            BullyMessage::Join => self.on_join(from, fx),
            BullyMessage::ClusterState { version, is_heartbeat } if fx.settings.zen_discovery => {
                self.on_cluster_state(from, version, is_heartbeat, fx);
            }
            BullyMessage::ClusterState { is_heartbeat: true, .. } => self.on_heartbeat(from, fx),
            BullyMessage::ClusterState { .. } => self.on_coordinator(from, None, fx),
            BullyMessage::Election { attempt } => self.on_election(from, attempt, fx),
            BullyMessage::Ok { attempt } => self.on_ok(from, attempt, fx),
            BullyMessage::Coordinator { reply_to } => self.on_coordinator(from, reply_to, fx),
            BullyMessage::Heartbeat => self.on_heartbeat(from, fx),
            BullyMessage::Here { attempt } => self.on_here(from, attempt, fx),
        }
    }

    fn on_timer(&mut self, timer: BullyTimer, fx: &mut Fx<'_>) {
        match timer {
            BullyTimer::Answer => self.on_answer_timeout(fx),
            BullyTimer::Coordinator => self.on_coordinator_timeout(fx),
            BullyTimer::Heartbeat => self.send_heartbeats(fx),
            BullyTimer::Silence if self.is_standby_mode => self.take_over(fx),
            BullyTimer::Silence => self.suspect_coordinator(fx),
            BullyTimer::Settling => {}
            BullyTimer::QuorumCheck => self.check_quorum(fx),
        }
    }

    fn on_persisted(&mut self, write_id: WriteId, fx: &mut Fx<'_>) {
        if self.incarnation_write == Some(write_id) {
            self.incarnation_write = None;
            if self.is_standby_mode {
                return self.start_in_standby_mode(fx);
            }
            fx.because(rule(1));
            self.start_election(fx);
        }
    }

    fn on_link_change(&mut self, peer: ProcessId, change: LinkChange, fx: &mut Fx<'_>) {
        if change == LinkChange::Down && fx.settings.zen_discovery && !self.is_standby_mode {
            self.on_connection_closed(peer, fx);
        }
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        match command {
            AdminCommand::SettingsChanged if self.is_standby_mode || fx.settings.standby => {
                self.apply_standby_settings(fx)
            }
            _ if self.is_standby_mode => self.on_command_in_standby_mode(command, fx),
            AdminCommand::TimeoutNow => self.suspect_coordinator(fx),
            AdminCommand::ForgetLeader => self.forget_coordinator(fx),
            AdminCommand::Transfer(_) | AdminCommand::Resign => fx.ignore(Reason("highest_id_cannot_yield")),
            // The token came from the store (F-2). The node must win a new election to lead again.
            AdminCommand::Fenced(_) if self.state == State::Coordinator => self.suspect_coordinator(fx),
            AdminCommand::Fenced(_) => fx.ignore(Reason("has_no_token")),
            AdminCommand::SettingsChanged => self.apply_settings(fx),
        }
    }

    fn has_election_quorum(&self, available: NodeSet, settings: &BullySettings) -> bool {
        settings.standby || available.len() as u64 >= settings.quorum
    }

    fn role_state(&self) -> RoleState {
        let (role, label_id) = match self.state {
            State::Follower { .. } if self.is_standby_mode => (Role::Follower, "standby"),
            State::Coordinator if self.is_standby_mode => (Role::Leader, "primary"),
            State::Follower { .. } => (Role::Follower, "follower"),
            State::Electing => (Role::Candidate, "electing"),
            State::Waiting { .. } => (Role::Candidate, "waiting"),
            State::Coordinator => (Role::Leader, "coordinator"),
        };
        // Bully has no majority-agreed counter that could serve as a term or fencing token.
        RoleState { role, label_id, term: None, leader: self.coordinator(), token: None }
    }
}

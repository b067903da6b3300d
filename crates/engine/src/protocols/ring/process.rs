//! A ring node's state and its `Protocol` implementation.

use super::disk::RingDisk;
use super::invariants::Invariants;
use super::message::RingMessage;
use super::settings::{Direction, RingSettings};
use crate::sim::cluster::term_and_role::{Role, RoleState};
use crate::sim::protocol::{Protocol, Timer};
use crate::sim::{AdminCommand, Effects, ProcessId, Reason, Rule};

pub(super) type Fx<'a> = Effects<'a, Ring>;

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('C', number)
}

/// A node's role in the ring election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum State {
    /// The node is not taking part in an election. It follows `leader`, or knows of none if that is `None`.
    Follower { leader: Option<ProcessId> },
    /// The node is taking part in an election: it has sent its own id or forwarded a higher one.
    Participant,
    /// The node won the election, because its own id circled the ring.
    Leader,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Ring {
    pub(super) me: ProcessId,
    /// The ID that the scenario gives this node, if any.
    pub(super) given_id: Option<u32>,
    pub(super) node_count: u8,
    pub(super) direction: Direction,
    pub state: State,
    /// Nodes presumed dead: bit n is set for node n.
    pub(super) skipped: u32,
    /// The successor that has yet to acknowledge the messages in `unacked`.
    pub(super) awaiting_ack: Option<ProcessId>,
    pub(super) unacked: Vec<RingMessage>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RingTimer {
    LeaderTimeout,
    Election,
    Ack,
    Heartbeat,
}

impl Timer for RingTimer {
    const NAMES: &'static [&'static str] = &["patience", "election", "answer", "heartbeat"];
    const FAILURE_DETECTORS: &'static [&'static str] = &["patience", "election"];
    const ROUTINE: &'static [&'static str] = &["heartbeat"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Self {
        use RingTimer::*;
        [LeaderTimeout, Election, Ack, Heartbeat][usize::from(number)]
    }
}

impl Ring {
    /// The leader according to this node.
    pub fn leader(&self) -> Option<ProcessId> {
        match self.state {
            State::Follower { leader } => leader,
            State::Participant => None,
            State::Leader => Some(self.me),
        }
    }

    fn forget_leader(&mut self, fx: &mut Fx<'_>) {
        match &mut self.state {
            State::Follower { leader: leader @ Some(_) } => *leader = None,
            _ => fx.ignore(Reason("follows_nobody")),
        }
    }

    /// Applies a settings change: updates the direction and restarts the running timers with their new durations.
    fn apply_settings(&mut self, fx: &mut Fx<'_>) {
        self.direction = fx.settings.direction;
        if fx.is_running(RingTimer::LeaderTimeout) {
            self.reset_leader_timeout(fx);
        }
        for (timer, duration) in [
            (RingTimer::Election, fx.settings.election_timeout),
            (RingTimer::Ack, fx.settings.ack_timeout),
            (RingTimer::Heartbeat, fx.settings.heartbeat_interval),
        ] {
            if fx.is_running(timer) {
                fx.set_timer(timer, duration);
            }
        }
    }
}

impl Protocol for Ring {
    type Settings = RingSettings;
    type Message = RingMessage;
    type Timer = RingTimer;
    type Disk = RingDisk;
    type Checker = Invariants;

    const REQUIRES_MAJORITY: bool = false;
    const COMPARES_IDS: bool = true;

    /// Starts as a follower, since an existing leader's heartbeat will arrive soon.
    fn on_start(_disk: &RingDisk, fx: &mut Fx<'_>) -> Ring {
        let mut ring = Ring {
            me: fx.me,
            given_id: fx.settings.ids.given(fx.me),
            node_count: fx.topology.nodes,
            direction: fx.settings.direction,
            state: State::Follower { leader: None },
            skipped: 0,
            awaiting_ack: None,
            unacked: Vec::new(),
        };
        ring.reset_leader_timeout(fx);
        ring
    }

    fn on_message(&mut self, from: ProcessId, message: RingMessage, fx: &mut Fx<'_>) {
        self.mark_alive(from);
        if message != RingMessage::Ack {
            fx.send(from, RingMessage::Ack);
        }
        match message {
            RingMessage::Election { candidate, hops } => self.on_election(candidate, hops, fx),
            RingMessage::Elected { leader, hops } => self.on_elected(leader, hops, fx),
            RingMessage::Alive { leader, hops } => self.on_alive(leader, hops, fx),
            RingMessage::Ack => self.on_ack(from, fx),
        }
    }

    fn on_timer(&mut self, timer: RingTimer, fx: &mut Fx<'_>) {
        match timer {
            RingTimer::LeaderTimeout => self.suspect_leader(fx),
            RingTimer::Election => self.restart_election(fx),
            RingTimer::Ack => self.skip_successor(fx),
            RingTimer::Heartbeat => self.send_heartbeat(fx),
        }
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        match command {
            AdminCommand::TimeoutNow => self.suspect_leader(fx),
            AdminCommand::ForgetLeader => self.forget_leader(fx),
            AdminCommand::Transfer(_) | AdminCommand::Resign => fx.ignore(Reason("highest_id_cannot_yield")),
            // The token came from the store (F-2). The node must win a new election to lead again.
            AdminCommand::Fenced(_) if self.state == State::Leader => self.suspect_leader(fx),
            AdminCommand::Fenced(_) => fx.ignore(Reason("has_no_token")),
            AdminCommand::SettingsChanged => self.apply_settings(fx),
        }
    }

    fn role_state(&self) -> RoleState {
        let (role, label_id) = match self.state {
            State::Follower { .. } => (Role::Follower, "follower"),
            State::Participant => (Role::Candidate, "participant"),
            State::Leader => (Role::Leader, "leader"),
        };
        // The ring election has no terms and therefore no fencing token.
        RoleState { role, label_id, term: None, leader: self.leader(), token: None }
    }
}

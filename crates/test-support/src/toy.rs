//! A minimal protocol for testing the world and the player. A node that times out claims the next term and becomes
//! leader, and higher terms win. It is not a real election algorithm and can violate its own invariant.

use crate::cluster::ms;
use conclave_engine::accounts::Explained;
use conclave_engine::scenarios::algorithm_registry::{Algorithm, Registration};
use conclave_engine::settings_table;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState, Term};
use conclave_engine::sim::network::message::{ABSENT, FieldValues, Message, MessageKind, Shape};
use conclave_engine::sim::protocol::{Disk, LinkChange, Protocol, ProtocolSettings, Timer, Transport, WriteId};
use conclave_engine::sim::{
    AdminCommand, DataValue, DiskKind, DisplayValue, Effects, HOUR, Inspect, Inspection, Invariant, InvariantChecker,
    Micros, Note, ProcessId, Reason, Request, RequestId, Response, Rule, Settings, Topology, ValidationError, Verdicts,
    WorldView,
};

pub(crate) static TOY: Registration = Registration::new::<Toy>("toy", 250);

pub fn toy() -> Algorithm {
    Algorithm(&TOY)
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Toy {
    pub term: u64,
    pub role: Role,
    pub follows: Option<ProcessId>,
    /// The heartbeats received, as (sender, count, local clock time).
    pub heartbeats: Vec<(ProcessId, u64, Micros)>,
    pub links: Vec<(ProcessId, LinkChange)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToySettings {
    pub election_timeout: (Micros, Micros),
    pub heartbeat: Micros,
    pub connected: bool,
}

impl Default for ToySettings {
    fn default() -> ToySettings {
        ToySettings { election_timeout: (ms(150), ms(300)), heartbeat: ms(75), connected: false }
    }
}

pub(crate) const ELECTION_TIMEOUT: u8 = 0;
pub const HEARTBEAT: u8 = 1;
pub const CONNECTED: u8 = 2;

impl Settings for ToySettings {
    const PRESETS: &'static [(&'static str, fn() -> Self)] =
        &[("quick", ToySettings::default), ("connected", connected_preset)];

    settings_table! {
        [ELECTION_TIMEOUT, "election_timeout"] election_timeout: Range(1..=HOUR);
        [HEARTBEAT, "heartbeat"] heartbeat: Duration(1..=HOUR);
        [CONNECTED, "connected"] connected: Bool;
    }
}

impl ProtocolSettings for ToySettings {
    fn transport(&self, _from: ProcessId, _to: ProcessId) -> Transport {
        if self.connected { Transport::Connection } else { Transport::Datagram }
    }
}

fn connected_preset() -> ToySettings {
    ToySettings { connected: true, ..ToySettings::default() }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ToyMessage {
    Claim { term: u64 },
    Heartbeat { term: u64, count: u64 },
}

impl Message for ToyMessage {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { id: "claim", fields: &["term"], purposes: &[] },
        MessageKind { id: "heartbeat", fields: &["term", "count"], purposes: &[] },
    ];

    fn kind(&self) -> u8 {
        match self {
            ToyMessage::Claim { .. } => 0,
            ToyMessage::Heartbeat { .. } => 1,
        }
    }
    fn shape(&self) -> Shape {
        match self {
            ToyMessage::Claim { .. } => Shape::Request,
            ToyMessage::Heartbeat { .. } => Shape::Heartbeat,
        }
    }
    fn term(&self) -> Option<Term> {
        match *self {
            ToyMessage::Claim { term } | ToyMessage::Heartbeat { term, .. } => Some(Term::new(term)),
        }
    }
    fn field_values(&self) -> FieldValues {
        match *self {
            ToyMessage::Claim { term } => [term, ABSENT, ABSENT, ABSENT, ABSENT],
            ToyMessage::Heartbeat { term, count } => [term, count, ABSENT, ABSENT, ABSENT],
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ToyTimer {
    Election,
    Heartbeat,
}

impl Timer for ToyTimer {
    const NAMES: &'static [&'static str] = &["election", "heartbeat"];
    const ROUTINE: &'static [&'static str] = &["heartbeat"];
    fn number(self) -> u8 {
        self as u8
    }
    fn from_number(number: u8) -> ToyTimer {
        if number == 0 { ToyTimer::Election } else { ToyTimer::Heartbeat }
    }
}

/// The toy protocol's persistent state: the last term that the node claimed, and the number of disk writes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ToyDisk {
    pub term: u64,
    pub writes: u64,
}

impl Disk for ToyDisk {
    type Record = u64;
    fn apply(&mut self, term: &u64) {
        self.term = *term;
        self.writes += 1;
    }

    fn set_initial_field(
        &mut self,
        _: Topology,
        _: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        match field {
            "term" => self.term = value.as_number()?,
            _ => return Err(DiskKind::Script.unknown_field(field)),
        }
        Ok(())
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ToyChecker;

impl InvariantChecker<Toy> for ToyChecker {
    const INVARIANTS: &'static [Invariant] =
        &[Invariant { id: "one_leader_per_term", guaranteed: true, needs_durable_disks: true }];

    fn check(&mut self, view: &WorldView<'_, Toy>, changed: ProcessId, verdicts: &mut Verdicts) {
        let as_leader = |process: ProcessId| view.process(process).filter(|process| process.role == Role::Leader);
        let Some(me) = as_leader(changed) else { return };
        verdicts.record_check(0);
        let is_rival = |&other: &ProcessId| other != changed && as_leader(other).is_some_and(|toy| toy.term == me.term);
        if let Some(rival) = view.topology.nodes().find(is_rival) {
            verdicts.record_violation(0, [Some(changed), Some(rival)], [me.term, 0, 0]);
        }
    }
}

impl Toy {
    fn reset_election_timer(&self, fx: &mut Effects<'_, Toy>) {
        let (low, high) = fx.settings.election_timeout;
        let duration = fx.random_between(low, high);
        fx.set_timer(ToyTimer::Election, duration);
    }

    fn claim(&mut self, fx: &mut Effects<'_, Toy>) {
        fx.because(Rule::new('T', 1));
        self.term += 1;
        self.role = Role::Candidate;
        self.follows = None;
        let write_id = fx.persist(self.term);
        for peer in fx.peers() {
            fx.send_after(write_id, peer, ToyMessage::Claim { term: self.term });
        }
        self.reset_election_timer(fx);
    }

    fn send_heartbeat(&mut self, fx: &mut Effects<'_, Toy>) {
        let count = self.heartbeats.len() as u64;
        fx.broadcast(&ToyMessage::Heartbeat { term: self.term, count });
        fx.set_timer(ToyTimer::Heartbeat, fx.settings.heartbeat);
    }

    fn become_follower(&mut self, leader: Option<ProcessId>, term: u64, fx: &mut Effects<'_, Toy>) {
        fx.because(Rule::new('T', 2));
        self.role = Role::Follower;
        self.follows = leader;
        self.term = term;
        fx.cancel_timer(ToyTimer::Heartbeat);
        self.reset_election_timer(fx);
    }
}

impl Explained for Toy {}

impl Protocol for Toy {
    type Settings = ToySettings;
    type Message = ToyMessage;
    type Timer = ToyTimer;
    type Disk = ToyDisk;
    type Checker = ToyChecker;

    fn on_start(disk: &ToyDisk, fx: &mut Effects<'_, Toy>) -> Toy {
        let toy =
            Toy { term: disk.term, role: Role::Follower, follows: None, heartbeats: Vec::new(), links: Vec::new() };
        toy.reset_election_timer(fx);
        toy
    }

    fn on_message(&mut self, from: ProcessId, message: ToyMessage, fx: &mut Effects<'_, Toy>) {
        let (ToyMessage::Claim { term } | ToyMessage::Heartbeat { term, .. }) = message;
        if let ToyMessage::Heartbeat { count, .. } = message {
            if self.heartbeats.len() == 256 {
                self.heartbeats.remove(0);
            }
            self.heartbeats.push((from, count, fx.now));
        }
        if term < self.term || term == self.term && self.role != Role::Follower {
            fx.ignore(Reason("stale_term"));
            return;
        }
        self.become_follower(Some(from), term, fx);
    }

    fn on_timer(&mut self, timer: ToyTimer, fx: &mut Effects<'_, Toy>) {
        match timer {
            ToyTimer::Election => self.claim(fx),
            ToyTimer::Heartbeat => self.send_heartbeat(fx),
        }
    }

    fn on_persisted(&mut self, _: WriteId, fx: &mut Effects<'_, Toy>) {
        if self.role == Role::Candidate {
            self.role = Role::Leader;
            self.follows = Some(fx.me);
            fx.cancel_timer(ToyTimer::Election);
            fx.note(Note::StartedLeading { term: self.term });
            self.send_heartbeat(fx);
        }
    }

    fn on_link_change(&mut self, peer: ProcessId, change: LinkChange, _: &mut Effects<'_, Toy>) {
        self.links.push((peer, change));
    }

    fn on_client_request(&mut self, id: RequestId, _: Request, fx: &mut Effects<'_, Toy>) {
        let response = match self.role {
            Role::Leader => Response::Written { index: self.term },
            _ => Response::Rejected(Reason("not_the_leader")),
        };
        fx.respond(id, response);
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Effects<'_, Toy>) {
        match command {
            AdminCommand::TimeoutNow if self.role != Role::Leader => self.claim(fx),
            AdminCommand::Resign if self.role == Role::Leader => self.become_follower(None, self.term, fx),
            AdminCommand::SettingsChanged if self.role != Role::Leader => self.reset_election_timer(fx),
            _ => fx.ignore(Reason("not_now")),
        }
    }

    fn role_state(&self) -> RoleState {
        let term = Some(Term::new(self.term));
        let token = term.filter(|_| self.role == Role::Leader);
        RoleState { role: self.role, label_id: "toy", term, leader: self.follows, token }
    }
}

impl Inspect for Toy {
    fn inspect(&self, disk: &ToyDisk, inspection: &mut Inspection) {
        Toy::inspect_disk(disk, inspection);
        inspection.add_row("heard", DisplayValue::Number(self.heartbeats.len() as u64));
        inspection.displayed_timer = Some(0);
    }

    fn inspect_disk(disk: &ToyDisk, inspection: &mut Inspection) {
        inspection.add_durable_row("term", DisplayValue::Number(disk.term));
    }
}

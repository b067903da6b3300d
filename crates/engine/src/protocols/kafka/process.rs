//! The `Protocol` implementation, which dispatches events to a broker or the controller.

use super::broker::Broker;
use super::controller::Controller;
use super::disk::Disk;
use super::invariants::Invariants;
use super::message::Message;
use super::settings::KafkaSettings;
use crate::sim::cluster::term_and_role::{Role, RoleState, Term};
use crate::sim::protocol::{self, Disk as _, Protocol, WriteId};
use crate::sim::{
    AdminCommand, Effects, NodeSet, ProcessId, Reason, Request, RequestId, Response, Rule, ShortText, WriteDigest,
};

pub type Fx<'a> = Effects<'a, Process>;

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('A', number)
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    /// On a broker, triggers the next heartbeat. On the controller, triggers the check for expired sessions.
    Heartbeat,
    /// On a follower, triggers a fetch retry. On the leader, triggers the responses to delayed fetches.
    Fetch,
    /// Fires on the leader, which asks to remove lagging followers from the in-sync replica set (ISR).
    LagCheck,
    /// Fires on the controller, which checks whether the preferred leader (broker 1) can take over again.
    Rebalance,
}

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = &["beat", "fetch", "lag", "balance"];
    const ROUTINE: &'static [&'static str] = &["beat", "fetch", "lag", "balance"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        [Timer::Heartbeat, Timer::Fetch, Timer::LagCheck, Timer::Rebalance][usize::from(number).min(3)]
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(clippy::large_enum_variant)]
pub enum Process {
    Broker(Broker),
    Controller(Controller),
}

impl Protocol for Process {
    type Settings = KafkaSettings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Checker = Invariants;

    const REQUIRES_MAJORITY: bool = false;
    const USES_SERVICE: bool = true;

    fn on_start(disk: &Disk, fx: &mut Fx<'_>) -> Process {
        if fx.me.is_node() {
            Process::Broker(Broker::boot(disk, fx))
        } else {
            Process::Controller(Controller::boot(disk, fx))
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        match self {
            Process::Broker(broker) => broker.on_message(from, message, fx),
            Process::Controller(controller) => controller.on_message(from, &message, fx),
        }
    }

    fn on_timer(&mut self, timer: Timer, fx: &mut Fx<'_>) {
        match (self, timer) {
            (Process::Broker(broker), Timer::Heartbeat) => broker.on_heartbeat_timer(fx),
            (Process::Broker(broker), Timer::Fetch) => broker.on_fetch_timeout(fx),
            (Process::Broker(broker), _) => broker.maybe_shrink_isr(fx),
            (Process::Controller(controller), Timer::Rebalance) => controller.rebalance(fx),
            (Process::Controller(controller), _) => controller.expire_sessions(fx),
        }
    }

    fn on_persisted(&mut self, write_id: WriteId, fx: &mut Fx<'_>) {
        if let Process::Broker(broker) = self {
            broker.on_saved(write_id, fx);
        }
    }

    fn on_client_request(&mut self, id: RequestId, request: Request, fx: &mut Fx<'_>) {
        match (self, request) {
            (Process::Broker(broker), Request::Write(text)) => broker.write(id, text.to_u64(), fx),
            (Process::Broker(broker), Request::Read(_)) if broker.leader_state.is_some() => {
                fx.respond(id, Response::Read { as_of: broker.high_watermark.into() });
            }
            _ => fx.respond(id, Response::Rejected(Reason("not_the_leader"))),
        }
    }

    fn on_repeated_write(&mut self, id: RequestId, value: ShortText, fx: &mut Fx<'_>) -> bool {
        let Process::Broker(broker) = self else { return false };
        broker.write_once(id, value.to_u64(), fx)
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        match (self, command) {
            (Process::Controller(controller), AdminCommand::Transfer(to)) => controller.transfer_leadership(to, fx),
            (Process::Broker(broker), AdminCommand::Fenced(token))
                if token.number > broker.partition.leader_epoch.into() =>
            {
                broker.step_down(fx);
            }
            (Process::Broker(broker), AdminCommand::Resign) if fx.settings.controlled_shutdown => {
                broker.request_shutdown(fx);
            }
            (Process::Controller(controller), AdminCommand::SettingsChanged) => controller.apply_settings(fx),
            (_, AdminCommand::SettingsChanged) => {}
            (Process::Controller(_), _) => fx.ignore(Reason("unsupported_by_controller")),
            _ => fx.ignore(Reason("only_the_controller_appoints")),
        }
    }

    fn digest_at(&self, offset: u64) -> Option<WriteDigest> {
        match self {
            Process::Broker(broker) => broker.disk.digest_at(offset),
            Process::Controller(_) => None,
        }
    }

    /// The controller needs a live ISR or ELR member, unless unclean elections are allowed.
    fn has_election_quorum(&self, available: NodeSet, settings: &KafkaSettings) -> bool {
        let Process::Controller(controller) = self else { return true };
        let electable = controller.partition.isr | controller.partition.fallback_leaders();
        settings.unclean_election || available.nodes().any(|broker| electable & 1 << broker.number() != 0)
    }

    fn role_state(&self) -> RoleState {
        let Process::Broker(broker) = self else { return RoleState { label_id: "controller", ..RoleState::default() } };
        let epoch = broker.partition.leader_epoch;
        let term = (epoch > 0).then(|| Term::new(epoch.into()));
        let is_leader = broker.leader_state.is_some();
        let label_id = match (is_leader, broker.partition.is_in_sync(broker.me)) {
            (true, _) => "leader",
            (false, true) => "in_sync",
            (false, false) if broker.partition.is_in_elr(broker.me) => "eligible",
            (false, false) => "out_of_sync",
        };
        let leader = broker.partition.leader;
        RoleState {
            role: if is_leader { Role::Leader } else { Role::Follower },
            label_id,
            term,
            leader: (leader > 0).then_some(ProcessId::Node(leader)),
            token: term.filter(|_| is_leader),
        }
    }
}

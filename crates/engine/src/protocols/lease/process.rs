//! The `Protocol` implementation, which dispatches events to a candidate or the lease service.

use super::candidate::Candidate;
use super::disk::Disk;
use super::invariants::Invariants;
use super::message::Message;
use super::service::Service;
use super::settings::LeaseSettings;
use crate::sim::cluster::term_and_role::{Role, RoleState, Term};
use crate::sim::protocol::{self, Protocol, ProtocolSettings};
use crate::sim::{AdminCommand, Effects, ProcessId, Reason, Request, RequestId, Response, Rule};

pub type Fx<'a> = Effects<'a, Process>;

pub(super) const fn rule(number: u8) -> Rule {
    Rule::new('L', number)
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Timer {
    Poll,
    Deadline,
    /// Fires on the lease service when the holder has not renewed the lease in time.
    Expiry,
    /// Fires when a Patroni agent stops waiting for the other agents' replies.
    Status,
    /// Fires when a Patroni agent has stopped its primary.
    Demotion,
}

impl protocol::Timer for Timer {
    const NAMES: &'static [&'static str] = &["poll", "deadline", "expiry", "status", "demotion"];
    const ROUTINE: &'static [&'static str] = &["poll", "status", "demotion"];

    fn number(self) -> u8 {
        self as u8
    }

    fn from_number(number: u8) -> Timer {
        [Timer::Poll, Timer::Deadline, Timer::Expiry, Timer::Status, Timer::Demotion][usize::from(number).min(4)]
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(clippy::large_enum_variant, reason = "all but one process are candidates")]
pub enum Process {
    Candidate(Candidate),
    Service(Service),
}

impl Protocol for Process {
    type Settings = LeaseSettings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Checker = Invariants;

    const REQUIRES_MAJORITY: bool = false;
    const USES_SERVICE: bool = true;
    const TERM_CAN_BE_TOKEN: bool = true;

    fn on_start(disk: &Disk, fx: &mut Fx<'_>) -> Process {
        if fx.me.is_node() {
            Process::Candidate(Candidate::boot(fx))
        } else {
            Process::Service(Service::boot(disk, fx))
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        match self {
            Process::Candidate(candidate) => candidate.on_message(from, message, fx),
            Process::Service(service) => service.on_message(from, message, fx),
        }
    }

    fn on_timer(&mut self, timer: Timer, fx: &mut Fx<'_>) {
        match (self, timer) {
            (Process::Candidate(candidate), Timer::Poll) => candidate.poll(fx),
            (Process::Candidate(candidate), Timer::Status) => candidate.finish_survey(fx),
            (Process::Candidate(candidate), Timer::Demotion) => candidate.on_database_stopped(fx),
            (Process::Candidate(candidate), _) => candidate.on_deadline(fx),
            (Process::Service(service), _) => service.expire(fx),
        }
    }

    fn on_client_request(&mut self, id: RequestId, request: Request, fx: &mut Fx<'_>) {
        let is_database_read = matches!(request, Request::Read(_)) && fx.settings.has_writable_databases();
        let reason = if is_database_read { "reads_not_simulated" } else { "keeps_no_values" };
        fx.respond(id, Response::Rejected(Reason(reason)));
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Fx<'_>) {
        let Process::Candidate(candidate) = self else {
            if command != AdminCommand::SettingsChanged {
                fx.ignore(Reason("nothing_to_do"));
            }
            return;
        };
        match command {
            AdminCommand::Resign => candidate.switch_over(None, fx),
            AdminCommand::Transfer(successor) if fx.settings.compare_wal => candidate.switch_over(successor, fx),
            AdminCommand::Fenced(_) => candidate.resign(fx),
            AdminCommand::TimeoutNow => candidate.poll(fx),
            AdminCommand::SettingsChanged => candidate.uses_sequencer = fx.settings.sequencer,
            _ => fx.ignore(Reason("nothing_to_do")),
        }
    }

    fn suspends_work(&self) -> bool {
        matches!(self, Process::Candidate(candidate) if candidate.suspends_work)
    }

    fn role_state(&self) -> RoleState {
        let Process::Candidate(candidate) = self else {
            return RoleState { label_id: "service", ..RoleState::default() };
        };
        // A leader reports the term that it acquired, even if the record has changed since.
        let observed = candidate.observed.map(|(lease, _)| lease).filter(|lease| lease.transitions > 0);
        let term = candidate.leader_term.or(observed.map(|lease| lease.transitions)).map(Term::new);
        // The record may still name this candidate after it has stepped down.
        let me = ProcessId::Node(candidate.me);
        let holder = observed.filter(|lease| lease.holder > 0).map(|lease| ProcessId::Node(lease.holder));
        let is_leader = candidate.is_leader();
        RoleState {
            role: if is_leader { Role::Leader } else { Role::Follower },
            label_id: match is_leader {
                true if candidate.suspends_work => "in_jeopardy",
                true => "holder",
                false => "candidate",
            },
            term,
            leader: if is_leader { Some(me) } else { holder.filter(|&holder| holder != me) },
            token: term.filter(|_| is_leader && candidate.uses_sequencer),
        }
    }
}

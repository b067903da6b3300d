//! A node that passes each event to the script and applies the effects that the handler requests.

use super::invariants::Checker;
use super::parts::{CustomDisk, CustomMessage, CustomTimer};
use super::settings::CustomSettings;
use crate::call::{Call, Trigger};
use crate::failure::Failure;
use crate::outcome::{Effect, Outcome, ScriptRole, Status};
use crate::script::Script;
use crate::shared_text::SharedText;
use conclave_engine::accounts::Explained;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState, Term};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{AdminCommand, Effects, NodeSet, Note, ProcessId, Reason};
use conclave_text::t;

/// Limit on the undelivered messages in the cluster.
const MAX_BACKLOG: usize = 10_000;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CustomNode {
    pub(super) size: u8,
    pub(super) election_timer: Option<u8>,
    /// `node.disk` as the script sees it, including changes that aren't durable yet.
    pub(super) disk: SharedText,
    pub(super) memory: SharedText,
    pub(super) status: Status,
    pub(crate) script_code: Option<&'static str>,
    pub(crate) last_call: Option<Call>,
    /// The line of the latest error, whether it came from the watchdog, and its text ID.
    pub(super) failure: Option<(Option<u32>, bool, u64)>,
    /// A node that exceeded a limit handles no further events until it restarts.
    is_halted: bool,
    is_flooded: bool,
}

impl CustomNode {
    fn handle(&mut self, trigger: Trigger, fx: &mut Effects<'_, Self>) {
        let Some(script) = fx.settings.script.filter(|_| !self.is_halted) else {
            return fx.ignore(Reason("script_halted"));
        };
        let (disk, memory) = (self.disk.clone(), self.memory.clone());
        let call = Call { node: fx.me.number(), size: self.size, disk, memory, trigger };
        match &*call.run(script) {
            Ok(_) if self.is_flooded => self.fail(&Failure::limit(t!("custom-error-flood")), fx),
            Ok(outcome) => self.apply(outcome, script, fx),
            Err(failure) => self.fail(failure, fx),
        }
        self.last_call = Some(call);
    }

    fn apply(&mut self, outcome: &Outcome, script: &Script, fx: &mut Effects<'_, Self>) {
        if outcome.disk != self.disk {
            self.disk.clone_from(&outcome.disk);
            fx.persist(outcome.disk.clone());
        }
        self.memory.clone_from(&outcome.memory);
        self.status = outcome.status;
        for effect in &outcome.effects {
            match *effect {
                Effect::Send(to, ref payload) => {
                    fx.settings.texts.add(&payload.text);
                    let shape = script.shapes[usize::from(payload.kind)];
                    for peer in fx.peers().filter(|peer| to.is_none_or(|to| to == peer.number())) {
                        fx.send_after(fx.last_write(), peer, CustomMessage { payload: payload.clone(), shape });
                    }
                }
                Effect::SetTimer(timer, low, high) => {
                    let duration = fx.random_between(low, high);
                    fx.set_timer(CustomTimer(timer), duration);
                }
                Effect::ClearTimer(timer) => fx.cancel_timer(CustomTimer(timer)),
                Effect::Log(ref text) => add_note(Note::ScriptLogged { text: text.id() }, text, fx),
            }
        }
    }

    fn fail(&mut self, failure: &Failure, fx: &mut Effects<'_, Self>) {
        let text = failure.text();
        self.failure = Some((failure.line, failure.is_too_slow, text.id()));
        self.is_halted = failure.halts_node;
        add_note(Note::ScriptFailed { text: text.id() }, &text, fx);
    }
}

fn add_note(note: Note, text: &SharedText, fx: &mut Effects<'_, CustomNode>) {
    fx.settings.texts.add(text);
    fx.note(note);
}

impl Explained for CustomNode {}

impl Protocol for CustomNode {
    type Settings = CustomSettings;
    type Message = CustomMessage;
    type Timer = CustomTimer;
    type Disk = CustomDisk;
    type Checker = Checker;

    fn on_start(disk: &CustomDisk, fx: &mut Effects<'_, Self>) -> CustomNode {
        let mut node = CustomNode {
            size: fx.topology.nodes,
            election_timer: fx.settings.script.and_then(|script| script.election_timer),
            disk: disk.0.clone(),
            memory: SharedText::empty_object(),
            status: Status::default(),
            script_code: fx.settings.script.map(|script| script.code),
            last_call: None,
            failure: None,
            is_halted: false,
            is_flooded: false,
        };
        node.handle(Trigger::Start, fx);
        node
    }

    fn on_message(&mut self, from: ProcessId, message: CustomMessage, fx: &mut Effects<'_, Self>) {
        let CustomMessage { payload, .. } = message;
        self.handle(Trigger::Message { from: from.number(), kind: payload.kind, text: payload.text }, fx);
    }

    fn on_timer(&mut self, timer: CustomTimer, fx: &mut Effects<'_, Self>) {
        self.handle(Trigger::Timer(timer.0), fx);
    }

    fn role_state(&self) -> RoleState {
        let (role, label_id) = match self.status.role {
            ScriptRole::Follower => (Role::Follower, "follower"),
            ScriptRole::Candidate => (Role::Candidate, "candidate"),
            ScriptRole::Leader => (Role::Leader, "leader"),
        };
        let (term, leader) = (self.status.term.map(Term::new), self.status.leader.map(ProcessId::Node));
        RoleState { role, label_id, term, leader, token: term.filter(|_| role == Role::Leader) }
    }

    fn check_backlog(&mut self, count: impl FnOnce() -> usize) {
        self.is_flooded = count() > MAX_BACKLOG;
    }

    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Effects<'_, Self>) {
        match (command, self.election_timer.map(CustomTimer).filter(|&timer| fx.is_running(timer))) {
            (AdminCommand::SettingsChanged, _) => {}
            (AdminCommand::TimeoutNow, Some(timer)) => {
                fx.cancel_timer(timer);
                self.on_timer(timer, fx);
            }
            (AdminCommand::TimeoutNow, None) => fx.ignore(Reason("no_election_timer")),
            _ => fx.ignore(Reason("nothing_to_do")),
        }
    }

    fn has_election_quorum(&self, available: NodeSet, _: &CustomSettings) -> bool {
        available.len() > usize::from(self.size) / 2
    }
}

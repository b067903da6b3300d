//! One simulation step as a listing sees it: the step's events, and its process's state before and after them.

use super::requirement::Configuration;
use conclave_engine::sim::cluster::term_and_role::RoleState;
use conclave_engine::sim::network::message::{ABSENT, MessageKind};
use conclave_engine::sim::{
    DisplayValue, Event, EventKind, Fault, Inspection, MILLISECOND, MessageRef, Micros, NodeIds, Note, NoteKind,
    ProcessId, Rule, Simulation, Value, VoterStatus,
};

/// A process's state at one moment. Values are looked up by the IDs of the inspector's rows.
#[derive(Default)]
pub(super) struct State {
    pub inspection: Inspection,
    /// When the last disk write that was pending in this snapshot completes. Until then, the inspector rows that show
    /// the disk lag behind memory.
    disk_idle_at: Micros,
}

impl State {
    pub fn capture(sim: &dyn Simulation, process: ProcessId) -> State {
        let disk_idle_at = sim.node(process).disk().busy_until;
        State { inspection: sim.inspect(process), disk_idle_at }
    }

    pub fn role(&self) -> RoleState {
        self.inspection.role_state
    }

    /// The number of the process's term or epoch, as it is in memory.
    pub fn term(&self) -> Option<u64> {
        self.role().term.map(|term| term.number)
    }

    pub fn value(&self, id: &str) -> Option<&DisplayValue> {
        // The card comes first, because it shows memory where a row of the same name shows the disk.
        self.inspection.card.iter().chain(&self.inspection.rows).find(|row| row.id == id).map(|row| &row.value)
    }

    pub fn number(&self, id: &str) -> Option<u64> {
        match self.value(id)? {
            DisplayValue::Number(number) => Some(*number),
            _ => None,
        }
    }

    pub fn process(&self, id: &str) -> Option<ProcessId> {
        match self.value(id)? {
            DisplayValue::Process(process) => Some(*process),
            _ => None,
        }
    }

    pub fn processes(&self, id: &str) -> &[ProcessId] {
        match self.value(id) {
            Some(DisplayValue::Processes(processes)) => processes,
            _ => &[],
        }
    }

    pub fn text(&self, id: &str) -> Option<&str> {
        match self.value(id)? {
            DisplayValue::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Formats the voters that count toward the process's quorum, plus those in `extra`, as in `N1, N3 (2 of 5)`.
    pub fn tally(&self, extra: &[ProcessId]) -> Option<String> {
        let voters = &self.inspection.quorum.as_ref()?.voters;
        let counted = voters.iter().filter(|(voter, status)| *status == VoterStatus::Counted || extra.contains(voter));
        let counted: Vec<ProcessId> = counted.map(|(voter, _)| *voter).collect();
        Some(format!("{} ({} of {})", list(&counted), counted.len(), voters.len()))
    }
}

/// Formats processes as `N1, N3`.
pub(super) fn list(processes: &[ProcessId]) -> String {
    match processes {
        [] => "no node".into(),
        _ => processes.iter().map(ProcessId::to_string).collect::<Vec<_>>().join(", "),
    }
}

pub(super) fn milliseconds(duration: Micros) -> String {
    format!("{} ms", duration / MILLISECOND)
}

pub(super) struct Step<'a> {
    /// The simulation after the step.
    pub sim: &'a dyn Simulation,
    pub me: ProcessId,
    /// The step's events. The first is its trigger, such as a delivery or a timeout.
    pub events: &'a [&'a Event],
    pub before: &'a State,
    pub after: &'a State,
    /// The process's state just after it last ran a pseudocode line that begins an election.
    pub at_election_start: Option<&'a State>,
}

impl Step<'_> {
    fn trigger(&self) -> &Event {
        self.events[0]
    }

    fn kind(&self, message: &MessageRef) -> Option<&'static MessageKind> {
        self.sim.message_kinds().get(usize::from(message.kind))
    }

    fn delivery(&self) -> Option<(&'static MessageKind, &MessageRef)> {
        let EventKind::Delivered { message } = &self.trigger().kind else { return None };
        Some((self.kind(message)?, message))
    }

    /// The ID of the received message's kind.
    pub fn received(&self) -> Option<&'static str> {
        self.delivery().map(|(kind, _)| kind.id)
    }

    pub fn sender(&self) -> Option<ProcessId> {
        self.delivery().map(|(_, message)| message.from)
    }

    /// The value of the field `name` in the message that the process received in this step, if any.
    pub fn field(&self, name: &str) -> Option<u64> {
        self.delivery().and_then(|message| read_field(message, name))
    }

    /// The IDs that Ring and Bully compare.
    pub fn ids(&self) -> &NodeIds {
        &self.sim.labels().ids
    }

    pub fn sent(&self) -> impl Iterator<Item = (&'static MessageKind, &MessageRef)> {
        self.own_events().filter_map(|event| match &event.kind {
            EventKind::Sent { message, .. } => Some((self.kind(message)?, message)),
            _ => None,
        })
    }

    /// Finds the first message of type `kind` that the process sent in this simulation step, and returns the value of
    /// its field `name`.
    pub fn sent_field(&self, kind: &str, name: &str) -> Option<u64> {
        self.sent().find(|(sent, _)| sent.id == kind).and_then(|message| read_field(message, name))
    }

    pub fn recipients(&self, kind: &str) -> Vec<ProcessId> {
        self.sent().filter(|(sent, _)| sent.id == kind).map(|(_, message)| message.to).collect()
    }

    /// The step's events, without messages that an earlier step created and that were only waiting for the disk.
    fn own_events(&self) -> impl Iterator<Item = &Event> {
        let releases_messages = matches!(self.trigger().kind, EventKind::Persisted { .. } | EventKind::Resumed { .. });
        let is_own = move |event: &&Event| !(releases_messages && matches!(event.kind, EventKind::Sent { .. }));
        self.events.iter().copied().filter(is_own)
    }

    pub fn timer(&self) -> Option<&'static str> {
        let EventKind::TimerFired { timer } = self.trigger().kind else { return None };
        self.sim.timer_names().get(usize::from(timer)).copied()
    }

    /// The user's or script's action that triggered the step.
    pub fn action(&self) -> Option<&Fault> {
        let EventKind::Action { index } = self.trigger().kind else { return None };
        self.sim.history().actions.get(index as usize).map(|action| &action.fault)
    }

    pub fn has_started(&self) -> bool {
        self.events.iter().any(|event| matches!(event.kind, EventKind::Started { .. }))
    }

    pub fn has_crashed(&self) -> bool {
        self.events.iter().any(|event| matches!(event.kind, EventKind::Crashed))
    }

    pub fn rules(&self) -> impl Iterator<Item = Rule> {
        self.own_events().filter_map(|event| event.rule)
    }

    pub fn reason(&self) -> Option<&'static str> {
        self.trigger().reason.map(|reason| reason.0)
    }

    pub fn notes(&self) -> impl Iterator<Item = Note> {
        self.events.iter().filter_map(|event| event.note())
    }

    pub fn has_note(&self, kind: NoteKind) -> bool {
        self.notes().any(|note| note.kind() == kind)
    }

    /// The process's state before the step. `None` if a disk write may have been pending, so that the values on disk
    /// could differ from those in memory.
    pub fn durable_before(&self) -> Option<&State> {
        (self.before.disk_idle_at < self.sim.now() || self.before.disk_idle_at == 0).then_some(self.before)
    }

    /// The process's settings. They allow for leadership transfers, because the step's events show whether it is one.
    pub fn configuration(&self) -> Configuration<'_> {
        Configuration { sim: self.sim, process: self.me, has_transfers: true, preset: "" }
    }

    pub fn setting(&self, id: &str) -> Option<Value> {
        self.configuration().setting(id)
    }

    /// The process's value for the duration setting `id`, formatted as in `150 ms`.
    pub fn duration_setting(&self, id: &str) -> Option<String> {
        let Value::Duration(duration) = self.setting(id)? else { return None };
        Some(milliseconds(duration))
    }

    pub fn is_disabled(&self, switch: &str) -> bool {
        self.configuration().is_disabled(switch)
    }

    /// Whether this step changed which node, if any, the process considers the leader.
    pub fn has_leader_changed(&self) -> bool {
        self.before.role().leader != self.after.role().leader
    }
}

fn read_field((kind, message): (&MessageKind, &MessageRef), name: &str) -> Option<u64> {
    let position = kind.fields.iter().position(|field| *field == name)?;
    Some(message.values[position]).filter(|&value| value != ABSENT)
}

/// Evaluates an expression for the first of a step's notes that matches a pattern. `None` if no note does.
macro_rules! from_note {
    ($step:expr, $pattern:pat => $value:expr) => {
        $step.notes().find_map(|note| if let $pattern = note { Some($value) } else { None })
    };
}
pub(super) use from_note;

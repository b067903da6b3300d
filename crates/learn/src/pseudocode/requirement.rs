//! The settings under which a line of pseudocode, or one wording of it, is part of the algorithm.

use conclave_engine::sim::{DISABLED_RULES_KEY, Field, FieldKind, ProcessId, Simulation, Value, disabled_rule_ids};

/// A test on how the algorithm is configured. A variant's first string is the ID of a setting.
#[derive(Clone, Copy)]
pub(super) enum Requirement {
    Always,
    /// The process's setting is true, or isn't zero.
    On(&'static str),
    Off(&'static str),
    /// The setting is on at some node, so every node must handle the messages that result from it.
    OnAnyNode(&'static str),
    /// The process's setting is a count of at least this much.
    AtLeast(&'static str, u64),
    /// The process's setting is the choice with this ID.
    Is(&'static str, &'static str),
    /// The run includes a leadership transfer, which has no setting.
    Transfers,
    /// The run uses the preset with this name.
    Preset(&'static str),
    AllOf(&'static [Requirement]),
    AnyOf(&'static [Requirement]),
}

/// The algorithm as one process is configured to run it.
#[derive(Clone, Copy)]
pub(super) struct Configuration<'a> {
    pub sim: &'a dyn Simulation,
    pub process: ProcessId,
    pub has_transfers: bool,
    pub preset: &'a str,
}

impl Configuration<'_> {
    pub fn meets(&self, requirement: Requirement) -> bool {
        match requirement {
            Requirement::Always => true,
            Requirement::On(id) => self.is_on(id),
            Requirement::Off(id) => !self.is_on(id),
            Requirement::OnAnyNode(id) => {
                self.sim.topology().nodes().any(|process| Configuration { process, ..*self }.is_on(id))
            }
            Requirement::AtLeast(id, minimum) => matches!(self.setting(id), Some(Value::Count(n)) if n >= minimum),
            Requirement::Is(id, choice) => self.choice(id) == Some(choice),
            Requirement::Transfers => self.has_transfers,
            Requirement::Preset(name) => self.preset == name,
            Requirement::AllOf(all) => all.iter().all(|&requirement| self.meets(requirement)),
            Requirement::AnyOf(any) => any.iter().any(|&requirement| self.meets(requirement)),
        }
    }

    pub fn setting(&self, id: &str) -> Option<Value> {
        Some(self.sim.setting(self.process, self.field(id)?.key))
    }

    pub fn is_disabled(&self, switch: &str) -> bool {
        let Value::Count(mask) = self.sim.setting(self.process, DISABLED_RULES_KEY) else { return false };
        mask != 0 && disabled_rule_ids(self.sim.switches(), mask).any(|id| id == switch)
    }

    fn field(&self, id: &str) -> Option<&'static Field> {
        let field = self.sim.setting_fields().iter().find(|field| field.id == id);
        debug_assert!(field.is_some(), "a listing names the unknown setting `{id}`");
        field
    }

    fn is_on(&self, id: &str) -> bool {
        matches!(
            self.setting(id),
            Some(Value::Bool(true) | Value::Count(1..) | Value::Duration(1..) | Value::Range(_, 1..))
        )
    }

    fn choice(&self, id: &str) -> Option<&'static str> {
        match (self.field(id)?.kind, self.setting(id)?) {
            (FieldKind::Choice(choices), Value::Choice(index)) => choices.get(usize::from(index)).copied(),
            _ => None,
        }
    }
}

//! Maps each action button to its fault and label, based on the target node's state.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::session::suggestion::next_suggestion;
use conclave_engine::sim::faults::descriptions::{self, ACTIONS, ButtonCondition};
use conclave_engine::sim::{DiskConfig, Fault, Node, ProcessId, ShortText, Simulation, Status, Target};
use conclave_learn::partition_writes::next_write_value;
use conclave_learn::suggestion::{Suggestion, adapt_for_store};
use conclave_state::selection::Selection;
use conclave_text::{Words, fill_template, t, with_names};
use leptos::prelude::*;

/// A button such as Crash/Restart, identified by its name in `ACTIONS`. Its effect depends on the node's state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ButtonAction(pub &'static str);

/// Actions that have a dedicated button. The rest appear only in the node's context menu.
#[allow(non_upper_case_globals)]
impl ButtonAction {
    pub const CrashOrRestart: ButtonAction = ButtonAction("CrashOrRestart");
    pub const PauseOrResume: ButtonAction = ButtonAction("PauseOrResume");
    pub const IsolateOrRejoin: ButtonAction = ButtonAction("CutOffOrRejoin");
    pub const TimeOutNow: ButtonAction = ButtonAction("TimeOutNow");
    pub const Write: ButtonAction = ButtonAction("Write");
    pub const Read: ButtonAction = ButtonAction("Read");
    pub const Heal: ButtonAction = ButtonAction("Heal");
}

/// How a control applies its action: as a button does, or as a gesture on the stage.
pub type Apply = fn(Session, Fault);

/// The actions that have a key.
pub const SHORTCUTS: [(ButtonAction, &str); 7] = [
    (ButtonAction::CrashOrRestart, "K"),
    (ButtonAction::PauseOrResume, "P"),
    (ButtonAction::IsolateOrRejoin, "C"),
    (ButtonAction::TimeOutNow, "T"),
    (ButtonAction::Write, "W"),
    (ButtonAction::Read, "R"),
    (ButtonAction::Heal, "H"),
];

/// The current appearance of an action button.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ButtonLabel {
    /// Text without the target: `Crash`.
    pub verb: String,
    /// Text with the target: `Crash N3`.
    pub full: String,
    pub enabled: bool,
}

impl ButtonAction {
    pub fn shortcut(self) -> Option<&'static str> {
        SHORTCUTS.iter().find(|(action, _)| *action == self).map(|&(_, key)| key)
    }

    /// All actions that target a single node, in menu order.
    pub fn node_actions() -> Vec<ButtonAction> {
        let mut actions: Vec<ButtonAction> = Vec::new();
        for description in ACTIONS.iter().filter(|description| description.fault.target().is_some()) {
            let action = description.button.map(|button| ButtonAction(button.name));
            actions.extend(action.filter(|action| !actions.contains(action)));
        }
        actions
    }

    /// Picks the fault that this button injects now, such as crash or restart: the first that applies to `target`, or
    /// else the button's first. Returns the fault, its label ID and whether it applies.
    fn current_variant(
        self,
        sim: &dyn Simulation,
        target: Option<ProcessId>,
    ) -> Option<(&'static Fault, &'static str, bool)> {
        let applies = |fault: &Fault, condition: ButtonCondition| match target {
            Some(process) => meets_condition(sim, process, condition),
            None => fault.target().is_none(),
        };
        let if_this_button = |description: &'static descriptions::ActionTemplate| {
            description.button.filter(|button| button.name == self.0).map(|button| (&description.fault, button))
        };
        let variants = ACTIONS.iter().filter_map(if_this_button);
        let candidates = variants.map(|(fault, button)| (fault, button.label_id, applies(fault, button.condition)));
        // A disabled button reads "Isolate" rather than "Reconnect".
        candidates.min_by_key(|&(fault, _, enabled)| (!enabled, !enabled && matches!(fault, Fault::Rejoin(_))))
    }

    /// The button's label for `target`. Most actions are disabled without a target.
    pub fn label(self, words: &Words, sim: &dyn Simulation, target: Option<ProcessId>) -> ButtonLabel {
        let (_, label_id, enabled) = self.current_variant(sim, target).unwrap_or((&Fault::Heal, "", false));
        let verb = words.name("button", label_id);
        let target_name = |_: &str| target.map(|process| process.to_string());
        let full = match (words.find(&format!("button.{label_id}.whom")), target) {
            (Some(template), _) => fill_template(template, target_name).trim_end_matches([':', ' ']).to_owned(),
            (None, Some(process)) => format!("{verb}: {process}"),
            (None, None) => verb.clone(),
        };
        ButtonLabel { verb, full: with_names(sim, full), enabled }
    }

    /// The node that this button acts on: the selected node, or else the leader. With no node selected, Restart and
    /// Resume take over where the run is waiting for them.
    pub fn target(self, session: Session) -> Option<ProcessId> {
        // A node stays selected after its crash, but can't take a write.
        let takes_writes = |process| session.with_sim(|sim| status_of(sim, process) == Some(Status::Up));
        if let Some(Selection::Process(process)) = session.selected().get_untracked()
            && process != ProcessId::Store
            && (self != ButtonAction::Write || takes_writes(process))
        {
            return session.target();
        }
        let leader = session.leader();
        let needs_recovery = leader.is_none() || untrack(|| next_suggestion(session)) == Suggestion::Restart;
        session.with_sim(|sim| {
            // Without a leader, Restart and Resume prefer the node that led last.
            let lost_leader = sim.facts().tenures().last().map(|tenure| tenure.process).filter(|_| leader.is_none());
            let candidates = || lost_leader.into_iter().chain(sim.topology().all()).filter(|_| needs_recovery);
            let first = |status| candidates().find(|&node| status_of(sim, node) == Some(status));
            let waiting = match self {
                ButtonAction::CrashOrRestart => first(Status::Down),
                ButtonAction::PauseOrResume => paused_stale_leader(sim).or_else(|| first(Status::Paused)),
                ButtonAction::Write if !sim.elects_leader() => {
                    let is_idle = |node| sim.inspect(node).acceptor.is_some_and(|acceptor| acceptor.wants.is_none());
                    sim.topology().nodes().find(|&node| status_of(sim, node) == Some(Status::Up) && is_idle(node))
                }
                _ => return leader,
            };
            waiting.or(leader)
        })
    }

    /// Explains why the protocol lacks this action: election-only protocols have no reads or writes.
    pub fn unsupported_reason(self, session: Session) -> Option<&'static str> {
        match self {
            ButtonAction::Write if session.with_sim(|sim| sim.has_writable_databases()) => None,
            ButtonAction::Write | ButtonAction::Read => session.words().election_only_reason(),
            _ => None,
        }
    }

    pub fn perform(self, session: Session, target: Option<ProcessId>) {
        self.perform_with(session, target, Session::apply_button_action);
    }

    pub fn perform_with(self, session: Session, target: Option<ProcessId>, apply: Apply) {
        if let Some(reason) = self.unsupported_reason(session) {
            return session.show_notice(t!("action-refused", reason));
        }
        if self == ButtonAction::Write && !session.with_sim(|sim| sim.elects_leader()) {
            return Overlays::from_context().proposal.set(true);
        }
        if target.is_none() && self != ButtonAction::Heal {
            return session.show_notice(t!("faults-select-node-first").into());
        }
        let fault = session.with_sim(|sim| self.fault(sim, target));
        apply(session, fault);
    }

    fn fault(self, sim: &dyn Simulation, target: Option<ProcessId>) -> Fault {
        let fault = self.current_variant(sim, target).map_or(&Fault::Heal, |(fault, ..)| fault);
        match target.map_or(fault.clone(), |process| fault.with_target(Target::Process(process))) {
            Fault::Write(_, via) => Fault::Write(next_write_value(sim), via),
            Fault::Read(_, via) => Fault::Read(ShortText::new("x").unwrap_or_default(), via),
            fault if sim.has_workload() => adapt_for_store(fault),
            fault => fault,
        }
    }
}

fn meets_condition(sim: &dyn Simulation, process: ProcessId, condition: ButtonCondition) -> bool {
    // A button can briefly outlive its node.
    let Some(node) = sim.find_node(process) else { return false };
    let status = node.status();
    match condition {
        ButtonCondition::Always => true,
        ButtonCondition::Up => status == Status::Up,
        ButtonCondition::Paused => status == Status::Paused,
        ButtonCondition::Down => status == Status::Down,
        ButtonCondition::Alive => status != Status::Down,
        ButtonCondition::CustomDisk => node.disk().config != DiskConfig::default(),
        ButtonCondition::Isolated => is_isolated(sim, process),
    }
}

/// `None` if the cluster has no such process.
pub fn status_of(sim: &dyn Simulation, process: ProcessId) -> Option<Status> {
    sim.find_node(process).map(Node::status)
}

/// A paused leader that has been replaced without knowing it.
fn paused_stale_leader(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.resolve(Target::OldLeader).filter(|&node| sim.node(node).is_paused())
}

/// Whether the links between `process` and all other nodes are cut in both directions.
pub fn is_isolated(sim: &dyn Simulation, process: ProcessId) -> bool {
    sim.network().separates(process, sim.topology().nodes())
}

/// The button action that carries out a suggested next step, and the node it targets. `None` if no button does.
pub fn action_for(suggestion: Suggestion, sim: &dyn Simulation) -> Option<(ButtonAction, Option<ProcessId>)> {
    let leader = sim.leader();
    let first = |status| sim.topology().nodes().find(|&node| sim.node(node).status() == status);
    match suggestion {
        Suggestion::Crash => Some((ButtonAction::CrashOrRestart, leader)),
        Suggestion::Restart => match first(Status::Down) {
            None => Some((ButtonAction::PauseOrResume, first(Status::Paused))),
            crashed => Some((ButtonAction::CrashOrRestart, crashed)),
        },
        Suggestion::Partition => Some((ButtonAction::IsolateOrRejoin, leader)),
        Suggestion::Heal => Some((ButtonAction::Heal, None)),
        Suggestion::Pause | Suggestion::Resume | Suggestion::ResumeAndRetry => {
            Some((ButtonAction::PauseOrResume, sim.facts().earliest_rival().or(leader)))
        }
        _ => None,
    }
}

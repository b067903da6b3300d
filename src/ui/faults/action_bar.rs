//! The toolbar of fault buttons, plus undo and redo. Buttons target the selected node, or else the leader.

use super::node_actions::{ButtonAction, ButtonLabel};
use crate::ui::app::overlays::Overlays;
use crate::ui::loading::chunk_macro::part;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::button::{button, icon_button, key_cap};
use crate::ui::widgets::icon::{Glyph, dynamic_icon, icon};
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_text::action_text::describe_fault;
use conclave_text::t;
use leptos::task::spawn_local;

/// The process that an action button applies to.
#[derive(Clone, Copy)]
pub enum ButtonTarget {
    /// The selected node, or else the leader, as of the last panel refresh.
    SelectedOrLeader,
    Process(ProcessId),
}

impl ButtonTarget {
    fn resolve(self, session: Session, action: ButtonAction) -> Option<ProcessId> {
        match self {
            ButtonTarget::Process(process) => Some(process),
            ButtonTarget::SelectedOrLeader => action.target(session),
        }
    }

    fn is_implied(self, session: Session, action: ButtonAction) -> bool {
        matches!(self, ButtonTarget::Process(_)) || action.target(session) == session.target()
    }
}

/// How much text an action button shows. Its accessible name always includes the target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LabelStyle {
    Icon,
    /// The verb only: `Crash`.
    Verb,
    /// The verb and its target: `Crash leader`.
    Full,
}

/// A button that performs `action`. Its label follows the target's state.
pub fn action_button(session: Session, action: ButtonAction, target: ButtonTarget, style: LabelStyle) -> Piece {
    let label = move || {
        session.selected.track();
        let words = session.words();
        let label = session.with_sim_tracked(|sim| action.label(&words, sim, target.resolve(session, action)));
        ButtonLabel { enabled: label.enabled && action.unsupported_reason(&words).is_none(), ..label }
    };
    let names_leader = move || {
        let no_node_selected = session.selected.with(|selected| !matches!(selected, Some(Selection::Process(_))));
        // With several leaders, "leader" is ambiguous, so the label names the node.
        let has_single_leader = || !session.with_sim_tracked(|sim| sim.kernel().metrics.has_multiple_leaders());
        no_node_selected
            && style != LabelStyle::Verb
            && matches!(action, ButtonAction::CrashOrRestart | ButtonAction::PauseOrResume)
            && has_single_leader()
    };
    let text = move || {
        let ButtonLabel { verb, full, .. } = label();
        match action {
            _ if names_leader() => t!("faults-on-leader", verb),
            ButtonAction::Write | ButtonAction::Heal => verb,
            // Name the target if it differs from the node that the button is next to.
            _ if style == LabelStyle::Verb && target.is_implied(session, action) => verb,
            _ => full,
        }
    };
    // The accessible name must start with the visible text.
    let accessible_name = move || match target.resolve(session, action) {
        _ if !names_leader() => label().full,
        Some(process) => format!("{} {process}", text()),
        None => text(),
    };
    let class = if style == LabelStyle::Icon { "btn icon" } else { "btn" };
    let element = button(class, action.0, move || action.perform(session, target.resolve(session, action)))
        .keep_named(accessible_name)
        .flag("aria-disabled", move || !label().enabled)
        .put(dynamic_icon(move || label().icon));
    if style == LabelStyle::Icon { element } else { element.put(html("span", "act-text").says(text)) }
}

pub fn action_bar(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    let make_button = |make_button, style| action_button(session, make_button, ButtonTarget::SelectedOrLeader, style);
    let with_shortcut = |element: Piece, key| element.with("aria-keyshortcuts", key).put(key_cap(key));
    let partition = button("btn", "Partition", move || overlays.partition.set(true))
        .named(t!("faults-partition-title"))
        .put(icon(Glyph::Partition))
        .put(html("span", "act-text").text(t!("faults-partition")));
    html("div", "act-bar")
        .with("role", "group")
        .with("aria-label", t!("faults-toolbar"))
        .put(with_shortcut(make_button(ButtonAction::CrashOrRestart, LabelStyle::Full), "K"))
        .put(with_shortcut(make_button(ButtonAction::PauseOrResume, LabelStyle::Full), "P"))
        .put(make_button(ButtonAction::IsolateOrRejoin, LabelStyle::Icon))
        .put(make_button(ButtonAction::TimeOutNow, LabelStyle::Icon))
        .put(with_shortcut(partition, "X"))
        .put(with_shortcut(make_button(ButtonAction::Heal, LabelStyle::Full), "H"))
        .put(with_shortcut(make_button(ButtonAction::Write, LabelStyle::Full), "W"))
        .put_all(undo_redo_buttons(session))
}

part! { controls:
    /// Undoes or redoes the last action. Loaded lazily, because a new run has nothing to undo.
    fn undo_or_redo(session: Session, redo: bool) -> () { if redo { session.redo() } else { session.undo() } }
}

pub fn undo_redo_buttons(session: Session) -> [Piece; 2] {
    let undo_label = move || match session.undoable_action.get() {
        _ if session.undo_hooks.get()[0].is_some() => t!("faults-undo-text-edit").into(),
        Some(fault) => {
            session.with_sim(|sim| t!("faults-undo", action = describe_fault(&session.words(), sim, &fault, None)))
        }
        None => t!("faults-nothing-to-undo").into(),
    };
    let handler = |redo| move || spawn_local(async move { drop(undo_or_redo(session, redo).await) });
    let undo = button("btn icon quiet", "Undo", handler(false))
        .keep_named(undo_label)
        .with("aria-keyshortcuts", "Control+Z")
        .flag("aria-disabled", move || {
            session.undoable_action.with(Option::is_none) && session.undo_hooks.get()[0].is_none()
        })
        .put(icon(Glyph::Undo));
    let redo = icon_button("btn icon quiet", "Redo", t!("controls-redo"), Glyph::Redo, handler(true))
        .with("aria-keyshortcuts", "Control+Shift+Z")
        .flag("aria-disabled", move || !session.can_redo.get() && session.undo_hooks.get()[1].is_none());
    [undo, redo]
}

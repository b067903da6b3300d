//! The toolbar below the stage: partition, heal, split vote, undo and redo.

use super::action_bar::{ButtonTarget, LabelStyle, action_button, undo_redo_buttons};
use super::node_actions::ButtonAction;
use super::node_toolbar::node_toolbar;
use super::recovery_buttons::recovery_buttons;
use super::suggestion::next_suggestion;
use crate::ui::app::overlays::Overlays;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use crate::ui::store::workload_picker::lazy_workload_prompt;
use crate::ui::widgets::button::{button, key_cap};
use crate::ui::widgets::icon::{Glyph, icon};
use conclave_engine::sim::checks::leadership_metrics::Status;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::faults::{Fault, Target};
use conclave_learn::suggestion::Suggestion;
use conclave_text::t;
use leptos::prelude::document;

pub fn network_toolbar(session: Session, signals: StageSignals) -> Piece {
    let overlays = Overlays::from_context();
    let is_suggested = move |suggestion| move || next_suggestion(session) == suggestion;
    let partition = button("btn", "Partition", move || overlays.partition.set(true))
        .named(t!("faults-partition-title"))
        .with("aria-keyshortcuts", "X")
        .class_while("primary", is_suggested(Suggestion::Partition))
        .put(icon(Glyph::Partition))
        .text(t!("faults-partition"))
        .put(key_cap("X"));
    let heal = action_button(session, ButtonAction::Heal, ButtonTarget::SelectedOrLeader, LabelStyle::Full)
        .with("aria-keyshortcuts", "H")
        .class_while("primary", is_suggested(Suggestion::Heal))
        .put(key_cap("H"));
    let split = button("btn", "SplitVote", move || force_split_vote(session))
        .with("aria-keyshortcuts", "B")
        .class_while("primary", is_suggested(Suggestion::SplitVote))
        .only_while("hidden", move || {
            session.generation.track();
            !session.words().requires_majority()
        })
        .put(icon(Glyph::Clock))
        .text(t!("faults-split-vote"))
        .put(key_cap("B"));
    let row = html("div", "network-row").with("role", "group").with("aria-label", t!("controls-network"));
    let row = row.put(partition).put(heal).put(split).put_all(undo_redo_buttons(session));
    // The recovery buttons belong inside the stage, which is elsewhere in the DOM.
    if let Ok(Some(stage)) = document().query_selector("#stage .stage") {
        let _ = stage.append_child(recovery_buttons(session, signals).element());
    }
    html("div", "network").put(lazy_workload_prompt(session, signals)).put(node_toolbar(session, signals)).put(row)
}

/// Expires the election timeout of every running non-leader voter at once, so that each votes for itself.
pub fn force_split_vote(session: Session) {
    let candidates = session.with_sim(|sim| {
        let kernel = sim.kernel();
        let can_campaign = |process| {
            let slot = kernel.topology.slot(process);
            let is_live_voter = kernel.statuses[slot] == Status::Up && kernel.members.may_vote(process);
            is_live_voter && kernel.role_states[slot].role != Role::Leader
        };
        kernel.topology.nodes().filter(|&process| can_campaign(process)).collect::<Vec<_>>()
    });
    if candidates.is_empty() {
        return session.show_notice(t!("faults-no-candidates").into());
    }
    candidates.into_iter().for_each(|process| session.apply_action(Fault::TimeoutNow(Target::Process(process))));
}

//! The menu items that act on one node. The action bar's More menu and the node's own menu share them.

use super::membership::membership_changes;
use super::node_actions::{Apply, ButtonAction};
use crate::ui::session::Session;
use crate::ui::widgets::menu::{disabled_item, item};
use conclave_engine::sim::{Fault, ProcessId, Target};
use conclave_text::t;
use leptos::prelude::*;

const LEADER_ONLY_ACTIONS: [ButtonAction; 2] = [ButtonAction("HandOver"), ButtonAction("Resign")];
/// The actions that make no sense without a leader and a log.
const NOT_IN_SINGLE_DECREE: [ButtonAction; 2] = [ButtonAction("ForgetLeader"), ButtonAction::Read];
const WIPE: ButtonAction = ButtonAction("Wipe");
const FREEZE_AGENT: ButtonAction = ButtonAction("FreezeAgent");
const POWER_OFF: ButtonAction = ButtonAction("PowerOff");

pub(super) fn action_item(
    session: Session,
    action: ButtonAction,
    process: ProcessId,
    names_node: bool,
    apply: Apply,
) -> AnyView {
    let label = session.with_sim(|sim| action.label(&session.words(), sim, Some(process)));
    let text = if names_node { label.full } else { label.verb };
    match label.enabled {
        true => item(text, action.shortcut().filter(|_| !names_node), move || {
            action.perform_with(session, Some(process), apply)
        }),
        false => disabled_item(text),
    }
}

/// Everything that can be done to `process`, apart from the `omitted` actions.
pub(super) fn node_items(session: Session, process: ProcessId, omitted: &[ButtonAction], apply: Apply) -> Vec<AnyView> {
    let (is_leader, may_lead) =
        session.with_sim(|sim| (sim.node(process).is_leader(), sim.members().may_vote(process)));
    let is_follower = process.is_node() && !is_leader;
    let has_agent = process.is_node() && session.with_sim(|sim| sim.replication().is_some());
    // Elsewhere, nothing tells a dead machine from a crashed process.
    let has_connections = has_agent || session.with_sim(|sim| sim.notices_crashes() || sim.facts().app().is_some());
    let is_offered = |&action: &ButtonAction| {
        let is_hidden = omitted.contains(&action)
            || action == FREEZE_AGENT && !has_agent
            || action == POWER_OFF && !has_connections
            || is_follower && LEADER_ONLY_ACTIONS.contains(&action)
            || !session.elects_leader() && NOT_IN_SINGLE_DECREE.contains(&action);
        !is_hidden && action.unsupported_reason(session).is_none()
    };
    let actions = ButtonAction::node_actions().into_iter().filter(is_offered);
    let (wipe, others): (Vec<_>, Vec<_>) = actions.partition(|&action| action == WIPE);
    let mut items: Vec<_> =
        others.into_iter().map(|action| action_item(session, action, process, false, apply)).collect();
    let fault_item =
        |label: String, fault: Fault| item(session.with_names(label), None, move || apply(session, fault.clone()));
    if is_follower && may_lead && session.elects_leader() {
        let transfer = Fault::Transfer { from: Target::Leader, to: Some(Target::Process(process)) };
        items.push(fault_item(t!("faults-transfer-leadership", node = process), transfer));
    }
    items.extend(membership_changes(session, process).into_iter().map(|(label, fault)| fault_item(label, fault)));
    for action in wipe {
        items.push(action_item(session, action, process, false, apply));
        items.push(view! { <p class="menu-note">{t!("faults-wipe-warning")}</p> }.into_any());
    }
    items
}

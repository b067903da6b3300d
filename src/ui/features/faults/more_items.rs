//! The actions in the action bar's More menu.

use super::fault_bar::{describe_undo, has_cut_link};
use super::message_actions::step_by_step_item;
use super::node_actions::{ButtonAction, status_of};
use super::node_items::{action_item, node_items};
use super::partition_bar::start_partition;
use super::region_actions::region_items;
use super::split_vote::force_split_vote;
use crate::ui::browser::dom;
use crate::ui::browser::media::{has_phone_layout, is_play_on_phone};
use crate::ui::features::counterexamples::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::menu::{dialog_item, disabled_item, item, section, submenu};
use conclave_engine::sim::{ProcessId, Status};
use conclave_text::t;
use leptos::prelude::*;

/// A submenu, or on a phone the items themselves, so that each is two taps away.
fn group(title: &'static str, items: Vec<AnyView>) -> Vec<AnyView> {
    if has_phone_layout() { items } else { submenu(title, items).into_iter().collect() }
}

/// The top level has at most three entries for the node, four for the cluster and six for the run.
pub fn more_sections(session: Session) -> impl IntoView {
    let target = ButtonAction::CrashOrRestart.target(session);
    let node = match target {
        Some(process) => section(session.with_names(process.to_string()), grouped_node_items(session, process)),
        None => view! { <p class="menu-note">{t!("faults-select-node-first")}</p> }.into_any(),
    };
    let mut sections = [
        node,
        section(t!("settings-cluster"), cluster_items(session, target)),
        section(t!("menu-run"), run_items(session)),
    ];
    // On a phone, only Play's bar has Undo, and the node's actions would push it out of view.
    if has_phone_layout() && !is_play_on_phone() {
        sections.rotate_right(1);
    }
    Vec::from(sections)
}

/// The two most common actions on `process` that the action bar lacks, and a submenu with the others.
fn grouped_node_items(session: Session, process: ProcessId) -> Vec<AnyView> {
    let is_leader = session.with_sim(|sim| sim.node(process).is_leader());
    let takes_writes = is_leader || !session.elects_leader();
    let common =
        [ButtonAction::IsolateOrRejoin, if takes_writes { ButtonAction::Write } else { ButtonAction::TimeOutNow }];
    let supported = common.into_iter().filter(|action| action.unsupported_reason(session).is_none());
    let mut items: Vec<_> =
        supported.map(|action| action_item(session, action, process, false, Session::apply_button_action)).collect();
    let omitted = [ButtonAction::CrashOrRestart, ButtonAction::PauseOrResume, common[0], common[1]];
    items.extend(group(t!("menu-other-actions"), node_items(session, process, &omitted, Session::apply_button_action)));
    items
}

fn cluster_items(session: Session, target: Option<ProcessId>) -> Vec<AnyView> {
    let overlays = Overlays::from_context();
    let recovery = |process: ProcessId| {
        let action = match session.with_sim(|sim| status_of(sim, process))? {
            Status::Down => ButtonAction::CrashOrRestart,
            Status::Paused => ButtonAction::PauseOrResume,
            Status::Up => return None,
        };
        (Some(process) != target).then(|| action_item(session, action, process, true, Session::apply_button_action))
    };
    let topology = session.with_sim(|sim| sim.topology());
    let mut items = group(t!("menu-recover"), topology.all().filter_map(recovery).collect());
    let regions = session.with_sim(|sim| sim.labels().regions.clone());
    items.extend(group(
        t!("cluster-regions"),
        regions.iter().flat_map(|region| region_items(session, region, Session::apply_button_action)).collect(),
    ));
    let mut network = vec![item(t!("faults-partition-title"), Some("X"), move || start_partition(session, overlays))];
    if has_cut_link(session) {
        let heal = session.with_sim(|sim| ButtonAction::Heal.label(&session.words(), sim, None).full);
        network.push(item(heal, Some("H"), move || ButtonAction::Heal.perform(session, None)));
    }
    network.push(dialog_item(t!("menu-links"), Some("L"), overlays.network));
    network.extend(step_by_step_item(session));
    if session.with_sim(|sim| sim.requires_majority() && sim.elects_leader()) {
        network.push(item(t!("faults-split-vote"), Some("B"), move || force_split_vote(session)));
    }
    if SearchDialogState::from_context().is_some()
        && session.setup().with_untracked(|it| it.scenario.is_textbook_election())
    {
        network.push(dialog_item(t!("election-menu-item"), None, overlays.election));
    }
    items.extend(group(session.words().find("menu.network").unwrap_or(t!("menu-network")), network));
    // Only Play can replace its run. Elsewhere, there is no cluster picker to lead to the settings.
    match SearchDialogState::from_context() {
        Some(_) if !session.elects_leader() => items.push(dialog_item(t!("duel-title"), None, overlays.duel)),
        Some(_) => items.push(item(t!("tools-add-node"), None, move || session.add_node())),
        None if overlays.offers_settings.get_untracked() => {
            items.push(dialog_item(t!("settings-advanced"), Some("U"), overlays.rules));
        }
        None => {}
    }
    items
}

fn run_items(session: Session) -> Vec<AnyView> {
    let overlays = Overlays::from_context();
    let can_redo = session.can_redo().get();
    let mut items = vec![match describe_undo(session) {
        Some(label) => item(label, None, move || session.undo()),
        None => disabled_item(t!("faults-nothing-to-undo")),
    }];
    items.extend(can_redo.then(|| item(t!("controls-redo"), None, move || session.redo())));
    let earlier = session.runs().into_iter().filter(|run| run.branched_at.is_some());
    let switches = earlier
        .map(|run| item(t!("menu-back-to-run", run = run.name), None, move || session.switch_to_run(run.number)));
    items.extend(group(t!("menu-saved-runs"), switches.collect()));
    items.push(diagram_item(overlays));
    let Some(search) = SearchDialogState::from_context() else {
        // On Play, the header's menu has this item.
        items.push(dialog_item(t!("menu-keyboard-shortcuts"), Some("?"), overlays.shortcuts));
        return items;
    };
    items.push(item(t!("settings-reset"), None, move || session.reset()));
    if let Some(rules) = RulesDialogState::from_context().filter(|_| !session.has_code()) {
        let dialogs = [(t!("search-disable-rule"), rules.0), (t!("search-title"), search.open)];
        items.extend(group(t!("menu-break-rules"), dialogs.map(|(label, open)| dialog_item(label, None, open)).into()));
    }
    items
}

/// The item that expands and collapses the timeline.
pub fn diagram_item(overlays: Overlays) -> AnyView {
    let is_open = overlays.panels.diagram;
    let label = move || if is_open.get() { t!("menu-hide-diagram") } else { t!("menu-show-diagram") };
    let toggle = move |_| {
        overlays.panels.show_diagram(!is_open.get_untracked());
        if let Some(sheet) = dom::query(".sheet-body") {
            sheet.set_scroll_top(0);
        }
    };
    view! { <button class="menu-item" data-keeps-open=is_play_on_phone().then_some("") on:click=toggle>{label}</button> }
        .into_any()
}

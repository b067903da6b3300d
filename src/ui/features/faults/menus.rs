//! The action bar's More menu, and the context menus of nodes, links and regions.

use super::fault_bar::{describe_undo, has_cut_link};
use super::link_actions::LinkAction;
use super::membership::membership_changes;
use super::node_actions::{ButtonAction, status_of};
use super::region_actions::region_actions;
use super::split_vote::force_split_vote;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::counterexamples::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::menu::{Anchor, ButtonMenu, Popup, dialog_item, disabled_item, item, section, submenu};
use crate::ui::widgets::menu_button::Menu;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, ProcessId, Region, Status, Target};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;

const LEADER_ONLY_ACTIONS: [ButtonAction; 2] = [ButtonAction("HandOver"), ButtonAction("Resign")];
/// The actions that make no sense without a leader and a log.
const NOT_IN_SINGLE_DECREE: [ButtonAction; 2] = [ButtonAction("ForgetLeader"), ButtonAction::Read];
const WIPE: ButtonAction = ButtonAction("Wipe");
const FREEZE_AGENT: ButtonAction = ButtonAction("FreezeAgent");

/// More has at most twelve entries at its top level: three for the node, four for the cluster and five for the run.
#[component]
pub fn MoreMenu(session: Session) -> impl IntoView {
    view! { <ButtonMenu menu=Menu::More label=t!("controls-more") class="more-menu">{more_sections(session)}</ButtonMenu> }
}

fn more_sections(session: Session) -> impl IntoView {
    let target = ButtonAction::CrashOrRestart.target(session);
    let node = match target {
        Some(process) => section(session.with_names(process.to_string()), grouped_node_items(session, process)),
        None => view! { <p class="menu-note">{t!("faults-select-node-first")}</p> }.into_any(),
    };
    (node, section(t!("settings-cluster"), cluster_items(session, target)), section(t!("menu-run"), run_items(session)))
}

/// The two most common actions on `process` that the action bar lacks, and a submenu with the others.
fn grouped_node_items(session: Session, process: ProcessId) -> Vec<AnyView> {
    let is_leader =
        session.with_sim(|sim| sim.kernel().role_states[sim.kernel().topology.slot(process)].role == Role::Leader);
    let takes_writes = is_leader || !session.elects_leader();
    let common =
        [ButtonAction::IsolateOrRejoin, if takes_writes { ButtonAction::Write } else { ButtonAction::TimeOutNow }];
    let supported = common.into_iter().filter(|action| action.unsupported_reason(&session.words()).is_none());
    let mut items: Vec<_> = supported.map(|action| action_item(session, action, process, false)).collect();
    let omitted = [ButtonAction::CrashOrRestart, ButtonAction::PauseOrResume, common[0], common[1]];
    items.extend(submenu(t!("menu-other-actions"), node_items(session, process, &omitted)));
    items
}

fn action_item(session: Session, action: ButtonAction, process: ProcessId, names_node: bool) -> AnyView {
    let label = session.with_sim(|sim| action.label(&session.words(), sim, Some(process)));
    let text = if names_node { label.full } else { label.verb };
    match label.enabled {
        true => item(text, action.shortcut().filter(|_| !names_node), move || action.perform(session, Some(process))),
        false => disabled_item(text),
    }
}

/// Everything that can be done to `process`, apart from the `omitted` actions.
fn node_items(session: Session, process: ProcessId, omitted: &[ButtonAction]) -> Vec<AnyView> {
    let (is_leader, may_lead) = session.with_sim(|sim| {
        let kernel = sim.kernel();
        (kernel.role_states[kernel.topology.slot(process)].role == Role::Leader, kernel.members.may_vote(process))
    });
    let is_follower = process.is_node() && !is_leader;
    let has_agent = process.is_node() && session.with_sim(|sim| sim.replication().is_some());
    let is_offered = |&action: &ButtonAction| {
        let is_hidden = omitted.contains(&action)
            || action == FREEZE_AGENT && !has_agent
            || is_follower && LEADER_ONLY_ACTIONS.contains(&action)
            || !session.elects_leader() && NOT_IN_SINGLE_DECREE.contains(&action);
        !is_hidden && action.unsupported_reason(&session.words()).is_none()
    };
    let actions = ButtonAction::node_actions().into_iter().filter(is_offered);
    let (wipe, others): (Vec<_>, Vec<_>) = actions.partition(|&action| action == WIPE);
    let mut items: Vec<_> = others.into_iter().map(|action| action_item(session, action, process, false)).collect();
    let fault_item = |label: String, fault: Fault| {
        item(session.with_names(label), None, move || session.apply_action(fault.clone()))
    };
    if is_follower && may_lead && session.elects_leader() {
        let transfer = Fault::Transfer { from: Target::Leader, to: Some(Target::Process(process)) };
        items.push(fault_item(t!("faults-transfer-leadership", node = process), transfer));
    }
    items.extend(membership_changes(session, process).into_iter().map(|(label, fault)| fault_item(label, fault)));
    for action in wipe {
        items.push(action_item(session, action, process, false));
        items.push(view! { <p class="menu-note">{t!("faults-wipe-warning")}</p> }.into_any());
    }
    items
}

fn region_items(session: Session, region: &Region) -> Vec<AnyView> {
    let actions = session.with_sim(|sim| region_actions(&session.words(), sim, region));
    actions.map(|(label, fault)| item(label, None, move || session.apply_action(fault.clone()))).into()
}

fn cluster_items(session: Session, target: Option<ProcessId>) -> Vec<AnyView> {
    let overlays = Overlays::from_context();
    let recovery = |process: ProcessId| {
        let action = match session.with_sim(|sim| status_of(sim, process))? {
            Status::Down => ButtonAction::CrashOrRestart,
            Status::Paused => ButtonAction::PauseOrResume,
            Status::Up => return None,
        };
        (Some(process) != target).then(|| action_item(session, action, process, true))
    };
    let topology = session.with_sim(|sim| sim.kernel().topology);
    let mut items = Vec::from_iter(submenu(t!("menu-recover"), topology.all().filter_map(recovery).collect()));
    let regions = session.with_sim(|sim| sim.kernel().labels.regions.clone());
    items.extend(submenu(
        t!("cluster-regions"),
        regions.iter().flat_map(|region| region_items(session, region)).collect(),
    ));
    let mut network = vec![dialog_item(t!("faults-partition-title"), Some("X"), overlays.partition)];
    if has_cut_link(session) {
        let heal = session.with_sim(|sim| ButtonAction::Heal.label(&session.words(), sim, None).full);
        network.push(item(heal, Some("H"), move || ButtonAction::Heal.perform(session, None)));
    }
    network.push(dialog_item(t!("menu-links-and-messages"), Some("L"), overlays.network));
    if session.with_sim(|sim| sim.requires_majority() && sim.elects_leader()) {
        network.push(item(t!("faults-split-vote"), Some("B"), move || force_split_vote(session)));
    }
    items.extend(submenu(session.words().find("menu.network").unwrap_or(t!("menu-network")), network));
    // Only Play can replace its run. Elsewhere, there is no cluster picker to lead to the settings.
    items.push(match SearchDialogState::from_context() {
        Some(_) if !session.elects_leader() => dialog_item(t!("duel-title"), None, overlays.duel),
        Some(_) => item(t!("tools-add-node"), None, move || session.add_node()),
        None => dialog_item(t!("settings-advanced"), Some("U"), overlays.rules),
    });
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
    items.push(diagram_item(overlays));
    let Some(search) = SearchDialogState::from_context() else {
        // On Play, the header's menu has this item.
        items.push(dialog_item(t!("menu-keyboard-shortcuts"), Some("?"), overlays.shortcuts));
        return items;
    };
    items.push(item(t!("settings-reset"), None, move || session.reset()));
    if let Some(rules) = RulesDialogState::from_context().filter(|_| !session.has_code()) {
        let dialogs = [(t!("search-disable-rule"), rules.0), (t!("search-title"), search.open)];
        items.extend(submenu(
            t!("menu-break-rules"),
            dialogs.map(|(label, open)| dialog_item(label, None, open)).into(),
        ));
    }
    items
}

/// The item that expands and collapses the timeline.
pub fn diagram_item(overlays: Overlays) -> AnyView {
    let is_open = overlays.panels.diagram.get_untracked();
    item(if is_open { t!("menu-hide-diagram") } else { t!("menu-show-diagram") }, None, move || {
        overlays.panels.show_diagram(!is_open)
    })
}

/// The menu of the node, link or region that the user opened on the stage.
#[component]
pub fn ContextMenu(session: Session) -> impl IntoView {
    let open = Overlays::from_context().context_menu;
    let on_close = Callback::new(move |()| open.set(None));
    // Close when the selection changes, or the actions would apply to the wrong target.
    Effect::new(move |_| {
        let selected = session.selected().get();
        if open.get_untracked().is_some_and(|(selection, _)| Some(selection) != selected) {
            open.set(None);
        }
    });
    move || {
        let (selection, position) = open.get()?;
        untrack(|| {
            let (name, items) = match selection {
                Selection::Process(process) => (process.to_string(), node_items(session, process, &[])),
                Selection::Link(a, b) => (t!("faults-link-name", from = a, to = b), link_items(session, a, b)),
                Selection::Region(nodes) => {
                    let region = session.with_sim(|sim| sim.kernel().labels.region_with(nodes).cloned())?;
                    (region.name.clone(), region_items(session, &region))
                }
                Selection::Message(_) => return None,
            };
            let name = session.with_names(name);
            let (label, opener) = (t!("faults-menu", target = name), document().active_element());
            let node = opener
                .as_ref()
                .filter(|opener| opener.has_attribute("data-slot") && matches!(selection, Selection::Process(_)));
            let anchor = node.map_or(Anchor::at(position), Anchor::beside);
            Some(view! { <Popup anchor opener label on_close>{items}</Popup> })
        })
    }
}

fn link_items(session: Session, a: ProcessId, b: ProcessId) -> Vec<AnyView> {
    let link_item = |action: LinkAction| {
        item(session.with_names(action.label(a, b)), None, move || {
            action.perform(session, a, b);
            // The highlight would hide the change. Deselecting removes the menu, which must return the focus first.
            session.scope().run(|| on_next_frame(move || session.select(None)));
        })
    };
    LinkAction::ALL.map(link_item).into()
}

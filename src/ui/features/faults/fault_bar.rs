//! The action bar of a single run. Each button names its target: the selected node, or else the leader.

use super::node_actions::ButtonAction;
use super::partition_bar::{LazyPartitionBar, start_partition};
use super::split_vote::force_split_vote;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::action_bar::{ActionBar, BarButton, ButtonState};
use conclave_engine::sim::{Fault, ProcessId};
use conclave_render::model::truncate_start;
use conclave_text::{Names, describe_fault, t};
use leptos::prelude::*;

/// The longest name that fits on a button.
const MAX_NAME_CHARS: usize = 12;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum FaultButton {
    Node(ButtonAction),
    /// Writes to one of two leaders.
    WriteTo(ProcessId),
    /// Lets the user choose a partition, or heals the network while any link is cut.
    Network,
    Links,
    SplitVote,
    Settings,
}

impl FaultButton {
    pub const DEFAULTS: [FaultButton; 3] = [
        FaultButton::Node(ButtonAction::CrashOrRestart),
        FaultButton::Node(ButtonAction::PauseOrResume),
        FaultButton::Network,
    ];

    pub fn state(self, session: Session) -> ButtonState {
        let plain = |text: &str, shortcut| ButtonState::new(text, Some(shortcut));
        match self {
            FaultButton::Node(action) => node_button_state(session, action, action.target(session)),
            FaultButton::WriteTo(node) => node_button_state(session, ButtonAction::Write, Some(node)),
            FaultButton::Network if has_cut_link(session) => plain(&session.words().name("button", "heal"), "H"),
            FaultButton::Network => plain(t!("faults-partition"), "X"),
            FaultButton::Links => plain(t!("faults-links"), "L"),
            FaultButton::SplitVote => plain(t!("faults-split-vote"), "B"),
            FaultButton::Settings => plain(t!("menu-settings"), "U"),
        }
    }

    pub fn press(self, session: Session, overlays: Overlays) {
        match self {
            FaultButton::Node(action) => action.perform(session, action.target(session)),
            FaultButton::WriteTo(node) => ButtonAction::Write.perform(session, Some(node)),
            FaultButton::Network if has_cut_link(session) => ButtonAction::Heal.perform(session, None),
            FaultButton::Network => start_partition(session, overlays),
            FaultButton::Links => overlays.network.set(true),
            FaultButton::SplitVote => force_split_vote(session),
            FaultButton::Settings => overlays.rules.set(true),
        }
    }
}

pub fn has_cut_link(session: Session) -> bool {
    session.with_sim(|sim| sim.network().cut_count > 0)
}

fn node_button_state(session: Session, action: ButtonAction, target: Option<ProcessId>) -> ButtonState {
    let label = session.with_sim(|sim| action.label(&session.words(), sim, target));
    // A bare "Pause" would have the same name as the playback button.
    let text = match target.map(|process| session.with_sim(Names::from_sim).of(process)) {
        Some(name) => label.full.replace(&name, &truncate_start(&name, MAX_NAME_CHARS)),
        None if action == ButtonAction::Write => label.verb,
        None => t!("faults-on-node", verb = label.verb),
    };
    let shortcut = action.shortcut().filter(|_| target == action.target(session));
    ButtonState { text, shortcut, is_enabled: label.enabled }
}

/// The two newest leaders that accept writes, the older one first. `None` if the user has selected another node.
fn rival_leaders(session: Session) -> Option<[ProcessId; 2]> {
    let rivals = session.with_sim(|sim| {
        let mut leaders = sim.facts().open_tenures().rev().map(|tenure| tenure.process);
        let accepts_writes = |&node: &ProcessId| sim.node(node).is_up() && sim.write_path(node).is_some();
        let newer = leaders.find(accepts_writes)?;
        Some([leaders.find(accepts_writes)?, newer])
    })?;
    ButtonAction::Write.target(session).is_none_or(|target| rivals.contains(&target)).then_some(rivals)
}

/// The buttons of a bar that offers writes. The button for a second leader takes the place of Pause.
pub(super) fn buttons_with_write(session: Session) -> Vec<FaultButton> {
    let [crash, pause, network] = FaultButton::DEFAULTS;
    match rival_leaders(session) {
        Some([older, newer]) => vec![FaultButton::WriteTo(older), FaultButton::WriteTo(newer), crash, network],
        None => vec![FaultButton::Node(ButtonAction::Write), crash, pause, network],
    }
}

/// Describes what Undo would take back. `None` if there is nothing to undo.
pub fn describe_undo(session: Session) -> Option<String> {
    if session.can_undo_edit().get() {
        return Some(t!("faults-undo-text-edit").into());
    }
    let fault = session.undoable_action().get()?;
    let count = session.undo_size();
    // A partition already describes the links that were healed to form it.
    if count > 1 && !matches!(fault, Fault::Partition(_)) {
        return Some(t!("faults-undo-several", count));
    }
    Some(session.with_sim(|sim| t!("faults-undo", action = describe_fault(&session.words(), sim, &fault, None))))
}

#[component]
pub fn FaultBar(
    session: Session,
    #[prop(default = FaultButton::DEFAULTS.into())] buttons: Vec<FaultButton>,
    /// Whether to offer Write wherever the nodes replicate data. Otherwise, it comes with the board.
    #[prop(optional)]
    follows_writes: bool,
) -> impl IntoView {
    let overlays = Overlays::from_context();
    let last_action = Signal::derive(move || describe_undo(session).unwrap_or_default());
    // An exercise chooses its own buttons.
    let offers_write = buttons == FaultButton::DEFAULTS;
    let shown = Memo::new(move |_| {
        session.selected().track();
        if follows_writes && session.with_sim_tracked(|sim| sim.replicates_writes()) {
            return buttons_with_write(session);
        }
        let write = (offers_write && overlays.panels.has_board.get()).then_some(FaultButton::Node(ButtonAction::Write));
        write.into_iter().chain(buttons.iter().copied()).collect()
    });
    view! { <ActionBar last_action><FaultButtons session shown/></ActionBar> }
}

#[component]
pub(super) fn FaultButtons(session: Session, shown: Memo<Vec<FaultButton>>) -> impl IntoView {
    let overlays = Overlays::from_context();
    let count = Memo::new(move |_| shown.with(Vec::len));
    // Each place keeps its element, so that the focus stays in the bar when a second leader comes or goes.
    let button = move |index: usize| {
        let current = move || shown.with(|shown| shown.get(index).copied().unwrap_or(FaultButton::Network));
        let state = Memo::new(move |_| {
            session.selected().track();
            session.panel_tick().track();
            current().state(session)
        });
        let on_press = Callback::new(move |()| untrack(current).press(session, overlays));
        view! { <BarButton state=state.into() on_press/> }
    };
    view! {
        <LazyPartitionBar session/>
        {move || (0..count.get()).map(button).collect_view()}
    }
}

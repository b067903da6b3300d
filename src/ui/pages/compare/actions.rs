//! Fault buttons for the Compare page. Each injects one fault into both runs, targeting a role or the selected node.

use super::session_pair::SessionPair;
use crate::ui::features::faults::fault_bar::has_cut_link;
use crate::ui::features::faults::more_items::diagram_item;
use crate::ui::features::header::menus::TIMEOUT_CHART_URL;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::action_bar::{ActionBar, BarButton, ButtonState};
use crate::ui::widgets::menu::{ButtonMenu, disabled_item, item};
use crate::ui::widgets::menu_button::Menu;
use conclave_engine::sim::{Fault, ProcessId, ResumeOrder, Simulation, Status, Target};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;

/// The node selected in either of the two compared runs. Actions then target that node in both runs.
fn selected_node(pair: SessionPair) -> Option<ProcessId> {
    pair.sides().iter().find_map(|session| match session.selected().get() {
        Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
        _ => None,
    })
}

fn first_with_status(sim: &dyn Simulation, status: Status) -> Option<Target> {
    sim.nodes().find(|node| node.status() == status).map(|node| Target::Process(node.id()))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    Crash,
    Restart,
    Pause,
    Resume,
    Isolate,
    Heal,
    CrashCandidate,
}

impl Action {
    fn label(self, pair: SessionPair) -> String {
        let target = selected_node(pair)
            .map_or_else(|| t!("compare-target-leader").into(), |node| pair.sides()[0].with_names(node.to_string()));
        match self {
            Action::Crash => t!("compare-crash", target),
            Action::Pause => t!("compare-pause", target),
            Action::Isolate => t!("compare-isolate", target),
            Action::Restart => t!("compare-restart").into(),
            Action::Resume => t!("compare-resume").into(),
            Action::Heal => t!("compare-heal").into(),
            Action::CrashCandidate => t!("compare-crash-candidate").into(),
        }
    }

    /// Whether the action has something to act on in at least one of the runs.
    fn applies(self, pair: SessionPair) -> bool {
        let applies_to = |&session: &Session| {
            session.with_sim_tracked(|sim| match self {
                Action::Restart => first_with_status(sim, Status::Down).is_some(),
                Action::Resume => first_with_status(sim, Status::Paused).is_some(),
                Action::CrashCandidate => sim.resolve(Target::Candidate).is_some(),
                Action::Heal => has_cut_link(session),
                Action::Crash | Action::Pause | Action::Isolate => true,
            })
        };
        pair.sides().iter().any(applies_to)
    }

    fn perform(self, pair: SessionPair) {
        let (target, no_target) = match untrack(|| selected_node(pair)) {
            Some(node) => (Target::Process(node), t!("compare-no-such-node")),
            None => (Target::Leader, t!("compare-no-leader")),
        };
        let resume = |target| Fault::Resume(target, ResumeOrder::TimersFirst);
        match self {
            Action::Crash => pair.inject(no_target, |_| Some(Fault::Crash(target))),
            Action::Pause => pair.inject(no_target, |_| Some(Fault::Pause(target))),
            Action::Isolate => pair.inject(no_target, |_| Some(Fault::Partition(vec![Vec::new(), vec![target]]))),
            Action::Restart => {
                pair.inject(t!("compare-none-crashed"), |sim| first_with_status(sim, Status::Down).map(Fault::Restart));
            }
            Action::Resume => {
                pair.inject(t!("compare-none-paused"), |sim| first_with_status(sim, Status::Paused).map(resume));
            }
            Action::Heal => pair.inject(t!("compare-nothing-to-heal"), |_| Some(Fault::Heal)),
            Action::CrashCandidate => {
                pair.inject(t!("compare-no-candidate"), |_| Some(Fault::Crash(Target::Candidate)))
            }
        }
    }
}

/// An item for each of `actions`, and Undo.
fn menu_items(pair: SessionPair, actions: &[Action]) -> Vec<AnyView> {
    let action_item = |action: Action| match action.applies(pair) {
        true => item(action.label(pair), None, move || action.perform(pair)),
        false => disabled_item(action.label(pair)),
    };
    let undo = match pair.sides().iter().any(|session| session.undoable_action().with(Option::is_some)) {
        true => item(t!("compare-undo"), None, move || pair.undo()),
        false => disabled_item(t!("faults-nothing-to-undo")),
    };
    actions.iter().copied().map(action_item).chain([undo]).collect()
}

/// The menu items of a page that has no fault buttons.
pub fn fault_items(pair: SessionPair) -> Vec<AnyView> {
    let mut actions = vec![Action::Crash, Action::Restart, Action::Isolate, Action::Heal];
    actions.retain(|action| action.applies(pair));
    menu_items(pair, &actions)
}

/// Compare has no timeout control, so its menus point to the Lab.
pub fn timeout_chart_item() -> impl IntoView {
    view! { <a class="menu-item" href=TIMEOUT_CHART_URL>{t!("compare-more-timeouts")}</a> }
}

#[component]
pub fn CompareActionBar(pair: SessionPair) -> impl IntoView {
    // A button offers `reverse` instead of `fault` while there is something to reverse.
    let button = move |fault: Action, reverse: Option<Action>| {
        let action = Memo::new(move |_| reverse.filter(|reverse| reverse.applies(pair)).unwrap_or(fault));
        let state = Signal::derive(move || ButtonState::new(action.get().label(pair), None));
        view! { <BarButton state on_press=Callback::new(move |()| action.get_untracked().perform(pair))/> }
    };
    let more_items = move || {
        let actions = [Action::Restart, Action::Pause, Action::Isolate, Action::CrashCandidate];
        (menu_items(pair, &actions), diagram_item(Overlays::from_context()), timeout_chart_item())
    };
    view! {
        <ActionBar label=t!("compare-faults")>
            {button(Action::Crash, None)}
            {button(Action::Pause, Some(Action::Resume))}
            {button(Action::Isolate, Some(Action::Heal))}
        </ActionBar>
        <ButtonMenu menu=Menu::More label=t!("controls-more")>{more_items()}</ButtonMenu>
    }
}

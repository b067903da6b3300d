//! The side panel of a simulated run: Fencing, Pseudocode and Inspect, which load when they first open, and the Log
//! switch for the board.

use super::tabs::SidePanel;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::{Lazy, Loaded};
use crate::ui::browser::scope::spawn;
use crate::ui::features::counterexamples::counterexample_panel::CounterexamplePanel;
use crate::ui::features::counterexamples::dialog_state::SearchDialogState;
use crate::ui::features::counterexamples::saved_result::{has_saved_result, restore_result};
use crate::ui::features::fencing::loader::{LazyFencingTab, has_workload};
use crate::ui::features::inspector::inspect_tab::InspectTab;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::features::pseudocode::{LazyPseudocode, PseudocodeAccess};
use crate::ui::features::why::panel::WhyPanel;
use crate::ui::session::Session;
use leptos::prelude::*;

chunk! { panels:
    fn load_inspect(session: Session) -> ViewFn { ViewFn::from(move || view! { <InspectTab session/> }) }
}
chunk! { dialogs:
    fn load_explanation(session: Session) -> ViewFn { ViewFn::from(move || view! { <WhyPanel session/> }) }
}

/// `locked` leaves out the controls that change the run.
#[component]
pub fn RunPanel(
    session: Session,
    pseudocode: PseudocodeAccess,
    locked: bool,
    /// Whether a coding task is open, which has no use for a store.
    #[prop(optional, into)]
    has_coding_task: Signal<bool>,
    /// What the Result tab shows for custom code, if anything.
    #[prop(optional)]
    code_result: RwSignal<Option<ViewFn>>,
    /// Whether the Fencing tab leaves out its replay button.
    #[prop(optional, into)]
    hides_replay: Signal<bool>,
) -> impl IntoView {
    let (overlays, search) = (Overlays::from_context(), SearchDialogState::from_context());
    overlays.panels.remember();
    // Only Play can start a run with a store, and only Play searches for counterexamples.
    let is_play = search.is_some();
    let tabs = Signal::derive(move || {
        let is_built_in = !session.has_code();
        let has_counterexample = search.is_some_and(|search| search.has_result());
        let can_add_store = is_play && session.elects_leader() && !has_coding_task.get();
        let tabs = [
            (Tab::Fencing, can_add_store || has_workload(session)),
            (Tab::Pseudocode, is_built_in),
            (Tab::Log, is_built_in && session.words().election_only_reason().is_none()),
            (Tab::Inspect, true),
            (Tab::Result, has_counterexample || code_result.with(Option::is_some)),
        ];
        tabs.into_iter().filter_map(|(tab, is_offered)| is_offered.then_some(tab)).collect::<Vec<_>>()
    });
    let content = Callback::new(move |tab| match tab {
        Tab::Fencing => Some(view! { <LazyFencingTab session locked can_restart=is_play hides_replay/> }.into_any()),
        Tab::Pseudocode => Some(view! { <LazyPseudocode session access=pseudocode/> }.into_any()),
        Tab::Inspect => Some(view! { <Lazy load=move || load_inspect(session)/> }.into_any()),
        _ => None,
    });
    let question = overlays.question;
    let lacks_explanation = RwSignal::new(true);
    let load = move || async move { load_explanation(session).await.inspect(|_| lacks_explanation.set(false)) };
    view! {
        <SidePanel tabs content lacks_explanation>
            // A result keeps its place in its replay while another tab is open.
            <div class="panel-page result-page" hidden=move || !overlays.panels.is_open(Tab::Result)>
                {search.map(|search| view! { <LazyCounterexample session search/> })}
                <Loaded view=code_result/>
            </div>
            <Lazy
                when=Signal::derive(move || question.with(Option::is_some))
                on_error=Callback::new(move |()| question.set(None))
                load
            />
        </SidePanel>
    }
}

chunk! { search:
    fn load_counterexample(session: Session, dialog: SearchDialogState) -> ViewFn {
        ViewFn::from(move || view! { <CounterexamplePanel session dialog/> })
    }
}

/// The side panel that walks through a counterexample found by a search.
#[component]
pub fn LazyCounterexample(session: Session, search: SearchDialogState) -> impl IntoView {
    if has_saved_result() {
        spawn(async move { drop(restore_result(session, search).await) });
    }
    let when = Signal::derive(move || search.has_result());
    let on_error = Callback::new(move |()| search.close_result());
    view! { <Lazy when on_error load=move || load_counterexample(session, search)/> }
}

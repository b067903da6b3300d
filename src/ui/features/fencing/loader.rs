//! The entry points to the store's code, which loads when a run first has a store or the Fencing tab opens.

use super::fencing_tab::FencingTab;
use super::ledger::{Ledger, ReplayButton, use_ledger_model};
use super::workload_picker::start_with_workload;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use conclave_engine::sim::Job;
use conclave_text::t;
use leptos::prelude::*;

/// Whether leaders write to the store in this run.
pub fn has_workload(session: Session) -> bool {
    session.generation().track();
    session.with_sim(|sim| sim.has_workload())
}

chunk! { store:
    fn load_tab(
        session: Session,
        locked: bool,
        can_restart: bool,
        hides_replay: Signal<bool>,
        name: &'static str
    ) -> ViewFn {
        ViewFn::from(move || view! { <FencingTab session locked can_restart hides_replay name/> })
    }
}

/// The store's controls and its ledger.
#[component]
pub fn LazyFencingTab(
    session: Session,
    /// Leaves out the controls that change the run.
    locked: bool,
    /// Offers the workloads, each of which starts a new run.
    can_restart: bool,
    /// Leaves out the replay button, while the page shows it elsewhere.
    #[prop(optional)]
    hides_replay: Signal<bool>,
    /// The ledger's accessible name.
    #[prop(default = t!("stage-store-label"))]
    name: &'static str,
) -> impl IntoView {
    view! { <Lazy load=move || load_tab(session, locked, can_restart, hides_replay, name)/> }
}

chunk! { store:
    fn load_replay_button(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <ReplayButton session/> })
    }
}

/// The hint's offer to replay the run with different fencing.
#[component]
pub fn LazyReplayButton(session: Session) -> impl IntoView {
    view! { <Lazy when=Signal::derive(move || has_workload(session)) load=move || load_replay_button(session)/> }
}

chunk! { store:
    fn load_ledger(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <Ledger session model=use_ledger_model(session) name=t!("stage-store-label")/> })
    }
}

/// A button that shows the ledger in place of the picture, for embeds, which have no side panel.
#[component]
pub fn LedgerToggle(session: Session) -> impl IntoView {
    let is_open = RwSignal::new(false);
    view! {
        <button class="linkish ledger-toggle" aria-expanded=move || is_open.get().to_string() on:click=move |_| is_open.set(!is_open.get())>
            {move || if is_open.get() { t!("store-hide-writes") } else { t!("store-all-writes") }}
        </button>
        {move || is_open.get().then(|| view! { <div class="ledger-room"><Lazy load=move || load_ledger(session)/></div> })}
    }
}

chunk! { store:
    fn start_selling_seats(session: Session) -> () { start_with_workload(session, Job::Database); }
}

/// Starts a new run in which the leader sells seats, with fencing off.
pub fn add_store(session: Session) {
    session.spawn(async move { drop(start_selling_seats(session).await) });
}

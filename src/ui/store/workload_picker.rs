//! Controls for choosing the workload that leaders run against the store. Choosing one starts a new run.

use super::hints::register_store_hints;
use super::ledger::has_workload;
use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::autosave;
use crate::ui::controls::setup_panel::start_run;
use crate::ui::faults::suggestion::next_suggestion;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use crate::ui::stage::{StageSignals, position_style};
use conclave_engine::sim::{FencingMode, Job, ProcessId};
use conclave_learn::suggestion::Suggestion;
use conclave_render::stage::Rect;
use conclave_text::{messages, t};
use leptos::prelude::*;

/// A drop-down list for choosing the workload (what leaders write to the store). A change starts a new run.
#[component]
pub fn WorkloadSelect(session: Session) -> impl IntoView {
    let on_change = move |event| {
        let index: Option<usize> = event_target_value(&event).parse().ok();
        if let Some(&workload) = index.and_then(|index| Job::ALL.get(index)) {
            start_run(session, move |setup| setup.with_job(workload));
        }
    };
    let value = move || session.setup.with(|setup| (setup.scenario.workload.job as u8).to_string());
    let option = |workload: Job| view! { <option value=(workload as u8).to_string()>{messages::store_writes::workload_name(workload)}</option> };
    view! {
        <label class="field work" title=t!("store-workload-hint")>
            <span class="field-name">{t!("store-workload")}</span>
            <select class="pick" data-act="Work" prop:value=value on:change=on_change>
                {Job::ALL.map(option).collect_view()}
            </select>
        </label>
    }
}

/// Where the card that offers a workload goes on the stage, or `None` while it is hidden. It appears after the first
/// failover, when it becomes interesting what two leaders would write.
pub fn use_workload_card_rect(session: Session, signals: StageSignals) -> Signal<Option<Rect>> {
    let (overlays, preferences) = (Overlays::from_context(), Preferences::from_context());
    Signal::derive(move || {
        let (legend, view) = signals.layout.with(|layout| Some((layout.legend?, layout.config)))?;
        let has_failed_over = session.with_sim_tracked(|sim| sim.kernel().metrics.tenures.len() > 1);
        // Side panels and the toolbar of a selected node need the same margin.
        let has_space =
            !preferences.presentation.get() && !overlays.has_side_panel() && session.selected.get().is_none();
        // In a margin, the card avoids the leader's toolbar.
        let is_in_lower_half = |process: ProcessId| {
            let slot = usize::from(process.number()).saturating_sub(1);
            signals.layout.with(|layout| layout.spots.get(slot).is_some_and(|spot| spot.center.y > layout.center.y))
        };
        let is_at_bottom = view.has_margins() && !session.target().is_some_and(is_in_lower_half);
        let y = if is_at_bottom { view.height - 212.0 } else { 70.0 };
        let is_shown = has_failed_over && has_space && !has_workload(session);
        is_shown.then(|| Rect::new(view.width - 246.0, y, legend.w, 200.0))
    })
}

/// A card that offers a choice of workloads. It takes the place of the list of store writes while the run has no
/// workload.
#[component]
pub fn LazyWorkloadCard(session: Session, signals: StageSignals) -> impl IntoView {
    let rect = use_workload_card_rect(session, signals);
    let is_shown = Signal::derive(move || rect.get().is_some());
    view! {
        <div hidden=move || !is_shown.get() style=move || position_style(rect.get())>
            <Lazy session when=is_shown load=move || load_card(session)/>
        </div>
    }
}

chunk! { store: fn load_card(session: Session) -> ViewFn { ViewFn::from(move || view! { <WorkloadCard session/> }) } }

/// Starts a new run with `workload`, skipping the first election. Fencing starts disabled, so that the user sees why it
/// is needed.
pub(super) fn start_with_workload(session: Session, workload: Job) {
    let mut setup = session.setup.get_untracked().with_job(workload);
    setup.scenario.store.fencing = FencingMode::Off;
    let from = setup.preview_time();
    autosave::with_history_entry(session, || {
        session.start_run(setup);
        session.seek(from);
    });
}

#[component]
fn WorkloadCard(session: Session) -> impl IntoView {
    register_store_hints(session);
    let button = |&workload: &Job| {
        view! { <WorkloadButton session workload label=messages::store_writes::workload_name(workload)/> }
    };
    view! {
        <section class="work-card" aria-label=t!("store-workload-label")>
            <h2>{t!("store-add-workload")}</h2>
            <p>{t!("store-add-workload-about")}</p>
            <div class="work-offers">{Job::ALL[1..].iter().map(button).collect_view()}</div>
        </section>
    }
}

#[component]
fn WorkloadButton(session: Session, workload: Job, label: &'static str) -> impl IntoView {
    view! {
        <button
            class="btn"
            class:primary=move || workload == Job::Database && next_suggestion(session) == Suggestion::StartWorkload
            data-job=(workload as u8).to_string()
            on:click=move |_| start_with_workload(session, workload)
        >
            {label}
        </button>
    }
}

//! Controls for choosing the workload that leaders run against the store. Choosing one starts a new run.

use super::hints::register_store_hints;
use super::ledger::has_workload;
use crate::ui::autosave;
use crate::ui::controls::setup_panel::start_run;
use crate::ui::faults::suggestion::next_suggestion;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use conclave_engine::sim::{FencingMode, Job};
use conclave_learn::suggestion::Suggestion;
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

/// A panel that offers a choice of workloads. It takes the place of the list of store writes while the run has no
/// workload.
#[component]
pub fn LazyWorkloadCard(session: Session, when: Signal<bool>) -> impl IntoView {
    view! { <div class="held"><Lazy session when load=move || load_card(session)/></div> }
}

chunk! { store: fn load_card(session: Session) -> ViewFn { ViewFn::from(move || view! { <WorkloadCard session/> }) } }

/// Starts a new run with `workload`, skipping the first election. Fencing starts disabled, so that the user sees why it
/// is needed.
fn start_with_workload(session: Session, workload: Job) {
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

/// A one-line prompt to add a workload. Shown when that is the suggested next step and the full workload panel does not
/// fit.
#[component]
pub fn LazyWorkloadPrompt(session: Session, signals: StageSignals) -> impl IntoView {
    let when =
        Signal::derive(move || next_suggestion(session) == Suggestion::StartWorkload && !has_space_for_card(signals));
    view! { <div class="held"><Lazy session when load=move || load_prompt(session, signals)/></div> }
}

fn has_space_for_card(signals: StageSignals) -> bool {
    signals.layout.with(|layout| layout.legend.is_some())
}

chunk! { store:
    fn load_prompt(session: Session, signals: StageSignals) -> ViewFn {
        ViewFn::from(move || view! { <WorkloadPrompt session signals/> })
    }
}

#[component]
fn WorkloadPrompt(session: Session, signals: StageSignals) -> impl IntoView {
    // Stay visible until the next run, so that the surrounding layout shifts only once.
    let offered_in_run = StoredValue::new(None);
    let is_offered = move || {
        let run = Some(session.generation.get());
        if next_suggestion(session) == Suggestion::StartWorkload {
            offered_in_run.set_value(run);
        }
        offered_in_run.get_value() == run && !has_workload(session) && !has_space_for_card(signals)
    };
    view! {
        <div class="store-line" hidden=move || !is_offered()>
            <span>{t!("store-add-workload-teaser")}</span>
            <WorkloadButton session workload=Job::Database label=t!("store-add-workload")/>
        </div>
    }
}

//! Controls for choosing the workload that leaders run against the store. Choosing one starts a new run.

use super::hints::register_store_hints;
use super::ledger::has_workload;
use crate::ui::autosave;
use crate::ui::controls::setup_panel::start_run;
use crate::ui::faults::suggestion::next_suggestion;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::lazy;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use conclave_engine::sim::fencing::store::{FencingMode, Job};
use conclave_learn::suggestion::Suggestion;
use conclave_render::stage::geometry::Rect;
use conclave_text::{messages, t};
use leptos::prelude::*;

/// A drop-down list of the workloads.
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

/// A card that offers the workloads. Takes the ledger's place while the run has no workload and `rect` is `Some`.
pub fn lazy_workload_card(session: Session, rect: impl Fn() -> Option<Rect> + 'static) -> Piece {
    lazy(
        session,
        Box::new(move || rect().is_some()),
        Box::new(|| ()),
        Box::new(|session| Box::pin(load_workload_card(session))),
    )
}

part! { store: fn load_workload_card(session: Session) -> Piece { workload_card(session) } }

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

fn workload_card(session: Session) -> Piece {
    register_store_hints(session);
    let workload_button = |&workload: &Job| {
        html("button", "btn")
            .class_while("primary", move || {
                workload == Job::Database && next_suggestion(session) == Suggestion::StartWorkload
            })
            .with("data-job", &(workload as u8).to_string())
            .text(messages::store_writes::workload_name(workload))
            .on_click(move || start_with_workload(session, workload))
    };
    html("section", "work-card")
        .with("aria-label", t!("store-workload-label"))
        .put(html("h2", "").text(t!("store-add-workload")))
        .put(html("p", "").text(t!("store-add-workload-about")))
        .put(html("div", "work-offers").put_all(Job::ALL[1..].iter().map(workload_button)))
}

/// A one-line prompt to add a workload. Shown when that is the suggested next step and the card does not fit.
pub fn lazy_workload_prompt(session: Session, signals: StageSignals) -> Piece {
    let is_needed = move || next_suggestion(session) == Suggestion::StartWorkload && !has_space_for_card(signals);
    lazy(
        session,
        Box::new(is_needed),
        Box::new(|| ()),
        Box::new(move |session| Box::pin(workload_prompt(session, signals))),
    )
}

fn has_space_for_card(signals: StageSignals) -> bool {
    signals.layout.with(|layout| layout.legend.is_some())
}

part! { store:
    fn workload_prompt(session: Session, signals: StageSignals) -> Piece {
        // Stay visible until the next run, so that the surrounding layout shifts only once.
        let offered_in_run = StoredValue::new(None);
        let is_offered = move || {
            let run = Some(session.generation.get());
            if next_suggestion(session) == Suggestion::StartWorkload {
                offered_in_run.set_value(run);
            }
            offered_in_run.get_value() == run && !has_workload(session) && !has_space_for_card(signals)
        };
        let add_button = html("button", "btn")
            .class_while("primary", move || next_suggestion(session) == Suggestion::StartWorkload)
            .with("data-job", "1")
            .text(t!("store-add-workload"))
            .on_click(move || start_with_workload(session, Job::Database));
        html("div", "store-line")
            .only_while("hidden", move || !is_offered())
            .put(html("span", "").text(t!("store-add-workload-teaser")))
            .put(add_button)
    }
}

//! The side panel's Fencing tab: the workload, the switch and the ledger.

use super::ledger::{FencingSwitch, Ledger, ReplayButton, use_ledger_model};
use super::loader::has_workload;
use super::workload_picker::start_with_workload;
use crate::ui::browser::dom;
use crate::ui::session::Session;
use conclave_engine::sim::Job;
use conclave_text::messages::store_writes::{workload_description, workload_name};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn FencingTab(
    session: Session,
    locked: bool,
    can_restart: bool,
    hides_replay: Signal<bool>,
    name: &'static str,
) -> impl IntoView {
    let model = use_ledger_model(session);
    let has_store = Memo::new(move |_| has_workload(session));
    let can_restart = can_restart && !locked;
    // The controls take the place of the workloads, which the user may have scrolled through.
    Effect::new(move |_| {
        has_store.track();
        if let Some(panel) = dom::query(".panel-content") {
            panel.set_scroll_top(0);
        }
    });
    let controls = move || {
        view! {
            <FencingSwitch session model/>
            <p class="hint">{t!("store-fencing-about")}</p>
            <Show when=move || !hides_replay.get()><ReplayButton session/></Show>
        }
    };
    let content = move || match has_store.get() {
        true => view! {
            {can_restart.then(|| view! { <WorkloadList session/> })}
            {(!locked).then(controls)}
            <Ledger session model name/>
        }
        .into_any(),
        false => view! {
            <p>{t!("store-dialog-about")}</p>
            {can_restart.then(|| view! { <WorkloadChoices session/> })}
        }
        .into_any(),
    };
    view! { <div class="fencing-tab">{content}</div> }
}

/// A button for each workload, for a run without a store.
#[component]
fn WorkloadChoices(session: Session) -> impl IntoView {
    let choice = move |&workload: &Job| {
        view! {
            <button class="btn workload-choice" on:click=move |_| start_with_workload(session, workload)>
                <b>{workload_name(workload)}</b>
                <small>{workload_description(workload)}</small>
            </button>
        }
    };
    view! {
        <p class="hint">{t!("store-dialog-choose")}</p>
        {Job::BASIC[1..].iter().map(choice).collect_view()}
    }
}

/// A drop-down list that switches to another workload or removes the store.
#[component]
fn WorkloadList(session: Session) -> impl IntoView {
    let on_change = move |event| {
        if let Some(&workload) = event_target_value(&event).parse().ok().and_then(|index: usize| Job::BASIC.get(index))
        {
            start_with_workload(session, workload);
        }
    };
    let option = |workload: Job| {
        let name = if workload == Job::None { t!("store-dialog-remove") } else { workload_name(workload) };
        view! { <option value=(workload as u8).to_string()>{name}</option> }
    };
    let value = move || session.setup().with(|setup| (setup.scenario.workload.job as u8).to_string());
    view! {
        <label class="field" title=t!("store-workload-hint")>
            <span>{t!("store-workload")}</span>
            <select class="pick" prop:value=value on:change=on_change>{Job::BASIC.map(option).collect_view()}</select>
        </label>
    }
}

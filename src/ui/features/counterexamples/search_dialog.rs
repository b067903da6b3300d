//! The search dialog: a form for the goal and the allowed faults, and a progress view.

use super::dialog_state::SearchDialogState;
use super::state::{SearchPhase, SearchState};
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_state::search::SearchOptions;
use conclave_text::messages::search;
use conclave_text::t;
use leptos::prelude::*;

/// The dialog for searching for a counterexample. Closing it stops the search.
#[component]
pub fn SearchDialog(session: Session, dialog: SearchDialogState) -> impl IntoView {
    let search = SearchState::new(session, dialog);
    Effect::new(move |_| {
        if !dialog.open.get() {
            search.stop();
        }
    });
    view! {
        <Dialog open=dialog.open title=t!("search-title") class="narrow">
            <SearchDialogBody session dialog search/>
        </Dialog>
    }
}

#[component]
fn SearchDialogBody(session: Session, dialog: SearchDialogState, search: SearchState) -> impl IntoView {
    if dialog.take_auto_start() {
        search.change_options(|options| options.preset_goal = Some(search::goals()[0].0.into()));
        search.start();
    }
    let cluster = session.setup().with_untracked(|setup| {
        let algorithm = session.words().algorithm_name(setup.algorithm().id());
        t!("settings-cluster-summary", algorithm, nodes = setup.scenario.nodes)
    });
    let intro = t!("search-intro", cluster, modified = session.disabled_rules_suffix());
    view! {
        <p class="hint">{intro}</p>
        {move || match search.phase() {
            SearchPhase::Searching | SearchPhase::Minimizing => view! { <SearchProgress search/> }.into_any(),
            phase => view! { <SearchForm search phase/> }.into_any(),
        }}
    }
}

#[component]
fn SearchForm(search: SearchState, phase: SearchPhase) -> impl IntoView {
    let preset_goal = untrack(|| search.options().preset_goal);
    let is_custom = Memo::new(move |_| search.options().preset_goal.is_none());
    let on_goal_change = move |event| match event_target_value(&event) {
        goal if goal.is_empty() => search.change_options(SearchOptions::use_custom_goal),
        goal => search.change_options(|options| options.preset_goal = Some(goal)),
    };
    let render_option = |&(goal, label): &(&'static str, &'static str)| {
        view! { <option value=goal selected={preset_goal.as_deref() == Some(goal)}>{label}</option> }
    };
    let status = match &phase {
        SearchPhase::NotFound => search::search_not_found(untrack(|| search.progress())),
        SearchPhase::Failed(error) => error.clone(),
        _ => String::new(),
    };
    let can_resume = phase == SearchPhase::NotFound;
    view! {
        <p class="search-status" role="status">{status}</p>
        <label class="search-field">
            <span>{t!("search-goal")}</span>
            <select class="pick" data-act="Goal" on:change=on_goal_change>
                {search::goals().iter().map(render_option).collect_view()}
                <option value="" selected=is_custom.get_untracked()>{t!("search-goal-custom")}</option>
            </select>
        </label>
        {move || is_custom.get().then(|| view! {
            <label class="search-field">
                <span>{t!("search-goal-custom-hint")}</span>
                <input class="pick" data-act="OwnGoal" prop:value=untrack(|| search.options().custom_goal)
                    on:input=move |event| search.change_options(|options| options.custom_goal = event_target_value(&event))/>
            </label>
        })}
        <FaultPicker search/>
        <div class="dialog-foot">
            {can_resume.then(|| view! { <button class="btn" data-act="SearchOn" on:click=move |_| search.resume()>{t!("search-continue")}</button> })}
            <button class="btn primary" data-act="Search" on:click=move |_| search.start()>{t!("search-start")}</button>
        </div>
    }
}

/// A collapsed section for restricting the faults that the search may inject.
#[component]
fn FaultPicker(search: SearchState) -> impl IntoView {
    let render_row = move |&(name, actions): &(&'static str, &'static str)| {
        view! {
            <label class="switch-row">
                <input
                    type="checkbox"
                    role="switch"
                    prop:checked=move || search.options().faults.allows(actions)
                    on:change=move |_| search.change_options(|options| options.faults.toggle(actions))
                />
                {name}
            </label>
        }
    };
    view! {
        <details class="search-faults">
            <summary>
                {move || if search.options().faults.allows_all() { t!("search-faults-all") } else { t!("search-faults-some") }}
            </summary>
            {search::fault_groups().iter().map(render_row).collect_view()}
        </details>
    }
}

#[component]
fn SearchProgress(search: SearchState) -> impl IntoView {
    let is_minimizing = move || search.phase() == SearchPhase::Minimizing;
    let status = move || {
        if is_minimizing() { t!("search-minimizing").into() } else { search::search_progress(search.progress()) }
    };
    view! {
        <p class="search-status" role="status">{move || if is_minimizing() { t!("search-minimizing") } else { t!("search-searching") }}</p>
        <progress class="search-progress" aria-label=t!("search-searching")></progress>
        <p class="hint">{status}</p>
        <div class="dialog-foot"><button class="btn" data-act="StopSearch" on:click=move |_| search.stop()>{t!("search-stop")}</button></div>
    }
}

//! Chooses the experiment: a tab for each of the main questions, and a list of the others.

use super::state::LabState;
use conclave_state::lab::cluster_timeouts;
use conclave_text::messages::lab_page::{ExperimentGroup, experiment_groups, main_experiments};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn ExperimentPicker(lab: LabState) -> impl IntoView {
    let is_open = move |id: &str| {
        lab.with_route(|route| match route.experiment.as_str() {
            cluster_timeouts::ID => id == cluster_timeouts::TEMPLATE_ID,
            open => id == open,
        })
    };
    let tab = move |(id, name): (&'static str, &'static str)| {
        view! { <button aria-pressed=move || is_open(id).to_string() on:click=move |_| lab.open_experiment(id)>{name}</button> }
    };
    let group = |(heading, entries): ExperimentGroup| {
        let options = entries.into_iter().map(|(id, name)| view! { <option value=id>{name}</option> });
        view! { <optgroup label=heading>{options.collect_view()}</optgroup> }
    };
    let listed_id = move || {
        let mut ids = experiment_groups().into_iter().flat_map(|(_, entries)| entries).map(|(id, _)| id);
        ids.find(|id| is_open(id)).unwrap_or_default()
    };
    view! {
        <div class="lab-picker">
            <div class="question-tabs">{main_experiments().map(tab)}</div>
            <select
                class="pick"
                data-act="Question"
                aria-label=t!("lab-picker")
                prop:value=listed_id
                on:change=move |event| lab.open_experiment(&event_target_value(&event))
            >
                <option value="" disabled>{t!("lab-picker-placeholder")}</option>
                {experiment_groups().map(group)}
            </select>
        </div>
    }
}

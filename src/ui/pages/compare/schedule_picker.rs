//! Chooses the scripted faults of a comparison that isn't a question.

use super::session_pair::SessionPair;
use conclave_engine::scenarios::{FAULT_SCHEDULES, FaultSchedule};
use conclave_text::messages::compare_page;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SchedulePicker(pair: SessionPair) -> impl IntoView {
    let on_schedule_change = move |event| {
        if let Some(schedule) = FaultSchedule::by_id(&event_target_value(&event)) {
            pair.set_schedule(schedule);
        }
    };
    // A shared link can bring its own faults instead of a preset schedule.
    let custom_option = move || {
        let is_custom = pair.comparison().schedule.is_none();
        let label = match pair.rule_label(0) {
            Some(_) => t!("counterexample-scenario"),
            None => t!("compare-scenario-from-link"),
        };
        is_custom.then(|| view! { <option value="">{label}</option> })
    };
    let option = |&FaultSchedule { id, .. }| view! { <option value=id>{compare_page::scenario_label(id)}</option> };
    view! {
        <label class="field schedule">
            <span>{t!("compare-scenario")}</span>
            <select
                class="pick"
                prop:value=move || pair.comparison().schedule.map_or("", |schedule| schedule.id)
                on:change=on_schedule_change
            >
                {custom_option}
                {FAULT_SCHEDULES.iter().map(option).collect_view()}
            </select>
        </label>
    }
}

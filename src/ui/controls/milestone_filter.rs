//! A drop-down list that limits the previous and next milestone buttons to one kind of event.

use crate::ui::session::Session;
use conclave_engine::playback::MilestoneFilter;
use conclave_text::t;
use leptos::prelude::*;

fn filter_label(filter: MilestoneFilter) -> &'static str {
    match filter {
        MilestoneFilter::Election => t!("playback-filter-elections"),
        MilestoneFilter::LeaderChange => t!("playback-filter-leader-changes"),
        MilestoneFilter::Fault => t!("playback-filter-faults"),
        MilestoneFilter::Rejection => t!("playback-filter-rejections"),
        MilestoneFilter::Commit => t!("playback-filter-commits"),
        MilestoneFilter::Corruption => t!("playback-filter-corruption"),
        MilestoneFilter::Violation => t!("playback-filter-violations"),
    }
}

#[component]
pub fn MilestoneFilterSelect(session: Session) -> impl IntoView {
    let on_change = move |event| {
        let index = event_target_value(&event).parse::<usize>().unwrap_or(0);
        session.milestone_filter.set(index.checked_sub(1).and_then(|index| MilestoneFilter::ALL.get(index)).copied());
    };
    let option = |(index, &filter): (usize, &MilestoneFilter)| {
        view! { <option value=(index + 1).to_string()>{filter_label(filter)}</option> }
    };
    view! {
        <select
            class="pick walk"
            class:chosen=move || session.milestone_filter.get().is_some()
            data-act="WalkBy"
            aria-label=t!("playback-filter")
            title=t!("playback-filter-tooltip")
            on:change=on_change
        >
            <option value="0">{t!("playback-filter-all")}</option>
            {MilestoneFilter::ALL.iter().enumerate().map(option).collect_view()}
        </select>
    }
}

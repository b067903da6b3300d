//! The buttons above the message diagram, which move by single events and by milestones.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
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
fn MilestoneFilterSelect(session: Session) -> impl IntoView {
    let on_change = move |event| {
        let index = event_target_value(&event).parse::<usize>().unwrap_or(0);
        session.set_milestone_filter(index.checked_sub(1).and_then(|index| MilestoneFilter::ALL.get(index)).copied());
    };
    let option = move |(index, &filter): (usize, &MilestoneFilter)| {
        let label = match filter {
            MilestoneFilter::LeaderChange | MilestoneFilter::Corruption if !session.elects_leader() => return None,
            MilestoneFilter::Election if !session.elects_leader() => session.words().find("filter.ballots")?,
            _ => filter_label(filter),
        };
        Some(view! { <option value=(index + 1).to_string()>{label}</option> })
    };
    view! {
        <select
            class="pick"
            aria-label=t!("playback-filter")
            title=t!("playback-filter-tooltip")
            on:change=on_change
        >
            <option value="0">{t!("playback-filter-all")}</option>
            {move || MilestoneFilter::ALL.iter().enumerate().map(option).collect_view()}
        </select>
    }
}

#[component]
pub fn DiagramTools(session: Session) -> impl IntoView {
    let panels = Overlays::from_context().panels;
    let button = move |label: &'static str, glyph: Glyph, shortcut: &'static str, go: fn(&Session)| {
        view! {
            <button class="btn icon quiet" aria-label=label title=label aria-keyshortcuts=shortcut on:click=move |_| go(&session)>
                <Icon glyph/>
            </button>
        }
    };
    view! {
        <div class="diagram-tools">
            {button(t!("playback-to-start"), Glyph::ToStart, "Home", |session| session.seek(0))}
            {button(t!("playback-step-back"), Glyph::ChevronLeft, "ArrowLeft", Session::step_back)}
            {button(t!("playback-step-forward"), Glyph::ChevronRight, "ArrowRight", Session::step)}
            {button(t!("playback-go-live"), Glyph::ToEnd, "End", Session::seek_to_latest)}
            <span class="milestone-tools">
                {button(t!("playback-previous-milestone"), Glyph::PreviousMilestone, "Shift+ArrowLeft", Session::previous_milestone)}
                <MilestoneFilterSelect session/>
                {button(t!("playback-next-milestone"), Glyph::NextMilestone, "Shift+ArrowRight", Session::next_milestone)}
            </span>
            <button class="btn icon quiet" aria-label=t!("menu-hide-diagram") title=t!("menu-hide-diagram") on:click=move |_| panels.show_diagram(false)>
                <Icon glyph=Glyph::Close/>
            </button>
        </div>
    }
}

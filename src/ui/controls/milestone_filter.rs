//! A drop-down list that limits the previous and next milestone buttons to one kind of event.

use crate::ui::piece::Piece;
use crate::ui::session::Session;
use crate::ui::widgets::select::{select_box, select_option};
use conclave_engine::playback::milestone_navigation::MilestoneFilter;
use conclave_text::t;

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

pub fn milestone_filter_select(session: Session) -> Piece {
    let on_change = move |value: String| {
        let index = value.parse::<usize>().unwrap_or(0);
        session.milestone_filter.set(index.checked_sub(1).and_then(|index| MilestoneFilter::ALL.get(index)).copied());
    };
    let stop = |(index, &stop): (usize, &MilestoneFilter)| select_option(&(index + 1).to_string(), filter_label(stop));
    select_box("pick walk", "WalkBy", on_change)
        .class_while("chosen", move || session.milestone_filter.get().is_some())
        .with("aria-label", t!("playback-filter"))
        .with("title", t!("playback-filter-tooltip"))
        .put(select_option("0", t!("playback-filter-all")))
        .put_all(MilestoneFilter::ALL.iter().enumerate().map(stop))
}

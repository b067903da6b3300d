//! The scorecard of a design: the table, the worst run of one cell, and free play with the same switches.

mod bench;
mod detail;
mod free_play;
mod overview;
mod saved_design;
mod switches;
mod table;
mod worst_run;

use super::page::OpenDesign;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::pages::learn::route::reset_scroll_and_focus;
use bench::Bench;
use conclave_learn::design::DesignView;
use free_play::FreePlay;
use leptos::prelude::*;
use overview::Overview;
use worst_run::WorstRun;

#[component]
pub fn ScorecardView(open: OpenDesign) -> impl IntoView {
    let bench = Bench::new(open);
    let content = move || {
        let view = open.view.get();
        // A user who returns from a cell's run continues at its row.
        let is_return = view == DesignView::Scorecard && bench.selection.get_untracked().is_some();
        on_next_frame(if is_return { table::focus_open_row } else { reset_scroll_and_focus });
        untrack(|| match view {
            DesignView::WorstRun { failure, target } => view! { <WorstRun bench failure target/> }.into_any(),
            DesignView::FreePlay if !open.is_locked() => view! { <FreePlay bench/> }.into_any(),
            _ => view! { <Overview bench/> }.into_any(),
        })
    };
    content.into_any()
}

//! The legend, as a list and inline. A page can show it in several places, and `style/stage_controls.css` picks the one that fits.

use super::signals::StageSignals;
use crate::ui::session::Session;
use conclave_render::picture::{LegendEntry, render_marks};
use conclave_state::first_marks::FirstMarks;
use conclave_text::t;
use leptos::prelude::*;

fn symbol(entry: &LegendEntry) -> impl IntoView + use<> {
    view! { <svg aria-hidden="true" viewBox=entry.icon_view_box() inner_html=render_marks(&entry.icon)></svg> }
}

/// A view that names marks inline, the first time that they matter. It is empty unless the stage is a phone's.
pub fn inline_marks(session: Session, signals: StageSignals) -> ViewFn {
    let first = StoredValue::new(FirstMarks::default());
    let turn =
        Memo::new(move |_| (session.generation().get(), session.with_sim_tracked(|sim| sim.history().actions.len())));
    let marks = Memo::new(move |_| first.write_value().select(signals.current_marks.get(), turn.get()));
    let mark = |entry: LegendEntry| view! { <span class="inline-mark">{symbol(&entry)}<span>{entry.name.clone()}</span></span> };
    ViewFn::from(move || move || marks.get().into_iter().map(mark).collect_view())
}

#[component]
pub fn StageLegend(
    signals: StageSignals,
    /// Leaves the entries that come and go to the legend below the stage, so that this one holds still.
    #[prop(optional)]
    is_constant: bool,
) -> impl IntoView {
    let item =
        |entry: LegendEntry| view! { <li class:temporary=entry.is_temporary>{symbol(&entry)}{entry.name.clone()}</li> };
    let is_hidden = move || !signals.shows_legend.get() || signals.legend.with(|legend| legend.entries.is_empty());
    view! {
        <ul class="st-legend" aria-label=t!("legend-title") hidden=is_hidden>
            {move || signals.legend.get().entries.into_iter().filter(|entry| !(is_constant && entry.is_temporary)).map(item).collect_view()}
        </ul>
    }
}

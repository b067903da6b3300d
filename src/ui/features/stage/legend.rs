//! The legend as a list. A page can show it in several places, and `style/stage_controls.css` picks the one that fits.

use super::signals::StageSignals;
use conclave_render::picture::{LegendEntry, render_marks};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn StageLegend(
    signals: StageSignals,
    /// Leaves the entries that come and go to the legend below the stage, so that this one holds still.
    #[prop(optional)]
    is_constant: bool,
) -> impl IntoView {
    let item = |entry: LegendEntry| {
        let (view_box, icon) = (entry.icon_view_box(), render_marks(&entry.icon));
        let class = if entry.is_temporary { "temporary" } else { "" };
        view! { <li class=class><svg aria-hidden="true" viewBox=view_box inner_html=icon></svg>{entry.name}</li> }
    };
    let is_hidden = move || !signals.shows_legend.get() || signals.legend.with(|legend| legend.entries.is_empty());
    view! {
        <ul class="st-legend" aria-label=t!("legend-title") hidden=is_hidden>
            {move || signals.legend.get().entries.into_iter().filter(|entry| !(is_constant && entry.is_temporary)).map(item).collect_view()}
        </ul>
    }
}

//! Stage layers for vote tallies and, when several nodes lead, the region around each term's nodes. Both are empty when
//! a run starts, so they load after the first paint.

use super::pointer_input::StageContext;
use super::signals::TallyUpdater;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::reactive::{SetIfChanged, render_effect};
use crate::ui::session::selection::Selection;
use conclave_render::stage::{
    Tallies, active_terms, render_ranking, render_tallies, render_term_regions, select_tallies, tally_rects,
};
use leptos::prelude::*;

#[component]
pub(super) fn LazyTermRegions(ctx: StageContext) -> impl IntoView {
    view! { <g class="countries"><Lazy session=ctx.session load=move || load_term_regions(ctx)/></g> }
}

#[component]
pub(super) fn LazyTallies(ctx: StageContext) -> impl IntoView {
    view! { <g class="tallies"><Lazy session=ctx.session load=move || load_tallies(ctx)/></g> }
}

chunk! { counted:
    fn load_term_regions(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <TermRegions ctx/> }) }
}
chunk! { counted: fn load_tallies(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <TallyLayer ctx/> }) } }

#[component]
fn TermRegions(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let markup = move || {
        let (terms, led_terms): (Vec<_>, Vec<_>) =
            signals.nodes.get().iter().map(|node| node.with(active_terms)).unzip();
        let led_terms: Vec<_> = led_terms.into_iter().flatten().collect();
        signals.layout.with(|layout| render_term_regions(&led_terms, &terms, layout))
    };
    view! { <g inner_html=markup/> }
}

#[component]
fn TallyLayer(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let tally_model = RwSignal::new(None::<Tallies>);
    let update: TallyUpdater =
        Box::new(move |sim, inspections| tally_model.set_if_changed(select_tallies(sim, inspections)));
    ctx.session.with_sim(|sim| signals.set_tally_updater(sim, update));
    render_effect(move || {
        let rects = signals.layout.with(|layout| {
            let to_rects =
                |model: &Tallies| signals.partition_obstacles.with(|obstacles| tally_rects(model, layout, obstacles));
            tally_model.with(|model| model.as_ref().map_or(Vec::new(), to_rects))
        });
        signals.frame.update_value(|frame| frame.painter.set_tally_rects(rects));
    });
    let markup = move || {
        let selected = match ctx.session.selected.get() {
            Some(Selection::Process(process)) => Some(process),
            _ => None,
        };
        let obstacles = signals.partition_obstacles.get();
        let to_markup = |model: &Tallies| {
            signals.layout.with(|layout| {
                render_tallies(model, layout, &obstacles) + &render_ranking(model, layout, &obstacles, selected)
            })
        };
        tally_model.with(|model| model.as_ref().map_or_else(String::new, to_markup))
    };
    view! { <g inner_html=markup/> }
}

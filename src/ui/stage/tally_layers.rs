//! Stage layers for vote tallies and, when several nodes lead, the region around each term's nodes. Both are empty when
//! a run starts, so they load after the first paint.

use super::pointer_input::StageContext;
use crate::ui::fact::Fact;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy_in};
use crate::ui::piece::{Piece, keep, svg};
use crate::ui::session::selection::Selection;
use conclave_render::stage::tally::{Tallies, select_tallies};
use conclave_render::stage::tally_view::{render_tallies, tally_rects};
use conclave_render::stage::term_regions::{active_terms, render_term_regions};
use conclave_render::stage::vote_table::render_vote_table;
use leptos::prelude::UpdateValue;

/// Returns the term region layer (drawn below the links) and the tally layer (drawn above the messages).
pub(super) fn tally_layers(ctx: StageContext) -> [Piece; 2] {
    let lazy_layer = |class, make: fn(StageContext) -> ElementFuture| {
        let container = svg("g", class);
        lazy_in(container, ctx.session, Box::new(|| true), Box::new(|| ()), Box::new(move |_| make(ctx)))
    };
    [
        lazy_layer("countries", |ctx| Box::pin(term_region_layer(ctx))),
        lazy_layer("tallies", |ctx| Box::pin(tally_layer(ctx))),
    ]
}

part! { counted:
    fn term_region_layer(ctx: StageContext) -> Piece {
        let signals = ctx.signals;
        svg("g", "").draws(move || {
            let (terms, led_terms): (Vec<_>, Vec<_>) = signals.nodes.get().iter().map(|node| node.with(active_terms)).unzip();
            let led_terms: Vec<_> = led_terms.into_iter().flatten().collect();
            signals.layout.with(|layout| render_term_regions(&led_terms, &terms, layout))
        })
    }
}

part! { counted:
    fn tally_layer(ctx: StageContext) -> Piece {
        let signals = ctx.signals;
        let tally_model = Fact::new(None::<Tallies>);
        ctx.session.with_sim(|sim| {
            signals.set_tally_updater(sim, Box::new(move |sim, inspections| tally_model.renew(select_tallies(sim, inspections))));
        });
        keep(move || {
            let rects = signals.layout.with(|layout| {
                let to_rects = |model: &Tallies| signals.partition_obstacles.with(|obstacles| tally_rects(model, layout, obstacles));
                tally_model.with(|model| model.as_ref().map_or(Vec::new(), to_rects))
            });
            signals.frame.update_value(|frame| frame.painter.set_tally_rects(rects));
        });
        let render = move || {
            let selected = match ctx.session.selected.get() {
                Some(Selection::Process(process)) => Some(process),
                _ => None,
            };
            let obstacles = signals.partition_obstacles.get();
            let to_markup = |model: &Tallies| {
                signals.layout.with(|layout| render_tallies(model, layout, &obstacles) + &render_vote_table(model, layout, selected))
            };
            tally_model.with(|model| model.as_ref().map_or_else(String::new, to_markup))
        };
        svg("g", "").draws(render)
    }
}

//! Shows an active partition: the line between its sides and a label that heals it. Loaded on the first partition.

use super::pointer_input::StageContext;
use super::positioning::position_at;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy_in};
use crate::ui::piece::{Piece, html, keep, svg};
use conclave_render::stage::partition_line::{PartitionLine, layout_partition};
use leptos::prelude::*;

/// Returns the SVG layer with the line and the HTML layer with its label.
pub(super) fn partition_overlay(ctx: StageContext) -> [Piece; 2] {
    let partition = ctx.signals.partition;
    let lazy_layer = |container: Piece, make: fn(StageContext) -> ElementFuture| {
        let is_needed = move || partition.with(|model| !model.groups.is_empty());
        lazy_in(container, ctx.session, Box::new(is_needed), Box::new(|| ()), Box::new(move |_| make(ctx)))
    };
    [
        lazy_layer(svg("g", "partition").with("aria-hidden", "true"), |ctx| Box::pin(line_layer(ctx))),
        lazy_layer(html("div", "held"), |ctx| Box::pin(heal_label(ctx))),
    ]
}

part! { parted:
    fn line_layer(ctx: StageContext) -> Piece {
        let signals = ctx.signals;
        svg("g", "").draws(move || {
            let line = signals.layout.with(|layout| signals.partition.with(|model| layout_partition(model, layout)));
            let to_markup = |d: &String| format!("<path class=\"part-clear\" d=\"{d}\"/><path class=\"part\" d=\"{d}\"/>");
            line.paths.iter().map(to_markup).collect()
        })
    }
}

part! { parted:
    fn heal_label(ctx: StageContext) -> Piece {
        let signals = ctx.signals;
        let line = Memo::new(move |_| {
            signals.layout.with(|layout| signals.partition.with(|model| layout_partition(model, layout)))
        });
        keep(move || signals.partition_obstacles.renew(line.with(PartitionLine::obstacles)));
        let heal = move || ctx.heal();
        let text = move || line.with(|line| line.label.as_ref().map(|(_, text)| text.clone()).unwrap_or_default());
        position_at(html("button", "part-tag").says(text).on_click(heal), move || line.with(|drawn| drawn.obstacles().0))
    }
}

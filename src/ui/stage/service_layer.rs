//! Draws the coordination service that some protocols depend on: its client queue and ensemble box. Loaded only for
//! those protocols.

use super::pointer_input::StageContext;
use super::positioning::position_at;
use super::signals::StageSignals;
use crate::ui::fact::Fact;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy_in};
use crate::ui::piece::{Piece, html, keep, svg};
use conclave_render::stage::geometry::{Rect, fmt_num};
use conclave_render::stage::znode_queue::{ServiceModel, render_countdown, render_service, service_model};
use conclave_text::t;

/// Returns the SVG layer with the queue and the HTML layer with the ensemble's caption.
pub(super) fn service_layers(ctx: StageContext) -> [Piece; 2] {
    let signals = ctx.signals;
    let lazy_layer = |container: Piece, make: fn(StageContext) -> ElementFuture| {
        let is_needed = move || signals.topology.get().1 > 0;
        lazy_in(container, ctx.session, Box::new(is_needed), Box::new(|| ()), Box::new(move |_| make(ctx)))
    };
    [
        lazy_layer(svg("g", ""), |ctx| Box::pin(queue_layer(ctx))),
        lazy_layer(html("div", "held"), |ctx| Box::pin(caption_layer(ctx))),
    ]
}

part! { service: fn queue_layer(ctx: StageContext) -> Piece { queue_view(ctx, watch_service(ctx)) } }
part! { service: fn caption_layer(ctx: StageContext) -> Piece { ensemble_caption(ctx.signals, watch_service(ctx)) } }

/// Tracks the service's state, updating it whenever a process or a role changes.
fn watch_service(ctx: StageContext) -> Fact<ServiceModel> {
    let model = Fact::new(ServiceModel::default());
    ctx.session.subscribe(move |sim, changes| {
        let (kernel, topology) = (sim.kernel(), sim.kernel().topology);
        if changes.slots == 0 && !changes.role_states {
            return;
        }
        let inspect_slot =
            |slot| (topology.process_at(slot), kernel.statuses[slot], sim.inspect(topology.process_at(slot)));
        let inspections: Vec<_> = (0..topology.process_count()).map(inspect_slot).collect();
        let borrowed: Vec<_> =
            inspections.iter().map(|(process, status, inspection)| (*process, *status, inspection)).collect();
        model.renew(service_model(sim, &borrowed));
    });
    model
}

fn queue_view(ctx: StageContext, model: Fact<ServiceModel>) -> Piece {
    let layout = ctx.signals.layout;
    let box_markup = move || {
        let to_markup = |rect: Rect| {
            let [x, y, width, height] = [rect.x, rect.y, rect.w, rect.h].map(fmt_num);
            format!("<rect class=\"ensemble\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"8\"/>")
        };
        layout.with(|layout| layout.service_box.map(to_markup).unwrap_or_default())
    };
    let step = Fact::new(0);
    keep(move || {
        let now = ctx.session.now.get();
        step.renew(model.with(|model| model.countdown.map_or(0, |countdown| countdown.last_step_at(now))));
    });
    let countdown_markup =
        move || layout.with(|layout| model.with(|model| render_countdown(model, layout, step.get())));
    svg("g", "queue")
        .with("role", "img")
        .flag("aria-hidden", move || layout.with(|layout| layout.service_box.is_none()))
        .keep("aria-label", move || model.with(|model| model.describe()))
        .put(svg("g", "").draws(box_markup))
        .put(svg("g", "").draws(move || layout.with(|layout| model.with(|model| render_service(model, layout)))))
        .put(svg("g", "").draws(countdown_markup))
}

/// Shows how many servers are up, with a button that expands the ensemble box.
fn ensemble_caption(signals: StageSignals, model: Fact<ServiceModel>) -> Piece {
    let rects = move || signals.layout.with(|layout| layout.service_header_rects());
    let is_open = move || signals.ensemble_expanded.get();
    let caption = html("div", "ensemble-line")
        .put(html("strong", "").text(t!("stage-ensemble")))
        .put(html("span", "").says(move || model.with(|model| model.status_text())));
    let button = html("button", "ensemble-open")
        .flag("aria-expanded", is_open)
        .with("title", t!("stage-ensemble-hint"))
        .says(move || if is_open() { t!("stage-close") } else { t!("stage-ensemble-expand") }.into())
        .on_click(move || signals.ensemble_expanded.update(|open| *open = !*open));
    html("div", "held")
        .put(position_at(caption, move || Some(rects()?.0)))
        .put(position_at(button, move || Some(rects()?.1)))
}

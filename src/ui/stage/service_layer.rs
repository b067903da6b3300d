//! Draws the coordination service: its client queue and ensemble box. Loaded only for protocols that depend on one.

use super::pointer_input::StageContext;
use super::positioning::position_style;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::reactive::{SetIfChanged, render_effect};
use conclave_render::stage::{Rect, ServiceModel, fmt_num, render_countdown, render_service, service_model};
use conclave_text::t;
use leptos::prelude::*;

/// The SVG layer that draws the coordination service, such as ZooKeeper's queue of znodes. Loaded only if the run has a
/// service.
#[component]
pub(super) fn LazyServiceQueue(ctx: StageContext) -> impl IntoView {
    view! { <g><Lazy session=ctx.session when=has_service(ctx) load=move || load_queue(ctx)/></g> }
}

/// The caption that shows how many of the coordination service's servers are up. Loaded only if the run has a service.
#[component]
pub(super) fn LazyEnsembleCaption(ctx: StageContext) -> impl IntoView {
    view! { <div class="held"><Lazy session=ctx.session when=has_service(ctx) load=move || load_caption(ctx)/></div> }
}

fn has_service(ctx: StageContext) -> Signal<bool> {
    Signal::derive(move || ctx.signals.topology.get().1 > 0)
}

chunk! { service: fn load_queue(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <ServiceQueue ctx/> }) } }
chunk! { service:
    fn load_caption(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <EnsembleCaption ctx/> }) }
}

/// Returns a signal with the coordination service's state, updated whenever a process or a role changes.
fn watch_service(ctx: StageContext) -> RwSignal<ServiceModel> {
    let model = RwSignal::new(ServiceModel::default());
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
        model.set_if_changed(service_model(sim, &borrowed));
    });
    model
}

#[component]
fn ServiceQueue(ctx: StageContext) -> impl IntoView {
    let model = watch_service(ctx);
    let layout = ctx.signals.layout;
    let box_markup = move || {
        let to_markup = |rect: Rect| {
            let [x, y, width, height] = [rect.x, rect.y, rect.w, rect.h].map(fmt_num);
            format!("<rect class=\"ensemble\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"8\"/>")
        };
        layout.with(|layout| layout.service_box.map(to_markup).unwrap_or_default())
    };
    let step = RwSignal::new(0);
    render_effect(move || {
        let now = ctx.session.now.get();
        step.set_if_changed(model.with(|model| model.countdown.map_or(0, |countdown| countdown.last_step_at(now))));
    });
    let countdown_markup =
        move || layout.with(|layout| model.with(|model| render_countdown(model, layout, step.get())));
    view! {
        <g
            class="queue"
            role="img"
            aria-hidden=move || layout.with(|layout| layout.service_box.is_none()).to_string()
            aria-label=move || model.with(ServiceModel::describe)
        >
            <g inner_html=box_markup/>
            <g inner_html=move || layout.with(|layout| model.with(|model| render_service(model, layout)))/>
            <g inner_html=countdown_markup/>
        </g>
    }
}

/// Shows how many servers are up, with a button that expands the ensemble box.
#[component]
fn EnsembleCaption(ctx: StageContext) -> impl IntoView {
    let model = watch_service(ctx);
    let expanded = ctx.signals.ensemble_expanded;
    let rects = move || ctx.signals.layout.with(|layout| layout.service_header_rects());
    let is_hidden = move || rects().is_none();
    view! {
        <div class="ensemble-line" hidden=is_hidden style=move || position_style(rects().map(|(caption, _)| caption))>
            <strong>{t!("stage-ensemble")}</strong>
            <span>{move || model.with(ServiceModel::status_text)}</span>
        </div>
        <button
            class="ensemble-open"
            hidden=is_hidden
            style=move || position_style(rects().map(|(_, button)| button))
            aria-expanded=move || expanded.get().to_string()
            title=t!("stage-ensemble-hint")
            on:click=move |_| expanded.update(|expanded| *expanded = !*expanded)
        >
            {move || if expanded.get() { t!("stage-close") } else { t!("stage-ensemble-expand") }}
        </button>
    }
}

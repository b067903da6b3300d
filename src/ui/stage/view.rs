//! Assembles the stage's layers from back to front and keeps its layout up to date.

use super::legend_panel::load_legend;
use super::node_control::NodeControl;
use super::partition_drag::LazyPartitionDrag;
use super::partition_overlay::{LazyHealButton, LazyPartitionLine};
use super::pointer_input::StageContext;
use super::positioning::position_style;
use super::service_layer::{LazyEnsembleCaption, LazyServiceQueue};
use super::signals::StageSignals;
use super::tally_layers::{LazyTallies, LazyTermRegions};
use crate::ui::app::font_size::root_font_size;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::preferences::{is_landscape_phone, prefers_reduced_motion};
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::reactive::{SetIfChanged, render_effect};
use crate::ui::session::selection::Selection;
use conclave_engine::sim::ProcessId;
use conclave_render::stage::layout::{Layout, MARGINS_BREAKPOINT_PX, StageConfig};
use conclave_render::stage::{NodeModel, Point, Rect, SVG_DEFS, place_label, render_links, render_wait_arrows};
use conclave_text::t;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::{html, svg};

/// The stage: the animated drawing of the cluster's nodes, links and messages. It fills its container.
#[component]
pub fn Stage(
    ctx: StageContext,
    /// Whether presentation mode is on, which enlarges the drawing.
    presentation: RwSignal<bool>,
    /// Whether to reserve space for the ledger, the list of writes that leaders sent to the store.
    with_store: Signal<bool>,
    children: Children,
) -> impl IntoView {
    let signals = ctx.signals;
    let layout = signals.layout;
    let selected = ctx.session.selected;
    let section = NodeRef::new();
    track_layout(ctx, observe_size(section), presentation, with_store);

    let links = move || {
        layout.with(|layout| {
            let is_partitioned = signals.partition.with(|model| !model.groups.is_empty());
            signals.links.with(|links| render_links(links, layout, is_partitioned))
        })
    };
    let waits = move || {
        let nodes = signals.nodes.get();
        let edges_from = |node: &ArcRwSignal<NodeModel>| {
            node.with(|model| model.waits_for.iter().filter_map(|&to| Some((model.process?, to))).collect::<Vec<_>>())
        };
        let edges: Vec<(ProcessId, ProcessId)> = nodes.iter().flat_map(edges_from).collect();
        // With a znode queue, watches are drawn between the znodes instead.
        layout
            .with(|layout| if layout.queue_area.is_some() { String::new() } else { render_wait_arrows(&edges, layout) })
    };
    let message_layer = NodeRef::<svg::G>::new();
    render_effect(move || {
        let Some(layer) = message_layer.get() else { return };
        signals.frame.update_value(|frame| {
            frame.painter.reduced_motion = prefers_reduced_motion();
            frame.painter.set_layer(layer.into());
            frame.painter.paint(frame.painter.now);
        });
    });
    render_effect(move || {
        let selected = selected.get();
        signals.frame.update_value(|frame| {
            frame.painter.selected = selected;
            frame.painter.paint(frame.painter.now);
        });
    });
    let node = move |(index, model): (usize, ArcRwSignal<NodeModel>)| {
        let process = model.with_untracked(|model| model.process)?;
        Some(view! { <NodeControl ctx index process model=model.into()/> }.into_any())
    };
    let nodes = move || signals.nodes.get().into_iter().enumerate().filter_map(node).collect_view();
    let link_layer = NodeRef::new();
    highlight_selected_link(ctx, link_layer);

    let panels = ctx.overlays.panels;
    let legend_rect = move || {
        layout.with(|layout| layout.legend.filter(|_| signals.force_legend.get() || panels.is_open(Panel::Legend)))
    };
    let shows_legend = Signal::derive(move || legend_rect().is_some());
    let node_count = move || signals.topology.get().0;
    view! {
        <section
            node_ref=section
            class=if ctx.movable { "stage movable" } else { "stage" }
            class:projected=move || presentation.get()
            class:roomy=move || layout.with(|layout| layout.config.has_margins())
            class:drawing=move || ctx.overlays.drawing_partition.get()
            class:many=move || { node_count() > 7 }
            role="group"
            aria-label=move || t!("stage-label", count = node_count())
        >
            <svg class="scene" viewBox=move || signals.view_box() on:click=move |_| ctx.select(None)>
                <defs inner_html=SVG_DEFS/>
                <LazyTermRegions ctx/>
                <g node_ref=link_layer class="links" inner_html=links on:click=move |event| ctx.on_link_click(&event)/>
                <g aria-hidden="true" inner_html=waits/>
                <LazyServiceQueue ctx/>
                <LazyPartitionLine ctx/>
                <g
                    node_ref=message_layer
                    class="messages"
                    aria-hidden="true"
                    on:pointerdown=move |event| ctx.on_message_press(&event)
                    on:click=|event| event.stop_propagation()
                />
                <LazyTallies ctx/>
                <g>{nodes}</g>
            </svg>
            <LazyHealButton ctx/>
            <button
                class="part-tag put-back"
                hidden=move || reset_button_rect(signals).is_none()
                style=move || position_style(reset_button_rect(signals))
                on:click=move |_| signals.node_offsets.set(Vec::new())
            >
                {t!("stage-reset-layout")}
            </button>
            <LazyEnsembleCaption ctx/>
            <LazyPartitionDrag ctx/>
            <div class="stage-key" hidden=move || !shows_legend.get() style=move || position_style(legend_rect())>
                <Lazy session=ctx.session when=shows_legend load=move || load_legend(signals.features)/>
            </div>
            {children()}
        </section>
    }
}

/// Position of the button that resets dragged nodes, or `None` if no node was moved.
fn reset_button_rect(signals: StageSignals) -> Option<Rect> {
    if signals.node_offsets.with(Vec::is_empty) {
        return None;
    }
    signals.layout.with(|layout| {
        // When the layout has margins, the legend occupies the bottom corner.
        let bottom = layout.config.height - if layout.config.has_margins() { 150.0 } else { 20.0 };
        let top = 20.0;
        let preferred = [Point::new(72.0, bottom), Point::new(72.0, top), Point::new(layout.center.x, bottom)];
        Some(place_label(layout, (128.0, 28.0), &preferred))
    })
}

/// Highlights the selected link in the DOM, because all links are rendered as one markup string.
fn highlight_selected_link(ctx: StageContext, links: NodeRef<svg::G>) {
    render_effect(move || {
        let Some(links) = links.get() else { return };
        // Track every signal that re-renders the links.
        ctx.signals.layout.track();
        ctx.signals.links.track();
        ctx.signals.partition.track();
        if let Ok(Some(old)) = links.query_selector(".link.chosen") {
            let _ = old.class_list().remove_1("chosen");
        }
        let Some(Selection::Link(a, b)) = ctx.session.selected.get() else { return };
        let selector = format!(".link[data-a=\"{}\"][data-b=\"{}\"]", a.code(), b.code());
        if let Ok(Some(link)) = links.query_selector(&selector) {
            let _ = link.class_list().add_1("chosen");
        }
    });
}

/// A signal with the stage's width and height, in layout units (1/16 rem).
fn observe_size(stage: NodeRef<html::Section>) -> RwSignal<(f64, f64)> {
    let size = RwSignal::new((936.0, 488.0));
    render_effect(move || {
        let Some(stage) = stage.get() else { return };
        let element = stage.clone();
        let measure = move || {
            let scale = root_font_size() / 16.0;
            let new_size = (f64::from(element.client_width()) / scale, f64::from(element.client_height()) / scale);
            if new_size.0 > 1.0 && new_size.1 > 1.0 {
                size.set_if_changed(new_size);
            }
        };
        // Measure as soon as the stage is mounted, so that the first paint uses the right layout.
        measure();
        let on_resize = Closure::<dyn FnMut()>::new(measure);
        if let Ok(observer) = web_sys::ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            observer.observe(&stage);
            let handles = StoredValue::new_local((observer, on_resize));
            on_cleanup(move || handles.with_value(|(observer, _)| observer.disconnect()));
        }
    });
    size
}

/// Recomputes the layout when the stage is resized or its configuration changes.
fn track_layout(ctx: StageContext, size: RwSignal<(f64, f64)>, presentation: RwSignal<bool>, with_store: Signal<bool>) {
    let (signals, panels) = (ctx.signals, ctx.overlays.panels);
    render_effect(move || {
        let (width, height) = size.get();
        let (nodes, servers) = signals.topology.get();
        let (expanded, store, presentation) = (signals.ensemble_expanded.get(), with_store.get(), presentation.get());
        // The Play page has its own layout for landscape phones. In presentation mode, the headline needs a margin or
        // goes above the stage.
        let has_column = width >= MARGINS_BREAKPOINT_PX || !(presentation || ctx.movable && is_landscape_phone());
        let headline = width >= signals.headline_min_width.get() && has_column;
        let legend = ctx.movable || signals.force_legend.get();
        let cards = signals.features.get().cards;
        let logs = match ctx.movable {
            true => panels.is_open(Panel::NodeLogs),
            false => ctx.session.setup.with(|setup| setup.scenario.involves_logs()),
        };
        let config = StageConfig {
            width,
            height,
            nodes,
            servers,
            expanded,
            store,
            legend,
            headline,
            cards,
            logs,
            projector: presentation,
            force_compact: false,
        };
        let layout = Layout::new(config).with_offsets(&signals.node_offsets.get());
        signals.frame.update_value(|frame| {
            frame.painter.set_layout(layout.clone());
            frame.painter.paint(frame.painter.now);
        });
        signals.layout.set_if_changed(layout);
    });
}

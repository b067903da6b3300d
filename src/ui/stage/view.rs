//! Assembles the stage's layers from back to front and keeps its layout up to date.

use super::legend_panel::legend_panel;
use super::node_control::node_control;
use super::partition_drag::partition_drag;
use super::partition_overlay::partition_overlay;
use super::pointer_input::StageContext;
use super::positioning::position_at;
use super::service_layer::service_layers;
use super::signals::StageSignals;
use super::tally_layers::tally_layers;
use crate::ui::app::font_size::root_font_size;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::preferences::{is_landscape_phone, prefers_reduced_motion};
use crate::ui::fact::Fact;
use crate::ui::loading::lazy_chunks::lazy_in;
use crate::ui::piece::{Piece, html, keep, svg};
use crate::ui::session::selection::Selection;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_render::stage::geometry::{Point, Rect};
use conclave_render::stage::layout::{Layout, MARGINS_BREAKPOINT_PX, StageConfig};
use conclave_render::stage::links::{render_links, render_wait_arrows};
use conclave_render::stage::placement::place_label;
use conclave_render::stage::svg_defs::SVG_DEFS;
use conclave_text::t;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

/// Renders a stage that fills its container. `presentation` enlarges the drawing, and `with_store` reserves space for
/// the store's ledger.
pub fn stage(ctx: StageContext, presentation: Fact<bool>, with_store: impl Fn() -> bool + Copy + 'static) -> Piece {
    let signals = ctx.signals;
    let layout = signals.layout;
    let selected = ctx.session.selected;
    let section = html("section", "stage")
        .with("role", "group")
        .keep("aria-label", move || t!("stage-label", count = signals.topology.get().0))
        .class_while("projected", move || presentation.get())
        .class_while("movable", move || ctx.movable)
        .class_while("roomy", move || layout.with(|layout| layout.config.has_margins()))
        .class_while("drawing", move || ctx.overlays.drawing_partition.get())
        .class_while("many", move || signals.topology.get().0 > 7);
    track_layout(ctx, section.element(), presentation, with_store);

    let links = move || {
        layout.with(|layout| {
            let is_partitioned = signals.partition.with(|model| !model.groups.is_empty());
            signals.links.with(|links| render_links(links, layout, is_partitioned))
        })
    };
    let waits = move || {
        let nodes = signals.nodes.get();
        let edges_from = |node: &Fact<conclave_render::stage::model::NodeModel>| {
            node.with(|model| model.waits_for.iter().filter_map(|&to| Some((model.process?, to))).collect::<Vec<_>>())
        };
        let edges: Vec<(ProcessId, ProcessId)> = nodes.iter().flat_map(edges_from).collect();
        // With a znode queue, watches are drawn between the znodes instead.
        layout
            .with(|layout| if layout.queue_area.is_some() { String::new() } else { render_wait_arrows(&edges, layout) })
    };
    let messages = svg("g", "messages").with("aria-hidden", "true");
    signals.frame.update_value(|frame| {
        frame.painter.reduced_motion = prefers_reduced_motion();
        frame.painter.set_layer(messages.element().clone());
    });
    keep(move || {
        let selected = selected.get();
        signals.frame.update_value(|frame| {
            frame.painter.selected = selected;
            frame.painter.paint(frame.painter.now);
        });
    });
    let nodes = move || {
        let nodes = signals.nodes.get().into_iter().enumerate();
        let with_process =
            nodes.filter_map(|(slot, model)| Some((slot, model.with_untracked(|model| model.process)?, model)));
        with_process.map(|(slot, process, model)| node_control(slot, process, model, ctx)).collect()
    };
    let links = svg("g", "links").draws(links).on("click", move |event: MouseEvent| ctx.on_link_click(&event));
    highlight_selected_link(ctx, links.element().clone());
    let [term_region_layer, tally_layer] = tally_layers(ctx);
    let [partition_layer, partition_label] = partition_overlay(ctx);
    let [queue_layer, ensemble_caption] = service_layers(ctx);
    let scene = svg("svg", "scene")
        .keep("viewBox", move || signals.view_box())
        .on("click", move |_: Event| ctx.select(None))
        .put(svg("defs", "").markup(SVG_DEFS))
        .put(term_region_layer)
        .put(links)
        .put(svg("g", "").with("aria-hidden", "true").draws(waits))
        .put(queue_layer)
        .put(partition_layer)
        .put(
            messages
                .on("pointerdown", move |event: PointerEvent| ctx.on_message_press(&event))
                .on("click", |event: Event| event.stop_propagation()),
        )
        .put(tally_layer)
        .put(svg("g", "").holds(nodes));

    let panels = ctx.overlays.panels;
    let legend_rect = move || {
        layout.with(|layout| {
            // When there is a ledger, side panels open in the legend's corner.
            let has_space = layout.store.is_none() || !panels.any_side_panel();
            layout.legend.filter(|_| signals.force_legend.get() || panels.is_open(Panel::Legend) && has_space)
        })
    };
    let legend = lazy_in(
        html("div", "stage-key"),
        ctx.session,
        Box::new(move || legend_rect().is_some()),
        Box::new(|| ()),
        Box::new(move |_| Box::pin(legend_panel(signals.features))),
    );
    let reset_button = html("button", "part-tag put-back").text(t!("stage-reset-layout"));
    section
        .put(scene)
        .put(partition_label)
        .put(position_at(reset_button.on_click(move || signals.node_offsets.set(Vec::new())), move || {
            reset_button_rect(signals)
        }))
        .put(ensemble_caption)
        .put(partition_drag(ctx))
        .put(position_at(legend, legend_rect))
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
fn highlight_selected_link(ctx: StageContext, links: Element) {
    keep(move || {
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

/// Recomputes the layout when the stage is resized or its configuration changes.
fn track_layout(ctx: StageContext, stage: &Element, presentation: Fact<bool>, with_store: impl Fn() -> bool + 'static) {
    let (signals, panels) = (ctx.signals, ctx.overlays.panels);
    let size = Fact::new((936.0, 488.0));
    let element = stage.clone();
    let on_resize = Closure::<dyn FnMut()>::new(move || {
        let scale = root_font_size() / 16.0;
        let new_size = (f64::from(element.client_width()) / scale, f64::from(element.client_height()) / scale);
        if new_size.0 > 1.0 && new_size.1 > 1.0 {
            size.renew(new_size);
        }
    });
    // Measure as soon as the stage is mounted, so that the first paint uses the right layout.
    window().queue_microtask(on_resize.as_ref().unchecked_ref());
    if let Ok(observer) = web_sys::ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
        observer.observe(stage);
        let handles = StoredValue::new_local((observer, on_resize));
        on_cleanup(move || handles.with_value(|(observer, _)| observer.disconnect()));
    }
    keep(move || {
        let (width, height) = size.get();
        let (nodes, servers) = signals.topology.get();
        let (ensemble_expanded, store, presentation) =
            (signals.ensemble_expanded.get(), with_store(), presentation.get());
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
            expanded: ensemble_expanded,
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
        signals.layout.renew(layout);
    });
}

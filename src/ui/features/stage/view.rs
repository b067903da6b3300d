//! Assembles the stage's layers from back to front and keeps its layout up to date.

use super::board::{Board, log_layer, prospects};
use super::context::{StageContext, Stroke};
use super::gestures::load_preview;
use super::line_controls::LineControls;
use super::message_name::MessageName;
use super::node_control::NodeControl;
use super::part_group::PartGroup;
use super::pointer_input;
use super::positioning::position_style;
use super::region_controls::RegionControls;
use super::signals::StageSignals;
use crate::ui::browser::dom::target_element;
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::media::{prefers_reduced_motion, root_font_size, watch_phone_layout};
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::timers::after_delay;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;
use conclave_render::model::Rect;
use conclave_render::picture::{Boxes, Hit, PartKey, StageOptions};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;
use leptos::{html, svg};

/// How long nodes glide when a partition opens or heals. It is a little longer than `--d-slow`.
const MOVE_MS: u32 = 450;
/// The size that a stage has until it has been measured.
const UNMEASURED_SIZE: (f64, f64) = (936.0, 488.0);

/// The stage: the animated drawing of the cluster's nodes, links and messages. It fills its container.
#[component]
pub(super) fn Stage(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let size = stage_size(ctx.element);
    track_layout(ctx, size);
    leave_recorded_size(ctx, size);
    render_effect(move || {
        if let Some(stage) = ctx.element.get() {
            untrack(|| pointer_input::listen(ctx, &stage));
        }
    });
    let has_had_pointer = RwSignal::new(false);
    let needs_preview = Signal::derive(move || {
        ctx.stroke.track();
        !ctx.locked && (ctx.overlays.partition.with(Option::is_some) || has_had_pointer.get())
    });

    let message_layer = NodeRef::<svg::G>::new();
    render_effect(move || {
        let Some(layer) = message_layer.get() else { return };
        signals.frame.update_value(|frame| {
            frame.painter.reduced_motion = prefers_reduced_motion();
            frame.painter.set_layer(layer.into());
            signals.publish(frame, false);
        });
    });
    let processes = Memo::new(move |_| {
        signals.targets.with(|targets| targets.iter().map(|target| target.process).collect::<Vec<_>>())
    });
    let node = move |(index, process): (usize, ProcessId)| view! { <NodeControl ctx index process/> };
    let nodes = move || processes.get().into_iter().enumerate().map(node).collect_view();
    let is_moving = is_rearranging(signals);
    view! {
        <section
            node_ref=ctx.element
            data-cursor=move || cursor(ctx)
            on:pointerover=move |_| has_had_pointer.set_if_changed(true)
            class="stage"
            class:st-moving=move || is_moving.get()
            role="group"
            aria-label=move || t!("stage-label", count = signals.topology.get().0)
        >
            <svg
                class="scene"
                role="none"
                style=move || position_style(Some(signals.area.get()))
                viewBox=move || signals.view_box()
            >
                <PartGroup signals part=PartKey::Backdrop/>
                <Lazy when=signals.needs_boxes load=move || load_boxes(ctx)/>
                <PartGroup signals part=PartKey::Links/>
                <PartGroup signals part=PartKey::Timing/>
                <LineControls ctx/>
                <g
                    node_ref=message_layer
                    class="messages"
                    aria-hidden="true"
                    on:pointerover=move |event| signals.point_at_message(|painter| painter.message_at(&target_element(&event)?))
                    on:pointerout=move |_| signals.point_at_message(|_| None)
                />
                <g
                    role="img"
                    aria-hidden=move || signals.description.with(String::is_empty).to_string()
                    aria-label=move || signals.description.get()
                >
                    <PartGroup signals part=PartKey::Ranking/>
                    <PartGroup signals part=PartKey::Hub/>
                    <g inner_html=move || signals.countdown.get()/>
                    <PartGroup signals part=PartKey::Store/>
                    <PartGroup signals part=PartKey::System/>
                </g>
                <PartGroup signals part=PartKey::Client/>
                <g>{nodes}</g>
                <Board signals/>
            </svg>
            <MessageName ctx/>
            <Lazy when=needs_preview load=move || load_preview(ctx)/>
        </section>
    }
}

/// The CSS cursor that shows what the pointer can do where it is.
fn cursor(ctx: StageContext) -> &'static str {
    let is_picking = ctx.overlays.partition.with(Option::is_some);
    match (&*ctx.stroke.read(), ctx.hovered.get()) {
        (Some(Stroke::Drag(..)), _) => "grabbing",
        (_, Some(Hit::Process(ProcessId::Node(_)))) if !ctx.locked && !is_picking => "grab",
        (_, Some(_)) => "pointer",
        (_, None) if ctx.locked => "default",
        (_, None) => "crosshair",
    }
}

/// A signal that is true while the nodes glide to new places.
pub(super) fn is_rearranging(signals: StageSignals) -> RwSignal<bool> {
    let is_moving = RwSignal::new(false);

    render_effect(move || {
        if signals.rearrangements.get() > 0 {
            is_moving.set_if_changed(true);
            after_delay(MOVE_MS, move || is_moving.set_if_changed(false));
        }
    });
    is_moving
}

chunk! { boxes:
    /// Supplies the code that draws the store, the service, Zab's ranking and the regions. Returns the regions' controls.
    fn load_boxes(ctx: StageContext) -> ViewFn {
        ctx.signals.boxes.update(|boxes| *boxes = boxes.and(Boxes::CARDS));
        ViewFn::from(move || view! { <RegionControls ctx/> })
    }
}

/// A signal with the stage's width and height, in layout units (1/16 rem).
fn stage_size(stage: NodeRef<html::Section>) -> RwSignal<(f64, f64)> {
    let size = RwSignal::new(UNMEASURED_SIZE);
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
        observe_size(&stage, move |_| measure());
    });
    size
}

/// Gives the picture the whole stage at the first change that moves its nodes.
fn leave_recorded_size(ctx: StageContext, size: RwSignal<(f64, f64)>) {
    let signals = ctx.signals;
    let mut first = None;
    render_effect(move || {
        if signals.recorded_size.get().is_none() || size.get() == UNMEASURED_SIZE {
            return;
        }
        let state = (size.get(), signals.rearrangements.get(), signals.topology.get(), ctx.session.generation().get());
        if *first.get_or_insert(state) != state || signals.needs_board.get() {
            signals.recorded_size.set(None);
        }
    });
}

/// Passes the picture its size and its other options.
fn track_layout(ctx: StageContext, size: RwSignal<(f64, f64)>) {
    let (signals, has_log, preferences) = (ctx.signals, log_layer(ctx), use_context::<Preferences>());
    let is_phone = watch_phone_layout();
    render_effect(move || {
        let (width, height) = size.get();
        signals.area.set_if_changed(Rect::new(0.0, 0.0, width, height));
    });
    render_effect(move || {
        let (area, selection) = (signals.area.get(), ctx.session.selected().get());
        let (width, height) = signals.recorded_size.get().unwrap_or((area.w, area.h));
        let mut options = StageOptions {
            layers: signals.layers.get().with(StageLayer::Log, has_log.get()),
            boxes: signals.boxes.get(),
            hides_outcome: signals.hides_outcome.get(),
            board_topic: signals.board_topic.get(),
            system: signals.system.get(),
            is_compared: ctx.session.with_twin().count() > 1,
            prospects: prospects(ctx),
            explains_dashed_lines: ctx.is_play_page,
            is_phone: ctx.is_play_page && is_phone.get(),
            ..StageOptions::sized(width, height)
        };
        if preferences.is_some_and(|preferences| preferences.presentation.get()) {
            let screen_width = document().document_element().map_or(0, |root| root.client_width());
            options = options.for_presentation(f64::from(screen_width) * 16.0 / root_font_size());
        }
        let mut message = None;
        match selection {
            Some(Selection::Process(process)) => options.selected = Some(process),
            Some(Selection::Link(a, b)) => options.selected_link = Some((a, b)),
            Some(Selection::Message(id)) => message = Some(id),
            Some(Selection::Region(_)) | None => {}
        }
        signals.frame.update_value(|frame| frame.painter.selected = message);
        signals.set_options(options);
    });
}

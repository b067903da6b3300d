//! A node as an interactive control, with focus, selection, dragging and arrow key navigation.

use super::pointer_input::{StageContext, pointer_position};
use crate::ui::app::font_size::root_font_size;
use crate::ui::reactive::{SetIfChanged, render_effect};
use crate::ui::session::selection::Selection;
use crate::ui::widgets::dom::{query, target_element};
use conclave_engine::sim::{ProcessId, Status};
use conclave_render::stage::layout::{MINI_SERVER_RADIUS_PX, NodeSpot};
use conclave_render::stage::{NodeModel, Point, describe_node, fmt_num, render_details, render_node_body};
use leptos::prelude::*;
use leptos::svg;
use web_sys::{Event, KeyboardEvent, MouseEvent, PointerEvent};

/// Distance that Alt plus an arrow key moves a node, in layout units (1/16 rem).
const NUDGE_DISTANCE: f64 = 16.0;

/// Draws one focusable node of the cluster. `index` is its position in the list of all processes.
#[component]
pub fn NodeControl(ctx: StageContext, index: usize, process: ProcessId, model: RwSignal<NodeModel>) -> impl IntoView {
    // `slot` is reserved as an attribute name in `view!`.
    let slot = index;
    let signals = ctx.signals;
    let spot = move || signals.layout.with(|layout| layout.spots.get(slot).copied());
    let layer = move |render: fn(&NodeModel, &NodeSpot) -> String| {
        move || spot().map(|spot| model.with(|model| render(model, &spot))).unwrap_or_default()
    };
    let label = RwSignal::new(String::new());
    render_effect(move || label.set_if_changed(model.with(|model| describe_node(model, None))));
    // On focus, the accessible label also gives the time left on the node's timer.
    let on_focus = move |_| {
        ctx.tab_stop_slot.set(slot);
        label.set(model.with_untracked(|model| describe_node(model, signals.time_left(slot))));
    };

    let selection = Selection::Process(process);
    let is_selected = move || ctx.session.selected.get() == Some(selection);
    let radius = move || spot().map_or(40.0, |spot| spot.radius);
    let padded_radius = move |padding: f64| move || fmt_num(radius() + padding);
    let has_no_ring = move || model.with(|model| model.timer.is_none() || model.status == Status::Down);
    let ring = NodeRef::<svg::Circle>::new();
    render_effect(move || {
        let Some(ring) = ring.get() else { return };
        signals.frame.update_value(|frame| {
            frame.painter.set_ring_element(slot, ring.into());
            frame.painter.paint(frame.painter.now);
        });
    });

    // The pointer position and the node's offset at the time of the press.
    let drag_start = StoredValue::new(None::<(Point, Point)>);
    let dragged = StoredValue::new(false);
    let on_press = move |event: PointerEvent| {
        dragged.set_value(false);
        if ctx.movable && process.is_node() && event.button() == 0 {
            drag_start.set_value(Some((pointer_position(&event), signals.node_offset(slot))));
        }
    };
    let on_drag = move |event: PointerEvent| {
        let Some((start, start_offset)) = drag_start.get_value() else { return };
        let position = pointer_position(&event);
        if !dragged.get_value() {
            if start.distance(position) < 5.0 {
                return;
            }
            dragged.set_value(true);
            if let Some(target) = target_element(&event) {
                let _ = target.set_pointer_capture(event.pointer_id());
            }
        }
        let scale = 16.0 / root_font_size();
        signals.move_node(slot, start_offset.offset((position.x - start.x) * scale, (position.y - start.y) * scale));
    };
    let on_release = move |_| drag_start.set_value(None);

    let activate = move |event: &Event| {
        ctx.tab_stop_slot.set(slot);
        ctx.select_and_open_menu(selection, event);
    };
    let on_click = move |event: MouseEvent| {
        event.stop_propagation();
        // A toolbar that offers all actions moves to the selected node, so a menu would only repeat it.
        let has_toolbar = query(".hand [data-act=More]").is_some_and(|button| button.client_width() > 0);
        match dragged.get_value() {
            true => {}
            false if has_toolbar => {
                ctx.tab_stop_slot.set(slot);
                ctx.select(Some(selection));
            }
            false => activate(&event),
        }
        dragged.set_value(false);
    };
    let on_context_menu = move |event: MouseEvent| {
        event.prevent_default();
        event.stop_propagation();
        activate(&event);
    };
    let on_key = move |event: KeyboardEvent| {
        let nudges = event.alt_key() && ctx.movable && process.is_node();
        let nudge = |x: f64, y: f64| {
            signals.move_node(slot, signals.node_offset(slot).offset(x * NUDGE_DISTANCE, y * NUDGE_DISTANCE))
        };
        match event.key().as_str() {
            "ArrowRight" if nudges => nudge(1.0, 0.0),
            "ArrowLeft" if nudges => nudge(-1.0, 0.0),
            "ArrowDown" if nudges => nudge(0.0, 1.0),
            "ArrowUp" if nudges => nudge(0.0, -1.0),
            "Enter" | " " => activate(&event),
            "ArrowRight" | "ArrowDown" => ctx.move_focus(&event, slot, 1),
            "ArrowLeft" | "ArrowUp" => ctx.move_focus(&event, slot, -1),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };

    let translate = |spot: NodeSpot| format!("translate({} {})", fmt_num(spot.center.x), fmt_num(spot.center.y));
    let transform = move || spot().map_or_else(String::new, translate);
    let is_mini = move || spot().is_some_and(|spot| spot.radius <= MINI_SERVER_RADIUS_PX);
    let is_disconnected =
        move || model.with(|model| matches!(model.role_state.label_id, "disconnected" | "without_session"));
    view! {
        <g
            class=if process.is_node() { "node" } else { "node server" }
            class:chosen=is_selected
            class:pip=is_mini
            class:loose=is_disconnected
            transform=transform
            on:pointerdown=on_press
            on:pointermove=on_drag
            on:pointerup=on_release
            on:pointercancel=on_release
            on:click=on_click
            on:contextmenu=on_context_menu
            on:keydown=on_key
        >
            <circle class="halo" r=padded_radius(17.0)/>
            <circle class="focus-ring" r=padded_radius(14.0)/>
            <g class:no-ring=has_no_ring>
                <circle class="ring-t" r=padded_radius(8.0)/>
                <circle node_ref=ring class="ring" r=padded_radius(8.0) pathLength="100" transform="rotate(-90)"/>
            </g>
            <g aria-hidden="true" inner_html=layer(render_details)/>
            <g aria-hidden="true" inner_html=layer(render_node_body)/>
            // The button is a separate shape, so that the text drawn in the node does not count as its label. Browsers
            // make any SVG element with a focus listener focusable, so that listener cannot go on the group.
            <circle
                class="hit"
                r=move || fmt_num((radius() + 12.0).max(22.0))
                role="button"
                data-slot=slot.to_string()
                aria-label=move || label.get()
                aria-pressed=move || is_selected().to_string()
                aria-haspopup=if ctx.locked { "false" } else { "true" }
                tabindex=move || if ctx.tab_stop_slot.get() == slot { "0" } else { "-1" }
                on:focusin=on_focus
            />
        </g>
    }
}

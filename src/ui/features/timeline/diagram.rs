//! The timeline: a canvas that acts as a seek slider, and a slim scrubber for narrow screens and small embeds.

use super::canvas::{Palette, drawing_surface, paint};
use super::viewport::{ActivePointer, PaintKey, Press, Viewport};
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::timers::{on_next_frame, wall_clock_ms};
use crate::ui::session::Session;
use conclave_engine::sim::{Job, MILLISECOND, Micros};
use conclave_formats::Setup;
use conclave_render::timeline::hit_test::{Hit, describe_hit, describe_marker, hit_marker, hit_test};
use conclave_render::timeline::{DisplayList, TimelineScene, draw_overview, draw_timeline};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use web_sys::{HtmlCanvasElement, KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

/// Minimum wall-clock time between repaints during playback.
const MIN_REPAINT_INTERVAL_MS: f64 = 190.0;
/// Repaint this often during playback even if nothing moved, to update the time beside the playhead.
const MAX_REPAINT_INTERVAL_MS: f64 = 500.0;
/// A press that moves no farther than this is a click.
const CLICK_TOLERANCE_PX: f64 = 4.0;

/// Number of timeline lanes: one per node, plus one each for the service and the store if present.
pub fn lane_count(setup: &Setup) -> u8 {
    let servers = u8::from(setup.scenario.topology().servers > 0);
    setup.scenario.nodes + servers + u8::from(setup.scenario.workload.job != Job::None)
}

/// What differs between the slim timeline and the one with lanes. A page downloads only the code of those it shows.
#[derive(Clone, Copy)]
struct Contents {
    draw: fn(&TimelineScene<'_>) -> DisplayList,
    hit_test: fn(&TimelineScene<'_>, Position) -> Option<Hit>,
    describe: fn(&TimelineScene<'_>, &Hit) -> Option<String>,
}

type Position = (f64, f64);

/// The zoomable timeline of a run, with one lane per node.
#[component]
pub fn Timeline(
    session: Session,
    #[prop(default = t!("timeline-title"))] label: &'static str,
    /// Fixes the zoom, so that two compared runs share one scale.
    #[prop(optional)]
    side_by_side: bool,
) -> impl IntoView {
    let viewport = Viewport::new(false, side_by_side);
    let contents = Contents {
        draw: |scene| draw_timeline(scene, true),
        hit_test,
        describe: |scene, hit| Some(describe_hit(scene, hit)),
    };
    view! { <section class="message-diagram" aria-label=label><Diagram session viewport contents/></section> }
}

/// A slim slider for seeking to any time in the run.
#[component]
pub fn Scrubber(
    session: Session,
    #[prop(default = t!("timeline-overview"))] label: &'static str,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let contents = Contents { draw: draw_overview, hit_test: hit_marker, describe: describe_marker };
    view! {
        <section class="scrubber" aria-label=label>
            <Diagram session viewport=Viewport::new(true, false) contents/>
            {children.map(|children| children())}
        </section>
    }
}

#[component]
fn Diagram(session: Session, viewport: Viewport, contents: Contents) -> impl IntoView {
    let preferences = Preferences::from_context();
    let slim = viewport.slim;
    let canvas = NodeRef::<html::Canvas>::new();
    let slider = NodeRef::<html::Div>::new();
    let viewport = StoredValue::new_local(viewport);
    let revision = RwSignal::new(0_u32);
    let tooltip = RwSignal::new(None::<(f64, String)>);
    let invalidate = move || revision.update(|count| *count = count.wrapping_add(1));
    canvas.on_load(move |canvas| watch_size(&canvas, viewport, revision));
    render_effect(move || {
        preferences.track_colors();
        // Wait until the new theme has been applied to the document.
        on_next_frame(move || {
            viewport.update_value(|viewport| viewport.palette = Palette::from_document());
            invalidate();
        });
    });
    render_effect(move || {
        let Some(canvas) = canvas.get() else { return };
        session.coarse_now().track();
        session.panel_tick().track();
        session.generation().track();
        session.speed().track();
        session.selected().track();
        let current_revision = revision.get();
        let is_playing = session.playing().get();
        viewport.update_value(|viewport| {
            let wall_ms = wall_clock_ms();
            let is_throttled = is_playing && viewport.press.is_none();
            let elapsed_ms = wall_ms - viewport.painted_at_ms;
            if viewport.size.0 < 40.0
                || viewport.palette.rem < 1.0
                || is_throttled && elapsed_ms < MIN_REPAINT_INTERVAL_MS
            {
                return;
            }
            viewport.update_window(session);
            // Zoomed out on a long run, the timeline takes seconds to move one pixel, so skip identical repaints.
            let may_skip = is_throttled && elapsed_ms < MAX_REPAINT_INTERVAL_MS;
            let before = viewport.paint_key;
            let list = session.with_timeline_scene(&viewport.layout(session), |scene| {
                viewport.paint_key = PaintKey::new(scene, current_revision);
                (!may_skip || viewport.paint_key != before).then(|| (contents.draw)(scene))
            });
            if let Some(list) = list {
                viewport.painted_at_ms = wall_ms;
                let surface = viewport.surface.get_or_insert_with(|| drawing_surface(&canvas));
                paint(surface, &viewport.palette, viewport.size, &list);
            }
        });
    });

    let seek_to = move |x: f64| {
        let at = viewport.with_value(|viewport| viewport.layout(session).time_at(x));
        session.seek((at.max(0.0) as Micros).min(session.latest_time().get_untracked()));
    };
    let hit_at = move |x: f64, y: f64| -> Option<Hit> {
        viewport.with_value(|viewport| {
            session.with_timeline_scene(&viewport.layout(session), |scene| (contents.hit_test)(scene, (x, y)))
        })
    };
    let pointer_position = move |event: &MouseEvent| {
        let Some(slider) = slider.get_untracked() else { return (0.0, 0.0) };
        let rect = slider.get_bounding_client_rect();
        (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top())
    };
    let on_pointer_down = move |event: PointerEvent| {
        if event.button() > 0 {
            return;
        }
        if let Some(slider) = slider.get_untracked() {
            let _ = slider.set_pointer_capture(event.pointer_id());
        }
        let (x, y) = pointer_position(&event);
        tooltip.set(None);
        let was_playing = session.playing().get_untracked();
        let target = hit_at(x, y);
        session.set_playing(false);
        let pointer_count = viewport.try_update_value(|viewport| {
            viewport.pointers.push(ActivePointer { id: event.pointer_id(), x });
            viewport.press =
                (viewport.pointers.len() == 1).then(|| Press { x, hit: target.clone(), moved: false, was_playing });
            viewport.pointers.len()
        });
        if pointer_count == Some(1) && target.is_none() {
            seek_to(x);
        }
    };
    let on_pointer_move = move |event: PointerEvent| {
        let (x, y) = pointer_position(&event);
        let mut should_seek = false;
        let tracked = viewport.try_update_value(|viewport| {
            let index = viewport.pointers.iter().position(|pointer| pointer.id == event.pointer_id())?;
            let before = viewport.pointers[index].x;
            viewport.pointers[index].x = x;
            if !viewport.slim
                && let [one, other] = viewport.pointers[..]
            {
                let previous = if index == 0 { [before, other.x] } else { [one.x, before] };
                viewport.pinch(session, previous, [one.x, other.x]);
            } else if let Some(press) = &mut viewport.press {
                press.moved |= (x - press.x).abs() > CLICK_TOLERANCE_PX;
                should_seek = press.moved;
                if should_seek && !viewport.slim {
                    viewport.scroll_at_edge(session, x);
                }
            }
            Some(())
        });
        match tracked.flatten() {
            None => update_tooltip(session, viewport, contents, tooltip, (x, y), &event),
            Some(()) if should_seek => seek_to(x),
            Some(()) => invalidate(),
        }
    };
    let on_pointer_up = move |event: PointerEvent| {
        let press = viewport.try_update_value(|viewport| {
            viewport.pointers.retain(|pointer| pointer.id != event.pointer_id());
            viewport.press.take()
        });
        let Some(press) = press.flatten() else { return };
        match press.hit.filter(|_| !press.moved) {
            Some(target) => {
                session.go_to_event(target.event);
                if let Some(message) = target.message {
                    session.select(Some(Selection::Message(message)));
                }
            }
            // Releasing at the live edge resumes playback if it was running before.
            None => session.set_playing(press.was_playing && session.is_live()),
        }
        invalidate();
    };
    let on_wheel = move |event: WheelEvent| {
        if slim {
            return;
        }
        event.prevent_default();
        let delta_scale = if event.delta_mode() == 0 { 1.0 } else { 16.0 };
        let (dx, dy) = (event.delta_x() * delta_scale, event.delta_y() * delta_scale);
        let (x, _) = pointer_position(&event);
        viewport.update_value(|viewport| {
            if event.shift_key() || dx.abs() > dy.abs() {
                viewport.pan(session, if dx == 0.0 { dy } else { dx });
            } else {
                let step = 1.0 + (dy.abs() * 0.0025).min(0.5);
                let factor = if dy > 0.0 { step } else { 1.0 / step };
                match session.playing().get_untracked() && viewport.follows_playhead {
                    true => viewport.zoom_at_playhead(session, factor),
                    false => viewport.zoom(session, x, factor),
                }
            }
        });
        invalidate();
    };
    let zoom = move |factor: f64| {
        viewport.update_value(|viewport| viewport.zoom_at_playhead(session, factor));
        invalidate();
    };
    let on_key = move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let (now, newest) = (session.now().get_untracked(), session.latest_time().get_untracked());
        let length = viewport.with_value(|viewport| viewport.window.length) as Micros;
        let small_step = (length / 100 / MILLISECOND).max(1) * MILLISECOND;
        let step = if event.shift_key() { 10 * small_step } else { small_step };
        let to = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => now.saturating_sub(step),
            "ArrowRight" | "ArrowUp" => (now + step).min(newest),
            "PageDown" => now.saturating_sub(length / 4),
            "PageUp" => (now + length / 4).min(newest),
            "Home" => 0,
            "End" => newest,
            "+" | "=" if !slim => return consume_key(&event, || zoom(0.625)),
            "-" if !slim => return consume_key(&event, || zoom(1.6)),
            "0" if !slim => {
                return consume_key(&event, || {
                    viewport.update_value(|viewport| viewport.zoom_to_fit(session));
                    invalidate();
                });
            }
            _ => return,
        };
        consume_key(&event, || {
            viewport.update_value(|viewport| viewport.follows_playhead = true);
            session.pause();
            session.seek(to);
        });
    };
    // Resuming playback makes the viewport follow the playhead again.
    render_effect(move || {
        if session.playing().get() {
            viewport.update_value(|viewport| viewport.follows_playhead = true);
        }
    });
    // Screen readers announce every change to a focused slider, so during playback update it only with the headline.
    let announced = RwSignal::new((0, String::new()));
    render_effect(move || {
        let title = session.headline().with(|headline| headline.title.clone());
        if !session.playing().get() {
            session.panel_tick().track();
        }
        if !session.playing().get_untracked() || announced.with_untracked(|announced| announced.1 != title) {
            announced.set_if_changed((session.now().get_untracked() / MILLISECOND, title));
        }
    });
    let value_text =
        move || announced.with(|(now, title)| t!("timeline-position-value", milliseconds = *now, headline = title));
    let tooltip_view = move |(x, text): (f64, String)| {
        let width = viewport.with_value(|viewport| viewport.size.0);
        let class = if x > width / 2.0 { "diagram-tooltip left" } else { "diagram-tooltip" };
        view! { <div class=class style=format!("left:{}px", x.min(width - 40.0) as i32)>{text}</div> }
    };
    view! {
        <div
            node_ref=slider
            class=if slim { "diagram slim" } else { "diagram" }
            role="slider"
            tabindex="0"
            aria-label=if slim { t!("timeline-position") } else { t!("timeline-position-long") }
            aria-valuemin="0"
            aria-valuemax=move || (session.latest_time().get() / MILLISECOND).to_string()
            aria-valuenow=move || announced.with(|announced| announced.0.to_string())
            aria-valuetext=value_text
            aria-keyshortcuts=if slim { "" } else { "Plus Minus 0" }
            data-act=if slim { "Scrub" } else { "Timeline" }
            on:pointerdown=on_pointer_down
            on:pointermove=on_pointer_move
            on:pointerup=on_pointer_up
            on:pointercancel=on_pointer_up
            on:pointerleave=move |_| tooltip.set(None)
            on:wheel=on_wheel
            on:keydown=on_key
        >
            <canvas node_ref=canvas class="lanes" aria-hidden="true"></canvas>
            <div class="held">{move || tooltip.get().map(tooltip_view)}</div>
        </div>
        {(!slim).then(|| view! {
            <div class="diagram-zoom" role="group" aria-label=t!("timeline-zoom")>
                <button
                    data-act="ZoomOut"
                    title=t!("timeline-zoom-out-hint")
                    aria-label=t!("timeline-zoom-out")
                    on:click=move |_| zoom(1.6)
                >
                    "\u{2212}"
                </button>
                <button
                    data-act="ZoomIn"
                    title=t!("timeline-zoom-in-hint")
                    aria-label=t!("timeline-zoom-in")
                    on:click=move |_| zoom(0.625)
                >
                    "+"
                </button>
            </div>
        })}
    }
}

fn consume_key(event: &KeyboardEvent, handler: impl FnOnce()) {
    event.prevent_default();
    event.stop_propagation();
    handler();
}

/// Shows a tooltip for the item under the hovering mouse.
fn update_tooltip(
    session: Session,
    viewport: StoredValue<Viewport, LocalStorage>,
    contents: Contents,
    tooltip: RwSignal<Option<(f64, String)>>,
    (x, y): (f64, f64),
    event: &PointerEvent,
) {
    if event.pointer_type() != "mouse" {
        return;
    }
    let hovered = viewport.with_value(|viewport| {
        session.with_timeline_scene(&viewport.layout(session), |scene| {
            Some((x, (contents.describe)(scene, &(contents.hit_test)(scene, (x, y))?)?))
        })
    });
    if tooltip.with_untracked(|old| old.as_ref().map(|old| &old.1) != hovered.as_ref().map(|hovered| &hovered.1)) {
        tooltip.set(hovered);
    }
}

/// Caches the canvas size (zero while hidden), so that painting never forces a layout.
fn watch_size(canvas: &HtmlCanvasElement, viewport: StoredValue<Viewport, LocalStorage>, revision: RwSignal<u32>) {
    observe_size(canvas, move |entry| {
        let rect = entry.content_rect();
        viewport.update_value(|viewport| {
            viewport.size = (rect.width(), rect.height());
            if rect.width() > 0.0 {
                viewport.palette = Palette::from_document();
            }
        });
        revision.update(|count| *count = count.wrapping_add(1));
    });
}

//! A timeline with one lane per member that shows who led when. It also serves as the seek bar.

use super::stage::track_size;
use super::state::{Incident, LogViewer};
use crate::ui::browser::media::root_font_size;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::Scope;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::timeline::{Palette, paint};
use conclave_engine::sim::Micros;
use conclave_logs::replay::TimeRange;
use conclave_text::messages::log_report::vocabulary;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use std::sync::Arc;
use wasm_bindgen::JsCast;
use web_sys::{KeyboardEvent, PointerEvent};

#[component]
pub fn LeadershipTimeline(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    let element: NodeRef<html::Div> = NodeRef::new();
    let size = track_size(element, (1200.0, 120.0));
    let canvas: NodeRef<html::Canvas> = NodeRef::new();
    let shared = Arc::clone(&incident);
    let frame = Memo::new(move |_| {
        let rem = root_font_size();
        shared.run.timeline_layout((size.get().0 * rem / 16.0).round(), rem, viewer.window())
    });
    let (shared, preferences) = (Arc::clone(&incident), Preferences::from_context());
    // Playback can scroll on every frame, so a rerun of the effect must not cancel the pending paint.
    let scope = Scope::current();
    Effect::new(move |_| {
        preferences.track_colors();
        let (Some(canvas), frame, shared) = (canvas.get(), frame.get(), Arc::clone(&shared)) else { return };
        let draw = move || {
            let shapes = shared.run.render_timeline(&shared.lanes, &frame);
            paint(&canvas, &Palette::from_document(), (frame.width, frame.height), &shapes);
        };
        // Wait until the new theme has been applied to the document.
        scope.run(|| on_next_frame(draw));
    });
    let playhead_style = move || frame.with(|frame| format!("left:{}px", frame.x(viewer.now() as f64)));
    // Heights in rem. The row of fault markers above the lanes is cropped, because logs have none.
    let (canvas_height, height) = {
        let frame = incident.run.timeline_layout(1200.0, 16.0, TimeRange::default());
        (frame.height / 16.0, (frame.height - frame.top()).floor() / 16.0)
    };
    let is_playhead_visible = move || {
        let (now, window) = (viewer.now(), viewer.window());
        now >= window.from && now <= window.until()
    };
    let is_scrubbing = StoredValue::new(false);
    let seek = move |event: &PointerEvent| {
        let Some(timeline) = element.get_untracked() else { return };
        let x = f64::from(event.client_x()) - timeline.get_bounding_client_rect().left();
        viewer.pause();
        let at = frame.with_untracked(|frame| frame.time_at(x.max(frame.gutter()).min(frame.width)));
        viewer.seek(at as Micros);
    };
    let on_pointerdown = move |event: PointerEvent| {
        is_scrubbing.set_value(true);
        if let Some(timeline) = element.get_untracked() {
            let _ = timeline.set_pointer_capture(event.pointer_id());
        }
        seek(&event);
    };
    let on_pointermove = move |event: PointerEvent| {
        if is_scrubbing.get_value() {
            seek(&event);
        }
    };
    let on_keydown = move |event: KeyboardEvent| {
        let duration = viewer.incident_untracked().map_or(0, |incident| incident.run.length);
        match event.key().as_str() {
            "Home" => viewer.seek(0),
            "End" => viewer.seek(duration),
            _ => return,
        }
        event.prevent_default();
    };
    let time_label = {
        let shared = Arc::clone(&incident);
        move || shared.run.format_time(viewer.now())
    };
    let duration = incident.run.length / 1000;
    let leader = vocabulary(&incident.run.system).leader;
    let has_overlap = incident.lanes.multi_leader_intervals().next().is_some();
    view! {
        <div
            class="logs-band"
            node_ref=element
            role="slider"
            tabindex="0"
            aria-label=t!("logs-selected-time")
            aria-valuemin="0"
            aria-valuemax=duration
            aria-valuenow=move || viewer.now() / 1000
            aria-valuetext=time_label
            style=format!("height:{height}rem")
            on:pointerdown=on_pointerdown
            on:pointermove=on_pointermove
            on:pointerup=move |_| is_scrubbing.set_value(false)
            on:pointercancel=move |_| is_scrubbing.set_value(false)
            on:keydown=on_keydown
        >
            <canvas node_ref=canvas aria-hidden="true" style=format!("height:{canvas_height}rem")></canvas>
            <i class="logs-hand" style=playhead_style hidden=move || !is_playhead_visible()></i>
        </div>
        <ul class="logs-legend" aria-label=t!("legend-title")>
            <li data-state="leader">{leader}</li>
            <li data-state="candidate">{t!("logs-status-candidate")}</li>
            <li>{t!("logs-status-running")}</li>
            <li data-state="unreachable">{t!("logs-status-unreachable")}</li>
            <li data-state="down">{t!("logs-status-down")}</li>
            {has_overlap.then(|| view! { <li data-state="overlap">{t!("logs-legend-overlap")}</li> })}
            {incident.run.excerpt.then(|| view! { <li class="logs-legend-note">{t!("logs-legend-last-known")}</li> })}
        </ul>
    }
}

/// Whether a key press may control playback: no modifier is held and no field or button has focus.
pub fn is_shortcut_allowed(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let is_control = target
        .is_some_and(|target| target.matches("input,textarea,select,button,a,summary,[role=tab]").unwrap_or(false));
    !is_control && !event.ctrl_key() && !event.meta_key() && !event.alt_key()
}

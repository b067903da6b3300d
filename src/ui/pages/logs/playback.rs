//! Playback controls for an incident: play, step, zoom and the clock.

use super::state::{Incident, LogViewer};
use super::timeline::is_shortcut_allowed;
use crate::ui::browser::timers::wall_clock_ms;
use crate::ui::widgets::transport::Transport;
use conclave_engine::sim::Micros;
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;
use wasm_bindgen::prelude::*;
use web_sys::KeyboardEvent;

/// Longer gaps between events are compressed to this much wall-clock time.
const MAX_GAP_MS: f64 = 900.0;

#[component]
pub fn PlaybackControls(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    Effect::new(move |_| {
        if viewer.playing.get() {
            // Playing from the end restarts from the beginning.
            let duration = viewer.incident_untracked().map_or(0, |incident| incident.run.length);
            if viewer.now.get_untracked() >= duration {
                viewer.seek(0);
            }
            schedule_frame(viewer, wall_clock_ms());
        }
    });
    listen_for_shortcuts(viewer);
    let zone = incident.run.zone_suffix();
    let clock = move || incident.run.format_time(viewer.now.get());
    view! {
        <Transport
            playing=viewer.playing
            on_toggle=Callback::new(move |()| viewer.playing.update(|on| *on = !*on))
            on_step=Callback::new(move |is_forward| viewer.step(is_forward))
        />
            <output class="logs-clock">{clock}<small>{zone}</small></output>
            <button class="btn icon quiet" data-act="Closer" aria-label=t!("logs-zoom-in") title=t!("logs-zoom-in") on:click=move |_| viewer.zoom(1)>"+"</button>
            <button class="btn icon quiet" data-act="Farther" aria-label=t!("logs-zoom-out") title=t!("logs-zoom-out") on:click=move |_| viewer.zoom(4)>"−"</button>
    }
}

/// Advances playback on the next animation frame: in real time, or faster during long gaps between events.
fn schedule_frame(viewer: LogViewer, last_frame_ms: f64) {
    request_animation_frame(move || {
        if !viewer.playing.try_get_untracked().unwrap_or(false) {
            return;
        }
        let Some(incident) = viewer.incident_untracked() else { return };
        let (run, wall_ms) = (&incident.run, wall_clock_ms());
        let now = viewer.now.get_untracked();
        let events = viewer.event_count.get_untracked();
        let next = run.events.get(events).map_or(run.length, |event| event.at);
        let last = events.checked_sub(1).and_then(|last| run.events.get(last)).map_or(0, |event| event.at);
        let gap = next.saturating_sub(last) as f64 / 1000.0;
        let speedup = (gap / MAX_GAP_MS).max(1.0);
        let elapsed = (wall_ms - last_frame_ms).clamp(0.0, 100.0) * speedup * 1000.0;
        viewer.seek(now + (elapsed as Micros).max(1));
        if viewer.now.get_untracked() >= run.length {
            return viewer.playing.set(false);
        }
        schedule_frame(viewer, wall_ms);
    });
}

/// Installs the same shortcuts as on the Play page: Space toggles playback and the arrow keys step.
fn listen_for_shortcuts(viewer: LogViewer) {
    let on_keydown = Closure::<dyn FnMut(KeyboardEvent)>::new(move |event: KeyboardEvent| {
        if !is_shortcut_allowed(&event) || viewer.playing.try_get_untracked().is_none() {
            return;
        }
        match event.key().as_str() {
            " " => viewer.playing.update(|on| *on = !*on),
            "ArrowLeft" => viewer.step(false),
            "ArrowRight" => viewer.step(true),
            _ => return,
        }
        event.prevent_default();
    });
    let _ = document().add_event_listener_with_callback("keydown", on_keydown.as_ref().unchecked_ref());
    let listener = StoredValue::new_local(on_keydown);
    on_cleanup(move || {
        listener.with_value(|on_keydown| {
            let _ = document().remove_event_listener_with_callback("keydown", on_keydown.as_ref().unchecked_ref());
        });
    });
}

//! Playback controls for an incident: play, step, zoom and the clock.

use super::state::{Incident, LogViewer};
use super::timeline::is_shortcut_allowed;
use crate::ui::browser::listeners::add_listener;
use crate::ui::browser::timers::{on_each_frame, wall_clock_ms};
use crate::ui::widgets::playback_buttons::PlaybackButtons;
use conclave_text::t;
use leptos::prelude::*;
use std::cell::Cell;
use std::sync::Arc;
use web_sys::KeyboardEvent;

#[component]
pub fn PlaybackControls(viewer: LogViewer, incident: Arc<Incident>) -> impl IntoView {
    Effect::new(move |_| {
        if !viewer.is_playing() {
            return;
        }
        // Playing from the end restarts from the beginning.
        if viewer.is_at_end() {
            viewer.seek(0);
        }
        let last_frame_ms = Cell::new(wall_clock_ms());
        on_each_frame(move |time_ms| viewer.advance(time_ms - last_frame_ms.replace(time_ms)));
    });
    listen_for_shortcuts(viewer);
    let zone = incident.run.zone_suffix();
    let clock = move || incident.run.format_time(viewer.now());
    view! {
        <PlaybackButtons
            playing=Signal::derive(move || viewer.is_playing())
            on_toggle=Callback::new(move |()| viewer.toggle_playback())
            on_step=Callback::new(move |is_forward| viewer.step(is_forward))
        />
            <output class="logs-clock">{clock}<small>{zone}</small></output>
            <button class="btn icon quiet" data-act="Closer" aria-label=t!("logs-zoom-in") title=t!("logs-zoom-in") on:click=move |_| viewer.zoom(1)>"+"</button>
            <button class="btn icon quiet" data-act="Farther" aria-label=t!("logs-zoom-out") title=t!("logs-zoom-out") on:click=move |_| viewer.zoom(4)>"−"</button>
    }
}

/// Installs the same shortcuts as on the Play page: Space toggles playback and the arrow keys step.
fn listen_for_shortcuts(viewer: LogViewer) {
    add_listener(&document(), "keydown", move |event: KeyboardEvent| {
        if !is_shortcut_allowed(&event) {
            return;
        }
        match event.key().as_str() {
            " " => viewer.toggle_playback(),
            "ArrowLeft" => viewer.step(false),
            "ArrowRight" => viewer.step(true),
            _ => return,
        }
        event.prevent_default();
    });
}

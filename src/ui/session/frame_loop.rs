//! The frame loop. It runs only while the session is playing, the tab is visible and the run is on screen.

use super::Session;
use super::frame_clock::with_frame_time;
use crate::ui::browser::listeners::{add_listener, observe_visibility};
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::timers::{on_each_frame, on_next_frame};
use conclave_engine::sim::Micros;
use leptos::prelude::*;
use std::cell::Cell;
use web_sys::Event;

/// Longer frames are clamped to this duration, so that the run doesn't jump ahead after a stall.
const MAX_FRAME_MS: f64 = 100.0;

/// Advances the session on each animation frame while it is playing and the element `element_id` is visible.
pub fn start(session: Session, element_id: &'static str) {
    let (is_tab_visible, is_on_screen) = (RwSignal::new(!document().hidden()), RwSignal::new(true));
    add_listener(&document(), "visibilitychange", move |_: Event| is_tab_visible.set(!document().hidden()));
    // The page isn't mounted yet.
    on_next_frame(move || {
        if let Some(element) = document().get_element_by_id(element_id) {
            observe_visibility(&element, move |is_visible| is_on_screen.set(is_visible));
        }
    });

    let is_running = Memo::new(move |_| session.playing().get() && is_tab_visible.get() && is_on_screen.get());
    render_effect(move || {
        if !is_running.get() {
            return;
        }
        let previous_ms = Cell::new(None::<f64>);
        on_each_frame(move |time_ms| {
            let Some(previous_ms) = previous_ms.replace(Some(time_ms)).filter(|_| !session.is_waiting()) else {
                return;
            };
            let elapsed_ms = (time_ms - previous_ms).clamp(0.0, MAX_FRAME_MS);
            with_frame_time(time_ms, || session.advance((elapsed_ms * 1_000.0) as Micros));
        });
    });
}

//! Displays the simulated time. Clicking it opens an input for seeking to a specific time.

use crate::ui::fact::Fact;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::button;
use conclave_engine::sim::time::MILLISECOND;
use conclave_text::formatting::format_instant;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, KeyboardEvent};

pub fn clock(session: Session) -> Piece {
    let is_editing = Fact::new(false);
    let start_editing = move || {
        session.pause();
        is_editing.set(true);
    };
    // Omit the time during playback, because a constantly changing name would flood a screen reader.
    let accessible_name = move || match session.playing.get() {
        true => t!("playback-simulated-time").into(),
        false => t!("playback-simulated-time-value", ms = format_instant(session.coarse_now.get())),
    };
    html("span", "held").holds(move || {
        if is_editing.get() {
            return vec![seek_input(session, is_editing)];
        }
        let display = button("clock", "Clock", start_editing)
            .with("title", t!("playback-seek"))
            .put(html("span", "sr").says(accessible_name))
            .put(html("b", "").with("aria-hidden", "true").says(move || format_instant(session.coarse_now.get())))
            .put(html("small", "").with("aria-hidden", "true").text(t!("playback-ms-suffix")));
        vec![display]
    })
}

/// The input for a time in milliseconds. Takes focus when mounted.
fn seek_input(session: Session, is_editing: Fact<bool>) -> Piece {
    let element = html("input", "clock-field")
        .with("inputmode", "numeric")
        .with("aria-label", t!("playback-seek-input"))
        .with("value", &(session.now.get_untracked() / MILLISECOND).to_string());
    let input: HtmlInputElement = element.element().clone().unchecked_into();
    let input_ref = input.clone();
    let submit = move || {
        let digits: String = input_ref.value().chars().filter(char::is_ascii_digit).collect();
        is_editing.set(false);
        if let Ok(time_ms) = digits.parse::<u64>() {
            session.seek(time_ms.min(3_600_000) * MILLISECOND);
        }
    };
    queue_microtask(move || {
        let _ = input.focus();
        input.select();
    });
    let on_key = move |event: KeyboardEvent| match event.key().as_str() {
        "Enter" => submit(),
        "Escape" => is_editing.set(false),
        _ => {}
    };
    element.on("keydown", on_key).on("blur", move |_: web_sys::Event| is_editing.set(false))
}

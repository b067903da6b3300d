//! Plays a question from just before its fault, and holds on its result.

use super::session_pair::SessionPair;
use crate::ui::browser::reactive::render_effect;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::scenarios::Question;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_text::{format_duration, t};
use leptos::prelude::*;

const SLIDER_STEP: Micros = 50 * MILLISECOND;

/// Keeps the runs within their question, until the user adds a fault.
pub fn confine_to_question(pair: SessionPair) {
    let (session, question) = (pair.sides()[0], Memo::new(move |_| pair.unchanged_question()));
    render_effect(move || {
        let is_captioned = question.get().is_some();
        untrack(|| pair.sides().iter().for_each(|side| side.set_captioned(is_captioned)));
    });
    let is_holding = StoredValue::new(false);
    render_effect(move || {
        let (now, is_playing) = (session.now().get(), session.playing().get());
        let Some(end) = question.get().map(Question::end).filter(|_| !session.is_working()) else { return };
        let was_holding = std::mem::replace(&mut *is_holding.write_value(), now >= end);
        untrack(|| {
            if now < Question::START || now >= end && was_holding && is_playing {
                session.seek(Question::START);
                session.set_playing(is_playing);
            } else if now > end || now == end && is_playing {
                session.set_playing(false);
                session.seek(end);
            }
        });
    });
}

#[component]
pub fn QuestionPlayer(pair: SessionPair) -> impl IntoView {
    let session = pair.sides()[0];
    let end = Memo::new(move |_| pair.unchanged_question().map_or_else(|| session.latest_time().get(), Question::end));
    let position = Memo::new(move |_| session.now().get() / SLIDER_STEP);
    let label = move || match session.playing().get() {
        true => t!("playback-pause"),
        false if pair.unchanged_question().is_some() && session.now().get() >= end.get() => t!("compare-replay"),
        false => t!("playback-play"),
    };
    let glyph = Signal::derive(move || if session.playing().get() { Glyph::PauseBars } else { Glyph::Play });
    let time = move || match (position.get() * SLIDER_STEP).checked_sub(Question::FAULT) {
        Some(elapsed) => t!("compare-after-fault", time = format_duration(elapsed)),
        None => t!("compare-before-fault").into(),
    };
    let on_input = move |event| {
        if let Ok(step) = event_target_value(&event).parse::<u64>() {
            session.set_playing(false);
            session.seek(step * SLIDER_STEP);
        }
    };
    view! {
        <div class="question-player" role="group" aria-label=t!("playback-controls")>
            <button class="btn quiet" aria-keyshortcuts="Space" on:click=move |_| session.toggle_playback()>
                <Icon glyph/>
                {label}
            </button>
            <input
                type="range"
                aria-label=t!("compare-position")
                aria-valuetext=time
                min=(Question::START / SLIDER_STEP).to_string()
                max=move || (end.get() / SLIDER_STEP).to_string()
                prop:value=move || position.get().min(end.get() / SLIDER_STEP).to_string()
                on:input=on_input
            />
            <span aria-hidden="true">{time}</span>
        </div>
    }
}

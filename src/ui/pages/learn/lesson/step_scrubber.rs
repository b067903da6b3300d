//! The Pause button and the scrubber below the stage, which cover the current step.

use super::player::LessonPlayer;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::MILLISECOND;
use conclave_state::lesson::LessonMode;
use conclave_text::{format_duration, t};
use leptos::prelude::*;

const POSITIONS: f64 = 200.0;

#[component]
pub fn StepScrubber(player: LessonPlayer) -> impl IntoView {
    let button = Memo::new(move |_| match player.mode() {
        _ if player.is_moving() => (Glyph::PauseBars, t!("playback-pause")),
        LessonMode::Running => (Glyph::Play, t!("playback-play")),
        _ => (Glyph::Replay, t!("learn-replay")),
    });
    let label = move || button.get().1;
    let position = Memo::new(move |_| player.progress().map(|progress| (progress * POSITIONS).round()));
    let elapsed = move || format!("+{}", format_duration(player.elapsed() / MILLISECOND * MILLISECOND));
    let on_input = move |event| player.scrub(event_target_value(&event).parse().unwrap_or(POSITIONS) / POSITIONS);
    view! {
        <section class="step-scrubber" aria-label=t!("learn-step-playback") class:away=move || position.get().is_none()>
            <button class="btn quiet" aria-label=label title=label aria-keyshortcuts="Space" on:click=move |_| player.toggle_motion()>
                <Icon glyph=Signal::derive(move || button.get().0)/>
            </button>
            <input
                type="range"
                aria-valuetext=elapsed
                max=POSITIONS
                aria-label=t!("learn-step-position")
                prop:value=move || position.get().unwrap_or_default()
                on:input=on_input
            />
            <span aria-hidden="true">{elapsed}</span>
        </section>
    }
}

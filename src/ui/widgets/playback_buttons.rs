//! The playback buttons.

use super::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// The Back, Play and Next buttons.
#[component]
pub fn PlaybackButtons(
    #[prop(into)] playing: Signal<bool>,
    on_toggle: Callback<()>,
    /// Receives `true` for Next and `false` for Back.
    on_step: Callback<bool>,
) -> impl IntoView {
    let step_button = move |label: &'static str, glyph: Glyph, is_forward: bool| {
        view! { <button class="btn" aria-label=label title=label on:click=move |_| on_step.run(is_forward)><Icon glyph/></button> }
    };
    view! {
        <div class="transport">
            {step_button(t!("playback-previous-change"), Glyph::StepBack, false)}
            <PlayButton playing on_toggle/>
            {step_button(t!("playback-next-change"), Glyph::StepForward, true)}
        </div>
    }
    .into_any()
}

#[component]
pub fn PlayButton(#[prop(into)] playing: Signal<bool>, on_toggle: Callback<()>) -> impl IntoView {
    let name = move || if playing.get() { t!("playback-pause") } else { t!("playback-play") };
    let glyph = Signal::derive(move || if playing.get() { Glyph::PauseBars } else { Glyph::Play });
    view! {
        <button class="btn" aria-label=name title=name aria-keyshortcuts="Space" on:click=move |_| on_toggle.run(())>
            <Icon glyph/>
        </button>
    }
}

//! Lets an export include a press of the figure's button.

use super::choices::Choices;
use conclave_engine::playback::Recording;
use conclave_render::story::with_button_pressed;
use conclave_text::t;
use leptos::prelude::*;

/// Shows `panel` for the run to export. If the figure has a button, a checkbox adds its press to that run.
pub fn with_press_option(recording: Recording, panel: Box<dyn Fn(Recording) -> AnyView + Send>) -> AnyView {
    let Some(button) = recording.unpressed_button() else { return panel(recording) };
    let label = t!("share-press-button", label = button.label);
    let pressed = with_button_pressed(&recording, recording.story_end()).ok();
    let is_disabled = pressed.is_none();
    let includes_press = Choices::from_context().for_this_run("press", true);
    let content = move || {
        let run = pressed.as_ref().filter(|_| includes_press.get()).unwrap_or(&recording);
        untrack(|| panel(run.clone()))
    };
    let toggle = move |event| includes_press.set(event_target_checked(&event));
    view! {
        <div class="chip-row">
            <label class="check">
                <input type="checkbox" disabled=is_disabled prop:checked=move || includes_press.get() && !is_disabled on:change=toggle/>
                {label}
            </label>
        </div>
        {content}
    }
    .into_any()
}

//! During free play, a phone has room only for Pause, and for a button that reveals the timeline and the panels' tabs.

use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// Only the phone layout displays these buttons.
#[component]
pub fn PhoneControls(session: Session) -> impl IntoView {
    let is_playing = session.playing();
    let playback_label = move || if is_playing.get() { t!("playback-pause") } else { t!("playback-play") };
    let glyph = Signal::derive(move || if is_playing.get() { Glyph::PauseBars } else { Glyph::Play });
    let is_expanded = RwSignal::new(false);
    view! {
        <div class="phone-controls">
            <button class="btn quiet icon" aria-label=playback_label on:click=move |_| session.toggle_playback()>
                <Icon glyph/>
            </button>
            <button
                class="btn quiet"
                aria-expanded=move || is_expanded.get().to_string()
                on:click=move |_| is_expanded.set(!is_expanded.get())
            >
                {t!("learn-panels")}
            </button>
        </div>
    }
}

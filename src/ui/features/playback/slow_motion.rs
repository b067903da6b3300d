//! Slows playback during elections, and says so next to the timeline.

use crate::ui::browser::reactive::render_effect;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// Slows every run of `session` while an election is in progress, and shows an indicator meanwhile. The first
/// election of a plain cluster is slowed only if it `introduces` the app.
#[component]
pub fn SlowMotionIndicator(
    session: Session,
    #[prop(optional)] introduces: bool,
    /// Whether playback also stops at key moments.
    #[prop(optional)]
    holds: bool,
) -> impl IntoView {
    render_effect(move || {
        session.pace_elections(session.generation().get() == 0 && introduces, holds);
    });
    let is_shown = move || session.is_slowed().get() && session.playing().get() && !session.is_speed_fixed().get();
    view! { <p class="slow-motion" class:on=is_shown><Icon glyph=Glyph::Slow/>{t!("playback-slowed")}</p> }
}

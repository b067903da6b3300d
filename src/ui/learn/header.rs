//! The header of every Learn page: logo, navigation, and the theme and presentation mode buttons.

use crate::ui::app::preferences::Preferences;
use crate::ui::controls::header::Brand;
use crate::ui::controls::nav::PageNav;
use crate::ui::pseudocode::PseudocodeButton;
use crate::ui::session::Session;
use crate::ui::widgets::full_screen;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn LearnHeader() -> impl IntoView {
    let preferences = Preferences::from_context();
    let theme_label = move || t!("learn-theme", name = preferences.theme.get().name());
    view! {
        <header class="top">
            <Brand/>
            <PageNav/>
            <span class="grow"></span>
            <PseudocodeButton/>
            <button class="btn icon quiet" data-act="Theme" aria-label=theme_label title=theme_label aria-keyshortcuts="D" on:click=move |_| preferences.cycle_theme()>
                <Icon glyph=Glyph::Theme/>
            </button>
            <button
                class="btn icon quiet wide-only"
                data-act="Projector"
                aria-label=t!("learn-presentation-mode")
                title=t!("learn-presentation-mode-hint")
                aria-keyshortcuts="J"
                aria-pressed=move || preferences.presentation.get().to_string()
                on:click=move |_| preferences.presentation.update(|on| *on = !*on)
            >
                <Icon glyph=Glyph::Presentation/>
            </button>
        </header>
    }
}

/// Enters and leaves full screen when presentation mode is toggled. Browsers require a user gesture, so a URL that
/// starts in presentation mode doesn't trigger it.
pub fn sync_full_screen(session: Session, preferences: Preferences) {
    Effect::new(move |was_on: Option<bool>| {
        let on = preferences.presentation.get();
        match was_on {
            Some(false) if on => full_screen::enter(session),
            Some(true) if !on => full_screen::exit(),
            _ => {}
        }
        on
    });
}

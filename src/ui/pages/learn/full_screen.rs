//! Makes presentation mode fill the screen on the Learn pages.

use crate::ui::browser::preferences::Preferences;
use crate::ui::features::presentation::full_screen;
use crate::ui::session::Session;
use leptos::prelude::*;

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

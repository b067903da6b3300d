//! User preferences, and media queries for system settings and screen size.

use super::media::prefers_dark;
use super::reactive::render_effect;
use super::storage::{Area, storage_key};
use super::{dom, listeners};
use conclave_render::Theme;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Preferences {
    pub theme: RwSignal<Theme>,
    pub single_key_shortcuts: RwSignal<bool>,
    /// Whether presentation mode is on. It shows only the cluster view, enlarged.
    pub presentation: RwSignal<bool>,
    /// Whether the operating system prefers a dark color scheme. This can change during a visit.
    system_is_dark: RwSignal<bool>,
}

const THEME_KEY: &str = storage_key!("theme");
const SHORTCUTS_KEY: &str = storage_key!("letters");

impl Preferences {
    /// Loads the saved preferences. `theme` and `presentation` come from the URL and take precedence.
    /// `single_key_shortcuts` enables those shortcuts now, unless the user has turned them off.
    pub fn load(theme: Option<Theme>, presentation: bool, single_key_shortcuts: bool) -> Preferences {
        let stored = Area::Local.get(THEME_KEY).and_then(|name| Theme::from_name(&name));
        let preferences = Preferences {
            theme: RwSignal::new(theme.or(stored).unwrap_or(Theme::Auto)),
            single_key_shortcuts: RwSignal::new(false),
            presentation: RwSignal::new(presentation),
            system_is_dark: RwSignal::new(prefers_dark()),
        };
        if single_key_shortcuts {
            preferences.enable_shortcuts();
        }
        preferences.sync_theme();
        preferences
    }

    pub fn from_context() -> Preferences {
        use_context().expect("the page provides preferences")
    }

    /// Enables single-key shortcuts, unless the user has turned them off.
    pub fn enable_shortcuts(&self) {
        self.single_key_shortcuts.set(Area::Local.get(SHORTCUTS_KEY).as_deref() != Some("off"));
    }

    pub fn cycle_theme(&self) {
        self.theme.update(|theme| *theme = theme.next());
        Area::Local.set(THEME_KEY, self.theme.get_untracked().name());
    }

    pub fn set_single_key_shortcuts(&self, enabled: bool) {
        self.single_key_shortcuts.set(enabled);
        Area::Local.set(SHORTCUTS_KEY, if enabled { "on" } else { "off" });
    }

    /// Subscribes the current effect to color changes, for code that paints on a canvas.
    pub fn track_colors(&self) {
        self.theme.track();
        self.system_is_dark.track();
    }

    /// Keeps the document's `data-theme` in sync with the preference and the system color scheme.
    fn sync_theme(self) {
        let system = self.system_is_dark;
        if let Ok(Some(query)) = window().match_media("(prefers-color-scheme: dark)") {
            listeners::add_listener(&query, "change", move |_: web_sys::Event| system.set(prefers_dark()));
        }
        render_effect(move || {
            let dark = match self.theme.get() {
                Theme::Auto => system.get(),
                theme => theme == Theme::Dark,
            };
            dom::set_root_attribute("data-theme", if dark { "dark" } else { "light" });
        });
    }
}

//! User preferences, and media queries for system settings and screen size.

use super::media::prefers_dark;
use super::reactive::render_effect;
use super::storage::{Area, storage_key};
use super::{dom, history, listeners};
use conclave_formats::url::PageKind;
use conclave_render::Theme;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Preferences {
    pub theme: ReadSignal<Theme>,
    pub single_key_shortcuts: ReadSignal<bool>,
    /// Whether presentation mode is on. It shows only the cluster view, enlarged.
    pub presentation: ReadSignal<bool>,
    set_theme: WriteSignal<Theme>,
    set_shortcuts: WriteSignal<bool>,
    set_presentation: WriteSignal<bool>,
    /// Whether the operating system prefers a dark color scheme. This can change during a visit.
    system_is_dark: RwSignal<bool>,
}

const THEME_KEY: &str = storage_key!("theme");
const SHORTCUTS_KEY: &str = storage_key!("letters");
/// Set in session storage while the user has presentation mode on.
const PRESENTATION_KEY: &str = storage_key!("presenting");

impl Preferences {
    /// Loads the saved preferences. `theme` and `presentation` come from the URL and take precedence.
    /// `single_key_shortcuts` enables those shortcuts now, unless the user has turned them off.
    pub fn load(theme: Option<Theme>, presentation: bool, single_key_shortcuts: bool) -> Preferences {
        let stored = Area::Local.get(THEME_KEY).and_then(|name| Theme::from_name(&name));
        let (theme, set_theme) = signal(theme.or(stored).unwrap_or(Theme::Auto));
        let (shortcuts, set_shortcuts) = signal(false);
        let (presentation, set_presentation) = signal(resume_presentation() || presentation);
        let preferences = Preferences {
            theme,
            single_key_shortcuts: shortcuts,
            presentation,
            set_theme,
            set_shortcuts,
            set_presentation,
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
        self.set_shortcuts.set(Area::Local.get(SHORTCUTS_KEY).as_deref() != Some("off"));
    }

    pub fn cycle_theme(&self) {
        self.set_theme.update(|theme| *theme = theme.next());
        Area::Local.set(THEME_KEY, self.theme.get_untracked().name());
    }

    /// Shows `theme` without saving it, for an embed that follows its host page.
    pub fn override_theme(&self, theme: Theme) {
        self.set_theme.set(theme);
    }

    /// Enters or leaves presentation mode.
    pub fn present(&self, is_on: bool) {
        self.set_presentation.set(is_on);
        if is_on {
            Area::Session.set(PRESENTATION_KEY, "1");
        } else {
            Area::Session.remove(PRESENTATION_KEY);
        }
    }

    pub fn set_single_key_shortcuts(&self, enabled: bool) {
        self.set_shortcuts.set(enabled);
        Area::Local.set(SHORTCUTS_KEY, if enabled { "on" } else { "off" });
    }

    /// Whether the page is dark, by the user's choice or the system's.
    pub fn is_dark(&self) -> bool {
        match self.theme.get() {
            Theme::Auto => self.system_is_dark.get(),
            theme => theme == Theme::Dark,
        }
    }

    /// Subscribes the current effect to color changes, for code that paints on a canvas.
    pub fn track_colors(&self) {
        self.theme.track();
        self.system_is_dark.track();
    }

    /// Reruns the effects that track the colors, after a change to the style sheet's tokens.
    pub fn notify_colors(&self) {
        self.set_theme.notify();
    }

    /// Keeps the document's `data-theme` in sync with the preference and the system color scheme.
    fn sync_theme(self) {
        let system = self.system_is_dark;
        if let Ok(Some(query)) = window().match_media("(prefers-color-scheme: dark)") {
            listeners::add_listener(&query, "change", move |_: web_sys::Event| system.set(prefers_dark()));
        }
        render_effect(move || dom::set_root_attribute("data-theme", if self.is_dark() { "dark" } else { "light" }));
    }
}

/// Whether the page was reloaded in presentation mode. Opening another page ends that mode.
fn resume_presentation() -> bool {
    // An embed shares the session storage of its host's tab.
    if history::current_page() == PageKind::Embed {
        return false;
    }
    if !history::is_first_page() || !history::is_reload_or_return() {
        Area::Session.remove(PRESENTATION_KEY);
    }
    Area::Session.get(PRESENTATION_KEY).is_some()
}

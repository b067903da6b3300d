//! The theme and the layout of an exported image.

use super::choices::{Choices, Select};
use conclave_render::Theme;
use conclave_render::export::ImageSize;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct ImageOptions {
    theme: RwSignal<String>,
    size: RwSignal<String>,
}

impl ImageOptions {
    /// `theme_field` is the name under which the theme is kept, because not every format offers the same themes.
    pub fn new(theme_field: &'static str, default_theme: Theme) -> ImageOptions {
        let choices = Choices::from_context();
        ImageOptions {
            theme: choices.for_all_runs(theme_field, default_theme.name().to_owned()),
            size: choices.for_all_runs("image-size", "page".to_owned()),
        }
    }

    pub fn theme(self) -> Theme {
        Theme::from_name(&self.theme.read()).unwrap_or_default()
    }

    pub fn size(self) -> ImageSize {
        if *self.size.read() == "phone" { ImageSize::Phone } else { ImageSize::Desktop }
    }

    pub fn theme_field(self, offers_auto: bool, hidden: Signal<bool>) -> impl IntoView {
        let mut options = theme_options();
        options.retain(|(id, _)| offers_auto || *id != Theme::Auto.name());
        view! { <Select label=t!("share-theme") test_id="Look" options value=self.theme hidden/> }
    }

    pub fn size_field(self, hidden: Signal<bool>) -> impl IntoView {
        let options = vec![("page", t!("share-image-desktop")), ("phone", t!("share-image-phone"))];
        view! { <Select label=t!("share-size") test_id="Format" options value=self.size hidden/> }
    }
}

pub fn theme_options() -> Vec<(&'static str, &'static str)> {
    vec![("auto", t!("share-theme-auto")), ("light", t!("share-theme-light")), ("dark", t!("share-theme-dark"))]
}

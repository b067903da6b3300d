//! The theme and the layout of an exported image.

use super::choices::{Choices, Select};
use super::run_links::image_link;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_formats::Setup;
use conclave_render::Theme;
use conclave_render::export::{ExportContext, ImageSize};
use conclave_render::picture::Prospects;
use conclave_text::t;
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

/// Everything that an exported image depends on, apart from its run.
#[derive(Serialize, Deserialize)]
pub struct ImageSettings {
    styles: AppStyles,
    link: String,
    theme: Theme,
    image_size: ImageSize,
    prospects: Prospects,
}

impl ImageSettings {
    pub fn context(&self, run: &Recording) -> ExportContext<'_> {
        let context = ExportContext::new(run, &self.link, self.styles.sheets(), self.theme);
        ExportContext { image_size: self.image_size, prospects: self.prospects, ..context }
    }
}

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

    /// `base` is the app's URL, which the link back to the run starts with.
    pub fn settings(self, styles: AppStyles, session: Session, base: String, shows_answers: bool) -> ImageSettings {
        let prospects = match session.setup().with_untracked(Setup::asks_who_can_win) {
            false => Prospects::Explained,
            true if shows_answers => Prospects::Answered,
            true => Prospects::Asked,
        };
        let link = image_link(session, base);
        ImageSettings { styles, link, theme: self.theme(), image_size: self.size(), prospects }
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

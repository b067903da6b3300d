//! Renders scene previews one at a time so that the page stays responsive, and caches them while it is open.

use crate::ui::browser::downloads::svg_data_url;
use crate::ui::features::image_export::style_sheets::AppStyles;
use conclave_learn::scenes::{Preview, Scene};
use conclave_render::Theme;
use conclave_render::export::ReplayError;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::collections::BTreeMap;
use std::time::Duration;

#[derive(Clone, Copy)]
pub struct ScenePreviews {
    stylesheets: RwSignal<Option<AppStyles>>,
    /// Rendered previews, keyed by the scene's link.
    cache: StoredValue<BTreeMap<String, Result<Preview, ReplayError>>>,
    theme: Theme,
}

impl ScenePreviews {
    pub fn new(theme: Theme) -> ScenePreviews {
        let stylesheets = RwSignal::new(None);
        spawn_local(async move {
            let _ = stylesheets.try_set(Some(AppStyles::load().await));
        });
        ScenePreviews { stylesheets, cache: StoredValue::new(BTreeMap::new()), theme }
    }

    /// Returns a scene's preview, which is an empty placeholder until the image has been rendered.
    pub fn render(self, scene: &Scene) -> AnyView {
        let key = scene.link.encode();
        let scene = StoredValue::new(scene.clone());
        let preview = RwSignal::new(self.cache.with_value(|cache| cache.get(&key).cloned()));
        Effect::new(move |_| {
            if self.stylesheets.with(Option::is_none) || preview.with_untracked(Option::is_some) {
                return;
            }
            let key = key.clone();
            let draw = move || {
                let cached = self.cache.try_with_value(|cache| cache.get(&key).cloned()).flatten();
                let result = cached.or_else(|| {
                    self.stylesheets.try_with_untracked(|stylesheets| {
                        let stylesheets = stylesheets.as_ref()?.sheets();
                        scene.try_with_value(|scene| scene.render_preview(stylesheets, self.theme))
                    })?
                });
                if let Some(result) = result {
                    self.cache.try_update_value(|cache| cache.insert(key, result.clone()));
                    let _ = preview.try_set(Some(result));
                }
            };
            // Yield so that the browser can paint between previews.
            set_timeout(draw, Duration::ZERO);
        });
        let content = move || match preview.get() {
            None => ().into_any(),
            Some(Ok(image)) => view! { <img src=svg_data_url(&image.picture) alt=image.alt_text/> }.into_any(),
            Some(Err(reason)) => view! { <p role="alert">{reason.to_string()}</p> }.into_any(),
        };
        view! { <div class="scene-picture">{content}</div> }.into_any()
    }
}

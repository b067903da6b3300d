//! Lists the scenes that an offline file was saved with. They are kept apart from the user's own scenes, because
//! browsers may share one storage among all files that are opened from disk.

use super::list::SceneList;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use conclave_formats::url::{AppRoute, LearnPage, Page};
use conclave_learn::scene_import::parse_url_payload;
use conclave_learn::scenes::{Scene, Scenes};
use conclave_text::t;
use leptos::prelude::*;

/// The encoded scenes that this offline file opens on. `assets/offline.js` records its URL fragment in a meta tag.
pub fn bundled_payload() -> Option<String> {
    let meta = document().query_selector("meta[name=offline-start]").ok()??;
    match AppRoute::parse(&meta.get_attribute("content")?).page {
        Page::Learn { page: LearnPage::Scenes(payload), .. } => payload,
        _ => None,
    }
}

#[component]
pub fn BundledScenes(payload: String, list: SceneList) -> impl IntoView {
    render_loaded(load_local(move || parse_url_payload(&payload)), move |scenes: Scenes| {
        let payload = scenes.to_url_payload();
        let render_link = |(number, scene): (usize, &Scene)| {
            let label = match scene.heading() {
                ("", "") => t!("scenes-number", number),
                ("", text) | (text, _) => text.to_owned(),
            };
            view! { <li><a href=format!("#/learn/scenes/{number}?e={payload}")>{label}</a></li> }
        };
        let links = (1..).zip(&scenes.scenes).map(render_link).collect_view();
        let handout_url = format!("#/learn/scenes/handout?e={payload}");
        view! {
            <section class="bundled-scenes" aria-label=t!("scenes-bundled")>
                <h2>{t!("scenes-bundled")}</h2>
                <ol class="states">{links}</ol>
                <div class="go">
                    <a class="btn" href=handout_url>{t!("scenes-handout")}</a>
                    <button class="btn" data-act="Keep" on:click=move |_| list.append(scenes.clone())>{t!("scenes-keep")}</button>
                </div>
            </section>
        }
        .into_any()
    })
}

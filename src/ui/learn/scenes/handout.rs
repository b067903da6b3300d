//! A printable handout with each scene's image, caption and question, and space for an answer.

use super::presentation::load_scenes;
use super::previews::ScenePreviews;
use crate::ui::learn::content_loader::{load_local, render_loaded};
use crate::ui::learn::teacher_notes::print;
use conclave_learn::scenes::{Scene, Scenes};
use conclave_render::Theme;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn HandoutPage(payload: Option<String>) -> impl IntoView {
    render_loaded(load_local(move || load_scenes(payload)), |scenes| view! { <HandoutView scenes/> }.into_any())
}

#[component]
fn HandoutView(scenes: Scenes) -> impl IntoView {
    let previews = ScenePreviews::new(Theme::Light);
    let render_scene = move |scene: Scene| {
        let (heading, text) = scene.heading();
        let (heading, text) = (heading.to_owned(), text.to_owned());
        view! {
            <li>
                <p><b>{heading}</b></p>
                <p class="scene-text">{text}</p>
                {previews.render(&scene)}
                <p><b>{scene.question.clone()}</b></p>
                <div class="lines"></div>
            </li>
        }
    };
    view! {
        <article class="learn-paper worksheet handout">
            <p class="crumb no-print"><a href="#/learn/scenes">{t!("scenes-title")}</a>" "<button class="linkish" data-act="Print" on:click=|_| print()>{t!("learn-print")}</button></p>
            <h1>{if scenes.title.is_empty() { t!("scenes-untitled").to_owned() } else { scenes.title }}</h1>
            <p class="name-line">{t!("worksheet-name-and-date")}</p>
            <ol class="states tasks">{scenes.scenes.into_iter().map(render_scene).collect_view()}</ol>
        </article>
    }
}

//! A printable handout with each scene's figure, caption and question, and space for an answer.

use super::presentation::load_scenes;
use crate::ui::browser::timers::after_delay;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::figure::{AnswerLines, FigureView, SheetHeading, load_styles};
use crate::ui::pages::learn::lesson::teacher_notes::print;
use conclave_learn::scenes::{Scene, Scenes};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

#[component]
pub fn HandoutPage(payload: Option<String>) -> impl IntoView {
    let is_shared = payload.is_some();
    let styles = load_styles();
    render_loaded(load_local(move || load_scenes(payload)), move |scenes| {
        render_loaded(styles, move |styles| view! { <HandoutView scenes=scenes.clone() styles is_shared/> }.into_any())
    })
}

#[component]
fn HandoutView(scenes: Scenes, styles: Arc<AppStyles>, is_shared: bool) -> impl IntoView {
    let (back_url, back_label) =
        if is_shared { ("#/learn/teachers", t!("teachers-title")) } else { ("#/learn/scenes", t!("scenes-title")) };
    let title = if scenes.title.is_empty() { t!("scenes-untitled").to_owned() } else { scenes.title };
    view! {
        <article class="learn-paper worksheet handout">
            <p class="crumb no-print"><a href=back_url>{back_label}</a></p>
            <p class="go no-print"><button class="btn primary" data-act="Print" on:click=|_| print()>{t!("learn-print")}</button></p>
            <SheetHeading title/>
            <p class="sheet-legend">{t!("worksheet-legend")}</p>
            <ol class="tasks">{scenes.scenes.into_iter().map(|scene| view! { <HandoutScene scene styles=styles.clone()/> }).collect_view()}</ol>
        </article>
    }
}

#[component]
fn HandoutScene(scene: Scene, styles: Arc<AppStyles>) -> impl IntoView {
    let (heading, text) = scene.heading();
    let (heading, text, question) = (heading.to_owned(), text.to_owned(), scene.question.clone());
    let figure = RwSignal::new(None);
    // Yield between figures, so that a long handout doesn't freeze the page.
    after_delay(0, move || figure.set(Some(scene.render_figure(styles.sheets()))));
    let render_figure = move || {
        figure.get().map(|figure| match figure {
            Ok(figure) => view! { <FigureView figure/> }.into_any(),
            Err(error) => view! { <p role="alert">{error.to_string()}</p> }.into_any(),
        })
    };
    view! {
        <li>
            <p><b>{heading}</b></p>
            <p class="scene-text">{text}</p>
            {render_figure}
            <p class="scene-text"><b>{question}</b></p>
            <AnswerLines count=2/>
        </li>
    }
}

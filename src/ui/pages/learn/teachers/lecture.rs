//! The built-in lecture's printable plan: learning objectives, timing, speaker notes and follow-up work.

use crate::ui::browser::preferences::Preferences;
use crate::ui::features::saved_scenes;
use crate::ui::features::share::offline_export::OfflineExport;
use crate::ui::pages::learn::content_loader::{LoadState, fetch, render_loaded};
use crate::ui::pages::learn::lesson::teacher_notes::print;
use conclave_learn::lecture::{Lecture, Part, Slide, parse_lecture};
use conclave_learn::scenes::{Scene, Scenes};
use conclave_learn::{exercise, lesson};
use conclave_text::t;
use leptos::prelude::*;

pub fn fetch_lecture() -> RwSignal<LoadState<(Lecture, Scenes)>> {
    fetch("lessons/lecture.json".into(), parse_lecture)
}

pub fn handout_url(deck: &Scenes) -> String {
    format!("#/learn/scenes/handout?e={}", deck.for_students().to_url_payload())
}

/// Opens the scenes at `url` in presentation mode.
#[component]
pub fn PresentButton(url: String) -> impl IntoView {
    let preferences = Preferences::from_context();
    // Leave presentation mode when returning from the lecture.
    preferences.present(false);
    let on_click = move |_| preferences.present(true);
    view! { <a class="btn primary" data-act="Present" href=url on:click=on_click>{t!("lecture-present")}</a> }
}

/// Saves an offline file that opens on the page for teachers.
#[component]
pub fn LectureOfflineExport() -> impl IntoView {
    view! { <OfflineExport fragment="#/learn/teachers".to_owned() hint=t!("teachers-offline-hint")/> }
}

#[component]
pub fn LecturePage() -> impl IntoView {
    render_loaded(fetch_lecture(), |(lecture, deck)| view! { <LectureView lecture deck/> }.into_any())
}

#[component]
fn LectureView(lecture: Lecture, deck: Scenes) -> impl IntoView {
    let payload = deck.to_url_payload();
    let render_row = |(part, start, first): (&Part, u64, usize)| {
        let scenes: Vec<String> = (1..=part.slides.len()).map(|offset| (first + offset).to_string()).collect();
        view! { <tr><td>{start}"–"{start + part.minutes}</td><th scope="row">{part.title.clone()}</th><td>{scenes.join(", ")}</td></tr> }
    };
    let render_part = |(part, start, first): (&Part, u64, usize)| {
        let slides = (first + 1..).zip(part.slides.iter().cloned().zip(deck.scenes[first..].iter().cloned()));
        let render_slide = |(number, (slide, scene))| {
            view! { <SlideNotes number slide scene url=format!("#/learn/scenes/{number}?e={payload}")/> }
        };
        view! {
            <section class="lecture-part">
                <h2>{t!("lecture-part", title = part.title, from = start, to = start + part.minutes)}</h2>
                {slides.map(render_slide).collect_view()}
            </section>
        }
    };
    let rows = lecture.schedule().map(render_row).collect_view();
    let parts = lecture.schedule().map(render_part).collect_view();
    let plan_heading = t!("lecture-plan", minutes = lecture.minutes());
    view! {
        <article class="learn-paper lecture">
            <p class="crumb no-print"><a href="#/learn/teachers">{t!("teachers-title")}</a></p>
            <h1>{lecture.title}</h1>
            <p>{lecture.audience}</p>
            <LectureActions deck/>
            <h2>{t!("learn-objectives")}</h2>
            <ul class="bullets">{lecture.goals.into_iter().map(|goal| view! { <li>{goal}</li> }).collect_view()}</ul>
            <h2>{plan_heading}</h2>
            <table>
                <thead><tr><th scope="col">{t!("lecture-column-minutes")}</th><th scope="col">{t!("lecture-column-topic")}</th><th scope="col">{t!("lecture-column-scenes")}</th></tr></thead>
                <tbody>{rows}</tbody>
            </table>
            {parts}
            <FollowUp exercises=lecture.exercises worksheets=lecture.worksheets/>
        </article>
    }
}

#[component]
fn LectureActions(deck: Scenes) -> impl IntoView {
    let (present_url, handout_url, count) = (deck.to_fragment(), handout_url(&deck), deck.scenes.len());
    let (status, is_copied) = (RwSignal::new(String::new()), RwSignal::new(false));
    let on_copy = move |_| {
        if !is_copied.get_untracked() {
            let result = saved_scenes::append(&deck);
            is_copied.set(result.is_ok());
            status.set(match result {
                Ok(true) => t!("lecture-copied", count),
                Ok(false) => t!("scenes-not-saved").into(),
                Err(error) => error.to_string(),
            });
        }
    };
    let edit_link = move || is_copied.get().then(|| view! { <a href="#/learn/scenes">{t!("lecture-edit-copy")}</a> });
    view! {
        <div class="no-print">
            <div class="go">
                <PresentButton url=present_url/>
                <a class="btn" data-act="Handout" href=handout_url>{t!("scenes-handout")}</a>
                <button class="btn" data-act="Print" on:click=|_| print()>{t!("lecture-print")}</button>
                <button class="btn" data-act="Copy" aria-disabled=move || is_copied.get().to_string() on:click=on_copy>{t!("lecture-copy")}</button>
            </div>
            <p class="lecture-status" role="status">{status}" "{edit_link}</p>
            <p class="hint">{t!("scenes-present-hint")}</p>
            <LectureOfflineExport/>
        </div>
    }
}

#[component]
fn SlideNotes(number: usize, slide: Slide, scene: Scene, url: String) -> impl IntoView {
    view! {
        <div class="lecture-slide">
            <h3><a href=url>{t!("lecture-scene", number, title = slide.title)}</a></h3>
            <dl>
                <dt>{t!("lecture-on-screen")}</dt><dd>{scene.heading().1.to_owned()}</dd>
                <dt>{t!("lecture-notes")}</dt><dd>{slide.notes}</dd>
                <dt>{t!("scenes-question")}</dt><dd><b>{slide.question}</b></dd>
                <dt>{t!("lecture-answer")}</dt><dd>{slide.answer}</dd>
            </dl>
        </div>
    }
}

/// Links to the exercises and worksheets with these IDs.
#[component]
fn FollowUp(exercises: Vec<String>, worksheets: Vec<String>) -> impl IntoView {
    let exercises = render_loaded(fetch("exercises/index.json".into(), exercise::parse_index), move |all| {
        render_links("exercises", &exercises, |id| Some(all.iter().find(|each| each.id == id)?.title.clone()))
    });
    let worksheets = render_loaded(fetch("lessons/index.json".into(), lesson::parse_index), move |all| {
        render_links("worksheet", &worksheets, |id| Some(all.iter().find(|each| each.id == id)?.title.clone()))
    });
    view! {
        <h2>{t!("lecture-follow-up")}</h2>
        {exercises}
        <h2>{t!("lecture-worksheets")}</h2>
        {worksheets}
    }
}

fn render_links(route: &str, ids: &[String], title_of: impl Fn(&str) -> Option<String>) -> AnyView {
    let render_link = |id: &String| view! { <li><a href=format!("#/learn/{route}/{id}")>{title_of(id)}</a></li> };
    view! { <ul class="bullets lecture-links">{ids.iter().map(render_link).collect_view()}</ul> }.into_any()
}

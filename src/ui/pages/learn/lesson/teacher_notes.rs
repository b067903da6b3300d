//! Printable teacher notes for a lesson: objectives, duration, misconceptions, and questions with answers.

use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_learn::lesson::{Lesson, parse_lesson};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn TeacherNotesPage(id: String) -> impl IntoView {
    let lesson = fetch(format!("lessons/{id}.json"), parse_lesson);
    render_loaded(lesson, move |lesson| view! { <TeacherNotesView id=id.clone() lesson/> }.into_any())
}

#[component]
fn TeacherNotesView(id: String, lesson: Lesson) -> impl IntoView {
    let stops = lesson.walkthrough.resolve_stops().unwrap_or_default();
    let (notes, numbers) = (lesson.teacher, lesson.walkthrough.step_numbers());
    let render_list = |lines: Vec<String>| view! { <ul class="bullets">{lines.into_iter().map(|line| view! { <li>{render_linked(&line)}</li> }).collect_view()}</ul> };
    let render_step = |(index, stop): (usize, Stop)| {
        let url = format!("#/learn/{id}/{}", numbers.number(index));
        view! {
            <li>
                <a href=url.clone()>{stop.title}</a>
                <p>{stop.caption}</p>
                <p class="no-print"><a href=format!("{url}?lock=1&ask=0")>{t!("learn-link-read-only")}</a>", "<a href=format!("{url}?lock=1&controls=none&ask=0")>{t!("learn-link-no-controls")}</a></p>
            </li>
        }
    };
    let render_question = |(q, a): (String, String)| view! { <dt>{q}</dt><dd>{render_linked(&a)}</dd> };
    view! {
        <article class="learn-paper">
            <p class="crumb no-print"><a href=format!("#/learn/{id}/1")>{t!("learn-open-lesson")}</a>" "<button class="linkish" on:click=|_| print()>{t!("learn-print")}</button>" "<a href=format!("#/learn/worksheet/{id}")>{t!("worksheet-title")}</a></p>
            <h1>{t!("learn-teacher-notes-label")}{lesson.title}</h1>
            <p><b>{t!("learn-duration-label")}</b>{t!("learn-duration", minutes = notes.minutes)}</p>
            <h2>{t!("learn-objectives")}</h2>{render_list(notes.goals)}
            <h2>{t!("learn-misconceptions")}</h2>{render_list(notes.mistakes)}
            <h2>{t!("learn-questions-and-answers")}</h2>
            <dl class="qa">{notes.questions.into_iter().map(render_question).collect_view()}</dl>
            <h2>{t!("learn-hands-on")}</h2><p>{notes.free_play}</p>
            <h2>{t!("learn-model-limits")}</h2>{render_list(notes.omissions)}
            <h2>{t!("learn-step-links")}</h2>
            <ol class="states">{stops.into_iter().enumerate().map(render_step).collect_view()}</ol>
            <p class="src">{t!("learn-source-label")}{render_linked(&notes.sources)}"."</p>
        </article>
    }
}

pub fn print() {
    let _ = window().print();
}

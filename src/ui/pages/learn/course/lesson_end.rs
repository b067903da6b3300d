//! The next step that a lesson offers at its end.

use crate::ui::pages::learn::content_loader::{LoadState, fetch};
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::course::Course;
use conclave_text::t;
use leptos::prelude::*;

const DUEL_URL: &str = "#/play/paxos?n=3&timing=single_decree";

/// Links to the next lesson, or to the exercises if no lesson is left.
#[component]
pub fn LessonEnd(id: String, offers_duel: bool) -> impl IntoView {
    let course = fetch("lessons/index.json".into(), Course::parse);
    let next_step = move || {
        let LoadState::Ready(course) = course.get() else { return None };
        let progress = storage::load();
        let (href, label) = match course.next_after(&id, &progress) {
            Some(next) => (format!("#/learn/{}/1", next.id), t!("course-next-lesson", title = next.title)),
            None => ("#/learn/exercises".into(), t!("course-next-exercises").into()),
        };
        Some(view! { <a class="btn primary" href=href>{label}</a> })
    };
    let progress_text = move || {
        let LoadState::Ready(course) = course.get() else { return None };
        Some(t!("course-progress", finished = course.finished_count(&storage::watch()), total = course.lessons.len()))
    };
    view! {
        <p class="lesson-end">
            {next_step}
            {offers_duel.then(|| view! { <a class="btn" href=DUEL_URL>{t!("duel-own-values")}</a> })}
            <span>{progress_text}</span>
            <span><a href="#/learn">{t!("learn-all-lessons")}</a>" · "<a href="#/learn/practice">{t!("course-practice")}</a></span>
        </p>
    }
}

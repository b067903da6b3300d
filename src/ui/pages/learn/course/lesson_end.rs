//! What a lesson offers at its end.

use super::progress_marks::ProgressMeter;
use crate::ui::pages::learn::content_loader::LoadState;
use crate::ui::pages::learn::trainer::storage;
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::course::Course;
use conclave_text::t;
use leptos::prelude::*;

const DUEL_URL: &str = "#/play/paxos?n=3&timing=single_decree";

/// The label and the URL of the lesson after `id`, or of the exercises if no lesson is left.
pub fn next_in_course(course: RwSignal<LoadState<Course>>, id: String) -> Memo<Option<(&'static str, String)>> {
    Memo::new(move |_| {
        let LoadState::Ready(course) = course.get() else { return None };
        Some(match course.next_after(&id, &storage::load()) {
            Some(next) => (t!("course-next-lesson"), format!("#/learn/{}/1", next.id)),
            None => (t!("exercise-list-title"), "#/learn/exercises".into()),
        })
    })
}

#[component]
pub fn LessonEnd(course: RwSignal<LoadState<Course>>, id: String, sources: String, offers_duel: bool) -> impl IntoView {
    let notes_url = format!("#/learn/teach/{id}");
    let place_in_course = move || {
        let LoadState::Ready(course) = course.get() else { return None };
        let progress = storage::watch();
        let (finished, total) = (course.finished_count(&progress), course.lessons.len());
        let next = course.next_after(&id, &progress).map(|next| t!("course-up-next", title = next.title));
        Some(view! { <b>{next}</b><ProgressMeter finished total label=t!("course-progress", finished, total)/> })
    };
    view! {
        <section class="learn-card lesson-end">
            {place_in_course}
            <p class="go">
                {offers_duel.then(|| view! { <a href=DUEL_URL>{t!("duel-own-values")}</a> })}
                <a href="#/learn/practice">{t!("course-practice")}</a>
                <a href="#/learn">{t!("learn-all-lessons")}</a>
            </p>
        </section>
        <p class="src">{t!("learn-sources-label")}{render_linked(&sources)}" · "<a href=notes_url>{t!("learn-teacher-notes")}</a></p>
    }
}

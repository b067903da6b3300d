//! Lists the exercises that a teacher has begun to create in this browser.

use super::kept_work::KEY_PREFIX;
use crate::ui::browser::storage::{saved_work, storage_key};
use conclave_formats::url::LearnPage;
use conclave_state::unfinished::{NewExercise, Versions};
use conclave_text::t;
use leptos::prelude::*;

/// Starts the key of a new exercise's versions. The run that it began with follows.
pub const NEW_EXERCISE_PREFIX: &str = storage_key!("exercise.new.");

pub fn describe(exercise: &NewExercise) -> String {
    let title = exercise.form.title.trim();
    if title.is_empty() { t!("exercise-untitled").into() } else { title.into() }
}

#[component]
pub fn UnfinishedExercises() -> impl IntoView {
    let rows = move || {
        saved_work::track(KEY_PREFIX);
        saved_work::keys(NEW_EXERCISE_PREFIX).into_iter().filter_map(render_row).collect::<Vec<_>>()
    };
    move || {
        let rows = rows();
        (!rows.is_empty()).then(|| view! { <h3>{t!("exercise-own-list")}</h3><ul class="bullets">{rows}</ul> })
    }
}

fn render_row(key: String) -> Option<AnyView> {
    let title = describe(Versions::parse(saved_work::copies(&key)).newest_first().next()?);
    let url = LearnPage::NewExercise(key[NEW_EXERCISE_PREFIX.len()..].into()).to_fragment();
    Some(view! { <li><a href=url>{title}</a></li> }.into_any())
}

//! The links on an exercise page: the answer to hand in, the next step, and the links for teachers.

use super::page::progress_key;
use crate::ui::browser::history::app_base_url;
use crate::ui::browser::storage::{storage_key, tab_work};
use crate::ui::pages::learn::content_loader::{LoadState, fetch};
use crate::ui::pages::learn::trainer::storage;
use crate::ui::widgets::copy_button::CopyField;
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::{next_exercise, parse_index};
use conclave_text::t;
use leptos::prelude::*;

/// Whether the built-in exercise with this ID has been solved on this device.
pub fn was_solved(progress: &conclave_learn::TrainerProgress, id: &str) -> bool {
    progress.get(&progress_key(id)).is_some_and(|entry| entry.correct.count() > 0)
}

#[component]
pub fn HandIn(answer_url: Signal<String>) -> impl IntoView {
    view! {
        <div class="hand-in">
            <p>{t!("exercise-hand-in-how")}</p>
            <CopyField text=answer_url label=t!("exercise-answer-link") rows=1/>
        </div>
    }
}

/// A link to what comes after this exercise. `id` is `None` for a custom exercise.
#[component]
pub fn NextStep(id: Option<String>, is_solved: Memo<bool>) -> impl IntoView {
    let index = id.map(|id| (id, fetch("exercises/index.json".into(), parse_index)));
    let next = move || {
        let Some((id, LoadState::Ready(index))) = index.as_ref().map(|(id, index)| (id, index.get())) else {
            return (LearnPage::Exercises, t!("exercise-more"));
        };
        let progress = storage::load();
        match next_exercise(&index, id, |id| was_solved(&progress, id)) {
            Some(next) => (LearnPage::Exercise(next.id.clone(), None), t!("exercise-next")),
            None => (LearnPage::Questions, t!("exercise-after-last")),
        }
    };
    move || {
        let (page, label) = next();
        view! { <a class="btn" class:primary=move || is_solved.get() data-act="NextExercise" href=page.to_fragment()>{label}</a> }
    }
}

/// A collapsed section with the links that hand out and grade a built-in exercise.
#[component]
pub fn ForTeachers(id: String) -> impl IntoView {
    let seed_text = tab_work::field([storage_key!("exercise-seed."), &id].concat(), "");
    let has_seed = !seed_text.read_untracked().is_empty();
    let seed = move || seed_text.with(|text| text.trim().parse::<u64>().ok());
    let is_invalid = move || seed().is_none() && seed_text.with(|text| !text.trim().is_empty());
    let grading_url = format!("#/learn/grade?exercise={id}");
    let link = Signal::derive(move || app_base_url() + &LearnPage::Exercise(id.clone(), seed()).to_fragment());
    view! {
        <details class="for-teachers" open=has_seed>
            <summary>{t!("exercise-for-teachers")}</summary>
            <p>{t!("exercise-hand-out-how")}</p>
            <CopyField text=link label=t!("exercise-share-link") rows=1/>
            <label class="assign-seed">
                <span>{t!("exercise-hand-out-seed")}</span>
                <input
                    class="pick"
                    type="text"
                    inputmode="numeric"
                    aria-invalid=move || is_invalid().to_string()
                    prop:value=seed_text
                    on:input=move |event| seed_text.set(event_target_value(&event))
                />
            </label>
            <Show when=is_invalid><p role="alert">{t!("exercise-hand-out-bad-seed")}</p></Show>
            <p class="go"><a class="btn" data-act="Grade" href=grading_url>{t!("exercise-grade")}</a></p>
        </details>
    }
}

//! The list of built-in exercises by difficulty, and the form that starts a custom one.

use super::links::was_solved;
use super::unfinished_list::UnfinishedExercises;
use crate::ui::browser::storage::{storage_key, tab_work};
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::pages::learn::trainer::storage;
use conclave_formats::link::ShareLink;
use conclave_learn::exercise::{ExerciseSummary, parse_index, submission};
use conclave_text::messages::exercise_page;
use conclave_text::{Words, t};
use leptos::prelude::*;

#[component]
pub fn ExerciseListPage() -> impl IntoView {
    let cards = fetch("exercises/index.json".into(), parse_index);
    render_loaded(cards, |cards| {
        let progress = storage::load();
        let card = |card: &ExerciseSummary| {
            let algorithm = Words::for_algorithm(&card.algorithm).algorithm_name(&card.algorithm);
            let is_solved = was_solved(&progress, &card.id);
            view! {
                <li><a class="learn-card" href=format!("#/learn/exercises/{}", card.id)>
                    <b>{card.title.clone()}</b>
                    <span>{card.about.clone()}</span>
                    <small>{algorithm}{is_solved.then_some(t!("exercise-solved-badge"))}</small>
                </a></li>
            }
        };
        let render_level = |(index, name): (usize, &&'static str)| {
            let at_level = cards.iter().filter(|card| card.level == index as u64 + 1);
            view! {
                <section><h2>{*name}</h2><ul class="learn-cards">{at_level.map(card).collect_view()}</ul></section>
            }
        };
        view! {
            <div class="learn-paper">
                <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
                <h1>{t!("exercise-list-title")}</h1>
                <p class="lead">{t!("exercise-list-intro")}</p>
                {cards.iter().find(|card| !was_solved(&progress, &card.id)).map(|card| view! {
                    <p class="go"><a class="btn primary" href=format!("#/learn/exercises/{}", card.id)>{t!("learn-start-with", title = card.title)}</a></p>
                })}
                {exercise_page::difficulty_levels().iter().enumerate().map(render_level).collect_view()}
                <h2>{t!("exercise-create-heading")}</h2>
                <p>{t!("exercise-create-how")}</p>
                <CreateFromLinkForm/>
                <UnfinishedExercises/>
            </div>
        }
        .into_any()
    })
}

/// Accepts a link to a run, in any supported form, and opens the exercise editor for it.
#[component]
fn CreateFromLinkForm() -> impl IntoView {
    let error = RwSignal::new(String::new());
    let text = tab_work::field(storage_key!("exercise-run-link").into(), "");
    let on_submit = move |event: web_sys::SubmitEvent| {
        event.prevent_default();
        match submission::parse_submission(&text.get_untracked()) {
            Ok(run) => {
                let payload = ShareLink::from_recording(run, 0).encode();
                let _ = window().location().set_hash(&format!("/learn/exercises/new?s={payload}"));
            }
            Err(reason) => error.set(reason.to_string()),
        }
    };
    view! {
        <form class="from-link" on:submit=on_submit>
            <label class="field"><span class="field-name">{t!("exercise-create-link")}</span>
                <input type="text" class="pick" autocomplete="off" spellcheck="false" prop:value=text on:input=move |event| text.set(event_target_value(&event))/>
            </label>
            <button class="btn" type="submit" data-act="Make">{t!("exercise-create")}</button>
            <p role="alert">{error}</p>
        </form>
    }
}

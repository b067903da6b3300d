//! Loads the built-in exercises and lays out the page.

use super::columns::ColumnSettings;
use super::drop_and_paste;
use super::results::Results;
use super::source::{SourceBar, SourcePicker};
use super::state::GradeState;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::pages::learn::content_loader::{LoadState, fetch, render_loaded};
use conclave_learn::exercise::{Exercise, parse_exercise, parse_index};
use conclave_learn::gradebook::{ExerciseLink, Library};
use conclave_state::grading::Progress;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn GradePage(id: String, payload: String) -> impl IntoView {
    let preselected = match (id.is_empty(), payload.is_empty()) {
        (false, _) => Some(ExerciseLink::Builtin(id)),
        (true, false) => Some(ExerciseLink::Custom(payload)),
        (true, true) => None,
    };
    render_loaded(fetch("exercises/index.json".into(), parse_index), move |index| {
        let preselected = preselected.clone();
        let exercises = fetch_exercises(index.into_iter().map(|summary| summary.id).collect());
        render_loaded(exercises, move |exercises| {
            view! { <Workspace library=Library::new(exercises) preselected=preselected.clone()/> }.into_any()
        })
    })
}

/// Downloads the exercises in parallel. The result is ready when all of them are.
fn fetch_exercises(ids: Vec<String>) -> RwSignal<LoadState<Vec<(String, Exercise)>>> {
    let parse = |text: &str| parse_exercise(text).map_err(ErrorMessage::from);
    let downloads: Vec<_> = ids.into_iter().map(|id| (fetch(format!("exercises/{id}.json"), parse), id)).collect();
    let all = RwSignal::new(LoadState::Loading);
    Effect::new(move |_| {
        let mut exercises = Vec::new();
        for (download, id) in &downloads {
            match download.get() {
                LoadState::Ready(exercise) => exercises.push((id.clone(), exercise)),
                LoadState::Loading => return all.set(LoadState::Loading),
                LoadState::Retrying => return all.set(LoadState::Retrying),
                LoadState::Failed(message) => return all.set(LoadState::Failed(message)),
            }
        }
        all.set(LoadState::Ready(exercises));
    });
    all
}

#[component]
fn Workspace(library: Library, preselected: Option<ExerciseLink>) -> impl IntoView {
    let state = untrack(|| GradeState::open_page(library, preselected));
    let is_dragging = drop_and_paste::listen(state);
    let has_source = Memo::new(move |_| state.setup().source().is_some());
    let content = move || {
        if has_source.get() {
            view! { <SourceBar state/><ColumnSettings state/><Results state/> }.into_any()
        } else {
            view! { <SourcePicker state/> }.into_any()
        }
    };
    let reopen = move || {
        let label = t!("gradebook-reopen", name = state.previous_name()?);
        Some(
            view! { <p class="grade-hint"><button class="linkish" on:click=move |_| state.reopen_previous()>{label}</button></p> },
        )
    };
    view! {
        <div class="learn-paper grade" class:dragging=is_dragging>
            <p class="crumb"><a href="#/learn/teachers">{t!("gradebook-back")}</a></p>
            <h1>{t!("gradebook-title")}</h1>
            <p class="lead" hidden=has_source>{t!("gradebook-intro")}</p>
            <p class="grade-error" role="alert">{move || state.error()}</p>
            <ProgressBar progress=state.reading() label=|it| t!("gradebook-reading", done = it.done, total = it.total)/>
            {reopen}
            {content}
        </div>
    }
}

#[component]
pub fn ProgressBar(progress: Signal<Option<Progress>>, label: fn(Progress) -> String) -> impl IntoView {
    let current = move || progress.get().unwrap_or_default();
    view! {
        <label class="grade-progress" hidden=move || progress.with(Option::is_none)>
            <span>{move || label(current())}</span>
            <progress max=move || current().total.max(1) value=move || current().done></progress>
        </label>
    }
}

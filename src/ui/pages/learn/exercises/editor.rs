//! The exercise editor. A teacher starts from a run that solves the exercise and selects the goals.

use super::page::start_free_play;
use crate::ui::browser::history::app_base_url;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::session::file_saving::save_file;
use crate::ui::widgets::copy_button::CopyField;
use conclave_engine::playback::Recording;
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::exercise::{Criterion, Exercise, Goal};
use conclave_text::messages::exercise_goals::to_sentence;
use conclave_text::messages::exercise_page;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn NewExercisePage(run: String, player: LessonPlayer) -> impl IntoView {
    let homework_url = LearnPage::Homework(run.clone()).to_fragment();
    render_loaded(load_local(move || parse_submission(&run)), move |run| {
        view! { <ExerciseEditor run player homework_url=homework_url.clone()/> }.into_any()
    })
}

#[component]
fn ExerciseEditor(run: Recording, player: LessonPlayer, homework_url: String) -> impl IntoView {
    let session = player.session();
    let draft = Exercise::from_run(&run);
    let goals = draft.suggested_goals();
    let has_goals = !goals.is_empty();
    let selected = RwSignal::new(goals.first().copied().into_iter().collect::<Vec<&'static str>>());
    let title = RwSignal::new(draft.title.clone());
    let description = RwSignal::new(String::new());
    let (own_faults, limit_text) = (draft.par.unwrap_or_default(), RwSignal::new(String::new()));
    // `None` if the text is neither empty nor a limit that the solution keeps to.
    let limit = Memo::new(move |_| match limit_text.get().trim() {
        "" => Some(None),
        text => text.parse::<u32>().ok().filter(|&limit| limit >= own_faults).map(Some),
    });
    let limit_hint = move || match limit.get() {
        Some(_) => t!("exercise-new-limit-hint", faults = t!("exercise-fault-count", count = own_faults)),
        None => t!("exercise-new-limit-invalid", count = own_faults),
    };
    let draft = StoredValue::new(draft);
    Effect::new(move |_| start_free_play(player, run.clone(), draft.with_value(|draft| draft.until)));
    let exercise = move || {
        let mut exercise = selected.with(|selected| draft.with_value(|draft| draft.clone().with_goals(selected)));
        (exercise.title, exercise.about) = (title.get(), description.get());
        exercise.with_fault_limit(limit.get().flatten())
    };
    let render_goal = move |goal: &'static str| {
        let clauses = Goal::parse(goal).unwrap_or_default();
        let text: String =
            clauses.iter().map(|clause| to_sentence(&Criterion::describe_alternatives(clause))).collect();
        let toggle = move |_| {
            selected.update(|selected| match selected.iter().position(|other| *other == goal) {
                Some(index) => drop(selected.remove(index)),
                None => selected.push(goal),
            });
        };
        let is_selected = move || selected.with(|selected| selected.contains(&goal));
        view! { <li><label class="point"><input type="checkbox" prop:checked=is_selected on:change=toggle/><span>{text}</span></label></li> }
    };
    let payload = Memo::new(move |_| exercise().to_url_payload());
    let link = Signal::derive(move || app_base_url() + &LearnPage::SharedExercise(payload.get(), None).to_fragment());
    let grading_fragment = move || format!("#/learn/grade?e={}", payload.get());
    let grading_link = Signal::derive(move || app_base_url() + &grading_fragment());
    let on_export = move |_| save_file(session, exercise_page::FILE_NAME, &exercise().to_json(), "application/json");
    let is_complete = move || selected.with(|selected| !selected.is_empty()) && limit.get().is_some();
    view! {
        <article class="learn-column exercise">
            <p class="crumb"><a href="#/learn/exercises">{t!("exercise-all")}</a></p>
            <h1>{t!("exercise-new")}</h1>
            <p>{if has_goals { t!("exercise-new-how") } else { t!("exercise-new-no-goals") }}</p>
            {(!has_goals).then(|| view! { <p class="go"><a class="btn primary" href=homework_url>{t!("homework-create")}</a></p> })}
            <div class="made" class:away=!has_goals>
                <label class="field"><span class="field-name">{t!("exercise-new-title")}</span>
                    <input class="pick" type="text" maxlength="80" prop:value=title on:input=move |event| title.set(event_target_value(&event))/>
                </label>
                <label class="field"><span class="field-name">{t!("exercise-new-instructions")}</span>
                    <textarea rows="3" maxlength="600" prop:value=description on:input=move |event| description.set(event_target_value(&event))></textarea>
                </label>
                <h2>{t!("exercise-new-goals")}</h2>
                <ul class="points">{goals.into_iter().map(render_goal).collect_view()}</ul>
                <label class="field"><span class="field-name">{t!("exercise-new-limit")}</span>
                    <input
                        class="pick"
                        type="text"
                        inputmode="numeric"
                        placeholder=t!("exercise-new-no-limit")
                        aria-describedby="fault-limit-hint"
                        aria-invalid=move || limit.get().is_none().to_string()
                        on:input=move |event| limit_text.set(event_target_value(&event))
                    />
                </label>
                <p id="fault-limit-hint" class="hint" class:wrong=move || limit.get().is_none() aria-live="polite">{limit_hint}</p>
                <div class:away=move || !is_complete()>
                    <h2>{t!("exercise-share")}</h2>
                    <p>{t!("exercise-share-how")}</p>
                    <CopyField text=link label=t!("exercise-share-link") rows=1/>
                    <h2>{t!("exercise-grade")}</h2>
                    <p>{t!("exercise-grade-how")}</p>
                    <CopyField text=grading_link label=t!("exercise-grade-link") rows=1/>
                    <p class="go">
                        <a class="btn" data-act="Grade" href=grading_fragment target="_blank">{t!("exercise-grade-open")}</a>
                        <button class="btn quiet" data-act="Save" on:click=on_export>{t!("exercise-export")}</button>
                    </p>
                </div>
            </div>
        </article>
    }
}

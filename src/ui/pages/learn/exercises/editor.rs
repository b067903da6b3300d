//! The exercise editor. A teacher starts from a run that solves the exercise and selects the goals.

use super::editor_state::EditorState;
use super::unfinished_list::describe;
use crate::ui::browser::history::app_base_url;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::session::file_saving::save_file;
use crate::ui::widgets::copy_button::CopyField;
use conclave_engine::playback::Recording;
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::exercise::{Criterion, Exercise, Goal};
use conclave_state::unfinished::encode_run;
use conclave_text::messages::exercise_goals::to_sentence;
use conclave_text::messages::exercise_page;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn NewExercisePage(run: String, player: LessonPlayer) -> impl IntoView {
    render_loaded(load_local(move || parse_submission(&run)), move |first_run| {
        view! { <ExerciseEditor first_run player/> }.into_any()
    })
}

#[component]
fn ExerciseEditor(first_run: Recording, player: LessonPlayer) -> impl IntoView {
    let session = player.session();
    let state = EditorState::open(first_run, player);
    let EditorState { run, form, kept, .. } = state;
    let draft = Memo::new(move |_| run.with(Exercise::from_run));
    let goals = Memo::new(move |_| draft.read().suggested_goals());
    let has_goals = move || !goals.read().is_empty();
    let selected = Memo::new(move |_| form.read().chosen_goals(&goals.read()));
    let has_valid_limit = Memo::new(move |_| form.read().has_valid_limit(&draft.read()));
    let limit_hint = move || {
        let count = draft.read().par.unwrap_or_default();
        if has_valid_limit.get() {
            t!("exercise-new-limit-hint", faults = t!("exercise-fault-count", count))
        } else {
            t!("exercise-new-limit-invalid", count)
        }
    };
    let exercise = move || form.read().to_exercise(&draft.read(), &goals.read());
    let homework_url = move || LearnPage::Homework(run.with(encode_run)).to_fragment();
    let on_open_version = Callback::new(move |version| state.switch_to(version));
    let render_goal = move |goal: &'static str| {
        let clauses = Goal::parse(goal).unwrap_or_default();
        let text: String =
            clauses.iter().map(|clause| to_sentence(&Criterion::describe_alternatives(clause))).collect();
        let toggle = move |_| form.update(|form| form.toggle_goal(goal, &goals.read_untracked()));
        let is_selected = move || selected.with(|selected| selected.contains(&goal));
        view! { <li><label class="point"><input type="checkbox" prop:checked=is_selected on:change=toggle/><span>{text}</span></label></li> }
    };
    let payload = Memo::new(move |_| exercise().to_url_payload());
    let link = Signal::derive(move || app_base_url() + &LearnPage::SharedExercise(payload.get(), None).to_fragment());
    let grading_fragment = move || format!("#/learn/grade?e={}", payload.get());
    let grading_link = Signal::derive(move || app_base_url() + &grading_fragment());
    let on_export = move |_| save_file(session, exercise_page::FILE_NAME, &exercise().to_json(), "application/json");
    let is_complete = move || selected.with(|selected| !selected.is_empty()) && has_valid_limit.get();
    view! {
        <article class="learn-column exercise">
            <p class="crumb"><a href="#/learn/exercises">{t!("exercise-all")}</a></p>
            <h1>{t!("exercise-new")}</h1>
            <p>{move || if has_goals() { t!("exercise-new-how") } else { t!("exercise-new-no-goals") }}</p>
            <Show when=move || !has_goals()><p class="go"><a class="btn primary" href=homework_url>{t!("homework-create")}</a></p></Show>
            <div class="made" class:away=move || !has_goals()>
                <label class="field"><span class="field-name">{t!("exercise-new-title")}</span>
                    <input class="pick" type="text" maxlength="80" prop:value=move || form.read().title.clone() on:input=move |event| form.write().title = event_target_value(&event)/>
                </label>
                <label class="field"><span class="field-name">{t!("exercise-new-instructions")}</span>
                    <textarea rows="3" maxlength="600" prop:value=move || form.read().instructions.clone() on:input=move |event| form.write().instructions = event_target_value(&event)></textarea>
                </label>
                <h2>{t!("exercise-new-goals")}</h2>
                <ul class="points">{move || goals.get().into_iter().map(render_goal).collect_view()}</ul>
                <label class="field"><span class="field-name">{t!("exercise-new-limit")}</span>
                    <input
                        class="pick"
                        type="text"
                        inputmode="numeric"
                        placeholder=t!("exercise-new-no-limit")
                        aria-describedby="fault-limit-hint"
                        aria-invalid=move || (!has_valid_limit.get()).to_string()
                        prop:value=move || form.read().limit.clone()
                        on:input=move |event| form.write().limit = event_target_value(&event)
                    />
                </label>
                <p id="fault-limit-hint" class="hint" class:wrong=move || !has_valid_limit.get() aria-live="polite">{limit_hint}</p>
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
            {kept.render_status(t!("exercise-other-versions"), describe, on_open_version)}
        </article>
    }
}

//! The page for one exercise: task, goal checklist, allowed actions, hints and the answer link.

use super::answer::AnswerView;
use super::attempt::Attempt;
use super::feedback::Feedback;
use super::goal_progress::{GoalList, track_progress};
use super::links::{ForTeachers, HandIn, NextStep, was_solved};
use super::toolbar::ActiveExercise;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::history::app_base_url;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::pages::learn::content_loader::{fetch, load_local, render_loaded};
use crate::ui::pages::learn::hint::Hint;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::trainer::storage;
use conclave_engine::playback::Recording;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::{Allowance, Criterion, Exercise, Outcome, parse_exercise};
use conclave_text::messages::exercise_page;
use conclave_text::{Words, t};
use leptos::prelude::*;

/// Approximate wall-clock time that an exercise takes to play to its end.
const TARGET_PLAYBACK_TIME: Micros = 20 * SECOND;

/// Shows a built-in exercise, a custom exercise that is encoded in the URL, or an answer to either.
#[component]
pub fn ExercisePage(page: LearnPage, player: LessonPlayer) -> impl IntoView {
    let (page, answer) = match page {
        LearnPage::Answer { exercise, run } => (*exercise, Some(run)),
        page => (page, None),
    };
    let (exercise, seed) = match page.clone() {
        LearnPage::Exercise(id, seed) => (fetch(format!("exercises/{id}.json"), parse), seed),
        LearnPage::SharedExercise(payload, seed) => (load_local(move || decode(&payload)), seed),
        _ => return ().into_any(),
    };
    render_loaded(exercise, move |exercise| {
        let page = page.clone();
        match answer.clone() {
            Some(answer) => view! { <AnswerView page exercise seed answer player/> }.into_any(),
            None => view! { <ExerciseView page exercise seed player/> }.into_any(),
        }
    })
}

fn parse(text: &str) -> Result<Exercise, ErrorMessage> {
    Ok(parse_exercise(text)?)
}

fn decode(payload: &str) -> Result<Exercise, ErrorMessage> {
    parse(&Exercise::decode_url_payload(payload).map_err(|error| ErrorMessage(error.to_string()))?)
}

/// The key under which a built-in exercise's result is saved on this device.
pub fn progress_key(id: &str) -> String {
    format!("exercise/{id}")
}

/// Opens `run` with the controls unlocked, at a speed that reaches `end` in about `TARGET_PLAYBACK_TIME`.
pub fn start_free_play(player: LessonPlayer, run: Recording, end: Micros) {
    let session = player.session();
    if player.open_for_free_play(run) {
        session.set_nearest_speed((end, TARGET_PLAYBACK_TIME));
        session.set_playing(!prefers_reduced_motion());
    }
}

/// The exercise's title and task description.
pub fn render_task(exercise: &Exercise) -> impl IntoView + use<> {
    let title = if exercise.title.is_empty() { t!("exercise-untitled").to_owned() } else { exercise.title.clone() };
    view! {
        <h1>{title}</h1>
        <p class="question">{exercise.about.clone()}</p>
    }
}

#[component]
fn ExerciseView(page: LearnPage, exercise: Exercise, seed: Option<u64>, player: LessonPlayer) -> impl IntoView {
    let session = player.session();
    let seed = seed.unwrap_or(exercise.base.seed);
    let id = if let LearnPage::Exercise(id, _) = &page { Some(id.clone()) } else { None };
    let (task, allowed) = (render_task(&exercise), render_allowed(&exercise));
    let (par, hints, has_solution) = (exercise.par, exercise.hints.clone(), exercise.solution.is_some());
    let has_script = !exercise.base.script.is_empty();
    ActiveExercise::activate(&exercise);
    let exercise = StoredValue::new(exercise);
    session.limit_gestures(Box::new(move |before, after| exercise.read_value().refusal(before, after)));
    let attempt = Attempt::open(player, &page, exercise, seed);
    let progress = track_progress(session, exercise);
    attempt.save_changes(progress);
    let is_reference = Memo::new(move |_| progress.with(|progress| progress.is_reference_solution));
    let is_solved =
        Memo::new(move |_| progress.with(|progress| progress.outcome == Outcome::Solved) && !is_reference.get());
    // Reopening a solved answer doesn't solve the exercise again.
    let key = id.as_deref().filter(|id| !was_solved(&storage::load(), id)).map(progress_key);
    Effect::new(move |_| {
        if let Some(key) = key.as_ref().filter(|_| is_solved.get()) {
            storage::record_answer(key, true);
        }
    });
    let has_own_run = move || is_reference.get() && attempt.has_own_run();
    let toggle_solution = move |_| if untrack(has_own_run) { attempt.resume() } else { attempt.show_solution() };
    let solution_label =
        move || if has_own_run() { t!("exercise-back-to-own-run") } else { t!("exercise-show-solution") };
    let answer_url: Signal<String> = Memo::new(move |_| {
        session.panel_tick().track();
        session.generation().track();
        app_base_url() + &exercise.with_value(|exercise| exercise.answer_link(&page, &session.recording()))
    })
    .into();
    let is_waiting = Memo::new(move |_| has_script && !session.playing().get() && session.coarse_now().get() == 0);
    let hint = |(index, text): (usize, String)| view! { <Hint number=index + 1 text/> };
    let states = Signal::derive(move || progress.with(|progress| progress.states.clone()));
    view! {
        <article class="learn-column exercise">
            <p class="crumb"><a href="#/learn/exercises">{t!("exercise-all")}</a></p>
            {task}
            <GoalList exercise states/>
            {allowed}
            <Show when=move || is_waiting.get()><p class="feedback">{t!("exercise-starts-paused")}</p></Show>
            <Feedback progress par answer_url has_own_run=Signal::derive(has_own_run)/>
            {hints.into_iter().enumerate().map(hint).collect_view()}
            {attempt.render_other_answers()}
            <div class="exercise-extras">
                <Show when=move || !is_solved.get() && !is_reference.get()>
                    <details><summary>{t!("exercise-hand-in-unsolved")}</summary><HandIn answer_url/></details>
                </Show>
                {id.clone().map(|id| view! { <ForTeachers id/> })}
            </div>
        </article>
        <nav class="pager" aria-label=t!("exercise-list-title")>
            <button class="btn" data-act="Begin" on:click=move |_| attempt.start_over()>{t!("exercise-start-over")}</button>
            {has_solution.then(|| view! { <button class="btn quiet" data-act="Solution" on:click=toggle_solution>{solution_label}</button> })}
            <span class="pager-count" role="status">{move || t!("exercise-fault-count", count = progress.with(|progress| progress.faults))}</span>
            <NextStep id is_solved/>
        </nav>
    }
}

/// Lists the allowed faults and settings, and explains which faults count if the goal is to survive some.
fn render_allowed(exercise: &Exercise) -> impl IntoView + use<> {
    let words = Words::for_algorithm(exercise.base.algorithm.id());
    let describe = |Allowance { name, max }: &Allowance| {
        let label = exercise_page::action_name(name).map_or_else(
            || t!("exercise-action-setting", setting = exercise_page::setting_label(&words, name)),
            str::to_owned,
        );
        exercise_page::with_limit(&label, *max)
    };
    let allowed = match &exercise.allow {
        Some(allowances) => exercise_page::allowed_actions(&allowances.iter().map(describe).collect::<Vec<_>>()),
        None => t!("exercise-allowed-all").into(),
    };
    let lists_faults = exercise.allow.as_ref().is_some_and(|allow| !allow.is_empty());
    let repairs = (lists_faults && exercise.allows_unlimited_repairs()).then_some(t!("exercise-repairs-allowed"));
    let counts_faults = exercise.goal.0.iter().flatten().any(|goal| matches!(goal, Criterion::SurvivesFaults(_)));
    view! {
        <p class="allowed">
            <b>{t!("exercise-allowed-label")}</b>{allowed}" "{repairs}" "{counts_faults.then_some(t!("exercise-fault-rules"))}
        </p>
    }
}

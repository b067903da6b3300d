//! The page for one exercise: task, goal checklist, allowed actions, hints and the answer link.

use super::goal_progress::{GoalList, track_progress};
use crate::ui::app::preferences::prefers_reduced_motion;
use crate::ui::error_message::ErrorMessage;
use crate::ui::learn::content_loader::{fetch, load_local, render_loaded};
use crate::ui::learn::guide::{Guide, GuideMode};
use crate::ui::learn::trainer::storage;
use crate::ui::share::common::{CopyButton, app_base_url};
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::{Micros, SECOND};
use conclave_learn::exercise::{Allowance, ClauseState, Exercise, Progress, parse_exercise};
use conclave_text::messages::exercise_page;
use conclave_text::{Words, t};
use leptos::prelude::*;

/// Approximate wall-clock time that an exercise takes to play to its end.
const TARGET_PLAYBACK_TIME: Micros = 20 * SECOND;

/// Shows a built-in exercise.
#[component]
pub fn ExercisePage(id: String, seed: Option<u64>, guide: Guide) -> impl IntoView {
    let exercise = fetch(format!("exercises/{id}.json"), parse);
    render_loaded(exercise, move |exercise| {
        view! { <ExerciseView id=format!("exercise/{id}") exercise seed guide/> }.into_any()
    })
}

/// Shows a custom exercise that is encoded in the URL.
#[component]
pub fn SharedExercisePage(exercise: String, guide: Guide) -> impl IntoView {
    let decode =
        move || parse(&Exercise::decode_url_payload(&exercise).map_err(|error| ErrorMessage(error.to_string()))?);
    render_loaded(load_local(decode), move |exercise| {
        view! { <ExerciseView id=String::new() exercise seed=None guide/> }.into_any()
    })
}

fn parse(text: &str) -> Result<Exercise, ErrorMessage> {
    Ok(parse_exercise(text)?)
}

/// Opens `run` with the controls unlocked, at a speed that reaches `end` in about `TARGET_PLAYBACK_TIME`.
pub fn start_free_play(guide: Guide, run: Recording, end: Micros) {
    let session = guide.session;
    if session.open_recording(run, SeekTarget::START).is_ok() {
        guide.mode.set(GuideMode::Free);
        session.set_nearest_speed((end, TARGET_PLAYBACK_TIME));
        session.playing.set(!prefers_reduced_motion());
    }
}

#[component]
fn ExerciseView(
    /// The key under which the interview trainer saves the result. Empty if it isn't saved.
    id: String,
    exercise: Exercise,
    seed: Option<u64>,
    guide: Guide,
) -> impl IntoView {
    let session = guide.session;
    let seed = seed.unwrap_or(exercise.base.seed);
    let (title, description, par, algorithm) =
        (exercise.title.clone(), exercise.about.clone(), exercise.par, exercise.base.algorithm.id());
    let hints = exercise.hints.clone();
    let has_solution = exercise.solution.is_some();
    let allowed = describe_allowed(&exercise);
    let exercise = StoredValue::new(exercise);
    let play = move |run: Recording| {
        let end = exercise.with_value(|exercise| exercise.end_time(&run));
        start_free_play(guide, run, end);
    };
    let restart = move || play(exercise.with_value(|exercise| exercise.baseline_run(seed)));
    // Start in an effect, because navigating to a page resets the guide.
    Effect::new(move |_| restart());
    let progress = track_progress(session, exercise);
    let is_solved = Memo::new(move |_| progress.with(|progress| progress.solved && !progress.is_reference_solution));
    Effect::new(move |_| {
        if is_solved.get() && !id.is_empty() {
            storage::record_answer(&id, true);
        }
    });
    let show_solution = move |_| {
        if let Some(run) = exercise.with_value(Exercise::solution_run) {
            play(run);
        }
    };
    let answer_url =
        Signal::derive(move || format!("{}#/play/{algorithm}?s={}", app_base_url(), session.link().encode()));
    let hint = |(index, hint): (usize, String)| view! { <details class="hint-box"><summary>{t!("learn-hint")}{index + 1}</summary><p>{hint}</p></details> };
    let fault_count = move || progress.with(|progress| exercise_page::fault_count(progress.faults, par));
    view! {
        <article class="learn-column exercise">
            <p class="crumb"><a href="#/learn/exercises">{t!("exercise-all")}</a></p>
            <h1>{if title.is_empty() { t!("exercise-untitled").to_owned() } else { title }}</h1>
            <p class="question">{description}</p>
            <GoalList exercise progress/>
            <p class="allowed"><b>{t!("exercise-allowed-label")}</b>{allowed}</p>
            {move || render_feedback(&progress.get())}
            {hints.into_iter().enumerate().map(hint).collect_view()}
        </article>
        <nav class="pager" aria-label=t!("exercise-list-title")>
            <CopyButton text=answer_url label=t!("exercise-copy-answer") primary=true/>
            <button class="btn" data-act="Begin" on:click=move |_| restart()>{t!("exercise-start-over")}</button>
            {has_solution.then(|| view! { <button class="btn quiet" data-act="Solution" on:click=show_solution>{t!("exercise-show-solution")}</button> })}
            <span class="pager-count" role="status">{fault_count}</span>
        </nav>
    }
}

/// Renders feedback on the run so far: rejected, solved, or still to be played to the end.
fn render_feedback(progress: &Progress) -> AnyView {
    if let Some(rejection) = &progress.rejection {
        return view! { <p class="feedback" data-right="false" role="status">{rejection.clone()}</p> }.into_any();
    }
    let message = match (progress.solved, progress.is_reference_solution) {
        (true, true) => t!("exercise-showing-solution").to_owned(),
        (true, false) => t!("exercise-solved").to_owned(),
        _ if progress.states.iter().all(|&state| state >= ClauseState::Holds) => {
            exercise_page::keep_running_until(progress.end)
        }
        _ => return ().into_any(),
    };
    view! { <p class="feedback" data-right=progress.solved.to_string() role="status"><b>{message}</b></p> }.into_any()
}

/// Describes the allowed faults and settings in one line.
fn describe_allowed(exercise: &Exercise) -> String {
    let words = Words::for_algorithm(exercise.base.algorithm.id());
    let Some(allowances) = &exercise.allow else { return t!("exercise-allowed-all").into() };
    let describe = |Allowance { name, max }: &Allowance| {
        let label = exercise_page::action_name(name).map_or_else(
            || t!("exercise-action-setting", setting = exercise_page::setting_label(&words, name)),
            str::to_owned,
        );
        exercise_page::with_limit(&label, *max)
    };
    exercise_page::allowed_actions(&allowances.iter().map(describe).collect::<Vec<_>>())
}

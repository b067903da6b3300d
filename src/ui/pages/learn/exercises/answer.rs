//! The page that an answer link opens: the task, the grader's verdict and a replay. It never records progress.

use super::goal_progress::GoalList;
use super::page::{render_task, start_free_play};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_formats::url::LearnPage;
use conclave_learn::exercise::{ClauseState, Exercise, decode_answer};
use conclave_text::{describe_fault, format_duration, t};
use leptos::prelude::*;

/// The maximum number of a student's actions that the answer page lists.
const MAX_LISTED_ACTIONS: usize = 50;

#[component]
pub fn AnswerView(
    /// The page of the exercise itself.
    page: LearnPage,
    exercise: Exercise,
    /// The seed that was assigned to the student, if any.
    seed: Option<u64>,
    /// The student's run, encoded as in the answer link.
    answer: String,
    player: LessonPlayer,
) -> impl IntoView {
    let try_link = view! { <a class="btn" data-act="Try" href=page.to_fragment()>{t!("exercise-answer-try")}</a> };
    let run = match decode_answer(&answer) {
        Ok(run) => run,
        Err(error) => {
            return view! {
                <article class="learn-column exercise damaged">
                    <h1>{t!("exercise-answer-damaged")}</h1>
                    <p role="alert">{error.to_string()}" "{t!("exercise-answer-damaged-help")}</p>
                    <p class="go">{try_link}</p>
                </article>
            }
            .into_any();
        }
    };
    let grade = exercise.grade(&run);
    let is_solved = grade.failure.is_none();
    let met_clauses =
        if is_solved { vec![true; exercise.goal.0.len()] } else { exercise.met_clauses(&run).unwrap_or_default() };
    let to_state = |is_met| if is_met { ClauseState::Reached } else { ClauseState::Missed };
    let states = Signal::stored(met_clauses.into_iter().map(to_state).collect::<Vec<_>>());
    let summary = t!(
        "exercise-answer-summary",
        faults = t!("exercise-fault-count", count = grade.faults),
        seed = run.scenario.seed.to_string()
    );
    let other_seed = seed
        .filter(|&seed| seed != run.scenario.seed)
        .map(|seed| t!("exercise-answer-other-seed", seed = seed.to_string()));
    let (task, end) = (render_task(&exercise), exercise.end_time(&run));
    let (exercise, run) = (StoredValue::new(exercise), StoredValue::new(run));
    let replay = move || start_free_play(player, run.get_value(), end);
    let actions = RwSignal::new(None);
    // Start in an effect, because navigating to a page resets the player.
    Effect::new(move |_| {
        untrack(|| {
            replay();
            actions.set(Some(run.with_value(|run| describe_actions(player.session(), run))));
        });
    });
    view! {
        <article class="learn-column exercise answer">
            <p class="crumb">{t!("exercise-answer-heading")}</p>
            {task}
            <section class="feedback verdict-card" data-right=is_solved.to_string()>
                <h2>{if is_solved { t!("exercise-solved") } else { t!("exercise-answer-not-solved") }}</h2>
                {grade.failure.map(|reason| view! { <p class="reason">{reason}</p> })}
                <p>{summary}" "{other_seed}</p>
            </section>
            <GoalList exercise states is_final=true/>
            {move || actions.get().filter(|actions| !actions.is_empty()).map(render_actions)}
        </article>
        <nav class="pager" aria-label=t!("exercise-answer-heading")>
            <button class="btn primary" data-act="Replay" on:click=move |_| replay()>{t!("exercise-answer-replay")}</button>
            {try_link}
        </nav>
    }
    .into_any()
}

/// The time and description of each user action in `run`, which must be the session's current run.
fn describe_actions(session: Session, run: &Recording) -> Vec<(String, String)> {
    let words = session.words();
    session.with_sim(|sim| {
        run.actions
            .iter()
            .map(|action| (format_duration(action.at), describe_fault(&words, sim, &action.fault, None)))
            .collect()
    })
}

fn render_actions(mut actions: Vec<(String, String)>) -> impl IntoView {
    let count = actions.len().saturating_sub(MAX_LISTED_ACTIONS);
    actions.truncate(MAX_LISTED_ACTIONS);
    view! {
        <h2>{t!("exercise-answer-actions")}</h2>
        <ol class="answer-actions">
            {actions.into_iter().map(|(at, text)| view! { <li><span>{at}</span><span>{text}</span></li> }).collect_view()}
        </ol>
        {(count > 0).then(|| view! { <p>{t!("exercise-answer-more-actions", count)}</p> })}
    }
}

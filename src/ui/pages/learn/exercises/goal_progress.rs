//! Evaluates an exercise's goal during playback and shows it as a checklist.

use crate::ui::session::Session;
use conclave_learn::exercise::{ClauseState, Criterion, Exercise, Outcome, Progress, ProgressTracker};
use conclave_text::messages::exercise_goals::to_sentence;
use conclave_text::t;
use leptos::prelude::*;

/// Returns a signal that tracks the current run's progress toward the exercise's goal.
pub fn track_progress(session: Session, exercise: StoredValue<Exercise>) -> RwSignal<Progress> {
    let progress = RwSignal::new(Progress::default());
    let mut tracker = ProgressTracker::default();
    Effect::new(move |_| {
        session.panel_tick().track();
        session.generation().track();
        let (run, furthest) = (session.recording(), session.latest_time().get_untracked());
        let next = exercise.with_value(|exercise| tracker.update(exercise, &run, furthest));
        if progress.with_untracked(|current| *current != next) {
            if next.outcome == Outcome::Solved && progress.with_untracked(|current| current.outcome != Outcome::Solved)
            {
                session.announcer().announce(t!("exercise-solved"));
            }
            progress.set(next);
        }
    });
    progress
}

#[component]
pub fn GoalList(
    exercise: StoredValue<Exercise>,
    states: Signal<Vec<ClauseState>>,
    /// Whether the run is over. If so, every unmet part of the goal is shown as "not met" rather than as open or
    /// missed.
    #[prop(optional)]
    is_final: bool,
) -> impl IntoView {
    let clauses: Vec<String> = exercise.with_value(|exercise| {
        exercise.goal.0.iter().map(|clause| to_sentence(&Criterion::describe_alternatives(clause))).collect()
    });
    let render_clause = move |(index, text): (usize, String)| {
        let state = move || states.with(|states| states.get(index).copied().unwrap_or(ClauseState::Open));
        let (label, mark) = (move || label_and_mark(state(), is_final).0, move || label_and_mark(state(), is_final).1);
        view! { <li data-state=move || format!("{:?}", state())><span class="goal-mark" aria-hidden="true">{mark}</span><span>{text}</span><small>{label}</small></li> }
    };
    view! { <ul class="goal">{clauses.into_iter().enumerate().map(render_clause).collect_view()}</ul> }
}

fn label_and_mark(state: ClauseState, is_final: bool) -> (&'static str, &'static str) {
    match state {
        ClauseState::Missed | ClauseState::Open if is_final => (t!("exercise-answer-not-met"), "\u{2717}"),
        ClauseState::Missed => (t!("exercise-status-missed"), "\u{2717}"),
        ClauseState::Open => (t!("exercise-status-open"), ""),
        ClauseState::Holds => (t!("exercise-status-holds"), "\u{2026}"),
        ClauseState::Reached => (t!("exercise-status-met"), "\u{2713}"),
    }
}

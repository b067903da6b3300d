//! Tells the student how the run is going, and how to hand it in once it solves the exercise.

use super::links::HandIn;
use conclave_learn::exercise::{ClauseState, Outcome, Progress};
use conclave_text::messages::exercise_page;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn Feedback(
    progress: RwSignal<Progress>,
    par: Option<u32>,
    answer_url: Signal<String>,
    has_own_run: Signal<bool>,
) -> impl IntoView {
    let problem = |first: String, second: String| {
        view! { <p class="feedback" data-right="false" role="status"><b>{first}</b>" "{second}</p> }.into_any()
    };
    move || {
        let Progress { states, faults, outcome, is_reference_solution } = progress.get();
        match outcome {
            _ if is_reference_solution => view! { <SolutionNote has_own_run/> }.into_any(),
            Outcome::Solved => view! { <SolvedCard faults par answer_url/> }.into_any(),
            Outcome::Rejected(reason) => view! { <Rejection reason/> }.into_any(),
            Outcome::WillFail(reason) => problem(t!("exercise-will-fail").into(), reason),
            Outcome::InProgress if states.contains(&ClauseState::Missed) => {
                problem(t!("exercise-missed").into(), String::new())
            }
            Outcome::InProgress => ().into_any(),
        }
    }
}

/// A card that confirms that the exercise is solved, compares the number of `faults` used with the target number
/// (`par`), and offers the link to hand in.
#[component]
fn SolvedCard(faults: u32, par: Option<u32>, answer_url: Signal<String>) -> impl IntoView {
    let card: NodeRef<html::Section> = NodeRef::new();
    Effect::new(move |_| card.get().map(|card| reveal(&card)));
    view! {
        <section class="feedback verdict-card" data-right="true" node_ref=card>
            <h2>{t!("exercise-solved")}</h2>
            <p>{exercise_page::compare_with_par(faults, par)}</p>
            <h3>{t!("exercise-hand-in")}</h3>
            <HandIn answer_url/>
        </section>
    }
}

/// Says that the run on the stage is the reference solution, and how to return to the student's own run.
#[component]
fn SolutionNote(has_own_run: Signal<bool>) -> impl IntoView {
    let note: NodeRef<html::P> = NodeRef::new();
    Effect::new(move |_| note.get().map(|note| reveal(&note)));
    let way_back = move || if has_own_run.get() { t!("exercise-own-run-kept") } else { t!("exercise-find-own") };
    view! {
        <p class="feedback" data-right="true" role="status" node_ref=note><b>{t!("exercise-showing-solution")}</b>" "{way_back}</p>
    }
}

/// Says which of the exercise's rules the run breaks.
#[component]
fn Rejection(reason: String) -> impl IntoView {
    let note: NodeRef<html::P> = NodeRef::new();
    Effect::new(move |_| note.get().map(|note| reveal(&note)));
    view! {
        <p class="feedback" data-right="false" role="status" node_ref=note><b>{reason}</b>" "{t!("exercise-undo-hint")}</p>
    }
}

/// Scrolls the text column until `element` is visible. On a phone, feedback appears below the visible part.
fn reveal(element: &web_sys::Element) {
    /// Height of the row of buttons that covers the bottom of the text column.
    const PAGER_HEIGHT_PX: f64 = 68.0;
    let Some(column) = document().get_element_by_id("learn-text") else { return };
    let (bounds, visible) = (element.get_bounding_client_rect(), column.get_bounding_client_rect());
    let hidden_below = bounds.bottom() + PAGER_HEIGHT_PX - visible.bottom();
    column.scroll_by_with_x_and_y(0.0, hidden_below.min(bounds.top() - visible.top()).max(0.0));
}

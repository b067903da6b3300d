//! A timed mock interview: a series of prompts, each followed by the interviewer's rubric.

use super::content_loader::{fetch, render_loaded, render_not_found};
use super::trainer::rubric::{MissedPoints, RubricChecklist, record_results};
use conclave_learn::interview::{MockInterview, parse_index};
use conclave_text::t;
use gloo_timers::callback::Interval;
use leptos::prelude::*;

/// A countdown timer. It is not a live region, so screen readers don't announce every second.
#[component]
pub fn Countdown(seconds: u64) -> impl IntoView {
    let remaining = RwSignal::new(seconds);
    let interval = StoredValue::new_local(Some(Interval::new(1_000, move || {
        remaining.try_update(|remaining| *remaining = remaining.saturating_sub(1));
    })));
    on_cleanup(move || {
        interval.try_update_value(|interval| drop(interval.take()));
    });
    let text = move || format!("{}:{:02}", remaining.get() / 60, remaining.get() % 60);
    view! {
        <p class="countdown" class:over=move || remaining.get() == 0 role="timer" aria-label=t!("learn-time-left")>
            <b>{text}</b>
            <span>{move || if remaining.get() == 0 { t!("learn-time-up") } else { "" }}</span>
        </p>
    }
}

#[component]
pub fn MockInterviewPage(id: String) -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    render_loaded(index, move |index| match index.mocks.into_iter().find(|mock| mock.id == id) {
        Some(mock) => view! { <MockInterviewView mock/> }.into_any(),
        None => render_not_found(t!("learn-mock-not-found").into()),
    })
}

#[component]
fn MockInterviewView(mock: MockInterview) -> impl IntoView {
    // 0 before the start, then the one-based prompt number, and one past the last prompt at the end.
    let position = RwSignal::new(0_usize);
    let show_rubric = RwSignal::new(false);
    // Unchecked rubric points from all prompts, each with the ID of its interview card.
    let missed = RwSignal::new(Vec::<(String, String)>::new());
    let count = mock.prompts.len();
    let minutes = mock.prompts.iter().map(|prompt| prompt.seconds).sum::<u64>().div_ceil(60);
    let prompts = mock.prompts.clone();
    let card_ids: Vec<String> =
        mock.prompts.iter().map(|prompt| prompt.card_id.clone()).filter(|card_id| !card_id.is_empty()).collect();
    let render_prompt = move || {
        let number = position.get();
        let prompt = number.checked_sub(1).and_then(|index| prompts.get(index).cloned())?;
        let card_id = (!prompt.card_id.is_empty()).then(|| prompt.card_id.clone());
        Some(view! {
            <section class="prompt">
                <h2>{t!("learn-mock-part-of", number, total = count)}</h2>
                <p class="question">{prompt.text}</p>
                <Countdown seconds=prompt.seconds/>
                {move || show_rubric.get().then(|| view! {
                    <h3>{t!("learn-mock-key-points")}</h3>
                    <RubricChecklist points=prompt.rubric.clone() card_id=prompt.card_id.clone() missed/>
                    {card_id.clone().map(|card_id| view! { <p><a href=format!("#/learn/interview/{card_id}")>{t!("learn-mock-related-question")}</a></p> })}
                })}
            </section>
        })
    };
    let label = move || match position.get() {
        0 => t!("learn-mock-start"),
        number if number > count => t!("learn-mock-restart"),
        _ if !show_rubric.get() => t!("learn-mock-answered"),
        number if number == count => t!("learn-mock-finish"),
        _ => t!("learn-mock-next"),
    };
    let advance = move |_| {
        let number = position.get_untracked();
        if number >= 1 && number <= count && !show_rubric.get_untracked() {
            return show_rubric.set(true);
        }
        show_rubric.set(false);
        if number == count {
            record_results(&missed.get_untracked(), &card_ids);
        }
        if number > count {
            missed.set(Vec::new());
        }
        position.set(if number > count { 0 } else { number + 1 });
    };
    view! {
        <article class="learn-paper">
            <p class="crumb"><a href="#/learn/interview">{t!("learn-all-questions")}</a></p>
            <h1>{mock.title.clone()}</h1>
            <p class="lead">{mock.about.clone()}" "{t!("learn-mock-length", parts = count, minutes)}</p>
            {render_prompt}
            {move || (position.get() > count).then(|| view! { <p class="lead" role="status">{t!("learn-mock-over")}</p><MissedPoints missed/> })}
            <p class="go"><button class="btn primary" data-act="Phase" on:click=advance>{label}</button></p>
        </article>
    }
}

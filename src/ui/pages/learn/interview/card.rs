//! An interview question: two minutes to answer it, and then its answer.

use super::answer::{Answer, Checklist};
use super::countdown::Countdown;
use super::plan_navigation::NextStepButton;
use super::self_rating::SelfRating;
use crate::ui::browser::timers::now_s;
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::pages::learn::double_click::is_second_click;
use crate::ui::pages::learn::entry_state;
use crate::ui::pages::learn::hint::Hint;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::route::{LearnRoute, reset_scroll_and_focus};
use conclave_learn::interview::{InterviewCard, THINKING_TIME_S, parse_card};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn InterviewCardPage(id: String, player: LessonPlayer, route: RwSignal<LearnRoute>) -> impl IntoView {
    let card = fetch(format!("interview/{id}.json"), parse_card);
    render_loaded(card, move |card| view! { <CardView id=id.clone() card player route/> }.into_any())
}

#[component]
fn CardView(id: String, card: InterviewCard, player: LessonPlayer, route: RwSignal<LearnRoute>) -> impl IntoView {
    let has_answered = entry_state::remembered("answered".into(), || false);
    let is_revealed = Memo::new(move |_| has_answered.get() || route.read().view.skip_questions);
    let on_reveal = Callback::new(move |()| {
        has_answered.set(true);
        reset_scroll_and_focus();
    });
    let title = card.title.clone();
    let body = move || {
        let card = card.clone();
        if !is_revealed.get() {
            return view! { <Question question=card.question hints=card.hints on_reveal/> }.into_any();
        }
        let card_id = id.clone();
        let question = card.title.clone();
        let has_answered = has_answered.get_untracked();
        let points = card.points.clone();
        view! {
            <Answer card player>
                {has_answered.then(|| view! { <Checklist question points/> })}
                <SelfRating card_id has_answered/>
                <NextStepButton/>
            </Answer>
        }
        .into_any()
    };
    view! {
        <article class="answer-card">
            <header>
                <p class="crumb"><a href="#/learn/interview">{t!("learn-interview-prep")}</a></p>
                <h1>{title}</h1>
            </header>
            {body}
        </article>
    }
}

#[component]
fn Question(question: String, hints: Vec<String>, on_reveal: Callback<()>) -> impl IntoView {
    let started_s = entry_state::remembered("timer".into(), || None::<u64>);
    let is_timed = Memo::new(move |_| started_s.get().is_some());
    let seconds_left =
        move || (started_s.get_untracked().unwrap_or_default() + THINKING_TIME_S).saturating_sub(now_s());
    let main_button: NodeRef<html::Button> = NodeRef::new();
    // With the focus on the button, the space bar starts the timer and then shows the answer.
    main_button.on_load(|button| drop(button.focus()));
    let advance = move |event| {
        if is_second_click(&event) {
            return;
        }
        if is_timed.get() { on_reveal.run(()) } else { started_s.set(Some(now_s())) }
    };
    let label = move || if is_timed.get() { t!("learn-show-answer") } else { t!("learn-start-timer") };
    let render_hint = |(text, number): (&String, usize)| view! { <Hint number text=text.clone()/> };
    view! {
        <p class="question">{question}</p>
        <p>{t!("learn-think-aloud")}</p>
        <Show when=move || is_timed.get()>
            <div><Countdown seconds=seconds_left()/>{hints.iter().zip(1..).map(render_hint).collect_view()}</div>
        </Show>
        <p class="go">
            <button node_ref=main_button class="btn primary" data-act="Phase" on:click=advance>{label}</button>
            <button class="btn" data-act="Reveal" hidden=is_timed on:click=move |_| on_reveal.run(())>{t!("learn-show-answer")}</button>
        </p>
    }
}

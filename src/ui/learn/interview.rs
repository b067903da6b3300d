//! Interview prep: a question, two minutes to think, then a model answer next to a run that demonstrates it.

use super::content_loader::{fetch, render_loaded};
use super::guide::Guide;
use super::linked_text::render_linked;
use super::mock_interview::Countdown;
use super::step_navigation::{Pager, StepCount, StepPanel};
use super::trainer::self_rating::SelfRating;
use crate::ui::routing::browser_url;
use conclave_learn::interview::{InterviewCard, parse_card, parse_index};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

const THINKING_TIME_S: u64 = 120;

#[component]
pub fn InterviewIndexPage() -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    render_loaded(index, |index| {
        view! {
            <div class="learn-wide">
                <p class="crumb"><a href="#/learn">{t!("learn-all-lessons")}</a></p>
                <h1>{t!("learn-interview-prep")}</h1>
                <p class="lead">{t!("learn-interview-intro")}</p>
                <h2>{t!("learn-mock-interviews")}</h2>
                <ul class="ways-in">
                    {index.mocks.into_iter().map(|mock| view! {
                        <li><a class="way-in" href=format!("#/learn/interview/mock/{}", mock.id)><b>{mock.title}</b><span>{mock.about}</span></a></li>
                    }).collect_view()}
                </ul>
                <h2>{t!("learn-questions")}</h2>
                <ol class="question-list">
                    {index.questions.into_iter().map(|card| view! { <li><a href=format!("#/learn/interview/{}", card.id)>{card.title}</a></li> }).collect_view()}
                </ol>
                <p><a href="#/learn/sheet">{t!("learn-open-cheat-sheet")}</a></p>
            </div>
        }
        .into_any()
    })
}

#[component]
pub fn InterviewCardPage(id: String, guide: Guide) -> impl IntoView {
    let question = fetch(format!("interview/{id}.json"), parse_card);
    render_loaded(question, move |question| {
        view! { <InterviewCardView id=format!("interview/{id}") question guide/> }.into_any()
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Question,
    Think,
    Reveal,
}

#[component]
fn InterviewCardView(id: String, question: InterviewCard, guide: Guide) -> impl IntoView {
    // A link straight to the run (`ask=0`) skips the question and the countdown.
    let skip_question = browser_url::current_route().view.skip_questions;
    let phase = RwSignal::new(if skip_question { Phase::Reveal } else { Phase::Question });
    let error = guide.start(question.walkthrough.clone(), 0).err().map(|error| error.to_string());
    let advance_button: NodeRef<html::Button> = NodeRef::new();
    // Keep the button focused, so that the space bar advances.
    Effect::new(move |_| {
        phase.track();
        if let Some(button) = advance_button.get() {
            let _ = button.focus();
        }
    });
    let advance = move |_| match phase.get_untracked() {
        Phase::Question => phase.set(Phase::Think),
        _ => {
            phase.set(Phase::Reveal);
            guide.next();
        }
    };
    let hints = question.hints.clone();
    let render_thinking = move || {
        let hint = |(index, hint): (usize, String)| view! { <details class="hint-box"><summary>{t!("learn-hint")}{index + 1}</summary><p>{hint}</p></details> };
        view! {
            <Countdown seconds=THINKING_TIME_S/>
            <p class="aside-line">{t!("learn-think-aloud")}</p>
            {hints.clone().into_iter().enumerate().map(hint).collect_view()}
        }
    };
    let render_answer = {
        let question = question.clone();
        move || {
            let point = |point: String| view! { <li><label class="point"><input type="checkbox"/><span>{render_linked(&point)}</span></label></li> };
            let render_follow_up = |(q, a): (String, String)| view! { <dt>{q}</dt><dd>{render_linked(&a)}</dd> };
            view! {
                {(!skip_question).then(|| view! { <SelfRating id=id.clone()/> })}
                <h2>{t!("learn-key-points")}</h2>
                <ul class="points">{question.points.clone().into_iter().map(point).collect_view()}</ul>
                <h2>{t!("trainer-model-answer")}</h2>
                <blockquote class="aloud">{render_linked(&question.model_answer)}</blockquote>
                <p><b>{t!("learn-strong-answer")}</b>{render_linked(&question.strong_answer)}</p>
                <div class="wrong-answer"><b>{t!("trainer-misconception")}</b><p>{render_linked(&question.misconception)}</p></div>
                <h2>{t!("learn-see-it-simulated")}</h2>
                <StepPanel guide/>
                {(!question.lesson.is_empty()).then(|| view! {
                    <p><a href=format!("#/learn/{}/1", question.lesson)>{t!("learn-related-lesson")}</a></p>
                })}
                {(!question.lab.is_empty()).then(|| view! { <p><a href=format!("#/lab/{}", question.lab)>{t!("incident-compare-recovery")}</a></p> })}
                <h2>{t!("learn-follow-ups")}</h2>
                <dl class="qa">{question.follow_ups.clone().into_iter().map(render_follow_up).collect_view()}</dl>
                <p class="src">{t!("learn-sources-label")}{render_linked(&question.sources)}</p>
            }
        }
    };
    let label = move || if phase.get() == Phase::Question { t!("learn-start-timer") } else { t!("learn-show-answer") };
    view! {
        <article class="learn-column">
            <p class="crumb"><a href="#/learn/interview">{t!("learn-all-questions")}</a></p>
            <h1>{question.title.clone()}</h1>
            <p class="question">{question.question.clone()}</p>
            {error.map(|error| view! { <p role="alert">{t!("learn-question-run-failed")}{error}"."</p> })}
            {move || (phase.get() == Phase::Think).then(&render_thinking)}
            {move || (phase.get() == Phase::Reveal).then(&render_answer)}
            {move || (phase.get() != Phase::Reveal).then(|| view! {
                <p class="go"><button node_ref=advance_button class="btn primary" data-act="Phase" on:click=advance>{label} <kbd aria-hidden="true" data-key="Space"></kbd></button></p>
            })}
        </article>
        {move || (phase.get() == Phase::Reveal).then(|| view! { <Pager guide><StepCount guide/></Pager> })}
    }
}

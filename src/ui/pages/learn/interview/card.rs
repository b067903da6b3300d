//! An interview question: two minutes to answer, then a model answer next to a run that demonstrates it.

use super::countdown::Countdown;
use super::self_rating::SelfRating;
use crate::ui::browser::history;
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::lesson::step_navigation::{Pager, StepPanel};
use crate::ui::pages::learn::trade_offs::TradeOffTable;
use crate::ui::widgets::linked_text::{render_linked, render_paragraphs};
use conclave_learn::interview::{InterviewCard, THINKING_TIME_S, parse_card};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn InterviewCardPage(id: String, player: LessonPlayer) -> impl IntoView {
    let question = fetch(format!("interview/{id}.json"), parse_card);
    render_loaded(question, move |question| view! { <InterviewCardView id=id.clone() question player/> }.into_any())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Question,
    Think,
    Reveal,
}

#[component]
fn InterviewCardView(id: String, question: InterviewCard, player: LessonPlayer) -> impl IntoView {
    // A link straight to the answer (`ask=0`) skips the question and the countdown.
    let skip_question = history::current_route().view.skip_questions;
    let phase = RwSignal::new(if skip_question { Phase::Reveal } else { Phase::Question });
    let error = player.start(question.walkthrough.clone(), 0).err().map(|error| error.to_string());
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
        _ => phase.set(Phase::Reveal),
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
                <h2>{t!("trainer-model-answer")}</h2>
                <blockquote class="aloud">{render_paragraphs(&question.model_answer)}</blockquote>
                {question.has_trade_offs.then(|| view! { <h2>{t!("cheat-sheet-table")}</h2><TradeOffTable/> })}
                <h2>{t!("learn-key-points")}</h2>
                <ul class="points">{question.points.clone().into_iter().map(point).collect_view()}</ul>
                <SelfRating card_id=id.clone() has_answered=!skip_question/>
                <p><b>{t!("learn-strong-answer")}</b>{render_linked(&question.strong_answer)}</p>
                <div class="learn-card"><b>{t!("trainer-misconception")}</b><p>{render_linked(&question.misconception)}</p></div>
                <h2>{t!("learn-see-it-simulated")}</h2>
                <StepPanel player/>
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
    let step_count = move || t!("learn-simulation-step", number = player.step() + 1, total = player.last_step() + 1);
    let label = move || if phase.get() == Phase::Question { t!("learn-start-timer") } else { t!("learn-show-answer") };
    view! {
        <article class="learn-column interview-card">
            <p class="crumb"><a href="#/learn/interview">{t!("learn-interview-prep")}</a></p>
            <h1>{question.title.clone()}</h1>
            <p class="question">{question.question.clone()}</p>
            {error.map(|error| view! { <p role="alert">{t!("learn-question-run-failed")}{error}"."</p> })}
            {move || (phase.get() == Phase::Think).then(&render_thinking)}
            {move || (phase.get() == Phase::Reveal).then(&render_answer)}
            {move || (phase.get() != Phase::Reveal).then(|| view! {
                <p class="go">
                    <button node_ref=advance_button class="btn primary" data-act="Phase" on:click=advance>{label}</button>
                    <button class="btn quiet" data-act="Reveal" hidden=move || phase.get() != Phase::Question on:click=move |_| phase.set(Phase::Reveal)>{t!("learn-show-answer")}</button>
                </p>
            })}
        </article>
        {move || (phase.get() == Phase::Reveal).then(|| view! {
            <Pager player><span class="pager-count">{step_count}</span><span class="grow"></span></Pager>
        })}
    }
}

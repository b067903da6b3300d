//! A timed mock interview: a series of prompts, each followed by a model answer and the interviewer's rubric.

use super::countdown::Countdown;
use super::plan_navigation::NextStepButton;
use super::rubric::{RubricChecklist, render_results};
use crate::ui::browser::timers::on_next_frame;
use crate::ui::pages::learn::content_loader::{fetch, render_loaded, render_not_found};
use crate::ui::pages::learn::trainer::storage;
use crate::ui::widgets::linked_text::render_paragraphs;
use conclave_learn::TrainerProgress;
use conclave_learn::interview::{MockInterview, Prompt, parse_index};
use conclave_learn::mock_attempt::{MockAttempt, MockPhase};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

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
    let (title, about, count) = (mock.title.clone(), mock.about.clone(), mock.prompts.len());
    let length = t!("learn-mock-length", parts = count, minutes = mock.speaking_minutes());
    let mock = StoredValue::new(mock);
    let phase = Memo::new(move |_| mock.with_value(|mock| storage::watch().mock_attempt(&mock.id).phase(mock)));
    let content: NodeRef<html::Div> = NodeRef::new();
    let change = move |edit: fn(&mut MockAttempt, &MockInterview, &mut TrainerProgress, u64)| {
        let mock = mock.get_value();
        storage::update(|progress, now| {
            let mut attempt = progress.mock_attempt(&mock.id);
            edit(&mut attempt, &mock, progress, now);
            progress.record_mock_attempt(&mock.id, attempt, now);
        });
        // The buttons are below a long answer, so bring the start of the new content into view.
        on_next_frame(move || {
            if let Some(content) = content.get_untracked() {
                let _ = content.focus();
                content.scroll_into_view_with_bool(true);
            }
        });
    };
    let render_phase = move || {
        let phase = phase.get();
        mock.with_value(|mock| match phase {
            MockPhase::Intro => view! { <p>{t!("learn-mock-how")}</p> }.into_any(),
            MockPhase::Answering(index) => render_prompt(mock, index, render_countdown(mock, index)),
            MockPhase::Reviewing(index) => render_prompt(mock, index, render_review(mock, index)),
            MockPhase::Summary => {
                view! { <p class="lead">{t!("learn-mock-over")}</p>{render_results(mock)}{render_model_answers(mock)}<NextStepButton/> }.into_any()
            }
        })
    };
    let label = move || match phase.get() {
        MockPhase::Intro => t!("learn-mock-start"),
        MockPhase::Answering(_) => t!("learn-mock-answered"),
        MockPhase::Reviewing(index) if index + 1 == count => t!("learn-mock-finish"),
        MockPhase::Reviewing(_) => t!("learn-mock-next"),
        MockPhase::Summary => t!("learn-mock-restart"),
    };
    let prompt_index = move || match phase.get() {
        MockPhase::Answering(index) | MockPhase::Reviewing(index) => Some(index),
        MockPhase::Intro | MockPhase::Summary => None,
    };
    let advance = move |_| change(MockAttempt::advance);
    let go_back = move |_| change(|attempt, _, _, _| attempt.go_back());
    let restart = move |_| change(|attempt, _, _, _| *attempt = MockAttempt::default());
    let is_first_part = move || prompt_index().is_none_or(|index| index == 0);
    view! {
        <article class="learn-paper mock">
            <p class="crumb"><a href="#/learn/interview">{t!("learn-interview-prep")}</a></p>
            <h1>{title}</h1>
            <p>{about}" "{length}</p>
            <div class="mock-content" tabindex="-1" node_ref=content>{render_phase}</div>
            <p class="go">
                <button class="btn" class:primary=move || phase.get() != MockPhase::Summary data-act="Phase" on:click=advance>{label}</button>
                <button class="btn" data-act="Previous" hidden=is_first_part on:click=go_back>{t!("learn-mock-previous")}</button>
                <button class="btn quiet" data-act="Begin" hidden=move || prompt_index().is_none() on:click=restart>{t!("learn-mock-restart")}</button>
            </p>
        </article>
    }
}

fn render_prompt(mock: &MockInterview, index: usize, body: AnyView) -> AnyView {
    let heading = t!("learn-mock-part-of", number = index + 1, total = mock.prompts.len());
    let text = mock.prompts[index].text.clone();
    view! { <section class="learn-card prompt"><h2>{heading}</h2><p class="question">{text}</p>{body}</section> }
        .into_any()
}

/// Lists all prompts, each of which expands to show its model answer.
fn render_model_answers(mock: &MockInterview) -> AnyView {
    let render_answer = |prompt: &Prompt| {
        let (text, answer) = (prompt.text.clone(), render_paragraphs(&prompt.model_answer));
        view! { <details class="hint-box mock-answer"><summary>{text}</summary><blockquote class="aloud">{answer}</blockquote></details> }
    };
    let answers = mock.prompts.iter().map(render_answer).collect_view();
    view! { <h2>{t!("learn-mock-model-answers")}</h2>{answers} }.into_any()
}

fn render_countdown(mock: &MockInterview, index: usize) -> AnyView {
    let seconds = storage::load().mock_attempt(&mock.id).seconds_left(&mock.prompts[index], storage::now_s());
    view! { <Countdown seconds/><p class="aside-line">{t!("learn-mock-answer-aloud")}</p> }.into_any()
}

fn render_review(mock: &MockInterview, index: usize) -> AnyView {
    let (mock_id, prompt) = (mock.id.clone(), mock.prompts[index].clone());
    let href = format!("#/learn/interview/{}?ask=0", prompt.card_id);
    let link =
        (!prompt.card_id.is_empty()).then(|| view! { <p><a href=href>{t!("learn-mock-related-question")}</a></p> });
    let answer = render_paragraphs(&prompt.model_answer);
    view! {
        <h3>{t!("learn-mock-model-answer")}</h3>
        <blockquote class="aloud">{answer}</blockquote>
        <h3>{t!("learn-mock-key-points")}</h3>
        <RubricChecklist mock_id prompt_index=index points=prompt.rubric/>
        {link}
    }
    .into_any()
}

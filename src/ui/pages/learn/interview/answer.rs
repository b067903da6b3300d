//! The answer to an interview question: its picture, three lines to remember, the spoken answer, and closed extras.

use super::answer_figure::AnswerFigure;
use crate::ui::pages::learn::entry_state;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::trade_offs::TradeOffTable;
use crate::ui::widgets::linked_text::{render_linked, render_paragraphs};
use conclave_learn::interview::InterviewCard;
use conclave_text::t;
use leptos::prelude::*;
use std::collections::BTreeSet;

/// `children` follow the spoken answer.
#[component]
pub fn Answer(card: InterviewCard, player: LessonPlayer, children: Children) -> impl IntoView {
    let extras = render_extras(&card);
    let lines = card.remember.into_iter().map(|line| view! { <li>{line}</li> }).collect_view();
    view! {
        <AnswerFigure walkthrough=card.walkthrough key_step=card.key_step player/>
        <div class="answer-text">
            <section class="answer-takeaway"><h2>{t!("answer-remember")}</h2><ul>{lines}</ul></section>
            <section>
                <h2>{t!("answer-spoken")}</h2>
                <blockquote>{render_paragraphs(&card.model_answer)}</blockquote>
            </section>
            {children()}
            {extras}
        </div>
    }
}

fn render_extras(card: &InterviewCard) -> AnyView {
    let follow_up =
        |(question, answer): &(String, String)| view! { <dt>{question.clone()}</dt><dd>{render_linked(answer)}</dd> };
    let trade_offs = card.has_trade_offs.then(|| {
        view! { <details><summary>{t!("cheat-sheet-table")}</summary><TradeOffTable/></details> }
    });
    let link =
        |id: &str, href: String, label: &'static str| (!id.is_empty()).then(|| view! { <a href=href>{label}</a> });
    view! {
        <div class="answer-extras">
            {trade_offs}
            <details>
                <summary>{t!("learn-follow-ups")}</summary>
                <dl class="qa">{card.follow_ups.iter().map(follow_up).collect_view()}</dl>
            </details>
            <details>
                <summary>{t!("answer-myth-and-tip")}</summary>
                <p>{render_linked(&card.misconception)}</p>
                <p><b>{t!("learn-strong-answer")}</b>{render_linked(&card.strong_answer)}</p>
            </details>
            <details>
                <summary>{t!("learn-sources")}</summary>
                <p>{render_linked(&card.sources)}</p>
                <p class="go">
                    {link(&card.lesson, format!("#/learn/{}/1", card.lesson), t!("learn-related-lesson"))}
                    {link(&card.lab, format!("#/lab/{}", card.lab), t!("incident-compare-recovery"))}
                </p>
            </details>
        </div>
    }
    .into_any()
}

/// The points that an answer should cover, for candidates who have given their own.
#[component]
pub fn Checklist(question: String, points: Vec<String>) -> impl IntoView {
    let checked = entry_state::remembered(format!("checklist {question}"), BTreeSet::<usize>::new);
    let render_point = |(index, point): (usize, &String)| {
        let toggle = move |event| {
            if event_target_checked(&event) {
                checked.write().insert(index);
            } else {
                checked.write().remove(&index);
            }
        };
        let is_checked = move || checked.read().contains(&index);
        view! {
            <li><label class="point">
                <input type="checkbox" prop:checked=is_checked on:change=toggle/><span>{render_linked(point)}</span>
            </label></li>
        }
    };
    let starts_open = !checked.read_untracked().is_empty();
    view! {
        <details class="hint-box" open=starts_open>
            <summary>{t!("answer-checklist")}</summary>
            <ul class="points">{points.iter().enumerate().map(render_point).collect_view()}</ul>
        </details>
    }
}

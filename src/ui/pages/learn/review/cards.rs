//! The three kinds of card in a review.

use crate::ui::pages::learn::content_loader::{fetch, render_loaded, render_not_found};
use crate::ui::pages::learn::double_click::is_second_click;
use crate::ui::pages::learn::interview::answer::{Answer, Checklist};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::practice::PracticeQuiz;
use crate::ui::pages::learn::route::reset_scroll_and_focus;
use crate::ui::pages::learn::stage_pane::InlineStage;
use conclave_learn::design::Design;
use conclave_learn::interview::{InterviewCard, parse_card};
use conclave_learn::practice::{PracticeQuestion, parse_situations, regenerate};
use conclave_learn::review::{DesignPoint, ReviewCard};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::MouseEvent;

/// `seed` selects the run of a practice question.
pub fn render_card(
    card: ReviewCard,
    seed: u64,
    player: LessonPlayer,
    on_rate: Callback<bool>,
    on_next: Callback<()>,
) -> AnyView {
    let on_done = Callback::new(move |is_correct| {
        on_rate.run(is_correct);
        on_next.run(());
    });
    let missing = || render_not_found(t!("learn-no-such-page").into());
    match card {
        ReviewCard::Question(id) => render_loaded(fetch(format!("interview/{id}.json"), parse_card), move |card| {
            view! { <QuestionCard card player on_done/> }.into_any()
        }),
        ReviewCard::Point(point) => {
            let design = fetch(format!("designs/{}.json", point.design_id), Design::parse);
            render_loaded(design, move |design| render_point(design, &point, on_done).unwrap_or_else(missing))
        }
        ReviewCard::Practice(id) => {
            render_loaded(fetch("lessons/practice.json".into(), parse_situations), move |all| {
                let Some(question) = regenerate(&all, &id, seed) else { return missing() };
                view! { <PracticeCard question player on_rate on_next/> }.into_any()
            })
        }
    }
}

#[component]
fn QuestionCard(card: InterviewCard, player: LessonPlayer, on_done: Callback<bool>) -> impl IntoView {
    let is_revealed = RwSignal::new(false);
    let title = card.title.clone();
    let body = move || {
        if !is_revealed.get() {
            return view! { <p>{t!("review-recall-lines")}</p> }.into_any();
        }
        let question = card.title.clone();
        let points = card.points.clone();
        view! { <Answer card=card.clone() player><Checklist question points/></Answer> }.into_any()
    };
    view! {
        <article class="answer-card"><header><h1>{title}</h1></header>{body}</article>
        <RevealAndRate is_revealed on_done/>
    }
}

fn render_point(design: Design, place: &DesignPoint, on_done: Callback<bool>) -> Option<AnyView> {
    let part = design.parts.get(place.part)?;
    let (question, answer) = part.review_cards.get(place.point)?.clone();
    let part_url = design.part_url(place.part);
    let is_revealed = RwSignal::new(false);
    let card = view! {
        <article class="answer-card">
            <header><p>{design.title}</p><h1>{question}</h1></header>
            <p hidden=is_revealed>{t!("learn-think-aloud")}</p>
            <div class="answer-text" hidden=move || !is_revealed.get()>
                <p class="answer-takeaway">{answer}</p>
                <p class="go"><a href=part_url>{t!("review-open-part")}</a></p>
            </div>
        </article>
        <RevealAndRate is_revealed on_done/>
    };
    Some(card.into_any())
}

/// The buttons below a card that learners rate themselves.
#[component]
fn RevealAndRate(is_revealed: RwSignal<bool>, on_done: Callback<bool>) -> impl IntoView {
    let reveal = move |_| {
        is_revealed.set(true);
        reset_scroll_and_focus();
    };
    let rate = move |event: MouseEvent, is_correct| {
        // The ratings take the place of Show answer, so a double click on it would rate the card unread.
        if !is_second_click(&event) {
            on_done.run(is_correct);
        }
    };
    let is_covered = move || !is_revealed.get();
    view! {
        <div class="go review-controls">
            <button class="btn primary" hidden=is_revealed on:click=reveal>{t!("learn-show-answer")}</button>
            <button class="btn" hidden=is_covered on:click=move |event| rate(event, false)>{t!("trainer-rate-missed")}</button>
            <button class="btn" hidden=is_covered on:click=move |event| rate(event, true)>{t!("trainer-rate-correct")}</button>
        </div>
    }
}

#[component]
fn PracticeCard(
    question: PracticeQuestion,
    player: LessonPlayer,
    on_rate: Callback<bool>,
    on_next: Callback<()>,
) -> impl IntoView {
    let label = move || if player.is_revealed() { t!("learn-next") } else { t!("learn-show-answer") };
    let advance = move |event| {
        if is_second_click(&event) {
            return;
        }
        if player.is_revealed() { on_next.run(()) } else { player.reveal_answer() }
    };
    view! {
        <article class="answer-card">
            <header><h1>{t!("review-predict")}</h1></header>
            <figure class="answer-figure"><InlineStage player/></figure>
            <div><PracticeQuiz question player on_answer=on_rate/></div>
        </article>
        <div class="go review-controls" hidden=move || player.answer().is_none()>
            <button class="btn primary" on:click=advance>{label}</button>
        </div>
    }
}

//! Goes through the cards of a review, and then sums it up.

use super::cards::render_card;
use super::notice::ReviewNotice;
use crate::ui::browser::timers::now_s;
use crate::ui::pages::learn::entry_state;
use crate::ui::pages::learn::lesson::free_play;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::practice::seed_from_clock;
use crate::ui::pages::learn::route::reset_scroll_and_focus;
use crate::ui::pages::learn::tab_title::update_tab_title;
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::review::{Review, ReviewCard};
use conclave_text::t;
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

/// One pass through the cards. They are fixed at the start, because each rating changes what is due.
#[derive(Serialize, Deserialize)]
struct Pass {
    card_keys: Vec<String>,
    position: usize,
    ratings: Vec<bool>,
    /// Selects the runs of the practice questions.
    seed: u64,
}

impl Pass {
    fn start() -> Pass {
        let cards = Review::next(&storage::load(), now_s()).map(|review| review.cards).unwrap_or_default();
        let card_keys = cards.iter().map(ReviewCard::key).collect();
        Pass { card_keys, position: 0, ratings: Vec::new(), seed: seed_from_clock() }
    }

    fn card(&self) -> Option<ReviewCard> {
        ReviewCard::from_key(self.card_keys.get(self.position)?)
    }
}

#[component]
pub fn ReviewPage(player: LessonPlayer) -> impl IntoView {
    let pass = entry_state::remembered("review".into(), Pass::start);
    let current = Memo::new(move |_| pass.read().card());
    Effect::new(move |_| {
        current.track();
        update_tab_title();
    });
    let move_on = move |change: fn(&mut Pass)| {
        player.session().pause();
        player.reset();
        // The next card may ask about the same run.
        free_play::forget();
        pass.update(change);
        reset_scroll_and_focus();
    };
    let on_next = Callback::new(move |()| move_on(|pass| pass.position += 1));
    let on_restart = Callback::new(move |()| move_on(|pass| *pass = Pass::start()));
    let render = move |card: Option<ReviewCard>| {
        let Some(card) = card else {
            let ratings = pass.read_untracked().ratings.clone();
            return view! { <Summary ratings on_restart/> }.into_any();
        };
        let key = card.key();
        let on_rate = Callback::new(move |is_correct| {
            storage::update(|progress, now| progress.record_review(&key, is_correct, now));
            pass.write().ratings.push(is_correct);
        });
        let seed = pass.read_untracked().seed;
        render_card(card, seed, player, on_rate, on_next)
    };
    let position_text =
        move || t!("review-position", number = pass.read().position + 1, total = pass.read().card_keys.len());
    view! {
        <Show when=move || current.read().is_some()>
            <div class="learn-bar">
                <a class="plan-position" href="#/learn/trainer"><b>{t!("review-title")}</b><span aria-live="polite">{position_text}</span></a>
                <button class="btn quiet" on:click=move |_| on_next.run(())>{t!("learn-skip")}</button>
            </div>
        </Show>
        <For each=move || [current.get()] key=Clone::clone children=render/>
    }
}

#[component]
fn Summary(ratings: Vec<bool>, on_restart: Callback<()>) -> impl IntoView {
    let correct = ratings.iter().filter(|&&is_correct| is_correct).count();
    let (title, text) = if ratings.is_empty() {
        (t!("review-title"), t!("trainer-intro").to_owned())
    } else {
        (t!("review-finished"), t!("review-result", correct, total = ratings.len()))
    };
    view! {
        <article class="answer-card">
            <h1>{title}</h1>
            <p class="question">{text}</p>
            <ReviewNotice on_start=on_restart/>
            <p class="go">
                <a class="btn primary" href="#/learn/interview">{t!("learn-interview-prep")}</a>
                <a class="btn" href="#/learn/practice">{t!("learn-practice")}</a>
            </p>
        </article>
    }
}

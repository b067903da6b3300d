//! Announces the next review.

use crate::ui::browser::timers::{now_s, on_interval};
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::review::Review;
use conclave_text::messages::trainer::next_review;
use conclave_text::t;
use leptos::prelude::*;

const REFRESH_INTERVAL_MS: u32 = 20_000;

/// Says how many cards are due and when, with a link that starts the review. Empty if no card is scheduled.
#[component]
pub fn ReviewNotice(
    /// Restarts the review page, which the link can't do from that page itself.
    #[prop(optional)]
    on_start: Option<Callback<()>>,
) -> impl IntoView {
    let clock = Trigger::new();
    on_interval(REFRESH_INTERVAL_MS, move || clock.notify());
    let review = Memo::new(move |_| {
        clock.track();
        Review::next(&storage::watch(), now_s())
    });
    let is_due = move || review.get().is_some_and(|review| review.wait_s == 0);
    let text = move || review.get().map(|review| next_review(review.cards.len(), review.wait_s));
    let start = move |_| {
        if let Some(on_start) = on_start {
            on_start.run(());
        }
    };
    view! {
        <Show when=move || review.read().is_some()>
            <p class="go review-notice" class:due=is_due>
                <b>{text}</b>
                <a class="btn" class:primary=is_due href="#/learn/review" on:click=start>{t!("review-start")}</a>
            </p>
        </Show>
    }
}

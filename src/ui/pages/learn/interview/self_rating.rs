//! Lets candidates rate themselves after they have read the model answer to an interview question.

use crate::ui::pages::learn::entry_state;
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::ItemProgress;
use conclave_learn::study_plan::{card_key, finish_card};
use conclave_text::t;
use leptos::prelude::*;
use serde::{Deserialize, Serialize};

/// A rating and its effect on the question's progress, which a second rating replaces.
#[derive(Clone, Serialize, Deserialize)]
struct Rating {
    is_correct: bool,
    before: ItemProgress,
    after: ItemProgress,
}

#[component]
pub fn SelfRating(
    card_id: String,
    /// Whether the candidate was asked to answer before seeing the model answer.
    has_answered: bool,
) -> impl IntoView {
    let latest = entry_state::remembered("rating".into(), || None::<Rating>);
    let rating = Memo::new(move |_| latest.read().as_ref().map(|rating| rating.is_correct));
    let card_id = StoredValue::new(card_id);
    let rate = move |is_correct: bool| {
        let card_id = card_id.get_value();
        let key = card_key(&card_id);
        storage::update(|progress, now| {
            if let Some(Rating { before, after, .. }) = latest.get_untracked() {
                progress.revert(&key, before, &after);
            }
            let before = progress.get(&key).cloned().unwrap_or_default();
            progress.record_answer(&key, is_correct, now);
            finish_card(progress, &card_id, has_answered, now);
            latest.set(Some(Rating { is_correct, before, after: progress.get(&key).cloned().unwrap_or_default() }));
        });
    };
    let is_pressed = move |value: bool| move || (rating.get() == Some(value)).to_string();
    let status = move || {
        // The page shows a warning if the rating wasn't saved.
        let saved_rating = rating.get().filter(|_| !storage::has_unsaved());
        saved_rating.map(|is_correct| if is_correct { t!("trainer-saved-correct") } else { t!("trainer-saved-missed") })
    };
    let (prompt, correct, missed) = if has_answered {
        (t!("trainer-rate"), t!("trainer-rate-correct"), t!("trainer-rate-missed"))
    } else {
        (t!("trainer-rate-reading"), t!("trainer-rate-reading-correct"), t!("trainer-rate-reading-missed"))
    };
    view! {
        <div class="self-rating no-print" role="group" aria-label=prompt>
            <b>{prompt}</b>
            <button class="btn" data-act="Missed" aria-pressed=is_pressed(false) on:click=move |_| rate(false)>{missed}</button>
            <button class="btn" data-act="Had" aria-pressed=is_pressed(true) on:click=move |_| rate(true)>{correct}</button>
            <p role="status">{status}</p>
        </div>
    }
}

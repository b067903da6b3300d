//! Lets candidates rate themselves after they have read the model answer to an interview question.

use crate::ui::pages::learn::trainer::storage;
use conclave_learn::study_plan::{card_key, finish_card};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SelfRating(
    card_id: String,
    /// Whether the candidate was asked to answer before seeing the model answer.
    has_answered: bool,
) -> impl IntoView {
    let rating = RwSignal::new(None::<bool>);
    let card_id = StoredValue::new(card_id);
    let rate = move |is_correct: bool| {
        rating.set(Some(is_correct));
        let card_id = card_id.get_value();
        storage::update(|progress, now| {
            progress.record_answer(&card_key(&card_id), is_correct, now);
            finish_card(progress, &card_id, has_answered, now);
        });
    };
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
        <div class="verdict" role="group" aria-label=prompt>
            <div class="go" class:away=move || rating.get().is_some()>
                <b>{prompt}</b>
                <button class="btn" data-act="Had" on:click=move |_| rate(true)>{correct}</button>
                <button class="btn" data-act="Missed" on:click=move |_| rate(false)>{missed}</button>
            </div>
            <p role="status">{status}</p>
        </div>
    }
}

//! Lets users rate their own spoken answer to an interview question.

use super::storage;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SelfRating(
    /// The key under which the interview trainer saves whether the user rated their answer as correct.
    id: String,
) -> impl IntoView {
    let rating = RwSignal::new(None::<bool>);
    let id = StoredValue::new(id);
    let rate = move |is_correct: bool| {
        rating.set(Some(is_correct));
        id.with_value(|id| storage::record_answer(id, is_correct));
    };
    let status = move || {
        rating.get().map(|is_correct| if is_correct { t!("trainer-saved-correct") } else { t!("trainer-saved-missed") })
    };
    view! {
        <div class="verdict" role="group" aria-label=t!("trainer-rate")>
            <div class="go" class:away=move || rating.get().is_some()>
                <b>{t!("trainer-rate")}</b>
                <button class="btn" data-act="Had" on:click=move |_| rate(true)>{t!("trainer-rate-correct")}</button>
                <button class="btn" data-act="Missed" on:click=move |_| rate(false)>{t!("trainer-rate-missed")}</button>
            </div>
            <p role="status">{status}</p>
        </div>
    }
}

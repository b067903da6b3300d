//! The links between the two views of Practice: the questions, and the review list with the learner's progress.

use super::storage;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn PracticeTabs(
    /// Whether the review list is open rather than the questions.
    is_review: bool,
) -> impl IntoView {
    let review_label = || match storage::due_count(&storage::watch()) {
        0 => t!("trainer-title").to_owned(),
        count => t!("trainer-title-with-due", count),
    };
    view! {
        <nav class="practice-tabs" aria-label=t!("trainer-tabs")>
            <a href="#/learn/practice" aria-current=(!is_review).then_some("page")>{t!("learn-questions")}</a>
            <a href="#/learn/trainer" aria-current=is_review.then_some("page")>{review_label}</a>
        </nav>
    }
}

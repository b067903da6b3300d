//! Keeps the keyboard focus in the hint from one step of the tour to the next.

use crate::ui::browser::dom::{focus, query};
use crate::ui::browser::timers::on_next_frame;
use leptos::prelude::*;

const HINT: &str = ".hint-card";
const NEXT_STEP: &str = ".next-step .primary:not([hidden], [hidden] *)";

/// Whether the focus is on a step's button, or on the hint itself, where it waits between steps.
pub(super) fn is_following_tour() -> bool {
    document().active_element().is_some_and(|element| element.matches(".hint-card, .next-step *").unwrap_or(false))
}

/// Focuses the next step's button once it has been rendered. If there is none, the focus waits on the hint.
pub(super) fn focus_next_step() {
    focus(query(HINT));
    on_next_frame(|| focus(query(NEXT_STEP).filter(|_| is_following_tour())));
}

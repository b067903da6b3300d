//! Progress indicators that the course and the study plans share.

use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_text::t;
use leptos::prelude::*;

/// A progress bar with `label` next to it. The label must state the numbers, because screen readers skip the bar.
#[component]
pub fn ProgressMeter(finished: usize, total: usize, label: String) -> impl IntoView {
    let width = format!("width:{}%", finished * 100 / total.max(1));
    view! { <p class="study-meter"><span class="study-bar" aria-hidden="true"><i style=width></i></span>{label}</p> }
}

/// The number of a lesson or step, which turns into a check mark once it is finished.
#[component]
pub fn StepMark(number: usize, is_finished: bool) -> impl IntoView {
    let content = if is_finished {
        view! { <Icon glyph=Glyph::Check/><span class="sr">{t!("course-finished")}</span> }.into_any()
    } else {
        number.into_any()
    };
    view! { <span class="study-mark" class:finished=is_finished>{content}</span> }
}

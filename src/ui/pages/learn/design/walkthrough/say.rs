//! The last screen of a part: the short answer and the checklist, or the clock while the user answers aloud.

use super::checklist::Checklist;
use super::walk::Walk;
use crate::ui::browser::timers::now_s;
use crate::ui::pages::learn::interview::countdown::Countdown;
use crate::ui::widgets::linked_text::{render_linked, render_paragraphs};
use conclave_learn::design::Part;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SayIt(walk: Walk, index: usize) -> impl IntoView {
    let design = walk.open.design;
    let attempt = untrack(|| walk.open.attempt());
    walk.countdown.set(attempt.seconds_left(&design.read_value(), index, now_s()));
    let body = move || {
        let part = &design.read_value().parts[index];
        let Some(seconds) = walk.countdown.get() else {
            let answer = view! { <blockquote class="design-answer">{part.short_answer.clone()}</blockquote> };
            return view! { {answer}<Checklist open=walk.open part=index/>{render_details(part)} }.into_any();
        };
        view! { <Countdown seconds/><p>{t!("design-answer-aloud")}</p> }.into_any()
    };
    view! { <h2 class="design-question">{design.read_value().parts[index].question.clone()}</h2>{body} }
}

/// The full answer and the follow-up questions, each one click away.
pub fn render_details(part: &Part) -> AnyView {
    let follow_up = |(question, answer): &(String, String)| {
        view! { <details><summary>{question.clone()}</summary><p>{render_linked(answer)}</p></details> }
    };
    view! {
        <div class="design-more">
            <details>
                <summary>{t!("design-full-answer")}</summary>
                {render_paragraphs(&part.model_answer)}
                <p><b>{t!("design-draw")}</b>" "{part.draw.clone()}</p>
            </details>
            <details>
                <summary>{t!("design-follow-ups")}</summary>
                {part.follow_ups.iter().map(follow_up).collect_view()}
            </details>
        </div>
    }
    .into_any()
}

//! The text below a question's runs: what to watch for, and then the verdict and the next step.

use super::session_pair::SessionPair;
use crate::ui::features::header::menus::TRADE_OFFS_URL;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use conclave_engine::scenarios::Question;
use conclave_text::comparison::{Answer, answer, conclusion};
use conclave_text::messages::compare_page::{next_label, question_text};
use conclave_text::{format_duration, t};
use leptos::prelude::*;

#[derive(Clone, Copy, PartialEq)]
enum Step {
    Seek(Question),
    Ask(Question),
    TradeOffs,
}

#[derive(Clone, PartialEq)]
struct Content {
    text: String,
    note: String,
    is_verdict: bool,
    step: Step,
    step_label: &'static str,
}

impl Content {
    fn new(pair: SessionPair, question: Question) -> Content {
        let sides = pair.results();
        if pair.unchanged_question().is_none() {
            let (text, step_label) = (t!("compare-changed").into(), t!("compare-start-over"));
            return Content {
                text,
                note: conclusion(&sides),
                is_verdict: false,
                step: Step::Ask(question),
                step_label,
            };
        }
        if sides.iter().any(|side| side.stats.now < question.end()) {
            let note = t!("compare-setup", timeout = format_duration(Question::TIMEOUT));
            let (text, step_label) = (question_text(question).prompt.into(), t!("compare-skip"));
            return Content { text, note, is_verdict: false, step: Step::Seek(question), step_label };
        }
        let Answer { verdict, notes, next } = answer(question, &sides);
        let (step, step_label) = match next {
            Some(next) => (Step::Ask(next), next_label(question, next)),
            None => (Step::TradeOffs, t!("compare-more-table")),
        };
        Content { text: verdict, note: notes.join(" "), is_verdict: true, step, step_label }
    }
}

#[component]
pub fn QuestionAnswer(pair: SessionPair) -> impl IntoView {
    let overlays = Overlays::from_context();
    let content = Memo::new(move |_| Content::new(pair, pair.question().unwrap_or(Question::MAIN[0])));
    let is_verdict = move || content.read().is_verdict;
    let shows_numbers = move || overlays.panels.tab.get() == Some(Tab::Result);
    // One button serves every step, so that it keeps the keyboard focus.
    let take_step = move |_| match content.get_untracked().step {
        Step::Seek(question) => pair.sides()[0].seek(question.end()),
        Step::Ask(question) => pair.ask(question),
        Step::TradeOffs => drop(window().location().set_href(TRADE_OFFS_URL)),
    };
    view! {
        <div class="question-answer" class:settled=is_verdict>
            <p class="question-verdict" role="status">{move || content.get().text}</p>
            <p class="question-note">
                <span>{move || content.get().note}</span>
                " "
                <button class="linkish" aria-controls="side-panel" on:click=move |_| overlays.toggle_tab(Tab::Result)>
                    {move || if shows_numbers() { t!("compare-hide-numbers") } else { t!("compare-numbers") }}
                </button>
            </p>
        </div>
        <button class="btn question-next" class:primary=is_verdict on:click=take_step>
            {move || content.read().step_label}
        </button>
    }
}

//! Walkthrough components: step dots, caption, question, and the Back and Next buttons.

use super::lesson_player::{Guide, GuideMode};
use super::prediction::Prediction;
use super::stage_toggle::ShowStageButton;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_text::t;
use leptos::prelude::*;

/// A dot for each walkthrough step, then the current step's text. For pages with a text column.
#[component]
pub fn StepPanel(guide: Guide) -> impl IntoView {
    view! {
        <ShowStageButton/>
        <StepDots guide/>
        <StepText guide/>
    }
}

#[component]
pub fn StepDots(guide: Guide) -> impl IntoView {
    let render_dot = move |(index, stop): (usize, Stop)| {
        let class = move || match index.cmp(&guide.step.get()) {
            std::cmp::Ordering::Less => "dot done",
            std::cmp::Ordering::Equal => "dot cur",
            std::cmp::Ordering::Greater => "dot",
        };
        let current = move || (guide.step.get() == index).then_some("step");
        let label = match guide.has_scenes() {
            true => t!("lecture-scene", number = index + 1, title = stop.title),
            false => t!("learn-step-name", number = index + 1, title = stop.title),
        };
        view! {
            <li><button class=class aria-label=label aria-current=current title=stop.title.clone() on:click=move |_| guide.jump(index)>{index + 1}</button></li>
        }
    };
    let dots = move || guide.stops.get().into_iter().enumerate().map(render_dot).collect_view();
    view! { <ol class="dots" aria-label=t!("learn-steps")>{dots}</ol> }
}

/// The current step's title and caption, and the playback status.
#[component]
pub fn StepText(guide: Guide) -> impl IntoView {
    let stop = Memo::new(move |_| {
        let step = guide.step.get();
        guide.stops.with(|stops| stops.get(step).cloned())
    });
    let title = move || stop.get().map(|stop| stop.title).unwrap_or_default();
    let caption = move || stop.get().map(|stop| stop.caption).unwrap_or_default();
    let status = move || match guide.mode.get() {
        GuideMode::Running => t!("learn-running"),
        GuideMode::Free => t!("learn-free-play"),
        _ => "",
    };
    view! {
        <div class="step" data-mode=move || format!("{:?}", guide.mode.get())>
            <h2 class="step-title">{title}</h2>
            <p class="caption">{caption}</p>
            <p class="aside-line" role="status">{status}</p>
        </div>
    }
}

/// Shows the current lesson step's question, if any, which asks the user to predict what happens next.
#[component]
pub fn StepQuestion(guide: Guide) -> impl IntoView {
    let question = Memo::new(move |_| {
        guide.stops.track();
        guide.question(guide.step.get())
    });
    move || question.get().map(|question| view! { <Prediction guide question on_answer=None/> })
}

/// The walkthrough's Back and Next buttons, around `children`. With `show_questions`, Next becomes Skip while the
/// step's question is unanswered, and Show answer while the run plays toward the result.
#[component]
pub fn Pager(guide: Guide, #[prop(default = false)] show_questions: bool, children: Children) -> impl IntoView {
    let at_start = move || guide.step.get() == 0 && guide.mode.get() == GuideMode::Held && !guide.revealed.get();
    let at_end = move || guide.step.get() >= guide.last_step() && !guide.is_answer_pending();
    let is_question_open = move || {
        guide.stops.track();
        show_questions
            && !guide.revealed.get()
            && !guide.is_answer_pending()
            && guide.step_definition(guide.step.get()).is_some_and(|step| step.has_question())
    };
    let next_label = move || match guide.mode.get() {
        _ if guide.is_answer_pending() => t!("learn-show-answer"),
        GuideMode::Running => t!("learn-skip-ahead"),
        _ if is_question_open() => t!("learn-skip"),
        _ => t!("learn-next"),
    };
    view! {
        <nav class="pager" aria-label=t!("learn-lesson-steps")>
            <button class="btn" data-act="Back" aria-disabled=move || at_start().to_string() aria-keyshortcuts="PageUp" on:click=move |_| guide.previous()>
                {t!("learn-back")} <kbd aria-hidden="true" data-key="PgUp"></kbd>
            </button>
            {children()}
            <button class="btn" class:primary=move || !is_question_open() data-act="Next" aria-disabled=move || at_end().to_string() aria-keyshortcuts="PageDown" on:click=move |_| guide.next()>
                {next_label} <kbd aria-hidden="true" data-key="PgDn"></kbd>
            </button>
        </nav>
    }
}

/// A step counter, such as "Step 3 of 7".
#[component]
pub fn StepCount(guide: Guide) -> impl IntoView {
    let count = move || t!("learn-step-of", number = guide.step.get() + 1, total = guide.last_step() + 1);
    view! { <span class="pager-count">{count}</span><span class="grow"></span> }
}

//! Walkthrough components: step dots, caption, question, and the Back and Next buttons.

use super::player::{LessonMode, LessonPlayer};
use super::prediction::Prediction;
use crate::ui::pages::learn::stage_toggle::ShowStageButton;
use crate::ui::widgets::key_cap::KeyCap;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_text::t;
use leptos::prelude::*;

/// A dot for each walkthrough step, then the current step's text. For pages with a text column.
#[component]
pub fn StepPanel(player: LessonPlayer) -> impl IntoView {
    view! {
        <ShowStageButton/>
        <StepDots player/>
        <StepText player/>
    }
}

#[component]
pub fn StepDots(player: LessonPlayer) -> impl IntoView {
    let render_dot = move |(index, stop): (usize, Stop)| {
        let class = move || match index.cmp(&player.step()) {
            std::cmp::Ordering::Less => "dot done",
            std::cmp::Ordering::Equal => "dot cur",
            std::cmp::Ordering::Greater => "dot",
        };
        let current = move || (player.step() == index).then_some("step");
        let label = match player.has_scenes() {
            true => t!("lecture-scene", number = index + 1, title = stop.title),
            false => t!("learn-step-name", number = index + 1, title = stop.title),
        };
        view! {
            <li>
                <button
                    class=class
                    aria-label=label
                    aria-current=current
                    title=stop.title.clone()
                    on:click=move |_| player.jump(index)
                >
                    {index + 1}
                </button>
            </li>
        }
    };
    let dots = move || player.with_stops(<[Stop]>::to_vec).into_iter().enumerate().map(render_dot).collect_view();
    view! { <ol class="dots" aria-label=t!("learn-steps")>{dots}</ol> }
}

/// The current step's title and caption, and the playback status.
#[component]
pub fn StepText(player: LessonPlayer) -> impl IntoView {
    let stop = Memo::new(move |_| {
        let step = player.step();
        player.with_stops(|stops| stops.get(step).cloned())
    });
    let title = move || stop.get().map(|stop| stop.title).unwrap_or_default();
    let caption = move || stop.get().map(|stop| stop.caption).unwrap_or_default();
    let status = move || match player.mode() {
        LessonMode::Running => t!("learn-running"),
        LessonMode::Free => t!("learn-free-play"),
        _ => "",
    };
    view! {
        <div class="step" data-mode=move || format!("{:?}", player.mode())>
            <h2 class="step-title">{title}</h2>
            <p class="caption">{caption}</p>
            <p class="aside-line" role="status">{status}</p>
        </div>
    }
}

/// Shows the current lesson step's question, if any, which asks the user to predict what happens next.
#[component]
pub fn StepQuestion(player: LessonPlayer) -> impl IntoView {
    let question = Memo::new(move |_| {
        player.track_steps();
        player.question(player.step())
    });
    move || question.get().map(|question| view! { <Prediction player question on_answer=None/> })
}

/// The walkthrough's Back and Next buttons, around `children`. With `show_questions`, Next becomes Skip while the
/// step's question is unanswered, and Show answer while the run plays toward the result.
#[component]
pub fn Pager(player: LessonPlayer, #[prop(default = false)] show_questions: bool, children: Children) -> impl IntoView {
    let at_start = move || player.step() == 0 && player.mode() == LessonMode::Held && !player.is_revealed();
    let at_end = move || player.step() >= player.last_step() && !player.is_answer_pending();
    let is_question_open = move || {
        player.track_steps();
        show_questions
            && !player.is_revealed()
            && !player.is_answer_pending()
            && player.step_definition(player.step()).is_some_and(|step| step.has_question())
    };
    let next_label = move || match player.mode() {
        _ if player.is_answer_pending() => t!("learn-show-answer"),
        LessonMode::Running => t!("learn-skip-ahead"),
        _ if is_question_open() => t!("learn-skip"),
        _ => t!("learn-next"),
    };
    view! {
        <nav class="pager" aria-label=t!("learn-lesson-steps")>
            <button
                class="btn"
                data-act="Back"
                aria-disabled=move || at_start().to_string()
                aria-keyshortcuts="PageUp"
                on:click=move |_| player.previous()
            >
                {t!("learn-back")} <kbd aria-hidden="true" data-key="PgUp"></kbd>
            </button>
            {children()}
            <button
                class="btn"
                class:primary=move || !is_question_open()
                data-act="Next"
                aria-disabled=move || at_end().to_string()
                aria-keyshortcuts="PageDown"
                on:click=move |_| player.next()
            >
                {next_label} <kbd aria-hidden="true" data-key="PgDn"></kbd>
            </button>
        </nav>
    }
}

/// A step counter, such as "Step 3 of 7".
#[component]
pub fn StepCount(player: LessonPlayer) -> impl IntoView {
    let count = move || t!("learn-step-of", number = player.step() + 1, total = player.last_step() + 1);
    view! { <span class="pager-count">{count}</span><span class="grow"></span> }
}

/// A button that switches between the guided walkthrough and free play, where the user controls the run. Hidden if
/// `locked`.
#[component]
pub fn FreePlayButton(player: LessonPlayer, locked: bool) -> impl IntoView {
    let is_guided = move || player.has_steps();
    let label = move || {
        player.track_steps();
        match player.mode() {
            LessonMode::Free if player.has_scenes() => t!("scenes-back-to-scene"),
            LessonMode::Free => t!("learn-back-to-lesson"),
            _ => t!("learn-try-it-yourself"),
        }
    };
    view! {
        <button
            class="btn"
            data-act="Take"
            class:away=move || !is_guided() || locked
            aria-keyshortcuts="Escape"
            on:click=move |_| player.toggle_free_play()
        >
            {label} <KeyCap key="Esc"/>
        </button>
    }
}

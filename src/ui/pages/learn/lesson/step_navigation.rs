//! Walkthrough components: step dots, the question, and the Back and Next buttons.

use super::player::LessonPlayer;
use super::prediction::Prediction;
use super::step_text::StepText;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::pages::learn::stage_toggle::ShowStageButton;
use conclave_learn::lesson::walkthrough::Stop;
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

/// A dot for each walkthrough step, then the current step's text. For pages with a text column.
#[component]
pub fn StepPanel(player: LessonPlayer) -> impl IntoView {
    let step = Memo::new(move |_| player.step());
    // The steps are below other text, so scroll to the caption when the reader moves through them.
    Effect::new(move |previous: Option<usize>| {
        let step = step.get();
        if previous.is_some_and(|previous| previous != step) {
            on_next_frame(|| {
                if let Ok(Some(caption)) = document().query_selector(".learn-text .step") {
                    caption.scroll_into_view_with_bool(false);
                }
            });
        }
        step
    });
    view! {
        <ShowStageButton/>
        <StepDots player/>
        <StepText player/>
    }
}

#[component]
pub fn StepDots(player: LessonPlayer) -> impl IntoView {
    let render_dot = move |(index, stop): (usize, Stop)| {
        let is_done = move || index < player.step();
        let current = move || (player.step() == index).then_some("step");
        let label = Memo::new(move |_| match player.has_scenes() {
            true => t!("lecture-scene", number = index + 1, title = stop.title),
            // A later title could answer a question.
            false if index > player.step() => {
                t!("learn-step-of", number = index + 1, total = player.step_count())
            }
            false => t!("learn-step-name", number = index + 1, title = stop.title),
        });
        view! {
            <li>
                <button
                    class:done=is_done
                    aria-label=move || label.get()
                    aria-current=current
                    title=move || label.get()
                    on:click=move |_| player.jump(index)
                >
                    {index + 1}
                </button>
            </li>
        }
    };
    let dots = move || player.with_stops(<[Stop]>::to_vec).into_iter().enumerate().map(render_dot).collect_view();
    view! { <ol class="step-dots" aria-label=t!("learn-steps")>{dots}</ol> }
}

/// Shows the current lesson step's question, if any, which asks the user to predict what happens next.
#[component]
pub fn StepQuestion(player: LessonPlayer, on_answer: Callback<bool>) -> impl IntoView {
    let question = Memo::new(move |_| {
        player.track_steps();
        player.question(player.step())
    });
    let is_due = Memo::new(move |_| player.mode() != LessonMode::Free && !player.is_approaching());
    move || {
        let question = question.get().filter(|_| is_due.get())?;
        let id = untrack(|| player.step()).to_string();
        Some(view! { <Prediction player id question on_answer/> })
    }
}

/// The walkthrough's Back and Next buttons, around `children`. With `show_questions`, Next becomes Skip while the
/// step's question is unanswered, and Show answer while the run plays toward the result.
#[component]
pub fn Pager(
    player: LessonPlayer,
    #[prop(default = false)] show_questions: bool,
    /// The label and the URL that Next has at the last step.
    #[prop(optional, into)]
    exit: MaybeProp<(&'static str, String)>,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let at_start = move || player.step() == 0 && player.mode() == LessonMode::Held && !player.is_revealed();
    let can_skip_ahead = move || player.is_approaching() || player.is_answer_pending();
    let at_end = move || player.step() >= player.last_step() && !can_skip_ahead();
    let exit = move || exit.get().filter(|_| at_end());
    let on_next = move |_| match untrack(exit) {
        Some((_, url)) => drop(window().location().set_hash(&url)),
        None => player.next(),
    };
    let is_question_open = move || show_questions && player.is_question_open();
    let next_label = move || match () {
        () if player.is_answer_pending() => t!("learn-show-answer"),
        () if player.is_approaching() => t!("learn-skip-ahead"),
        () if is_question_open() => t!("learn-skip"),
        () => exit().map_or(t!("learn-next"), |(label, _)| label),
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
                {t!("learn-back")}
            </button>
            {children.map(|children| children())}
            <button
                class="btn"
                class:primary=move || !is_question_open() && !can_skip_ahead()
                data-act="Next"
                aria-disabled=move || (at_end() && exit().is_none()).to_string()
                aria-keyshortcuts="PageDown"
                on:click=on_next
            >
                {next_label}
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
            {label}
        </button>
    }
}

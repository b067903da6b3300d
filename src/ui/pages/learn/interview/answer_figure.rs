//! The picture of an answer. It opens on the key moment of a run, which readers can then watch from the start.

use crate::ui::browser::history;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::pages::learn::lesson::free_play;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::lesson::step_text::StepText;
use crate::ui::pages::learn::stage_pane::InlineStage;
use conclave_learn::lesson::walkthrough::Walkthrough;
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

/// `key_step` is counted from 1.
#[component]
pub fn AnswerFigure(walkthrough: Walkthrough, key_step: usize, player: LessonPlayer) -> impl IntoView {
    let opening_step = key_step.saturating_sub(1);
    if let Err(error) = player.start(walkthrough, opening_step) {
        return view! { <p role="alert">{t!("learn-question-run-failed")}{error.to_string()}"."</p> }.into_any();
    }
    untrack(|| free_play::restore(player));
    free_play::keep(player);
    let has_started = Memo::new(move |had_started| had_started == Some(&true) || player.step() != opening_step);
    let is_free = move || player.mode() == LessonMode::Free;
    let must_rewind = move || {
        let is_at_end = player.step() == player.last_step() && !player.is_approaching();
        is_at_end || (!has_started.get() && opening_step > 0)
    };
    let label = move || {
        if !has_started.get() {
            t!("answer-watch")
        } else if player.is_approaching() {
            t!("learn-skip")
        } else if must_rewind() {
            t!("learn-replay")
        } else {
            t!("learn-next")
        }
    };
    let advance = move |_| if must_rewind() { player.jump(0) } else { player.next() };
    let hides_position = move || !has_started.get() || is_free();
    let position = move || format!("{}/{}", player.step() + 1, player.step_count());
    let is_at_start = move || (player.step() == 0).to_string();
    let free_play_label = move || if is_free() { t!("answer-end-free-play") } else { t!("learn-try-it-yourself") };
    let toggle_free_play = move |_| {
        player.toggle_free_play();
        player.session().set_playing(is_free() && !prefers_reduced_motion());
    };
    let is_locked = history::current_route().view.locked;
    view! {
        <figure class="answer-figure" class:started=has_started>
            <InlineStage player/>
            <figcaption>
                <StepText player/>
                <nav class="no-print" aria-label=t!("learn-steps")>
                    <button class="btn" hidden=hides_position aria-disabled=is_at_start on:click=move |_| player.previous()>{t!("learn-back")}</button>
                    <button class="btn" data-act="Next" hidden=is_free on:click=advance>{label}</button>
                    <span hidden=hides_position>{position}</span>
                    <button class="btn" data-act="Take" hidden=is_locked on:click=toggle_free_play>{free_play_label}</button>
                </nav>
            </figcaption>
        </figure>
    }
    .into_any()
}

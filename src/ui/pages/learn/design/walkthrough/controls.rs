//! The bar below a walkthrough's text.

use super::walk::Walk;
use crate::ui::pages::learn::design::playback::PlaybackButton;
use crate::ui::pages::learn::double_click::is_second_click;
use conclave_learn::design::DesignView;
use conclave_learn::mock_attempt::{MockPhase, Screen};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::MouseEvent;

#[component]
pub fn Controls(walk: Walk) -> impl IntoView {
    let open = walk.open;
    let scorecard = move |class, label: &'static str| {
        view! { <a class=class href=open.url(DesignView::Scorecard, Vec::new()) on:click=ignore_second_click>{label}</a> }
    };
    let next = move |label: &'static str| {
        let advance = move |event| {
            if !is_second_click(&event) {
                walk.advance();
            }
        };
        view! { <button class="btn primary" data-act="Phase" on:click=advance>{label}</button> }
    };
    let actions = move |phase| {
        match phase {
        MockPhase::Intro => (scorecard("design-skip", t!("design-to-scorecard")), next(t!("design-start"))).into_any(),
        MockPhase::Part(_, Screen::Choose) => scorecard("design-skip", t!("design-to-scorecard")).into_any(),
        MockPhase::Part(_, Screen::Watch) => view! {
            <PlaybackButton playback=walk.playback/>
            <a class="btn" data-act="Take" hidden=open.is_locked() href=move || walk.free_play_url() on:click=ignore_second_click>{t!("design-break")}</a>
            {next(t!("design-next"))}
        }
        .into_any(),
        MockPhase::Part(index, Screen::Say) => view! { <SayControls walk index/> }.into_any(),
        MockPhase::Summary => scorecard("btn primary", t!("design-test-yours")).into_any(),
    }
    };
    view! {
        <nav class="pager design-controls" aria-label=t!("design-controls")>
            <button class="btn" data-act="Previous" hidden=move || walk.phase.get() == MockPhase::Intro on:click=move |_| walk.go_back()>
                {t!("design-back")}
            </button>
            <For each=move || [walk.phase.get()] key=|&phase| phase children=actions/>
        </nav>
    }
}

#[component]
fn SayControls(walk: Walk, index: usize) -> impl IntoView {
    let seconds = walk.open.design.read_value().parts[index].seconds;
    let is_practicing = move || walk.countdown.get().is_some();
    let label = move || if is_practicing() { t!("design-show-answer") } else { t!("design-next") };
    let go_on = move |event| {
        if is_second_click(&event) {
            return;
        }
        if is_practicing() {
            walk.countdown.set(None);
            walk.open.save(&|attempt, _, _, _| attempt.stop_clock(index));
        } else {
            walk.advance();
        }
    };
    view! {
        <button class="btn" hidden=is_practicing on:click=move |_| walk.countdown.set(Some(seconds))>{t!("design-practice")}</button>
        <button class="btn primary" data-act="Phase" on:click=go_on>{label}</button>
    }
}

fn ignore_second_click(event: MouseEvent) {
    if is_second_click(&event) {
        event.prevent_default();
    }
}

//! A side panel that steps through a counterexample and marks the last moment at which it could have been avoided.

use super::dialog_state::{Counterexample, CounterexampleStep, SearchDialogState};
use super::saved_result::clear_result;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::search::turning_point::{Likelihood, ROLLOUTS, turning_point};
use conclave_engine::sim::Micros;
use conclave_render::stage::fmt_num;
use conclave_text::messages::search;
use conclave_text::{format_instant, t};
use leptos::html;
use leptos::prelude::*;
use std::fmt::Write;

#[component]
pub fn CounterexamplePanel(session: Session, dialog: SearchDialogState) -> impl IntoView {
    // Close the panel when a different run is opened.
    Effect::new(move |previous: Option<u32>| {
        let run = session.generation.get();
        if previous.is_some_and(|previous| previous != run) {
            dialog.counterexample.set(None);
        }
        run
    });
    move || {
        dialog.counterexample.get().map(|counterexample| view! { <CounterexampleView session dialog counterexample/> })
    }
}

#[component]
fn CounterexampleView(session: Session, dialog: SearchDialogState, counterexample: Counterexample) -> impl IntoView {
    let title: NodeRef<html::H2> = NodeRef::new();
    Effect::new(move |_| {
        if let Some(title) = title.get() {
            let _ = title.focus();
        }
    });
    let current_step = RwSignal::new(None::<usize>);
    let events: Vec<u64> = counterexample.steps.iter().map(|step| step.event).collect();
    let last = events.len().saturating_sub(1);
    let events = StoredValue::new(events);
    let go_to_step = move |step: usize| {
        current_step.set(Some(step));
        if let Some(event) = events.with_value(|events| events.get(step).copied()) {
            session.go_to_event(event);
        }
        // Wait until the step has been marked as current.
        request_animation_frame(|| {
            if let Some(element) = document().query_selector(".tale [aria-current]").ok().flatten() {
                element.scroll_into_view_with_bool(false);
            }
        });
    };
    let close = move |_| {
        clear_result();
        dialog.counterexample.set(None);
    };
    let is_last_step = move || current_step.get() == Some(last);
    let on_next = move |_| go_to_step(current_step.get().filter(|&step| step != last).map_or(0, |step| step + 1));
    let turn = turning_point(&counterexample.likelihoods);
    let turn_index = turn.map_or(0, |turn| counterexample.steps.iter().take_while(|step| step.at <= turn).count());
    let turn_text = search::avoidable_until(turn);
    let turn_marker = view! { <li class="tale-turn">{turn_text.clone()}</li> };
    let render_step = move |(index, step): (usize, CounterexampleStep)| {
        let current = move || (current_step.get() == Some(index)).then_some("step");
        view! {
            <li>
                <button class="why-step" aria-current=current on:click=move |_| go_to_step(index)>
                    <span class="ev-at">{format_instant(step.at)}</span>
                    <span>{step.text}</span>
                </button>
            </li>
        }
    };
    let mut steps: Vec<AnyView> =
        counterexample.steps.into_iter().enumerate().map(|step| render_step(step).into_any()).collect();
    steps.insert(turn_index.min(steps.len()), turn_marker.into_any());
    view! {
        <section class="why-panel tale" role="dialog" aria-labelledby="tale-title">
            <div class="why-head">
                <h2 id="tale-title" node_ref=title tabindex="-1">{counterexample.title}</h2>
                <button class="btn icon quiet" data-act="CloseTale" aria-label=t!("search-close-result") on:click=close><Icon glyph=Glyph::Close/></button>
            </div>
            {turn.map(|turn| view! {
                <div class="tale-curve" role="img" aria-label=turn_text inner_html=render_likelihood_chart(&counterexample.likelihoods, turn, counterexample.end)></div>
                <p class="why-foot">{t!("search-curve-legend")}</p>
            })}
            <ol class="why-chain" tabindex="0" aria-labelledby="tale-title">{steps}</ol>
            <p class="tale-end" hidden=move || !is_last_step()>{counterexample.conclusion}</p>
            <div class="dialog-foot">
                <button class="btn primary" data-act="NextOfTale" on:click=on_next>{move || if is_last_step() { t!("search-replay") } else { t!("search-next-step") }}</button>
            </div>
        </section>
    }
}

/// Draws an SVG step chart of how likely the counterexample's outcome is over time, with a vertical line at the turning
/// point `turn`. The curve reaches the top once the outcome is unavoidable.
fn render_likelihood_chart(likelihoods: &[Likelihood], turn: Micros, end: Micros) -> String {
    const WIDTH: f64 = 256.0;
    const HEIGHT: f64 = 40.0;
    let x = |at: Micros| fmt_num(at as f64 / end.max(1) as f64 * WIDTH);
    let y = |hits: u32| fmt_num(HEIGHT - f64::from(hits) / f64::from(ROLLOUTS) * (HEIGHT - 4.0) - 2.0);
    let mut path = String::new();
    for (index, likelihood) in likelihoods.iter().enumerate() {
        let _ = match index {
            0 => write!(path, "M{} {}", x(likelihood.at), y(likelihood.hits)),
            _ => write!(path, "H{}V{}", x(likelihood.at), y(likelihood.hits)),
        };
    }
    let paths = format!("<path class='turn' d='M{} 0V{HEIGHT}'/><path d='{path}'/>", x(turn));
    format!("<svg viewBox='0 0 {WIDTH} {HEIGHT}' preserveAspectRatio='none' aria-hidden='true'>{paths}</svg>")
}

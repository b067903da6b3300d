//! Plays the run behind one cell of the scorecard.

use super::bench::{Bench, Selection};
use super::switches::Problems;
use super::table::Badge;
use crate::ui::browser::dom;
use crate::ui::browser::listeners::add_capturing_listener;
use crate::ui::pages::learn::design::beats::Beats;
use crate::ui::pages::learn::design::playback::{Playback, PlaybackButton};
use conclave_learn::design::DesignView;
use conclave_learn::design::scorecard::TIMING_COUNT;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

/// `failure` and `target` are IDs from the URL.
#[component]
pub fn WorstRun(bench: Bench, failure: String, target: String) -> impl IntoView {
    let design = bench.open.design.read_value();
    let row = design.scorecard.failures.iter().position(|known| known.id == failure);
    let column = design.scorecard.targets.iter().position(|known| known.id == target);
    let title = design.title.clone();
    add_capturing_listener(&window(), "keydown", move |event: KeyboardEvent| {
        // In the search form, Escape closes the suggestions.
        let is_in_form =
            dom::target_element(&event).is_some_and(|target| matches!(target.closest("form"), Ok(Some(_))));
        if event.key() == "Escape" && !is_in_form && dom::query("dialog[open],.menu").is_none() {
            let _ = window().location().set_hash(&bench.url(DesignView::Scorecard));
        }
    });
    let back = move || {
        view! { <a class="btn primary" href=move || bench.url(DesignView::Scorecard)>{t!("scorecard-return")}</a> }
    };
    let (body, controls) = match row.zip(column) {
        Some((failure, target)) => {
            let playback = play(bench, failure, target);
            (view! { <Account bench playback failure target/> }.into_any(), Some(view! { <PlaybackButton playback/> }))
        }
        None => (view! { <p class="design-problem" role="alert">{t!("scorecard-unknown-cell")}</p> }.into_any(), None),
    };
    view! {
        <article class="learn-column design" class:no-drawing=controls.is_none()>
            <header class="lesson-heading"><h1>{title}</h1></header>
            <Problems bench/>
            {body}
        </article>
        <nav class="pager design-controls" aria-label=t!("design-controls")>{controls}{back()}</nav>
    }
}

fn play(bench: Bench, failure: usize, target: usize) -> Playback {
    bench.selection.set(Some(Selection { failure, target: Some(target) }));
    let trial = Memo::new(move |_| {
        let design = bench.open.design.read_value();
        let results = bench.results.read();
        let results = results.as_ref()?;
        let cell = results.rows[failure].cells[target];
        design
            .worst_run(&results.choices, &design.scorecard.failures[failure], &design.scorecard.targets[target], cell)
            .ok()
    });
    Effect::new(move |_| bench.draw_system(trial.read().as_ref().map(|trial| trial.item_count)));
    Playback::new(bench.open.player, trial, Memo::new(|_| true))
}

#[component]
fn Account(bench: Bench, playback: Playback, failure: usize, target: usize) -> impl IntoView {
    let design = bench.open.design.read_value();
    let declared = design.scorecard.failures[failure].clone();
    let goal = design.scorecard.targets[target].clone();
    let label = declared.label.clone();
    let heading = view! { <span>{goal.label.clone()}" "<small>{goal.describe_limit()}</small></span> };
    let measure = goal.measure;
    let session = bench.open.player.session();
    let result = Memo::new(move |_| {
        let cell = bench.results.read().as_ref().map(|results| results.rows[failure].cells[target]);
        if let Some(cell) = cell.filter(|_| playback.is_finished.get()) {
            return (cell.score, cell.format(measure));
        }
        let score = session.with_sim_tracked(|sim| measure.score(sim));
        (score, measure.format_live(score))
    });
    let badge = move || {
        let (score, text) = result.get();
        view! { <Badge verdict=declared.judge(&goal, score) text/> }
    };
    view! {
        <h2 class="design-question">{label}</h2>
        <ul class="design-scores"><li>{heading}{badge}</li></ul>
        <Beats playback/>
        <p class="scorecard-method">{t!("scorecard-worst-run", count = TIMING_COUNT)}</p>
    }
}

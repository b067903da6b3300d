//! Lets the user break their own design, and judges the run by the scorecard's targets.

use super::bench::Bench;
use super::switches::{Problems, Switches};
use super::table::Badge;
use crate::ui::browser::media::{has_touch_screen, prefers_reduced_motion};
use crate::ui::features::failover::FailoverRows;
use crate::ui::pages::learn::lesson::free_play;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::session::Session;
use conclave_engine::playback::SeekTarget;
use conclave_formats::replay::replay_until;
use conclave_learn::design::scorecard::Verdict;
use conclave_learn::design::{DesignView, Target, WorkStep};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn FreePlay(bench: Bench) -> impl IntoView {
    let session = bench.open.player.session();
    let title = bench.open.design.read_value().title.clone();
    Effect::new(move |_| {
        bench.choices.track();
        untrack(|| start(bench, free_play::restore));
    });
    free_play::keep(bench.open.player);
    let has_fault = Memo::new(move |_| session.with_sim_tracked(|sim| !sim.history().actions.is_empty()));
    let has_failover = move || {
        has_fault.get()
            && session.headline().read().account.is_some()
            && !session.with_sim(|sim| sim.workload().runs_everywhere)
    };
    let click = if has_touch_screen() { t!("hint-tap") } else { t!("hint-click") };
    view! {
        <article class="learn-column design">
            <header class="lesson-heading"><h1>{title}</h1><p>{t!("design-break")}</p></header>
            <Problems bench/>
            <Scores bench/>
            <p class="design-outcome" hidden=has_fault>{t!("design-gestures", click)}</p>
            <Show when=move || has_fault.get()><Reason bench/></Show>
            <Aim session/>
            <h2 class="design-restarts">{t!("scorecard-your-design")}" "<small>{t!("scorecard-restarts")}</small></h2>
            <Switches bench/>
            <details hidden=move || !has_failover()><summary>{t!("design-failover")}</summary><FailoverRows session/></details>
        </article>
        <nav class="pager design-controls" aria-label=t!("design-controls")>
            <button class="btn" data-act="Reset" on:click=move |_| start(bench, |_| {})>{t!("design-reset")}</button>
            <a class="btn" href=bench.open.walkthrough_url()>{t!("scorecard-to-walkthrough")}</a>
            <a class="btn primary" href=move || bench.url(DesignView::Scorecard)>{t!("scorecard-title")}</a>
        </nav>
    }
}

/// Hands the user the system with their choices, healthy and at work, unless `resume` then opens a later state.
fn start(bench: Bench, resume: fn(LessonPlayer)) {
    let Ok((recording, from)) = bench.open.design.read_value().healthy_run(&bench.choices.read_untracked()) else {
        return;
    };
    let player = bench.open.player;
    // Waiting for a lease to expire is slow, but a pool of workers recovers within seconds.
    let speed = if recording.scenario.workload.runs_everywhere { (1, 1) } else { (2, 1) };
    bench.draw_system(None);
    player.open_paused(recording, SeekTarget::At(from));
    player.take_control();
    resume(player);
    player.session().set_nearest_speed(speed);
    player.session().set_playing(!prefers_reduced_motion());
}

#[component]
fn Scores(bench: Bench) -> impl IntoView {
    let session = bench.open.player.session();
    let item = move |target: &Target| {
        let target = target.clone();
        let heading = view! { <span>{target.label.clone()}" "<small>{target.describe_limit()}</small></span> };
        let measure = target.measure;
        let score = Memo::new(move |_| session.with_sim_tracked(|sim| measure.score(sim)));
        let badge = move || {
            let verdict = if target.is_met(score.get()) { Verdict::Met } else { Verdict::Missed };
            view! { <Badge verdict text=measure.format_live(score.get())/> }
        };
        view! { <li>{heading}{badge}</li> }
    };
    view! { <ul class="design-scores">{bench.open.design.read_value().scorecard.targets.iter().map(item).collect_view()}</ul> }
}

/// Explains the score that matters most.
#[component]
fn Reason(bench: Bench) -> impl IntoView {
    let session = bench.open.player.session();
    let reason = Memo::new(move |_| {
        let words = session.words();
        session.with_sim_tracked(|sim| bench.open.design.read_value().scorecard.explain_run(&words, sim))
    });
    view! { <p class="design-outcome">{reason}</p> }
}

/// Stops the run just before a step of an invoice or a payment.
#[component]
fn Aim(session: Session) -> impl IntoView {
    let faults = Memo::new(move |_| session.with_sim_tracked(|sim| sim.history().actions.len()));
    // A run that stopped for the user to aim continues with their fault.
    let is_aiming = StoredValue::new(false);
    Effect::new(move |_| {
        faults.get();
        if is_aiming.get_value() {
            is_aiming.set_value(false);
            untrack(|| session.set_playing(true));
        }
    });
    let steps = Memo::new(move |_| session.with_sim_tracked(|sim| WorkStep::all(&sim.workload())));
    let button = move |&step: &WorkStep| {
        let aim = move |_| {
            stop_before(session, step);
            is_aiming.set_value(true);
        };
        view! { <button class="btn" on:click=aim>{step.label()}</button> }
    };
    view! {
        <div class="design-steps" role="group" aria-labelledby="design-steps" hidden=move || steps.get().is_empty()>
            <p id="design-steps">{t!("design-stop-before")}</p>
            {move || steps.get().iter().map(button).collect_view()}
        </div>
    }
}

/// Pauses when a node is about to take `step`, and makes that node the target of the fault buttons.
fn stop_before(session: Session, step: WorkStep) {
    let Ok(mut future) = replay_until(&session.recording(), SeekTarget::Moment(session.moment())) else { return };
    let Some(node) = step.play_until(&mut future) else { return };
    session.set_playing(false);
    session.seek_bounded(SeekTarget::At(future.sim().now()));
    if session.target() != Some(node) {
        session.select(Some(Selection::Process(node)));
    }
}

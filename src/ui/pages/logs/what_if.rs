//! What-if analysis: simulates the incident's faults 1,000 times per variant and compares the results with the logs.

use super::state::Incident;
use crate::ui::browser::loading::protocols;
use crate::ui::browser::scope::{LatestTask, spawn};
use crate::ui::browser::timers::{next_frame, wall_clock_ms};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::Micros;
use conclave_logs::replay::{LeaderlessStats, RUNS, WhatIf, WhatIfRunner};
use conclave_logs::report::format_duration;
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

/// Wall-clock time spent simulating in each frame, which keeps the page responsive.
const TIME_SLICE_MS: f64 = 10.0;
const REDRAW_INTERVAL_MS: f64 = 200.0;

type VariantResult = (WhatIf, LeaderlessStats);

#[component]
pub fn WhatIfPanel(incident: Arc<Incident>, algorithm: Algorithm) -> impl IntoView {
    let leaderless = RwSignal::new(None::<Micros>);
    let variants = RwSignal::new(Vec::<(WhatIf, String)>::new());
    let results = RwSignal::new(Vec::<VariantResult>::new());
    let is_done = RwSignal::new(false);
    let shared = Arc::clone(&incident);
    spawn(async move {
        if protocols::load_protocol(algorithm).await.is_ok() {
            variants.set(shared.run.what_if_options());
            leaderless.set(shared.run.observed_leaderless());
        }
    });
    let has_actual_settings = incident.run.timeout.is_some();
    let caveat = incident.run.has_unresponsive_member().then_some(t!("what-if-pause-assumed"));
    let simulation = LatestTask::default();
    let start = move |_| {
        let batches = variants.with_untracked(|variants| {
            let changes = variants.iter().map(|(what_if, _)| *what_if);
            [WhatIf::Baseline].into_iter().chain(changes).filter_map(|item| incident.run.what_if_runner(item)).collect()
        });
        simulation.start(async move {
            run_batches(batches, results).await;
            is_done.set(true);
        });
    };
    let rows = move || {
        let observed = leaderless.get().unwrap_or(0);
        let results = results.get();
        let baseline = results.first().map(|(_, baseline)| *baseline);
        let max = results.iter().map(|(_, outcome)| outcome.high).chain([observed]).max().unwrap_or(1).max(1);
        let row = |&(what_if, outcome): &VariantResult| {
            let name = variant_label(what_if, has_actual_settings);
            let lab_url = variants.with_untracked(|variants| {
                variants.iter().find(|(variant, _)| *variant == what_if).map(|(_, lab_url)| lab_url.clone())
            });
            let name = match lab_url {
                Some(lab_url) => view! { <a href=lab_url>{name}</a> }.into_any(),
                None => name.into_any(),
            };
            let difference = baseline.filter(|_| what_if != WhatIf::Baseline).map(|baseline| {
                match outcome.significant_difference(baseline) {
                    Some(difference @ ..0) => t!("what-if-shorter", duration = format_duration(-difference)),
                    Some(difference) => t!("what-if-longer", duration = format_duration(difference)),
                    None => t!("what-if-same").into(),
                }
            });
            let range_label = t!(
                "what-if-range",
                low = format_duration(outcome.low as i64),
                high = format_duration(outcome.high as i64)
            );
            view! {
                <li>
                    <span>{name}</span>
                    <b class="n">{format_duration(outcome.median as i64)}</b>
                    <RangeBar outcome observed max label=range_label/>
                    <span class="n hint">{difference}</span>
                </li>
            }
        };
        (!results.is_empty()).then(|| {
            view! {
                <ul class="logs-runs">
                    <li>
                        <span>{t!("what-if-observed")}</span>
                        <b class="n">{format_duration(observed as i64)}</b>
                        <span class="logs-bar"><i class="real" style=left_style(observed, max)></i></span>
                        <span class="hint"></span>
                    </li>
                    {results.iter().map(row).collect_view()}
                </ul>
            }
        })
    };
    let verdict = move || {
        let baseline =
            results.with(|results| results.first().map(|(_, baseline)| *baseline)).filter(|_| is_done.get())?;
        let matches_logs = baseline.is_consistent_with(leaderless.get()?);
        Some(t!(
            "what-if-baseline",
            low = format_duration(baseline.low as i64),
            high = format_duration(baseline.high as i64),
            matches_logs = matches_logs
        ))
    };
    let has_started = move || results.with(|results| !results.is_empty());
    view! {
        <section class="logs-onward" hidden=move || leaderless.get().is_none()>
            <h2>{t!("what-if-title")}</h2>
            <p class="hint">{move || leaderless.get().map(|observed| t!("what-if-intro", duration = format_duration(observed as i64)))}</p>
            <div class="logs-if" hidden=has_started><button class="btn" data-act="PlayAgain" on:click=start>{t!("what-if-start")}</button></div>
            {rows}
            <p class="logs-judged" role="status">{verdict}</p>
            <p class="hint" hidden=move || !has_started()>{t!("what-if-limits")}{caveat}</p>
        </section>
    }
}

fn variant_label(what_if: WhatIf, has_actual_settings: bool) -> String {
    match what_if {
        WhatIf::Baseline if has_actual_settings => t!("what-if-actual-settings").into(),
        WhatIf::Baseline => t!("what-if-typical-settings").into(),
        WhatIf::PreVote(true) => t!("what-if-with-pre-vote").into(),
        WhatIf::PreVote(false) => t!("what-if-without-pre-vote").into(),
        WhatIf::HalfTimeouts => t!("what-if-half-timeouts").into(),
        WhatIf::Members(count) => t!("what-if-members", count),
    }
}

/// A bar that compares the simulated time without a leader (`outcome`: typical range and median) with the time
/// `observed` in the logs. `max` is the time at the bar's right end.
#[component]
fn RangeBar(outcome: LeaderlessStats, observed: Micros, max: Micros, label: String) -> impl IntoView {
    let width = (outcome.high - outcome.low) as f64 * 100.0 / max as f64;
    let span = format!("{};width:{width:.1}%", left_style(outcome.low, max));
    view! {
        <span class="logs-bar" role="img" aria-label=label.clone() title=label>
            <i class="most" style=span></i><i class="middle" style=left_style(outcome.median, max)></i><i class="real" style=left_style(observed, max)></i>
        </span>
    }
}

fn left_style(duration: Micros, max: Micros) -> String {
    format!("left:{:.1}%", duration as f64 * 100.0 / max as f64)
}

/// Runs the what-if simulations, which replay a logged incident under alternative settings, for one time slice per
/// frame until all are complete. Always picks the alternative with the fewest runs so far.
async fn run_batches(mut batches: Vec<WhatIfRunner>, results: RwSignal<Vec<VariantResult>>) {
    let (mut is_finished, mut last_redraw_ms) = (false, 0.0);
    while !is_finished {
        next_frame().await;
        let start_ms = wall_clock_ms();
        while !is_finished && wall_clock_ms() - start_ms < TIME_SLICE_MS {
            match batches.iter_mut().filter(|batch| batch.runs() < RUNS).min_by_key(|batch| batch.runs()) {
                Some(batch) => batch.run_once(),
                None => is_finished = true,
            }
        }
        if is_finished || start_ms - last_redraw_ms > REDRAW_INTERVAL_MS {
            last_redraw_ms = start_ms;
            results.set(batches.iter().filter_map(|batch| Some((batch.what_if, batch.stats()?))).collect());
        }
    }
}

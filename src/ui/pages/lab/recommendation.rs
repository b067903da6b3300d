//! The answer above the trade-off plot: the shortest timeout that meets the user's limit on spurious elections.

use super::state::LabState;
use conclave_engine::lab::Experiment;
use conclave_engine::lab::job_scheduler::Phase;
use conclave_engine::lab::trade_off::{self, TradeOffPoint};
use conclave_formats::url::SPURIOUS_LIMITS;
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::verdict::Verdict;
use conclave_text::messages::format_metric;
use conclave_text::{format_duration, format_number, t};
use leptos::prelude::*;

/// With fewer one-minute runs, a rate near the default limit rests on less than ten elections.
const FEW_RUNS: usize = 120;

/// The points of a trade-off experiment, and the one that the page recommends.
pub struct TradeOff {
    pub points: Vec<TradeOffPoint>,
    /// The acceptable number of spurious elections per hour.
    pub limit: u32,
    /// Index of the recommended point. `None` until every trial has run, so that the mark doesn't jump around.
    pub recommended: Option<usize>,
    /// The number of runs that every case has finished.
    pub runs: usize,
}

impl TradeOff {
    pub fn new(lab: LabState, experiment: &Experiment, results: &[CaseResults]) -> TradeOff {
        let values = |case: usize, metric| results.get(case).map_or(&[][..], |results| results.values(metric));
        let (points, limit) = (trade_off::points(experiment, values), lab.spurious_limit());
        let is_done = lab.progress().phase == Phase::Done;
        let recommended = trade_off::fastest_within(&points, limit.into()).filter(|_| is_done);
        let runs = (0..experiment.cases.len()).map(|case| values(case, 0).len()).min().unwrap_or(0);
        TradeOff { points, limit, recommended, runs }
    }

    /// `None` until every timeout has been tried.
    pub fn verdict(&self, experiment: &Experiment, is_rough: bool) -> Option<Verdict> {
        let (points, limit) = (&self.points, f64::from(self.limit));
        if is_rough && self.runs == 0 {
            return None;
        }
        let best = trade_off::fastest_within(points, limit).map(|index| &points[index]);
        let shortest = trade_off::fastest_plausible(points, limit).map(|index| &points[index]).filter(|_| is_rough);
        let (headline, details) = match (shortest, best) {
            (Some(shortest), best) => (rough_headline(shortest, best), t!("lab-answer-rough-details").into()),
            (None, Some(best)) => {
                let failover = format_metric(experiment.metrics[0], best.failover);
                let rate = format_rate(best.spurious_per_hour);
                (t!("lab-answer-timeout", name = best.name), t!("lab-answer-details", rate, failover))
            }
            (None, None) => (t!("lab-answer-none").into(), t!("lab-answer-none-details").into()),
        };
        let pauses = experiment.cases.first().map(|case| &case.scenario.pauses).filter(|pauses| pauses.interval > 0);
        let assumption = pauses.map(|pauses| t!("lab-answer-assumption", pause = format_duration(pauses.duration.1)));
        let warning = (!is_rough && self.runs < FEW_RUNS).then(|| t!("lab-answer-few-runs").to_owned());
        let lines: Vec<String> = [details].into_iter().chain(warning).chain(assumption).collect();
        Some(Verdict { headline, details: lines.join("\n") })
    }
}

/// Formats a rate with one decimal place.
pub fn format_rate(per_hour: f64) -> String {
    let tenths = (per_hour * 10.0).round() as u64;
    format!("{}{}{}", format_number(tenths / 10), t!("number-decimal-point"), tenths % 10)
}

/// The range from the `shortest` timeout that the runs so far can't rule out to the `best` one by their average.
fn rough_headline(shortest: &TradeOffPoint, best: Option<&TradeOffPoint>) -> String {
    match best {
        None => t!("lab-answer-rough-minimum", name = shortest.name),
        Some(best) if best.case == shortest.case => t!("lab-answer-rough-timeout", name = best.name),
        Some(best) => t!("lab-answer-rough-range", shortest = shortest.name, longest = best.name),
    }
}

#[component]
pub fn SpuriousLimit(lab: LabState) -> impl IntoView {
    let on_change = move |event| {
        if let Ok(limit) = event_target_value(&event).parse() {
            lab.set_spurious_limit(limit);
        }
    };
    let option = move |limit: u32| {
        view! { <option value=limit selected=move || lab.spurious_limit() == limit>{limit}</option> }
    };
    view! {
        <label class="lab-answer-limit">
            {t!("lab-limit-label")}
            <select class="pick" data-act="SpuriousLimit" on:change=on_change>{SPURIOUS_LIMITS.map(option)}</select>
        </label>
    }
}

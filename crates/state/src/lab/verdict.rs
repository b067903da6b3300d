//! An experiment's answer. A built-in experiment makes its claim only if the results bear it out. Otherwise, as after a
//! change of settings, the answer is the range of the results.

use super::claims::{claim, skips_timeout};
use super::conditions::conditions;
use super::readings::{Readings, has_unequal_timeout, reading_label};
use conclave_engine::lab::{Metric, statistics};
use conclave_formats::url::CUSTOM_EXPERIMENT_ID;
use conclave_text::messages::format_share;
use conclave_text::{format_duration, format_list, t};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    pub headline: String,
    pub details: String,
}

impl Verdict {
    /// The answer of the experiment `id`. `measured` has the sorted times of each reference. `None` until every case has
    /// run.
    pub fn new(id: &str, readings: Readings<'_>, measured: &[Vec<u64>]) -> Option<Verdict> {
        if readings.results.is_empty() || readings.results.iter().any(|results| results.seeds.is_empty()) {
            return None;
        }
        let nothing = || Verdict { headline: t!("lab-verdict-unmeasured").into(), details: String::new() };
        let is_custom = id == CUSTOM_EXPERIMENT_ID;
        let own = if is_custom { custom_warning(readings) } else { claim(id, readings) };
        let verdict = own.or_else(|| against_real_cluster(readings, measured));
        let mut verdict = verdict.or_else(|| range(readings)).unwrap_or_else(nothing);
        if is_custom {
            let lines = [verdict.details].into_iter().chain(conditions(readings)).filter(|line| !line.is_empty());
            verdict.details = lines.collect::<Vec<_>>().join("\n");
        }
        Some(verdict)
    }

    pub(super) fn if_true(is_true: bool, headline: &str, details: String) -> Option<Verdict> {
        is_true.then(|| Verdict { headline: headline.into(), details })
    }
}

/// A custom experiment runs each preset as it is, so it can't rank two algorithms.
fn custom_warning(readings: Readings<'_>) -> Option<Verdict> {
    let (cases, metric) = (&readings.experiment.cases, readings.metric());
    let reason = match metric {
        Metric::StaleReads => return Verdict::if_true(true, t!("lab-unlike-no-reads"), String::new()),
        _ if metric.is_client_metric() => t!("lab-unlike-clients"),
        Metric::Unavailable | Metric::Leaderless => t!("lab-unlike-outages"),
        Metric::Messages | Metric::Terms | Metric::SplitVote => t!("lab-unlike-counts"),
        _ if cases.iter().any(skips_timeout) => t!("lab-unlike-faults"),
        _ => "",
    };
    let is_mixed = cases.iter().any(|case| case.scenario.algorithm != cases[0].scenario.algorithm);
    Verdict::if_true(is_mixed, t!("lab-unlike"), format!("{reason} {}", timeouts(readings)).trim().into())
}

fn against_real_cluster(readings: Readings<'_>, measured: &[Vec<u64>]) -> Option<Verdict> {
    let experiment = readings.experiment;
    let compare = |(case, simulated): (usize, u64)| {
        let name = experiment.case_name(case);
        let reference = experiment.display.references.iter().position(|reference| reference.compared_to == name)?;
        let real = statistics::quantile(measured.get(reference)?, 500)?;
        Some((simulated.abs_diff(real).saturating_mul(100).div_ceil(real.max(1)), name, simulated, real))
    };
    let (percent, name, simulated, real) = readings.values().filter_map(compare).max()?;
    let headline = match percent {
        ..100 => t!("lab-verdict-real", gap = format_share(percent * 10_000)),
        _ => t!("lab-verdict-unlike-real").into(),
    };
    let [simulated, real] = [simulated, real].map(|value| readings.format(value));
    Some(Verdict { headline, details: t!("lab-verdict-real-details", name, simulated, real) })
}

fn range(readings: Readings<'_>) -> Option<Verdict> {
    let experiment = readings.experiment;
    let (lowest, low) = readings.values().min_by_key(|&(_, value)| value)?;
    let (highest, high) = readings.values().max_by_key(|&(_, value)| value)?;
    let [lowest, highest] = [lowest, highest].map(|case| experiment.case_name(case));
    let has_tie = readings.values().filter(|&(_, value)| value == low || value == high).count() > 2;
    let extremes = if low == high || has_tie { String::new() } else { t!("lab-verdict-extremes", lowest, highest) };
    let result =
        t!("lab-summary-named", name = reading_label(readings.metric()), summary = readings.format_bounds((low, high)));
    let is_unequal = (0..experiment.cases.len()).any(|case| has_unequal_timeout(experiment, case));
    Some(if is_unequal {
        Verdict { headline: t!("lab-verdict-unequal").into(), details: format!("{result}. {}", timeouts(readings)) }
    } else {
        Verdict { headline: result, details: extremes }
    })
}

fn timeouts(Readings { experiment, .. }: Readings<'_>) -> String {
    let cases = experiment.cases.iter().filter(|case| case.point == 0);
    let timeouts = cases.filter_map(|case| {
        let timeout = format_duration(case.scenario.detection_timeout()?);
        Some(format!("{timeout} ({})", experiment.series[case.series].name))
    });
    t!("lab-verdict-timeouts", timeouts = format_list(&timeouts.collect::<Vec<_>>()))
}

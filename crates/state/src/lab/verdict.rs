//! An experiment's answer. A built-in experiment makes its claim only if the results bear it out. Otherwise, as after a
//! change of settings, the answer is the range of the results.

use super::readings::{Readings, has_unequal_timeout, reading_label};
use conclave_engine::lab::{Case, Metric, statistics};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::url::CUSTOM_EXPERIMENT_ID;
use conclave_text::messages::format_share;
use conclave_text::{format_duration, format_list, t};

/// The default retry timers of Paxos, Bully and Ring assume at most this one-way latency.
const MAX_FAIR_LATENCY: Micros = 50 * MILLISECOND;
/// Below this timeout, the jitter is so small that Raft's split votes decide its results.
pub const MIN_FAIR_TIMEOUT: Micros = 500 * MILLISECOND;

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
        let verdict = claim(id, readings).or_else(|| against_real_cluster(readings, measured));
        Some(verdict.or_else(|| range(readings)).unwrap_or_else(nothing))
    }

    fn if_true(is_true: bool, headline: &str, details: String) -> Option<Verdict> {
        is_true.then(|| Verdict { headline: headline.into(), details })
    }
}

/// The value of the case at a series and a point.
fn value_at(readings: Readings<'_>, series: usize, point: usize) -> Option<u64> {
    Some(readings.of_case(readings.experiment.case_at(series, point)?)?.value)
}

/// The lowest and the highest value at `point`, among the series that `include` accepts.
fn bounds(readings: Readings<'_>, point: usize, include: impl Fn(usize) -> bool) -> Option<(u64, u64)> {
    let is_included = |&(case, _): &(usize, u64)| {
        let case = &readings.experiment.cases[case];
        case.point == point && include(case.series)
    };
    let values = readings.values().filter(is_included).map(|(_, value)| (value, value));
    values.reduce(|(low, high), (value, _)| (low.min(value), high.max(value)))
}

fn format_bounds(readings: Readings<'_>, (low, high): (u64, u64)) -> String {
    let [low, high] = [low, high].map(|value| readings.format(value));
    if low == high { low } else { t!("lab-range", low, high) }
}

fn claim(id: &str, readings: Readings<'_>) -> Option<Verdict> {
    // The values of three cases, given as (series, point), if they are in ascending order.
    let ascending = |cases: [(usize, usize); 3]| {
        let [low, middle, high] = cases.map(|(series, point)| value_at(readings, series, point));
        let values = [low?, middle?, high?];
        (values.is_sorted() && low < high).then(|| values.map(|value| readings.format(value)))
    };
    let (headline, details) = match id {
        "algorithms" | "failover" | "message-count" if !readings.experiment.cases.iter().all(suits_every_algorithm) => {
            let [latency, timeout] = [MAX_FAIR_LATENCY, MIN_FAIR_TIMEOUT].map(format_duration);
            (t!("lab-verdict-unsuited"), t!("lab-verdict-unsuited-details", latency, timeout))
        }
        CUSTOM_EXPERIMENT_ID => return custom_warning(readings),
        "algorithms" => return safest_algorithm(readings),
        "failover" => return failover_follows_timeout(readings),
        "cheat-sheet" => return equal_timeouts(readings),
        "figure-16" => {
            let [wide, narrow, fixed] = ascending([(0, 5), (0, 1), (0, 0)])?;
            (t!("lab-verdict-random"), t!("lab-verdict-random-details", wide, narrow, fixed))
        }
        "figure-16-range" => {
            let [short, medium, long] = ascending([(0, 0), (0, 2), (0, 4)])?;
            (t!("lab-verdict-short"), t!("lab-verdict-short-details", short, medium, long))
        }
        "wide-area" => {
            let [none, one, two] = ascending([(0, 0), (0, 1), (0, 2)])?;
            (t!("lab-verdict-wide-area"), t!("lab-verdict-wide-area-details", none, one, two))
        }
        "split-votes" => {
            let [fast, slow, degraded] = ascending([(1, 0), (1, 5), (2, 5)])?;
            (t!("lab-verdict-split"), t!("lab-verdict-split-details", fast, slow, degraded))
        }
        "messages" => {
            let [best, raft, worst] = ascending([(3, 4), (0, 4), (4, 4)])?;
            (t!("lab-verdict-messages"), t!("lab-verdict-messages-details", best, raft, worst))
        }
        "message-count" => {
            let [small, raft, bully] = ascending([(0, 0), (0, 2), (3, 2)])?;
            let zab = readings.format(value_at(readings, 2, 2)?);
            (t!("lab-verdict-count"), t!("lab-verdict-count-details", small, raft, bully, zab))
        }
        "lost-majority" if value_at(readings, 1, 0)? == 0 => {
            let [_, forced, backup] = ascending([(1, 0), (2, 0), (5, 0)])?;
            (t!("lab-verdict-recovery"), t!("lab-verdict-recovery-details", forced, backup))
        }
        _ => return None,
    };
    Some(Verdict { headline: headline.into(), details })
}

/// A custom experiment runs each preset as it is, so it can't rank two algorithms.
fn custom_warning(readings: Readings<'_>) -> Option<Verdict> {
    let (cases, metric) = (&readings.experiment.cases, readings.metric());
    let reason = match metric {
        Metric::StaleReads => return Verdict::if_true(true, t!("lab-unlike-no-reads"), String::new()),
        _ if metric.is_client_metric() => t!("lab-unlike-clients"),
        Metric::Unavailable | Metric::Leaderless => t!("lab-unlike-outages"),
        Metric::Messages | Metric::Terms | Metric::SplitVote => t!("lab-unlike-counts"),
        Metric::AcceptedWrites | Metric::RejectedWrites | Metric::CorruptedWrites => t!("lab-unlike-tokens"),
        _ => t!("lab-unlike-faults"),
    };
    let is_mixed = cases.iter().any(|case| case.scenario.algorithm != cases[0].scenario.algorithm);
    Verdict::if_true(is_mixed, t!("lab-unlike"), format!("{reason} {}", timeouts(readings)))
}

fn suits_every_algorithm(Case { scenario, .. }: &Case) -> bool {
    scenario.network.latency.1 <= MAX_FAIR_LATENCY && scenario.detection_timeout() >= Some(MIN_FAIR_TIMEOUT)
}

fn safest_algorithm(readings: Readings<'_>) -> Option<Verdict> {
    // Bully and Ring come last.
    let is_textbook = |series: usize| series >= 7;
    let (split, others) = (bounds(readings, 0, is_textbook)?, bounds(readings, 0, |series| !is_textbook(series))?);
    let (paused, fenced) = (bounds(readings, 2, |_| true)?, bounds(readings, 3, |_| true)?);
    let is_true = split.0 > 0 && others.1 == 0 && paused.0 > 0 && fenced.1 == 0;

    Verdict::if_true(is_true, t!("lab-verdict-algorithms"), t!("lab-verdict-algorithms-details").into())
}

fn failover_follows_timeout(readings: Readings<'_>) -> Option<Verdict> {
    let (short, long) = (bounds(readings, 0, |_| true)?, bounds(readings, 1, |_| true)?);
    let timeout_at =
        |point| readings.experiment.cases[readings.experiment.case_at(0, point)?].scenario.detection_timeout();
    let is_near = |(low, high): (u64, u64), timeout: u64| high < 2 * timeout && high - low < timeout;
    let is_true = is_near(short, timeout_at(0)?) && is_near(long, timeout_at(1)?);
    let is_far_apart = short.0.abs_diff(long.0) > 2 * (short.1 - short.0);
    let headline = if is_far_apart { t!("lab-verdict-failover") } else { t!("lab-verdict-about-timeout") };
    let timeout = format_duration(timeout_at(1)?);
    let [short, long] = [short, long].map(|bounds| format_bounds(readings, bounds));
    Verdict::if_true(is_true, headline, t!("lab-verdict-failover-details", short, timeout, long))
}

fn equal_timeouts(readings: Readings<'_>) -> Option<Verdict> {
    let (zab, others) = (bounds(readings, 0, |series| series == 2)?, bounds(readings, 0, |series| series != 2)?);
    let is_true = zab.1 < others.0 && others.1 - others.0 < others.0 / 2;
    let [zab, others] = [zab, others].map(|bounds| format_bounds(readings, bounds));
    Verdict::if_true(is_true, t!("lab-verdict-equal"), t!("lab-verdict-equal-details", zab, others))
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
    let result = t!(
        "lab-summary-named",
        name = reading_label(readings.metric()),
        summary = format_bounds(readings, (low, high))
    );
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

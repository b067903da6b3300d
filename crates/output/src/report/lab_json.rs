//! Lab statistics as JSON, with one object per case and metric.

use conclave_engine::lab::{Experiment, Metric, QUANTILES, Samples, Summary, Unit};
use conclave_formats::syntax::{OrderedMap, RawNumber};
use serde::Serialize;

/// A JSON line with one metric's statistics for one configuration of a lab experiment. Times are in microseconds.
#[derive(Serialize)]
pub struct LabSummaryLine<'a> {
    kind: &'static str,
    series: &'a str,
    point: &'a str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    without: Vec<&'static str>,
    metric: &'static str,
    seeds: [u64; 2],
    runs: u64,
    censored: u64,
    never_began: u64,
    #[serde(flatten)]
    statistics: OrderedMap<String, Statistic>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Statistic {
    Single(Option<u64>),
    Mean(Option<RawNumber>),
    Interval(Option<[Option<u64>; 2]>),
    MeanInterval([RawNumber; 2]),
}

impl<'a> LabSummaryLine<'a> {
    pub fn new(experiment: &'a Experiment, samples: &Samples, case: usize, metric: usize) -> Option<Self> {
        let case_info = experiment.cases.get(case)?;
        let measured = experiment.metrics[metric];
        let summary = Summary::new(measured, samples.values(case, metric));
        Some(LabSummaryLine {
            kind: "lab",
            series: &experiment.series[case_info.series].name,
            point: &experiment.points[case_info.point].name,
            without: experiment.disabled_rules(case),
            metric: measured.id(),
            seeds: [samples.first_seed, (samples.first_seed + samples.trials()).saturating_sub(1)],
            runs: summary.runs,
            censored: summary.censored,
            never_began: summary.not_started,
            statistics: OrderedMap(statistics(measured, &summary)),
        })
    }
}

fn statistics(metric: Metric, summary: &Summary) -> Vec<(String, Statistic)> {
    let unit = if metric.unit() == Unit::Time { "_us" } else { "" };
    let named = |name: &str, statistic| (format!("{name}{unit}"), statistic);
    // Omit the mean if any run was censored, because it would be biased low.
    let mean = summary.mean.filter(|_| summary.censored == 0).map(format_thousandths);
    let mut fields = vec![named("mean", Statistic::Mean(mean))];
    if let Some((low, high)) = summary.proportion_interval {
        let bounds = [low, high].map(|end| format_thousandths((end + 500) / 1_000));
        fields.push(("mean_95".into(), Statistic::MeanInterval(bounds)));
        return fields;
    }
    fields.push(named("min", Statistic::Single(summary.min)));
    for (index, per_mille) in QUANTILES.into_iter().enumerate() {
        let name = match per_mille {
            500 => "median".to_owned(),
            whole if whole.is_multiple_of(10) => format!("p{}", whole / 10),
            fraction => format!("p{}.{}", fraction / 10, fraction % 10),
        };
        fields.push(named(&name, Statistic::Single(summary.quantiles[index])));
    }
    fields.push(named("max", Statistic::Single(summary.max.filter(|_| summary.censored == 0))));
    let median_bounds = summary.median_interval.map(|interval| [Some(interval.low), interval.high]);
    fields.push(named("median_95", Statistic::Interval(median_bounds)));
    fields
}

/// Formats a number of thousandths as a decimal: 7,250 becomes `7.25`.
fn format_thousandths(number: u64) -> RawNumber {
    let (whole, fraction) = (number / 1_000, format!("{:03}", number % 1_000));
    RawNumber(match fraction.trim_end_matches('0') {
        "" => whole.to_string(),
        fraction => format!("{whole}.{fraction}"),
    })
}

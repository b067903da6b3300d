//! `conclave-cli lab --text`: an experiment's statistics as one table per metric.

use crate::output::sanitize;
use crate::table::format_table;
use conclave_engine::lab::{CENSORED, Experiment, Metric, Samples, Summary, Unit};
use conclave_text::messages::{format_mean, format_metric, format_share, metric_name};
use conclave_text::{format_number, sentence_case};

pub fn format_results(experiment: &Experiment, samples: &Samples) -> String {
    let title = if experiment.title.is_empty() { String::new() } else { sanitize(&experiment.title) + "\n" };
    let last_seed = (samples.first_seed + samples.trials()).saturating_sub(1);
    let mut text = format!(
        "{title}{} runs per case, seeds {} to {last_seed}\n",
        format_number(samples.trials()),
        samples.first_seed
    );
    for (index, &metric) in experiment.metrics.iter().enumerate() {
        let summaries: Vec<Summary> =
            (0..experiment.cases.len()).map(|case| Summary::new(metric, samples.values(case, index))).collect();
        text += &format!("\n{}", metric_table(experiment, metric, &summaries));
    }
    text
}

/// Formats the statistics of `metric` as a text table with one row per case. The "Over limit" and "Not started" columns
/// appear only if some run timed out or never started measuring.
fn metric_table(experiment: &Experiment, metric: Metric, summaries: &[Summary]) -> String {
    let headings: &[&str] =
        if metric.unit() == Unit::Boolean { &["Share", "95% CI"] } else { &["Mean", "Median", "p90", "p99", "Max"] };
    let has_unfinished = summaries.iter().any(|summary| summary.censored + summary.not_started > 0);
    let mut header = vec![sentence_case(metric_name(metric))];
    header.extend(headings.iter().map(ToString::to_string));
    header.extend(["Over limit", "Not started"].into_iter().filter(|_| has_unfinished).map(String::from));
    let mut rows = vec![header];
    for (case, summary) in summaries.iter().enumerate() {
        let mut row = vec![format!("  {}", experiment.case_name(case))];
        row.extend(if summary.runs == 0 { vec!["-".into(); headings.len()] } else { statistics(metric, summary) });
        row.extend([summary.censored, summary.not_started].into_iter().filter(|_| has_unfinished).map(format_number));
        rows.push(row);
    }
    format_table(&rows, 1)
}

fn statistics(metric: Metric, summary: &Summary) -> Vec<String> {
    // The mean and maximum of only the finished runs would be too low.
    let is_complete = summary.censored == 0;
    let mean = summary.mean.filter(|_| is_complete).map_or("-".into(), |mean| format_mean(metric, mean));
    if let Some((low, high)) = summary.proportion_interval {
        return vec![mean, format!("{} to {}", format_share(low), format_share(high))];
    }
    let values = [summary.median(), summary.quantile(900), summary.quantile(990), summary.max.filter(|_| is_complete)];
    [mean].into_iter().chain(values.map(|value| format_metric(metric, value.unwrap_or(CENSORED)))).collect()
}

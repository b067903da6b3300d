//! The two costs of each timeout, side by side: its spurious elections and its failover time.

use super::bar_grid::{Bar, BarGrid, BarRow};
use super::recommendation::{TradeOff, format_rate};
use super::state::LabState;
use conclave_engine::lab::trade_off::TradeOffPoint;
use conclave_engine::lab::{CENSORED, Experiment};
use conclave_formats::url::TrialId;
use conclave_state::lab::case_results::CaseResults;
use conclave_text::messages::format_metric;
use conclave_text::t;

pub fn timeout_chart(lab: LabState, experiment: &Experiment, results: &[CaseResults]) -> BarGrid {
    let TradeOff { points, limit, recommended, runs } = TradeOff::new(lab, experiment, results);
    let highest_rate = points.iter().map(|point| point.spurious_per_hour).fold(f64::from(limit), f64::max);
    let slowest = points.iter().map(|point| point.failover).filter(|&time| time != CENSORED).fold(1, u64::max);
    let url = |case: usize, metric: usize, value: u64| {
        Some(lab.trial_url(TrialId { case, seed: results.get(case)?.find_seed(metric, value)? }))
    };
    let worst_quiet_run = |point: usize| {
        let case = experiment.case_at(1, point)?;
        url(case, 1, *results.get(case)?.values(1).iter().max()?)
    };
    let bars = |index: usize, point: &TradeOffPoint| {
        let elections = Bar {
            text: format_rate(point.spurious_per_hour),
            fraction: point.spurious_per_hour / highest_rate,
            is_harm: point.spurious_per_hour > f64::from(limit),
            url: worst_quiet_run(index),
            ..Bar::default()
        };
        let failover = Bar {
            text: format_metric(experiment.metrics[0], point.failover),
            fraction: point.failover.min(slowest) as f64 / slowest as f64,
            url: url(point.case, 0, point.failover),
            ..Bar::default()
        };
        vec![elections, failover]
    };
    // Once every case has been tried, a timeout lacks a result only if there never was a leader to crash.
    let no_result = || match runs {
        1.. => Bar { text: t!("lab-no-stable-leader").into(), fraction: 1.0, is_harm: true, ..Bar::default() },
        0 => Bar::default(),
    };
    let row = |index: usize| {
        let measured = points.iter().position(|point| experiment.cases[point.case].point == index);
        BarRow {
            name: experiment.points[index].name.clone(),
            is_recommended: measured.is_some() && measured == recommended,
            bars: measured.map_or_else(|| vec![no_result(), no_result()], |at| bars(index, &points[at])),
        }
    };
    BarGrid {
        title: t!("lab-timeouts-title").into(),
        corner: t!("lab-column-timeout"),
        columns: [t!("lab-column-false-elections"), t!("lab-column-failover")]
            .map(|it| (it.into(), String::new()))
            .into(),
        groups: vec![(None, (0..experiment.points.len()).map(row).collect())],
    }
}

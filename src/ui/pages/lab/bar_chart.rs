//! An experiment's bar chart: one scale, with a row for each series and a column for each point.

use super::bar_grid::{Bar, BarGrid, BarRow};
use super::state::LabState;
use super::timeout_chart::timeout_chart;
use conclave_engine::lab::{CENSORED, Experiment, Metric, Plot, Unit};
use conclave_formats::url::TrialId;
use conclave_state::lab::claims::cuts_followers;
use conclave_state::lab::readings::{ALL_RUNS, Readings, caveat, elector, has_unequal_timeout, reading_label};
use conclave_text::comparison::Elector;
use conclave_text::messages::lab_page::elector_heading;
use conclave_text::{format_duration, t};
use leptos::prelude::*;

#[component]
pub fn BarChart(lab: LabState) -> impl IntoView {
    move || {
        lab.track_results();
        let loaded = lab.loaded()?;
        let grid = lab.with_visible_results(|results| match loaded.experiment.display.plot {
            Plot::TradeOff => timeout_chart(lab, &loaded.experiment, results),
            _ => chart(lab, &loaded.id, Readings::new(&loaded.experiment, results)),
        });
        Some(grid.view())
    }
}

fn chart(lab: LabState, id: &str, readings: Readings<'_>) -> BarGrid {
    let (experiment, is_share) = (readings.experiment, readings.metric().is_incident());
    let highest = readings.values().map(|(_, value)| value).filter(|&value| value != CENSORED).max();
    let full = if is_share { ALL_RUNS } else { highest.unwrap_or(0).max(1) };
    let is_grouped = matches!(id, "safety" | "algorithms");
    // Fencing prevents double sales when followers are cut off, so that column shows the split brain itself.
    let shows_leaders = |case: usize| id == "safety" && cuts_followers(&experiment.cases[case]);
    let bar = |case: usize| {
        let readings = readings.of_metric(Metric::HadTwoLeaders).filter(|_| shows_leaders(case)).unwrap_or(readings);
        let Some(reading) = readings.of_case(case) else { return Bar::default() };
        let is_harm = is_share && reading.value > 0;
        let counts_damage = is_harm && readings.metric().unit() == Unit::Count;
        let worst = if counts_damage { t!("lab-caveat-worst", count = reading.example) } else { String::new() };
        // The heading of a group already says where its tokens come from.
        let is_in_heading = is_grouped && experiment.cases[case].scenario.store_issues_tokens();
        let caveat = (!is_in_heading || has_unequal_timeout(experiment, case)).then(|| caveat(experiment, case));
        Bar {
            text: readings.format(reading.value),
            fraction: reading.value.min(full) as f64 / full as f64,
            is_harm,
            url: Some(lab.trial_url(TrialId { case, seed: reading.seed })),
            note: format!("{} {worst}", caveat.unwrap_or_default()).trim().into(),
        }
    };
    let row = |series: usize| {
        let name = experiment.series[series].name.clone();
        let cases = (0..experiment.points.len()).filter_map(|point| experiment.case_at(series, point));
        BarRow { name, is_recommended: false, bars: cases.map(bar).collect() }
    };
    let all = || 0..experiment.series.len();
    let groups = if is_grouped {
        let elector_of = |series| elector(&experiment.cases[experiment.case_at(series, 0)?]);
        let rows = |group| all().filter(|&series| elector_of(series) == Some(group)).map(row).collect();
        [Elector::Majority, Elector::Service, Elector::Neighbors].map(|it| (Some(elector_heading(it)), rows(it))).into()
    } else {
        vec![(None, all().map(row).collect())]
    };
    // In a custom experiment, which also has a y label, the x label names the varied setting.
    let title = match (experiment.display.x_label.as_str(), experiment.display.y_label.as_str()) {
        ("", _) => reading_label(readings.metric()),
        (title, "") => title.into(),
        (setting, _) => format!("{}, {setting}", reading_label(readings.metric())),
    };
    let heading = |point: usize| {
        let timeout = timeout_heading(experiment, point).filter(|_| id == "failover");
        let name = timeout.unwrap_or_else(|| experiment.points[point].name.clone());
        match experiment.case_at(0, point) {
            Some(case) if shows_leaders(case) => {
                (t!("lab-column-two-leaders").into(), t!("lab-column-followers-cut").into())
            }
            _ if id == "safety" => (t!("lab-column-sold-twice").into(), name),
            _ => (name, String::new()),
        }
    };
    BarGrid { title, corner: "", columns: (0..experiment.points.len()).map(heading).collect(), groups }
}

fn timeout_heading(experiment: &Experiment, point: usize) -> Option<String> {
    let timeout = experiment.cases[experiment.case_at(0, point)?].scenario.detection_timeout()?;
    Some(t!("lab-caveat-timeout", timeout = format_duration(timeout)))
}

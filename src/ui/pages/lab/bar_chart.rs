//! A grid of bars on one scale, with a row for each series and a column for each point. Each bar links to a run.

use super::state::LabState;
use conclave_engine::lab::{CENSORED, Series, Unit};
use conclave_formats::url::TrialId;
use conclave_state::lab::readings::{ALL_RUNS, Readings, caveat, reading_label};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn BarChart(lab: LabState) -> impl IntoView {
    move || {
        lab.track_results();
        let loaded = lab.loaded()?;
        Some(lab.with_visible_results(|results| chart(lab, Readings::new(&loaded.experiment, results))))
    }
}

fn chart(lab: LabState, readings: Readings<'_>) -> impl IntoView + use<> {
    let (experiment, is_share) = (readings.experiment, readings.metric().is_incident());
    let highest = readings.values().map(|(_, value)| value).filter(|&value| value != CENSORED).max();
    let full = if is_share { ALL_RUNS } else { highest.unwrap_or(0).max(1) };
    let bar = |case: usize| {
        let reading = readings.of_case(case);
        let value = reading.map_or(0, |reading| reading.value.min(full));
        let counts_damage = is_share && value > 0 && readings.metric().unit() == Unit::Count;
        let worst = reading.filter(|_| counts_damage).map(|reading| t!("lab-caveat-worst", count = reading.example));
        view! {
            <td class:harm={is_share && value > 0}>
                <a href=reading.map(|reading| lab.trial_url(TrialId { case, seed: reading.seed }))>
                    <b>{reading.map(|reading| readings.format(reading.value))}</b>
                    <span class="lab-bar"><i style=format!("width:{}%", (value * 100).div_ceil(full))></i></span>
                </a>
                <small>{caveat(experiment, case)}" "{worst}</small>
            </td>
        }
    };
    let row = |(series, Series { name, .. }): (usize, &Series)| {
        let cases = (0..experiment.points.len()).filter_map(|point| experiment.case_at(series, point));
        view! {
            <tr class:highlighted={*name == experiment.display.highlighted}>
                <th scope="row">{name.clone()}</th>
                {cases.map(bar).collect_view()}
            </tr>
        }
    };
    let names = experiment.points.iter().map(|point| view! { <th scope="col">{point.name.clone()}</th> });
    let header =
        (experiment.points.len() > 1).then(|| view! { <thead><tr><td></td>{names.collect_view()}</tr></thead> });
    // In a custom experiment, which also has a y label, the x label names the varied setting.
    let title = match (experiment.display.x_label.as_str(), experiment.display.y_label.as_str()) {
        ("", _) => reading_label(readings.metric()),
        (title, "") => title.into(),
        (setting, _) => format!("{}, {setting}", reading_label(readings.metric())),
    };
    view! {
        <figure class="lab-bars">
            <figcaption><b>{title}</b>" "{t!("lab-bars-hint")}</figcaption>
            <table>{header}<tbody>{experiment.series.iter().enumerate().map(row).collect_view()}</tbody></table>
        </figure>
    }
}

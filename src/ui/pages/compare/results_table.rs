//! A table that compares the metrics of both runs so far, with a written summary.

use super::session_pair::SessionPair;
use conclave_text::messages::ResultRow;
use conclave_text::{ComparisonStats, summarize_comparison, t};
use leptos::prelude::*;

#[component]
pub fn ResultsTable(pair: SessionPair) -> impl IntoView {
    let stats =
        Memo::new(move |_| pair.sides().map(|session| session.with_sim_tracked(ComparisonStats::from_simulation)));
    let names = Memo::new(move |_| [pair.side_name(0), pair.side_name(1)]);
    let rows = move || {
        let stats = stats.get();
        let row = |row: ResultRow| {
            let [(left, a), (right, b)] = stats.map(|side| row.value(&side));
            let max_value = a.max(b).max(1);
            let is_corruption = row == ResultRow::ConflictingWrites;
            let cell = move |text: String, number: u64| {
                let width = format!("width:{}%", number * 100 / max_value);
                let bar = (number > 0)
                    .then(|| view! { <span class="bar"><i class:harm=is_corruption style=width></i></span> });
                view! { <td class:harm={is_corruption && number > 0}>{bar}<span>{text}</span></td> }
            };
            view! { <tr><th scope="row">{row.label()}</th>{cell(left, a)}{cell(right, b)}</tr> }
        };
        ResultRow::ALL.map(row).collect_view()
    };
    let summary =
        move || pair.describe(summarize_comparison).into_iter().map(|line| view! { <p>{line}</p> }).collect_view();
    let is_same = move || pair.comparison().sides[0] == pair.comparison().sides[1];
    view! {
        <div class="comparison-results">
            <table>
                <thead>
                    <tr>
                        <th scope="col">{t!("compare-results-heading")}</th>
                        <th scope="col">{move || names.with(|names| names[0].clone())}</th>
                        <th scope="col">{move || names.with(|names| names[1].clone())}</th>
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
            <div class="comparison-summary">
                <h2>{t!("compare-summary")}</h2>
                {move || is_same().then(|| view! { <p>{t!("compare-same-algorithm")}</p> })}
                {summary}
            </div>
        </div>
    }
}

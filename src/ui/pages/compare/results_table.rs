//! A table of both runs' numbers so far.

use super::session_pair::SessionPair;
use crate::ui::features::header::menus::LAB_URL;
use conclave_text::comparison::{ResultRow, model_notes};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn ResultsTable(pair: SessionPair) -> impl IntoView {
    let sides = Memo::new(move |_| pair.results());
    let rows = move || {
        let sides = sides.get();
        let row = |row: ResultRow| {
            let cells = sides.each_ref().map(|side| {
                let is_harm = row == ResultRow::SeatsSoldTwice && side.stats.seats_sold_twice > 0;
                view! { <td class:harm=is_harm>{row.value(&side.stats)}</td> }
            });
            view! { <tr><th scope="row">{row.label()}</th>{cells}</tr> }
        };
        ResultRow::comparable(&sides).into_iter().map(row).collect_view()
    };
    let name = move |side: usize| view! { <th scope="col">{move || pair.side_name(side)}</th> };
    view! {
        <div class="comparison-results">
            <table>
                <thead><tr><th scope="col">{t!("compare-results-heading")}</th>{name(0)}{name(1)}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
            <div class="comparison-summary">
                <p>{t!("compare-one-run")}" "<a href=LAB_URL>{t!("compare-open-lab")}</a></p>
                {move || sides.with(model_notes).into_iter().map(|note| view! { <p>{note}</p> }).collect_view()}
            </div>
        </div>
    }
}

//! A table that compares the replicated logs of all nodes and marks the committed prefix.

use crate::ui::app::overlays::Overlays;
use crate::ui::session::Session;
use conclave_render::stage::{LogRow, LogTable, build_log_table, term_class};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn ReplicatedLogsView(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    move || overlays.node_logs.get().then(|| view! { <LogsOverlay session/> })
}

#[component]
fn LogsOverlay(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let table = Memo::new(move |_| session.with_sim_tracked(build_log_table));
    view! {
        <div class="table-view logs-view" role="region" aria-label=t!("menu-compare-logs") tabindex="0">
            <button class="btn table-close" on:click=move |_| overlays.node_logs.set(false)>{t!("panel-back-to-cluster")}</button>
            {move || match table.get() {
                Some(table) => view! { <LogComparison table/> }.into_any(),
                None => view! { <p>{t!("panel-logs-none")}</p> }.into_any(),
            }}
        </div>
    }
}

#[component]
pub fn LogComparison(table: LogTable) -> impl IntoView {
    let LogTable { first_index: first, columns, commit_index: committed, rows } = table;
    let is_committed = move |column: u64| first + column <= committed;
    let uncommitted_columns = columns - (0..columns).filter(|&column| is_committed(column)).count() as u64;
    let row = move |row: LogRow| {
        let cell = move |(column, cell): (usize, Option<_>)| {
            let class = if is_committed(column as u64) { "in" } else { "out" };
            let entry = cell.map(|(cell, is_conflicting): (conclave_engine::sim::LogCell, bool)| {
                let class = format!("entry {}{}", term_class(Some(cell.term)), if cell.settled { "" } else { " open" });
                let conflict_marker = is_conflicting.then(
                    || view! { <i aria-hidden="true">"×"</i><span class="sr">{t!("panel-logs-overwritten")}</span> },
                );
                view! { <b class=class>{cell.number}</b>{conflict_marker} }
            });
            view! { <td class=class>{entry}</td> }
        };
        view! {
            <tr>
                <th scope="row">{row.process.to_string()}</th>
                {row.cells.into_iter().enumerate().map(cell).collect_view()}
                <td class="logs-lack">{t!("panel-logs-missing", count = row.missing)}</td>
            </tr>
        }
    };
    view! {
        <table>
            <thead>
                <tr>
                    <td></td>
                    {(uncommitted_columns < columns).then(|| view! { <th scope="colgroup" colspan=columns - uncommitted_columns>{t!("panel-logs-committed")}</th> })}
                    {(uncommitted_columns > 0).then(|| view! { <th scope="colgroup" colspan=uncommitted_columns>{t!("panel-logs-uncommitted")}</th> })}
                </tr>
                <tr>
                    <td></td>
                    {(0..columns).map(|column| view! { <th scope="col">{first + column}</th> }).collect_view()}
                </tr>
            </thead>
            <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
        </table>
        <p class="hint">{t!("panel-logs-legend")}</p>
    }
}

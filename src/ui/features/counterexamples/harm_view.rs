//! The part of the cluster's state that shows a counterexample's harm. It follows playback.

use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use conclave_engine::sim::{Node, Simulation, Status, WorkerStage};
use conclave_formats::counterexample::HarmView;
use conclave_text::{Words, role_title, t, with_names};
use leptos::prelude::*;

/// A table column: its heading and one cell per node.
type Column = (String, Vec<String>);

#[component]
pub fn HarmTable(session: Session, kind: HarmView) -> impl IntoView {
    if kind == HarmView::Logs {
        let panels = Overlays::from_context().panels;
        let before = panels.board_choice.get_untracked();
        panels.choose_board(Some(true));
        on_cleanup(move || panels.choose_board(before));
    }
    let heading = match kind {
        HarmView::Store => t!("counterexample-view-store"),
        HarmView::Values => t!("counterexample-view-values"),
        // The stage shows the roles and votes, and its board the logs.
        HarmView::Votes | HarmView::Logs => return None,
    };
    let columns = Memo::new(move |_| session.with_sim_tracked(|sim| node_columns(&session.words(), sim, kind)));
    Some(view! {
        <div class="tale-view" role="group" tabindex="0" aria-labelledby="tale-view-title">
            <h3 id="tale-view-title">{heading}</h3>
            {move || render_columns(columns.get()).into_any()}
        </div>
    })
}

fn render_columns(columns: Vec<Column>) -> impl IntoView {
    let headings = columns.iter().map(|(heading, _)| view! { <th scope="col">{heading.clone()}</th> }).collect_view();
    let row = |index: usize| {
        let cells = columns.iter().map(|(_, cells)| view! { <td>{cells[index].clone()}</td> }).collect_view();
        view! { <tr>{cells}</tr> }
    };
    let rows = (0..columns.first().map_or(0, |(_, cells)| cells.len())).map(row).collect_view();
    view! { <table><thead><tr>{headings}</tr></thead><tbody>{rows}</tbody></table> }
}

/// The nodes' roles, with their accepted values or fencing tokens. Omits columns that are empty for every node.
fn node_columns(words: &Words, sim: &dyn Simulation, kind: HarmView) -> Vec<Column> {
    let column = |heading: &str, cell: &dyn Fn(Node) -> Option<String>| {
        let cells = sim.nodes().map(|node| cell(node).unwrap_or_default());
        (heading.to_owned(), cells.map(|text| with_names(sim, text)).collect::<Vec<_>>())
    };
    let state = |node: Node| {
        let role = role_title(words, &node.role_state());
        Some(match node.status() {
            Status::Down => t!("panel-crashed").into(),
            Status::Paused => t!("panel-paused", role),
            Status::Up => role,
        })
    };
    let store_verdict = |node: Node| match node.work().stage() {
        WorkerStage::Idle | WorkerStage::RaisingFence => None,
        WorkerStage::Fenced => Some(t!("counterexample-token-rejected").into()),
        _ => Some(t!("counterexample-token-accepted").into()),
    };
    let mut columns = vec![
        column(t!("panel-column-node"), &|node| Some(node.id().to_string())),
        column(t!("panel-column-state"), &state),
    ];
    if kind == HarmView::Store {
        columns.push(column(t!("counterexample-column-token"), &|node| Some(node.work().token()?.to_string())));
        columns.push(column(t!("counterexample-column-store"), &store_verdict));
    } else {
        let accepted = |node: Node| Some(sim.inspect(node.id()).acceptor?.stored_acceptances);
        columns.push(column(t!("counterexample-column-accepted"), &accepted));
    }
    columns.retain(|(_, cells)| cells.iter().any(|cell| !cell.is_empty()));
    columns
}

//! The nodes as a table: an accessible text alternative to the stage.

use super::state_rows::state_rows;
use crate::ui::session::Session;
use conclave_engine::sim::{ProcessId, Simulation, Status};
use conclave_state::selection::Selection;
use conclave_text::inspector::joint_tally;
use conclave_text::inspector::{format_tally, format_value};
use conclave_text::{Words, format_duration, role_title, sentence_case, t, with_names};
use leptos::prelude::*;

const COLUMNS: usize = 6;
const TERM: usize = 1;
/// The column with the leader that a node follows.
const FOLLOWS: usize = 2;

#[derive(Clone, PartialEq, Eq)]
struct NodeRow {
    process: ProcessId,
    cells: [String; COLUMNS],
}

#[component]
pub fn NodeTable(session: Session) -> impl IntoView {
    let rows = Memo::new(move |_| session.with_sim_tracked(|sim| node_rows(&session.words(), sim)));
    let term_heading = move || {
        session.generation().track();
        sentence_case(session.words().term_word())
    };
    let lacks_terms = Memo::new(move |_| session.with_sim_tracked(|sim| sim.elects_highest_id()));
    let is_hidden = move |column: usize| match column {
        TERM => lacks_terms.get(),
        FOLLOWS => !session.elects_leader(),
        _ => false,
    };
    // Cells update in place, so that a node's button keeps the focus during playback.
    let row = move |process: ProcessId| {
        let cell = move |column: usize| {
            let text =
                move || rows.with(|rows| Some(rows.iter().find(|row| row.process == process)?.cells[column].clone()));
            view! { <td hidden=move || is_hidden(column)>{text}</td> }
        };
        view! {
            <tr>
                <th scope="row">
                    <button class="linkish" on:click=move |_| session.select(Some(Selection::Process(process)))>{move || session.with_sim_tracked(|sim| with_names(sim, process.to_string()))}</button>
                </th>
                {(0..COLUMNS).map(cell).collect_view()}
            </tr>
        }
    };
    let processes = Memo::new(move |_| rows.with(|rows| rows.iter().map(|row| row.process).collect::<Vec<_>>()));
    view! {
        <div class="node-table" role="region" aria-label=t!("menu-node-table")>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{t!("panel-column-node")}</th>
                        <th scope="col">{t!("panel-column-state")}</th>
                        <th scope="col" hidden=move || is_hidden(TERM)>{term_heading}</th>
                        <th scope="col" hidden=move || is_hidden(FOLLOWS)>{t!("panel-column-follows")}</th>
                        <th scope="col">{t!("panel-column-timer")}</th>
                        <th scope="col">{t!("panel-column-tally")}</th>
                        <th scope="col">{t!("panel-column-on-disk")}</th>
                    </tr>
                </thead>
                <tbody>{move || processes.get().into_iter().map(row).collect_view()}</tbody>
            </table>
        </div>
    }
}

fn node_rows(words: &Words, sim: &dyn Simulation) -> Vec<NodeRow> {
    let row = |process| {
        let inspection = sim.inspect_in_full(process);
        let role_state = sim.node(process).role_state();
        let state = match sim.node(process).status() {
            Status::Down => t!("panel-crashed").into(),
            Status::Paused => t!("panel-paused", role = role_title(words, &role_state)),
            Status::Up => role_title(words, &role_state),
        };
        let timer = inspection.timer_progress.map_or_else(String::new, |ring| {
            t!("panel-time-left", time = format_duration(ring.due_at.saturating_sub(sim.now())))
        });
        let tally = joint_tally(&inspection).or_else(|| Some(format_tally(words, inspection.quorum.as_ref()?)));
        let durable = state_rows(&inspection).into_iter().filter(|row| row.durable);
        let disk: Vec<_> =
            durable.map(|row| format!("{} {}", words.name("row", row.id), format_value(words, &row.value))).collect();
        let term = role_state.term.map_or_else(String::new, |term| term.to_string());
        let follows = role_state.leader.map_or_else(String::new, |leader| leader.to_string());
        NodeRow {
            process,
            cells: [state, term, follows, timer, tally.unwrap_or_default(), disk.join("; ")]
                .map(|cell| with_names(sim, cell)),
        }
    };
    sim.topology().processes().map(row).collect()
}

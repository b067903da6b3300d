//! A printable question about which of a Raft cluster's logs can win an election.

use super::question_sheet::{no_question, question_page, question_sheet};
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use conclave_engine::playback::Recording;
use conclave_learn::exercise::submission::parse_submission;
use conclave_learn::log_question::{Candidate, LogQuestion, NodeLog};
use conclave_text::t;
use leptos::prelude::*;
use std::ops::Range;

/// The most entries that fit side by side on paper. Longer logs continue in another table.
const COLUMNS: usize = 20;
/// If the logs need more tables than this, only those in which a log ends are printed. No vote depends on the others.
const MAX_TABLES: usize = 3;

/// `run` is a share link's payload.
#[component]
pub fn LogQuestionPage(run: String) -> impl IntoView {
    render_loaded(load_local(move || parse_submission(&run)), move |run: Recording| {
        let sheet = match LogQuestion::new(&run.scenario) {
            Some(question) => view! { <LogQuestionSheet question/> }.into_any(),
            None => no_question(t!("log-question-title"), t!("log-question-needs-logs").into()),
        };
        question_page(&run, sheet)
    })
}

#[component]
fn LogQuestionSheet(question: LogQuestion) -> impl IntoView {
    let LogQuestion { nodes, givens, answer, warnings, candidates } = question;
    let blank_row =
        |candidate: &Candidate| view! { <tr><th scope="row">{candidate.name.clone()}</th><td></td><td></td></tr> };
    let question = view! {
        <p>{givens}</p>
        {log_tables(&nodes)}
        <p><b>{t!("log-question-task")}</b></p>
        <table class="candidate-blanks">
            <thead>
                <tr>
                    <th scope="col">{t!("log-question-column-candidate")}</th>
                    <th scope="col">{t!("log-question-column-voters")}</th>
                    <th scope="col">{t!("log-question-column-verdict")}</th>
                </tr>
            </thead>
            <tbody>{candidates.iter().map(blank_row).collect_view()}</tbody>
        </table>
    };
    let solution = |Candidate { verdict, reasons, .. }| {
        view! { <li><h3>{verdict}</h3><ul>{reasons.into_iter().map(|reason| view! { <li>{reason}</li> }).collect_view()}</ul></li> }
    };
    let key = view! {
        <p><b>{answer}</b></p>
        <p>{t!("log-question-rule")}</p>
        <ul class="candidate-votes">{candidates.into_iter().map(solution).collect_view()}</ul>
    };
    view! {
        {warnings.into_iter().map(|warning| view! { <p class="homework-warning no-print" role="alert">{warning}</p> }).collect_view()}
        {question_sheet(t!("log-question-title"), question.into_any(), key.into_any(), false)}
    }
}

fn log_tables(nodes: &[NodeLog]) -> AnyView {
    let length = nodes.iter().map(|node| node.terms.len()).max().unwrap_or(0);
    let ends_in = |range: &Range<usize>| nodes.iter().any(|node| range.contains(&node.terms.len().wrapping_sub(1)));
    let ranges = (0..length).step_by(COLUMNS).map(|start| start..length.min(start + COLUMNS));
    let shown = ranges.filter(|range| length <= MAX_TABLES * COLUMNS || ends_in(range));
    shown.map(|range| log_table(nodes, &range)).collect_view().into_any()
}

/// The entries at the offsets in `range`.
fn log_table(nodes: &[NodeLog], range: &Range<usize>) -> AnyView {
    let row = |node: &NodeLog| {
        let name = node.absence.map_or_else(|| node.name.clone(), |absence| format!("{} ({absence})", node.name));
        let cell = |offset: usize| view! { <td>{node.terms.get(offset).map(u64::to_string)}</td> };
        view! { <tr><th scope="row">{name}</th>{range.clone().map(cell).collect_view()}</tr> }
    };
    let indexes = range.clone().map(|offset| view! { <th scope="col">{(offset + 1).to_string()}</th> });
    view! {
        <div class="printed-logs" tabindex="0" role="group" aria-label=t!("log-question-logs")>
            <table>
                <thead><tr><th scope="col">{t!("board-index")}</th>{indexes.collect_view()}</tr></thead>
                <tbody>{nodes.iter().map(row).collect_view()}</tbody>
            </table>
        </div>
    }
    .into_any()
}

//! Shows the log lines that support a statement, with the lines around them.

use crate::ui::features::log_import::reading::PASTED_FILE_NAME;
use conclave_logs::replay::{CitedPassage, ObservedRun, PassageLine};
use conclave_logs::report::Citation;
use conclave_text::t;
use leptos::prelude::*;

/// The file names and line numbers of `lines`. Clicking them reveals the lines themselves.
pub fn cited_lines(run: &ObservedRun, lines: &[Citation]) -> impl IntoView + use<> {
    (!lines.is_empty()).then(|| {
        view! {
            <details class="logs-cited">
                <summary>{describe_places(lines)}</summary>
                {run.cited_passages(lines).into_iter().map(passage_view).collect_view()}
            </details>
        }
    })
}

fn passage_view(CitedPassage { file, lines }: CitedPassage) -> impl IntoView {
    let file = (file != PASTED_FILE_NAME).then(|| view! { <b>{file}</b> });
    view! { <div class="logs-passage">{file}{lines.into_iter().map(line_view).collect_view()}</div> }
}

fn line_view(PassageLine { number, text, is_cited }: PassageLine) -> impl IntoView {
    let (class, number) = match is_cited {
        true => ("logs-quote", view! { <mark>{number}</mark> }.into_any()),
        false => ("logs-context", view! { <span>{number}</span> }.into_any()),
    };
    view! { <p class=class>{number}<code>{text}</code></p> }
}

/// Lists line numbers by file, as in `n1.log, lines 3, 8; n2.log, line 5`. Pasted text has no file name.
fn describe_places(lines: &[Citation]) -> String {
    let describe_file = |lines: &[Citation]| {
        let numbers = lines.iter().map(|cited| cited.line.to_string()).collect::<Vec<_>>().join(", ");
        match lines[0].file.as_str() {
            PASTED_FILE_NAME => t!("logs-cited-pasted", count = lines.len(), numbers),
            file => t!("logs-cited-file", file, count = lines.len(), numbers),
        }
    };
    lines.chunk_by(|a, b| a.file == b.file).map(describe_file).collect::<Vec<_>>().join("; ")
}

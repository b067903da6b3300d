//! Exports a time span as a Mermaid sequence diagram, which GitHub and many wikis render.

use super::sequence::{RowKind, SequenceDiagram};
use super::svg_document::ExportContext;
use crate::model::format_ms;
use crate::picture::Font;
use crate::span::{ExportError, TimeSpan};
use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;
use conclave_text::messages::captions::{disabled_rules_note, participant, time_range};
use conclave_text::{printable_char, t};
use std::fmt::Write;

const MAX_NOTE_PX: f64 = 420.0;

/// Formats `span` as Mermaid source.
///
/// # Errors
/// Fails if `SequenceDiagram::from_recording` fails.
pub fn export_mermaid(recording: &Recording, span: TimeSpan, context: &ExportContext) -> Result<String, ExportError> {
    let diagram = SequenceDiagram::from_recording(recording, span, context)?;
    let source = format!("{}, {}", context.signature(), time_range(span.from, span.to));
    let title = match recording.scenario.title.trim() {
        "" => source.clone(),
        title => format!("{title}{}", disabled_rules_note(&context.words, &context.disabled_rules)),
    };
    let names = diagram.participant_names(&recording.scenario);
    let options = MermaidOptions { title: &title, names: &names, format_time: &format_ms, link: &context.link };
    let attribution = if title == source { String::new() } else { format!("    %% {source}\n") };
    Ok(format_mermaid(&diagram, &options) + &attribution)
}

/// The labels and the time format of a Mermaid diagram.
pub struct MermaidOptions<'a> {
    pub title: &'a str,
    /// Display names of the participants.
    pub names: &'a [String],
    pub format_time: &'a dyn Fn(Micros) -> String,
    pub link: &'a str,
}

pub fn format_mermaid(diagram: &SequenceDiagram, options: &MermaidOptions) -> String {
    let time = options.format_time;
    let mut text = format!("---\ntitle: \"{}\"\n---\nsequenceDiagram\n", escape_title(options.title));
    if !diagram.description.is_empty() {
        let _ = writeln!(text, "    accDescr: {}", escape_mermaid(&diagram.description));
    }
    for (process, name) in diagram.participants.iter().zip(options.names) {
        let id = participant(*process);
        let alias = if *name == id { String::new() } else { format!(" as {}", escape_mermaid(name)) };
        let _ = writeln!(text, "    participant {id}{alias}");
    }
    let all = match diagram.participants.as_slice() {
        [first, .., last] => format!("{},{}", participant(*first), participant(*last)),
        one => one.first().map_or_else(String::new, |process| participant(*process)),
    };
    let mut in_flight = String::new();
    for row in &diagram.rows {
        match &row.kind {
            RowKind::Note { process, text: note, .. } => {
                let over = process.map_or_else(|| all.clone(), participant);
                let _ = writeln!(text, "    Note over {over}: {}: {}", time(row.at), escape_mermaid(note));
            }
            RowKind::Caption(caption) => {
                let _ = writeln!(text, "    Note over {all}: {}", wrap_note(caption));
            }
            RowKind::Ended { message } => {
                let arrow = &diagram.arrows[*message];
                let sent = arrow.sent.map_or_else(|| t!("picture-sent-earlier").into(), time);
                let arrowhead = if arrow.lost { "--x" } else { "->>" };
                let when = if arrow.sent == Some(row.at) {
                    sent
                } else {
                    t!("action-value-range", low = sent, high = time(row.at))
                };
                let (from, to) = (participant(arrow.from), participant(arrow.to));
                let _ = writeln!(text, "    {from}{arrowhead}{to}: {} [{when}]", escape_mermaid(&arrow.label));
            }
            RowKind::Sent { message } => {
                let arrow = &diagram.arrows[*message];
                // Mermaid arrows are horizontal, so a message is listed when it ends. One that is still in flight
                // comes last, because it has had no effect yet.
                if arrow.ended.is_none() {
                    let (arrowhead, suffix) =
                        if arrow.lost { ("--x", "") } else { ("-)", t!("picture-still-in-flight")) };
                    let (from, to) = (participant(arrow.from), participant(arrow.to));
                    let label = escape_mermaid(&arrow.label);
                    let list = if arrow.lost { &mut text } else { &mut in_flight };
                    let _ = writeln!(list, "    {from}{arrowhead}{to}: {label} [{}{suffix}]", time(row.at));
                }
            }
        }
    }
    text += &in_flight;
    for omitted in diagram.omissions() {
        let _ = writeln!(text, "    Note over {all}: {}", escape_mermaid(&omitted));
    }
    // Put the URL in a comment, because visible text would widen the diagram to its length.
    if !options.link.is_empty() {
        let _ = writeln!(text, "    %% {}", options.link.replace(['{', '}'], ""));
    }
    text
}

/// Escapes a note and breaks it into lines, because Mermaid would widen the diagram to fit it on one.
fn wrap_note(text: &str) -> String {
    let lines = Font::regular(16.0).wrap(text, MAX_NOTE_PX);
    lines.iter().map(|line| escape_mermaid(line)).collect::<Vec<_>>().join("<br/>")
}

/// Escapes the title, which is a YAML string. Mermaid doesn't decode entity codes there.
fn escape_title(title: &str) -> String {
    let escape = |ch: char| match ch {
        // Mermaid would read a tag such as <b> as HTML. An invisible word joiner keeps it text.
        '<' => "\\u003c\\u2060".to_owned(),
        '>' | '"' | '&' | '%' | '\\' | '`' | '$' => format!("\\u{:04x}", u32::from(ch)),
        _ => printable_char(ch).into(),
    };
    title.chars().map(escape).collect()
}

/// Replaces characters that are special in Mermaid or HTML with numeric entity codes.
fn escape_mermaid(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for ch in text.chars() {
        match ch {
            '#' | ';' | '<' | '>' | '"' | '&' | '%' | '\\' | '`' | '$' => {
                let _ = write!(out, "#{};", u32::from(ch));
            }
            _ => out.push(printable_char(ch)),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_mermaid_and_html_syntax() {
        assert_eq!(escape_mermaid("a;b #1 <i>\n\"x\""), "a#59;b #35;1 #60;i#62; #34;x#34;");
    }
}

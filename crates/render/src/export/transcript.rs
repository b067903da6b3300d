//! Exports a time span as a plain text transcript.

use super::svg_document::ExportContext;
use crate::span::{ExportError, TimeSpan, replay_span};
use conclave_engine::playback::Recording;
use conclave_engine::sim::Micros;
use conclave_text::headline::headline;
use conclave_text::messages::captions::{omitted_events, quote, time_range};
use conclave_text::{describe_event, format_instant, printable};
use std::fmt::Write;

/// Lists the events and captions in `span`, one per line. Routine events are only counted.
///
/// # Errors
/// Fails if `replay_span` fails.
pub fn export_transcript(
    recording: &Recording,
    span: TimeSpan,
    context: &ExportContext,
) -> Result<String, ExportError> {
    let end = replay_span(recording, span, |_| {})?;
    let mut text = format!("{}, {}\n", context.signature(), time_range(span.from, span.to));
    let caption_line = |(at, caption): (Micros, &str)| format!("{:>9} ms  {}\n", format_instant(at), quote(caption));
    let mut captions = context.captions.within(span.from, span.to).peekable();
    if !context.link.is_empty() {
        let _ = writeln!(text, "{}", context.link);
    }
    text.push('\n');
    let mut routine_count = 0;
    for event in end.history().events().filter(|event| event.at >= span.from && event.at <= span.to) {
        text.extend(std::iter::from_fn(|| captions.next_if(|&(at, _)| at < event.at)).map(caption_line));
        let line = describe_event(&context.words, end.as_ref(), event);
        if line.routine {
            routine_count += 1;
            continue;
        }
        let _ = writeln!(text, "{:>9} ms  {}", format_instant(event.at), printable(&line.text));
    }
    text.extend(captions.map(caption_line));
    let summary = headline(&context.words, end.as_ref());
    let _ = writeln!(text, "\n{}. {}", printable(&summary.title), printable(&summary.details));
    if routine_count > 0 {
        let _ = writeln!(text, "{}", omitted_events(routine_count));
    }
    Ok(text)
}

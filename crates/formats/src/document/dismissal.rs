//! Lets an author dismiss a warning with a comment on the line that it names, or on a line of its own above that.

use super::DocumentError;

const MARKER: &str = "ignore-warning";

/// Removes the warnings about `text` that its author has dismissed.
pub fn remove_dismissed(warnings: &mut Vec<DocumentError>, text: &str) {
    for (line, number) in text.replace("\r\n", "\n").split(['\n', '\r']).zip(1..) {
        let Some(code) = text_before_marker(line) else { continue };
        let last = number + u32::from(code.trim().is_empty());
        // A code block's options are on line 0, which can't have a comment.
        let first = if number == 1 { 0 } else { number };
        warnings.retain(|warning| !(first..=last).contains(&warning.line));
    }
}

/// `None` unless the marker starts a YAML or JSON comment. A reason may follow it.
fn text_before_marker(line: &str) -> Option<&str> {
    let before = line.rsplit_once(MARKER)?.0.trim_end();
    let code = before.strip_suffix('#').or_else(|| before.strip_suffix("//"))?;
    let quotes = code.matches('"').count() - code.matches("\\\"").count();
    quotes.is_multiple_of(2).then_some(code)
}

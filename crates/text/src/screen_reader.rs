//! Prepares announcements for screen readers.

use crate::t;

/// Rewrites node names and units for speech: `N3 waits 96 ms` becomes `N 3 waits 96 milliseconds`.
pub fn to_speech(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 24);
    let chars: Vec<char> = text.chars().collect();
    let mut index = 0;
    while index < chars.len() {
        let ch = chars[index];
        let after = chars.get(index + 1).copied();
        let starts_word = index == 0 || !is_word_char(chars[index - 1]);
        match ch {
            'N' | 'S' if starts_word && after.is_some_and(|next| next.is_ascii_digit()) => {
                out.push(ch);
                out.push(' ');
            }
            '\u{202f}' => {}
            'm' if starts_word && ends_word(&chars, index, "ms") => {
                out.push_str(t!("spoken-milliseconds"));
                index += 1;
            }
            'µ' if starts_word && ends_word(&chars, index, "µs") => {
                out.push_str(t!("spoken-microseconds"));
                index += 1;
            }
            '|' => out.push_str(t!("spoken-partition-separator")),
            _ => out.push(ch),
        }
        index += 1;
    }
    out
}

fn ends_word(chars: &[char], start: usize, unit: &str) -> bool {
    let matches = unit.chars().enumerate().all(|(offset, ch)| chars.get(start + offset) == Some(&ch));
    matches && chars.get(start + unit.chars().count()).is_none_or(|&next| !is_word_char(next))
}

/// ASCII letters and digits, and any non-ASCII character other than typographic punctuation.
fn is_word_char(ch: char) -> bool {
    let is_punctuation = matches!(ch, '\u{202f}' | '–' | '—' | '·' | '×' | '−' | '…' | '“' | '”' | '‘' | '’');
    ch.is_ascii_alphanumeric() || !ch.is_ascii() && !is_punctuation
}

/// Merges queued screen reader announcements. Two are joined; more become a count followed by the latest one.
pub fn merge_announcements(pending: &[String]) -> Option<String> {
    let last = pending.last()?;
    match pending.len() {
        1 => Some(last.clone()),
        2 => Some(format!("{} {last}", pending[0])),
        count => Some(t!("spoken-more-events", count = count - 1, latest = last)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_units_are_spelled_out() {
        assert_eq!(to_speech("N3 waits 1\u{202f}046 ms for S2."), "N 3 waits 1046 milliseconds for S 2.");
        assert_eq!(to_speech("Terms and NAMES stay."), "Terms and NAMES stay.");
    }

    #[test]
    fn queued_announcements_are_merged() {
        assert_eq!(merge_announcements(&[]), None);
        assert_eq!(merge_announcements(&["a.".into(), "b.".into(), "c.".into()]).as_deref(), Some("2 more events. c."));
    }
}

//! Recognizes the lines that stand for omitted lines, such as `...` or `<snip>`.

/// The punctuation around the words of a mark.
const DECORATION: [char; 16] = ['.', '…', '⋮', '[', ']', '<', '>', '(', ')', '-', '*', '#', '/', '~', '=', ' '];

const KEYWORDS: [&str; 14] = [
    "snip",
    "snipped",
    "omitted",
    "truncated",
    "skip",
    "skipped",
    "skipping",
    "elided",
    "cut",
    "trimmed",
    "repeats",
    "repeated",
    "lines",
    "later",
];

const MAX_MARK_BYTES: usize = 200;

/// Whether `text`, a line without a timestamp, says that lines were left out in its place.
pub fn is_omission(text: &str) -> bool {
    let text = text.trim_ascii();
    if text.len() > MAX_MARK_BYTES || !text.starts_with(DECORATION) && !text.eq_ignore_ascii_case("snip") {
        return false;
    }
    let inner = text.trim_matches(DECORATION);
    let has = |wanted: &str| inner.split(DECORATION).any(|word| word.eq_ignore_ascii_case(wanted));
    match inner {
        // grep prints `--` between groups of matches.
        "" => text == "--" || text.contains(['.', '…', '⋮']),
        // Java, Go and Python shorten their own stack traces.
        _ => KEYWORDS.into_iter().any(has) && !has("frames") && !inner.starts_with("Previous line"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_differ_from_rules_and_stack_traces() {
        for mark in ["...", "  ......", ".", "…", "[...]", "(...)", "<snip>", "--", "-- SNIP --", "... 40 lines ..."]
        {
            assert!(is_omission(mark), "{mark}");
        }
        let others = ["", "---", "```", "\t... 12 more", "... 5 common frames omitted", "-- Reboot --", "Loading..."];
        for other in others {
            assert!(!is_omission(other), "{other}");
        }
    }
}

//! Helpers for matching log lines: patterns with placeholders, numbers and durations.

use crate::strings::{find_byte_where, find_substring, split_around};
use crate::time::{LogTime, SECOND};

/// Matches `text` against a pattern and returns the word captured by each `{}`. Trailing text is ignored. A pattern
/// that starts with `..` can match anywhere.
///
/// ```text
/// match_pattern("{} became leader at term {}", "a1 became leader at term 2") == Some(["a1", "2"])
/// ```
pub fn match_pattern<'t, const N: usize>(pattern: &str, text: &'t str) -> Option<[&'t str; N]> {
    let (first, mut pattern) = split_at_placeholder(pattern);
    let mut rest = match first.strip_prefix("..") {
        Some("") => {
            let start = text[..find_substring(split_at_placeholder(pattern).0, text)?].rfind(char::is_whitespace);
            text.get(start.map_or(0, |space| space + 1)..)?
        }
        Some(first) => split_around(first, text)?.1,
        None => text.strip_prefix(first)?,
    };
    let mut captures = [""; N];
    for capture in &mut captures {
        let (literal, after) = split_at_placeholder(pattern);
        let end = match literal {
            "" => find_byte_where(rest, ends_word).unwrap_or(rest.len()),
            literal => end_before(literal, rest)?,
        };
        *capture = &rest[..end];
        if capture.is_empty() || find_byte_where(capture, |byte| byte.is_ascii_whitespace()).is_some() {
            return None;
        }
        (rest, pattern) = (&rest[end + literal.len()..], after);
    }
    Some(captures)
}

/// The parts of a pattern before and after its first `{}`.
fn split_at_placeholder(pattern: &str) -> (&str, &str) {
    split_around("{}", pattern).unwrap_or((pattern, ""))
}

/// The byte offset of the first `literal` in `text`, or `None` if it is absent or any whitespace comes before it.
fn end_before(literal: &str, text: &str) -> Option<usize> {
    let (literal, text) = (literal.as_bytes(), text.as_bytes());
    for (at, &byte) in text.iter().enumerate() {
        if byte == literal[0] && text[at..].starts_with(literal) {
            return Some(at);
        }
        if byte.is_ascii_whitespace() {
            return None;
        }
    }
    None
}

fn ends_word(byte: u8) -> bool {
    byte.is_ascii_whitespace() || matches!(byte, b',' | b';' | b')' | b']' | b'}' | b'"')
}

/// Parses a decimal or hexadecimal integer, such as `12` or `0x1c`.
pub fn parse_number(text: &str) -> Option<u64> {
    match text.strip_prefix("0x") {
        Some(digits) => u64::from_str_radix(digits, 16).ok(),
        None => text.parse().ok(),
    }
}

/// Parses a duration such as `1s`, `1.5s`, `500ms` or `1m0.15s` into microseconds.
pub fn parse_duration(text: &str) -> Option<LogTime> {
    let (mut rest, mut sum) = (text, None);
    while !rest.is_empty() {
        let (number, after) = rest.split_at(find_byte_where(rest, |byte| !byte.is_ascii_digit() && byte != b'.')?);
        let (unit, next) = after.split_at(find_byte_where(after, |byte| byte.is_ascii_digit()).unwrap_or(after.len()));
        let unit = match unit {
            "h" => 3600 * SECOND,
            "m" => 60 * SECOND,
            "s" => SECOND,
            "ms" => SECOND / 1000,
            "\u{b5}s" | "us" => 1,
            _ => return None,
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
        let fraction = &fraction[..fraction.len().min(6)];
        let fraction_us = unit * fraction.parse::<LogTime>().ok()? / 10_i64.pow(fraction.len() as u32);
        sum = whole.parse::<LogTime>().ok()?.checked_mul(unit)?.checked_add(fraction_us)?.checked_add(sum.unwrap_or(0));
        rest = next;
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_match_single_words() {
        assert_eq!(match_pattern("{} became leader at term {}", "a1 became leader at term 2"), Some(["a1", "2"]));
        assert_eq!(match_pattern::<2>("{} became leader at term {}", "he says a1 became leader at term 2"), None);
        assert_eq!(match_pattern("..{} is a follower", "INFO pod-1 is a follower"), Some(["pod-1"]));
        assert_eq!(match_pattern("..held by {} and", "lease held by pod-1 and has"), Some(["pod-1"]));
        assert_eq!(match_pattern("LEADING", "LEADING - LEADER ELECTION TOOK"), Some([]));
    }

    #[test]
    fn parses_durations() {
        assert_eq!(
            ["1s", "1.5s", "500ms", "1m0.25s", "0.1"].map(parse_duration),
            [Some(SECOND), Some(3 * SECOND / 2), Some(SECOND / 2), Some(60 * SECOND + SECOND / 4), None]
        );
    }
}

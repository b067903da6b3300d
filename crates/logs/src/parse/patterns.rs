//! Helpers for matching log lines: substring search, patterns with placeholders, fields, numbers and durations.

use crate::split::timestamp::{LogTime, SECOND};
use std::borrow::Cow;

/// The byte offset of the first `needle` in `text`. This runs on every line, and `str::find` is tuned for long inputs
/// and slow in the size-optimized web build.
pub fn find_substring(needle: &str, text: &str) -> Option<usize> {
    let (needle, text) = (needle.as_bytes(), text.as_bytes());
    // Searching for a rare byte yields few false candidates.
    let rare_index = needle.iter().position(|&byte| is_rare(byte)).unwrap_or(0);
    let byte = *needle.get(rare_index)?;
    let mut from = rare_index;
    loop {
        let at = find_byte(byte, text, from)?;
        if text[at - rare_index..].starts_with(needle) {
            return Some(at - rare_index);
        }
        from = at + 1;
    }
}

/// The offset of the first `byte` at or after `from`, comparing eight bytes at a time.
fn find_byte(byte: u8, text: &[u8], from: usize) -> Option<usize> {
    const ONES: u64 = 0x0101_0101_0101_0101;
    let repeated = ONES * u64::from(byte);
    let mut at = from;
    while let Some(chunk) = text.get(at..)?.first_chunk() {
        let diff = u64::from_le_bytes(*chunk) ^ repeated;
        let zero_bytes = diff.wrapping_sub(ONES) & !diff & (ONES << 7);
        if zero_bytes != 0 {
            return Some(at + zero_bytes.trailing_zeros() as usize / 8);
        }
        at += 8;
    }
    while at < text.len() {
        if text[at] == byte {
            return Some(at);
        }
        at += 1;
    }
    None
}

/// The offset of the first byte that satisfies `predicate`.
pub fn find_byte_where(text: &str, predicate: impl Fn(u8) -> bool) -> Option<usize> {
    text.as_bytes().iter().position(|&byte| predicate(byte))
}

fn is_rare(byte: u8) -> bool {
    !matches!(
        byte,
        b' ' | b'"' | b':' | b'.' | b'-' | b'a' | b'c' | b'd' | b'e' | b'i' | b'l' | b'n' | b'o' | b'r' | b's' | b't'
    )
}

pub fn contains(needle: &str, text: &str) -> bool {
    find_substring(needle, text).is_some()
}

/// The text before and after the first `needle`.
pub fn split_around<'t>(needle: &str, text: &'t str) -> Option<(&'t str, &'t str)> {
    let at = find_substring(needle, text)?;
    Some((&text[..at], &text[at + needle.len()..]))
}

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

/// The offset of `literal`, if no whitespace precedes it.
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

/// The value of a field written as `"name":"value"`, `"name":3`, `name="some value"` or `name=value`.
pub fn field_value<'t>(name: &str, text: &'t str) -> Option<Cow<'t, str>> {
    let mut from = 0;
    loop {
        let at = from + find_substring(name, &text[from..])?;
        let (before, after) = (text[..at].chars().next_back(), &text[at + name.len()..]);
        let rest = match before {
            Some('"') => after.strip_prefix("\":").map(str::trim_start),
            None | Some(' ' | '{' | '\t') => after.strip_prefix('='),
            _ => None,
        };
        if let Some(rest) = rest {
            return match rest.trim_start().strip_prefix('"') {
                Some(quoted) => unescape_quoted(quoted),
                None => Some(Cow::Borrowed(&rest[..find_byte_where(rest, ends_value).unwrap_or(rest.len())])),
            };
        }
        from = at + name.len();
    }
}

fn ends_value(byte: u8) -> bool {
    matches!(byte, b' ' | b',' | b'}' | b']')
}

/// The unescaped text up to the closing quote, or `None` if that quote is missing.
fn unescape_quoted(text: &str) -> Option<Cow<'_, str>> {
    let mut out = String::new();
    let mut rest = text;
    loop {
        let end = find_byte_where(rest, |byte| matches!(byte, b'"' | b'\\'))?;
        if rest[end..].starts_with('"') {
            if out.is_empty() {
                return Some(Cow::Borrowed(&rest[..end]));
            }
            out.push_str(&rest[..end]);
            return Some(Cow::Owned(out));
        }
        out.push_str(&rest[..end]);
        let escaped = rest[end + 1..].chars().next()?;
        out.push(match escaped {
            'n' => '\n',
            't' => '\t',
            other => other,
        });
        rest = &rest[end + 1 + escaped.len_utf8()..];
    }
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
    fn parses_json_fields_key_value_fields_and_durations() {
        assert_eq!(field_value("msg", r#"{"a":"msg","msg":"say \"x\"","n":3}"#).as_deref(), Some("say \"x\""));
        assert_eq!(field_value("n", r#"{"msg":"x","n":3}"#).as_deref(), Some("3"));
        assert_eq!(field_value("n", r#"{"msg": "x", "n": 3}"#).as_deref(), Some("3"));
        assert_eq!(
            field_value("leader", r#"state: leader="Node at a [Leader]" term=2"#).as_deref(),
            Some("Node at a [Leader]")
        );
        assert_eq!(field_value("term", "x: last-term=1 term=2").as_deref(), Some("2"));
        assert_eq!(field_value("msg", r#"{"msg":"cut o"#), None);
        assert_eq!(
            ["1s", "1.5s", "500ms", "1m0.25s", "0.1"].map(parse_duration),
            [Some(SECOND), Some(3 * SECOND / 2), Some(SECOND / 2), Some(60 * SECOND + SECOND / 4), None]
        );
    }
}

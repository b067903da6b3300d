//! Parses the timestamp formats that appear in logs.

use crate::time::{LogTime, SECOND};
use jiff::civil::DateTime;
use jiff::tz::Offset;

const DAY: LogTime = 86_400 * SECOND;
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Parses a leading timestamp and returns it with the remaining text. A missing zone means UTC. A missing year is the
/// latest one that does not put the time after `now`.
pub fn parse_timestamp(text: &str, now: LogTime) -> Option<(LogTime, &str)> {
    match text.as_bytes().first()? {
        b'0'..=b'9' => parse_iso(text).or_else(|| parse_day_month(text, now)).or_else(|| parse_unix(text)),
        b'I' | b'W' | b'E' | b'F' if text.as_bytes().get(1).is_some_and(u8::is_ascii_digit) => parse_klog(text, now),
        b'A'..=b'Z' => parse_month_day(text, now).or_else(|| parse_iso(strip_weekday(text)?)),
        _ => None,
    }
}

struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    fn number(&mut self, max_digits: usize) -> Option<i32> {
        let end = self.0.bytes().take(max_digits).take_while(u8::is_ascii_digit).count();
        let number = self.0[..end].parse().ok()?;
        self.0 = &self.0[end..];
        Some(number)
    }

    fn skip(&mut self, one_of: &[char]) -> Option<()> {
        self.0 = self.0.strip_prefix(one_of)?;
        Some(())
    }

    /// Parses `23:35:45`, with an optional fraction, into microseconds since midnight.
    fn time_of_day(&mut self) -> Option<LogTime> {
        let hour = self.number(2)?;
        self.skip(&[':'])?;
        let minute = self.number(2)?;
        self.skip(&[':'])?;
        let second = self.number(2)?;
        if hour > 24 || minute > 59 || second > 60 {
            return None;
        }
        let mut at = i64::from(hour * 3600 + minute * 60 + second) * SECOND;
        if self.0.starts_with(['.', ',']) && self.0[1..].starts_with(|next: char| next.is_ascii_digit()) {
            let digits = self.0[1..].bytes().take_while(u8::is_ascii_digit).count();
            let fraction = &self.0[1..][..digits.min(6)];
            at += fraction.parse::<i64>().ok()? * 10_i64.pow(6 - fraction.len() as u32);
            self.0 = &self.0[1 + digits..];
        }
        Some(at)
    }

    /// Parses `Z`, ` UTC`, `+0530` or `-08:00`. Returns 0 if no zone follows.
    fn utc_offset(&mut self) -> LogTime {
        if let Some(rest) = self.0.strip_prefix('Z').or_else(|| self.0.strip_prefix(" UTC")) {
            self.0 = rest;
            return 0;
        }
        let mut lookahead = Cursor(self.0.strip_prefix(' ').unwrap_or(self.0));
        let sign = match lookahead.0.chars().next() {
            Some('+') => 1,
            Some('-') => -1,
            _ => return 0,
        };
        lookahead.0 = &lookahead.0[1..];
        let Some(hours) = lookahead.number(2) else { return 0 };
        let _ = lookahead.skip(&[':']);
        let Some(minutes) = lookahead.number(2).filter(|_| hours < 15) else { return 0 };
        self.0 = lookahead.0;
        sign * i64::from(hours * 3600 + minutes * 60) * SECOND
    }
}

fn midnight(year: i32, month: i32, day: i32) -> Option<LogTime> {
    let date = DateTime::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?, 0, 0, 0, 0).ok()?;
    Some(Offset::UTC.to_timestamp(date).ok()?.as_microsecond())
}

/// Places a date in the latest year in which it is not after `now`, allowing a day of clock skew.
fn infer_year(now: LogTime, month: i32, day: i32, time_of_day: LogTime) -> Option<LogTime> {
    let year = i32::from(Offset::UTC.to_datetime(jiff::Timestamp::from_microsecond(now).ok()?).year());
    let dates = (0..5).filter_map(|years_ago| midnight(year + 1 - years_ago, month, day));
    dates.map(|date| date + time_of_day).find(|&at| at <= now + DAY)
}

/// Parses `2026-12-18T23:35:45.119Z`, `2026-12-18 23:44:06,890` or `2026/12/18 23:47:45.593850`.
fn parse_iso(text: &str) -> Option<(LogTime, &str)> {
    let mut cursor = Cursor(text);
    let year = cursor.number(4).filter(|&year| year > 1900)?;
    cursor.skip(&['-', '/'])?;
    let month = cursor.number(2)?;
    cursor.skip(&['-', '/'])?;
    let day = cursor.number(2)?;
    cursor.skip(&['T', ' ', '_'])?;
    let at = midnight(year, month, day)? + cursor.time_of_day()?;
    Some((at - cursor.utc_offset(), cursor.0))
}

/// Parses `18 Dec 2026 23:38:59.834` or `18 Dec 23:38:59.834`.
fn parse_day_month(text: &str, now: LogTime) -> Option<(LogTime, &str)> {
    let mut cursor = Cursor(text);
    let day = cursor.number(2)?;
    cursor.skip(&[' '])?;
    let month = parse_month(&mut cursor)?;
    cursor.skip(&[' '])?;
    let year = Cursor(cursor.0).number(4).filter(|_| cursor.0.as_bytes().get(4) == Some(&b' '));
    if let Some(year) = year {
        cursor.0 = &cursor.0[5..];
        return Some((midnight(year, month, day)? + cursor.time_of_day()?, cursor.0));
    }
    Some((infer_year(now, month, day, cursor.time_of_day()?)?, cursor.0))
}

/// Strips the weekday from `Fri 2026-12-18 23:44:06 UTC` (`journalctl -o short-full`).
fn strip_weekday(text: &str) -> Option<&str> {
    ["Mon ", "Tue ", "Wed ", "Thu ", "Fri ", "Sat ", "Sun "].iter().find_map(|day| text.strip_prefix(*day))
}

/// Parses `Dec 18 23:44:06`, `Dec  8 23:44:06.123456` or Kibana's `Dec 18, 2026 @ 23:44:06.123`.
fn parse_month_day(text: &str, now: LogTime) -> Option<(LogTime, &str)> {
    let mut cursor = Cursor(text);
    let month = parse_month(&mut cursor)?;
    cursor.skip(&[' '])?;
    let _ = cursor.skip(&[' ']);
    let day = cursor.number(2)?;
    if let Some(rest) = cursor.0.strip_prefix(", ") {
        cursor.0 = rest;
        let date = midnight(cursor.number(4)?, month, day)?;
        cursor.0 = cursor.0.strip_prefix(" @ ")?;
        return Some((date + cursor.time_of_day()?, cursor.0));
    }
    cursor.skip(&[' '])?;
    Some((infer_year(now, month, day, cursor.time_of_day()?)?, cursor.0))
}

fn parse_month(cursor: &mut Cursor) -> Option<i32> {
    let month = 1 + MONTHS.iter().position(|month| cursor.0.starts_with(month))?;
    cursor.0 = &cursor.0[3..];
    i32::try_from(month).ok()
}

/// Parses a Kubernetes klog timestamp (`I1218 23:45:49.402000`). Returns the time and the rest of `text`.
fn parse_klog(text: &str, now: LogTime) -> Option<(LogTime, &str)> {
    let mut cursor = Cursor(&text[1..]);
    let (month, day) = (cursor.number(2)?, cursor.number(2)?);
    cursor.skip(&[' '])?;
    Some((infer_year(now, month, day, cursor.time_of_day()?)?, cursor.0))
}

/// Parses a leading Unix timestamp in seconds (`1712329729.6024537`) or milliseconds (`1712329729602.4537`). Returns
/// the time and the rest of `text`.
fn parse_unix(text: &str) -> Option<(LogTime, &str)> {
    let count_digits = |text: &str| text.bytes().take_while(u8::is_ascii_digit).count();
    let (whole, rest) = text.split_at(count_digits(text));
    let (fraction, rest) = match rest.strip_prefix('.') {
        Some(rest) => rest.split_at(count_digits(rest)),
        None => ("", rest),
    };
    if whole.len() != 13 && (whole.len() != 10 || fraction.is_empty()) {
        return None;
    }
    let (seconds, micros) = whole.split_at(10);
    let micros = micros.bytes().chain(fraction.bytes()).chain(std::iter::repeat(b'0')).take(6);
    let micros = micros.fold(0, |sum, digit| 10 * sum + LogTime::from(digit - b'0'));
    Some((seconds.parse::<LogTime>().ok()? * SECOND + micros, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_formats_parse_to_the_same_instant() {
        let now = 1_797_700_000 * SECOND;
        let expected = 1_797_636_945_119_000;
        for text in [
            "2026-12-18T23:35:45.119Z|",
            "2026-12-18T23:35:45.119000123Z|",
            "2026-12-18 23:35:45,119|",
            "2026-12-18 23:35:45.119 UTC|",
            "Fri 2026-12-18 23:35:45.119 UTC|",
            "2026-12-19T05:05:45.119+0530|",
            "2026-12-18T15:35:45.119-08:00|",
            "2026/12/18 23:35:45.119000|",
            "18 Dec 2026 23:35:45.119|",
            "18 Dec 23:35:45.119|",
            "Dec 18 23:35:45.119|",
            "Dec 18, 2026 @ 23:35:45.119|",
            "I1218 23:35:45.119000|",
            "1797636945.119|",
            "1797636945119|",
            "1797636945119.0001|",
        ] {
            assert_eq!(parse_timestamp(text, now), Some((expected, "|")), "{text}");
        }
        let before_new_year = parse_timestamp("Dec 31 23:59:59", 1_798_761_700 * SECOND);
        assert_eq!(before_new_year, Some((1_798_761_599 * SECOND, "")));
        for text in ["", "2026", "99 Dec", "2026-13-41 00:00:00", "Dec", "I12", "18 Dec é", "Decé 18"] {
            assert_eq!(parse_timestamp(text, now), None, "{text}");
        }
    }
}

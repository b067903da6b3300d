//! Parses and formats the playback parameters of a URL, such as `t=2.5s` and `speed=1/20`. See `docs/links.md`.

use crate::document::parse_duration;
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::{END_OF_TIME, MILLISECOND, Micros};

/// Parses `2.5s`, `800ms` or a bare number of milliseconds.
pub fn parse_time(text: &str) -> Option<Micros> {
    match text.parse::<u64>() {
        Ok(milliseconds) => milliseconds.checked_mul(MILLISECOND).filter(|&at| at <= END_OF_TIME),
        Err(_) => parse_duration(text).ok(),
    }
}

/// Parses a time, `e73` (just after event 73) or `end`.
pub(crate) fn parse_position(text: &str) -> Option<SeekTarget> {
    match text.strip_prefix('e') {
        Some("nd") => Some(SeekTarget::End),
        Some(event) => event.parse().ok().map(SeekTarget::Event),
        None => parse_time(text).map(SeekTarget::At),
    }
}

/// Formats a time in milliseconds, with a unit only if there is a fraction: `858`, `858.123ms`.
pub fn format_url_time(at: Micros) -> String {
    match at % MILLISECOND {
        0 => (at / MILLISECOND).to_string(),
        rest => format!("{}.{rest:03}ms", at / MILLISECOND),
    }
}

/// Formats a playback position for a URL: a time, `e73` (event 73) or `end`. A `Moment` is reduced to its time.
pub(crate) fn format_position(at: SeekTarget) -> String {
    match at {
        SeekTarget::At(at) | SeekTarget::Moment(Moment { at, .. }) => format_url_time(at),
        SeekTarget::Event(event) => format!("e{event}"),
        SeekTarget::End => "end".into(),
    }
}

/// Parses a playback speed such as `0.05`, `1/20`, `1:20` or `2` into a nonzero (numerator, denominator).
pub fn parse_speed(text: &str) -> Option<(u64, u64)> {
    let integer = |text: &str| text.parse::<u32>().ok().map(u64::from);
    let (numerator, denominator) = match (text.split_once(['/', ':']), text.split_once('.')) {
        (Some((numerator, denominator)), _) => (integer(numerator)?, integer(denominator)?),
        (None, Some((before, after))) if after.len() <= 6 => {
            let denominator = 10u64.pow(after.len() as u32);
            (integer(before)? * denominator + integer(after)?, denominator)
        }
        (None, Some(_)) => return None,
        (None, None) => (integer(text)?, 1),
    };
    (numerator > 0 && denominator > 0).then_some((numerator, denominator))
}

/// The index of the playback speed in `known` that is closest by ratio to the given one. All speeds are fractions of
/// real time, as (numerator, denominator).
pub fn nearest_speed((numerator, denominator): (u64, u64), known: &[(u32, u32)]) -> usize {
    // The ratio of the faster speed to the slower one, in thousandths.
    let distance = |&(a, b): &(u32, u32)| {
        let (left, right) = (u128::from(numerator) * u128::from(b), u128::from(denominator) * u128::from(a));
        left.max(right) * 1_000 / left.min(right).max(1)
    };
    known.iter().enumerate().min_by_key(|(_, speed)| distance(speed)).map_or(0, |(index, _)| index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_times_events_and_end() {
        assert_eq!(parse_position("2.5s"), Some(SeekTarget::At(2_500_000)));
        assert_eq!(parse_position("1058"), Some(SeekTarget::At(1_058_000)));
        assert_eq!(parse_position("858.123ms"), Some(SeekTarget::At(858_123)));
        assert_eq!(parse_position("e73"), Some(SeekTarget::Event(73)));
        assert_eq!(parse_position("end"), Some(SeekTarget::End));
        for bad in ["", "soon", "e", "e-1", "-5", "2.5", "99999999999999999999", "18446744073709551615"] {
            assert_eq!(parse_position(bad), None, "{bad}");
        }
    }

    #[test]
    fn speeds_snap_to_the_nearest_supported_value() {
        let known = [(1, 1000), (1, 50), (1, 20), (1, 1), (10, 1)];
        for (text, index) in
            [("0.05", 2), ("1/20", 2), ("0.06", 2), ("1", 3), ("1.0", 3), ("1/999999", 0), ("4000000000", 4)]
        {
            assert_eq!(nearest_speed(parse_speed(text).expect(text), &known), index, "{text}");
        }
        for bad in ["", "fast", "0", "1/0", "0/5", "-1", "1e3", "0.00000001", "1/"] {
            assert_eq!(parse_speed(bad), None, "{bad}");
        }
    }
}

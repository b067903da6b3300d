//! Parses the values that users type next to a settings slider: `500`, `1.5 s`, `150-300 ms`, `5 %`, `1 MB`.

use crate::url::playback_parameters::parse_time;
use conclave_engine::sim::{FieldKind, Micros, Value};
use conclave_text::t;

/// Parses the text that a user typed for a setting. `None` if it is malformed or the value is out of bounds.
pub fn parse_setting_input(kind: FieldKind, text: &str) -> Option<Value> {
    let text: String = text.chars().filter(|c| !c.is_whitespace()).collect::<String>().to_ascii_lowercase();
    let value = match kind {
        FieldKind::Probability => Value::Probability(parse_percent(text.trim_end_matches('%'))?),
        FieldKind::Count { .. } => Value::Count(parse_count(&text)?),
        FieldKind::Duration { .. } => Value::Duration(parse_time(&normalize_commas(&text))?),
        FieldKind::Range { .. } => {
            let (low, high) = parse_range(&normalize_commas(&text))?;
            Value::Range(low, high)
        }
        FieldKind::Bool | FieldKind::Choice(_) => return None,
    };
    kind.accepts(value).then_some(value)
}

/// Normalizes commas. `1,5` has a decimal comma. `1,500` is fifteen hundred if the language groups digits with commas;
/// otherwise it is ambiguous, so it is left alone and later rejected.
fn normalize_commas(text: &str) -> String {
    let is_group = |part: &str| part.bytes().take_while(u8::is_ascii_digit).count() == 3;
    let after_commas = || text.split(',').skip(1);
    let ends_in_lone_zero = |part: &str| part.rsplit(|c: char| !c.is_ascii_digit()).next() == Some("0");
    if !after_commas().any(is_group) {
        text.replace(',', ".")
    } else if t!("number-group-separator") == ","
        && after_commas().all(is_group)
        && !text.rsplit(',').skip(1).any(ends_in_lone_zero)
    {
        text.replace(',', "")
    } else {
        text.to_owned()
    }
}

/// Parses an integer with an optional size unit. As in PostgreSQL, units are powers of 1,024.
fn parse_count(text: &str) -> Option<u64> {
    let units = [("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30), ("", 1)];
    let normalized = text.replace("ib", "b");
    let (count, multiplier) =
        units.iter().find_map(|(unit, multiplier)| Some((normalized.strip_suffix(unit)?, *multiplier)))?;
    count.parse::<u64>().ok()?.checked_mul(multiplier)
}

/// Parses a range of durations. A single duration sets both bounds, and the lower bound may omit its unit.
fn parse_range(text: &str) -> Option<(Micros, Micros)> {
    let Some((low, high)) = ["to", "..", "\u{2013}", "-"].iter().find_map(|separator| text.split_once(separator))
    else {
        return parse_time(text).map(|both| (both, both));
    };
    let unit = high.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let has_unit = low.ends_with(|c: char| !c.is_ascii_digit());
    let low = if has_unit { low.to_owned() } else { format!("{low}{unit}") };
    Some((parse_time(&low)?, parse_time(high)?)).filter(|(low, high)| low <= high)
}

/// Parses a percentage with up to four decimal places into parts per million.
fn parse_percent(text: &str) -> Option<u32> {
    let (integer, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if fraction.len() > 4 || !is_number(fraction) || !is_number(integer) || text.is_empty() {
        return None;
    }
    let integer: u32 = if integer.is_empty() { 0 } else { integer.parse().ok()? };
    let fraction: u32 = format!("{fraction:0<4}").parse().ok()?;
    integer.checked_mul(10_000)?.checked_add(fraction)
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::sim::{MILLISECOND, SECOND};
    use conclave_text::{format_duration, format_percent};

    const SPAN: FieldKind = FieldKind::Duration { low: MILLISECOND, high: 60 * SECOND };
    const RANGE: FieldKind = FieldKind::Range { low: MILLISECOND, high: 60 * SECOND };

    #[test]
    fn parses_typed_and_displayed_durations() {
        for (text, milliseconds) in
            [("500", 500), ("500 ms", 500), ("1.5 s", 1_500), ("1,5 s", 1_500), (&format_duration(2_500_000), 2_500)]
        {
            assert_eq!(parse_setting_input(SPAN, text), Some(Value::Duration(milliseconds * MILLISECOND)), "{text}");
        }
        for bad in ["", "soon", "-5", "0,015 s", "0", "2 min 3", "99999999 s"] {
            assert_eq!(parse_setting_input(SPAN, bad), None, "{bad}");
        }
    }

    #[test]
    fn range_may_give_its_unit_once() {
        let expected = Some(Value::Range(150 * MILLISECOND, 300 * MILLISECOND));
        for text in ["150-300", "150 to 300 ms", "150ms \u{2013} 300ms", "150..300ms", "0.15-0.3 s", "0,15-0,3 s"] {
            assert_eq!(parse_setting_input(RANGE, text), expected, "{text}");
        }
        assert_eq!(parse_setting_input(RANGE, "1 s"), Some(Value::Range(SECOND, SECOND)));
        assert_eq!(parse_setting_input(RANGE, "300-150"), None);
    }

    #[test]
    fn count_may_have_a_size_unit() {
        let bytes = FieldKind::Count { low: 0, high: 1 << 40 };
        for (text, number) in [("7", 7), ("1 MB", 1_048_576), ("1MiB", 1_048_576), ("16 kB", 16_384), ("2GB", 2 << 30)]
        {
            assert_eq!(parse_setting_input(bytes, text), Some(Value::Count(number)), "{text}");
        }
        for bad in ["MB", "5 ms", "-1", "99999999999999 GB"] {
            assert_eq!(parse_setting_input(bytes, bad), None, "{bad}");
        }
        assert_eq!(parse_setting_input(FieldKind::Count { low: 0, high: 25 }, "3 kB"), None);
    }

    #[test]
    fn probabilities_are_percentages() {
        for (text, probability) in
            [("5", 50_000), ("5 %", 50_000), ("0.1%", 1_000), ("0,25", 2_500), (&format_percent(300_000), 300_000)]
        {
            assert_eq!(
                parse_setting_input(FieldKind::Probability, text),
                Some(Value::Probability(probability)),
                "{text}"
            );
        }
        assert_eq!(parse_setting_input(FieldKind::Probability, "101 %"), None);
    }
}

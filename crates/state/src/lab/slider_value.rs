//! Maps a duration, a probability or a range of either to slider positions, and back.

use conclave_formats::document::{duration_to_string, parse_duration, parse_probability, probability_to_string};

/// The highest position of a slider's thumb (its handle). Positions start at 0.
pub const MAX_POSITION: u64 = 200;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SliderValue {
    /// One value, or a low and a high value, in microseconds or parts per million.
    pub values: Vec<u64>,
    max: u64,
    is_probability: bool,
}

impl SliderValue {
    /// Parses one duration or probability, or a range such as `1ms to 3ms`. `max` is the slider's highest value, in
    /// microseconds or parts per million. `None` if a slider can't represent the text.
    pub fn parse(text: &str, max: u64) -> Option<SliderValue> {
        let parts: Vec<&str> = text.split(" to ").flat_map(|part| part.split('–')).map(str::trim).collect();
        let durations: Option<Vec<u64>> = parts.iter().map(|part| parse_duration(part).ok()).collect();
        let probabilities =
            || parts.iter().map(|part| parse_probability(part).ok().map(u64::from)).collect::<Option<Vec<_>>>();
        let (values, is_probability) =
            durations.map(|durations| (durations, false)).or_else(|| Some((probabilities()?, true)))?;
        (matches!(values.len(), 1 | 2) && max > 0).then_some(SliderValue { values, max, is_probability })
    }

    /// The position, from 0 to `MAX_POSITION`, of the slider thumb at `index`.
    pub fn position(&self, index: usize) -> u64 {
        to_position(self.values[index], self.max)
    }

    /// Returns a copy with one thumb moved, pushing the other along if they would cross.
    pub fn with_position(&self, index: usize, position: u64) -> SliderValue {
        let fraction = position.min(MAX_POSITION) as f64 / MAX_POSITION as f64;
        let mut moved = self.clone();
        let exact = (fraction * fraction * self.max as f64) as u64;
        // Round to two significant digits, or to three if two would move the thumb.
        let coarse = round_significant(exact, 100);
        moved.values[index] =
            if to_position(coarse, self.max) == position { coarse } else { round_significant(exact, 1_000) };
        if index == 0 {
            let low = moved.values[0];
            moved.values.iter_mut().for_each(|value| *value = (*value).max(low));
        } else {
            moved.values[0] = moved.values[0].min(moved.values[index]);
        }
        moved
    }

    /// Formats the value as the user would type it, such as `1.5ms to 3ms` or `0.5%`.
    pub fn to_text(&self) -> String {
        let format_value = |&value: &u64| {
            if self.is_probability {
                probability_to_string(u32::try_from(value).unwrap_or(1_000_000))
            } else {
                duration_to_string(value)
            }
        };
        self.values.iter().map(format_value).collect::<Vec<_>>().join(" to ")
    }
}

/// Maps a value to a thumb position on a square root scale, which gives small values more room.
pub fn to_position(value: u64, max: u64) -> u64 {
    let fraction = (value.min(max) as f64 / max as f64).sqrt();
    (fraction * MAX_POSITION as f64).round() as u64
}

/// Rounds `value` to a number of significant digits: two for a `limit` of 100, three for 1,000.
fn round_significant(value: u64, limit: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= limit {
        unit *= 10;
    }
    (value + unit / 2) / unit * unit
}

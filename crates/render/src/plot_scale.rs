//! Linear and logarithmic scales that map values to pixels and choose ticks.

use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_text::t;

/// For `Scale::fit`: the axis starts at zero if the lowest value is less than this fraction of the highest.
pub const PREFER_ZERO: f64 = 0.45;
/// For `Scale::fit`: a tight axis, which starts at zero only if the lowest value is under 2% of the highest.
pub const TIGHT: f64 = 0.02;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AxisUnit {
    /// Axis values are durations in microseconds.
    Time,
    /// Axis values are proportions in parts per million.
    Proportion,
    Count,
}

#[derive(Clone, Copy, Debug)]
pub struct Scale {
    pub low: f64,
    pub high: f64,
    pub is_log: bool,
    pub unit: AxisUnit,
    /// The pixel position of `low`. `to` is the position of `high`.
    pub from: f64,
    pub to: f64,
}

impl Scale {
    /// Creates a scale that covers `values` and ends on round numbers. A linear scale starts at zero if the ratio of
    /// the lowest to the highest value is below `zero_threshold`.
    pub fn fit(values: impl Iterator<Item = f64>, is_log: bool, unit: AxisUnit, zero_threshold: f64) -> Scale {
        let (mut low, mut high) = (f64::INFINITY, f64::NEG_INFINITY);
        for value in values.filter(|value| value.is_finite() && (!is_log || *value > 0.0)) {
            low = low.min(value);
            high = high.max(value);
        }
        if low > high {
            // There are no results yet, so use a typical range.
            (low, high) = match (is_log, unit) {
                (true, _) => (1.0, 10.0),
                (false, AxisUnit::Time) => (0.0, SECOND as f64),
                (false, AxisUnit::Proportion) => (0.0, 1_000_000.0),
                (false, AxisUnit::Count) => (0.0, 10.0),
            };
        }
        let mut scale = Scale { low, high, is_log, unit, from: 0.0, to: 1.0 };
        if is_log {
            let multiples =
                if high / low < 30.0 { &[1.0, 1.5, 2.0, 3.0, 5.0, 7.0, 10.0][..] } else { &[1.0, 2.0, 3.0, 5.0, 10.0] };
            scale.low =
                multiples.iter().rev().map(|step| step * decade(low)).find(|&step| step <= low * 1.0001).unwrap_or(low);
            scale.high =
                multiples.iter().map(|step| step * decade(high)).find(|&step| step >= high * 0.9999).unwrap_or(high);
        } else {
            if low < zero_threshold * high {
                scale.low = 0.0;
            }
            let step = scale.step(6.0);
            scale.low = (scale.low / step).floor() * step;
            scale.high = (high / step).ceil() * step;
        }
        if scale.high <= scale.low {
            scale.high = if is_log { scale.low * 10.0 } else { scale.low + 1.0 };
        }
        scale
    }

    pub fn with_pixel_range(self, from: f64, to: f64) -> Scale {
        Scale { from, to, ..self }
    }

    pub fn to_px(self, value: f64) -> f64 {
        let fraction = if self.is_log {
            (value.max(self.low * 1e-3) / self.low).ln() / (self.high / self.low).ln()
        } else {
            (value - self.low) / (self.high - self.low)
        };
        self.from + fraction * (self.to - self.from)
    }

    /// Returns roughly `target_count` tick values.
    pub fn ticks(&self, target_count: f64) -> Vec<f64> {
        let mut ticks = Vec::new();
        if self.is_log {
            let decades = (self.high / self.low).log10();
            let steps: &[f64] = match target_count / decades.max(0.1) {
                many if many >= 6.0 => &[1.0, 1.5, 2.0, 3.0, 5.0, 7.0],
                some if some >= 2.6 => &[1.0, 2.0, 5.0],
                few if few >= 1.6 => &[1.0, 3.0],
                _ => &[1.0],
            };
            let mut base = decade(self.low);
            while base <= self.high * 1.0001 {
                ticks.extend(steps.iter().map(|step| step * base));
                base *= 10.0;
            }
        } else {
            let step = self.step(target_count);
            let mut tick = (self.low / step).ceil() * step;
            while tick <= self.high + step * 1e-6 {
                ticks.push(tick);
                tick += step;
            }
        }
        ticks.retain(|&tick| tick >= self.low * 0.9999 - 1e-9 && tick <= self.high * 1.0001 + 1e-9);
        ticks
    }

    /// Returns a round step size that gives roughly `target_count` ticks.
    fn step(&self, target_count: f64) -> f64 {
        let raw_step = ((self.high - self.low) / target_count.max(1.0)).max(1e-9);
        let magnitude = decade(raw_step);
        let step =
            [1.0, 2.0, 2.5, 5.0, 10.0].iter().map(|step| step * magnitude).find(|&step| step >= raw_step * 0.999);
        let step = step.unwrap_or(magnitude * 10.0);
        // Counts are whole numbers.
        if self.unit == AxisUnit::Count && step < 1.0 { 1.0 } else { step }
    }

    pub fn format_tick(&self, value: f64) -> String {
        match self.unit {
            AxisUnit::Time => format_time(value),
            AxisUnit::Proportion => t!("number-percent", number = format_decimal(value / 10_000.0)),
            AxisUnit::Count => format_decimal(value),
        }
    }
}

/// The largest power of ten that doesn't exceed `value`.
fn decade(value: f64) -> f64 {
    10_f64.powf((value * 1.000_000_1).log10().floor())
}

fn format_time(micros: f64) -> String {
    if micros >= SECOND as f64 * 0.999_9 {
        format!("{} s", format_decimal(micros / SECOND as f64))
    } else {
        format!("{} ms", format_decimal(micros / MILLISECOND as f64))
    }
}

/// Formats a number with up to two decimal places and no trailing zeros.
fn format_decimal(value: f64) -> String {
    let hundredths = (value * 100.0).round() as i64;
    let (whole, rest) = (hundredths / 100, hundredths.abs() % 100);
    match rest {
        0 => conclave_text::format_number(whole.unsigned_abs()),
        rest if rest % 10 == 0 => format!("{whole}{}{}", t!("number-decimal-point"), rest / 10),
        rest => format!("{whole}{}{rest:02}", t!("number-decimal-point")),
    }
}

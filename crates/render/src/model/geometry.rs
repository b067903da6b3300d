//! 2D geometry and number formatting for the stage.

use std::f64::consts::PI;
use std::fmt;
use std::fmt::Write;

/// Cosine and sine of an angle in degrees. Uses only basic arithmetic, so that the SVG output is byte-identical
/// regardless of the platform's math library.
pub fn cos_sin(degrees: f64) -> (f64, f64) {
    let reduced = degrees - 360.0 * (degrees / 360.0).trunc();
    let quadrant = (reduced / 90.0).round();
    let x = (reduced - 90.0 * quadrant) * (PI / 180.0);
    let square = x * x;
    let series = |from: f64| {
        let mut term = 1.0;
        let mut sum = 1.0;
        let mut next = from;
        for _ in 0..8 {
            term *= -square / (next * (next + 1.0));
            sum += term;
            next += 2.0;
        }
        sum
    };
    let (cos, sin) = (series(1.0), x * series(2.0));
    match quadrant as i64 & 3 {
        0 => (cos, sin),
        1 => (-sin, cos),
        2 => (-cos, -sin),
        _ => (sin, -cos),
    }
}

/// The angle of (`x`, `y`) in degrees, clockwise from the positive x axis. Platform-independent, like `cos_sin`.
pub fn atan2_degrees(x: f64, y: f64) -> f64 {
    let (major, minor) = (x.abs().max(y.abs()), x.abs().min(y.abs()));
    if major == 0.0 {
        return 0.0;
    }
    let half_angle = |slope: f64| slope / (1.0 + (1.0 + slope * slope).sqrt());
    let slope = half_angle(half_angle(minor / major));
    let mut sum = 0.0;
    let mut power = slope;
    for k in 0..10 {
        sum += power / f64::from(2 * k + 1);
        power *= -slope * slope;
    }
    let octant_angle = sum * 4.0 * 180.0 / PI;
    let quadrant_angle = if y.abs() > x.abs() { 90.0 - octant_angle } else { octant_angle };
    match (x < 0.0, y < 0.0) {
        (false, false) => quadrant_angle,
        (true, false) => 180.0 - quadrant_angle,
        (true, true) => quadrant_angle - 180.0,
        (false, true) => -quadrant_angle,
    }
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    pub fn offset(self, dx: f64, dy: f64) -> Point {
        Point::new(self.x + dx, self.y + dy)
    }

    pub fn lerp(self, other: Point, fraction: f64) -> Point {
        Point::new(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }

    pub fn distance(self, other: Point) -> f64 {
        let (x, y) = (self.x - other.x, self.y - other.y);
        (x * x + y * y).sqrt()
    }

    /// The point at an angle on an ellipse centered on `self`. Angles run clockwise from the positive x axis.
    pub fn on_ellipse(self, radius_x: f64, radius_y: f64, degrees: f64) -> Point {
        let (cos, sin) = cos_sin(degrees);
        Point::new(self.x + radius_x * cos, self.y + radius_y * sin)
    }
}

/// Formats the point as `x y`, for SVG path data and transforms.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", fmt_num(self.x), fmt_num(self.y))
    }
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub w: f64,
    pub h: f64,
}

impl Rect {
    pub const fn new(x: f64, y: f64, w: f64, h: f64) -> Rect {
        Rect { x, y, w, h }
    }

    pub fn from_center(center: Point, w: f64, h: f64) -> Rect {
        Rect::new(center.x - w / 2.0, center.y - h / 2.0, w, h)
    }

    /// Grows the rectangle by `margin` on every side.
    pub fn inflate(self, margin: f64) -> Rect {
        Rect::new(self.x - margin, self.y - margin, self.w + 2.0 * margin, self.h + 2.0 * margin)
    }

    pub fn right(self) -> f64 {
        self.x + self.w
    }

    pub fn bottom(self) -> f64 {
        self.y + self.h
    }

    pub fn center(self) -> Point {
        Point::new(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    pub fn intersects(self, other: Rect) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    pub fn intersects_circle(self, center: Point, radius: f64) -> bool {
        // On a tiny stage a rectangle can have a negative size, for which `clamp` would panic.
        let nearest = Point::new(center.x.max(self.x).min(self.right()), center.y.max(self.y).min(self.bottom()));
        nearest.distance(center) < radius
    }

    pub fn contains(self, other: Rect) -> bool {
        self.x <= other.x && self.y <= other.y && self.right() >= other.right() && self.bottom() >= other.bottom()
    }
}

/// Formats a number for SVG with one decimal place, or none if it is whole.
pub fn fmt_num(number: f64) -> String {
    let tenths = (number * 10.0).round_ties_even() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    match (tenths.abs() / 10, tenths.abs() % 10) {
        (whole, 0) => format!("{sign}{whole}"),
        (whole, rest) => format!("{sign}{whole}.{rest}"),
    }
}

/// Converts stage pixels to a CSS length in `rem`.
pub fn to_rem(px: f64) -> String {
    let thousandths = (px * 62.5).round() as i64;
    let sign = if thousandths < 0 { "-" } else { "" };
    format!("{sign}{}.{:03}rem", thousandths.abs() / 1_000, thousandths.abs() % 1_000)
}

/// SVG path data for a seal, the scalloped circle that marks leaders and fencing tokens.
pub fn seal_path(center: Point, radius: f64, scallops: u32) -> String {
    let step = 360.0 / f64::from(scallops);
    let corner = |index: u32| center.on_ellipse(radius, radius, step * f64::from(index) - 90.0 + step / 2.0);
    let scallop = fmt_num(2.0 * radius * cos_sin(180.0 / f64::from(scallops)).1 * 0.56);
    let mut path = format!("M{}", corner(0));
    for index in 1..=scallops {
        let _ = write!(path, "A{scallop} {scallop} 0 0 1 {}", corner(index % scallops));
    }
    path.push('Z');
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trigonometry_matches_std() {
        for tenth in -7_200..7_200_i32 {
            let degrees = f64::from(tenth) / 10.0;
            let (cos, sin) = cos_sin(degrees);
            let (std_sin, std_cos) = degrees.to_radians().sin_cos();
            assert!((cos - std_cos).abs() < 1e-12 && (sin - std_sin).abs() < 1e-12, "{degrees}");
            assert!((atan2_degrees(cos, sin) - std_sin.atan2(std_cos).to_degrees()).abs() % 360.0 < 1e-9);
        }
        assert_eq!((atan2_degrees(0.0, 0.0), atan2_degrees(0.0, 1.0), atan2_degrees(-1.0, 0.0)), (0.0, 90.0, 180.0));
    }

    #[test]
    fn fmt_num_keeps_at_most_one_decimal() {
        assert_eq!([fmt_num(1.0), fmt_num(-0.01), fmt_num(2.25), fmt_num(3.96)], ["1", "0", "2.2", "4"]);
    }

    #[test]
    fn seal_path_is_closed_with_one_arc_per_scallop() {
        let path = seal_path(Point::new(0.0, 0.0), 40.0, 18);
        assert_eq!(path.matches('A').count(), 18);
        assert!(path.ends_with('Z'));
    }
}

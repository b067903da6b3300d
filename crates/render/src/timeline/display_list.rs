//! A backend-independent list of paths and text, in painting order.

use crate::anchor::Anchor;

/// A semantic color, backed by a CSS custom property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Color {
    Primary,
    Secondary,
    Muted,
    Line,
    Paper,
    Sheet,
    Alarm,
    AlarmWash,
    OnPrimary,
    /// The color of a term: 1 to 6, or 7 to 12 when those six colors repeat. 0 is for a term with no number.
    Term(u8),
    /// The color of text on that term's color.
    OnTerm(u8),
    /// A shade of that term's color for thin lines.
    TermInk(u8),
}

impl Color {
    /// The CSS variable of every distinct color, in the order of `Color::index`.
    pub const VARIABLES: [&str; 27] = [
        "--ink",
        "--ink-2",
        "--ink-3",
        "--line",
        "--paper",
        "--sheet",
        "--alarm",
        "--alarm-wash",
        "--on-ink",
        "--term-1",
        "--term-1-text",
        "--term-1-ink",
        "--term-2",
        "--term-2-text",
        "--term-2-ink",
        "--term-3",
        "--term-3-text",
        "--term-3-ink",
        "--term-4",
        "--term-4-text",
        "--term-4-ink",
        "--term-5",
        "--term-5-text",
        "--term-5-ink",
        "--term-6",
        "--term-6-text",
        "--term-6-ink",
    ];

    pub fn for_term(number: Option<u64>) -> Color {
        Color::Term(match number {
            None => 0,
            Some(0) => 6,
            Some(number) => ((number - 1) % 12) as u8 + 1,
        })
    }

    /// Whether this is a term color on its second cycle, which is drawn with dashed lines.
    pub(crate) fn is_repeat(self) -> bool {
        matches!(self, Color::Term(7..) | Color::TermInk(7..))
    }

    /// The color of text on this one.
    pub(crate) fn text(self) -> Color {
        if let Color::Term(term) = self { Color::OnTerm(term) } else { Color::OnPrimary }
    }

    /// The shade of this color for thin lines and small shapes.
    pub(crate) fn ink(self) -> Color {
        if let Color::Term(term) = self { Color::TermInk(term) } else { self }
    }

    /// The position in `Color::VARIABLES`.
    pub fn index(self) -> usize {
        let first_of = |term: u8| 9 + 3 * usize::from((term - 1) % 6);
        match self {
            Color::Primary => 0,
            Color::Secondary => 1,
            Color::Muted | Color::Term(0) | Color::TermInk(0) => 2,
            Color::Line => 3,
            Color::Paper => 4,
            Color::Sheet => 5,
            Color::Alarm => 6,
            Color::AlarmWash => 7,
            Color::OnPrimary | Color::OnTerm(0) => 8,
            Color::Term(term) => first_of(term),
            Color::OnTerm(term) => first_of(term) + 1,
            Color::TermInk(term) => first_of(term) + 2,
        }
    }

    pub fn css_variable(self) -> &'static str {
        Color::VARIABLES[self.index()]
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Paint {
    Fill,
    /// Draw the path's outline. Holds the line width and (dash, gap) lengths in pixels. A gap of 0 is solid.
    Stroke(f64, (f64, f64)),
}

#[derive(Clone, PartialEq, Debug)]
pub struct Path {
    /// SVG path data, which a canvas also accepts.
    pub data: String,
    pub color: Color,
    pub paint: Paint,
    /// The opacity in percent.
    pub opacity: u8,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Text {
    pub text: String,
    /// The anchor point on the baseline, in pixels.
    pub at: (f64, f64),
    pub anchor: Anchor,
    /// Font size in pixels.
    pub size: f64,
    pub bold: bool,
    pub color: Color,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Shape {
    Path(Path),
    Text(Text),
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct DisplayList {
    pub shapes: Vec<Shape>,
}

impl DisplayList {
    pub(crate) fn fill(&mut self, color: Color, data: PathBuilder) {
        self.path(color, Paint::Fill, 100, data);
    }

    pub(crate) fn stroke(&mut self, color: Color, width: f64, data: PathBuilder) {
        self.path(color, Paint::Stroke(width, if color.is_repeat() { (9.0, 4.0) } else { (0.0, 0.0) }), 100, data);
    }

    pub(crate) fn dashed(&mut self, color: Color, width: f64, dash: (f64, f64), data: PathBuilder) {
        self.path(color, Paint::Stroke(width, dash), 100, data);
    }

    pub fn path(&mut self, color: Color, paint: Paint, opacity: u8, data: PathBuilder) {
        let color = if paint == Paint::Fill { color } else { color.ink() };
        if !data.0.is_empty() {
            self.shapes.push(Shape::Path(Path { data: data.0, color, paint, opacity }));
        }
    }

    pub fn text(&mut self, text: Text) {
        self.shapes.push(Shape::Text(text));
    }
}

/// Builds SVG path data, with coordinates rounded to a tenth of a pixel.
#[derive(Default)]
pub struct PathBuilder(pub String);

impl PathBuilder {
    pub fn line(&mut self, from: (f64, f64), to: (f64, f64)) {
        self.push_command('M', from);
        self.push_command('L', to);
    }

    pub(crate) fn rect(&mut self, x: f64, y: f64, width: f64, height: f64) {
        self.push_command('M', (x, y));
        self.0.push('h');
        self.number(width);
        self.0.push('v');
        self.number(height);
        self.0.push('h');
        self.number(-width);
        self.0.push('z');
    }

    pub(crate) fn polygon(&mut self, corners: &[(f64, f64)]) {
        for (index, &corner) in corners.iter().enumerate() {
            self.push_command(if index == 0 { 'M' } else { 'L' }, corner);
        }
        self.0.push('z');
    }

    pub(crate) fn circle(&mut self, (x, y): (f64, f64), radius: f64) {
        self.push_command('M', (x - radius, y));
        for width in [2.0 * radius, -2.0 * radius] {
            self.0.push('a');
            self.number(radius);
            self.number(radius);
            self.0.push_str(" 0 1 1");
            self.number(width);
            self.0.push_str(" 0");
        }
        self.0.push('z');
    }

    fn push_command(&mut self, command: char, (x, y): (f64, f64)) {
        self.0.push(command);
        self.number(x);
        self.number(y);
    }

    /// Appends a number using integer arithmetic, because float formatting is slow.
    fn number(&mut self, number: f64) {
        let tenths = (number * 10.0 + if number < 0.0 { -0.5 } else { 0.5 }) as i64;
        self.0.push(if tenths < 0 { '-' } else { ' ' });
        let tenths = tenths.unsigned_abs();
        push_digits(&mut self.0, tenths / 10);
        if !tenths.is_multiple_of(10) {
            self.0.push('.');
            self.0.push(char::from(b'0' + (tenths % 10) as u8));
        }
    }
}

fn push_digits(out: &mut String, number: u64) {
    if number >= 10 {
        push_digits(out, number / 10);
    }
    out.push(char::from(b'0' + (number % 10) as u8));
}

//! Measures text without a browser and fits it into a given width.

use crate::anchor::Anchor;
use crate::model::{Point, Rect, name_from};

/// The advance widths of the printable ASCII characters in Atkinson Hyperlegible Next with tabular figures, in
/// hundredths of the font size, rounded up.
const REGULAR_WIDTHS: [u8; 95] = [
    28, 29, 31, 66, 60, 92, 74, 16, 30, 30, 49, 61, 21, 37, 21, 39, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 21, 21, 56,
    63, 56, 48, 78, 63, 62, 65, 67, 57, 56, 70, 70, 40, 52, 64, 55, 83, 70, 72, 60, 73, 62, 60, 56, 69, 60, 86, 63, 58,
    61, 32, 39, 35, 56, 38, 25, 53, 57, 49, 57, 54, 32, 56, 55, 26, 25, 50, 27, 85, 55, 55, 57, 58, 35, 48, 33, 54, 47,
    69, 49, 45, 46, 35, 24, 35, 56,
];
const BOLD_WIDTHS: [u8; 95] = [
    32, 31, 39, 77, 61, 97, 73, 21, 34, 34, 49, 60, 28, 38, 28, 44, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 28, 28, 57,
    62, 57, 55, 79, 68, 65, 66, 69, 60, 57, 72, 71, 43, 57, 67, 56, 86, 72, 75, 63, 76, 65, 61, 61, 69, 65, 89, 69, 65,
    62, 34, 44, 35, 59, 40, 29, 56, 60, 51, 60, 57, 37, 60, 58, 30, 26, 56, 32, 89, 58, 58, 60, 60, 38, 51, 38, 57, 53,
    74, 54, 53, 51, 39, 26, 39, 54,
];

/// The smallest font size on the stage.
pub(super) const MIN_FONT_PX: f64 = 12.0;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Font {
    pub size: f64,
    pub is_bold: bool,
}

/// One line of text. `at` is on its baseline.
#[derive(Clone, PartialEq, Debug)]
pub struct Label {
    pub text: String,
    pub at: Point,
    pub anchor: Anchor,
    pub font: Font,
    /// The CSS classes that set its color.
    pub class: &'static str,
}

impl Font {
    pub(crate) const fn regular(size: f64) -> Font {
        Font { size, is_bold: false }
    }

    pub(crate) const fn bold(size: f64) -> Font {
        Font { size, is_bold: true }
    }

    pub(crate) fn width(self, text: &str) -> f64 {
        let widths = if self.is_bold { &BOLD_WIDTHS } else { &REGULAR_WIDTHS };
        let advance = |ch: char| match ch {
            ' '..='~' => u32::from(widths[ch as usize - 32]),
            '\u{200f}' => 0,
            '\u{590}'..='\u{6ff}' => 58,
            '·' | '\u{a0}' | '\u{202f}' => 32,
            '×' | 'ß'..='ÿ' => 62,
            '¡'..='\u{52f}' => 76,
            _ => 100,
        };
        f64::from(text.chars().map(advance).sum::<u32>()) * self.size / 100.0
    }

    /// The first of `choices` that fits in `width`.
    pub(super) fn pick<T: AsRef<str>>(self, choices: &[T], width: f64) -> Option<String> {
        choices.iter().map(AsRef::as_ref).find(|text| self.width(text) <= width).map(str::to_owned)
    }

    /// The first of `choices` that fits in `width` in this font or in a smaller one, with the font that it needs.
    pub(super) fn pick_or_shrink(self, choices: &[String], width: f64) -> Option<(Font, String)> {
        let fonts = [self.size, (self.size + MIN_FONT_PX) / 2.0, MIN_FONT_PX].map(|size| Font { size, ..self });
        let fit = |text: &String| fonts.into_iter().find(|font| font.width(text) <= width).zip(Some(text.clone()));
        choices.iter().find_map(fit)
    }

    /// The first of `choices` that fits in `width`, or else the start of the last one with an ellipsis.
    pub(super) fn pick_or_shorten<T: AsRef<str>>(self, choices: &[T], width: f64) -> String {
        let shorten = || {
            let text = choices.last()?.as_ref();
            let mut starts = text.char_indices().rev().map(|(end, _)| format!("{}…", text[..end].trim_end()));
            starts.find(|start| self.width(start) <= width)
        };
        self.pick(choices, width).or_else(shorten).unwrap_or_default()
    }

    /// `name` if it fits in `width`, or else an ellipsis and its end, because names tend to differ there.
    pub(crate) fn shorten_name(self, name: &str, width: f64) -> String {
        let mut ends = name.char_indices().map(|(start, _)| name_from(name, start));
        ends.find(|end| self.width(end) <= width).unwrap_or_default()
    }

    /// Breaks `text` into lines that fit in `width`, between words if possible.
    pub(crate) fn wrap(self, text: &str, width: f64) -> Vec<String> {
        let (mut lines, mut rest) = (Vec::new(), text.trim());
        while !rest.is_empty() {
            let overflows = |&(start, ch): &(usize, char)| self.width(&rest[..start + ch.len_utf8()]) > width;
            let end = match rest.char_indices().skip(1).find(overflows) {
                Some((start, ch)) => rest[..start + ch.len_utf8()].rfind(' ').unwrap_or(start),
                None => rest.len(),
            };
            lines.push(rest[..end].trim_end().to_owned());
            rest = rest[end..].trim_start();
        }
        lines
    }

    /// The distance from the middle of a line down to its baseline.
    pub(super) fn baseline(self) -> f64 {
        0.35 * self.size
    }

    /// A label whose line is vertically centered on `at`.
    pub(super) fn label(self, text: impl Into<String>, at: Point, anchor: Anchor, class: &'static str) -> Label {
        Label { text: text.into(), at: at.offset(0.0, self.baseline()), anchor, font: self, class }
    }
}

impl Label {
    pub fn bounds(&self) -> Rect {
        let (width, size) = (self.font.width(&self.text), self.font.size);
        Rect::new(self.anchor.left(self.at.x, width), self.at.y - 0.72 * size, width, 0.9 * size)
    }
}

//! Keeps text in its place when it is drawn in a font other than the one it was measured in, or from right to left.

use crate::model::{escape_xml, fmt_num};
use crate::picture::Font;
use crate::svg_tree::{SvgElement, SvgNode, parse_svg, unescape_xml};

/// A shorter label has room to spare in any font.
const MIN_FITTED_CHARS: usize = 6;
/// Common system fonts are up to this many times as wide as Conclave's.
const WIDE_FONT_FACTOR: f64 = 1.4;

/// Whether `text` starts with a right-to-left letter, or at least half of its words do.
pub fn is_right_to_left(text: &str) -> bool {
    let is_rtl = |letter| matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}');
    let initials = text.split_whitespace().filter_map(|word| word.chars().find(|c| c.is_alphabetic()));
    let words: Vec<bool> = initials.map(is_rtl).collect();
    words.first().is_some_and(|&first| first || 2 * words.iter().filter(|&&word| word).count() >= words.len())
}

/// The width that the layout has reserved for `element`, if it is a label.
pub fn label_width(element: &SvgElement) -> Option<f64> {
    let (font, text) = label(element)?;
    Some(font.width(&text))
}

fn label(element: &SvgElement) -> Option<(Font, String)> {
    let [SvgNode::Text(text)] = &element.children[..] else { return None };
    let size = element.get("font-size")?.parse().ok()?;
    Some((Font { size, is_bold: element.classes().any(|class| class == "st-bold") }, unescape_xml(text)))
}

/// The attributes that make `text` exactly as wide as it is in `font`. There are none for alphabets whose widths are
/// only rough upper bounds.
fn width_attributes(font: Font, text: &str) -> String {
    match text.contains(|c| matches!(c, '\u{180}'..='\u{1fff}' | '\u{fb00}'..='\u{feff}')) {
        true => String::new(),
        false => format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", fmt_num(font.width(text))),
    }
}

/// Gives the longer labels in `markup` a fixed width.
pub fn fit_labels(markup: &str) -> String {
    let mut pieces = markup.split("<text ");
    let mut fitted = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let element = parse_svg(&format!("<text {}", piece.split("</text>").next().unwrap_or_default()));
        let found = if let [SvgNode::Element(element)] = &element[..] { label(element) } else { None };
        let found = found.filter(|(_, text)| text.chars().count() >= MIN_FITTED_CHARS);
        let attributes = found.map(|(font, text)| width_attributes(font, &text)).unwrap_or_default();
        fitted.push_str("<text ");
        fitted.push_str(&piece.replacen('>', &format!("{attributes}>"), 1));
    }
    fitted
}

/// One `line` of a `caption` that was wrapped to `width`, as a `<text>` element with these `attributes`.
pub(super) fn render_caption_line(caption: &str, line: &str, font: Font, width: f64, attributes: &str) -> String {
    let may_overflow = font.width(line) * WIDE_FONT_FACTOR > width;
    let fixed_width = if may_overflow { width_attributes(font, line) } else { String::new() };
    // Unlike the `direction` attribute, an embedding leaves the anchor alone, and every SVG renderer supports it.
    let (start, end) = if is_right_to_left(caption) { ("\u{202b}", "\u{202c}") } else { ("", "") };
    format!("<text {attributes}{fixed_width}>{start}{}{end}</text>", escape_xml(line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn direction_follows_the_first_word_or_most_words() {
        assert!(is_right_to_left("המנהיג נפל, ו-etcd בחר מנהיג חדש!") && is_right_to_left("etcd ينتخب قائدًا."));
        assert!(!is_right_to_left("The node שלום leads.") && !is_right_to_left("42"));
    }

    #[test]
    fn only_long_latin_labels_get_a_fixed_width() {
        let fit = |text| fit_labels(&format!("<g><text x=\"1\" font-size=\"10\">{text}</text></g>"));
        assert!(
            fit("000000").contains("font-size=\"10\" textLength=\"38.4\" lengthAdjust=\"spacingAndGlyphs\">000000<")
        );
        assert!(!fit("N1").contains("textLength") && !fit("планировщик").contains("textLength"));
    }
}

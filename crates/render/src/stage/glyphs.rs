//! Icons for messages and fencing tokens. The shape shows the message kind, and the color shows the term.

use super::geometry::{Point, Rect, fmt_num, seal_path};
use super::labels::{escape_xml, format_term, term_class};
use super::vote_slip::render_slip;
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::network::message::Shape;

/// Draws a message icon centered on the origin. A write that the store rejects is a red, crossed-out page.
pub fn render_glyph(shape: Shape, term: Option<Term>, from: ProcessId, to: ProcessId) -> String {
    let slip_rect = Rect::from_center(Point::default(), 30.0, 19.0);
    match shape {
        Shape::Reject if from == ProcessId::Store => render_fenced_write(),
        Shape::Request => render_slip(slip_rect, "?", term, "outlined"),
        Shape::Grant => render_slip(slip_rect, &to.to_string(), term, "full"),
        Shape::Reject => render_slip(slip_rect, "✕", term, "outlined"),
        Shape::Heartbeat => "<circle class=\"beat\" r=\"6.5\"/>".to_owned(),
        Shape::Reply => "<circle class=\"reply\" r=\"5.5\"/>".to_owned(),
        Shape::Entries => {
            "<circle class=\"beat\" r=\"9\"/><path class=\"lines\" d=\"M-4-3h8M-4 0h8M-4 3h5\"/>".to_owned()
        }
        Shape::Command => "<path class=\"order\" d=\"M-9-8h18l-5 8 5 8h-18z\"/>".to_owned(),
        Shape::Write => format!(
            "<rect class=\"page\" x=\"-12\" y=\"-12\" width=\"24\" height=\"24\" rx=\"3\"/>{}",
            render_seal(Point::default(), 8.5, term)
        ),
    }
}

/// The dot that stands for a vote whose label would crowd the stage.
pub const MINOR_VOTE_GLYPH: &str = "<circle class=\"beat\" r=\"3.5\"/>";

/// Draws a message that names the candidate `node` as a small box with that node's name. The box is filled if `shape`
/// is `Grant`.
pub fn render_nominee(node: ProcessId, shape: Shape, term: Option<Term>) -> String {
    let class = if shape == Shape::Grant { "full" } else { "outlined" };
    render_slip(Rect::from_center(Point::default(), 30.0, 19.0), &node.to_string(), term, class)
}

/// Draws Bully's OK reply. It ends the receiver's candidacy, but a rejection's cross would suggest a failure.
pub fn render_ok() -> String {
    render_slip(Rect::from_center(Point::default(), 30.0, 19.0), "OK", None, "outlined")
}

fn render_fenced_write() -> String {
    "<rect class=\"page fenced\" x=\"-12\" y=\"-12\" width=\"24\" height=\"24\" rx=\"3\"/><path class=\"fenced-x\" d=\"M-5-5l10 10M5-5l-10 10\"/>"
        .to_owned()
}

/// The cross drawn where a message was lost.
pub fn loss_marker() -> &'static str {
    "<circle class=\"lost\" r=\"9.5\"/><path class=\"bx\" d=\"M-3.6-3.6l7.2 7.2m0-7.2l-7.2 7.2\"/>"
}

/// The most characters that fit on a seal, the round badge that shows a term or token. Timestamp tokens are longer.
const MAX_SEAL_CHARS: usize = 5;

/// The term as text, if it is too long for its round badge (seal) and must be printed next to it.
pub fn seal_overflow_text(term: Option<Term>) -> Option<String> {
    Some(format_term(term)).filter(|text| text.chars().count() > MAX_SEAL_CHARS)
}

/// Draws a seal: a small scalloped badge labeled with a term or ballot. It is blank if the label is too long.
pub fn render_seal(at: Point, radius: f64, term: Option<Term>) -> String {
    let scallops = if radius > 20.0 { 16 } else { 10 };
    let text = if seal_overflow_text(term).is_some() { String::new() } else { format_term(term) };
    let font_scale = match text.chars().count() {
        0..=2 => 1.1,
        3 => 0.9,
        _ => 0.7,
    };
    let font_size = radius * font_scale;
    let [x, y, size] = [at.x, at.y + font_size * 0.36, font_size].map(fmt_num);
    format!(
        "<g class=\"{}\"><path class=\"seal\" d=\"{}\"/><text class=\"seal-number\" x=\"{x}\" y=\"{y}\" style=\"font-size:{size}px\">{}</text></g>",
        term_class(term),
        seal_path(at, radius, scallops),
        escape_xml(&text)
    )
}

//! Draws a vote slip, the icon for votes, vote requests and their responses.

use super::geometry::{Rect, fmt_num};
use super::labels::{escape_xml, term_class};
use conclave_engine::sim::cluster::term_and_role::Term;

/// Draws the icon for a vote: a paper ballot with a folded corner, labeled with `text`, in the term's color.
pub fn render_slip(rect: Rect, text: &str, term: Option<Term>, class: &str) -> String {
    const FOLD_PX: f64 = 6.0;
    let (x, y, w, h) = (fmt_num(rect.x), fmt_num(rect.y), rect.w, rect.h);
    let fit_attrs = if text.chars().count() > 3 {
        format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", fmt_num(w - 6.0))
    } else {
        String::new()
    };
    format!(
        "<g class=\"slip {class} {}\"><path class=\"paper\" d=\"M{x} {y}h{a}l6 6v{b}h-{w}z\"/><path class=\"fold\" d=\"M{} {y}v6h6\"/><text x=\"{}\" y=\"{}\"{fit_attrs}>{}</text></g>",
        term_class(term),
        fmt_num(rect.right() - FOLD_PX),
        fmt_num(rect.center().x - 1.0),
        fmt_num(rect.center().y + 4.2),
        escape_xml(text),
        a = fmt_num(w - FOLD_PX),
        b = fmt_num(h - FOLD_PX),
        w = fmt_num(w),
    )
}

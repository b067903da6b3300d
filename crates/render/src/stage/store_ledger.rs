//! Draws the store's ledger: the highest fencing token seen, and the latest writes with their outcomes.

use super::geometry::{Point, Rect, fmt_num};
use super::glyphs::render_seal;
use super::labels::{escape_xml, wrap_text};
use super::work_icons::{job_icon, render_work_item, work_statuses};
use conclave_engine::sim::{LedgerEntry, Store, WriteOutcome};
use conclave_text::messages::store_writes::{describe_outcome, describe_write, panel_title};
use conclave_text::t;
use std::fmt::Write;

/// An SVG `<text>` element with escaped content.
pub fn render_text(class: &str, x: f64, y: f64, text: &str) -> String {
    format!("<text class=\"{class}\" x=\"{}\" y=\"{}\">{}</text>", fmt_num(x), fmt_num(y), escape_xml(text))
}

pub fn render_ledger(store: &Store, rect: Rect) -> String {
    const MAX_ROWS: usize = 5;
    const ROW_HEIGHT_PX: f64 = 27.0;
    let (x, right) = (rect.x, rect.right());
    let mut svg = format!("<g transform=\"translate({})\">{}</g>", Point::new(x, rect.y - 1.0), job_icon(store.job));
    svg.push_str(&render_text("bold", x + 25.0, rect.y + 14.0, panel_title(store.job)));
    if let Some(highest) = store.highest_token {
        // A long title leaves space only for the seal.
        if panel_title(store.job).len() < 12 {
            svg.push_str(&render_text("quiet end", right - 34.0, rect.y + 14.0, t!("picture-highest-token")));
        }
        svg.push_str(&render_seal(Point::new(right - 14.0, rect.y + 9.0), 12.0, Some(highest)));
    }
    let top = rect.y + 28.0;
    let _ = write!(svg, "<path class=\"rule strong\" d=\"M{} {}H{}\"/>", fmt_num(x), fmt_num(top), fmt_num(right));
    if store.ledger.is_empty() {
        svg.push_str(&render_text("small", x, top + 22.0, t!("picture-no-writes")));
        return svg;
    }
    let rows: Vec<LedgerEntry> = store.ledger.iter().copied().collect();
    let statuses = work_statuses(store.job, &rows);
    let mut y = top;
    for (row, &status) in rows.iter().zip(&statuses).skip(rows.len().saturating_sub(MAX_ROWS)) {
        let middle = y + ROW_HEIGHT_PX / 2.0;
        if matches!(row.outcome, WriteOutcome::Rejected | WriteOutcome::Stale | WriteOutcome::Overwrote) {
            let [left, top, w, h] = [x, y + 0.5, right - x, ROW_HEIGHT_PX - 1.0].map(fmt_num);
            let _ = write!(
                svg,
                "<rect class=\"refused-row\" x=\"{left}\" y=\"{top}\" width=\"{w}\" height=\"{h}\"/><rect class=\"alarm-bar\" x=\"{left}\" y=\"{top}\" width=\"3.5\" height=\"{h}\"/>"
            );
        }
        let item = render_work_item(store.job, row, status);
        let _ = write!(svg, "<g transform=\"translate({})\">{item}</g>", Point::new(x + 20.0, middle));
        svg.push_str(&render_seal(Point::new(x + 50.0, middle), 9.0, row.token));
        let description = format!("{} {}", row.writer, describe_write(store.job, row));
        svg.push_str(&render_text("small", x + 64.0, middle + 4.5, &description));
        svg.push_str(&render_outcome(Point::new(right - 14.0, middle), row.outcome));
        y += ROW_HEIGHT_PX;
        let _ = write!(svg, "<path class=\"rule\" d=\"M{} {}H{}\"/>", fmt_num(x), fmt_num(y), fmt_num(right));
    }
    let explanation = store.ledger.back().map(describe_outcome).filter(|text| !text.is_empty());
    for (index, text) in explanation.iter().flat_map(|text| wrap_text(text, 36, 2)).enumerate() {
        svg.push_str(&render_text("small", x, y + 20.0 + 17.0 * index as f64, &text));
    }
    svg
}

/// Draws a check mark for an accepted write, a cross for a rejected one, and "!" for a corrupting one.
fn render_outcome(at: Point, outcome: WriteOutcome) -> String {
    match outcome {
        WriteOutcome::Rejected => {
            format!("<path class=\"cross\" d=\"M{}l9 9m0-9l-9 9\"/>", at.offset(-4.5, -4.5))
        }
        WriteOutcome::Stale | WriteOutcome::Overwrote => render_text("bold alarm-words mid", at.x, at.y + 5.0, "!"),
        _ => format!("<path class=\"tick\" d=\"M{}l4 4 8-9\"/>", at.offset(-6.0, 0.5)),
    }
}

//! Draws the entries of a log: their terms, the values of a figure's short logs, and the writes that were lost.

use super::Node;
use super::text_block::{Phrase, fit};
use crate::anchor::Anchor;
use crate::model::{Point, Rect, fmt_num, term_class};
use crate::picture::Context;
use crate::picture::mark::Mark;
use crate::picture::text::{Font, MIN_FONT_PX};
use conclave_engine::sim::LogEntry;
use conclave_text::{format_list, t};

const VALUE_FONT: Font = Font::regular(MIN_FONT_PX);
const TERM_FONT: Font = Font::bold(MIN_FONT_PX);
/// The room between a term and a value, and the room that a column needs around its text.
const GAP_PX: f64 = 9.0;
const PADDING_PX: f64 = 10.0;

/// What the cell of a client's write says. Any other entry shows its term.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Term,
    Value,
    TermAndValue,
}

impl Detail {
    /// The term and the value to write. Either may be empty.
    fn texts(self, entry: LogEntry) -> [String; 2] {
        let value = entry.value.filter(|_| self != Detail::Term);
        let term = entry.term.filter(|_| self != Detail::Value || value.is_none());
        [term.map(|term| term.number.to_string()), value.map(|value| value.to_string())].map(Option::unwrap_or_default)
    }

    pub fn column_width(self, entry: LogEntry) -> f64 {
        text_width(&self.texts(entry)) + PADDING_PX
    }
}

fn text_width([term, value]: &[String; 2]) -> f64 {
    TERM_FONT.width(term) + VALUE_FONT.width(value) + if term.is_empty() || value.is_empty() { 0.0 } else { GAP_PX }
}

/// Whether `entry` is drawn as a no-op. Only a stage that follows writes sets them apart.
pub(super) fn is_no_op(context: Context, entry: LogEntry) -> bool {
    context.state.values.as_ref().is_some_and(|values| values.is_no_op(entry))
}

/// Draws the entry of `node` at `index`. `None` for a gap in the log.
pub(super) fn draw_entry(
    context: Context,
    node: Node,
    index: usize,
    cell: Rect,
    detail: Detail,
    font_size: f64,
) -> Option<Mark> {
    let stretch = node.log().at(index - 1).filter(|it| it.entry.term.is_some() || it.entry.is_committed)?;
    let entry = stretch.entry;
    let is_lost = stretch.is_lost && !context.options.hides_outcome;
    // A crash erases the commit index, but a figure's reader would take dashes to mean that the commit was undone.
    let was_committed = context.options.is_figure && node.is_down() && index <= node.facts.committed;
    let (fill, ink) = match () {
        () if is_lost => ("st-damaged", "st-on-damaged"),
        () if entry.is_committed || was_committed => ("st-solid", "st-on-term"),
        // The colors repeat, so an uncommitted entry from their second round has no tint.
        () if term_class(entry.term).ends_with("again") => ("st-no-vote", "st-term"),
        () => ("st-pending", "st-term"),
    };
    let corner = cell.w.min(cell.h) * if entry.changes_members { 0.5 } else { 0.2 };
    let (mut marks, texts) = (vec![Mark::Box(cell, corner, fill)], detail.texts(entry));
    let (reach, center) = (text_width(&texts) / 2.0, cell.center());
    let [term, value] = texts;
    if is_no_op(context, entry) {
        marks.push(Mark::Text(Font::bold(font_size).label("-", center, Anchor::Middle, ink)));
    } else if value.is_empty() {
        let font = Some(Font::bold(font_size)).filter(|font| font.width(&term) + 2.0 <= cell.w).unwrap_or(TERM_FONT);
        marks.push(Mark::Text(font.label(term, center, Anchor::Middle, ink)));
    } else {
        marks.push(Mark::Text(TERM_FONT.label(term, center.offset(-reach, 0.0), Anchor::Start, ink)));
        marks.push(Mark::Text(VALUE_FONT.label(value, center.offset(reach, 0.0), Anchor::End, ink)));
    }
    if is_lost {
        let (start, length) = (Point::new(cell.x + 2.0, center.y), fmt_num(cell.w - 4.0));
        marks.push(Mark::Path(format!("M{start}h{length}v1h-{length}z"), ink));
    }
    Some(Mark::Colored(entry.term.map(|term| context.state.rivals.of_term(term)), marks))
}

/// Says which acknowledged writes are lost, if any are, unless that could answer an open question.
pub(super) fn loss(context: Context) -> Option<Phrase> {
    let values: Vec<String> = context.state.lost_writes.iter().map(|(_, value)| value.to_string()).collect();
    let count = Some(values.len()).filter(|&count| count > 0 && !context.options.hides_outcome)?;
    Some(Phrase::strong([&t!("board-lost", values = format_list(&values)), &t!("board-lost-count", count)]))
}

/// The `loss` as a banner in `line`. It outlasts the entries, which the new leader overwrites.
pub(super) fn loss_banner(loss: &Phrase, line: Rect, font_size: f64) -> [Mark; 2] {
    let (font, text) = fit(Font::bold(font_size), &loss.versions, line.w - 2.0 * PADDING_PX);
    let banner = Rect::from_center(line.center(), font.width(&text) + 2.0 * PADDING_PX, line.h + 3.0);
    [Mark::Box(banner, 5.0, "st-damaged"), Mark::Text(font.label(text, line.center(), Anchor::Middle, "st-on-damaged"))]
}

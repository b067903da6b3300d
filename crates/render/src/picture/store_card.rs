//! Draws the external store: its title and highest token, the work in it, and the latest verdict.

use super::Context;
use super::layout::StoreSize;
use super::mark::{Mark, cross_path};
use super::store_items::item_row;
use super::store_state::StoreState;
use super::store_verdict::{Tone, verdict};
use super::text::Font;
use crate::anchor::Anchor;
use crate::model::{Point, Rect, format_term};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{ProcessId, Status};
use conclave_text::messages::store_writes::panel_title;
use conclave_text::t;

/// A line with text at both ends of `rect`. The right text is fitted first.
pub(super) fn split_line(
    rect: Rect,
    left: (&[String], Font, &'static str),
    right: (&[String], Font, &'static str),
) -> [Mark; 2] {
    let ((left_choices, left_font, left_class), (right_choices, right_font, right_class)) = (left, right);
    let shortest_left = left_choices.last().map_or(0.0, |text| left_font.width(text)).min(0.6 * rect.w);
    let right_text = right_font.pick(right_choices, rect.w - shortest_left - 10.0).unwrap_or_default();
    let left_text = left_font.pick_or_shorten(left_choices, rect.w - right_font.width(&right_text) - 10.0);
    let y = rect.center().y;
    [
        Mark::Text(left_font.label(left_text, Point::new(rect.x, y), Anchor::Start, left_class)),
        Mark::Text(right_font.label(right_text, Point::new(rect.right(), y), Anchor::End, right_class)),
    ]
}

pub(super) fn store_card(context: Context) -> Vec<Mark> {
    let (Some(rect), Some(store)) = (context.layout.store, &context.state.store) else { return Vec::new() };
    let size = context.layout.store_size();
    let (font_size, padding, line_height) = match size {
        StoreSize::Full => (15.0, 9.0, 33.0),
        StoreSize::Compact => (13.0, 5.0, 25.0),
        StoreSize::NoTitle | StoreSize::OneRow => (13.0, 4.0, 22.0),
    };
    let row =
        |top: f64, height: f64| Rect::new(rect.x + padding + 8.0, rect.y + top, rect.w - 2.0 * padding - 16.0, height);
    let (header, items) = match size {
        StoreSize::Full => (Some(row(9.0, 24.0)), Some(row(47.0, 38.0))),
        StoreSize::Compact => (Some(row(4.0, 22.0)), Some(row(37.0, 30.0))),
        StoreSize::NoTitle => (None, Some(row(12.0, 28.0))),
        // The heading of a compared run already gives its verdict.
        StoreSize::OneRow => (None, context.options.is_compared.then(|| row(3.0, 24.0))),
    };
    let class = if store.status == Status::Down { "st-down" } else { "st-card" };
    let mut marks = vec![Mark::Box(rect, padding + 8.0, class)];
    marks.extend(header.into_iter().flat_map(|header| header_marks(context, store, header, font_size)));
    marks.extend(items.into_iter().flat_map(|row| item_row(store, row)));

    let (tone, texts) = verdict(context, store);
    if size != StoreSize::OneRow || items.is_none() {
        let top = rect.bottom() - padding - line_height;
        let line = Rect::new(rect.x + padding, top, rect.w - 2.0 * padding, line_height);
        marks.extend(verdict_line(line, tone, &texts, font_size));
    }
    let rejected = store.notable_write().filter(|_| tone == Tone::Rejected);
    let door = rejected.and_then(|write| context.layout.route(write.writer, ProcessId::Store));
    marks.extend(door.into_iter().flat_map(|route| shield(route.to.offset(0.0, -10.0))));
    marks
}

fn verdict_line(line: Rect, tone: Tone, texts: &[String], font_size: f64) -> [Mark; 2] {
    let (fill, ink, font) = match tone {
        Tone::Routine => ("st-area", "st-soft", Font::regular(font_size)),
        Tone::Rejected => ("st-good-row", "st-good", Font::bold(font_size + 1.0)),
        Tone::Damage => ("st-bad-row", "st-bad", Font::bold(font_size + 1.0)),
    };
    let width = 0.92 * line.w;
    let (font, text) = font.pick_or_shrink(texts, width).unwrap_or_else(|| (font, font.pick_or_shorten(texts, width)));
    [Mark::Box(line, 8.0, fill), Mark::Text(font.label(text, line.center(), Anchor::Middle, ink))]
}

/// The title and the status. The highest token is drawn like a write that carries it, in the color of its holder.
fn header_marks(context: Context, store: &StoreState, mut header: Rect, font_size: f64) -> Vec<Mark> {
    let is_checking = store.status == Status::Up && store.is_fencing && context.shows(StageLayer::Tokens);
    let (mut status, mut marks) = (status(context, store), Vec::new());
    if let Some(token) = store.highest_token.filter(|_| is_checking) {
        let (font, text) = (Font::bold(font_size), format_term(Some(token)));
        let width = (font.width(&text) + 10.0).max(header.h);
        let chip = Rect { x: header.right() - width, w: width, ..header };
        let holder = context.state.processes().find(|(_, node, _)| node.token == Some(token));
        let color = holder.and_then(|(.., facts)| facts.color).or(Some(token));
        let label = font.label(text, chip.center(), Anchor::Middle, "st-on-term");
        marks.push(Mark::Colored(color, vec![Mark::Box(chip, 5.5, "st-solid"), Mark::Text(label)]));
        header.w -= width + 6.0;
        status = Some(t!("stage-store-highest-label").to_owned());
    }
    let titles = titles(context, store);
    let title = (&titles[..], Font::bold(font_size + 1.0), "st-ink");
    split_line(header, title, (status.as_slice(), Font::regular(font_size), "st-ink"))
        .into_iter()
        .chain(marks)
        .collect()
}

/// Describes the store for screen readers.
pub(super) fn describe_store(context: Context) -> Vec<String> {
    let (Some(_), Some(store)) = (context.layout.store, &context.state.store) else { return Vec::new() };
    let title = titles(context, store).into_iter().take(1);
    title.chain(status(context, store)).chain(verdict(context, store).1.into_iter().take(1)).collect()
}

fn titles(context: Context, store: &StoreState) -> Vec<String> {
    let own_name = context.state.labels.store.as_deref();
    let name = own_name.unwrap_or(panel_title(store.job));
    match context.options.is_figure {
        true => vec![name.to_owned()],
        false => vec![t!("stage-store-title-named", name), own_name.unwrap_or(t!("stage-store-title")).to_owned()],
    }
}

fn status(context: Context, store: &StoreState) -> Option<String> {
    Some(match store.highest_token {
        _ if store.status != Status::Up => t!("stage-service-unavailable").to_owned(),
        _ if !context.shows(StageLayer::Tokens) => return None,
        // A lecture asks about the store before it introduces fencing.
        _ if context.options.hides_outcome && !store.is_fencing => return None,
        _ if !store.has_tokens => t!("stage-store-no-tokens").to_owned(),
        _ if !store.is_fencing => t!("stage-store-fencing-off").to_owned(),
        None => t!("stage-store-fencing-on").to_owned(),
        token => t!("stage-store-highest", token = format_term(token)),
    })
}

/// The shield that marks where the store turned a write away.
pub(super) fn shield(at: Point) -> [Mark; 2] {
    let outline = format!("M{}l13 4.5v8.5c0 8-5.5 13.5-13 16c-7.5-2.5-13-8-13-16v-8.5z", at.offset(0.0, -14.0));
    [Mark::Path(outline, "st-shield"), Mark::Path(cross_path(at.offset(0.0, -0.5), 4.2), "st-badge-icon")]
}

//! Speech bubbles, which replace a message's glyph with a short text where there is space.

use super::geometry::{Rect, Track, cos_sin, fmt_num};
use super::labels::{escape_xml, stage_message};
use super::layout::Layout;
use super::message_routing::{find_spot, route_message};
use super::motion::{Delivery, VisibleMessage};
use conclave_engine::sim::network::message::{MessageKind, Shape};
use conclave_engine::sim::{FIRST_STORE_KIND, MessageId, ProcessId, STORE_KINDS};
use std::borrow::Cow;

/// The text of the speech bubble that explains an in-flight message, if it gets one. Among the `in_flight` messages of
/// one kind, only the earliest that has room for a bubble does.
pub fn bubble_text(
    message: &VisibleMessage,
    in_flight: &[VisibleMessage],
    layout: &Layout,
    kinds: &'static [MessageKind],
) -> Option<Cow<'static, str>> {
    // A stalled message needs no bubble, because the cut link explains it.
    if layout.config.is_dense() || message.delivery == Delivery::Stalled {
        return None;
    }
    // On a small or full stage, a bubble would cover the many other votes.
    let is_crowded = layout.config.nodes > 5 || layout.config.is_compact();
    if message.is_broadcast_vote(kinds) && is_crowded {
        return None;
    }
    let id = kind_id(kinds, message.kind);
    // Replies are routine, except for the one that completes phase 2 of Paxos.
    if message.shape == Shape::Reply && id != "accepted" {
        return None;
    }
    // A heartbeat's bubble would cover that of the entries sent along with it.
    let is_companion = |other: &VisibleMessage| {
        other.shape == Shape::Entries && (other.id.from, other.sent_at) == (message.id.from, message.sent_at)
    };
    if message.shape == Shape::Heartbeat && in_flight.iter().any(is_companion) {
        return None;
    }
    let variant = |suffix: &str| stage_message("bubble", &[id, suffix].concat());
    let named = message.nominee(kinds).and_then(|node| Some(variant("-for")?.format(|_| Some(node.to_string()))));
    let negative = (message.shape == Shape::Reject).then(|| variant("-no")).flatten();
    let text = match named {
        Some(text) => Cow::Owned(text),
        None => Cow::Borrowed(negative.or_else(|| stage_message("bubble", id))?.text()),
    };
    let has_room = |message: &VisibleMessage| {
        let track = route_message(message.id, message.copy, layout);
        !message.is_minor_vote(kinds, &layout.config)
            && track.length > 60.0
            && bubble_range(&track, &text, message.id, layout).is_some()
    };
    let order = |message: &VisibleMessage| (message.sent_at, message.id.from, message.id.to);
    let is_before = |other: &VisibleMessage| {
        (other.kind, other.shape) == (message.kind, message.shape) && order(other) < order(message) && has_room(other)
    };
    (has_room(message) && !in_flight.iter().any(is_before)).then_some(text)
}

/// The scale of speech bubbles: smaller on small stages and larger in presentation mode.
fn bubble_scale(layout: &Layout) -> f64 {
    match (layout.config.has_margins(), layout.config.projector) {
        (true, true) => 1.4,
        (true, false) => 1.0,
        _ if layout.config.area_width() < 480.0 => 0.72,
        _ => 0.8,
    }
}

fn bubble_width(text: &str) -> f64 {
    26.0 + 8.4 * text.chars().count() as f64
}

/// The longest part of a message's path, as start and end fractions, where its speech bubble covers no node or vote
/// tally.
pub fn bubble_range(track: &Track, text: &str, id: MessageId, layout: &Layout) -> Option<(f64, f64)> {
    const STEPS: u8 = 24;
    let (cos, sin) = cos_sin(track.degrees);
    let (width, height) = (bubble_width(text) * bubble_scale(layout), 34.0 * bubble_scale(layout));
    let half_extent = (cos.abs() * width + sin.abs() * height) / 2.0;
    let margin = (half_extent + 4.0) / track.length;
    let ends = [id.from, id.to].map(|process| find_spot(process, layout));
    let others = || layout.spots.iter().filter(|&spot| !ends.contains(&Some(spot)));
    let fraction_at = |step: u8| margin + (1.0 - 2.0 * margin) * f64::from(step) / f64::from(STEPS);
    let is_free = |step: u8| {
        let rect = Rect::from_center(track.point_at(fraction_at(step)), width, height);
        !others().any(|spot| rect.intersects_circle(spot.center, spot.radius + 3.0))
            && !layout.tally_rects.iter().any(|tally| tally.intersects(rect))
    };
    let (mut longest, mut last, mut run_length) = (0, 0, 0);
    for step in 0..=STEPS {
        run_length = if is_free(step) { run_length + 1 } else { 0 };
        if run_length > longest {
            (longest, last) = (run_length, step);
        }
    }
    (longest > 0 && margin < 0.5).then(|| (fraction_at(last + 1 - longest), fraction_at(last)))
}

pub fn render_bubble(text: &str, message: &VisibleMessage, layout: &Layout) -> String {
    let width = bubble_width(text);
    let scale = bubble_scale(layout);
    let class = match message.shape {
        Shape::Reject if message.id.from == ProcessId::Store => "refused",
        Shape::Request | Shape::Reject => "asks",
        _ => "tells",
    };
    let corner_radius =
        if matches!(message.shape, Shape::Heartbeat | Shape::Entries | Shape::Command) { 16 } else { 3 };
    let [scale, x, w] = [scale, -width / 2.0, width].map(fmt_num);
    format!(
        "<g class=\"speech {class}\" transform=\"scale({scale})\"><rect x=\"{x}\" y=\"-16\" width=\"{w}\" height=\"32\" rx=\"{corner_radius}\"/><text y=\"6\">{}</text></g>",
        escape_xml(text)
    )
}

/// The string id of message kind number `kind`, among the protocol's `kinds` and the store's. `"message"` if unknown.
pub fn kind_id(kinds: &'static [MessageKind], kind: u8) -> &'static str {
    let store_kind = kind.checked_sub(FIRST_STORE_KIND).and_then(|store_kind| STORE_KINDS.get(usize::from(store_kind)));
    store_kind.or_else(|| kinds.get(usize::from(kind))).map_or("message", |kind| kind.id)
}

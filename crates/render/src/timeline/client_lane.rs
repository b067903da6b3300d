//! Draws client requests as bars from invocation to response, and highlights stale reads.

use super::display_list::{Color, DisplayList, PathBuilder, Text};
use super::draw::TimelineScene;
use super::hit_test::Hit;
use super::lane_source::LaneSource;
use crate::anchor::Anchor;
use conclave_engine::sim::{ClientRequest, RequestId, RequestOutcome, ShortText};
use conclave_text::{describe_event, describe_stale_read, read_value, t};

/// The most rows of overlapping requests. Any further requests share the last row.
const MAX_ROWS: usize = 3;
/// The minimum width of a client request's bar. Narrower bars are hard to see and to click.
const MIN_BAR_WIDTH_PX: f64 = 4.0;

struct RequestBar<'a> {
    id: RequestId,
    request: &'a ClientRequest,
    /// The x coordinate of the left edge.
    from: f64,
    until: f64,
    /// The row within the lane, counted from the top.
    row: usize,
}

/// Positions a timeline bar for each client request in the visible time window. Returns the bars and the number of rows
/// that they use.
fn layout_bars<'a>(scene: &TimelineScene<'a>) -> (Vec<RequestBar<'a>>, usize) {
    let layout = scene.layout;
    let mut row_ends: Vec<f64> = Vec::new();
    let mut bars = Vec::new();
    for (id, request) in scene.index.clients.all() {
        let from = layout.x(request.invoked.0 as f64);
        let end = request.completed.map_or(scene.known_x(), |(at, _)| layout.x(at as f64));
        let until = end.max(from + MIN_BAR_WIDTH_PX);
        if until < layout.gutter() || from > layout.width {
            continue;
        }
        let row = row_ends.iter().position(|&end| end <= from).unwrap_or(row_ends.len().min(MAX_ROWS - 1));
        match row_ends.get_mut(row) {
            Some(end) => *end = until,
            None => row_ends.push(until),
        }
        bars.push(RequestBar { id, request, from: from.max(layout.gutter()), until, row });
    }
    (bars, row_ends.len().max(1))
}

pub(super) fn draw(scene: &TimelineScene<'_>, y: f64, list: &mut DisplayList) {
    let layout = scene.layout;
    let (bars, rows) = layout_bars(scene);
    let stale = scene.index.stale_reads();
    let row_height = layout.lane_height() * 0.9 / rows as f64;
    let (height, size) = (row_height * 0.78, 0.7 * layout.rem);
    let [mut writes, mut reads, mut unresolved, mut rejected, mut stale_bars] = <[PathBuilder; 5]>::default();
    let mut labels = Vec::new();
    for (index, bar) in bars.iter().enumerate() {
        let middle = y + (bar.row as f64 + 0.5 - rows as f64 / 2.0) * row_height;
        let is_stale = stale.iter().any(|stale| stale.read == bar.id);
        let path = match bar.request.outcome {
            _ if is_stale => &mut stale_bars,
            RequestOutcome::Written { .. } => &mut writes,
            RequestOutcome::Read { .. } => &mut reads,
            RequestOutcome::Rejected => &mut rejected,
            RequestOutcome::Pending | RequestOutcome::Unanswered | RequestOutcome::Unknown => &mut unresolved,
        };
        path.rect(bar.from, middle - height / 2.0, bar.until - bar.from, height);
        let next = bars[index + 1..].iter().find(|next| next.row == bar.row).map_or(layout.width, |next| next.from);
        let text = request_label(bar.request);
        let label_end = bar.until + 0.25 * layout.rem + text.chars().count() as f64 * 0.56 * size;
        if row_height >= size && label_end < next {
            let at = (bar.until + 0.25 * layout.rem, middle + 0.36 * size);
            let color = if is_stale { Color::Alarm } else { Color::Secondary };
            labels.push(Text { text, at, anchor: Anchor::Start, size, bold: is_stale, color });
        }
    }
    list.fill(Color::Secondary, writes);
    list.stroke(Color::Secondary, 1.5, reads);
    list.dashed(Color::Muted, 1.0, (2.0, 2.0), unresolved);
    list.fill(Color::Line, rejected);
    list.fill(Color::Alarm, stale_bars);
    labels.into_iter().for_each(|label| list.text(label));
}

/// The label on a client request's bar: the value that it wrote or read.
fn request_label(request: &ClientRequest) -> String {
    if !request.is_read {
        return ShortText::from_u64(request.value).to_string();
    }
    read_value(request).map_or_else(|| t!("timeline-read").into(), |value| t!("timeline-read-value", value))
}

pub(super) fn hit_test(scene: &TimelineScene<'_>, x: f64) -> Option<Hit> {
    let (bars, _) = layout_bars(scene);
    let candidates = bars.into_iter().filter(|bar| bar.from - 2.0 <= x && x <= bar.until + 2.0);
    // Prefer a stale read, and then the shortest bar.
    let stale = scene.index.stale_reads();
    let priority = |bar: &RequestBar<'_>| {
        let is_fresh = !stale.iter().any(|stale| stale.read == bar.id);
        (is_fresh, (bar.until - bar.from) as u64)
    };
    let bar = candidates.min_by_key(priority)?;
    Some(Hit { event: bar.request.completed.unwrap_or(bar.request.invoked).1, message: None })
}

pub(super) fn describe(scene: &TimelineScene<'_>, hit: &Hit) -> Option<String> {
    let clients = &scene.index.clients;
    let is_hit = |request: &ClientRequest| request.completed.unwrap_or(request.invoked).1 == hit.event;
    let (id, _) = clients.all().find(|(_, request)| is_hit(request))?;
    match scene.index.stale_reads().iter().find(|stale| stale.read == id) {
        Some(stale) => Some(describe_stale_read(clients, stale)),
        None => scene.sim.history().event(hit.event).map(|event| describe_event(scene.words, scene.sim, event).text),
    }
}

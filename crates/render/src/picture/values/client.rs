//! Draws the client: its latest values, and what it has heard about each.

use super::arrow::arrow;
use super::chips::ChipSize;
use super::state::{Request, Values};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::Picture;
use crate::picture::mark::Mark;
use crate::picture::text::{Font, MIN_FONT_PX};
use conclave_engine::accounts::writes::ClientStatus;
use conclave_text::t;

/// A tall card has each status below its value, and a low card has it beside the value.
pub(super) const TALL_CARD_PX: f64 = 64.0;
pub(super) const LOW_CARD_PX: f64 = 28.0;
pub(super) const MAX_REQUESTS: usize = 3;
const GAP_PX: f64 = 4.0;

pub(super) fn draw(picture: &Picture, values: &Values) -> Vec<Mark> {
    let Some(card) = picture.layout.arrangement.values.and_then(|place| place.client) else { return Vec::new() };
    let is_tall = card.h >= TALL_CARD_PX;
    let (font, padding) = if is_tall { (Font::bold(16.0), 18.0) } else { (Font::bold(13.0), 8.0) };
    let name = font.pick_or_shorten(&[name(picture)], card.w / 3.0);
    let title = font.label(name, Point::new(card.x + padding, card.center().y), Anchor::Start, "st-ink");
    let left = title.bounds().right() + 8.0;
    let area = Rect { x: left, w: card.right() - left - GAP_PX, ..card };
    let (requests, cells) = if is_tall { columns(picture, values, area) } else { line(picture, values, area) };
    let mut marks = Vec::new();
    let mut awaited = Vec::new();
    for request in requests.iter().rev().filter(|request| request.status == ClientStatus::Waiting) {
        if !awaited.contains(&request.receiver) {
            awaited.push(request.receiver);
            marks.extend(arrow(picture, card, request));
        }
    }
    marks.extend([Mark::Box(card, if is_tall { 14.0 } else { 9.0 }, "st-card"), Mark::Text(title)]);
    marks.extend(cells);
    marks
}

/// In a run without a store or an app, the author's name for the app is the client's.
pub(super) fn name(picture: &Picture) -> &str {
    let own = picture.state.labels.store.as_deref();
    own.filter(|_| picture.state.system.is_none() && picture.state.store.is_none()).unwrap_or(t!("values-client"))
}

/// The newest request, and up to `count` in all. Those that are settled make room first.
pub(super) fn select(values: &Values, count: usize) -> Vec<Request> {
    let mut requests = values.requests.clone();
    while requests.len() > count.max(1) {
        let older = &requests[..requests.len() - 1];
        let is_settled = |request: &Request| !matches!(request.status, ClientStatus::Waiting | ClientStatus::Lost);
        requests.remove(older.iter().position(is_settled).unwrap_or(0));
    }
    requests
}

pub(super) fn status_word(status: ClientStatus) -> &'static str {
    match status {
        ClientStatus::Waiting => t!("values-waiting"),
        ClientStatus::Confirmed => t!("values-confirmed"),
        ClientStatus::Refused => t!("values-refused"),
        ClientStatus::Unknown => t!("values-unknown"),
        ClientStatus::Lost => t!("values-lost"),
    }
}

/// Longest first.
fn status_versions(picture: &Picture, request: &Request) -> Vec<String> {
    let mut versions = vec![status_word(request.status).to_owned()];
    if request.status == ClientStatus::Waiting {
        versions.insert(0, t!("values-waiting-for", node = picture.name(request.receiver)));
    }
    versions
}

fn status_style(status: ClientStatus, size: f64) -> (Font, &'static str) {
    match status {
        ClientStatus::Confirmed => (Font::regular(size), "st-soft"),
        ClientStatus::Lost => (Font::bold(size), "st-bad"),
        ClientStatus::Waiting | ClientStatus::Refused | ClientStatus::Unknown => (Font::bold(size), "st-ink"),
    }
}

fn columns(picture: &Picture, values: &Values, area: Rect) -> (Vec<Request>, Vec<Mark>) {
    let requests = select(values, MAX_REQUESTS);
    let pitch = area.w / MAX_REQUESTS as f64;
    let mut marks = Vec::new();
    for (index, request) in requests.iter().enumerate() {
        let x = area.x + pitch * (index as f64 + 0.5);
        marks.push(ChipSize::LARGE.draw(request.chip, Point::new(x, area.y + 22.0), ChipSize::LARGE.width(values)));
        let (font, class) = status_style(request.status, 14.0);
        let text = font.pick_or_shorten(&status_versions(picture, request), pitch - GAP_PX);
        marks.push(Mark::Text(font.label(text, Point::new(x, area.y + 48.0), Anchor::Middle, class)));
    }
    (requests, marks)
}

fn line(picture: &Picture, values: &Values, area: Rect) -> (Vec<Request>, Vec<Mark>) {
    let chip_width = ChipSize::SMALL.width(values);
    let cell_width = |request: &Request, text: &str| {
        chip_width + 3.0 * GAP_PX + status_style(request.status, MIN_FONT_PX).0.width(text)
    };
    let spare_width = |requests: &[Request]| {
        area.w + GAP_PX - requests.iter().map(|request| cell_width(request, status_word(request.status))).sum::<f64>()
    };
    let mut selections = (1..=MAX_REQUESTS).rev().map(|count| select(values, count));
    let requests = selections.find(|requests| spare_width(requests) >= 0.0).unwrap_or_default();
    let mut spare = spare_width(&requests);
    let mut at = Point::new(area.x, area.center().y);
    let mut marks = Vec::new();
    for request in &requests {
        let (font, class) = status_style(request.status, MIN_FONT_PX);
        let room = font.width(status_word(request.status)) + spare;
        let text = font.pick_or_shorten(&status_versions(picture, request), room);
        spare = (room - font.width(&text)).max(0.0);
        let width = cell_width(request, &text);
        marks.push(ChipSize::SMALL.draw(request.chip, at.offset(chip_width / 2.0, 0.0), chip_width));
        marks.push(Mark::Text(font.label(text, at.offset(chip_width + GAP_PX, 0.0), Anchor::Start, class)));
        at.x += width;
    }
    (requests, marks)
}

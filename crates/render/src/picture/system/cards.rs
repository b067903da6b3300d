//! Draws a system's boxes, and the panels behind its nodes.

use super::SystemPart;
use super::plan::{Plan, SITE_TITLE_PX, Seat};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::hub_card::service_name;
use crate::picture::notes::Note;
use crate::picture::text::MIN_FONT_PX;
use crate::picture::{Context, Font, Mark};
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Card {
    pub part: SystemPart,
    pub title: String,
    /// What it does.
    pub job: Note,
    /// What it did last, with the class that colors it.
    pub news: Option<(Note, &'static str)>,
    pub is_down: bool,
}

impl Card {
    pub(super) fn plain(part: SystemPart, title: &str, job: Note) -> Card {
        Card { part, title: title.into(), job, news: None, is_down: false }
    }

    pub(super) fn draw(&self, rect: Rect) -> Vec<Mark> {
        let rows = if self.news.is_some() { 3.0 } else { 2.0 };
        let step = ((rect.h - 8.0) / rows).min(21.0);
        let size = if step > 18.0 { 14.0 } else { MIN_FONT_PX };
        let line = |row: f64, font: Font, choices: &[String], class| {
            let at = rect.center().offset(0.0, step * (row - (rows - 1.0) / 2.0));
            fitted(font, choices, rect.w - 8.0, at, Anchor::Middle, class)
        };
        let mut marks = vec![
            Mark::Box(rect, 12.0, if self.is_down { "st-down" } else { "st-card" }),
            line(0.0, Font::bold(size + 2.0), std::slice::from_ref(&self.title), "st-ink"),
            line(1.0, Font::regular(size), &self.job, "st-soft"),
        ];
        marks.extend(self.news.iter().map(|(news, class)| line(2.0, Font::bold(size), news, class)));
        marks
    }
}

/// The first of `choices` that fits in `width`, in a smaller font or shortened if necessary.
pub(super) fn fitted(
    font: Font,
    choices: &[String],
    width: f64,
    at: Point,
    anchor: Anchor,
    class: &'static str,
) -> Mark {
    let smallest = Font { size: MIN_FONT_PX, ..font };
    let (font, text) =
        font.pick_or_shrink(choices, width).unwrap_or_else(|| (smallest, smallest.pick_or_shorten(choices, width)));
    Mark::Text(font.label(text, at, anchor, class))
}

/// The names that are too long for their nodes.
pub(super) fn names(context: Context, plan: &Plan) -> Vec<Mark> {
    let name = |seat: &Seat| {
        let row = seat.name?;
        Some(fitted(Font::bold(13.0), &[context.name(seat.node)], row.w, row.center(), Anchor::Middle, "st-ink"))
    };
    plan.seats.iter().filter_map(name).collect()
}

/// A panel for each region, with its share of the service, and for each node that is in none.
pub(super) fn panels(context: Context, plan: &Plan) -> Vec<Mark> {
    let state = context.state;
    let regions = &state.labels.regions;
    let lone_seats = plan.seats.iter().filter(|seat| state.labels.site_of(seat.node) == regions.len());
    let mut marks: Vec<Mark> = lone_seats.map(|seat| Mark::Box(seat.panel, 14.0, "st-area")).collect();
    for (region, &area) in regions.iter().zip(&plan.sites) {
        let Some(seat) = plan.seats.iter().rfind(|seat| region.nodes.contains(seat.node)) else { continue };
        let site = &region.name;
        let service = service_name(state);
        let count = region.members.len();
        let mut titles = Vec::new();
        if let Some(quorum) = state.service_quorum {
            titles.push(t!("system-site", site, service, count, total = quorum.total));
            titles.push(t!("system-site-short", site, service, count));
        }
        titles.push(site.clone());
        let anchor = plan.label_anchor();
        let (x, width) =
            if anchor == Anchor::Middle { (area.center().x, area.w - 8.0) } else { (seat.label.x, seat.label.w) };
        let at = Point::new(x, seat.label.bottom() + SITE_TITLE_PX / 2.0 - 1.0);
        marks.push(Mark::Box(area, 14.0, "st-chip"));
        marks.push(fitted(Font::bold(13.0), &titles, width, at, anchor, "st-ink"));
    }
    marks
}

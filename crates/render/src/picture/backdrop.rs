//! Draws the titled areas of a partition's sides or of regions, and Zab's ranking.

use super::Context;
use super::layout::TITLE_PX;
use super::mark::Mark;
use super::text::Font;
use super::zab_ranking::DecidingField;
use crate::anchor::Anchor;
use crate::model::Rect;
use crate::model::{Point, fmt_num};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ServerRank;
use conclave_text::format_zxid;
use conclave_text::t;

pub(super) fn backdrop(context: Context) -> Vec<Mark> {
    let layout = context.layout;
    if layout.areas.len() < 2 {
        return Vec::new();
    }
    let mut marks = Vec::new();
    for (group, &area) in layout.areas.iter().enumerate() {
        marks.push(Mark::Box(area, 20.0, "st-area"));
        // A side's title counts votes.
        if context.options.is_figure && !context.shows(StageLayer::Votes) && !layout.arrangement.has_regions {
            continue;
        }
        let member = layout.arrangement.groups[group][0];
        let side = context.state.sides.iter().find(|side| side.members.contains(&member));
        let titles = side.filter(|_| !layout.arrangement.has_regions).map(|side| side.titles(context.options));
        marks.extend(titles.map(|titles| title(context, group, titles)));
    }
    let area = layout.areas[0];
    let wall = |&x: &f64| Mark::Path(format!("M{}v{}", Point::new(x, area.y), fmt_num(area.h)), "st-wall");
    marks.extend(layout.walls.iter().map(wall));
    marks
}

/// The title of a group: the first of `titles` that fits.
pub(super) fn title(context: Context, group: usize, titles: &[String]) -> Mark {
    let (area, font) = (context.layout.areas[group], Font::bold(if context.layout.is_compact() { 14.0 } else { 15.0 }));
    let width = area.w - 12.0;
    let (font, title) =
        font.pick_or_shrink(titles, width).unwrap_or_else(|| (font, font.pick_or_shorten(titles, width)));
    Mark::Text(font.label(title, Point::new(area.center().x, area.y + TITLE_PX / 2.0 - 1.0), Anchor::Middle, "st-soft"))
}

/// The order of the servers in a Zab election, and the field that puts the best one ahead.
pub(super) fn ranking(context: Context) -> Vec<Mark> {
    let rect = context.layout.ranking.filter(|_| !context.options.hides_outcome);
    let (Some(rect), Some(ranks @ [best, rival, ..])) = (rect, context.state.ranking.as_deref()) else {
        return Vec::new();
    };
    let order = |count: usize| {
        let names: Vec<String> = ranks[..count].iter().map(|rank| context.name(rank.server)).collect();
        t!("stage-ranking-order", title = t!("zab-ranking-title"), order = names.join(" > "))
    };
    let orders: Vec<String> = (2..=ranks.len().min(5)).rev().map(order).collect();
    let (field, value): (&str, fn(&ServerRank) -> String) = match DecidingField::between(best, rival) {
        DecidingField::Epoch => (t!("zab-ranking-epoch"), |rank| rank.epoch.to_string()),
        DecidingField::Zxid => (t!("zab-ranking-zxid"), format_zxid),
        DecidingField::ServerId => (t!("zab-ranking-id"), |rank| rank.server.number().to_string()),
    };
    let (node, rival_value) = (context.name(best.server), value(rival));
    let reason =
        t!("stage-ranking-reason", node, rival = context.name(rival.server), field, value = value(best), rival_value);
    let line = |font: Font, choices: &[String], y: f64, class| {
        let at = Point::new(rect.center().x, rect.y + y);
        Mark::Text(font.label(font.pick_or_shorten(choices, rect.w), at, Anchor::Middle, class))
    };
    let panel = Mark::Box(Rect::from_center(rect.center(), rect.w.min(480.0), rect.h), 10.0, "st-area");
    vec![panel, line(Font::bold(14.0), &orders, 11.5, "st-ink"), line(Font::regular(13.0), &[reason], 28.5, "st-soft")]
}

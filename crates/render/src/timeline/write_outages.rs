//! Marks the periods in which no write could commit.

use super::display_list::{Color, DisplayList, Paint, PathBuilder, Text};
use super::draw::TimelineScene;
use super::lane_source::LaneSource;
use super::phases::{LABEL_REM, STILL_LEADING_REM, move_labels_aside, text_width};
use crate::anchor::Anchor;
use conclave_engine::sim::facts::Period;
use conclave_text::{format_duration, printed_span, t};

/// Each visible outage, with its left and right x coordinates.
fn visible(scene: &TimelineScene<'_>) -> impl Iterator<Item = (Period, f64, f64)> {
    let layout = scene.layout;
    let spans = scene.index.write_outages.periods().map(move |period| {
        let right = period.until.map_or(f64::MAX, |until| layout.x(until as f64));
        (period, layout.x(period.from as f64).max(layout.gutter()), right.min(scene.known_x()).min(layout.width))
    });
    spans.filter(|(_, left, right)| left < right)
}

/// The longest label for `period` that fits between `left` and `right`.
fn label(scene: &TimelineScene<'_>, period: Period, (left, right): (f64, f64), y: f64) -> Option<Text> {
    let time = period.until.map(|until| format_duration(printed_span(period.from, until)));
    let versions = time.map(|time| t!("timeline-writes-blocked-for", time)).into_iter();
    let mut versions = versions.chain([t!("timeline-writes-blocked").into()]);
    let text = versions.find(|text| text_width(scene, text) + 4.0 < right - left)?;
    let size = LABEL_REM * scene.layout.rem;
    let at = (left.midpoint(right), y + 0.36 * size);
    Some(Text { text, at, anchor: Anchor::Middle, size, bold: true, color: Color::Primary })
}

/// On the slim timeline, covers a blocked leader's bar except for its top edge. The phases go on top of this.
pub(super) fn cover_leaders(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    let edge = STILL_LEADING_REM * layout.rem;
    let blocks = || {
        let mut path = PathBuilder::default();
        visible(scene).for_each(|(_, x0, x1)| path.rect(x0, layout.top() + edge, x1 - x0, layout.lane_height() - edge));
        path
    };
    visible(scene).for_each(|(_, left, right)| move_labels_aside(scene, left, right, list));
    list.fill(Color::Sheet, blocks());
    list.path(Color::Muted, Paint::Fill, 34, blocks());
}

/// Labels the outages on the slim timeline. `phases` is the horizontal extent that the phases have taken.
pub(super) fn label_outages(scene: &TimelineScene<'_>, phases: (f64, f64), list: &mut DisplayList) {
    for (period, left, right) in visible(scene) {
        let free = if right > phases.1 { (left.max(phases.1), right) } else { (left, right.min(phases.0)) };
        // The whole outage's length would mislead on a part of it.
        let period = Period { until: period.until.filter(|_| free == (left, right)), ..period };
        label(scene, period, free, scene.layout.y(0)).into_iter().for_each(|text| list.text(text));
    }
}

/// On the full timeline, shades the lanes and labels the shading above them.
pub(super) fn shade_lanes(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    let mut shading = PathBuilder::default();
    for (period, left, right) in visible(scene) {
        shading.rect(left, layout.top(), right - left, layout.bottom() - layout.top());
        label(scene, period, (left, right), layout.top() / 2.0).into_iter().for_each(|text| list.text(text));
    }
    list.path(Color::Muted, Paint::Fill, 14, shading);
}

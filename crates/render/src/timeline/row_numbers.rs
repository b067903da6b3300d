//! Puts the number of each of the story's rows at its moment on the slim timeline.

use super::display_list::{Color, DisplayList, PathBuilder, Text};
use super::draw::TimelineScene;
use super::markers::visible_markers;
use super::phases::{LABEL_REM, MIN_TRACK_REM, text_width};
use crate::anchor::Anchor;
use conclave_engine::accounts::failover::{Failover, Mark};
use conclave_engine::accounts::stall::WriteStall;
use conclave_text::t;

pub(super) fn number_failover(scene: &TimelineScene<'_>, failover: &Failover, list: &mut DisplayList) {
    let mut marks = [
        Some(failover.since),
        failover.detection.map(|it| it.mark),
        failover.first_setback(),
        failover.win.as_ref().map(|it| it.mark),
    ];
    if failover.is_detected_late() {
        marks.swap(1, 2);
    }
    draw_numbers(scene, marks.map(|mark| Some(mark?.max(failover.since))), failover.ended.is_some(), list);
}

pub(super) fn number_stall(scene: &TimelineScene<'_>, stall: &WriteStall, list: &mut DisplayList) {
    let marks = [
        (!stall.faults.is_empty()).then_some(stall.began),
        stall.first_lack.map(|_| stall.began),
        Some(stall.latest_lack()),
        stall.end.as_ref().map(|end| end.mark),
    ];
    draw_numbers(scene, marks, stall.end.is_some(), list);
}

/// Says that the timeline isn't to scale, once the rows are gone.
pub(super) fn note_scale(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    draw_numbers(scene, [None; 4], true, list);
}

fn draw_numbers(scene: &TimelineScene<'_>, marks: [Option<Mark>; 4], has_ended: bool, list: &mut DisplayList) {
    let layout = scene.layout;
    if layout.width < MIN_TRACK_REM * layout.rem {
        return;
    }
    let radius = 0.47 * layout.rem;
    let size = LABEL_REM * layout.rem;
    let mut taken: Vec<f64> = Vec::new();
    for (number, mark) in (1..).zip(marks.into_iter().flatten()) {
        let mut x = layout.x(mark.at as f64).max(radius);
        while taken.iter().any(|other| (other - x).abs() < 2.0 * radius) {
            x += 1.0;
        }
        taken.push(x);
        let mut disc = PathBuilder::default();
        disc.circle((x, radius), radius);
        list.fill(Color::Primary, disc);
        list.text(Text {
            text: format!("{number}"),
            at: (x, radius + 0.35 * size),
            anchor: Anchor::Middle,
            size,
            bold: true,
            color: Color::OnPrimary,
        });
    }
    taken.extend(visible_markers(scene).iter().map(|marker| marker.x));
    taken.push(layout.x(scene.sim.now() as f64));
    let text = t!("failover-not-to-scale").to_owned();
    let width = text_width(scene, &text);
    let is_free = |&left: &f64| taken.iter().all(|&x| x + radius <= left || left + width < x - radius);
    // The leftmost gap is best, because the playback speed indicator covers the right end of the track.
    let gaps = taken.iter().map(|x| x + 1.5 * radius).chain([0.0]).filter(is_free);
    if let Some(left) = gaps.reduce(f64::min).filter(|left| has_ended && left + width < layout.width) {
        list.text(Text {
            text,
            at: (left, radius + 0.2 * size),
            anchor: Anchor::Start,
            size,
            bold: false,
            color: Color::Muted,
        });
    }
}

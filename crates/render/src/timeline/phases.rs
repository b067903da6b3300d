//! Shows on the slim timeline where the time of the latest failover went.

use super::display_list::{Color, DisplayList, Paint, PathBuilder, Shape, Text};
use super::draw::TimelineScene;
use super::lane_source::LaneSource;
use super::lanes::is_leader;
use crate::anchor::Anchor;
use crate::picture::Font;
use conclave_engine::accounts::failover::{Failover, Phase, PhaseKind};
use conclave_engine::playback::timeline::{LaneState, PlayedFailover, TimelineIndex};
use conclave_engine::sim::facts::Period;
use conclave_engine::sim::{Micros, ProcessId, Simulation};
use conclave_text::failover::{describe_phase, phase_name};
use conclave_text::{format_duration, printed_span, t, with_names};

/// The share of the track that the latest failover gets at least.
const FAILOVER_SHARE: f64 = 0.68;
/// The share that the time before it and the time after it each keep at least.
const MIN_SIDE_SHARE: f64 = 0.12;
/// The most that is divided by the width of the labels. The rest is divided by time.
const MAX_LABEL_SHARE: f64 = 0.56;
/// A narrower track has no room to widen each phase for its label, or to number the rows.
pub(super) const MIN_TRACK_REM: f64 = 18.0;
pub(super) const LABEL_REM: f64 = 0.75;
pub(super) const STILL_LEADING_REM: f64 = 0.2;

/// A scale for a run of `length` on which the latest failover or stall is wide enough to read. See `TimelineLayout::knots`.
pub fn widen_latest(index: &TimelineIndex, sim: &dyn Simulation, length: Micros, track_rem: f64) -> Vec<(f64, f64)> {
    let played = index.failovers.latest(sim);
    let is_later = |outage: &Period| {
        played.as_ref().map_or(outage.from > 0, |it| it.failover.ended.is_some_and(|ended| ended.at < outage.from))
    };
    let expected = sim.failover_rules().timeout * 3 / 2;
    match (index.write_outages.periods().next_back().filter(is_later), &played) {
        (Some(stall), _) => widen(stall, &[], expected, length, track_rem),
        (None, Some(played)) => widen(played.failover.period(), &played.phases, expected, length, track_rem),
        (None, None) => Vec::new(),
    }
}

/// `expected` is how long `period` is likely to take, in case it is still in progress.
fn widen(period: Period, phases: &[Phase], expected: Micros, length: Micros, track_rem: f64) -> Vec<(f64, f64)> {
    let from = period.from as f64;
    let until = period.until.unwrap_or(length.max(period.from + expected)) as f64;
    if until <= from {
        return Vec::new();
    }
    let length = (length as f64).max(until + (until - from) / 4.0);
    let sides = 1.0 - FAILOVER_SHARE;
    let mut share = if period.from == 0 {
        0.0
    } else {
        (sides * from / (from + length - until)).clamp(MIN_SIDE_SHARE, sides - MIN_SIDE_SHARE)
    };
    let mut knots = vec![(0.0, 0.0), (from, share)];
    if period.until.is_none() || phases.is_empty() || track_rem < MIN_TRACK_REM {
        knots.push((until, share + FAILOVER_SHARE));
    } else {
        // A phase is never narrower than a shorter one.
        let min_rem = |phase: &Phase| {
            let shorter = phases.iter().filter(|other| other.until - other.from <= phase.until - phase.from);
            shorter.map(label_rem).fold(0.0, f64::max)
        };
        let needed: f64 = phases.iter().map(min_rem).sum();
        let share_per_rem = (1.0 / track_rem).min(MAX_LABEL_SHARE / needed);
        let spare = FAILOVER_SHARE - needed * share_per_rem;
        for phase in phases {
            share += min_rem(phase) * share_per_rem + spare * (phase.until - phase.from) as f64 / (until - from);
            knots.push((phase.until as f64, share));
        }
    }
    knots.push((length, 1.0));
    knots.dedup();
    knots
}

/// The width that a phase needs for its label.
fn label_rem(phase: &Phase) -> f64 {
    match phase.kind {
        PhaseKind::Election | PhaseKind::Backoff => 4.0,
        PhaseKind::Blocked
        | PhaseKind::FailedAttempt
        | PhaseKind::Retries
        | PhaseKind::Retry
        | PhaseKind::Synchronization
        | PhaseKind::Announcement => 5.5,
        PhaseKind::Unanswered(nodes) if nodes.len() > 1 => 9.5,
        _ => 7.5,
    }
}

/// Draws the phases over the leaders' bars in `list`, and returns their left and right x coordinates.
pub(super) fn draw_phases(
    scene: &TimelineScene<'_>,
    played: &PlayedFailover,
    list: &mut DisplayList,
) -> Option<(f64, f64)> {
    let last = played.phases.last()?;
    let left = scene.layout.x(played.failover.since.at as f64);
    let right = scene.layout.x(last.until as f64);
    move_labels_aside(scene, left, right, list);
    list.fill(Color::Sheet, block(scene, left, right - left));
    draw_working_leader(scene, played, left, list);
    for &phase in &played.phases {
        draw_phase(scene, &played.failover, phase, list);
    }
    if let Some(label) = lingering_label(scene, &played.failover, right) {
        // The bar's own label may have been moved to the same place.
        let is_covered = |other: &Text| other.at.0 == label.at.0 && (other.at.1 - label.at.1).abs() < 0.8 * label.size;
        list.shapes.retain(|shape| !matches!(shape, Shape::Text(other) if is_covered(other)));
        list.text(label);
    }
    Some((left, right))
}

/// A leader that kept working after the fault has its color on the top edge, from `left` until it was lost.
fn draw_working_leader(scene: &TimelineScene<'_>, played: &PlayedFailover, left: f64, list: &mut DisplayList) {
    let failover = &played.failover;
    let still_leading = played.phases.first().filter(|phase| phase.kind == PhaseKind::StillLeading);
    let until = still_leading.map_or(0, |phase| phase.until).max(failover.began.at);
    let Some(leader) = failover.previous.filter(|_| failover.since.at < until) else { return };
    let layout = scene.layout;
    let mut edge = PathBuilder::default();
    edge.rect(left, layout.top(), layout.x(until as f64) - left, STILL_LEADING_REM * layout.rem);
    list.fill(color_at(scene, leader, failover.since.at), edge);
}

fn color_at(scene: &TimelineScene<'_>, node: ProcessId, at: Micros) -> Color {
    let span = scene.index.lanes.within(scene.sim.topology().slot(node), at, at).last();
    Color::for_term(span.and_then(|span| span.term.or(span.tenure)).map(|term| term.number))
}

fn block(scene: &TimelineScene<'_>, left: f64, width: f64) -> PathBuilder {
    let mut block = PathBuilder::default();
    block.rect(left, scene.layout.top(), width, scene.layout.lane_height());
    block
}

pub(super) fn text_width(scene: &TimelineScene<'_>, text: &str) -> f64 {
    Font::bold(LABEL_REM * scene.layout.rem).width(text)
}

pub(super) fn move_labels_aside(scene: &TimelineScene<'_>, left: f64, right: f64, list: &mut DisplayList) {
    let padding = 0.4 * scene.layout.rem;
    list.shapes.retain_mut(|shape| {
        let Shape::Text(label) = shape else { return true };
        let width = text_width(scene, &label.text);
        if label.at.0 < left + padding {
            return label.at.0 + width < left;
        }
        label.at.0 = label.at.0.max(right + padding);
        label.at.0 + width < scene.known_x()
    });
}

fn draw_phase(scene: &TimelineScene<'_>, failover: &Failover, phase: Phase, list: &mut DisplayList) {
    let layout = scene.layout;
    let left = layout.x(phase.from as f64);
    let width = layout.x(phase.until as f64) - left;
    let winner = failover.win.as_ref().map_or(Color::for_term(None), |win| color_at(scene, win.node, win.mark.at));
    let (color, opacity) = match phase.kind {
        PhaseKind::Election
        | PhaseKind::Notification
        | PhaseKind::Finalization
        | PhaseKind::Announcement
        | PhaseKind::Synchronization => (winner, 30),
        PhaseKind::FailedAttempt | PhaseKind::Retries | PhaseKind::Blocked | PhaseKind::Backoff => (Color::Muted, 40),
        PhaseKind::StillLeading
        | PhaseKind::Detection
        | PhaseKind::Poll
        | PhaseKind::Service
        | PhaseKind::Unanswered(_)
        | PhaseKind::Retry => (Color::Muted, 18),
    };
    let inset = (width / 4.0).min(1.0);
    list.path(color, Paint::Fill, opacity, block(scene, left + inset, width - 2.0 * inset));
    let duration = format_duration(printed_span(phase.from, phase.until));
    let name = phase_name(scene.sim, failover, phase.kind);
    let short_name = t!("failover-phase-short", phase = phase.kind.id());
    let versions = [
        vec![describe_phase(scene.sim, failover, phase)],
        vec![name, duration.clone()],
        vec![short_name, duration.clone()],
        vec![duration],
    ];
    let size = LABEL_REM * layout.rem;
    let fits = |lines: &Vec<String>| {
        lines.len() as f64 * size < layout.lane_height()
            && lines.iter().all(|line| text_width(scene, line) + 4.0 < width)
    };
    let lines = versions.into_iter().find(fits).unwrap_or_default();
    let mut y = layout.y(0) + (0.88 - 0.53 * lines.len() as f64) * size;
    for text in lines {
        list.text(Text {
            text,
            at: (left + width / 2.0, y),
            anchor: Anchor::Middle,
            size,
            bold: true,
            color: Color::Primary,
        });
        y += 1.06 * size;
    }
}

/// Labels the part of the old leader's bar that outlasts the failover, which ends at `x`.
fn lingering_label(scene: &TimelineScene<'_>, failover: &Failover, x: f64) -> Option<Text> {
    let layout = scene.layout;
    let node = failover.previous.filter(|&node| Some(node) != failover.winner())?;
    let spans = scene.index.lanes.within(scene.sim.topology().slot(node), failover.ended?.at, scene.latest);
    let span = spans.first().filter(|span| span.state == LaneState::Leader)?;
    let end = spans.iter().find(|span| !is_leader(span)).map_or(scene.known_x(), |span| layout.x(span.at as f64));
    let size = LABEL_REM * layout.rem;
    let at = (x + 0.4 * layout.rem, layout.top() + layout.lane_height() / 4.0 + 0.36 * size);
    let versions =
        [t!("failover-lingering", node), t!("failover-lingering-short", node)].map(|text| with_names(scene.sim, text));
    let text = versions.into_iter().find(|text| at.0 + text_width(scene, text) < end)?;
    let color = Color::for_term(span.term.or(span.tenure).map(|term| term.number)).text();
    Some(Text { text, at, anchor: Anchor::Start, size, bold: true, color })
}

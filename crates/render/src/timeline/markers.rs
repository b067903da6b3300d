//! Draws the markers above the lanes: actions, new leaders, rejected writes and invariant violations.

use super::display_list::{Color, DisplayList, PathBuilder, Text};
use super::draw::TimelineScene;
use crate::anchor::Anchor;
use crate::model::text_columns;
use conclave_engine::playback::{Milestone, MilestoneKind};
use conclave_engine::sim::{Initiator, Target};
use conclave_text::{Names, describe_fault, t};

/// The minimum distance between two markers, in pixels. Closer markers would overlap.
const MIN_SPACING_PX: f64 = 7.0;

/// An icon above the lanes: the notable event (milestone) that it stands for, and its x coordinate.
#[derive(Clone, Copy, Debug)]
pub struct Marker<'a> {
    pub x: f64,
    pub milestone: &'a Milestone,
}

/// The markers in the window, from left to right. Of markers that would overlap, only the most severe is kept.
pub fn visible_markers<'a>(scene: &TimelineScene<'a>) -> Vec<Marker<'a>> {
    let (from, until) = scene.layout.time_range();
    let first = scene.milestones.partition_point(|milestone| milestone.at < from);
    let end = scene.milestones.partition_point(|milestone| milestone.at <= until);
    let mut out: Vec<Marker<'a>> = Vec::new();
    for milestone in scene.milestones[first.min(end)..end].iter().filter(|milestone| has_marker(scene, milestone)) {
        let marker = Marker { x: scene.layout.x(milestone.at as f64), milestone };
        match out.last_mut() {
            Some(last) if marker.x - last.x < MIN_SPACING_PX => {
                if severity(milestone.kind) > severity(last.milestone.kind) {
                    *last = marker;
                }
            }
            _ => out.push(marker),
        }
    }
    out
}

fn severity(kind: MilestoneKind) -> u8 {
    match kind {
        MilestoneKind::Violation(_) => 5,
        MilestoneKind::Corruption | MilestoneKind::WriteLost => 4,
        MilestoneKind::Action(_) | MilestoneKind::Decision => 3,
        MilestoneKind::Rejection | MilestoneKind::UnknownOutcome => 2,
        _ => 1,
    }
}

fn is_alarm(kind: MilestoneKind) -> bool {
    use MilestoneKind::{Corruption, Violation, WriteLost};
    matches!(kind, Corruption | WriteLost | Violation(_))
}

/// Whether a notable event gets a marker above the lanes. Scripted client requests and election starts get none,
/// because they are frequent and the lanes already show them.
fn has_marker(scene: &TimelineScene<'_>, milestone: &Milestone) -> bool {
    match milestone.kind {
        MilestoneKind::Action(index) => {
            let action = scene.index.actions.get(index as usize);
            action.is_none_or(|action| action.initiator == Initiator::User || !action.fault.is_client_request())
        }
        // The slim timeline shows little besides the leaders' bars.
        MilestoneKind::Leader => !scene.layout.slim,
        MilestoneKind::Pause | MilestoneKind::Rejection | MilestoneKind::UnknownOutcome | MilestoneKind::Decision => {
            true
        }
        kind => is_alarm(kind),
    }
}

pub(super) fn draw_markers(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    let r = layout.rem;
    let (mut normal, mut alarm, mut stems) = (PathBuilder::default(), PathBuilder::default(), PathBuilder::default());
    let mut free_from = layout.gutter();
    let mut labels = Vec::new();
    let markers = visible_markers(scene);
    for (index, marker) in markers.iter().enumerate() {
        let x = marker.x;
        let is_alarm = is_alarm(marker.milestone.kind);
        let path = if is_alarm { &mut alarm } else { &mut normal };
        let small = marker.milestone.kind == MilestoneKind::Leader || layout.slim;
        let (half, tip) = if small { (0.18 * r, 0.75 * r) } else { (0.27 * r, 0.95 * r) };
        let tip = tip.min(layout.top());
        let (top, shoulder) = (0.2 * r, tip - 0.25 * r);
        path.polygon(&[(x - half, top), (x + half, top), (x + half, shoulder), (x, tip), (x - half, shoulder)]);
        if layout.slim {
            continue;
        }
        stems.line((x, 0.95 * r), (x, layout.bottom()));
        let text = match simultaneous_actions(scene, marker.milestone) {
            0 => marker_label(scene, marker.milestone),
            count => t!("timeline-marker-more", label = marker_label(scene, marker.milestone), count),
        };
        let size = 0.75 * r;
        let width = text_columns(&text) as f64 * 0.54 * size;
        let next = markers.get(index + 1).map_or(layout.width, |next| next.x - 0.4 * r);
        if x - 0.3 * r >= free_from && x + 0.45 * r + width < next.min(layout.width) {
            let at = (x + 0.45 * r, 0.86 * r);
            let color = if is_alarm { Color::Alarm } else { Color::Primary };
            labels.push(Text { text, at, anchor: Anchor::Start, size, bold: true, color });
            free_from = x + 0.45 * r + width + 0.4 * r;
        }
    }
    list.dashed(Color::Secondary, 1.0, (1.5, 3.5), stems);
    list.fill(Color::Primary, normal);
    list.fill(Color::Alarm, alarm);
    labels.into_iter().for_each(|label| list.text(label));
}

/// How many other actions share the marker of an action, not counting steps.
fn simultaneous_actions(scene: &TimelineScene<'_>, milestone: &Milestone) -> usize {
    let MilestoneKind::Action(index) = milestone.kind else { return 0 };
    let later = scene.index.actions.iter().skip(index as usize + 1).take_while(|action| action.at == milestone.at);
    later.filter(|action| !action.fault.chooses_event()).count()
}

pub fn marker_label(scene: &TimelineScene<'_>, milestone: &Milestone) -> String {
    let names = Names::from_sim(scene.sim);
    names.apply(match milestone.kind {
        MilestoneKind::Action(index) => {
            let Some(action) = scene.index.actions.get(index as usize) else {
                return t!("timeline-marker-action").into();
            };
            let description = describe_fault(scene.words, scene.sim, &action.fault, action.target.map(Target::Process));
            match action.initiator {
                Initiator::User => t!("timeline-marker-your-action", action = description),
                Initiator::Script => names.sentence_case(&description),
            }
        }
        MilestoneKind::Leader => t!("timeline-marker-elected", node = milestone.process),
        MilestoneKind::Election if !scene.sim.elects_leader() => {
            t!("timeline-marker-proposer", node = milestone.process)
        }
        MilestoneKind::Election => t!("timeline-marker-candidate", node = milestone.process),
        MilestoneKind::SteppedDown => t!("timeline-marker-steps-down", node = milestone.process),
        MilestoneKind::Pause => t!("timeline-marker-pauses", node = milestone.process),
        MilestoneKind::Rejection => t!("timeline-marker-write-rejected").into(),
        MilestoneKind::UnknownOutcome => t!("timeline-marker-outcome-unknown").into(),
        MilestoneKind::Corruption => t!("timeline-marker-corruption").into(),
        MilestoneKind::WriteLost => t!("timeline-marker-write-lost").into(),
        MilestoneKind::Violation(_) => t!("timeline-marker-violation").into(),
        MilestoneKind::VoteDenied => t!("timeline-marker-rejects", node = milestone.process),
        MilestoneKind::Decision => t!("timeline-marker-decision").into(),
        MilestoneKind::Commit(number) => t!("timeline-marker-committed", number),
    })
}

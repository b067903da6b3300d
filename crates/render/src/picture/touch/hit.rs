//! Finds what a pointer is on. Targets are larger than their drawings, and the nearest one wins.

use super::LineTarget;
use crate::model::motion::VisibleMessage;
use crate::model::{Point, Rect};
use crate::picture::layout::TITLE_PX;
use crate::picture::{Picture, Route, Sprite};
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{MessageId, Micros, NodeSet, ProcessId};

/// Half the size of the smallest touch target, in CSS pixels.
const TOUCH_REACH_PX: f64 = 22.0;
/// How far from a working link a mouse still points at it.
const MOUSE_REACH_PX: f64 = 10.0;

/// A moving message is harder to hit, so its target grows by this much.
const MOTION_ALLOWANCE_PX: f64 = 8.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hit {
    Process(ProcessId),
    Message(MessageId),
    /// An index into `Picture::lines`.
    Line(usize),
    Region(NodeSet),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pointer {
    /// The position in the picture's coordinates.
    pub at: Point,
    /// The size of one CSS pixel in those coordinates.
    pub pixel: f64,
    pub is_touch: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessageTarget {
    pub id: MessageId,
    pub at: Point,
    /// The way that it has come. People click where a moving message was, so this belongs to its target.
    pub trail: Option<Route>,
}

impl Sprite {
    /// The target of `message`, which is drawn at `at`. `None` once it has turned into a cross.
    pub fn target(&self, message: &VisibleMessage, at: Point, now: Micros) -> Option<MessageTarget> {
        // Routine traffic is always there, and its trails would hide the links.
        let is_routine = matches!(message.shape, Shape::Heartbeat | Shape::Reply);
        let trail = (!is_routine && self.stop >= 1.0).then(|| self.route.slice(0.0, self.progress(now)));
        (!self.is_lost(now)).then_some(MessageTarget { id: message.id, at, trail })
    }
}

impl Picture {
    /// The target of `pointer`, given this picture's `lines` and `messages`.
    pub fn hit(
        &self,
        pointer: Pointer,
        lines: &[LineTarget],
        messages: &[MessageTarget],
        is_playing: bool,
    ) -> Option<Hit> {
        let (at, touch_reach) = (pointer.at, TOUCH_REACH_PX * pointer.pixel);
        let mut nearest: Option<(f64, Hit)> = None;
        // Targets compete by the distance to their edge, which is `radius` from their center.
        let mut offer = |hit: Hit, distance: f64, radius: f64, reach: f64| {
            if distance <= reach.max(radius) && nearest.is_none_or(|(gap, _)| distance - radius < gap) {
                nearest = Some((distance - radius, hit));
            }
        };
        for place in &self.layout.places {
            let distance = place.center.distance(at);
            if distance <= place.radius {
                return Some(Hit::Process(place.process));
            }
            offer(Hit::Process(place.process), distance, place.outer_radius, touch_reach);
        }
        // The links between regions, and the messages on them, end at the regions' titles.
        let is_on_title = |area: &Rect| Rect { h: TITLE_PX, ..*area }.intersects_circle(at, 1.0);
        if self.layout.arrangement.has_regions && self.layout.areas.iter().any(is_on_title) {
            return self.box_at(at, false);
        }
        let radius = touch_reach + if is_playing { MOTION_ALLOWANCE_PX } else { 0.0 };
        for message in messages {
            offer(Hit::Message(message.id), message.at.distance(at), radius, touch_reach);
            if let Some(trail) = message.trail.filter(|_| is_playing) {
                offer(Hit::Message(message.id), trail.distance_to(at), MOTION_ALLOWANCE_PX, touch_reach);
            }
        }
        let is_on_hub = self.layout.hub.is_some_and(|hub| hub.intersects_circle(at, 1.0));
        for (index, line) in lines.iter().enumerate().filter(|_| !is_on_hub) {
            let (radius, reach) = match (line.is_lit, pointer.is_touch) {
                // Blocked messages gather at a cut, and must not hide it.
                _ if line.cuts == 2 => (radius - 8.0, touch_reach),
                (true, true) => (0.0, touch_reach),
                (true, false) => (0.0, MOUSE_REACH_PX),
                (false, false) => (-MOUSE_REACH_PX, MOUSE_REACH_PX),
                (false, true) => continue,
            };
            offer(Hit::Line(index), line.route.distance_to(at), radius, reach);
        }
        nearest.map(|(_, hit)| hit).or_else(|| self.box_at(at, is_on_hub))
    }

    fn box_at(&self, at: Point, is_on_hub: bool) -> Option<Hit> {
        let server = ProcessId::Server(1);
        if is_on_hub && self.layout.place(server).is_none() {
            return Some(Hit::Process(server));
        }
        let (region, _) = self.region_areas().into_iter().find(|(_, area)| area.intersects_circle(at, 1.0))?;
        Some(Hit::Region(region.nodes))
    }
}

//! Decides what dropping a dragged node does.

use super::{Gesture, StoreReach};
use crate::model::Point;
use crate::picture::{Picture, Place};
use conclave_engine::sim::ProcessId;

/// A drag cancels if it is shorter than this, or than the node's radius.
const MIN_DRAG_PX: f64 = 30.0;
/// How far outside a side's area a drop still joins that side.
const AREA_REACH_PX: f64 = 18.0;

impl Picture {
    /// The `StageOptions::side_positions` that keep the sides where they are, and a `dropped` process where it landed.
    pub fn side_positions(&self, dropped: Option<(ProcessId, Point)>) -> Vec<(ProcessId, f64)> {
        let places = self.targets().into_iter().map(|target| (target.process, target.center()));
        dropped.into_iter().chain(places).map(|(process, at)| (process, at.x)).collect()
    }

    /// What dropping `process` with its center at `at` does. `None` puts it back.
    pub fn drag_gesture(&self, process: ProcessId, at: Point) -> Option<Gesture> {
        let (layout, home, own_side) = (&self.layout, self.layout.place(process)?, self.side_of(process));
        if home.center.distance(at) < home.radius.max(MIN_DRAG_PX) {
            return None;
        }
        let is_foreign = |other: &ProcessId| !own_side.contains(other);
        let others = layout.places.iter().filter(|place| place.process != process);
        let nearest: Option<&Place> = others.min_by_key(|place| place.center.distance(at) as i64);
        let covered = nearest.filter(|place| place.center.distance(at) < place.outer_radius);
        let host = if layout.areas.len() > 1 {
            let groups = layout.areas.iter().zip(&layout.arrangement.groups);
            let entered = groups.filter(|(area, _)| area.intersects_circle(at, AREA_REACH_PX));
            entered.map(|(_, group)| group[0]).find(is_foreign)
        } else {
            // The sides have no areas, so a node stands for its side.
            let neighbor = if own_side.len() == 1 { nearest } else { covered };
            neighbor.map(|place| place.process).filter(is_foreign)
        };
        match host {
            Some(host) => Some(Gesture::Join { process, host }),
            None if own_side.len() == 1 || covered.is_some() => None,
            None => Some(Gesture::CutOff(vec![process], StoreReach::Both)),
        }
    }
}

//! Decides what a swipe cuts: the links that it crosses, or a partition if it passes through the whole cluster.

use super::{Gesture, LineTarget, StoreReach};
use crate::model::Point;
use crate::picture::{Picture, Place, Route};
use conclave_engine::sim::ProcessId;

/// A shorter swipe cancels.
const MIN_SWIPE_PX: f64 = 20.0;
/// A swipe that stops this far short of the cluster's edge still partitions it.
const OVERSHOOT_PX: f64 = 14.0;

impl Picture {
    /// What releasing a swipe along `path` does. `None` if it crosses nothing.
    pub fn swipe_gesture(&self, path: &[Point]) -> Option<Gesture> {
        let start = *path.first()?;
        if path.iter().all(|point| point.distance(start) < MIN_SWIPE_PX) {
            return None;
        }
        let side = self.separated_side(&extended(path));
        if !side.is_empty() {
            return Some(Gesture::CutOff(side, StoreReach::Both));
        }
        let links: Vec<_> = self.crossed_lines(path).into_iter().flat_map(|line| line.links).collect();
        (!links.is_empty()).then(|| Gesture::cut(&links))
    }

    /// The visible lines that `path` crosses, apart from those that are already cut.
    pub(super) fn crossed_lines(&self, path: &[Point]) -> Vec<LineTarget> {
        let mut lines = self.lines();
        lines.retain(|line| line.is_lit && line.cuts < 2 && count_crossings(path, line.route) > 0);
        lines
    }

    /// The smaller part of each connected group that `path` cuts in two. The service stays with the larger part.
    fn separated_side(&self, path: &[Point]) -> Vec<ProcessId> {
        let is_linked = |a: &Place, b: &Place| {
            self.state.link(a.process, b.process).is_some_and(|link| !(link.cut_a_to_b && link.cut_b_to_a))
        };
        let is_crossed = |a: &Place, b: &Place| count_crossings(path, Route::straight(a.center, b.center)) % 2 == 1;
        let mut unvisited: Vec<&Place> = self.layout.places.iter().filter(|place| !place.is_in_hub).collect();
        let mut side = Vec::new();
        while let Some(first) = unvisited.pop() {
            // Each member of the group, and whether it is across the path from the first.
            let (mut group, mut next) = (vec![(first, false)], 0);
            while let Some(&(from, is_across)) = group.get(next) {
                let reached = unvisited.extract_if(.., |to| is_linked(from, to));
                group.extend(reached.map(|to| (to, is_across != is_crossed(from, to))));
                next += 1;
            }
            let is_complete = group.iter().all(|&(a, a_side)| {
                group.iter().all(|&(b, b_side)| !is_linked(a, b) || is_crossed(a, b) == (a_side != b_side))
            });
            if is_complete {
                let smaller = 2 * group.iter().filter(|(_, is_across)| *is_across).count() <= group.len();
                side.extend(group.iter().filter(|(_, side)| *side == smaller).map(|(place, _)| place.process));
            }
        }
        self.state.processes().map(|(process, ..)| process).filter(|process| side.contains(process)).collect()
    }
}

/// `path` with both ends lengthened in their direction of travel.
fn extended(path: &[Point]) -> Vec<Point> {
    let (before, after) = (beyond_end(path.iter().copied()), beyond_end(path.iter().rev().copied()));
    before.into_iter().chain(path.iter().copied()).chain(after).collect()
}

fn beyond_end(mut from_end: impl Iterator<Item = Point>) -> Option<Point> {
    let end = from_end.next()?;
    let inner = from_end.find(|point| point.distance(end) >= OVERSHOOT_PX)?;
    Some(end.lerp(inner, -OVERSHOOT_PX / inner.distance(end)))
}

fn count_crossings(path: &[Point], route: Route) -> usize {
    let turns_left = |a: Point, b: Point, c: Point| (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
    let crossings = |(a, b): (Point, Point)| {
        let is_crossing = |step: &&[Point]| {
            let (c, d) = (step[0], step[1]);
            turns_left(c, d, a) != turns_left(c, d, b) && turns_left(a, b, c) != turns_left(a, b, d)
        };
        path.windows(2).filter(is_crossing).count()
    };
    route.segments().map(crossings).sum()
}

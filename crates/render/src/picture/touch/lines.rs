//! The lines that the user can click or swipe across: links, the links between regions, and a partition's line.

use super::Gesture;
use crate::model::Point;
use crate::picture::{LinkView, Picture, Route};
use conclave_engine::sim::{Fault, ProcessId, Target};
use conclave_text::t;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LineKind {
    Link,
    /// The link between two regions.
    Trunk,
    /// The line between two sides of a partition.
    Wall,
}

#[derive(Clone, PartialEq, Debug)]
pub struct LineTarget {
    pub kind: LineKind,
    /// A process at each end, or on each side of a wall.
    pub ends: (ProcessId, ProcessId),
    /// The links that the line stands for. A line to a service stands for one link to each of its servers.
    pub links: Vec<(Target, Target)>,
    pub route: Route,
    pub description: String,
    /// The number of directions that are cut, from 0 to 2.
    pub cuts: u8,
    /// Whether the line is visible without pointing at it.
    pub(super) is_lit: bool,
    is_across_partition: bool,
}

impl LineTarget {
    /// Heals the line's links, or the partition that they cross.
    pub fn heal(&self) -> Gesture {
        if self.is_across_partition {
            return Gesture::Merge(self.ends.0, self.ends.1);
        }
        Gesture::Apply(self.links.iter().map(|&(from, to)| Fault::HealLink { from, to, both: true }).collect())
    }
}

impl Picture {
    /// Every line on the stage, walls first.
    pub fn lines(&self) -> Vec<LineTarget> {
        let mut lines: Vec<LineTarget> = self.layout.walls.iter().filter_map(|&x| self.wall_line(x)).collect();
        lines.extend(self.links.iter().map(|link| self.link_line(link)));
        if self.layout.arrangement.has_regions {
            for right in 0..self.layout.areas.len() {
                lines.extend((0..right).map(|left| self.trunk_line(left, right)));
            }
        }
        lines
    }

    /// The processes on the same side of the partition as `process`, or all of them if there is no partition.
    pub(super) fn side_of(&self, process: ProcessId) -> Vec<ProcessId> {
        match self.state.sides.iter().find(|side| side.members.contains(&process)) {
            Some(side) => side.members.clone(),
            None => self.state.processes().map(|(process, ..)| process).collect(),
        }
    }

    fn are_partitioned(&self, a: ProcessId, b: ProcessId) -> bool {
        b != ProcessId::Store && !self.side_of(a).contains(&b)
    }

    fn link_line(&self, link: &LinkView) -> LineTarget {
        let (a, b, layout) = (link.model.a, link.model.b, &self.layout);
        let servers = self.state.processes().map(|(process, ..)| process).filter(|&other| layout.is_in_hub(other));
        let receivers = if layout.is_in_hub(b) { servers.collect() } else { vec![b] };
        LineTarget {
            kind: LineKind::Link,
            ends: (a, b),
            links: receivers.into_iter().map(|to| (Target::Process(a), Target::Process(to))).collect(),
            route: link.route,
            description: link.describe(|process| self.name(process)),
            cuts: u8::from(link.model.cut_a_to_b) + u8::from(link.model.cut_b_to_a),
            is_lit: link.is_lit,
            is_across_partition: self.are_partitioned(a, b),
        }
    }

    fn trunk_line(&self, left: usize, right: usize) -> LineTarget {
        let (groups, regions) = (&self.layout.arrangement.groups, &self.state.labels.regions);
        let ends = (groups[left][0], groups[right][0]);
        // The last group may hold the nodes that are in no region.
        let (b, receivers) = match regions.get(right) {
            Some(region) => (region.name.clone(), vec![Target::Region(region.nodes)]),
            None => (self.name(ends.1), groups[right].iter().copied().map(Target::Process).collect()),
        };
        let (a, is_cut) = (&regions[left].name, self.state.is_trunk_cut(&groups[left], &groups[right]));
        LineTarget {
            kind: LineKind::Trunk,
            ends,
            links: receivers.into_iter().map(|to| (Target::Region(regions[left].nodes), to)).collect(),
            route: self.layout.trunk(left, right),
            description: if is_cut { t!("stage-link-cut", a, b) } else { t!("stage-link-healthy", a, b) },
            cuts: 2 * u8::from(is_cut),
            is_lit: true,
            is_across_partition: self.are_partitioned(ends.0, ends.1),
        }
    }

    fn wall_line(&self, x: f64) -> Option<LineTarget> {
        let groups = self.layout.areas.iter().zip(&self.layout.arrangement.groups);
        let (area, left) = groups.clone().filter(|(area, _)| area.x < x).max_by_key(|(area, _)| area.x as i64)?;
        let (_, right) = groups.filter(|(area, _)| area.x > x).min_by_key(|(area, _)| area.x as i64)?;
        let [a, b] = [left, right].map(|side| self.state.names.apply(conclave_text::format_nodes(side)));
        Some(LineTarget {
            kind: LineKind::Wall,
            ends: (left[0], right[0]),
            links: Vec::new(),
            route: Route::straight(Point::new(x, area.y), Point::new(x, area.bottom())),
            description: t!("stage-wall", a, b),
            cuts: 2,
            is_lit: true,
            is_across_partition: true,
        })
    }
}

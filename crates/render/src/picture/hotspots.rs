//! The places in a figure that stand for its button: the node or the link that the button acts on.

use super::{LinkView, Picture};
use crate::model::{Point, fmt_num};
use conclave_engine::sim::{Fault, ProcessId, Target};

const MIN_WIDTH_PX: f64 = 44.0;
/// How far a hotspot reaches beyond its node.
const HALO_PX: f64 = 5.0;

/// Something that a fault acts on. Subjects sort from back to front.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FaultSubject {
    /// Every cut link, and the line of a partition.
    Cuts,
    /// The lower process comes first.
    Link(ProcessId, ProcessId),
    Process(ProcessId),
}

/// A clickable area, as the stroke of an SVG path with round caps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hotspot {
    pub path: String,
    pub width: u32,
}

impl FaultSubject {
    /// What `fault` acts on. `resolve` finds the process for a role such as the leader.
    pub fn of(fault: &Fault, resolve: &dyn Fn(Target) -> Option<ProcessId>) -> Vec<FaultSubject> {
        let processes = |target: Target| -> Vec<FaultSubject> {
            match target {
                Target::Region(nodes) => nodes.nodes().map(FaultSubject::Process).collect(),
                _ => resolve(target).map(FaultSubject::Process).into_iter().collect(),
            }
        };
        match *fault {
            Fault::Heal => vec![FaultSubject::Cuts],
            Fault::CutLink { from, to, .. }
            | Fault::HealLink { from, to, .. }
            | Fault::ConfigureLink { from, to, .. } => {
                Vec::from_iter(resolve(from).zip(resolve(to)).map(|(a, b)| FaultSubject::Link(a.min(b), a.max(b))))
            }
            Fault::Partition(ref groups) => {
                let smallest = groups.iter().filter(|group| !group.is_empty()).min_by_key(|group| group.len());
                smallest.into_iter().flatten().copied().flat_map(processes).collect()
            }
            _ => fault.target().map(processes).unwrap_or_default(),
        }
    }
}

impl Picture {
    /// Where to click for `subject`. `None` if the picture doesn't show it.
    pub fn hotspot(&self, subject: FaultSubject) -> Option<Hotspot> {
        let layout = &self.layout;
        let links = |is_wanted: &dyn Fn(&LinkView) -> bool| -> String {
            self.links.iter().filter(|link| is_wanted(link)).map(link_path).collect()
        };
        let wall = |&x: &f64| {
            format!(
                "M{}v{}",
                Point::new(x, layout.areas[0].y + MIN_WIDTH_PX / 2.0),
                fmt_num(layout.areas[0].h - MIN_WIDTH_PX)
            )
        };
        let walls: String = layout.walls.iter().map(wall).collect();
        let (path, width) = match subject {
            FaultSubject::Cuts => {
                (links(&|link| link.model.cut_a_to_b || link.model.cut_b_to_a) + &walls, MIN_WIDTH_PX)
            }
            FaultSubject::Link(a, b) => {
                // One line stands for a node's links to all servers of a service.
                let ends_at_b = |end| end == b || layout.is_in_hub(end) && layout.is_in_hub(b);
                let path = links(&|link| link.model.a == a && ends_at_b(link.model.b));
                (if path.is_empty() { walls } else { path }, MIN_WIDTH_PX)
            }
            FaultSubject::Process(process) => {
                let bounds = match process {
                    ProcessId::Store => layout.store?,
                    _ => self.targets().into_iter().find(|target| target.process == process)?.bounds,
                };
                let length = (bounds.w - bounds.h).max(1.0);
                (
                    format!("M{}h{}", bounds.center().offset(-length / 2.0, 0.0), fmt_num(length)),
                    bounds.h.min(bounds.w) + 2.0 * HALO_PX,
                )
            }
        };
        (!path.is_empty()).then(|| Hotspot { path, width: width.max(MIN_WIDTH_PX).ceil() as u32 })
    }
}

/// The link's path, shortened so that the caps of its hotspot don't cover the nodes.
fn link_path(link: &LinkView) -> String {
    let cap = (link.route.from.distance(link.route.to) / 3.0).min(MIN_WIDTH_PX / 2.0);
    link.route.trim(cap, cap).path()
}

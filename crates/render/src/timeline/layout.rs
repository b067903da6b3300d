//! The timeline's coordinate system: lanes from top to bottom, and time from left to right.

use crate::picture::Font;
use conclave_engine::sim::{HOUR, MILLISECOND, MINUTE, Micros, ProcessId, SECOND, Simulation, Topology};
use conclave_text::t;

/// The visible time range, in fractional microseconds.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct TimeWindow {
    pub from: f64,
    pub length: f64,
}

impl TimeWindow {
    pub fn end(self) -> f64 {
        self.from + self.length
    }

    pub fn contains(self, at: Micros) -> bool {
        let at = at as f64;
        at >= self.from && at <= self.end()
    }

    /// Scales the window's length by `factor`, keeping the time `pivot` at the same position.
    pub fn zoom(self, pivot: f64, factor: f64) -> TimeWindow {
        TimeWindow { from: pivot - (pivot - self.from) * factor, length: self.length * factor }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lane {
    Node(u8),
    /// The timeline row shared by all servers of the coordination service, such as ZooKeeper.
    Service,
    Store,
    /// The timeline row that shows client requests as bars.
    Clients,
}

/// The font of the lane labels, with its size in rem.
const LABEL_FONT: Font = Font::bold(0.8);
const MAX_LABEL_REM: f64 = 5.5;

impl Lane {
    /// The lane's label: the name that the scenario gives it, shortened if necessary, or else its default name.
    pub fn name(self, sim: &dyn Simulation) -> String {
        let labels = sim.labels();
        let topology = sim.topology();
        let own_name = match self {
            Lane::Node(node) => labels.name(ProcessId::Node(node), topology),
            Lane::Service => labels.service.clone(),
            Lane::Store => labels.store.clone(),
            Lane::Clients => None,
        };
        own_name.map_or_else(|| self.default_name(), |name| LABEL_FONT.shorten_name(&name, MAX_LABEL_REM))
    }

    fn default_name(self) -> String {
        match self {
            Lane::Node(node) => ProcessId::Node(node).to_string(),
            Lane::Service => t!("timeline-lane-service").into(),
            Lane::Store => t!("timeline-lane-store").into(),
            Lane::Clients => t!("timeline-lane-clients").into(),
        }
    }
}

/// One lane per node, followed by lanes for the service and the store if the simulation has them.
pub fn lanes_for(sim: &dyn Simulation) -> Vec<Lane> {
    let nodes = (1..=sim.topology().nodes).map(Lane::Node);
    let service = sim.has_service().then_some(Lane::Service);
    let store = sim.has_workload().then_some(Lane::Store);
    nodes.chain(service).chain(store).collect()
}

const TICK_STEPS: [(Micros, &[u64]); 5] = [
    (MILLISECOND / 10, &[1, 5]),
    (MILLISECOND, &[1, 2, 5, 10, 20, 50, 100, 200, 500]),
    (SECOND, &[1, 2, 5, 10, 15, 30]),
    (MINUTE, &[1, 2, 5, 10, 30]),
    (HOUR, &[1, 2, 6, 12, 24, 168]),
];

/// The width needed for the lane labels at font size `rem`.
pub fn lane_label_width(sim: &dyn Simulation, lanes: &[Lane], rem: f64) -> f64 {
    let own_names = lanes.iter().map(|lane| (lane.name(sim), lane)).filter(|(name, lane)| *name != lane.default_name());
    let default = if lanes.contains(&Lane::Service) { 4.5 } else { 3.6 };
    rem * own_names.map(|(name, _)| LABEL_FONT.width(&name) + 0.9).fold(default, f64::max)
}

/// The timeline's size, lanes and visible time window. Lengths are in pixels.
#[derive(Clone, PartialEq, Debug)]
pub struct TimelineLayout {
    pub width: f64,
    pub height: f64,
    /// The root font size, which is 16 by default.
    pub rem: f64,
    pub window: TimeWindow,
    pub lanes: Vec<Lane>,
    pub label_width: f64,
    /// An uneven scale for the slim timeline: increasing times, each with its position from 0 to 1. Empty for an even one.
    pub knots: Vec<(f64, f64)>,
    /// Whether to collapse the timeline into a single track without lane labels, arrows or an axis.
    pub slim: bool,
}

impl TimelineLayout {
    /// The left edge of the lanes. Lane labels go to the left of it.
    pub fn gutter(&self) -> f64 {
        if self.slim { 0.0 } else { self.label_width }
    }

    /// The top edge of the lanes. Markers go above it.
    pub fn top(&self) -> f64 {
        if self.slim { 0.28 * self.height } else { 1.35 * self.rem }
    }

    /// The bottom edge of the lanes. The axis goes below it.
    pub fn bottom(&self) -> f64 {
        if self.slim { 0.92 * self.height } else { self.height - 1.5 * self.rem }
    }

    pub(crate) fn lane_height(&self) -> f64 {
        let rows = if self.slim { 1 } else { self.lanes.len().max(1) };
        (self.bottom() - self.top()) / rows as f64
    }

    /// The y coordinate of a row's center.
    pub fn y(&self, row: usize) -> f64 {
        let row = if self.slim { 0 } else { row };
        self.top() + self.lane_height() * (row as f64 + 0.5)
    }

    pub fn x(&self, at: f64) -> f64 {
        let share = interpolate(self.knots.iter().copied(), at).unwrap_or((at - self.window.from) / self.window.length);
        self.gutter() + share * (self.width - self.gutter())
    }

    pub fn time_at(&self, x: f64) -> f64 {
        let share = (x - self.gutter()) / (self.width - self.gutter()).max(1.0);
        interpolate(self.knots.iter().map(|&(at, share)| (share, at)), share)
            .unwrap_or(self.window.from + share * self.window.length)
    }

    pub fn micros_per_px(&self) -> f64 {
        self.window.length / (self.width - self.gutter()).max(1.0)
    }

    /// The smallest round interval between ticks at which their labels do not overlap.
    pub(crate) fn tick_step(&self) -> Micros {
        let min_step = (self.micros_per_px() * 5.6 * self.rem) as Micros;
        for (unit, counts) in TICK_STEPS {
            if let Some(count) = counts.iter().find(|&count| unit * count >= min_step) {
                return unit * count;
            }
        }
        min_step
    }

    /// The timeline row of the process whose index in `topology` is `slot`. `None` if it has no lane.
    pub fn row(&self, topology: Topology, slot: u8) -> Option<usize> {
        let lane = match topology.process_at(usize::from(slot)) {
            ProcessId::Node(node) => Lane::Node(node),
            ProcessId::Server(_) => Lane::Service,
            ProcessId::Store => Lane::Store,
        };
        self.lanes.iter().position(|&other| other == lane)
    }

    /// The start and end of the window, in whole microseconds.
    pub fn time_range(&self) -> (Micros, Micros) {
        (self.window.from.max(0.0) as Micros, self.window.end().max(0.0) as Micros)
    }
}

/// The value at `x` of the line through the `points`, which stays level after the last one.
fn interpolate(mut points: impl Iterator<Item = (f64, f64)>, x: f64) -> Option<f64> {
    let mut left = points.next()?;
    for right in points {
        if x <= right.0 {
            return Some(left.1 + (x - left.0) / (right.0 - left.0) * (right.1 - left.1));
        }
        left = right;
    }
    Some(left.1)
}

//! Reserves a place for everything on the stage.
//!
//! From top to bottom, the stage has a band for Zab's ranking, the nodes and the store. The board
//! takes its place below or beside them before they are laid out, and so does the client.
//! The nodes form one group, or
//! one column for each side of a partition or region. Within a group they stand on a ring, or in a row below their
//! service. A layout depends only on its `Arrangement`, so nothing moves when roles, votes or labels change.

mod fixed;
mod groups;
mod regions;
mod routes;
mod sites;
mod slots;
mod value_rows;

pub(super) use sites::SITE_FOOTER_PX;
pub use slots::Slot;
pub(super) use value_rows::ValuesPlace;

use super::route::Route;
use crate::model::{Point, Rect};
use conclave_engine::sim::{CompactSort, NodeSet, ProcessId};

/// Above this many nodes, the picture shows names only.
const MAX_DETAILED_NODES: usize = 9;
const MARGIN_PX: f64 = 6.0;
/// The height of the title of a side or region.
pub(super) const TITLE_PX: f64 = 32.0;
pub(super) const RANKING_PX: f64 = 48.0;
/// The height of a figure's store and the way to it.
pub(super) const FIGURE_STORE_PX: f64 = 146.0;

/// The room between a figure's stage and its caption. A lone row of nodes has less, which keeps its figure small.
pub(super) fn caption_gap(nodes: usize, has_box: bool) -> f64 {
    if nodes <= 2 && !has_box { 5.0 } else { 14.0 }
}

/// Everything that determines a layout. A caller can keep its layout for as long as this stays equal.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Arrangement {
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) nodes: usize,
    /// The processes in each group. There is one group unless the cluster has regions or is partitioned.
    pub(super) groups: Vec<Vec<ProcessId>>,
    pub(super) has_regions: bool,
    pub(super) side_positions: Vec<(ProcessId, f64)>,
    pub(super) is_compared: bool,
    /// The nodes of each region, if the regions share one group below a service.
    pub(super) sites: Vec<NodeSet>,
    pub(super) has_hub: bool,
    /// Whether the nodes send messages to each other, and not only to a service.
    pub(super) has_peer_links: bool,
    pub(super) has_store: bool,
    pub(super) has_ranking: bool,
    pub(super) board: Option<BoardPlace>,
    pub(super) values: Option<ValuesPlace>,
    pub(super) is_ring: bool,
    pub(super) is_figure: bool,
    /// Whether room for a role and a term inside each node matters more than room for labels.
    pub(super) prefers_large_nodes: bool,
    /// Whether the labels need room for vote boxes.
    pub(super) has_votes: bool,
}

/// How a stage with a board is divided.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct BoardPlace {
    pub bounds: Rect,
    /// The part that remains for the cluster, which starts at the origin.
    pub room: Rect,
    pub board: Rect,
}

/// The place of a process that is drawn as a circle.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Place {
    pub process: ProcessId,
    pub center: Point,
    pub radius: f64,
    /// The radius including the scallops of a leader's badge.
    pub outer_radius: f64,
    /// The room for the node's label, if the stage has any.
    pub slot: Option<Slot>,
    /// The index of its group in the arrangement.
    pub(super) group: usize,
    /// Whether it is a server that is drawn inside the service's box.
    pub is_in_hub: bool,
    /// The control point of its line to the store, which then runs straight down.
    store_bend: Point,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct StageLayout {
    pub arrangement: Arrangement,
    /// The SVG view box. It has the proportions of the available space, but is scaled if that is very small or large.
    pub bounds: Rect,
    /// The part of `bounds` that the board and the client leave.
    room: Rect,
    /// The area of each group, in the order of the arrangement.
    pub areas: Vec<Rect>,
    /// The area of each of the arrangement's `sites`.
    pub sites: Vec<Rect>,
    pub places: Vec<Place>,
    pub hub: Option<Rect>,
    pub store: Option<Rect>,
    pub ranking: Option<Rect>,
    pub board: Option<Rect>,
    /// The x coordinates of the gaps between the sides of a partition.
    pub walls: Vec<f64>,
    /// In a fixed layout, every route that exists, from the lower process to the higher one.
    pub(super) fixed_routes: Option<Vec<((ProcessId, ProcessId), Route)>>,
    /// Whether a fixed layout has the names below the nodes, which then show only their numbers.
    pub(super) has_names_below: bool,
    hub_group: Option<usize>,
    label_room: LabelRoom,
    /// False if even the smallest nodes are too close to each other.
    pub(super) has_room_for_nodes: bool,
}

/// Where room is kept for labels. Elsewhere, a label appears only if it happens to fit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum LabelRoom {
    #[default]
    Everywhere,
    /// Above a ring, but not below it.
    Above,
    Nowhere,
}

/// How much of the store a stage has room for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StoreSize {
    Full,
    Compact,
    NoTitle,
    /// The verdict, or in a compared run the items.
    OneRow,
}

impl Arrangement {
    pub(super) fn is_crowded(&self) -> bool {
        self.nodes > MAX_DETAILED_NODES
    }

    /// Whether the nodes of a figure stand in one row, with their labels above them.
    fn is_single_row(&self) -> bool {
        self.is_figure && self.nodes <= 2 && self.groups.len() == 1 && !self.has_hub
    }

    /// The height that the bare nodes and boxes need.
    pub(super) fn min_height(&self) -> f64 {
        let extra = |is_shown: bool, height: f64| if is_shown { height } else { 0.0 };
        140.0
            + extra(self.nodes > 6, 30.0)
            + extra(self.is_crowded(), 80.0)
            + extra(self.has_store, 54.0)
            + extra(self.has_hub, if self.is_crowded() { 60.0 } else { 14.0 })
            + extra(self.has_ranking, RANKING_PX)
    }

    /// The view box. It makes text grow on a large screen. A small stage leaves out detail instead of shrinking its
    /// text, unless even the bare nodes don't fit.
    pub(super) fn view_box(&self) -> Rect {
        let min_height = self.min_height();
        let (width, height) = (self.width.max(1.0), self.height.max(1.0));
        let min_width = if self.is_figure || self.is_crowded() { 340.0 } else { 300.0 };
        let shrink = (width / min_width).min(if self.is_figure { 1.0 } else { height / min_height }).min(1.0);
        let scale = shrink * (width / 860.0).min(height / 640.0).max(1.0);
        Rect::new(0.0, 0.0, width / scale, height / scale)
    }

    /// The part of the view box that the board and the client leave.
    pub(super) fn room(&self) -> Rect {
        self.values.map(|place| place.room).or(self.board.map(|place| place.room)).unwrap_or_else(|| self.view_box())
    }
}

impl StageLayout {
    fn empty(arrangement: Arrangement) -> StageLayout {
        let room = arrangement.room();
        let bounds = arrangement.board.map_or_else(|| arrangement.view_box(), |place| place.bounds);
        let board = arrangement.board.map(|place| place.board);
        StageLayout { arrangement, bounds, room, board, ..StageLayout::default() }
    }

    pub fn new(arrangement: Arrangement) -> StageLayout {
        let is_figure = arrangement.is_figure;
        let mut layout = StageLayout::empty(arrangement);
        let room = layout.room;
        let mut free = room.inflate(if is_figure { -1.0 } else { -MARGIN_PX });
        let Arrangement { nodes, has_hub, has_store, .. } = layout.arrangement;
        free.h -= if is_figure { caption_gap(nodes, has_hub || has_store) } else { 0.0 };
        if layout.arrangement.has_ranking {
            layout.ranking = Some(Rect { h: RANKING_PX - 8.0, ..free });
            free = Rect { y: free.y + RANKING_PX, h: free.h - RANKING_PX, ..free };
        }
        let (store_height, lane) = match layout.store_size() {
            StoreSize::Full => (136.0, 44.0),
            StoreSize::Compact => (102.0, if is_figure { FIGURE_STORE_PX - 102.0 } else { 30.0 }),
            StoreSize::NoTitle => (70.0, 26.0),
            StoreSize::OneRow => (30.0, 24.0),
        };
        let store_top = free.bottom() - store_height;
        if layout.arrangement.has_store {
            free.h -= store_height + lane;
        }
        layout.divide(free);
        layout.place_groups();
        if layout.arrangement.has_store {
            let reach = |place: &Place| (place.store_bend.x - room.w / 2.0).abs() + 24.0;
            let least = if layout.store_size() == StoreSize::Full { 270.0 } else { 220.0 };
            let half = layout.places.iter().filter(|place| place.process.is_node()).map(reach).fold(least, f64::max);
            let width = (2.0 * half).min(free.w);
            layout.store = Some(Rect::new((room.w - width) / 2.0, store_top, width, store_height));
        }
        layout.reserve_slots();
        layout.confine_slots_to_sites();
        layout
    }

    /// Whether the stage is small enough to need tighter spacing and smaller text.
    pub(super) fn is_compact(&self) -> bool {
        self.arrangement.is_figure
            || self.room.w < 520.0
            || self.room.h < if self.arrangement.has_store { 520.0 } else { 330.0 }
    }

    pub(super) fn store_size(&self) -> StoreSize {
        let Arrangement { is_figure, has_hub, has_ranking, .. } = self.arrangement;
        let crowd = if self.arrangement.is_crowded() { 50.0 } else { 0.0 };
        match self.room.h - crowd - if has_hub { 50.0 } else { 0.0 } - if has_ranking { RANKING_PX } else { 0.0 } {
            _ if is_figure => StoreSize::Compact,
            _ if !self.is_compact() => StoreSize::Full,
            350.0.. => StoreSize::Compact,
            250.0.. => StoreSize::NoTitle,
            _ => StoreSize::OneRow,
        }
    }

    pub fn place(&self, process: ProcessId) -> Option<&Place> {
        self.places.iter().find(|place| place.process == process)
    }

    /// Whether the process is drawn as the service's box or inside it.
    pub(super) fn is_in_hub(&self, process: ProcessId) -> bool {
        matches!(process, ProcessId::Server(_)) && self.hub_group.is_some() && self.group_of(process) == self.hub_group
    }

    pub(super) fn group_of(&self, process: ProcessId) -> Option<usize> {
        self.arrangement.groups.iter().position(|group| group.contains(&process))
    }

    /// Divides `free` into one column for each group. The sides of a partition keep their order from left to right.
    fn divide(&mut self, mut free: Rect) {
        if let Some(areas) = self.triangle(free) {
            self.areas = areas;
            return;
        }
        let Arrangement { groups, has_regions, has_hub, .. } = &self.arrangement;
        let servers = |index: &usize| groups[*index].iter().filter(|process| !process.is_node()).count();
        self.hub_group = (0..groups.len()).max_by_key(servers).filter(|_| *has_hub);
        let mut order: Vec<usize> = (0..groups.len()).collect();
        let x_of = |process: ProcessId| {
            let position = self.arrangement.side_positions.iter().find(|(other, _)| *other == process);
            position.map_or_else(|| self.arrangement.home(process).x, |&(_, x)| x)
        };
        let mean_x = |group: &[ProcessId]| {
            let sum: f64 = group.iter().copied().map(x_of).sum();
            (1_000.0 * sum / group.len().max(1) as f64).round() as i64
        };
        if !has_regions {
            let position = |group: &[ProcessId]| if self.arrangement.is_compared { 0 } else { mean_x(group) };
            order.sort_compactly_by_key(|&index| (position(&groups[index]), groups[index].len()));
        } else if groups.len() > 2 {
            // The links between regions that are not neighbors arch over the others.
            free = Rect { y: free.y + routes::ARCH_PX, h: free.h - routes::ARCH_PX, ..free };
        }
        let weight = |index: usize| match groups[index].len() {
            count if self.hub_group == Some(index) => (0.7 * (count - servers(&index)) as f64).clamp(2.6, 4.0),
            0 | 1 if !has_regions => 1.05,
            0..=2 => 1.35,
            3 | 4 => 2.0,
            count => 1.15 * (count as f64).sqrt(),
        };
        let gap = match (has_regions, free.w < 520.0) {
            (true, is_narrow) => {
                if is_narrow {
                    44.0
                } else {
                    76.0
                }
            }
            (false, is_narrow) => {
                if is_narrow {
                    20.0
                } else {
                    36.0
                }
            }
        };
        let gaps = gap * groups.len().saturating_sub(1) as f64;
        let total: f64 = order.iter().map(|&index| weight(index)).sum();
        let max_unit = if groups.len() > 1 { 230.0 } else { f64::MAX };
        let unit = ((free.w - gaps) / total).min(max_unit);
        let mut x = free.x + (free.w - gaps - unit * total) / 2.0;
        let (mut areas, mut walls) = (vec![free; groups.len()], Vec::new());
        for (position, &index) in order.iter().enumerate() {
            walls.extend((position > 0 && !has_regions).then_some(x - gap / 2.0));
            areas[index] = Rect { x, w: unit * weight(index), ..free };
            x = areas[index].right() + gap;
        }
        (self.areas, self.walls) = (areas, walls);
    }
}

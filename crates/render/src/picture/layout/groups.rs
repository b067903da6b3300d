//! Positions the members of each group: on a ring, or in a row below their service.

use super::{Arrangement, LabelRoom, Place, StageLayout, TITLE_PX};
use crate::model::{Point, Rect};
use conclave_engine::sim::ProcessId;

/// The node radii to use, from the most to the least desirable.
const RADII_PX: [f64; 18] =
    [50.0, 48.0, 45.0, 42.0, 39.0, 37.0, 35.0, 33.0, 31.0, 28.0, 25.0, 22.0, 19.0, 16.0, 14.0, 12.0, 10.0, 7.0];
const MAX_CROWDED_RADIUS_PX: f64 = 25.0;
/// The width that a label needs beside a ring.
const SIDE_LABEL_PX: f64 = 138.0;
/// The room for labels and the least node radius that is worth it, from the most to the least desirable.
const LABEL_ROOMS: [(LabelRoom, f64); 5] = [
    (LabelRoom::Everywhere, 22.0),
    (LabelRoom::Above, 22.0),
    (LabelRoom::Everywhere, 16.0),
    (LabelRoom::Above, 16.0),
    (LabelRoom::Nowhere, 0.0),
];
/// The choices that come first where a node should have room for its role and its term.
const LARGE_NODE_ROOMS: [(LabelRoom, f64); 3] =
    [(LabelRoom::Everywhere, 31.0), (LabelRoom::Above, 31.0), (LabelRoom::Nowhere, 31.0)];
const SERVER_RADIUS_PX: f64 = 12.0;

impl Arrangement {
    /// Where a process stands when the cluster is whole, with both coordinates between -1 and 1.
    pub(super) fn home(&self, process: ProcessId) -> Point {
        let index = usize::from(process.number()).saturating_sub(1);
        match process {
            ProcessId::Node(_) if self.has_hub => Point::new((2 * index + 1) as f64 / self.nodes as f64 - 1.0, 0.0),
            ProcessId::Node(_) if self.nodes == 2 => Point::new(2.0 * index as f64 - 1.0, 0.0),
            ProcessId::Node(_) => Point::default().on_ellipse(1.0, 1.0, ring_degrees(index, self.nodes)),
            _ => Point::default(),
        }
    }
}

fn outer_radius(radius: f64) -> f64 {
    radius + if radius > 35.0 { 6.0 } else { 4.0 }
}

/// The angle of a position on a ring. The first is at or next to the top, and the bottom is always a gap.
fn ring_degrees(index: usize, count: usize) -> f64 {
    let offset = if count.is_multiple_of(2) { -0.5 } else { 0.0 };
    (index as f64 + offset) * 360.0 / count as f64 - 90.0
}

/// `count` points on an ellipse that fills `area`, clockwise from the top.
fn ring_points(count: usize, area: Rect, bottom_gap: f64) -> Vec<Point> {
    let unit: Vec<Point> = match count {
        0..=7 => (0..count).map(|index| Point::default().on_ellipse(1.0, 1.0, ring_degrees(index, count))).collect(),
        _ => evenly_spaced(count, area.w.max(1.0) / area.h.max(1.0), bottom_gap),
    };
    let extent = |value: fn(&Point) -> f64| unit.iter().map(value).fold(0.01, f64::max);
    let (right, top, bottom) = (extent(|at| at.x), extent(|at| -at.y), extent(|at| at.y));
    let place = |at: &Point| {
        Point::new(area.center().x + at.x / right * area.w / 2.0, area.y + (at.y + top) / (top + bottom) * area.h)
    };
    unit.iter().map(place).collect()
}

/// Points at equal distances along an ellipse that is `aspect` times as wide as it is high. The gap at the bottom is
/// wider by `bottom_gap` of those distances.
fn evenly_spaced(count: usize, aspect: f64, bottom_gap: f64) -> Vec<Point> {
    let outline: Vec<Point> =
        (0..=48).map(|step| Point::default().on_ellipse(aspect, 1.0, 90.0 + 7.5 * f64::from(step))).collect();
    let length: f64 = outline.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let point = |index: usize| {
        let from_bottom = (index + (count - 1) / 2) % count;
        let mut left = length * (from_bottom as f64 + 0.5 + bottom_gap / 2.0) / (count as f64 + bottom_gap);
        for pair in outline.windows(2) {
            let step = pair[0].distance(pair[1]);
            if left <= step {
                return pair[0].lerp(pair[1], left / step);
            }
            left -= step;
        }
        outline[0]
    };
    (0..count).map(point).collect()
}

impl StageLayout {
    /// Gives every node the largest radius at which all groups fit.
    pub(super) fn place_groups(&mut self) {
        // The labels on the sides of a partition say who can commit, which matters more.
        let is_large = self.arrangement.prefers_large_nodes && self.areas.len() == 1;
        let first_choices = if is_large { &LARGE_NODE_ROOMS[..] } else { &[] };
        for &(room, smallest) in first_choices.iter().chain(&LABEL_ROOMS) {
            // The board says what the labels would, so the nodes don't shrink as far for them.
            let smallest =
                if self.board.is_some() && room != LabelRoom::Nowhere { smallest.max(28.0) } else { smallest };
            self.label_room = room;
            self.has_room_for_nodes = self.place_groups_down_to(smallest);
            if self.has_room_for_nodes {
                break;
            }
        }
    }

    /// Returns whether the groups fit with nodes of at least the `smallest` radius.
    fn place_groups_down_to(&mut self, smallest: f64) -> bool {
        let largest = if self.arrangement.is_crowded() { MAX_CROWDED_RADIUS_PX } else { f64::MAX };
        let largest = if self.room.w < 520.0 && !self.arrangement.is_figure { largest.min(37.0) } else { largest };
        // A figure is small, so its ring keeps more room for the messages.
        let is_figure_ring = self.arrangement.is_figure && self.arrangement.nodes > 2 && !self.arrangement.has_hub;
        let largest = if is_figure_ring { largest.min(42.0) } else { largest };
        for radius in RADII_PX.into_iter().filter(|radius| (smallest..=largest).contains(radius)) {
            self.places.clear();
            let mut fits = true;
            for group in 0..self.areas.len() {
                fits &= match self.hub_group == Some(group) {
                    true => self.place_row(group, radius),
                    false => self.place_ring(group, radius),
                };
            }
            if fits && self.value_rows_fit() {
                return true;
            }
        }
        false
    }

    /// The height of a node's label.
    pub(super) fn label_height(&self) -> f64 {
        match (self.arrangement.is_crowded(), self.is_compact()) {
            (true, _) => 0.0,
            (_, true) if self.arrangement.has_votes => 37.0,
            (_, true) => 32.0,
            _ if self.arrangement.has_votes => 46.0,
            _ => 39.0,
        }
    }

    /// The height that is kept free for a node's label.
    fn label_room(&self) -> f64 {
        if self.label_room == LabelRoom::Nowhere { 0.0 } else { self.label_height() }
    }

    /// The part of a group's area that is available for its nodes and their labels. The values of the lowest nodes
    /// extend below it, or push their labels that far.
    pub(in crate::picture) fn inner_area(&self, group: usize) -> Rect {
        let area = Rect { h: self.areas[group].h - self.value_row_height(), ..self.areas[group] };
        let padding = if self.room.w < 520.0 { 3.0 } else { 10.0 };
        match self.areas.len() {
            1 => area,
            _ => Rect::new(area.x + padding, area.y + TITLE_PX, area.w - 2.0 * padding, area.h - TITLE_PX - padding),
        }
    }

    /// Keeps the places in the order of their processes.
    fn insert_place(&mut self, place: Place) {
        self.places.insert(self.places.partition_point(|other| other.process < place.process), place);
    }

    pub(super) fn add_place(
        &mut self,
        process: ProcessId,
        group: usize,
        center: Point,
        radius: f64,
        store_bend: Point,
    ) {
        let outer_radius = outer_radius(radius);
        self.insert_place(Place {
            process,
            center,
            radius,
            outer_radius,
            slot: None,
            group,
            is_in_hub: false,
            store_bend,
        });
    }

    /// Whether a group's labels stand beside its nodes, which leaves the full height to the ring.
    pub(super) fn is_wide(&self, group: usize, outer: f64) -> bool {
        let (area, count) = (self.inner_area(group).inflate(-outer), self.arrangement.groups[group].len());
        (3..=6).contains(&count) && area.w >= 1.05 * area.h + 2.0 * self.side_label_width()
    }

    fn side_label_width(&self) -> f64 {
        if self.arrangement.is_figure { 116.0 } else { SIDE_LABEL_PX }
    }

    /// The box that the centers of `count` nodes span, leaving room for the nodes themselves and their labels.
    fn ring_area(&self, group: usize, count: usize, outer: f64) -> Rect {
        let (area, label) = (self.inner_area(group).inflate(-outer), self.label_room());
        let has_labels = label > 0.0;
        let is_wide = self.is_wide(group, outer);
        let above = if is_wide { 0.0 } else { label };
        let below = if self.label_room == LabelRoom::Above { 0.0 } else { above };
        let (height, center) = (area.h - above - below, area.center().offset(0.0, (above - below) / 2.0));
        let beside = match (is_wide, has_labels && count > 5 && area.w > 420.0) {
            (true, _) => self.side_label_width(),
            (_, true) => (0.25 * (area.w - 260.0)).min(SIDE_LABEL_PX),
            _ => 0.0,
        };
        let (widest, tallest) = match count {
            3 if height < 110.0 && self.board.is_some() => (3.2, 1.1),
            3 => (if height < 160.0 { 2.3 } else { 1.4 }, 1.1),
            4..=6 => (if height > 300.0 { 1.3 } else { 1.7 }, 1.3),
            _ => (if height < 240.0 { 2.0 } else { 1.45 }, if has_labels { 1.5 } else { 3.5 }),
        };
        // A node at the edge needs some room to center its label.
        let overhang = if has_labels && area.w > 240.0 { 10.0 } else { 0.0 };
        let width = (area.w - 2.0 * f64::max(beside, overhang)).min(widest * height);
        Rect::from_center(center, width, height.min((tallest * width).max(4.0 * outer)))
    }

    /// Places a group on a ring, rotated so that each member stays close to its usual direction. Returns whether
    /// the nodes fit with room for messages between them.
    fn place_ring(&mut self, group: usize, radius: f64) -> bool {
        let members = self.arrangement.groups[group].clone();
        let (count, outer) = (members.len(), outer_radius(radius));
        let homes: Vec<Point> = members.iter().map(|&process| self.arrangement.home(process)).collect();
        let (inner, area) = (self.inner_area(group), self.ring_area(group, count, outer));
        let label = if self.arrangement.is_single_row() { self.label_height() } else { 0.0 };
        let room = Rect { y: inner.y + label, h: inner.h - label, ..inner }.inflate(-outer);
        let center = room.center();
        let is_level = count == 2 && (self.areas.len() == 1 || room.w > 1.6 * room.h || self.is_triangle());
        let mut points = match count {
            1 => vec![center],
            2 if is_level => {
                let reach = (room.w / 2.0 - 12.0).min(if self.arrangement.is_figure { 150.0 } else { 170.0 });
                vec![center.offset(-reach, 0.0), center.offset(reach, 0.0)]
            }
            2 => {
                let slant = (homes[1].x - homes[0].x) * (homes[1].y - homes[0].y);
                let dx = (room.w / 2.0 - 4.0).clamp(0.0, 62.0) * if slant < -0.01 { -1.0 } else { 1.0 };
                let unused = if self.label_room == LabelRoom::Above { self.label_room() / 2.0 } else { 0.0 };
                let (dy, center) = ((room.h / 2.0 - self.label_room() + unused).min(110.0), center.offset(0.0, unused));
                vec![center.offset(-dx, -dy), center.offset(dx, dy)]
            }
            _ => ring_points(count, area, if self.arrangement.has_store { 0.6 } else { 0.0 }),
        };
        let agreement = |turn: &usize| {
            let product = |(home, at): (&Point, &Point)| home.x * (at.x - center.x) + home.y * (at.y - center.y);
            (homes.iter().zip(points.iter().cycle().skip(*turn)).map(product).sum::<f64>() * 10.0).round() as i64
        };
        let turn = (0..count).rev().max_by_key(agreement).filter(|_| self.areas.len() > 1).unwrap_or(0);
        points.rotate_left(turn);
        let lowest = points.iter().copied().fold(center, |low, at| if at.y > low.y { at } else { low });
        for (&process, &at) in members.iter().zip(&points) {
            let bend = match count {
                2 if !is_level => {
                    // Both lines pass the lower node on the side of the upper one.
                    let side = if lowest.x >= center.x { -1.0 } else { 1.0 };
                    let lane = lowest.x + side * (outer + if at == lowest { 4.0 } else { 18.0 });
                    Point::new(lane.max(inner.x + 3.0).min(inner.right() - 3.0), at.y + 0.6 * radius)
                }
                1 | 2 => Point::new(at.x + 0.3 * (center.x - at.x), at.y + radius),
                _ if let Some(bend) = self.outer_store_bend(group, at, &points, outer) => bend,
                _ => {
                    // Lower nodes get the outer lanes, so that the lines of two writers never cross.
                    let lane = 0.36 * area.w / count.max(5) as f64 * (at.y - area.y) / area.h.max(1.0);
                    Point::new(
                        center.x + lane.copysign(at.x - center.x),
                        (at.y + 0.3 * radius).max((at.y + center.y) / 2.0),
                    )
                }
            };
            self.add_place(process, group, at, radius, bend);
        }
        let message_room = match count {
            _ if self.arrangement.is_crowded() => 0.2 * radius,
            7.. if radius > 35.0 => 1.2 * radius,
            7.. => 0.6 * radius,
            _ => 0.9 * radius,
        };
        let has_room = |index: usize| points[index].distance(points[(index + 1) % count]) >= 2.0 * outer + message_room;
        let is_open = count < 3 || area.w >= 2.0 * outer && area.h >= 2.0 * outer;
        let label_room = if self.is_triangle() { 2.0 * self.label_height() } else { 0.0 };
        room.w >= 0.0 && room.h >= label_room && is_open && (count < 2 || (0..count).all(has_room))
    }

    /// The bend of a line to the store that passes a small ring on the outside, and so crosses none of its links. `None`
    /// for the lowest and the top node, or if the line would take the room of the labels beside the ring.
    fn outer_store_bend(&self, group: usize, at: Point, ring: &[Point], outer: f64) -> Option<Point> {
        let area = self.areas[group];
        let dx = at.x - area.center().x;
        if ring.len() > 6 || dx.abs() < 1.0 || self.is_wide(group, outer) {
            return None;
        }
        let side = dx.signum();
        let below = ring.iter().filter(|other| other.y > at.y + 1.0);
        let reach = below.map(|other| side * (other.x - area.center().x) + outer + 12.0).reduce(f64::max)?;
        let reach = reach.max(dx.abs());
        (reach < area.w / 2.0 - 4.0).then(|| Point::new(area.center().x + side * reach, at.y + 0.3 * outer))
    }

    /// Places the service's box at the top of a group and its clients below it. Returns whether they fit.
    fn place_row(&mut self, group: usize, radius: f64) -> bool {
        let (clients, servers): (Vec<ProcessId>, Vec<ProcessId>) =
            self.arrangement.groups[group].iter().partition(|process| process.is_node());
        let (area, outer) = (self.inner_area(group), outer_radius(radius));
        let hub_height = match area.h {
            ..130.0 if !self.arrangement.is_figure => 55.0,
            ..210.0 if !self.arrangement.is_figure => 68.0,
            _ if self.is_compact() => 88.0,
            _ => 108.0,
        };
        if !self.arrangement.sites.is_empty() {
            return self.place_sites(radius, outer, hub_height, self.label_room() + self.value_row_height(), &servers);
        }
        let max_columns = ((area.w / (2.0 * outer + 3.0)) as usize).max(1);
        let rows = clients.len().div_ceil(max_columns).max(1);
        let columns = clients.len().div_ceil(rows).max(1);
        let (pitch, row_pitch) = ((area.w / columns as f64).min(170.0), 2.0 * outer + 4.0);
        let label = if rows == 1 { self.label_room() } else { 0.0 };
        let spare = area.h - hub_height - rows as f64 * row_pitch - label;
        // The row curves around the service if there is room.
        let sag = ((spare - 110.0) * 0.5).min(0.4 * pitch);
        let sag = if rows == 1 && columns > 2 && sag > 0.3 * pitch { sag } else { 0.0 };
        let lane = (spare - (spare - 60.0).clamp(0.0, 18.0)).min(190.0 + sag);
        let top = area.y + (spare - lane) / 2.0;
        let width = (area.w - 4.0).min(if self.arrangement.is_figure && columns < 4 { 380.0 } else { 480.0 });
        let hub = Rect::new(area.center().x - width / 2.0, top, width, hub_height);
        for (index, &process) in clients.iter().enumerate() {
            let row = index / columns;
            let in_row = columns.min(clients.len() - row * columns);
            let dx = ((index % columns) as f64 - (in_row - 1) as f64 / 2.0) * pitch;
            let spread = 2.0 * dx / (pitch * columns.max(2) as f64 - pitch);
            let y = hub.bottom() + lane + (row as f64 + 0.5) * row_pitch - sag * spread * spread;
            let at = Point::new(area.center().x + dx, y);
            // The line to the store runs between two labels, or well outside the labels of a pair.
            let (reach, margin) = if clients.len() == 2 { (-0.7, 9.0) } else { (0.455, 3.0) };
            let gutter = at.x + pitch * if dx > 0.0 { -reach } else { reach };
            let bend = Point::new(gutter.min(area.right() - margin).max(area.x + margin), y + 0.2 * radius);
            self.add_place(process, group, at, radius, bend);
        }
        self.place_hub(group, hub, &servers);
        (rows == 1 || radius <= 16.0)
            && lane
                >= (if self.arrangement.is_figure { 1.1 } else { 1.5 } * radius)
                    .max(if self.label_room == LabelRoom::Nowhere { 20.0 } else { 30.0 })
    }

    pub(super) fn place_hub(&mut self, group: usize, hub: Rect, servers: &[ProcessId]) {
        // A service with one server is just the box.
        let is_ensemble = self.arrangement.groups.iter().flatten().any(|&process| process == ProcessId::Server(2));
        for (index, &process) in servers.iter().rev().enumerate().filter(|_| is_ensemble) {
            let center = Point::new(hub.right() - 21.0 - 30.0 * index as f64, hub.y + hub.h.min(76.0) / 4.0 - 1.0);
            let (radius, outer_radius) = (SERVER_RADIUS_PX, SERVER_RADIUS_PX + 1.5);
            self.insert_place(Place {
                process,
                center,
                radius,
                outer_radius,
                slot: None,
                group,
                is_in_hub: true,
                store_bend: center,
            });
        }
        self.hub = Some(hub);
    }
}

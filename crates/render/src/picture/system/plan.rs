//! The fixed layout of a system: one tier of boxes, the nodes, and another tier. It runs from left to right on a wide
//! stage, and otherwise from top to bottom. The results are below it.

use super::arrows::End;
use super::results::MIN_ROW_PX;
use super::service::{TALL_BOX_HEIGHT_PX, WIDE_BOX_WIDTH_PX};
use super::{ServiceInterior, SystemPart};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::node_view::holds_name;
use crate::picture::{Arrangement, Route, Slot, StageLayout, StageOptions, StageState};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;

const MAX_NODES: usize = 5;
const MIN_WIDE_PX: f64 = 820.0;
/// The room around a node for the scallops of a leader's badge and the edge of its panel.
const RIM_PX: f64 = 8.0;
pub(super) const SITE_TITLE_PX: f64 = 17.0;
const NAME_ROW_PX: f64 = 13.0;

/// How tightly a drawing that runs from top to bottom is packed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Density {
    Regular,
    Compact,
    CompactWithNamesBelow,
}

impl Density {
    fn min_radius(self) -> f64 {
        if self == Density::Regular { 20.0 } else { 13.0 }
    }
}

pub(super) struct Plan {
    is_wide: bool,
    pub radius: f64,
    pub seats: Vec<Seat>,
    /// The parts that are shown.
    pub boxes: Vec<(SystemPart, Rect)>,
    /// The area of each region.
    pub sites: Vec<Rect>,
}

/// The place of a node. Its panel also holds its label, so lines that leave on that side start at the panel's edge.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub node: ProcessId,
    pub center: Point,
    pub panel: Rect,
    /// The row between the node and its label, if the name doesn't fit in the node.
    pub name: Option<Rect>,
    pub label: Rect,
}

impl Seat {
    /// The part of the panel that holds text.
    pub(super) fn captions(&self) -> Rect {
        let first = self.name.unwrap_or(self.label);
        Rect { h: self.panel.bottom() - first.y, ..first }
    }
}

/// What the tiers hold.
struct Contents {
    nodes: Vec<ProcessId>,
    has_app: bool,
    has_proxy: bool,
    has_billing: bool,
    has_jobs: bool,
    /// Whether the service's box shows its servers.
    has_servers: bool,
    /// The height of a region's title, or 0.
    site_title: f64,
}

impl Plan {
    /// `None` if the cluster is of another kind, or doesn't fit.
    pub(super) fn new(state: &StageState, options: &StageOptions, arrangement: &Arrangement) -> Option<Plan> {
        let plan = |density| Plan::with_density(state, options, arrangement, density);
        if !options.system.can_be_compact {
            return plan(Density::Regular);
        }
        let has_whole_names = |plan: &Plan| {
            plan.is_wide || plan.seats.iter().all(|seat| holds_name(plan.radius, &state.names.of(seat.node)))
        };
        let with_names_inside = [Density::Regular, Density::Compact].into_iter().filter_map(plan).find(has_whole_names);
        with_names_inside.or_else(|| plan(Density::CompactWithNamesBelow))
    }

    fn with_density(
        state: &StageState,
        options: &StageOptions,
        arrangement: &Arrangement,
        density: Density,
    ) -> Option<Plan> {
        let system = state.system.as_ref()?;
        let has_card = |part| system.cards.iter().any(|card| card.part == part);
        let has_one_server = state.scene.nodes.len() == arrangement.nodes + 1;
        if !has_one_server || arrangement.nodes > MAX_NODES || state.sites.iter().any(|site| site.nodes.is_empty()) {
            return None;
        }
        let contents = Contents {
            nodes: seating_order(state, arrangement.nodes),
            has_app: has_card(SystemPart::App),
            has_proxy: has_card(SystemPart::Proxy) && options.system.shows(SystemPart::Proxy),
            has_billing: has_card(SystemPart::Billing),
            has_jobs: has_card(SystemPart::Jobs) && options.system.shows(SystemPart::Jobs),
            has_servers: options.system.service != ServiceInterior::Plain,
            site_title: if state.sites.is_empty() { 0.0 } else { SITE_TITLE_PX },
        };
        let is_regular = density == Density::Regular;
        let room = arrangement.room().inflate(if is_regular { -6.0 } else { -2.0 });
        let is_wide = is_regular && room.w >= MIN_WIDE_PX;
        let room = Rect::from_center(room.center(), room.w.min(if is_wide { 960.0 } else { 600.0 }), room.h.min(570.0));
        let results_height = if is_regular { system.results.height(room.w) } else { 3.0 * MIN_ROW_PX };
        let area = Rect { h: room.h - results_height - 0.02 * room.h, ..room };
        let mut plan = if is_wide { Plan::across(area, &contents) } else { Plan::downward(area, &contents, density) };
        let results = Rect::new(room.x + 6.0, room.bottom() - results_height, room.w - 12.0, results_height);
        plan.boxes.push((SystemPart::Results, results));
        let has_service = system.uses_election && options.shows(StageLayer::Service);
        plan.boxes.retain(|&(part, _)| options.system.shows(part) && (part != SystemPart::Service || has_service));
        for site in &state.sites {
            let panels = plan.seats.iter().filter(|seat| site.nodes.contains(seat.node)).map(|seat| seat.panel);
            plan.sites.extend(panels.reduce(|a, b| Rect::new(a.x, a.y, b.right() - a.x, b.bottom() - a.y)));
        }
        (plan.radius >= density.min_radius()).then_some(plan)
    }

    fn downward(area: Rect, contents: &Contents, density: Density) -> Plan {
        let is_regular = density == Density::Regular;
        let min_lanes = if is_regular { 50.0 } else { 38.0 };
        let name_height = if density == Density::CompactWithNamesBelow { NAME_ROW_PX } else { 0.0 };
        // The service's countdown is the first thing to go.
        let min_height_for_countdown = if is_regular { 255.0 } else { 236.0 } + name_height + contents.site_title;
        let service_height = if area.h < min_height_for_countdown { 56.0 } else { 70.0 };
        let card_height = match (contents.has_app, is_regular) {
            (true, true) => 40.0,
            (true, false) => 36.0,
            (false, true) => 56.0,
            (false, false) => 51.0,
        };
        let label_height = if area.w < 500.0 { 34.0 } else { 42.0 };
        let pitch = area.w / contents.nodes.len().max(3) as f64;
        let captions_height = name_height + label_height + contents.site_title;
        let free = area.h - service_height - card_height - captions_height - 1.25 * RIM_PX;
        let radius = ((free - min_lanes) / 2.0).min(0.22 * free.max(136.0)).min(0.3 * pitch).min(44.0);
        let lanes = free - 2.0 * radius;
        let top = area.y + if contents.has_app { card_height + 0.54 * lanes } else { service_height + 0.36 * lanes };
        let middle = area.center().x;
        let seat = |(index, &node): (usize, &ProcessId)| {
            let x = middle + pitch * (index as f64 - (contents.nodes.len() - 1) as f64 / 2.0);
            let name = Rect::new(x - pitch / 2.0 + 4.0, top + 2.0 * radius + 1.25 * RIM_PX, pitch - 8.0, name_height);
            let label = Rect { y: name.bottom(), h: label_height, ..name };
            let name = (name_height > 0.0).then_some(Rect { y: name.y + 2.0, ..name });
            let panel = Rect::new(label.x - 1.0, top, label.w + 2.0, label.bottom() - top + contents.site_title);
            Seat { node, center: Point::new(x, top + RIM_PX + radius), panel, name, label }
        };
        let centered = |y, width: f64, height| Rect::new(middle - width / 2.0, y, width, height);
        let service_top = if contents.has_app { area.bottom() - service_height } else { area.y };
        let service_width = if contents.has_servers { area.w.min(WIDE_BOX_WIDTH_PX) } else { 284.0 };
        let mut boxes = vec![(SystemPart::Service, centered(service_top, service_width, service_height))];
        let back = centered(area.bottom() - card_height, area.w, card_height);
        let half = area.w / 2.0 - 4.0;
        let front = centered(area.y, 0.41 * area.w, card_height);
        boxes.extend(match contents {
            Contents { has_proxy: true, .. } => {
                vec![(SystemPart::App, Rect { x: area.x, w: 0.235 * area.w, ..front }), (SystemPart::Proxy, front)]
            }
            Contents { has_app: true, .. } => vec![(SystemPart::App, front)],
            Contents { has_billing: true, .. } => vec![
                (SystemPart::Store, Rect { w: half, ..back }),
                (SystemPart::Billing, Rect { x: back.right() - half, w: half, ..back }),
            ],
            _ => vec![(SystemPart::Store, centered(back.y, 284.0, card_height))],
        });
        if contents.has_jobs {
            let jobs = Rect { h: 44.0, ..front };
            boxes.extend([(SystemPart::Api, Rect { x: area.x, w: 0.235 * area.w, ..jobs }), (SystemPart::Jobs, jobs)]);
        }
        let seats = contents.nodes.iter().enumerate().map(seat).collect();
        Plan { is_wide: false, radius, seats, boxes, sites: Vec::new() }
    }

    fn across(area: Rect, contents: &Contents) -> Plan {
        const BOX_PX: f64 = 186.0;
        const LABEL_PX: f64 = 120.0;
        let pitch = area.h / contents.nodes.len().max(3) as f64;
        let radius = (0.28 * pitch).min(44.0);
        let panel_width = 2.0 * (radius + RIM_PX) + LABEL_PX + 8.0;
        let front_width = if contents.has_app || contents.has_jobs { 270.0 } else { BOX_PX };
        let left = area.x
            + front_width
            + if contents.has_jobs { 0.3 } else { 0.54 } * (area.w - front_width - BOX_PX - panel_width);
        let middle = area.center().y;
        let seat = |(index, &node): (usize, &ProcessId)| {
            let y = middle + pitch * (index as f64 - (contents.nodes.len() - 1) as f64 / 2.0);
            let height = 2.0 * (radius + RIM_PX);
            let label = Rect::new(left + height + 3.0, y - 19.5 - contents.site_title / 2.0, LABEL_PX, 39.0);
            let panel = Rect::new(left, y - height / 2.0, panel_width, height);
            Seat { node, center: Point::new(left + height / 2.0, y), panel, name: None, label }
        };
        let at = |x, width, height: f64| Rect::new(x, middle - height / 2.0, width, height);
        let back = at(area.right() - BOX_PX, BOX_PX, 76.0);
        let front = at(area.x + 122.0, 148.0, 60.0);
        let service_left = if contents.has_app { back.x } else { area.x };
        let service_height = if contents.has_servers { TALL_BOX_HEIGHT_PX } else { 96.0 };
        let mut boxes = vec![(SystemPart::Service, at(service_left, BOX_PX, service_height))];
        boxes.extend(match contents {
            Contents { has_proxy: true, .. } => {
                vec![(SystemPart::App, at(area.x, 96.0, 60.0)), (SystemPart::Proxy, front)]
            }
            Contents { has_app: true, .. } => vec![(SystemPart::App, front)],
            Contents { has_billing: true, .. } => vec![
                (SystemPart::Store, Rect { y: back.y - 0.17 * area.h, ..back }),
                (SystemPart::Billing, Rect { y: back.y + 0.17 * area.h, ..back }),
            ],
            _ => vec![(SystemPart::Store, back)],
        });
        if contents.has_jobs {
            boxes.extend([(SystemPart::Api, at(area.x, 96.0, 60.0)), (SystemPart::Jobs, front)]);
        }
        let seats = contents.nodes.iter().enumerate().map(seat).collect();
        Plan { is_wide: true, radius, seats, boxes, sites: Vec::new() }
    }

    pub(super) fn rect(&self, part: SystemPart) -> Option<Rect> {
        self.boxes.iter().find(|(other, _)| *other == part).map(|&(_, rect)| rect)
    }

    /// The box that stands for a process other than a node.
    pub(super) fn part_for(&self, process: ProcessId) -> Option<SystemPart> {
        let parts: &[SystemPart] = match process {
            ProcessId::Store => &[SystemPart::Proxy, SystemPart::App, SystemPart::Store],
            _ => &[SystemPart::Service],
        };
        parts.iter().copied().find(|&part| self.rect(part).is_some())
    }

    /// The route from a node to something else. A route between two nodes joins their centers.
    pub(super) fn route(&self, node: ProcessId, to: End) -> Option<Route> {
        let position = |node| self.seats.iter().position(|seat| seat.node == node);
        let seat = self.seats[position(node)?];
        let rect = match to {
            End::Process(other) if other.is_node() => {
                let straight = Route::straight(seat.center, self.seats[position(other)?].center);
                let passed = position(node)?.abs_diff(position(other)?) - 1;
                let rise = if passed == 0 { 0.0 } else { 2.0 * self.radius + 16.0 + 12.0 * passed as f64 };
                let bend = self.oriented(Point::new(0.0, -rise));
                return Some(Route { control: straight.control.offset(bend.x, bend.y), ..straight });
            }
            End::Process(other) => self.rect(self.part_for(other)?)?,
            End::Part(part) => self.rect(part)?,
        };
        // Work as if the drawing ran from top to bottom.
        let center = self.oriented(seat.center);
        let start = self.oriented(Point::new(rect.x, rect.y));
        let end = self.oriented(Point::new(rect.right(), rect.bottom()));
        let door = start.lerp(end, 0.5).lerp(center, 0.3).x.clamp(start.x + 14.0, end.x - 14.0);
        let (from, to) = if end.y < center.y {
            (center.y - self.radius - 3.0, end.y)
        } else {
            (self.oriented(Point::new(seat.panel.right(), seat.panel.bottom())).y, start.y)
        };
        Some(Route::straight(self.oriented(Point::new(center.x, from)), self.oriented(Point::new(door, to))))
    }

    fn oriented(&self, point: Point) -> Point {
        if self.is_wide { Point::new(point.y, point.x) } else { point }
    }

    pub(super) fn label_anchor(&self) -> Anchor {
        if self.is_wide { Anchor::Start } else { Anchor::Middle }
    }

    pub(super) fn to_layout(&self, arrangement: &Arrangement) -> StageLayout {
        let mut layout = StageLayout::fixed(arrangement, self.rect(SystemPart::Service));
        layout.store = self.rect(SystemPart::Results);
        layout.has_names_below = self.seats.iter().any(|seat| seat.name.is_some());
        layout.sites.clone_from(&self.sites);
        for seat in &self.seats {
            layout.add_fixed_place(
                seat.node,
                seat.center,
                self.radius,
                Slot { rect: seat.label, anchor: self.label_anchor() },
            );
            let others = self.seats.iter().map(|other| other.node).chain([ProcessId::Server(1), ProcessId::Store]);
            for other in others.filter(|&other| other > seat.node) {
                let route = self.route(seat.node, End::Process(other));
                layout.fixed_routes.get_or_insert_default().extend(route.map(|route| ((seat.node, other), route)));
            }
        }
        layout
    }
}

/// A region's nodes sit together.
fn seating_order(state: &StageState, count: usize) -> Vec<ProcessId> {
    let mut nodes: Vec<ProcessId> = (1..=count as u8).map(ProcessId::Node).collect();
    nodes.sort_by_key(|&node| state.labels.site_of(node));
    nodes
}

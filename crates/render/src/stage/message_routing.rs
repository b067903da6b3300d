//! Chooses a track for each message that avoids other nodes.

use super::geometry::{Point, Rect, Track, cross_product};
use super::layout::{Layout, NodeSpot, RING_MARGIN_PX, side_column_width};
use conclave_engine::sim::{MessageId, ProcessId};

/// Finds the path along which a message is drawn, offset from the center line. Duplicates (`copy` > 0) are offset
/// further. If a node is in the way, the path bends or uses another point on the store's edge.
pub fn route_message(id: MessageId, copy: u8, layout: &Layout) -> Track {
    const BENDS_PX: [f64; 8] = [0.0, 30.0, 50.0, 80.0, 110.0, 150.0, 200.0, 250.0];
    let spot = |process: ProcessId| find_spot(process, layout);
    let anchors = |process: ProcessId, other: ProcessId| match (spot(process), layout.service_box, spot(other)) {
        // A collapsed service is a single box, so aim straight down regardless of the server.
        (_, Some(rect), Some(other)) if layout.is_service_collapsed() && matches!(process, ProcessId::Server(_)) => {
            vec![(Point::new(other.center.x, rect.y), 6.0)]
        }
        (Some(spot), ..) => vec![(spot.center, spot.message_radius() + 4.0)],
        (None, ..) => store_anchors(layout),
    };
    let (from, to) = (anchors(id.from, id.to), anchors(id.to, id.from));
    let offset = 7.0 + 9.0 * f64::from(copy.min(3));
    let inward_sign = if cross_product(from[0].0, to[0].0, layout.center) < 0.0 { -1.0 } else { 1.0 };
    let others: Vec<&NodeSpot> =
        layout.spots.iter().filter(|&other| spot(id.from) != Some(other) && spot(id.to) != Some(other)).collect();
    // In the row layout, a track may cross a timer ring.
    let clearance = if layout.service_box.is_some() { 3.0 } else { RING_MARGIN_PX };
    let involves_store = id.from == ProcessId::Store || id.to == ProcessId::Store;
    let right = layout.config.width - if involves_store { 0.0 } else { side_column_width(&layout.config) };
    let is_free = |track: &Track| {
        (1..20).map(|step| track.point_at(f64::from(step) / 20.0)).all(|at| {
            let is_inside = at.x.min(at.y).min(right - at.x).min(layout.config.height - at.y) > 8.0;
            let in_headline = layout.headline.is_some_and(|rect| rect.intersects_circle(at, 2.0));
            let hits_node = |other: &&NodeSpot| at.distance(other.center) < other.radius + clearance;
            is_inside && !in_headline && !others.iter().any(hits_node)
        })
    };
    let endpoints = from.iter().flat_map(|&from| to.iter().map(move |&to| (from, to)));
    // Bend opposite directions by different amounts so that they do not overlap.
    let extra_bend = offset + if id.from > id.to { 9.0 } else { -5.0 };
    let mut candidates = BENDS_PX.iter().flat_map(|&bend| [bend, -bend]).flat_map(|bend| {
        endpoints.clone().map(move |((from, from_radius), (to, to_radius))| match bend == 0.0 {
            true => Track::new(from, from_radius, to, to_radius, offset),
            false => Track {
                bend: (bend + extra_bend * bend.signum()) * inward_sign,
                ..Track::new(from, from_radius, to, to_radius, 0.0)
            },
        })
    });
    candidates.clone().find(is_free).or_else(|| candidates.next()).unwrap_or_default()
}

/// The points on the store's edge where a message's path may end, best first, each with its clearance in pixels.
fn store_anchors(layout: &Layout) -> Vec<(Point, f64)> {
    let store = layout.store.unwrap_or(Rect::new(0.0, 0.0, 0.0, layout.config.height));
    let y_offset = |step: i32| 20.0 * f64::from(step / 2 * (1 - step % 2 * 2));
    (1..30)
        .map(|step| layout.store_anchor.offset(0.0, y_offset(step)))
        .filter(|anchor| anchor.y > store.y + 8.0 && anchor.y < store.bottom() - 8.0)
        .map(|anchor| (anchor, 4.0))
        .collect()
}

/// The position of a process, or `None` for the store.
pub fn find_spot(process: ProcessId, layout: &Layout) -> Option<&NodeSpot> {
    if process == ProcessId::Store { None } else { layout.spot(process) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::StageConfig;

    fn message_id(from: u8, to: u8) -> MessageId {
        MessageId { from: ProcessId::Node(from), to: ProcessId::Node(to), nth: 0 }
    }

    #[test]
    fn tracks_avoid_nodes_in_between() {
        let config =
            StageConfig { width: 936.0, height: 488.0, nodes: 5, servers: 1, headline: true, ..StageConfig::default() };
        let row = Layout::new(config);
        let ring = Layout::new(StageConfig { servers: 0, ..config });
        for (from, to) in [(1, 5), (5, 1), (2, 4), (1, 2)] {
            for layout in [&row, &ring] {
                let track = route_message(message_id(from, to), 0, layout);
                let hits_node = |step: u32| {
                    let at = track.point_at(f64::from(step) / 20.0);
                    layout.spots.iter().any(|spot| at.distance(spot.center) < spot.radius)
                };
                assert!(!(0..=20).any(hits_node), "{from} to {to}");
            }
        }
    }

    #[test]
    fn bent_tracks_reach_their_nodes_and_stay_inside_the_ring() {
        let config = StageConfig { width: 936.0, height: 488.0, nodes: 25, headline: true, ..StageConfig::default() };
        let layout = Layout::new(config);
        for (from, to) in (2..=25).flat_map(|other| [(1, other), (other, 1)]) {
            let track = route_message(message_id(from, to), 0, &layout);
            for (end, node) in [(track.point_at(0.0), from), (track.point_at(1.0), to)] {
                let spot = layout.spots[usize::from(node) - 1];
                assert!(end.distance(spot.center) < spot.message_radius() + 12.0, "N{from} to N{to}");
            }
            let is_outside_ring =
                |step: u32| track.point_at(f64::from(step) / 10.0).distance(layout.center) > layout.radius_y + 8.0;
            assert!(!(0..=10).any(is_outside_ring), "N{from} to N{to}");
        }
    }

    #[test]
    fn store_tracks_pass_between_nodes() {
        let store_config =
            |width, height, nodes| StageConfig { width, height, nodes, store: true, ..StageConfig::default() };
        let configs = [store_config(640.0, 304.0, 5), store_config(360.0, 351.0, 3), store_config(360.0, 351.0, 5)];
        for (config, node) in configs.into_iter().flat_map(|config| (1..=config.nodes).map(move |node| (config, node)))
        {
            let layout = Layout::new(config);
            let request = MessageId { to: ProcessId::Store, ..message_id(node, 1) };
            let response = MessageId { from: ProcessId::Store, ..message_id(1, node) };
            let track = route_message(request, 0, &layout);
            for track in [track, route_message(response, 0, &layout)] {
                let mut others = layout.spots.iter().enumerate().filter(|(index, _)| index + 1 != usize::from(node));
                let hits_node = others.any(|(_, spot)| {
                    (0..=20)
                        .any(|step| track.point_at(f64::from(step) / 20.0).distance(spot.center) < spot.outer_radius())
                });
                assert!(!hits_node, "N{node}, {config:?}: {track:?}");
            }
            assert!((track.end.x - layout.store_anchor.x).abs() < 16.0, "from N{node}");
        }
    }
}

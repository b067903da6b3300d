//! Finds free space for the details blocks next to nodes and for labels next to lines.

use super::geometry::{Point, Rect};
use super::layout::{Layout, NodeSpot, Side, StageConfig};

pub const CAPTION_HEIGHT_PX: f64 = 16.0;
pub const TWO_LINE_CAPTION_HEIGHT_PX: f64 = 30.0;
pub const STRIP_HEIGHT_PX: f64 = 15.0;
pub const CARD_HEIGHT_PX: f64 = 32.0;

/// A stage narrower than this uses less space for the details (caption, log entries or state) next to each node.
const NARROW_BREAKPOINT_PX: f64 = 800.0;

/// Width of the details shown next to a node: enough for seven log entries and an overflow count such as "+12".
const BLOCK_WIDTH_PX: f64 = 150.0;

/// The minimum distance from a node's center down to its Restart or Resume button.
const RECOVERY_BUTTON_OFFSET_PX: f64 = 33.0;
/// The minimum distance from a node's center down to its details (caption, and log entries or state box), which must
/// clear the node's Restart or Resume button.
const MIN_BLOCK_OFFSET_PX: f64 = 51.0;

/// Bounds of the Restart or Resume button on a node's lower edge. `None` for small nodes, where the button would cover
/// their neighbors.
pub fn recovery_button_rect(layout: &Layout, slot: usize) -> Option<Rect> {
    const MIN_RADIUS_PX: f64 = 24.0;
    let (width, height) = (78.0, 26.0);
    let spot = layout.spots.get(slot).filter(|spot| spot.radius >= MIN_RADIUS_PX)?;
    let y = (spot.center.y + (spot.radius - 6.0).max(RECOVERY_BUTTON_OFFSET_PX))
        .min(layout.config.height - height / 2.0 - 2.0);
    Some(Rect::from_center(Point::new(spot.center.x, y), width, height))
}

/// Height of a node's details: a caption above its log entries or state box. The box loses the caption if space is
/// tight.
pub fn block_height(config: &StageConfig) -> f64 {
    match config.cards {
        _ if !config.shows_node_state() => CAPTION_HEIGHT_PX,
        false => CAPTION_HEIGHT_PX + STRIP_HEIGHT_PX,
        true if config.width < NARROW_BREAKPOINT_PX || config.nodes > 7 => CARD_HEIGHT_PX,
        true => CAPTION_HEIGHT_PX + CARD_HEIGHT_PX,
    }
}

/// Puts each node's details (caption, and log entries or state box) at the first free position. In a ring of more than
/// six nodes, only the selected node shows its details, so their areas may overlap.
pub fn place_blocks(layout: &mut Layout) {
    if layout.config.is_compact() || layout.config.is_dense() {
        return;
    }
    let nodes = usize::from(layout.config.nodes);
    let all_at_once = layout.config.nodes <= 6 || layout.config.servers > 0;
    let mut blocks = Vec::new();
    for index in 0..nodes {
        let spot = layout.spots[index];
        let is_top = index == 0 && layout.config.servers == 0;
        let candidates =
            block_candidates(&spot, layout.center, is_top, (block_width(layout), block_height(&layout.config)));
        let block = candidates.into_iter().find(|(rect, _)| layout.is_free(*rect, Some(index)));
        if all_at_once {
            layout.spots[index].block = block;
        }
        blocks.push(block);
    }
    for (spot, block) in layout.spots.iter_mut().zip(blocks) {
        spot.block = block;
    }
    // Give a caption a second line where there is room for one.
    for index in 0..nodes {
        let Some((rect, side)) = layout.spots[index].block.filter(|(rect, _)| rect.h <= CAPTION_HEIGHT_PX) else {
            continue;
        };
        let taller = Rect { h: TWO_LINE_CAPTION_HEIGHT_PX, ..rect };
        if layout.is_free(taller, Some(index)) {
            layout.spots[index].block = Some((taller, side));
        }
    }
}

fn block_width(layout: &Layout) -> f64 {
    if layout.config.servers == 0 || layout.config.nodes < 2 {
        return match layout.config {
            StageConfig { nodes: 8.., cards: true, .. } => 112.0,
            StageConfig { nodes: 8.., .. } => 120.0,
            config if config.cards || config.width < NARROW_BREAKPOINT_PX => 134.0,
            _ => BLOCK_WIDTH_PX,
        };
    }
    (layout.spots[1].center.x - layout.spots[0].center.x - 6.0).min(BLOCK_WIDTH_PX)
}

fn block_candidates(spot: &NodeSpot, center: Point, is_top: bool, (width, height): (f64, f64)) -> Vec<(Rect, Side)> {
    let at = spot.center;
    let below_y = at.y + (spot.radius + 13.0).max(MIN_BLOCK_OFFSET_PX);
    let below = |dx: f64| (Rect::new(at.x - width / 2.0 + dx, below_y, width, height), Side::Below);
    let above =
        |dx: f64| (Rect::new(at.x - width / 2.0 + dx, at.y - spot.radius - 16.0 - height, width, height), Side::Above);
    let right = |dy: f64| (Rect::new(at.x + spot.radius + 22.0, at.y - 26.0 + dy, width, height), Side::Right);
    let left = |dy: f64| (Rect::new(at.x - spot.radius - 22.0 - width, at.y - 26.0 + dy, width, height), Side::Left);
    let outward_sign = if at.x < center.x { -1.0 } else { 1.0 };
    let beside = if at.x < center.x { [left(0.0), right(0.0)] } else { [right(0.0), left(0.0)] };
    let mut list = Vec::new();
    if is_top {
        list.extend([right(0.0), left(0.0), right(-12.0), left(14.0)]);
    }
    list.push(below(0.0));
    list.extend([8.0, 16.0, 26.0, 38.0, 52.0].map(|shift| below(shift * outward_sign)));
    list.extend([8.0, 16.0, 26.0, 38.0].map(|shift| below(-shift * outward_sign)));
    list.extend(beside);
    list.extend([-14.0, 14.0, -26.0].map(|shift| if outward_sign < 0.0 { left(shift) } else { right(shift) }));
    let steps = || (1..=12).flat_map(|step| [f64::from(step) * 6.0, f64::from(step) * -6.0]);
    list.extend(std::iter::once(0.0).chain(steps()).map(above));
    list.extend(steps().map(below));
    list.extend(steps().map(right));
    list.extend(steps().map(left));
    list
}

/// Returns the bounds of a label of `size` (width, height), centered on the first `preferred` position that overlaps
/// nothing, or else on the free position closest to the first one.
pub fn place_label(layout: &Layout, size: (f64, f64), preferred: &[Point]) -> Rect {
    let corner = Point::new(8.0, layout.config.height - size.1 - 8.0);
    let first = preferred.first().copied().unwrap_or(corner);
    let rect_at = |&at: &Point| clamp_to_stage(layout, Rect::from_center(at, size.0, size.1));
    let is_free = |rect: &Rect| layout.is_free(*rect, None);
    let nearest_free = || {
        let right = layout.config.area_width() - size.0;
        let grid = (0..40 * 40).map(|index| {
            let (column, row) = (f64::from(index % 40) / 40.0, f64::from(index / 40) / 40.0);
            Rect::new(right * column, layout.config.height * row, size.0, size.1)
        });
        let distance = |rect: &Rect| rect.center().distance(first);
        grid.filter(is_free).min_by(|one, other| distance(one).total_cmp(&distance(other)))
    };
    let found = preferred.iter().map(rect_at).find(is_free).or_else(nearest_free);
    found.unwrap_or(Rect::new(corner.x, corner.y, size.0, size.1))
}

fn clamp_to_stage(layout: &Layout, rect: Rect) -> Rect {
    let x = rect.x.min(layout.config.width - rect.w - 4.0).max(4.0);
    let y = rect.y.min(layout.config.height - rect.h - 4.0).max(4.0);
    Rect { x, y, ..rect }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::{BADGE_RADIUS_PX, side_column_width};

    const STAGE_SIZES: [(f64, f64); 6] =
        [(936.0, 488.0), (936.0, 498.0), (1052.0, 470.0), (1396.0, 560.0), (724.0, 474.0), (1100.0, 640.0)];

    fn stage_config(width: f64, height: f64, nodes: u8) -> StageConfig {
        StageConfig { width, height, nodes, store: true, headline: true, ..StageConfig::default() }
    }

    /// Asserts that nodes, badges, vote icons and fixed areas are on the stage and do not overlap.
    fn assert_no_overlap(layout: &Layout, case: &str) {
        let bounds = Rect::new(0.0, 0.0, layout.config.width, layout.config.height);
        let areas = [layout.headline, layout.store, layout.legend];
        let areas: Vec<Rect> = areas.into_iter().flatten().collect();
        for (index, area) in areas.iter().enumerate() {
            assert!(bounds.contains(*area), "{case}: area {area:?} leaves the stage");
            let overlaps = areas[..index].iter().any(|other| other.intersects(*area));
            assert!(!overlaps, "{case}: {area:?} overlaps another area");
        }
        for (index, spot) in layout.spots.iter().enumerate() {
            let disc = Rect::from_center(spot.center, 2.0 * spot.outer_radius(), 2.0 * spot.outer_radius());
            let badge = Rect::from_center(spot.badge, 2.0 * BADGE_RADIUS_PX, 2.0 * BADGE_RADIUS_PX);
            for own in [disc, badge, spot.slip] {
                assert!(bounds.contains(own), "{case}: node {} at {own:?} leaves the stage", index + 1);
            }
            for area in &areas {
                let hit = area.intersects_circle(spot.center, spot.outer_radius())
                    || area.intersects(badge)
                    || area.intersects(spot.slip);
                assert!(!hit, "{case}: node {} covers {area:?}", index + 1);
            }
            for other in layout.spots.iter().skip(index + 1) {
                let apart = spot.center.distance(other.center) >= spot.outer_radius() + other.outer_radius();
                assert!(apart, "{case}: rings of node {} and another overlap", index + 1);
            }
            for (other_index, other) in layout.spots.iter().enumerate().filter(|(other_index, _)| *other_index != index)
            {
                let hit = spot.slip.intersects_circle(other.center, other.outer_radius())
                    || spot.slip.intersects_circle(other.badge, BADGE_RADIUS_PX)
                    || spot.slip.intersects(other.slip)
                    || badge.intersects_circle(other.center, other.outer_radius());
                assert!(!hit, "{case}: slip or badge of node {} covers node {}", index + 1, other_index + 1);
            }
        }
    }

    #[test]
    fn nothing_overlaps_with_three_to_nine_nodes() {
        for (width, height) in STAGE_SIZES {
            for nodes in 3..=9 {
                for [projector, cards, store, logs] in (0..16).map(|bits| [1, 2, 4, 8].map(|bit| bits & bit > 0)) {
                    let base = stage_config(width, height, nodes);
                    let layout = Layout::new(StageConfig { projector, cards, store, logs, ..base });
                    let options = format!("projector {projector}, cards {cards}, store {store}, logs {logs}");
                    let case = format!("{width} x {height}, {nodes} nodes, {options}");
                    assert_no_overlap(&layout, &case);
                    if !layout.config.shows_node_state() {
                        continue;
                    }
                    for (index, spot) in layout.spots.iter().enumerate() {
                        let Some((block, _)) = spot.block else {
                            // On a narrow stage with six or more nodes, the logs may appear only in the side panel.
                            assert!(width < 900.0 && nodes > 5, "{case}: no room for node {}", index + 1);
                            continue;
                        };
                        let mut single_block = layout.clone();
                        if nodes > 6 {
                            single_block.spots.iter_mut().for_each(|spot| spot.block = None);
                        }
                        let is_free = single_block.is_free(block, Some(index));
                        assert!(is_free, "{case}: block of node {} overlaps", index + 1);
                        let right_edge = width - side_column_width(&layout.config);
                        assert!(block.right() < right_edge, "{case}: block of node {} overlaps the store", index + 1);
                    }
                }
            }
        }
    }

    #[test]
    fn short_stage_keeps_headline_and_legible_nodes() {
        for (width, height) in [(1_022.0, 358.0), (1_022.0, 333.0), (1_022.0, 315.0), (800.0, 408.0)] {
            for (nodes, store) in (3..=7).flat_map(|nodes| [(nodes, true), (nodes, false)]) {
                let layout = Layout::new(StageConfig { store, ..stage_config(width, height, nodes) });
                let case = format!("{width} x {height}, {nodes} nodes");
                assert_no_overlap(&layout, &case);
                assert!(layout.headline.is_some(), "{case}");
                assert!(nodes > 5 || layout.spots[0].radius > 30.0, "{case}: {}", layout.spots[0].radius);
            }
            let row = Layout::new(StageConfig { servers: 3, ..stage_config(width, height, 5) });
            let rect = row.service_box.expect("a box");
            let is_clear = |spot: &NodeSpot| !rect.inflate(4.0).intersects_circle(spot.center, spot.outer_radius());
            assert!(row.headline.is_some() && row.spots[..5].iter().all(is_clear), "{width} x {height}, a row");
        }
    }

    #[test]
    fn nothing_overlaps_on_phones_and_in_embeds() {
        for (width, height, store) in
            [(375.0, 330.0, false), (320.0, 300.0, false), (640.0, 262.0, true), (600.0, 330.0, true)]
        {
            for nodes in 3..=9 {
                let layout = Layout::new(StageConfig { store, headline: false, ..stage_config(width, height, nodes) });
                assert_no_overlap(&layout, &format!("{width} x {height}, {nodes} nodes"));
                assert!(layout.spots.iter().all(|spot| spot.block.is_none()));
            }
        }
    }

    #[test]
    fn service_clients_form_a_row_above_the_service_box() {
        for (nodes, expanded) in (1..=9).flat_map(|nodes| [(nodes, false), (nodes, true)]) {
            let layout = Layout::new(StageConfig { servers: 3, expanded, ..stage_config(936.0, 488.0, nodes) });
            let service_box = layout.service_box.expect("a box");
            for spot in &layout.spots[..usize::from(nodes)] {
                assert!(spot.center.y + spot.outer_radius() < service_box.y);
                let (block, _) = spot.block.expect("room below");
                assert!(!block.intersects(service_box));
            }
            for spot in &layout.spots[usize::from(nodes)..] {
                let diameter = 2.0 * spot.outer_radius();
                assert!(service_box.contains(Rect::from_center(spot.center, diameter, diameter)));
                assert!(!layout.queue_area.expect("a queue").intersects_circle(spot.center, spot.radius));
            }
            assert!(service_box.contains(layout.queue_area.expect("a queue")));
        }
    }

    #[test]
    fn dragged_node_stays_on_stage_and_keeps_its_details() {
        let layout = Layout::new(stage_config(936.0, 488.0, 5));
        assert_eq!(layout.clone().with_offsets(&[]), layout);
        let dragged_out = layout.clone().with_offsets(&[Point::default(), Point::new(9_000.0, -9_000.0)]);
        let spot = dragged_out.spots[1];
        assert!(spot.center.x + spot.outer_radius() < dragged_out.store.expect("a store").x);
        assert!(spot.center.y > spot.outer_radius());
        assert_eq!(dragged_out.spots[2].center, layout.spots[2].center, "other nodes do not move");
        let dragged_down = layout.clone().with_offsets(&[Point::default(), Point::new(0.0, 30.0)]);
        let (before, after) = (layout.spots[1], dragged_down.spots[1]);
        assert_eq!(after.badge, before.badge.offset(0.0, 30.0));
        let (block, _) = after.block.expect("a details block");
        assert!(dragged_down.is_free(block, Some(1)));
    }

    #[test]
    fn up_to_25_nodes_do_not_overlap() {
        for nodes in 10..=25 {
            let layout = Layout::new(stage_config(936.0, 488.0, nodes));
            for (index, spot) in layout.spots.iter().enumerate() {
                for other in &layout.spots[index + 1..] {
                    assert!(spot.center.distance(other.center) >= 2.0 * spot.radius + 8.0, "{nodes} nodes");
                }
            }
        }
    }
}

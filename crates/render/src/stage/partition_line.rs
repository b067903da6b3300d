//! Draws a network partition as a curve around every group except the largest. A group whose nodes are not adjacent
//! gets a loop from the center around each node. The row layout has no curve and shows cut links instead.

use super::geometry::{Point, Rect, cos_sin, fmt_num, smooth_path};
use super::labels::format_ms;
use super::layout::Layout;
use super::model::PartitionModel;
use super::placement::place_label;
use super::tally_view::Obstacles;
use conclave_engine::sim::ProcessId;
use conclave_text::t;
use std::fmt::Write;

/// The line drawn between the sides of a network partition: its SVG paths and its label.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct PartitionLine {
    pub paths: Vec<String>,
    pub label: Option<(Rect, String)>,
    /// Small rectangles that cover the line drawn between the partition's sides, for other elements to avoid.
    pub bounds: Vec<Rect>,
}

impl PartitionLine {
    /// The areas that other elements must avoid: the label, if any, and the line.
    pub fn obstacles(&self) -> Obstacles {
        (self.label.as_ref().map(|(rect, _)| *rect), self.bounds.clone())
    }
}

/// Covers a polyline with squares of side `width`.
fn cover_with_rects(polyline: &[Point], width: f64) -> Vec<Rect> {
    let segment_rects = move |ends: &[Point]| {
        let (from, to) = (ends[0], ends[1]);
        let steps = (from.distance(to) / 10.0).ceil().max(1.0) as u32;
        (0..=steps).map(move |step| Rect::from_center(from.lerp(to, f64::from(step) / f64::from(steps)), width, width))
    };
    polyline.windows(2).flat_map(segment_rects).collect()
}

pub fn layout_partition(partition: &PartitionModel, layout: &Layout) -> PartitionLine {
    if partition.groups.is_empty() {
        return PartitionLine::default();
    }
    let nodes = usize::from(layout.config.nodes);
    let groups = group_indices(partition, nodes);
    let largest = largest_group(&groups);
    let (mut paths, mut bounds) = (Vec::new(), Vec::new());
    let mut ends: Vec<Point> = Vec::new();
    let other_groups = (0..partition.groups.len()).filter(|&group| group != largest && layout.config.servers == 0);
    for group in other_groups {
        let Some(arc) = contiguous_arc(&groups, group) else {
            let members: Vec<usize> = (0..nodes).filter(|&index| groups[index] == group).collect();
            paths.extend((!members.is_empty()).then(|| loop_around_nodes(layout, &members)));
            bounds.extend(members.iter().flat_map(|&index| {
                cover_with_rects(&[layout.center, layout.spots[index].center], 2.0 * CORRIDOR_HALF_WIDTH_PX + 6.0)
            }));
            continue;
        };
        let curve = curve_around_arc(layout, arc);
        ends.extend([curve[curve.len() - 1], curve[0]]);
        paths.push(smooth_path(&curve));
        bounds.extend(cover_with_rects(&curve, 16.0));
    }
    let text = match partition.since {
        Some(at) => t!("stage-partition-heal-since", time = format_ms(at)),
        None => t!("stage-partition-heal").to_owned(),
    };
    let size = (14.0 + 6.9 * text.chars().count() as f64, 26.0);
    // In the row layout, put the label above the nodes, because messages run below them.
    let row_node = layout.spots.first().filter(|_| layout.config.servers > 0);
    ends.extend(row_node.map(|spot| Point::new(layout.center.x, spot.center.y - spot.outer_radius() - 24.0)));
    let preferred: Vec<Point> =
        ends.iter().flat_map(|&end| label_candidates(end, size)).chain(fallback_label_positions(layout)).collect();
    let label = (!layout.config.is_compact()).then(|| (place_label(layout, size, &preferred), text));
    PartitionLine { paths, label, bounds }
}

fn label_candidates(end: Point, size: (f64, f64)) -> Vec<Point> {
    let half_width = size.0 / 2.0;
    let row = |dy: f64| [0.0, 0.6, -0.6, 1.0, -1.0].map(|fraction| end.offset(fraction * half_width, dy));
    [0.0, 18.0, -18.0, 36.0, -36.0, 60.0, -60.0].into_iter().flat_map(row).collect()
}

fn fallback_label_positions(layout: &Layout) -> Vec<Point> {
    let (width, height) = (layout.config.width, layout.config.height);
    vec![
        Point::new(90.0, height - 20.0),
        Point::new(layout.center.x, height - 18.0),
        Point::new(width * 0.6, height - 18.0),
        Point::new(90.0, 150.0),
    ]
}

/// For each of the first `nodes` nodes, the index of the partition group (side) that it is in. Nodes in no group belong
/// to the first.
fn group_indices(partition: &PartitionModel, nodes: usize) -> Vec<usize> {
    (1..=nodes as u8)
        .map(|number| partition.groups.iter().position(|group| group.contains(&ProcessId::Node(number))).unwrap_or(0))
        .collect()
}

fn largest_group(groups: &[usize]) -> usize {
    let size = |group: usize| groups.iter().filter(|&&other| other == group).count();
    groups.iter().copied().max_by_key(|&group| (size(group), std::cmp::Reverse(group))).unwrap_or(0)
}

/// The first and last node index of the partition side `group`, or `None` unless its nodes are adjacent on the ring.
/// `groups` gives each node's side. The last index may exceed the node count if the arc wraps around.
fn contiguous_arc(groups: &[usize], group: usize) -> Option<(usize, usize)> {
    let count = groups.len();
    let is_in = |index: usize| groups[index % count] == group;
    let starts: Vec<usize> = (0..count).filter(|&index| is_in(index) && !is_in(index + count - 1)).collect();
    let [first] = starts[..] else { return None };
    let length = (0..count).take_while(|step| is_in(first + step)).count();
    Some((first, first + length - 1))
}

fn curve_around_arc(layout: &Layout, (first, last): (usize, usize)) -> Vec<Point> {
    let step = 360.0 / f64::from(layout.config.nodes.max(1));
    let start = layout.angle(first) - step / 2.0;
    let end = layout.angle(last) + step / 2.0;
    let point_at =
        |scale: f64, degrees: f64| layout.center.on_ellipse(layout.radius_x * scale, layout.radius_y * scale, degrees);
    let middle = (start + end) / 2.0;
    let max_scale = |degrees: f64| {
        let mut scale = 1.34;
        while scale > 0.7 && !is_inside(layout, point_at(scale, degrees)) {
            scale -= 0.03;
        }
        scale
    };
    let (start_scale, end_scale) = (max_scale(start), max_scale(end));
    let spread = (end - start) / 2.0;
    let inner = if spread > 100.0 { 0.36 } else { 0.46 };
    let mut curve = vec![point_at(start_scale, start)];
    curve.extend((start_scale > 1.04).then(|| point_at(0.94, start)));
    curve.push(point_at(0.62, start + spread * 0.18));
    curve.push(point_at(inner, middle));
    curve.push(point_at(0.62, end - spread * 0.18));
    curve.extend((end_scale > 1.04).then(|| point_at(0.94, end)));
    curve.push(point_at(end_scale, end));
    curve
}

/// Half the width of the corridor that the partition line forms from the ring's center to a node that it encloses.
const CORRIDOR_HALF_WIDTH_PX: f64 = 18.0;

/// SVG path data for a partition line that encloses `members`: a corridor from the center to each, and a loop around
/// it.
fn loop_around_nodes(layout: &Layout, members: &[usize]) -> String {
    let (cos, sin) = cos_sin(180.0 / f64::from(layout.config.nodes.max(3)));
    let mut path = String::new();
    for &index in members {
        let spot = &layout.spots[index];
        let (distance, radius) = (layout.center.distance(spot.center), spot.outer_radius() + 5.0);
        let (x, y) = ((spot.center.x - layout.center.x) / distance, (spot.center.y - layout.center.y) / distance);
        let point = |along: f64, lateral: f64| layout.center.offset(x * along - y * lateral, y * along + x * lateral);
        let loop_start = distance - (radius * radius - CORRIDOR_HALF_WIDTH_PX * CORRIDOR_HALF_WIDTH_PX).max(0.0).sqrt();
        // Corridors to adjacent nodes diverge at this distance from the center.
        let fork = (1.5 * CORRIDOR_HALF_WIDTH_PX * cos / sin).min(loop_start);
        let _ = write!(
            path,
            "{}{}L{}A{r} {r} 0 1 1 {}L{}",
            if path.is_empty() { "M" } else { "L" },
            point(fork, -CORRIDOR_HALF_WIDTH_PX),
            point(loop_start, -CORRIDOR_HALF_WIDTH_PX),
            point(loop_start, CORRIDOR_HALF_WIDTH_PX),
            point(fork, CORRIDOR_HALF_WIDTH_PX),
            r = fmt_num(radius)
        );
    }
    path + "Z"
}

fn is_inside(layout: &Layout, point: Point) -> bool {
    let right = layout.store.map_or(layout.config.width, |store| store.x);
    let in_headline = layout.headline.is_some_and(|rect| rect.intersects_circle(point, 16.0));
    point.x > 8.0 && point.y > 8.0 && point.x < right - 12.0 && point.y < layout.config.height - 8.0 && !in_headline
}

/// Formats partition groups as `N1 N2 | N3 N4 N5`.
pub fn format_groups(groups: &[Vec<ProcessId>]) -> String {
    let format_group =
        |processes: &Vec<ProcessId>| processes.iter().map(ProcessId::to_string).collect::<Vec<_>>().join(" ");
    groups.iter().map(format_group).collect::<Vec<_>>().join(" | ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::StageConfig;

    fn layout(nodes: u8) -> Layout {
        let (width, height) = (936.0, 488.0);
        Layout::new(StageConfig { width, height, nodes, store: true, headline: true, ..StageConfig::default() })
    }

    fn partition_of(groups: &[&[u8]]) -> PartitionModel {
        let groups = groups.iter().map(|group| group.iter().map(|&n| ProcessId::Node(n)).collect()).collect();
        PartitionModel { groups, since: Some(520_000) }
    }

    #[test]
    fn adjacent_group_gets_one_curve_and_an_unobstructed_label() {
        for nodes in 3..=9_u8 {
            let layout = layout(nodes);
            for size in 1..nodes {
                let first: Vec<u8> = (1..=size).collect();
                let rest: Vec<u8> = (size + 1..=nodes).collect();
                let line = layout_partition(&partition_of(&[&first, &rest]), &layout);
                assert_eq!(line.paths.len(), 1, "{nodes} nodes, {size} apart");
                let (label, text) = line.label.expect("a label");
                assert_eq!(text, "Partition at 520 ms · Heal");
                assert!(layout.is_free(label, None), "{nodes} nodes, {size} apart: label at {label:?}");
            }
        }
    }

    #[test]
    fn group_that_wraps_around_the_ring_is_one_arc() {
        assert_eq!(contiguous_arc(&[0, 0, 1, 1, 0], 0), Some((4, 6)));
        assert_eq!(contiguous_arc(&[0, 1, 0, 1], 0), None);
    }

    #[test]
    fn ungrouped_node_joins_first_group() {
        assert_eq!(group_indices(&partition_of(&[&[1], &[3]]), 3), [0, 0, 1]);
    }
}

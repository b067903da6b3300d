//! Draws the network links between processes, with their faults and click targets.

use super::geometry::{Point, Track};
use super::layout::Layout;
use super::model::LinkModel;
use conclave_engine::sim::ProcessId;
use conclave_text::messages::stage;
use conclave_text::t;
use std::fmt::Write;

/// Where the barrier symbol on a cut link is drawn, as a fraction of the link's length.
pub const BARRIER_FRACTION: f64 = 0.2;

/// Draws all network links. In the ring layout, the partition line replaces the barrier symbols of links it cuts.
pub fn render_links(links: &[LinkModel], layout: &Layout, is_partitioned: bool) -> String {
    let mut svg = String::new();
    for link in links {
        let crosses_partition = is_partitioned && link.cut_a_to_b && link.cut_b_to_a;
        let in_row = layout.config.servers > 0;
        // Clients talk only to servers, so skip links within either group unless they were cut individually.
        let is_irrelevant = in_row
            && link.a.is_node() == link.b.is_node()
            && (crosses_partition || !link.cut_a_to_b && !link.cut_b_to_a);
        if is_irrelevant {
            continue;
        }
        let (Some(from), Some(to)) = (layout.spot(link.a), layout.spot(link.b)) else { continue };
        let straight = Track::new(from.center, from.outer_radius(), to.center, to.outer_radius(), 0.0);
        let _ = write!(
            svg,
            "<g class=\"link{}\"{} data-a=\"{}\" data-b=\"{}\">{}<path class=\"hit\" d=\"{}\"/></g>",
            link_class(link),
            aria_attrs(link),
            link.a.code(),
            link.b.code(),
            if crosses_partition && !in_row {
                format!("<path class=\"lk parted\" d=\"{}\"/>", line_path(from.center, to.center))
            } else {
                render_link_line(link, from.center, to.center, &straight, from.outer_radius(), to.outer_radius())
            },
            line_path(straight.start, straight.end),
        );
    }
    svg
}

fn link_class(link: &LinkModel) -> &'static str {
    match (link.cut_a_to_b && link.cut_b_to_a, link.cut_a_to_b || link.cut_b_to_a, link.slow, link.lossy) {
        (true, _, _, _) => " cut",
        (_, true, _, _) => " one-way",
        (_, _, true, _) => " slow",
        (_, _, _, true) => " lossy",
        _ => "",
    }
}

/// ARIA attributes for a link. Healthy links are hidden from screen readers, since nine nodes have 36 of them.
fn aria_attrs(link: &LinkModel) -> String {
    let (a, b) = (link.a.to_string(), link.b.to_string());
    let text = match (link.cut_a_to_b, link.cut_b_to_a) {
        (true, true) => t!("stage-link-cut", a, b),
        (true, false) => stage::link_cut_one_way(&a, &b, [&a, &b]),
        (false, true) => stage::link_cut_one_way(&a, &b, [&b, &a]),
        _ if link.slow => t!("stage-link-slow", a, b),
        _ if link.lossy => t!("stage-link-lossy", a, b),
        _ => return " aria-hidden=\"true\"".into(),
    };
    format!(" role=\"img\" aria-label=\"{text}\"")
}

fn line_path(start: Point, end: Point) -> String {
    format!("M{start}L{end}")
}

fn render_link_line(link: &LinkModel, a: Point, b: Point, straight: &Track, radius_a: f64, radius_b: f64) -> String {
    match (link.cut_a_to_b, link.cut_b_to_a) {
        (false, false) => format!("<path class=\"lk\" d=\"{}\"/>", line_path(a, b)),
        (true, true) => {
            // Draw a barrier near each end, where messages from that side stop.
            let barriers =
                [BARRIER_FRACTION, 1.0 - BARRIER_FRACTION].map(|fraction| straight.start.lerp(straight.end, fraction));
            format!(
                "<path class=\"lk\" d=\"{}{}\"/><path class=\"wall\" d=\"{}{}\"/>",
                line_path(a, barriers[0]),
                line_path(barriers[1], b),
                barrier_path(barriers[0], straight.degrees),
                barrier_path(barriers[1], straight.degrees)
            )
        }
        (cut_a_to_b, _) => {
            let (from, to, from_radius, to_radius) =
                if cut_a_to_b { (a, b, radius_a, radius_b) } else { (b, a, radius_b, radius_a) };
            let blocked = Track::new(from, from_radius, to, to_radius, 4.0);
            let open = Track::new(to, to_radius, from, from_radius, 4.0);
            let stop = blocked.start.lerp(blocked.end, BARRIER_FRACTION);
            format!(
                "<path class=\"lk\" d=\"{}\"/><path class=\"wall\" d=\"{}\"/><path class=\"lk open\" d=\"{}\"/>{}",
                line_path(blocked.start, stop),
                barrier_path(stop, blocked.degrees),
                line_path(open.start, open.end),
                render_arrowhead(open.end, open.degrees, "lk-head")
            )
        }
    }
}

fn barrier_path(at: Point, degrees: f64) -> String {
    let (above, below) = (at.on_ellipse(8.0, 8.0, degrees - 90.0), at.on_ellipse(8.0, 8.0, degrees + 90.0));
    line_path(above, below)
}

/// Draws a triangle that points in the direction of `degrees`.
pub fn render_arrowhead(tip: Point, degrees: f64, class: &str) -> String {
    let back = tip.on_ellipse(9.0, 9.0, degrees + 180.0);
    let (left, right) = (back.on_ellipse(4.0, 4.0, degrees - 90.0), back.on_ellipse(4.0, 4.0, degrees + 90.0));
    format!("<path class=\"{class}\" d=\"M{tip}L{left}L{right}z\"/>")
}

/// Draws a thin arrow for each (waiting process, process that it waits for) pair in `waits`.
pub fn render_wait_arrows(waits: &[(ProcessId, ProcessId)], layout: &Layout) -> String {
    let mut svg = String::new();
    for &(from, to) in waits {
        let (Some(from), Some(to)) = (layout.spot(from), layout.spot(to)) else { continue };
        let track = Track::new(from.center, from.outer_radius() + 2.0, to.center, to.outer_radius() + 2.0, 0.0);
        let head = render_arrowhead(track.end, track.degrees, "waits-head");
        let _ = write!(svg, "<path class=\"waits\" d=\"{}\"/>{head}", line_path(track.start, track.end));
    }
    svg
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_faulty_links_have_an_aria_label() {
        let (a, b) = (ProcessId::Node(1), ProcessId::Node(2));
        let healthy = LinkModel { a, b, cut_a_to_b: false, cut_b_to_a: false, slow: false, lossy: false };
        assert_eq!(aria_attrs(&healthy), " aria-hidden=\"true\"");
        let one_way = LinkModel { cut_b_to_a: true, ..healthy };
        assert_eq!(aria_attrs(&one_way), " role=\"img\" aria-label=\"Link between N1 and N2, N2 cannot reach N1\"");
    }
}

//! Draws a node's role badge and its fault icons.

use super::geometry::{Point, fmt_num, seal_path};
use super::labels::term_class;
use super::model::{Membership, NodeModel};
use conclave_engine::sim::Status;
use conclave_engine::sim::cluster::term_and_role::Role;
use std::fmt::Write;

/// Draws the badge at a node's upper left: its role, or its status if it is down or paused.
pub fn render_badge(node: &NodeModel, at: Point) -> String {
    let (x, y) = (fmt_num(at.x), fmt_num(at.y));
    let shape = match (node.status, node.role_state.role) {
        (Status::Down, _) if node.wiped => format!(
            "<circle class=\"bd\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><path class=\"bx\" d=\"M{}l7 7m0-7l-7 7\"/>",
            at.offset(-3.5, -3.5)
        ),
        (Status::Down, _) => format!(
            "<rect class=\"bd\" x=\"{}\" y=\"{}\" width=\"19\" height=\"19\" rx=\"3\"/><path class=\"bx\" d=\"M{}l8 8m0-8l-8 8\"/>",
            fmt_num(at.x - 9.5),
            fmt_num(at.y - 9.5),
            at.offset(-4.0, -4.0)
        ),
        (Status::Paused, _) => format!(
            "<circle class=\"bd ink\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><path class=\"bars\" d=\"M{} {y}m0-4.2v8.4M{} {y}m0-4.2v8.4\"/>",
            fmt_num(at.x - 2.8),
            fmt_num(at.x + 2.8)
        ),
        (Status::Up, Role::Leader) => format!(
            "<path class=\"bd seal-badge\" d=\"{}\"/><text class=\"bdt wax\" x=\"{x}\" y=\"{}\">L</text>",
            seal_path(at, 11.5, 10),
            fmt_num(at.y + 4.4)
        ),
        (Status::Up, Role::Candidate) => format!(
            "<path class=\"bd fill\" d=\"M{x} {}l13.5 13.5l-13.5 13.5l-13.5-13.5z\"/><text class=\"bdt on\" x=\"{x}\" y=\"{}\">C</text>",
            fmt_num(at.y - 13.5),
            fmt_num(at.y + 4.3)
        ),
        // A learner gets an open book, and a non-member a dashed circle.
        (Status::Up, Role::Follower) if node.membership == Membership::Learner => format!(
            "<circle class=\"bd\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><path class=\"mark-line\" d=\"M{x} {}c-2-1.5-4-1.6-6-1.2v7.6c2-.4 4-.3 6 1.2c2-1.5 4-1.6 6-1.2v-7.6c-2-.4-4-.3-6 1.2v7.6\"/>",
            fmt_num(at.y - 3.2)
        ),
        (Status::Up, Role::Follower) if node.membership == Membership::NonMember => format!(
            "<circle class=\"bd\" cx=\"{x}\" cy=\"{y}\" r=\"10\" style=\"stroke-dasharray:3 2.2\"/><path class=\"mark-line\" d=\"M{} {y}h8\"/>",
            fmt_num(at.x - 4.0)
        ),
        (Status::Up, Role::Follower) => format!(
            "<circle class=\"bd\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><text class=\"bdt\" x=\"{x}\" y=\"{}\">F</text>",
            fmt_num(at.y + 4.3)
        ),
    };
    let leads = if node.role_state.role == Role::Leader { " leads" } else { "" };
    format!("<g class=\"badge {}{leads}\">{shape}</g>", term_class(node.role_state.term))
}

/// Draws icons for isolation, a wiped disk and clock drift on the timer ring, below the badge.
pub fn render_fault_marks(node: &NodeModel, radius: f64) -> String {
    let marks = [
        (node.isolated, "mark-cut"),
        (node.wiped && node.status != Status::Down, "mark-wiped"),
        (node.drift_ppm != 0, "mark-clock"),
    ];
    let ring_radius = radius + 8.0;
    let step = (22.0 / ring_radius).to_degrees();
    let mut svg = String::new();
    for (index, (_, mark)) in marks.into_iter().filter(|(applies, _)| *applies).enumerate() {
        let at = Point::default().on_ellipse(ring_radius, ring_radius, 223.0 - step * (index as f64 + 1.15));
        let (x, y) = (fmt_num(at.x - 9.0), fmt_num(at.y - 9.0));
        let _ = write!(svg, "<use href=\"#{mark}\" x=\"{x}\" y=\"{y}\" width=\"18\" height=\"18\"/>");
    }
    svg
}

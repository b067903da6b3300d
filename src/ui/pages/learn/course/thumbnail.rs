//! The thumbnail on a lesson card: a ring of nodes with the same shapes and term colors as on the stage.

use conclave_learn::lesson::{NodeState, Thumbnail};
use conclave_render::model::{Point, fmt_num, seal_path, term_class};
use leptos::prelude::*;

const CENTER: Point = Point::new(44.0, 44.0);
const RING_RADIUS: f64 = 32.0;
const NODE_RADIUS: f64 = 9.0;

#[component]
pub fn LessonThumbnail(thumbnail: Thumbnail) -> impl IntoView {
    let count = thumbnail.nodes.len().max(1);
    let position =
        |index: usize| CENTER.on_ellipse(RING_RADIUS, RING_RADIUS, 360.0 * index as f64 / count as f64 - 90.0);
    let is_cut = |a: usize, b: usize| thumbnail.cut_links.contains(&(a as u8 + 1, b as u8 + 1));
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let link_path = |(a, b)| {
        let (from, to) = (position(a), position(b));
        format!("M{} {}L{} {}", fmt_num(from.x), fmt_num(from.y), fmt_num(to.x), fmt_num(to.y))
    };
    let links: String = pairs.filter(|&(a, b)| !is_cut(a, b)).map(link_path).collect();
    let render_node = |(index, &(state, term)): (usize, &(NodeState, _))| {
        let at = position(index);
        let (x, y) = (fmt_num(at.x), fmt_num(at.y));
        let shape = match state {
            NodeState::Leader => seal_path(at, NODE_RADIUS, 10),
            NodeState::Candidate => format!(
                "M{x} {y}m0-{NODE_RADIUS}l{NODE_RADIUS} {NODE_RADIUS}l-{NODE_RADIUS} {NODE_RADIUS}l-{NODE_RADIUS}-{NODE_RADIUS}z"
            ),
            NodeState::Down => format!("M{x} {y}m-5-5l10 10m0-10l-10 10"),
            NodeState::Paused => format!("M{x} {y}m-3-5v10m6-10v10"),
            NodeState::Follower => String::new(),
        };
        let role_class = match state {
            NodeState::Leader => "leads",
            NodeState::Candidate => "stands",
            NodeState::Down | NodeState::Paused => "still",
            NodeState::Follower => "follows",
        };
        view! { <g class=format!("{role_class} {}", term_class(term))><circle cx=x.clone() cy=y.clone() r=NODE_RADIUS/><path d=shape/></g> }
    };
    view! {
        <svg class="card-still" viewBox="0 0 88 88" aria-hidden="true">
            <path d=links/>
            {thumbnail.nodes.iter().enumerate().map(render_node).collect_view()}
        </svg>
    }
}

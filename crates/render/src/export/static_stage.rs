//! Draws the layers of the stage for export, without interactive elements.

use super::image_size::ImageSize;
use super::svg_document::ExportContext;
use crate::stage::layout::{BADGE_RADIUS_PX, Layout, NodeSpot, RING_MARGIN_PX, StageConfig};
use crate::stage::motion::{Delivery, VisibleMessage};
use crate::stage::scene::Scene;
use crate::stage::{
    MessageSprite, NodeModel, Rect, StageFeatures, fmt_num, layout_partition, render_details, render_links,
    render_node_body, render_ranking, render_regions_for_nodes, render_service, render_tallies, render_wait_arrows,
    term_class,
};
use conclave_engine::sim::{Micros, ProcessId, Simulation};
use std::fmt::Write;

/// The width of the cluster drawing in an export, which matches the web app at 1280 × 800.
pub const STAGE_WIDTH_PX: f64 = 936.0;
pub const STAGE_HEIGHT_PX: f64 = 456.0;

pub fn export_layout(sim: &dyn Simulation, context: &ExportContext) -> Layout {
    let topology = sim.kernel().topology;
    let is_desktop = context.image_size == ImageSize::Desktop;
    Layout::new(StageConfig {
        width: context.image_size.width(),
        height: context.image_size.stage_height(),
        nodes: topology.nodes,
        servers: topology.servers,
        cards: StageFeatures::from_sim(sim).cards,
        expanded: is_desktop,
        store: is_desktop,
        legend: is_desktop,
        logs: context.logs,
        ..StageConfig::default()
    })
}

/// CSS for a desktop image shown on a small screen: it hides the side column and enlarges the nodes to fill the space.
pub fn small_screen_css(layout: &Layout, image_size: ImageSize) -> String {
    const TITLE_HEIGHT_PX: f64 = 46.0;
    if image_size != ImageSize::Desktop {
        return String::new();
    }
    let header_height = image_size.header_height();
    let node_bounds = |spot: &NodeSpot| {
        let radius = spot.radius + RING_MARGIN_PX + BADGE_RADIUS_PX;
        Rect { x: spot.center.x - radius, y: spot.center.y - radius, w: 2.0 * radius, h: 2.0 * radius }
    };
    let rects = || layout.spots.iter().map(node_bounds).chain(layout.service_box).chain(layout.queue_area);
    let left = rects().map(|rect| rect.x).fold(STAGE_WIDTH_PX, f64::min);
    let top = rects().map(|rect| rect.y).fold(STAGE_HEIGHT_PX, f64::min);
    let right = rects().map(Rect::right).fold(0.0, f64::max);
    let bottom = rects().map(Rect::bottom).fold(0.0, f64::max);
    let (width, height) = ((right - left).max(1.0), (bottom - top).max(1.0));
    let available = header_height + STAGE_HEIGHT_PX - TITLE_HEIGHT_PX;
    let scale = (STAGE_WIDTH_PX / width).min(available / height).clamp(1.0, 2.0);
    let x = STAGE_WIDTH_PX / 2.0 - scale * (left + right) / 2.0;
    let y = TITLE_HEIGHT_PX + available / 2.0 - scale * (top + bottom) / 2.0;
    // The side column and the legend are the siblings that follow the nodes.
    format!(
        "@media (max-width:600px){{.node~:not(.node),.why,.small,.quiet{{display:none}}.title,.bold{{font-size:32px}}\
.stage>g[transform=\"translate(0 {})\"]{{transform:translate({}px,{}px) scale({scale:.2})}}\
.nm,.sub{{transform:scale(1.15);transform-box:fill-box;transform-origin:center}}}}\n",
        fmt_num(header_height),
        fmt_num(x),
        fmt_num(y),
    )
}

/// Draws the layer below the messages: shading by term, links, arrows from waiting processes, the coordination service
/// and the partition line.
pub fn render_background(scene: &Scene, layout: &Layout) -> String {
    let mut svg = render_regions_for_nodes(scene.nodes.iter(), layout);
    if let Some(rect) = layout.service_box {
        let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(fmt_num);
        let _ = write!(svg, "<rect class=\"ensemble\" x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" rx=\"8\"/>");
    }
    svg.push_str(&render_links(&scene.links, layout, !scene.partition.groups.is_empty()));
    let waits =
        |node: &NodeModel| node.waits_for.iter().filter_map(|&to| Some((node.process?, to))).collect::<Vec<_>>();
    let waits: Vec<(ProcessId, ProcessId)> = scene.nodes.iter().flat_map(waits).collect();
    if layout.queue_area.is_none() {
        svg.push_str(&render_wait_arrows(&waits, layout));
    }
    svg.push_str(&render_service(&scene.service, layout));
    let partition = layout_partition(&scene.partition, layout);
    for path in &partition.paths {
        let _ = write!(svg, "<path class=\"part-clear\" d=\"{path}\"/><path class=\"part\" d=\"{path}\"/>");
    }
    strip_interactive(&svg)
}

/// Draws the votes that candidates and leaders have collected and, for Zab, the ranking of the servers.
pub fn render_vote_counts(scene: &Scene, layout: &Layout) -> String {
    let obstacles = layout_partition(&scene.partition, layout).obstacles();
    let layout = &Layout { tally_rects: Vec::new(), ..layout.clone() };
    let render =
        |tallies| render_tallies(tallies, layout, &obstacles) + &render_ranking(tallies, layout, &obstacles, None);
    scene.tallies.as_ref().map_or_else(String::new, render)
}

/// The SVG transform that moves the node at index `slot` to its position.
pub fn node_transform(layout: &Layout, slot: usize) -> String {
    layout.spots.get(slot).map_or_else(String::new, |spot| format!("translate({})", spot.center))
}

/// Draws a node and its details, centered on the origin and without the timer ring.
pub fn render_node(node: &NodeModel, layout: &Layout, slot: usize) -> String {
    let Some(spot) = layout.spots.get(slot) else { return String::new() };
    format!("{}{}", render_details(node, spot), render_node_body(node, spot))
}

/// Draws a stage without messages or timers: the background first, then one element per node.
pub fn render_static_stage(scene: &Scene, layout: &Layout) -> Vec<String> {
    let render_placed = |(slot, node)| {
        let transform = node_transform(layout, slot);
        format!("<g class=\"node\" transform=\"{transform}\">{}</g>", render_node(node, layout, slot))
    };
    let nodes = scene.nodes.iter().enumerate().map(render_placed);
    [render_background(scene, layout)].into_iter().chain(nodes).collect()
}

/// Draws a message at its position at `now`. `is_blocked` (by a partition) omits the label that says why it stopped.
pub fn render_message(message: &VisibleMessage, sprite: &MessageSprite, now: Micros, is_blocked: bool) -> String {
    let progress = message.progress(now).min(sprite.max_progress);
    let glyph_progress = sprite.clamp_to_bubble_range(progress);
    let is_lost = message.has_been_lost(now);
    let is_stopped = is_lost || message.delivery == Delivery::Stalled;
    let has_label = is_stopped && !is_blocked && sprite.label.is_some();
    let label = if has_label { sprite.render_label("lost-words") } else { String::new() };
    let glyph = if is_lost { sprite.lost_glyph } else { sprite.glyph.as_str() };
    format!(
        "<g class=\"msg {}{}{}\" transform=\"{}\">{}<path class=\"trail\" d=\"{}\"/><g transform=\"{}\">{}</g></g>",
        term_class(message.term),
        if is_lost { " over" } else { "" },
        if sprite.is_quiet { " faint" } else { "" },
        sprite.transform,
        sprite.remaining_path,
        sprite.track.svg_path(progress),
        sprite.track.svg_transform(glyph_progress),
        sprite.upright(&format!("{glyph}{label}")),
    )
}

/// Removes the click targets and the ARIA and data attributes that only the web app needs.
fn strip_interactive(markup: &str) -> String {
    let patterns = [
        ("<path class=\"hit\"", "/>"),
        (" aria-hidden=\"true\"", ""),
        (" role=\"img\"", ""),
        (" aria-label=\"", "\""),
        (" data-a=\"", "\""),
        (" data-b=\"", "\""),
    ];
    patterns.iter().fold(markup.to_owned(), |text, (start, end)| remove_between(&text, start, end))
}

/// Removes every range from `start` through the next `end`, or through the end of the text if there is none.
pub(super) fn remove_between(text: &str, start: &str, end: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(start) {
        out.push_str(&rest[..at]);
        let after = &rest[at + start.len()..];
        rest = after.find(end).map_or("", |length| &after[length + end.len()..]);
    }
    out.push_str(rest);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_click_targets_and_aria_attributes() {
        let markup = "<g class=\"link\" role=\"img\" aria-label=\"x\" data-a=\"1\" data-b=\"2\"><path class=\"lk\" d=\"M0\"/><path class=\"hit\" d=\"M1\"/></g>";
        assert_eq!(strip_interactive(markup), "<g class=\"link\"><path class=\"lk\" d=\"M0\"/></g>");
        assert_eq!(remove_between("a[b", "[", "]"), "a");
    }
}

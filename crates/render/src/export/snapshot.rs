//! Exports one instant of a run as an SVG image of the stage, with its headline, ledger and legend.

use super::image_size::ImageSize;
use super::side_column::{render_legend, render_side_column};
use super::static_stage::{
    export_layout, node_transform, render_background, render_message, render_node, render_vote_counts, small_screen_css,
};
use super::svg_document::{ExportContext, render_document};
use crate::stage::motion::{VisibleMessage, collect_visible_messages};
use crate::stage::scene::Scene;
use crate::stage::{
    MessageSprite, Rect, SVG_DEFS, fmt_num, is_blocked_by_partition, layout_partition, render_countdown, render_text,
    tally_rects, wrap_text,
};
use crate::stage::{has_ring, render_timer_ring};
use conclave_engine::sim::{ProcessId, Simulation};
use conclave_text::headline::{Headline, Severity, headline};
use conclave_text::messages::captions::timestamp;
use std::fmt::Write;

pub const HEADER_HEIGHT_PX: f64 = 76.0;

/// Renders the cluster's current state and a one-sentence summary as a standalone SVG document.
pub fn export_snapshot(sim: &dyn Simulation, context: &ExportContext) -> String {
    let summary = headline(&context.words, sim);
    let image_size = context.image_size;
    let stage = render_stage(sim, context, image_size.header_height());
    let body = format!("<defs>{SVG_DEFS}</defs>\n{}\n{stage}", render_headline(&summary, image_size));
    let description = context.alt_text(&summary);
    let zoom_css = small_screen_css(&export_layout(sim, context), image_size);
    let height = image_size.header_height() + image_size.stage_height() + image_size.footer_height();
    render_document(context, (image_size.width(), height), &timestamp(sim.now()), &description, &zoom_css, &body)
}

/// Renders the current state without the headline or alt text, which would give away the answer to an exercise.
pub fn export_snapshot_without_headline(sim: &dyn Simulation, context: &ExportContext) -> String {
    let body = format!("<defs>{SVG_DEFS}</defs>\n{}", render_stage(sim, context, 0.0));
    let image_size = context.image_size;
    let size = (image_size.width(), image_size.stage_height() + image_size.footer_height());
    render_document(context, size, &timestamp(sim.now()), "", "", &body)
}

/// Renders the drawing of the cluster (the stage) as an SVG group, moved down by `top` pixels.
pub(super) fn render_stage(sim: &dyn Simulation, context: &ExportContext, top: f64) -> String {
    let now = sim.now();
    let scene = Scene::from_sim(sim);
    let mut layout = export_layout(sim, context);
    let obstacles = layout_partition(&scene.partition, &layout).obstacles();
    layout.tally_rects = scene.tallies.as_ref().map_or(Vec::new(), |tallies| tally_rects(tallies, &layout, &obstacles));
    let class_attr = if layout.config.nodes > 6 { " class=\"many\"" } else { "" };
    let mut body = format!("<g transform=\"translate(0 {})\"{class_attr}>\n", fmt_num(top));
    let _ = writeln!(body, "{}{}", render_background(&scene, &layout), render_countdown(&scene.service, &layout, now));
    let mut in_flight: Vec<VisibleMessage> = Vec::new();
    collect_visible_messages(sim.kernel(), now, &mut in_flight);
    if context.image_size == ImageSize::Print {
        // A printed picture has no store, so these arrows would point at nothing.
        in_flight.retain(|message| message.id.from != ProcessId::Store && message.id.to != ProcessId::Store);
    }
    let mut occupied: Vec<Rect> = Vec::new();
    // Draw speech bubbles last so that other messages do not cover them.
    let mut bubbles = String::new();
    for message in &in_flight {
        let sprite = MessageSprite::new(message, &in_flight, &layout, &occupied, sim.message_kinds());
        let is_blocked = is_blocked_by_partition(message, !scene.partition.groups.is_empty());
        occupied.extend(sprite.label.filter(|_| !is_blocked));
        let target = if sprite.bubble_range.is_some() { &mut bubbles } else { &mut body };
        let _ = writeln!(target, "{}", render_message(message, &sprite, now, is_blocked));
    }
    body.push_str(&bubbles);
    let _ = writeln!(body, "{}", render_vote_counts(&scene, &layout));
    for (slot, node) in scene.nodes.iter().enumerate() {
        let ring_svg = if has_ring(node) {
            render_timer_ring(scene.rings[slot].as_ref(), now, &layout, slot, "")
        } else {
            String::new()
        };
        let (transform, node_svg) = (node_transform(&layout, slot), render_node(node, &layout, slot));
        let _ = writeln!(body, "<g class=\"node\" transform=\"{transform}\">{ring_svg}{node_svg}</g>");
    }
    let _ = write!(body, "{}\n{}\n</g>", render_side_column(&context.words, sim, &layout), render_legend(sim, &layout));
    body
}

pub fn render_desktop_headline(summary: &Headline) -> String {
    render_headline(summary, ImageSize::Desktop)
}

/// Draws the headline: a one-sentence summary of the state, and its explanation.
pub fn render_headline(summary: &Headline, image_size: ImageSize) -> String {
    let is_alert = summary.severity > Severity::Normal;
    let mut svg = String::new();
    if is_alert {
        let _ = write!(svg, "<rect class=\"alarm-bar\" width=\"{}\" height=\"4\"/>", fmt_num(image_size.width()));
    }
    let class = if is_alert { "title alarm-words" } else { "title" };
    let (title_chars, explanation_chars, max_lines) = image_size.headline_limits();
    let titles = wrap_text(&summary.title, title_chars, 2);
    let mut y = 32.0;
    for line in &titles {
        svg.push_str(&render_text(class, 20.0, y, line));
        y += 24.0;
    }
    y -= 2.0;
    for line in &wrap_text(&summary.details, explanation_chars, max_lines - titles.len()) {
        svg.push_str(&render_text("why", 20.0, y, line));
        y += 18.0;
    }
    svg
}

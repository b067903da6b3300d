//! Exports the stage for paper: in shades of gray, and with no text smaller than 9 pt.

use super::foreign_text::fit_labels;
use super::image_size::ImageSize;
use super::stage_area::StageArea;
use super::svg_document::ExportContext;
use crate::model::fmt_num;
use crate::picture::StageState;
use crate::stylesheet::{Stylesheets, build_stylesheet};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::Simulation;
use conclave_formats::Theme;

/// The most in-flight messages that a printed image shows. If there are more, none is drawn, because they would hide
/// the nodes.
const MAX_MESSAGES: usize = 8;
/// The height that a picture with a board gains for each node beyond the third.
const BOARD_ROW_PX: f64 = 17.0;

/// Replaces every color token with a gray. Shapes and numbers already tell roles and terms apart.
const GRAY_TOKENS: &str = ":root{--paper:#F2F2F2;--raised:#FAFAFA;--select-wash:#EEEEEE;--ink:#000000;--ink-2:#222222;\
--ink-3:#444444;--line:#CCCCCC;--line-strong:#666666;--alarm:#000000;--alarm-ink:#000000;--alarm-wash:#EEEEEE;\
--good:#000000;--good-wash:#EEEEEE;--network:#999999;--damage:#000000;--area:#F2F2F2;--warn:#000000;--warn-wash:#EEEEEE;--focus:#000000;--link:#000000}";

/// Renders the current state as an SVG image to print with a question. Its text is at least 9 pt, provided that
/// the image is printed at its natural size or larger. The image size and theme in `context` are ignored.
pub fn export_for_print(sim: &dyn Simulation, context: &ExportContext) -> String {
    render_at_size(sim, context, (ImageSize::Print.width(), ImageSize::Print.stage_height()))
}

/// Like `export_for_print`, for a page that has only one picture.
pub fn export_for_large_print(sim: &dyn Simulation, context: &ExportContext) -> String {
    render_at_size(sim, context, (450.0, 400.0))
}

fn render_at_size(sim: &dyn Simulation, context: &ExportContext, (width, height): (f64, f64)) -> String {
    let context = ExportContext { image_size: ImageSize::Print, figure: None, ..context.clone() };
    let mut area = StageArea::new(&context);
    (area.options.width, area.options.height) = (width, height);
    area.options.layers = area.options.layers.with(StageLayer::Messages, sim.peak_undelivered() <= MAX_MESSAGES);
    area.options.hides_outcome = true;
    if StageState::from_sim(sim).has_board(area.options.layers) {
        area.options.height += BOARD_ROW_PX * f64::from(context.nodes.clamp(3, 9) - 3);
    }
    let stage = area.render(sim, &context, 0.0);
    let (w, h) = (fmt_num(width), fmt_num(area.options.height));
    let markup = format!("<rect class=\"ground\" width=\"{w}\" height=\"{h}\"/>\n{stage}");
    let term_tokens = (1..=6).map(|n| {
        format!(":root{{--term-{n}:#333333;--term-{n}-text:#FFFFFF;--term-{n}-ink:#333333;--term-{n}-wash:#EEEEEE}}")
    });
    let tokens = [context.sheets.tokens, GRAY_TOKENS].concat() + &term_tokens.collect::<String>();
    let mut css = build_stylesheet(&markup, &Stylesheets { tokens: &tokens, ..context.sheets }, Theme::Light);
    // An image can't load the app's font, and labels overflow their boxes in the wider system fonts.
    css.push_str(".stage text{font-family:Arial,Helvetica,sans-serif}\n");
    let markup = fit_labels(&markup);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {w} {h}\" width=\"{w}\" height=\"{h}\">\n<style>\n{css}</style>\n{markup}\n</svg>\n"
    )
}

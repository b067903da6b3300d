//! Exports the stage for paper: in shades of gray, and with no text smaller than 9 pt.

use super::image_size::ImageSize;
use super::snapshot::render_stage;
use super::stylesheet::{Stylesheets, build_stylesheet};
use super::svg_document::ExportContext;
use crate::stage::{SVG_DEFS, fmt_num};
use crate::theme::Theme;
use conclave_engine::sim::Simulation;

/// The smallest font size in a printed image: 9 pt, in CSS pixels.
const MIN_FONT_SIZE_PX: f64 = 12.0;

/// The most in-flight messages that a printed image shows. If there are more, none is drawn, because they would hide
/// the nodes.
const MAX_MESSAGES: usize = 8;

/// Replaces every color token with a gray. Shapes and numbers already tell roles and terms apart.
const GRAY_TOKENS: &str = ":root{--paper:#F2F2F2;--raised:#FAFAFA;--select-wash:#EEEEEE;--ink:#000000;--ink-2:#222222;\
--ink-3:#444444;--line:#CCCCCC;--line-strong:#666666;--alarm:#000000;--alarm-ink:#000000;--alarm-wash:#EEEEEE;\
--warn:#000000;--warn-wash:#EEEEEE;--focus:#000000;--link:#000000}";

/// Renders the current state as an SVG image without a headline or footer. Its text is at least 9 pt, provided that
/// the image is printed at its natural size or larger. The image size, theme and `logs` in `context` are ignored.
pub fn export_for_print(sim: &dyn Simulation, context: &ExportContext) -> String {
    let context = ExportContext { image_size: ImageSize::Print, logs: false, ..context.clone() };
    // The fencing token on a node is drawn at 80% on screen, which would shrink its number too.
    let stage = render_stage(sim, &context, 0.0).replace("scale(.8)", "");
    let (w, h) = (fmt_num(ImageSize::Print.width()), fmt_num(ImageSize::Print.stage_height()));
    let markup = format!("<rect class=\"ground\" width=\"{w}\" height=\"{h}\"/>\n<defs>{SVG_DEFS}</defs>\n{stage}");
    let term_tokens = (1..=6).map(|n| format!(":root{{--reign-{n}:#333333;--reign-{n}-wash:#EEEEEE}}"));
    let tokens = [context.sheets.tokens, GRAY_TOKENS].concat() + &term_tokens.collect::<String>();
    let mut css = build_stylesheet(&markup, &Stylesheets { tokens: &tokens, ..context.sheets }, Theme::Light);
    // An image can't load the app's font, and labels overflow their boxes in the wider system fonts.
    css.push_str(".stage text{font-family:Arial,Helvetica,sans-serif}\n");
    // Vote tallies overlap the nodes at this size.
    css.push_str(".tally,.tally-says,.votes{display:none}\n");
    if sim.kernel().flights.len() > MAX_MESSAGES {
        css.push_str(".msg{display:none}\n");
    }
    enlarge_small_text(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {w} {h}\" width=\"{w}\" height=\"{h}\">\n<style>\n{css}</style>\n{markup}\n</svg>\n"
    ))
}

/// Raises every pixel font size in the style sheet and in `style` attributes to the minimum.
fn enlarge_small_text(svg: &str) -> String {
    let raise = |part: &str| match part.split_once("px") {
        Some((size, rest)) if size.parse().is_ok_and(|size: f64| size < MIN_FONT_SIZE_PX) => {
            format!("{}px{rest}", fmt_num(MIN_FONT_SIZE_PX))
        }
        _ => part.to_owned(),
    };
    svg.split("font-size:").map(raise).collect::<Vec<_>>().join("font-size:")
}

#[cfg(test)]
mod tests {
    use super::enlarge_small_text;

    #[test]
    fn only_small_text_is_enlarged() {
        let svg = "<style>.a{font-size:10.5px}.b{font-size:13px}</style><text style=\"font-size:9px\">4px</text>";
        let expected = "<style>.a{font-size:12px}.b{font-size:13px}</style><text style=\"font-size:12px\">4px</text>";
        assert_eq!(enlarge_small_text(svg), expected);
    }
}

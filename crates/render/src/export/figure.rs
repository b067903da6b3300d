//! Exports a figure: its stage alone for a web page, or with its caption as an image that stands by itself.

use super::foreign_text::{fit_labels, render_caption_line};
use super::image_size::ImageSize;
use super::stage_area::visible_messages;
use super::svg_document::{ExportContext, render_ground};
use crate::figure::{FIGURE_WIDTH_PX, FigureStage, NARROW_FIGURE_WIDTH_PX};
use crate::model::{escape_xml, fmt_num};
use crate::picture::{Boxes, Font, Picture, StageOptions, StageState};
use crate::stylesheet::build_stylesheet;
use conclave_engine::sim::Simulation;
use conclave_text::headline::headline;

const MARGIN_PX: f64 = 16.0;
const CAPTION_FONT: Font = Font::regular(15.0);
const LINE_PX: f64 = 20.0;

/// The places of the stage and the caption in a figure's image.
pub(super) struct FigureArea {
    pub options: StageOptions,
    /// The width and height of the image. It has room for the longest caption, so that all frames have one size.
    pub size: (f64, f64),
}

impl FigureArea {
    pub fn new(stage: FigureStage, context: &ExportContext) -> FigureArea {
        let width = if context.image_size == ImageSize::Desktop { FIGURE_WIDTH_PX } else { NARROW_FIGURE_WIDTH_PX };
        let lines = context.captions.cues().iter().map(|cue| CAPTION_FONT.wrap(&cue.text, width).len()).max();
        FigureArea {
            options: stage.options(width, Boxes::ALL),
            size: (width + 2.0 * MARGIN_PX, stage.height() + 2.0 * MARGIN_PX + LINE_PX * lines.unwrap_or(0) as f64),
        }
    }

    /// Moves the markup of the stage to its place.
    pub fn place(stage: &str) -> String {
        format!("<g transform=\"translate({0} {0})\">\n{stage}\n</g>", fmt_num(MARGIN_PX))
    }

    pub fn caption(&self, text: &str) -> String {
        let top = MARGIN_PX + self.options.height + LINE_PX;
        let line = |(row, line): (usize, &String)| {
            let [x, y] = [self.size.0 / 2.0, top + LINE_PX * row as f64].map(fmt_num);
            let attributes = format!("class=\"caption mid\" x=\"{x}\" y=\"{y}\"");
            render_caption_line(text, line, CAPTION_FONT, self.options.width, &attributes)
        };
        CAPTION_FONT.wrap(text, self.options.width).iter().enumerate().map(line).collect()
    }

    /// Wraps `body` in an SVG document with a background. `style` is extra CSS.
    pub fn document(&self, context: &ExportContext, description: &str, style: &str, body: &str) -> String {
        let markup = format!("{}\n{body}", render_ground(self.size));
        bare_document(context, self.size, description, style, &markup)
    }

    fn stage(&self, sim: &dyn Simulation) -> String {
        let picture = Picture::new(StageState::for_options(sim, &self.options), &self.options);
        picture.scaled(&picture.render(&picture.sprites(&visible_messages(sim)), sim.now()))
    }
}

/// Renders the stage alone on a transparent background, for a page that shows the caption as text. A scenario without
/// a `figure` section gets the default layers.
pub fn export_figure_still(sim: &dyn Simulation, context: &ExportContext, stage: FigureStage) -> String {
    let area = FigureArea::new(stage, context);
    let description = context.alt_text(&headline(&context.words, sim));
    bare_document(context, (area.options.width, area.options.height), &description, "", &area.stage(sim))
}

/// An SVG document without a footer. The run's signature and link are in its metadata.
fn bare_document(context: &ExportContext, size: (f64, f64), description: &str, style: &str, markup: &str) -> String {
    let [width, height] = [size.0, size.1].map(fmt_num);
    let css = build_stylesheet(markup, &context.sheets, context.theme);
    let markup = fit_labels(markup);
    let [title, description, link] = [&context.signature(), description, &context.link].map(escape_xml);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" role=\"img\">\n<title>{title}</title>\n<desc>{description}</desc>\n<metadata>{link}</metadata>\n<style>\n{css}{style}\n</style>\n{markup}\n</svg>\n"
    )
}

//! Fits the stage, its legend and the side column into an exported image.

use super::figure::FigureArea;
use super::image_size::ImageSize;
use super::side_column::render_side_column;
use super::snapshot::{render_caption, render_headline};
use super::svg_document::{ExportContext, render_document};
use crate::model::motion::{VisibleMessage, collect_visible_messages, is_between_steps, rest_messages};
use crate::model::{Rect, fmt_num};
use crate::picture::{Boxes, LEGEND_HEIGHT_PX, Layers, Legend, Picture, StageOptions, StageState};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{Micros, Simulation};
use conclave_text::headline::headline;

/// The width of a desktop image.
pub const STAGE_WIDTH_PX: f64 = 936.0;
pub const STAGE_HEIGHT_PX: f64 = 456.0;
/// The width that a desktop image keeps for the recent events and the clock.
const SIDE_COLUMN_PX: f64 = 256.0;
const MARGIN_PX: f64 = 8.0;

/// The places of the things between an image's headline and its footer.
pub(super) struct StageArea {
    pub options: StageOptions,
    pub legend: Rect,
    pub side_column: Option<Rect>,
    /// A figure has its caption below the stage, and no headline, legend, clock or footer.
    pub figure: Option<FigureArea>,
    left: f64,
}

impl StageArea {
    pub fn new(context: &ExportContext) -> StageArea {
        if let Some(figure) = context.figure.map(|stage| FigureArea::new(stage, context)) {
            let options = figure.options.clone();
            return StageArea { options, legend: Rect::default(), side_column: None, figure: Some(figure), left: 0.0 };
        }
        let size = context.image_size;
        let (is_desktop, is_print) = (size == ImageSize::Desktop, size == ImageSize::Print);
        let left = if is_desktop { MARGIN_PX } else { 0.0 };
        let width = size.width() - if is_desktop { SIDE_COLUMN_PX + left } else { 0.0 };
        let legend_height = if is_print { 0.0 } else { LEGEND_HEIGHT_PX * if is_desktop { 1.0 } else { 2.0 } + 4.0 };
        let height = size.stage_height() - legend_height;
        let layers = Layers::default().with(StageLayer::Log, context.logs).with(StageLayer::Store, !is_print);
        let column = Rect::new(width + 16.0, 8.0, SIDE_COLUMN_PX - 32.0, size.stage_height() - 64.0);
        let legend_inset = MARGIN_PX - left;
        StageArea {
            options: StageOptions {
                layers,
                boxes: Boxes::ALL,
                prospects: context.prospects,
                ..StageOptions::sized(width, height)
            },
            legend: Rect::new(legend_inset, height, width - 2.0 * legend_inset, legend_height),
            side_column: is_desktop.then_some(column),
            figure: None,
            left,
        }
    }

    /// The width and height of the whole image. `clock_height` is the extra room for an animation's clock.
    pub fn image_size(&self, size: ImageSize, clock_height: f64) -> (f64, f64) {
        let height = size.header_height() + size.stage_height() + clock_height + size.footer_height();
        self.figure.as_ref().map_or((size.width(), height), |figure| figure.size)
    }

    /// Draws the caption for the time `at`, or else the headline.
    pub fn story(&self, sim: &dyn Simulation, context: &ExportContext, at: Micros) -> String {
        match (&self.figure, context.captions.at(at)) {
            (Some(figure), caption) => figure.caption(caption.unwrap_or_default()),
            (None, Some(caption)) => render_caption(caption, context.image_size),
            (None, None) => render_headline(&headline(&context.words, sim), context.image_size),
        }
    }

    /// Wraps `body` in an SVG document, as `render_document` does.
    pub fn document(
        &self,
        context: &ExportContext,
        size: (f64, f64),
        time_label: &str,
        description: &str,
        style: &str,
        body: &str,
    ) -> String {
        match &self.figure {
            Some(figure) => figure.document(context, description, style, body),
            None => render_document(context, size, time_label, description, style, body),
        }
    }

    /// Draws the current state, moved down by `top` pixels.
    pub fn render(&self, sim: &dyn Simulation, context: &ExportContext, top: f64) -> String {
        self.render_with(sim, context, top, true)
    }

    /// Like `render`, but can leave out the messages in flight.
    pub fn render_with(&self, sim: &dyn Simulation, context: &ExportContext, top: f64, shows_messages: bool) -> String {
        let picture = Picture::new(StageState::for_options(sim, &self.options), &self.options);
        let sprites = if shows_messages { picture.sprites(&visible_messages(sim)) } else { Vec::new() };
        let side_column = self.side_column.map(|rect| render_side_column(&context.words, sim, rect));
        self.assemble(
            top,
            &picture.scaled(&picture.render(&sprites, sim.now())),
            &picture.legend(),
            &side_column.unwrap_or_default(),
        )
    }

    /// Puts the markup of the stage and of the side column in their places, with the legend.
    pub fn assemble(&self, top: f64, stage: &str, legend: &Legend, side_column: &str) -> String {
        if self.figure.is_some() {
            return FigureArea::place(stage);
        }
        let ([x, y], legend) = ([self.left, top].map(fmt_num), legend.render(self.legend));
        format!(
            "<g transform=\"translate({x} {y})\">\n<g class=\"cluster\">\n{stage}\n{legend}\n</g>\n<g class=\"side\">{side_column}</g>\n</g>"
        )
    }

    /// The left edge of an animation's clock, which is in the side column if there is one.
    pub fn clock_x(&self) -> f64 {
        self.side_column.map_or(20.0, |column| self.left + column.x)
    }

    /// CSS for a desktop image on a small screen. It hides the small print and enlarges the stage to fill the space.
    /// The clock moves out of the legend's way, into the empty footer.
    pub fn small_screen_css(&self) -> &'static str {
        match self.side_column {
            Some(_) => {
                "@media (max-width:600px){.side,.why,.small,.quiet{display:none}.title,.bold{font-size:32px}\
.cluster{transform:translate(96px,-30px) scale(1.07)}.elapsed{transform:translate(60px,39px)}}\n"
            }
            None => "",
        }
    }
}

pub(crate) fn visible_messages(sim: &dyn Simulation) -> Vec<VisibleMessage> {
    let mut messages = Vec::new();
    collect_visible_messages(sim, sim.now(), &mut messages);
    if is_between_steps(sim) {
        rest_messages(sim, &mut messages);
    }
    messages
}

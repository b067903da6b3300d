//! Wraps exported markup in a standalone SVG document with a style sheet, a background and an attribution footer.
//!
//! The footer shows the run's link if it is an absolute URL of up to 64 characters, except in the phone layout.

use super::image_size::ImageSize;
use crate::figure::FigureStage;
use crate::model::{escape_xml, fmt_num, render_text, wrap_text};
use crate::picture::{Font, Prospects};
use crate::story::Story;
use crate::stylesheet::{Stylesheets, build_stylesheet};
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::sim::Simulation;
use conclave_formats::Theme;
use conclave_formats::url::safe_link;
use conclave_text::headline::{Headline, headline};
use conclave_text::messages::captions;
use conclave_text::{Words, t};
use std::fmt::Write;

/// The run that an export comes from, and the options for rendering it.
#[derive(Clone)]
pub struct ExportContext<'a> {
    pub words: Words,
    /// The id of the algorithm that the exported run uses, such as `"raft"`.
    pub protocol: &'static str,
    pub preset: &'static str,
    pub nodes: u8,
    pub seed: u64,
    pub disabled_rules: Vec<&'static str>,
    pub captions: CaptionTrack,
    /// The URL that opens the run, or empty if there is none. It must have passed `safe_link`.
    pub link: String,
    pub sheets: Stylesheets<'a>,
    pub theme: Theme,
    /// Whether to draw each node's log next to it.
    pub logs: bool,
    pub prospects: Prospects,
    pub image_size: ImageSize,
    /// The stage of a scenario that has a `figure` section.
    pub figure: Option<FigureStage>,
}

impl<'a> ExportContext<'a> {
    pub fn new(recording: &Recording, link: &str, sheets: Stylesheets<'a>, theme: Theme) -> ExportContext<'a> {
        let scenario = &recording.scenario;
        let protocol = scenario.algorithm.id();
        ExportContext {
            words: Words::for_algorithm(protocol),
            protocol,
            preset: scenario.preset,
            nodes: scenario.nodes,
            seed: scenario.seed,
            disabled_rules: recording.disabled_rules(),
            captions: CaptionTrack::resolve(recording),
            link: safe_link(link).unwrap_or_default().to_owned(),
            sheets,
            theme,
            logs: scenario.involves_logs() || recording.has_writes(),
            prospects: Prospects::default(),
            image_size: ImageSize::default(),
            figure: scenario.figure.is_some().then(|| FigureStage::new(scenario)),
        }
    }

    /// The author's caption for the current state, if there is one.
    pub fn caption(&self, sim: &dyn Simulation) -> Option<&str> {
        self.captions.at(sim.now())
    }

    /// The alt text of an image whose final state is `sim`: the author's caption, and what the picture shows.
    pub fn description(&self, sim: &dyn Simulation) -> String {
        let picture = self.alt_text(&headline(&self.words, sim));
        match self.caption(sim) {
            Some(caption) => format!("{caption} {picture}"),
            None => picture,
        }
    }

    /// Text that identifies the run, such as `Conclave, Raft, seed 4127`, followed by a note on any disabled rules.
    pub fn signature(&self) -> String {
        captions::signature(self.protocol, &self.disabled_rules, self.seed)
    }

    /// The alt text of an image whose final state has this headline.
    pub fn alt_text(&self, summary: &Headline) -> String {
        let algorithm = self.words.preset_algorithm_name(self.protocol, self.preset);
        captions::alt_text(&algorithm, self.nodes, &summary.title, &summary.details)
    }

    /// This context with the captions of the story's steps, if it has any.
    pub fn with_step_captions(&self, story: &Story) -> Self {
        ExportContext { captions: story.slides().add_captions(&self.captions), ..self.clone() }
    }
}

pub const FOOTER_HEIGHT_PX: f64 = 34.0;
/// The longest URL that the footer of a desktop image prints in full.
pub const MAX_LINK_CHARS: usize = 64;

/// The attribution and styling of an SVG document, for simulated and observed runs alike.
pub struct DocumentInfo<'a> {
    /// The text that identifies the run in the SVG's title and footer, such as its algorithm and seed.
    pub signature: String,
    pub link: &'a str,
    pub sheets: &'a Stylesheets<'a>,
    pub theme: Theme,
}

/// Wraps `body` in an SVG document. `time_label` names the time or span shown, `description` is the alt text, and
/// `style` is extra CSS.
pub fn render_document(
    context: &ExportContext,
    size: (f64, f64),
    time_label: &str,
    description: &str,
    style: &str,
    body: &str,
) -> String {
    let ExportContext { link, sheets, theme, .. } = context;
    let info = DocumentInfo { signature: context.signature(), link, sheets, theme: *theme };
    render_document_with(&info, size, time_label, description, style, body)
}

/// Wraps `body` in a standalone SVG document of `size` (width, height) with a title, alt text (`description`), extra
/// CSS (`style`) and a footer. Needs no `ExportContext`, so it also works for real logs.
pub fn render_document_with(
    info: &DocumentInfo,
    size: (f64, f64),
    time_label: &str,
    description: &str,
    style: &str,
    body: &str,
) -> String {
    let (width, height) = size;
    let title = format!("{}, {time_label}", info.signature);
    let footer = render_footer(info.link, width, height, &title);
    let (w, h) = (fmt_num(width), fmt_num(height));
    let markup = format!("{}\n{body}\n{footer}", render_ground(size));
    let css = build_stylesheet(&markup, info.sheets, info.theme);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {w} {h}\" width=\"{w}\" height=\"{h}\" role=\"img\">\n<title>{}</title>\n<desc>{}</desc>\n<metadata>{}</metadata>\n<style>\n{css}{style}\n</style>\n{markup}\n</svg>\n",
        escape_xml(&title),
        escape_xml(description),
        escape_xml(info.link),
    )
}

/// Draws the background of an image of `size` (width, height).
pub(super) fn render_ground(size: (f64, f64)) -> String {
    format!("<rect class=\"ground\" width=\"{}\" height=\"{}\"/>", fmt_num(size.0), fmt_num(size.1))
}

/// Draws the footer on up to three lines, for phone-sized images.
fn render_narrow_footer(link: &str, width: f64, height: f64, title: &str) -> String {
    let top = height - ImageSize::Phone.footer_height();
    let mut svg = format!("<path class=\"rule\" d=\"M0 {}H{}\"/>", fmt_num(top), fmt_num(width));
    let mut y = top + 18.0;
    for line in wrap_text(title, 47, 2) {
        svg.push_str(&render_text("quiet", 16.0, y, &line));
        y += 18.0;
    }
    if !link.is_empty() {
        let text = render_text("quiet", 16.0, y, t!("picture-open-link"));
        let _ = write!(svg, "<a href=\"{}\">{text}</a>", escape_xml(link));
    }
    svg
}

pub(super) fn render_footer(link: &str, width: f64, height: f64, title: &str) -> String {
    if width <= ImageSize::Phone.width() {
        return render_narrow_footer(link, width, height, title);
    }
    let y = height - 12.0;
    let mut svg = format!("<path class=\"rule\" d=\"M0 {}H{}\"/>", fmt_num(height - FOOTER_HEIGHT_PX), fmt_num(width));
    svg.push_str(&render_text("quiet", 16.0, y, title));
    if !link.is_empty() {
        // Show the URL itself if it is short enough to type from a printout.
        let fits = Font::regular(12.0).width(&format!("{title}{link}")) + 64.0 <= width;
        let link_text = if link.len() <= MAX_LINK_CHARS && fits { link } else { t!("picture-open-link") };
        let text = render_text("quiet end", width - 16.0, y, link_text);
        let _ = write!(svg, "<a href=\"{}\">{text}</a>", escape_xml(link));
    }
    svg
}

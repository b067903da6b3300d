//! Wraps exported markup in a standalone SVG document with a style sheet, a background and an attribution footer.

use super::image_size::ImageSize;
use super::stylesheet::{Stylesheets, build_stylesheet};
use crate::stage::geometry::fmt_num;
use crate::stage::labels::{escape_xml, wrap_text};
use crate::theme::Theme;
use conclave_engine::playback::recording::{Recording, UserAction};
use conclave_text::lookup::Words;
use conclave_text::messages::captions;
use conclave_text::t;
use std::fmt::Write;

/// The run that an export comes from, and the options for rendering it.
#[derive(Clone)]
pub struct ExportContext<'a> {
    pub words: Words,
    /// The protocol's id.
    pub protocol: &'static str,
    pub nodes: u8,
    pub seed: u64,
    pub disabled_rules: Vec<&'static str>,
    /// The URL that opens the run, or empty if there is none. It must have passed `safe_link`.
    pub link: String,
    pub sheets: Stylesheets<'a>,
    pub theme: Theme,
    /// Whether to draw each node's log next to it.
    pub logs: bool,
    pub image_size: ImageSize,
}

impl<'a> ExportContext<'a> {
    pub fn new(recording: &Recording, link: &str, sheets: Stylesheets<'a>, theme: Theme) -> ExportContext<'a> {
        let scenario = &recording.scenario;
        let protocol = scenario.algorithm.id();
        let writes = |action: &UserAction| action.fault.is_write();
        ExportContext {
            words: Words::for_algorithm(protocol),
            protocol,
            nodes: scenario.nodes,
            seed: scenario.seed,
            disabled_rules: recording.disabled_rules(),
            link: safe_link(link).unwrap_or_default().to_owned(),
            sheets,
            theme,
            logs: scenario.involves_logs() || recording.actions.iter().any(writes),
            image_size: ImageSize::default(),
        }
    }

    /// `Conclave, Raft, seed 4127`, followed by a note on disabled rules.
    pub fn signature(&self) -> String {
        captions::signature(self.protocol, &self.disabled_rules, self.seed)
    }
}

/// Accepts only HTTP(S) URLs and in-app routes that have no characters that could break out of an attribute.
pub fn safe_link(link: &str) -> Option<&str> {
    let link = link.trim();
    let has_allowed_prefix = ["https://", "http://", "#/"].iter().any(|start| link.starts_with(start));
    let has_safe_chars = link.chars().all(|ch| ch.is_ascii_graphic() && !matches!(ch, '"' | '<' | '>' | '\'' | '`'));
    (has_allowed_prefix && has_safe_chars).then_some(link)
}

pub const FOOTER_HEIGHT_PX: f64 = 34.0;

/// The attribution and styling of an SVG document, for simulated and observed runs alike.
pub struct DocumentInfo<'a> {
    /// Identifies the run in the title and the footer.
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
    render_document_with(
        &DocumentInfo { signature: context.signature(), link, sheets, theme: *theme },
        size,
        time_label,
        description,
        style,
        body,
    )
}

/// Like `render_document`, for callers that have no `ExportContext`.
pub fn render_document_with(
    info: &DocumentInfo,
    size: (f64, f64),
    time_label: &str,
    description: &str,
    style: &str,
    body: &str,
) -> String {
    let (width, height) = size;
    let footer = render_footer(info, width, height, time_label);
    let background = format!("<rect class=\"ground\" width=\"{}\" height=\"{}\"/>", fmt_num(width), fmt_num(height));
    let markup = format!("{background}\n{body}\n{footer}");
    let css = build_stylesheet(&markup, info.sheets, info.theme);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"stage\" viewBox=\"0 0 {w} {h}\" width=\"{w}\" height=\"{h}\" role=\"img\">\n<title>{}</title>\n<desc>{} {}</desc>\n<style>\n{css}{style}\n</style>\n{markup}\n</svg>\n",
        escape_xml(&format!("{}, {time_label}", info.signature)),
        escape_xml(description),
        escape_xml(info.link),
        w = fmt_num(width),
        h = fmt_num(height),
    )
}

/// Draws the footer on up to three lines, for phone-sized images.
fn render_narrow_footer(info: &DocumentInfo, width: f64, height: f64, time_label: &str) -> String {
    let top = height - ImageSize::Phone.footer_height();
    let mut svg = format!("<path class=\"rule\" d=\"M0 {}H{}\"/>", fmt_num(top), fmt_num(width));
    let mut y = top + 18.0;
    for line in wrap_text(&format!("{}, {time_label}", info.signature), 47, 2) {
        let _ = write!(svg, "<text class=\"quiet\" x=\"16\" y=\"{}\">{}</text>", fmt_num(y), escape_xml(&line));
        y += 18.0;
    }
    if !info.link.is_empty() {
        let (link, link_text) = (escape_xml(info.link), escape_xml(t!("picture-open-link")));
        let _ = write!(
            svg,
            "<a href=\"{link}\"><text class=\"quiet\" x=\"16\" y=\"{}\">{link_text}</text></a>",
            fmt_num(y)
        );
    }
    svg
}

fn render_footer(info: &DocumentInfo, width: f64, height: f64, time_label: &str) -> String {
    const MAX_LINK_CHARS: usize = 64;
    if width <= ImageSize::Phone.width() {
        return render_narrow_footer(info, width, height, time_label);
    }
    let y = height - 12.0;
    let mut svg = format!(
        "<path class=\"rule\" d=\"M0 {0}H{1}\"/><text class=\"quiet\" x=\"16\" y=\"{2}\">{3}</text>",
        fmt_num(height - FOOTER_HEIGHT_PX),
        fmt_num(width),
        fmt_num(y),
        escape_xml(&format!("{}, {time_label}", info.signature))
    );
    if !info.link.is_empty() {
        // Show the URL itself if it is short enough to type from a printout.
        let link_text = if info.link.len() <= MAX_LINK_CHARS { info.link } else { t!("picture-open-link") };
        let _ = write!(
            svg,
            "<a href=\"{}\"><text class=\"quiet end\" x=\"{}\" y=\"{}\">{}</text></a>",
            escape_xml(info.link),
            fmt_num(width - 16.0),
            fmt_num(y),
            escape_xml(link_text)
        );
    }
    svg
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn safe_link_accepts_only_web_urls_and_routes() {
        let good = ["https://a.example/#/play/raft?n=3", "#/play/raft", " http://localhost:1/ "];
        assert!(good.iter().all(|link| safe_link(link).is_some()));
        let bad = ["javascript:alert(1)", "data:text/html,x", "https://a\"onload=", "#/<b>", "//a.example", ""];
        assert!(bad.iter().all(|link| safe_link(link).is_none()));
    }
}

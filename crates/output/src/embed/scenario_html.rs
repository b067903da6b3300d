//! Turns a code block into HTML for a documentation site. The CLI and the npm package both use it.

use super::block_options::BlockOptions;
use super::still::{Embed, Still};
use crate::authoring_warnings::with_authoring_warnings;
use conclave_engine::sim::Micros;
use conclave_formats::document::{DocumentError, remove_dismissed};
use conclave_formats::embed::escape_html;
use conclave_formats::url::percent_encode;
use conclave_formats::{RunSource, RunSourceError};
use conclave_render::export::ImageSize;
use conclave_text::t;

/// Up to this width of the window, the fallback is the image that is laid out for a phone.
const PHONE_MAX_WIDTH_PX: u32 = 600;

/// A `conclave` code block.
#[derive(Clone, Copy, Default)]
pub struct Block<'a> {
    /// The text of a scenario file, a link or the ID of a built-in scenario.
    pub text: &'a str,
    /// The text that follows the language on the opening fence.
    pub options: &'a str,
}

/// A result with the warnings about its input, or else the errors.
pub type Checked<T> = Result<(T, Vec<DocumentError>), Vec<DocumentError>>;

impl Block<'_> {
    /// Validates the block and simulates it up to `at`, or else up to its key moment. `site` is the URL of the web app.
    ///
    /// # Errors
    /// Fails if the scenario or an option is invalid, or if simulating it up to that moment takes too long.
    pub fn embed(self, site: &str, at: Option<Micros>) -> Checked<Embed> {
        self.prepare(site, at, false)
    }

    /// Like `embed`, but also records a figure.
    ///
    /// # Errors
    /// Fails as `embed` does.
    pub fn recorded(self, site: &str, at: Option<Micros>) -> Checked<Embed> {
        self.prepare(site, at, true)
    }

    fn prepare(self, site: &str, at: Option<Micros>, records: bool) -> Checked<Embed> {
        let ((options, mut warnings), source) = match (BlockOptions::parse(self.options), self.source()) {
            (Ok(options), Ok(source)) => (options, source),
            (options, source) => return Err(options.err().into_iter().chain(source.err()).flatten().collect()),
        };
        let mut embed = Embed::new(&source, site, &options, at).map_err(|error| vec![error])?;
        if records {
            warnings.extend(embed.record_figure(&source, site, &options));
        }
        warnings.extend(source.warnings);
        remove_dismissed(&mut warnings, self.text);
        Ok((embed, warnings))
    }

    /// The HTML that replaces the block.
    ///
    /// # Errors
    /// Fails as `embed` does.
    pub fn html(self, site: &str) -> Checked<String> {
        let (embed, warnings) = self.recorded(site, None)?;
        Ok((embed.html(self.listing()), warnings))
    }

    /// The text that the fallback content shows.
    pub fn listing(&self) -> &str {
        if RunSource::is_reference(self.text.trim()) { "" } else { self.text }
    }

    /// The block's run.
    ///
    /// # Errors
    /// Fails if the text doesn't describe a valid run.
    pub fn source(self) -> Result<RunSource, Vec<DocumentError>> {
        RunSource::parse(self.text).map(|source| with_authoring_warnings(source, self.text)).map_err(
            |error| match error {
                // The npm package has no JavaScript sandbox.
                _ if error.pending_code().is_some() => vec![DocumentError::at_line(1, t!("error-code-needs-cli"))],
                RunSourceError::Document(errors) => errors,
                _ => error.messages().iter().map(|message| DocumentError::at_line(1, message)).collect(),
            },
        )
    }
}

/// The warning that a site build gives if `source` has captions or is a figure, but can't be recorded.
pub fn recording_warning(source: &RunSource) -> Option<DocumentError> {
    if !source.recordings[0].scenario.is_narrated() {
        return None;
    }
    let options = BlockOptions::default();
    Embed::new(source, "", &options, None).map_or_else(Some, |mut embed| embed.record_figure(source, "", &options))
}

impl Embed {
    /// The custom element, with fallback content for readers without JavaScript: a still that links to the web app, and
    /// the scenario's `text` unless it is empty. A figure has its still and its captions instead.
    ///
    /// Markdown leaves the result alone, because it starts with a `<div>` and has no blank lines.
    pub fn html(&self, text: &str) -> String {
        let attribute = |(name, value): &(&str, String)| format!(" {name}=\"{}\"", escape_html(value));
        let attributes: String = self.attributes.iter().map(attribute).collect();
        let fallback = match (&self.figure_html, text.trim_end()) {
            (Some(figure), _) => figure.clone(),
            (None, "") => self.picture(),
            (None, text) => format!("{}\n<pre><code>{}</code></pre>", self.picture(), escape_preformatted(text)),
        };
        format!("<div class=\"conclave\"><leader-election{attributes}>\n{fallback}\n</leader-election></div>")
    }

    /// A link to the web app that shows the still, or its narrow version on a phone.
    fn picture(&self) -> String {
        let [desktop, phone] = [ImageSize::Desktop, ImageSize::Phone].map(|size| self.still(self.theme, size));
        format!(
            "<a href=\"{}\"><picture><source media=\"(max-width:{PHONE_MAX_WIDTH_PX}px)\" {}>\
             <img alt=\"{}\" {} style=\"max-width:100%;height:auto\"></picture></a>",
            escape_html(&self.href),
            image_attributes("srcset", &phone),
            escape_html(&self.alt_text()),
            image_attributes("src", &desktop),
        )
    }
}

fn image_attributes(url_attribute: &str, Still { svg, width, height }: &Still) -> String {
    // Some HTML minifiers split a `srcset` at every comma.
    let data = percent_encode(svg).replace(',', "%2C");
    format!("{url_attribute}=\"data:image/svg+xml,{data}\" width=\"{}\" height=\"{}\"", width.ceil(), height.ceil())
}

/// Escapes text for a `<pre>` element. Line breaks become character references, so the markup is a single line.
fn escape_preformatted(text: &str) -> String {
    let escape_line = |line: &str| line.split('\t').map(escape_html).collect::<Vec<_>>().join("\t");
    text.replace("\r\n", "\n").split(['\n', '\r']).map(escape_line).collect::<Vec<_>>().join("&#10;")
}

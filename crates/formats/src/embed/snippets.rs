//! Generates the snippets that embed a run in a page: an iframe, a custom element, Markdown or site generator markup.

use crate::url::percent_encode;
use conclave_text::{printable, printable_char};
use std::fmt::Write;

/// The options that also apply to the Play page.
const PLAY_OPTIONS: [&str; 2] = ["t", "tab"];

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum SnippetFormat {
    #[default]
    Iframe,
    Element,
    Markdown,
    MdBook,
    Docusaurus,
    MkDocs,
}

impl SnippetFormat {
    pub const ALL: [Self; 6] =
        [Self::Iframe, Self::Element, Self::Markdown, Self::MdBook, Self::Docusaurus, Self::MkDocs];

    pub fn id(self) -> &'static str {
        match self {
            SnippetFormat::Iframe => "iframe",
            SnippetFormat::Element => "element",
            SnippetFormat::Markdown => "markdown",
            SnippetFormat::MdBook => "mdbook",
            SnippetFormat::Docusaurus => "docusaurus",
            SnippetFormat::MkDocs => "mkdocs",
        }
    }
}

/// The run to embed and the options that the author chose.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct EmbedConfig {
    /// The URL of the web app, up to and including the last slash.
    pub base_url: String,
    pub algorithm_id: String,
    /// The URL parameters that specify the run: `scene=raft-split-vote`, `n=5&seed=7` or `s=1...`.
    pub run_query: String,
    /// The URL parameters other than those in `run_query`, as (name, value), in order.
    pub options: Vec<(&'static str, String)>,
    pub width: u32,
    pub height: u32,
    pub title: String,
    /// The file name of the preview image.
    pub image_file: String,
}

impl EmbedConfig {
    /// The URL of the run on the Play page.
    pub fn play_url(&self) -> String {
        let mut url = format!("{}#/play/{}?{}", self.base_url, self.algorithm_id, self.run_query);
        for (key, value) in self.options.iter().filter(|(key, _)| PLAY_OPTIONS.contains(key)) {
            let _ = write!(url, "&{key}={}", percent_encode(value));
        }
        url
    }

    /// The URL of the run in the embedded player.
    pub fn embed_url(&self) -> String {
        let mut url = format!("{}#/embed/{}?{}", self.base_url, self.algorithm_id, self.run_query);
        for (key, value) in &self.options {
            let _ = write!(url, "&{key}={}", percent_encode(value));
        }
        url
    }

    pub fn snippet(&self, format: SnippetFormat) -> String {
        let base_url = escape_html(&self.base_url);
        match format {
            SnippetFormat::Iframe => self.iframe("style=\"border:0;max-width:100%\"", "></iframe>"),
            SnippetFormat::Docusaurus => self.iframe("style={{border: 0, maxWidth: '100%'}}", " />"),
            SnippetFormat::Element => format!("<script src=\"{base_url}embed.js\" defer></script>\n{}", self.element()),
            SnippetFormat::MdBook => format!(
                "<!-- book.toml: [output.html] additional-js = [\"conclave.js\"], from examples/embed/mdbook -->\n{}",
                self.element_in_page_theme()
            ),
            SnippetFormat::MkDocs => {
                format!("<!-- mkdocs.yml: extra_javascript: [{base_url}embed.js] -->\n{}", self.element_in_page_theme())
            }
            SnippetFormat::Markdown => {
                format!("[![{}]({})]({})", escape_markdown(&self.title), self.image_file, self.play_url())
            }
        }
    }

    fn iframe(&self, style: &str, close: &str) -> String {
        let EmbedConfig { width, height, .. } = self;
        format!(
            "<iframe src=\"{}\" title=\"{}\" width=\"{width}\" height=\"{height}\" loading=\"lazy\" allow=\"fullscreen\" {style}{close}",
            escape_html(&self.embed_url()),
            escape_html(&self.title)
        )
    }

    /// The element for a site whose readers can switch its theme.
    fn element_in_page_theme(&self) -> String {
        let mut config = self.clone();
        if config.options.iter().all(|(key, _)| *key != "theme") {
            config.options.push(("theme", "page".into()));
        }
        config.element()
    }

    fn element(&self) -> String {
        let scene = self.run_query.strip_prefix("scene=").map(|scene| scene.split_once('&').unwrap_or((scene, "")));
        let mut attributes = match scene {
            // The element has no attribute for `tab`.
            Some((scene, "")) if self.options.iter().all(|(key, _)| *key != "tab") => {
                format!(" scenario=\"{}\" algorithm=\"{}\"", escape_html(scene), escape_html(&self.algorithm_id))
            }
            _ => format!(" link=\"{}\"", escape_html(&self.play_url())),
        };
        for (key, value) in &self.options {
            let _ = match (*key, value.as_str()) {
                // The link already includes these.
                _ if PLAY_OPTIONS.contains(key) && attributes.starts_with(" link") => Ok(()),
                ("t", at) => write!(attributes, " start=\"{}\"", escape_html(at)),
                ("autoplay" | "loop" | "lock", _) => write!(attributes, " {key}"),
                (key, value) => write!(attributes, " {key}=\"{}\"", escape_html(value)),
            };
        }
        // The default height means that the element sizes itself.
        let height = if self.height == 400 { "auto".to_owned() } else { self.height.to_string() };
        format!(
            "<leader-election{attributes} height=\"{height}\" style=\"width:{}px\">\n  <a href=\"{}\">{}</a>\n</leader-election>",
            self.width,
            escape_html(&self.play_url()),
            escape_html(&self.title)
        )
    }
}

/// Escapes text for an HTML attribute or element, and puts it on one line. Braces are escaped too, because they start
/// an expression in JSX.
pub fn escape_html(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(&printable(text)).replace('{', "&#123;").replace('}', "&#125;")
}

/// Escapes the text of a Markdown link.
fn escape_markdown(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        if matches!(c, '[' | ']' | '\\' | '<' | '`' | '*' | '_' | '!') {
            out.push('\\');
        }
        out.push(printable_char(c));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config() -> EmbedConfig {
        EmbedConfig {
            base_url: "https://conclave.example/".into(),
            algorithm_id: "raft".into(),
            run_query: "scene=raft-split-vote".into(),
            options: vec![("t", "1058".into()), ("theme", "dark".into()), ("lock", "1".into())],
            width: 640,
            height: 400,
            title: "A \"split\" <vote> & {more}".into(),
            image_file: "conclave-raft-seed-1.svg".into(),
        }
    }

    #[test]
    fn urls_include_the_chosen_options() {
        assert_eq!(
            config().embed_url(),
            "https://conclave.example/#/embed/raft?scene=raft-split-vote&t=1058&theme=dark&lock=1"
        );
        assert_eq!(config().play_url(), "https://conclave.example/#/play/raft?scene=raft-split-vote&t=1058");
        let captioned = EmbedConfig { options: vec![("caption", "a&b #1".into())], ..config() };
        assert!(captioned.embed_url().ends_with("&caption=a%26b%20%231"));
    }

    #[test]
    fn titles_are_escaped_in_every_format() {
        for format in SnippetFormat::ALL {
            let text = config().snippet(format);
            // Markdown escapes with a backslash.
            assert!(!text.replace("\\<", "").contains("<vote>"), "{text}");
            if format != SnippetFormat::Markdown {
                assert!(!text.contains("{more}") && text.contains("&quot;split&quot;"), "{text}");
            }
        }
        assert_eq!(
            config().snippet(SnippetFormat::Iframe),
            "<iframe src=\"https://conclave.example/#/embed/raft?scene=raft-split-vote&amp;t=1058&amp;theme=dark&amp;lock=1\" title=\"A &quot;split&quot; &lt;vote&gt; &amp; &#123;more&#125;\" width=\"640\" height=\"400\" loading=\"lazy\" allow=\"fullscreen\" style=\"border:0;max-width:100%\"></iframe>"
        );
    }

    #[test]
    fn element_uses_a_builtin_id_or_a_link() {
        let text = config().snippet(SnippetFormat::Element);
        assert!(text.starts_with("<script src=\"https://conclave.example/embed.js\" defer></script>\n"));
        assert!(text.contains(
            " scenario=\"raft-split-vote\" algorithm=\"raft\" start=\"1058\" theme=\"dark\" lock height=\"auto\" style=\"width:640px\">"
        ));
        let shared = EmbedConfig { run_query: "s=1.abc.de".into(), ..config() };
        assert!(
            shared
                .snippet(SnippetFormat::Element)
                .contains(" link=\"https://conclave.example/#/play/raft?s=1.abc.de&amp;t=1058\" theme")
        );
        assert!(config().snippet(SnippetFormat::Docusaurus).contains("style={{border: 0, maxWidth: '100%'}} />"));
        assert!(config().snippet(SnippetFormat::Markdown).starts_with("[![A \"split\" \\<vote>"));
    }
}

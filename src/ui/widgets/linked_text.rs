//! Renders text that contains links to sources. The links open in a new tab.

use conclave_learn::split_links;
use leptos::prelude::*;

pub fn render_linked(text: &str) -> AnyView {
    render_segments(split_links(text))
}

/// Renders text with links as paragraphs, which blank lines separate.
pub fn render_paragraphs(text: &str) -> AnyView {
    text.split("\n\n").map(|paragraph| view! { <p>{render_linked(paragraph)}</p> }).collect_view().into_any()
}

/// Renders (text, URL) segments in order: as a link if there is a URL, and otherwise as plain text.
pub fn render_segments(segments: Vec<(&str, Option<&str>)>) -> AnyView {
    let render_segment = |(label, url): (&str, Option<&str>)| {
        let label = label.to_owned();
        match url.map(str::to_owned) {
            Some(url) => view! { <a href=url target="_blank" rel="noopener">{label}</a> }.into_any(),
            None => label.into_any(),
        }
    };
    segments.into_iter().map(render_segment).collect_view().into_any()
}

//! Glossary tooltips. Terms in elements marked `data-words` are underlined and show their definition when clicked.

use crate::ui::browser::dom::target_element;
use crate::ui::browser::listeners::{add_capturing_listener, add_listener};
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::timers::on_next_frame;
use conclave_render::model::escape_xml;
use conclave_text::{Entry, Glossary};
use leptos::html;
use leptos::prelude::*;
use leptos::task::tick;
use leptos::wasm_bindgen::JsCast;
use std::sync::OnceLock;
use web_sys::{Element, HtmlElement, KeyboardEvent, MouseEvent};

/// Underlines glossary terms in elements marked `data-words`, and shows a term's definition on click.
///
/// Underlining replaces an element's children, so a `data-words` element must set its text with `inner_html`.
/// The attribute's value is the most terms to underline, because many would make the text hard to read.
#[component]
pub fn GlossaryTooltips(
    /// Reads the signals that the page's text depends on, so that terms are underlined again when it changes.
    track_text: impl Fn() + 'static,
) -> impl IntoView {
    render_effect(move || {
        track_text();
        // Wait until the new text has been rendered.
        on_next_frame(underline_all);
    });
    let tooltip = NodeRef::<html::Div>::new();
    let shown = RwSignal::new(None::<&'static Entry>);
    let style = RwSignal::new(None::<String>);
    add_listener(&document(), "click", move |event: MouseEvent| {
        shown.set(None);
        // Read the attribute, because `className` is not a string on SVG elements.
        let is_term = |target: &Element| target.get_attribute("class").as_deref() == Some("word");
        let Some(term) = target_element(&event).filter(is_term) else { return };
        let form = term.text_content().unwrap_or_default();
        let Some(entry) = glossary().and_then(|glossary| glossary.find(&form)) else { return };
        shown.set(Some(entry));
        // Measure the tooltip after it has been rendered.
        spawn(async move {
            tick().await;
            style.set(tooltip.get_untracked().map(|tooltip| tooltip_position(&term, &tooltip)));
        });
    });
    add_capturing_listener(&window(), "keydown", move |event: KeyboardEvent| {
        if event.key() == "Escape" && shown.get_untracked().is_some() {
            shown.set(None);
            event.stop_propagation();
        }
    });
    let content = |entry: &'static Entry| {
        view! {
            <strong>{entry.name}</strong>
            {entry.definition}
            {entry.equivalents.as_deref().map(|equivalents| view! { <small>{equivalents}</small> })}
        }
    };
    view! {
        <div
            node_ref=tooltip
            class="word-note"
            role="note"
            hidden=move || shown.get().is_none()
            style=move || style.get()
        >
            {move || shown.get().map(content)}
        </div>
    }
}

/// The style that places the tooltip below `term`, or above it if it would run off the bottom of the window.
fn tooltip_position(term: &Element, tooltip: &Element) -> String {
    let bounds = term.get_bounding_client_rect();
    let window_width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(360.0);
    let window_height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(640.0);
    let left = bounds.left().min(window_width - 320.0).max(8.0) as i32;
    let height = tooltip.get_bounding_client_rect().height();
    let below = bounds.bottom() + 6.0;
    let top = if below + height > window_height { (bounds.top() - 6.0 - height).max(8.0) } else { below } as i32;
    format!("left:{left}px;top:{top}px")
}

fn underline_all() {
    let Ok(elements) = document().query_selector_all("[data-words]") else { return };
    for index in 0..elements.length() {
        let element = elements.get(index).and_then(|element| element.dyn_into::<HtmlElement>().ok());
        if let Some(element) = element.filter(|element| element.child_element_count() == 0) {
            let text = element.text_content().unwrap_or_default();
            // A visual copy of screen-reader text must not add a second tab stop.
            let is_visual_copy = element.closest("[aria-hidden]").ok().flatten().is_some();
            let limit = element.get_attribute("data-words").and_then(|limit| limit.parse().ok()).unwrap_or(2);
            if let Some(markup) = underline_terms(&text, limit, if is_visual_copy { " tabindex=\"-1\"" } else { "" }) {
                element.set_inner_html(&markup);
            }
        }
    }
}

/// The text as HTML, with its first glossary terms as buttons that have `attributes`. `None` if it has no terms.
fn underline_terms(text: &str, limit: usize, attributes: &str) -> Option<String> {
    let mut done = 0;
    let mut markup = String::new();
    for (range, _) in glossary()?.mentions(text).into_iter().take(limit) {
        // A line can break on either side of a button, which would strand the punctuation around it.
        let before = text[done..range.start].trim_end_matches('(');
        let opening = &text[done + before.len()..range.start];
        done = text.len() - text[range.end..].trim_start_matches([')', '.', ',']).len();
        let (closing, term) = (&text[range.end..done], escape_xml(&text[range]));
        markup += &escape_xml(before);
        markup += &format!(
            "<span class=\"word-group\">{opening}<button class=\"word\"{attributes}>{term}</button>{closing}</span>"
        );
    }
    (done > 0).then(|| markup + &escape_xml(&text[done..]))
}

/// The glossary, which is built once, as soon as its catalog is installed.
fn glossary() -> Option<&'static Glossary> {
    static GLOSSARY: OnceLock<Glossary> = OnceLock::new();
    GLOSSARY.get().or_else(|| {
        let loaded = Glossary::load();
        (!loaded.entries.is_empty()).then(|| GLOSSARY.get_or_init(|| loaded))
    })
}

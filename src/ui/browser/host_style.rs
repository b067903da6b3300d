//! Applies the colors and the font of the page that embeds the app.

use super::preferences::Preferences;
use conclave_formats::embed::HostStyle;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// A bold sample of the stage's text, and its width in the app's own font at 100 pixels.
const FONT_SAMPLE: (&str, f64) = ("Leader Follower scheduler-a token 12", 1_808.0);

/// Overrides the theme's tokens, in place of any earlier style.
pub fn apply_style(style: &HostStyle, preferences: Preferences) {
    let Some(root) = document().document_element() else { return };
    let declarations = HtmlElement::style(root.unchecked_ref());
    declarations.set_css_text("");
    for (name, value) in style.tokens() {
        let _ = declarations.set_property(&name, &value);
    }
    let font = declarations.get_property_value("--font").unwrap_or_default();
    // The app's own font fits, but may not have arrived yet.
    if !font.is_empty()
        && !font.contains("Atkinson Hyperlegible Next")
        && let Some(aspect) = fitting_aspect(&root)
    {
        let _ = declarations.set_property("--stage-font-aspect", &aspect.to_string());
    }
    // Canvases read the tokens when they paint.
    preferences.notify_colors();
}

/// The stage is laid out for the app's own font. Returns the `font-size-adjust` value that shrinks a wider font to fit.
fn fitting_aspect(root: &Element) -> Option<f64> {
    let probe = document().create_element("span").ok()?;
    probe.set_class_name("font-probe");
    probe.set_text_content(Some(FONT_SAMPLE.0));
    root.append_child(&probe).ok()?;
    let bounds = probe.get_bounding_client_rect();
    probe.remove();
    // The probe is as high as the font's lowercase letters.
    (bounds.width() > FONT_SAMPLE.1).then(|| bounds.height() / 100.0 * FONT_SAMPLE.1 / bounds.width())
}

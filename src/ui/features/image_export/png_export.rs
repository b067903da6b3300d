//! Converts SVG images to PNG.

use crate::ui::browser::downloads::{download_url, svg_data_url};
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// Draws an SVG on a canvas at 2x scale and downloads the result.
pub fn save_svg_as_png(svg: &str, name: String) {
    let Ok(image) = HtmlImageElement::new() else { return };
    let source = image.clone();
    let on_load = Closure::once_into_js(move || {
        let canvas =
            document().create_element("canvas").ok().and_then(|element| element.dyn_into::<HtmlCanvasElement>().ok());
        let Some(canvas) = canvas else { return };
        let (width, height) = (source.natural_width() * 2, source.natural_height() * 2);
        canvas.set_width(width);
        canvas.set_height(height);
        let Some(context) = canvas.get_context("2d").ok().flatten() else { return };
        let context: CanvasRenderingContext2d = context.unchecked_into();
        let (w, h) = (f64::from(width), f64::from(height));
        if context.draw_image_with_html_image_element_and_dw_and_dh(&source, 0.0, 0.0, w, h).is_ok()
            && let Ok(url) = canvas.to_data_url()
        {
            download_url(&url, &name);
        }
    });
    image.set_onload(Some(on_load.unchecked_ref()));
    image.set_src(&svg_data_url(svg));
}

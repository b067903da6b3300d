//! Converts SVG images to PNG.

use crate::ui::browser::downloads::{download_url, svg_data_url};
use crate::ui::browser::listeners::load_or_error;
use crate::ui::browser::scope::spawn_for_app;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, Event, HtmlCanvasElement, HtmlImageElement};

/// Draws an SVG on a canvas at 2x scale and downloads the result, even if the user moves on.
pub fn save_svg_as_png(svg: &str, name: String) {
    let svg = svg.to_owned();
    spawn_for_app(async move {
        if let Ok(url) = png_data_url(&svg).await {
            download_url(&url, &name);
        }
    });
}

async fn png_data_url(svg: &str) -> Result<String, JsValue> {
    let image = load_image(svg).await?;
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    let (width, height) = (image.natural_width() * 2, image.natural_height() * 2);
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width.into(), height.into())?;
    canvas.to_data_url()
}

/// Loads an SVG as an image that a canvas can draw.
pub async fn load_image(svg: &str) -> Result<HtmlImageElement, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&svg_data_url(svg));
    // `decode()` would stall while the tab is in the background.
    let event: Event = JsFuture::from(load_or_error(&image)).await?.unchecked_into();
    if event.type_() == "load" { Ok(image) } else { Err(event.into()) }
}

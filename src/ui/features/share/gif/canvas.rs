//! Creates a GIF in the browser. A canvas converts the shapes to pixels, which saves downloading an SVG renderer.

use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::png_export::load_image;
use conclave_raster::{Alpha, Clip, GifBuilder, PixelSize};
use conclave_render::export::ExportContext;
use js_sys::{Array, JSON, Uint8Array};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, Url};

/// A finished GIF. Its URL stops working when this value is dropped.
pub struct GifFile {
    pub url: String,
    pub byte_count: usize,
}

impl GifFile {
    fn new(bytes: &[u8]) -> Result<GifFile, JsValue> {
        let options = BlobPropertyBag::new();
        options.set_type("image/gif");
        let blob = Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options)?;
        Ok(GifFile { url: Url::create_object_url_with_blob(&blob)?, byte_count: bytes.len() })
    }
}

impl Drop for GifFile {
    fn drop(&mut self) {
        let _ = Url::revoke_object_url(&self.url);
    }
}

/// Draws and encodes `clip`, yielding to the browser every few frames. `report` receives the number of finished frames.
///
/// # Errors
/// Fails if the browser can't draw a frame or denies access to its pixels.
pub async fn create_gif(
    clip: &Clip,
    context: &ExportContext<'_>,
    font: &EmbeddedFont,
    width: u16,
    report: impl Fn(usize),
) -> Result<GifFile, JsValue> {
    let canvas = readable_canvas()?;
    let mut gif = GifBuilder::new(clip.frames(context), context, PixelSize::of_frames(context, width));
    while let Some(atlas) = gif.next_atlas() {
        report(gif.finished_frames());
        let image = load_image(&font.add_to(&atlas.svg)).await?;
        // Setting the size also clears the canvas.
        let element = canvas.canvas().ok_or(JsValue::NULL)?;
        element.set_width(atlas.size.width.into());
        element.set_height(atlas.size.height.into());
        canvas.draw_image_with_html_image_element(&image, 0.0, 0.0)?;
        let rgba = read_pixels(&canvas, atlas.size)?;
        gif.add_pixels(atlas, &rgba, Alpha::Straight);
    }
    GifFile::new(&gif.finish())
}

fn readable_canvas() -> Result<CanvasRenderingContext2d, JsValue> {
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    let context = canvas.get_context_with_context_options("2d", &JSON::parse(r#"{"willReadFrequently":true}"#)?)?;
    let context: CanvasRenderingContext2d = context.ok_or(JsValue::NULL)?.unchecked_into();
    // Fingerprinting protection can replace the pixels with white or with noise, so check that black reads back.
    context.fill_rect(0.0, 0.0, 4.0, 4.0);
    let pixels = read_pixels(&context, PixelSize { width: 4, height: 4 })?;
    let is_black = |pixel: &[u8]| pixel[..3].iter().all(|&value| value < 8);
    if pixels.chunks(4).all(is_black) { Ok(context) } else { Err(JsValue::NULL) }
}

/// The pixels in the canvas's top left corner, four bytes each.
fn read_pixels(canvas: &CanvasRenderingContext2d, size: PixelSize) -> Result<Vec<u8>, JsValue> {
    Ok(canvas.get_image_data(0.0, 0.0, size.width.into(), size.height.into())?.data().0)
}

//! Creates a GIF in the browser. A canvas converts the shapes to pixels, which saves downloading an SVG renderer.

use crate::ui::browser::timers::{sleep, wall_clock_ms};
use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::png_export::load_image;
use conclave_raster::{Alpha, Clip, GifBuilder, PixelSize, Step};
use conclave_render::export::ExportContext;
use js_sys::{Array, JSON, Uint8Array};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url};

/// How long the export works before it lets the browser handle input.
const SLICE_MS: f64 = 40.0;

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

/// Draws and encodes `clip`, yielding to the browser regularly. `report` receives the number of finished frames.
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
    let mut slice_start = wall_clock_ms();
    loop {
        match gif.step() {
            Step::Continue => {}
            Step::Draw(atlas) => {
                report(gif.finished_frames());
                let image = load_image(&font.add_to(&atlas.svg)).await?;
                slice_start = wall_clock_ms();
                let rgba = image_pixels(&canvas, &image, atlas.size)?;
                gif.add_pixels(atlas, &rgba, Alpha::Straight);
            }
            Step::Finish => return GifFile::new(&gif.finish()),
        }
        // A hidden tab gets no input, and its timers fire only once a second.
        if wall_clock_ms() - slice_start > SLICE_MS && !document().hidden() {
            sleep(0).await;
            slice_start = wall_clock_ms();
        }
    }
}

fn image_pixels(
    canvas: &CanvasRenderingContext2d,
    image: &HtmlImageElement,
    size: PixelSize,
) -> Result<Vec<u8>, JsValue> {
    // Setting the size also clears the canvas.
    let element = canvas.canvas().ok_or(JsValue::NULL)?;
    element.set_width(size.width.into());
    element.set_height(size.height.into());
    canvas.draw_image_with_html_image_element(image, 0.0, 0.0)?;
    read_pixels(canvas, size)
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

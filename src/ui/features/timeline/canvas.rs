//! Paints a timeline display list on a canvas, in the current theme's colors.

use crate::ui::browser::media::root_font_size;
use conclave_render::timeline::{Anchor, Color, DisplayList, Paint, Shape, Text};
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

/// Colors and fonts from the CSS custom properties. Read again when the theme or the size changes.
#[derive(Clone, Default)]
pub struct Palette {
    colors: Vec<String>,
    font: String,
    /// Root font size in pixels.
    pub rem: f64,
}

impl Palette {
    /// Reads the palette from the document's computed style.
    pub fn from_document() -> Palette {
        let root = document().document_element();
        let Some(style) = root.and_then(|root| window().get_computed_style(&root).ok().flatten()) else {
            return Palette { rem: 16.0, ..Palette::default() };
        };
        let property = |name: &str| style.get_property_value(name).unwrap_or_default().trim().to_owned();
        Palette {
            colors: Color::VARIABLES.into_iter().map(property).collect(),
            font: property("--font"),
            rem: root_font_size(),
        }
    }

    fn color(&self, color: Color) -> &str {
        self.colors.get(color.index()).map_or("", String::as_str)
    }
}

/// Returns the surface to paint on. Call once per canvas. Uses an `OffscreenCanvas` where supported, so that frames
/// that only move messages do not have to composite the timeline.
pub fn drawing_surface(canvas: &HtmlCanvasElement) -> HtmlCanvasElement {
    // `OffscreenCanvas` has every member used here, under the same names.
    canvas.transfer_control_to_offscreen().map_or_else(|_| canvas.clone(), |offscreen| offscreen.unchecked_into())
}

/// Clears a canvas returned by `drawing_surface` and paints `list` on it. `size` is in CSS pixels.
pub fn paint(canvas: &HtmlCanvasElement, palette: &Palette, size: (f64, f64), list: &DisplayList) {
    let Some(context) = canvas.get_context("2d").ok().flatten() else { return };
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let ratio = window().device_pixel_ratio().clamp(1.0, 3.0);
    let device_size = ((size.0 * ratio) as u32, (size.1 * ratio) as u32);
    if (canvas.width(), canvas.height()) != device_size {
        canvas.set_width(device_size.0);
        canvas.set_height(device_size.1);
    }
    let _ = context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
    context.clear_rect(0.0, 0.0, size.0, size.1);
    let mut font = (0.0, false);
    for shape in &list.shapes {
        match shape {
            Shape::Path(path) => {
                let Ok(path_2d) = Path2d::new_with_path_string(&path.data) else { continue };
                context.set_global_alpha(f64::from(path.opacity) / 100.0);
                let color = palette.color(path.color);
                match path.paint {
                    Paint::Fill => {
                        context.set_fill_style_str(color);
                        context.fill_with_path_2d(&path_2d);
                    }
                    Paint::Stroke(width, (dash, gap)) => {
                        let dash_pattern = js_sys::Array::new();
                        if gap > 0.0 {
                            dash_pattern.push(&dash.into());
                            dash_pattern.push(&gap.into());
                        }
                        let _ = context.set_line_dash(&dash_pattern);
                        context.set_stroke_style_str(color);
                        context.set_line_width(width);
                        context.stroke_with_path(&path_2d);
                    }
                }
            }
            Shape::Text(text) => {
                context.set_global_alpha(1.0);
                if font != (text.size, text.bold) {
                    font = (text.size, text.bold);
                    context.set_font(&css_font(text, &palette.font));
                }
                context.set_text_align(match text.anchor {
                    Anchor::Start => "left",
                    Anchor::Middle => "center",
                    Anchor::End => "right",
                });
                context.set_fill_style_str(palette.color(text.color));
                let _ = context.fill_text(&text.text, text.at.0, text.at.1);
            }
        }
    }
    context.set_global_alpha(1.0);
}

/// Formats a CSS `font` value, to a tenth of a pixel, without float formatting.
fn css_font(text: &Text, family: &str) -> String {
    let tenths = (text.size * 10.0) as u32;
    let weight = if text.bold { 700 } else { 400 };
    format!("{weight} {}.{}px {family}", tenths / 10, tenths % 10)
}

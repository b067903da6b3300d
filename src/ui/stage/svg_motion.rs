//! Moves in-flight messages through the numeric SVG DOM. Formatting and parsing attribute strings instead would double
//! the cost of a frame.

use conclave_render::stage::{Point, Track};
use wasm_bindgen::prelude::*;
use web_sys::Element;

#[wasm_bindgen]
extern "C" {
    /// Minimal binding for an SVG element. The `web_sys` bindings catch exceptions, which costs more than the calls.
    type Part;
    #[wasm_bindgen(method, getter)]
    fn transform(this: &Part) -> Animated;
    #[wasm_bindgen(method, getter)]
    fn x2(this: &Part) -> Animated;

    type Animated;
    #[wasm_bindgen(method, getter, js_name = baseVal)]
    fn transforms(this: &Animated) -> Transforms;
    #[wasm_bindgen(method, getter, js_name = baseVal)]
    fn length(this: &Animated) -> Length;

    type Transforms;
    #[wasm_bindgen(method, js_name = getItem)]
    fn get_item(this: &Transforms, index: u32) -> Transform;

    type Transform;
    #[wasm_bindgen(method, js_name = setTranslate)]
    fn set_translate(this: &Transform, x: f64, y: f64);

    type Length;
    #[wasm_bindgen(method, setter)]
    fn set_value(this: &Length, value: f64);
}

/// An SVG element that is positioned by its single `translate` transform.
pub(super) struct Movable(Transform);

impl Movable {
    pub fn new(element: Element) -> Movable {
        Movable(element.unchecked_into::<Part>().transform().transforms().get_item(0))
    }

    pub fn move_to(&self, position: Point) {
        self.0.set_translate(position.x, position.y);
    }
}

/// The trail behind an in-flight message: a line on a straight track, or a path on a curved one.
pub(super) struct Trail(TrailKind);

enum TrailKind {
    Straight(Length),
    Curved(Element),
}

impl Trail {
    pub fn markup(track: &Track) -> &'static str {
        if track.bend == 0.0 { "<line class=\"trail\"/>" } else { "<path class=\"trail\"/>" }
    }

    /// Wraps the SVG element, created from `Trail::markup`, that draws the trail behind a moving message.
    pub fn new(element: Element, track: &Track) -> Trail {
        Trail(match track.bend == 0.0 {
            true => TrailKind::Straight(element.unchecked_into::<Part>().x2().length()),
            false => TrailKind::Curved(element),
        })
    }

    /// Draws the trail behind a moving message along the first `fraction` (0 to 1) of the message's path.
    pub fn extend_to(&self, track: &Track, fraction: f64) {
        match &self.0 {
            TrailKind::Straight(end) => end.set_value(track.length * fraction),
            TrailKind::Curved(path) => drop(path.set_attribute("d", &track.svg_path(fraction))),
        }
    }
}

//! Moves in-flight messages through the numeric SVG DOM. Formatting and parsing attribute strings instead would double
//! the cost of a frame.

use conclave_render::model::Point;
use wasm_bindgen::prelude::*;
use web_sys::Element;

#[wasm_bindgen]
extern "C" {
    /// Minimal binding for an SVG element. The `web_sys` bindings catch exceptions, which costs more than the calls.
    type Part;
    #[wasm_bindgen(method, getter)]
    fn transform(this: &Part) -> Animated;

    type Animated;
    #[wasm_bindgen(method, getter, js_name = baseVal)]
    fn transforms(this: &Animated) -> Transforms;

    type Transforms;
    #[wasm_bindgen(method, js_name = getItem)]
    fn get_item(this: &Transforms, index: u32) -> Transform;

    type Transform;
    #[wasm_bindgen(method, js_name = setTranslate)]
    fn set_translate(this: &Transform, x: f64, y: f64);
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

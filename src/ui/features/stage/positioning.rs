//! Positions HTML elements over rectangles of the stage layout.

use conclave_render::model::{Rect, to_rem};

/// The inline style that places an element at `rect`. Empty for `None`.
pub fn position_style(rect: Option<Rect>) -> String {
    let Some(rect) = rect else { return String::new() };
    let [left, top, width, height] = [rect.x, rect.y, rect.w, rect.h].map(to_rem);
    format!("position:absolute;left:{left};top:{top};width:{width};height:{height}")
}

//! Positions HTML elements over rectangles of the stage layout.

use crate::ui::piece::Piece;
use conclave_render::stage::geometry::{Rect, to_rem};

/// Positions an element at `rect`, and hides it while `rect` returns `None`.
pub fn position_at(element: Piece, rect: impl Fn() -> Option<Rect> + Copy + 'static) -> Piece {
    element
        .only_while("hidden", move || rect().is_none())
        .keep("style", move || rect().map_or_else(String::new, position_style))
}

pub fn position_style(rect: Rect) -> String {
    let [left, top, width, height] = [rect.x, rect.y, rect.w, rect.h].map(to_rem);
    format!("position:absolute;left:{left};top:{top};width:{width};height:{height}")
}

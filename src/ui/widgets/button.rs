//! Button builders.

use super::icon::{Glyph, icon};
use crate::ui::piece::{Piece, html};

/// A button whose `data-act` attribute is `action_id`, which tests and styles use as a selector.
pub fn button(class: &str, action_id: &str, on_click: impl Fn() + 'static) -> Piece {
    html("button", class).with("data-act", action_id).on_click(on_click)
}

/// A button styled as an inline link.
pub fn link_button(action_id: &str, text: &str, on_click: impl Fn() + 'static) -> Piece {
    button("linkish", action_id, on_click).text(text)
}

/// An icon-only button. `label` is its accessible name and tooltip.
pub fn icon_button(class: &str, action_id: &str, label: &str, glyph: Glyph, on_click: impl Fn() + 'static) -> Piece {
    button(class, action_id, on_click).named(label).put(icon(glyph))
}

/// The keyboard shortcut hint shown on a button.
pub fn key_cap(key: &str) -> Piece {
    html("kbd", "").with("aria-hidden", "true").with("data-key", key)
}

//! The page header: logo, navigation and menu buttons.

use super::nav::page_nav;
use crate::ui::app::overlays::Overlays;
use crate::ui::fact::Fact;
use crate::ui::piece::{Piece, html};
use crate::ui::widgets::button::{button, icon_button};
use crate::ui::widgets::icon::{Glyph, icon, logo};
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

pub fn header() -> Piece {
    let overlays = Overlays::from_context();
    let menu_button = |action_id, name, overlay: Fact<bool>| {
        button("btn quiet wide-only", action_id, move || overlay.update(|open| *open = !*open))
            .with("aria-haspopup", "true")
            .flag("aria-expanded", move || overlay.get())
            .text(name)
            .put(icon(Glyph::ChevronDown))
    };
    let share = button("btn quiet", "Share", move || overlays.share.set(true))
        .with("aria-keyshortcuts", "S")
        .with("title", t!("nav-share-tooltip"))
        .text(t!("nav-share"));
    let open_setup = move || overlays.setup.set(true);
    let panels = overlays.panels;
    let panels_toggle = button("btn quiet narrow-only", "Panels", move || panels.toggle_all())
        .flag("aria-expanded", move || panels.any_open())
        .text(t!("menu-inspect"));
    html("header", "top")
        .put(html("a", "skip").with("href", "#stage").text(t!("nav-skip-to-stage")).on("click", focus_stage))
        .put(brand().on("click", |event: web_sys::Event| event.prevent_default()))
        .put(page_nav())
        .put(html("span", "grow"))
        .put(menu_button("LookCloser", t!("menu-inspect"), overlays.inspect_menu))
        .put(panels_toggle)
        .put(share)
        .put(menu_button("Menu", t!("menu-title"), overlays.main_menu))
        .put(icon_button(
            "btn icon quiet narrow-only",
            "Setup",
            t!("nav-settings-and-more"),
            Glyph::Settings,
            open_setup,
        ))
}

/// The logo and name, linking to the Play page.
pub fn brand() -> Piece {
    let link = html("a", "brand").with("href", "#/play/raft").with("aria-label", "Conclave");
    link.put(logo()).put(html("span", "brand-name").text("Conclave"))
}

/// Handles the skip link by moving focus directly, because the URL fragment encodes the run.
fn focus_stage(event: web_sys::Event) {
    event.prevent_default();
    let first = document().query_selector(".stage [data-slot][tabindex='0']").ok().flatten();
    if let Some(node) = first.and_then(|node| node.dyn_into::<web_sys::SvgElement>().ok()) {
        let _ = node.focus();
    }
}

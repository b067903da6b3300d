//! Leaves the host page the keys that it needs.

use super::state::Embed;
use crate::ui::browser::dom::target_element;
use crate::ui::browser::host_messages::{host_window, post_event};
use crate::ui::browser::listeners::add_capturing_listener;
use conclave_formats::embed::Event;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

/// Hands Page Up, Page Down and Escape back to the host page, so that a slide deck keeps working after a click in the
/// embed. A figure has no shortcuts, so it hands back the arrow keys too.
pub fn return_keys(embed: Embed) {
    add_capturing_listener(&window(), "keydown", move |event: KeyboardEvent| {
        if !embed.is_player() {
            event.stop_propagation();
        }
        let Some(host) = host_window() else { return };
        let is_in =
            |selector| target_element(&event).is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))));
        let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
        let has_open_overlay = || embed.session().is_waiting() || embed.session().selected().get_untracked().is_some();
        let key = event.key();
        let is_hosts = match key.as_str() {
            "PageUp" | "PageDown" => true,
            "Escape" => !has_open_overlay() && !is_in("input:not([type=range])"),
            key => embed.is_figure() && key.starts_with("Arrow"),
        };
        if !is_hosts || is_in("dialog") || has_modifier {
            return;
        }
        event.stop_propagation();
        if is_in("[type=range]") {
            event.prevent_default();
        }
        if key == "Escape" {
            let _ = host.focus();
        }
        post_event(&Event::Key { key });
    });
}

//! The header's two drop-down menus: Inspect and the main menu.

use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::Preferences;
use crate::ui::fact::Fact;
use crate::ui::learn::scenes::storage;
use crate::ui::loading::languages;
use crate::ui::piece::{Piece, html};
use crate::ui::routing::router;
use crate::ui::search::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::session::Session;
use crate::ui::widgets::button::{button, key_cap};
use crate::ui::widgets::icon::{Glyph, dynamic_icon, icon};
use crate::ui::widgets::roving_focus::move_roving_focus;
use conclave_formats::url::PageKind;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent, PointerEvent};

/// A drop-down menu that closes on an outside click, Escape or Tab.
fn dropdown(open: Fact<bool>, class: &str, name: &str, items: Vec<Piece>) -> Piece {
    let opener = document().active_element();
    let close = move || {
        open.set(false);
        if let Some(opener) = &opener {
            let _ = opener.unchecked_ref::<HtmlElement>().focus();
        }
    };
    let on_key = move |event: KeyboardEvent| match event.key().as_str() {
        "Escape" => {
            event.prevent_default();
            event.stop_propagation();
            close();
        }
        // Restore focus first, so that Tab continues from the opener.
        "Tab" => close(),
        _ => move_roving_focus(&event, "button", false),
    };
    let menu = html("nav", class).with("aria-label", name).put_all(items).on("keydown", on_key);
    let first = menu.element().first_element_child();
    queue_microtask(move || {
        if let Some(first) = first {
            let _ = first.unchecked_ref::<HtmlElement>().focus();
        }
    });
    let backdrop = html("div", "menu-back").on("pointerdown", move |_: PointerEvent| open.set(false));
    html("div", "held").put(backdrop).put(menu)
}

fn while_open(open: Fact<bool>, make: impl Fn() -> Piece + 'static) -> Piece {
    html("div", "held").holds(move || if open.get() { vec![untrack(&make)] } else { Vec::new() })
}

/// The Inspect menu, which toggles panels and detail views.
pub fn inspect_menu() -> Piece {
    while_open(Overlays::from_context().inspect_menu, || {
        let overlays = Overlays::from_context();
        let panels = overlays.panels;
        let panel_toggle = |panel: Panel| {
            let is_shown = move || panels.is_open(panel);
            button("btn", "Look", move || panels.toggle(panel))
                .with("data-panel", panel.id())
                .flag("aria-pressed", is_shown)
                .put(dynamic_icon(move || if is_shown() { Glyph::Check } else { Glyph::None }))
                .text(panel.label())
        };
        let table = button("btn", "Table", move || {
            overlays.inspect_menu.set(false);
            overlays.node_table.update(|shown| *shown = !*shown);
        });
        let logs = button("btn", "LogTable", move || {
            overlays.inspect_menu.set(false);
            overlays.node_logs.update(|shown| *shown = !*shown);
        });
        let toggle_all =
            button("btn", "All", move || panels.toggle_all()).put(icon(Glyph::None)).text(t!("menu-toggle-panels"));
        let mut items: Vec<Piece> = Panel::ALL.map(panel_toggle).into();
        items.push(table.put(icon(Glyph::None)).text(t!("menu-node-table")).put(key_cap("V")));
        items.push(logs.put(icon(Glyph::None)).text(t!("menu-compare-logs")).put(key_cap("G")));
        items.push(dialog_item_with_shortcut(
            "Wires",
            Glyph::None,
            t!("menu-links-and-messages"),
            "L",
            overlays.inspect_menu,
            overlays.network,
        ));
        items.push(toggle_all.put(key_cap("A")));
        dropdown(overlays.inspect_menu, "drop closer", t!("menu-inspect"), items)
    })
}

/// The main menu: import and export, tools, display options and languages.
pub fn main_menu(session: Session) -> Piece {
    while_open(Overlays::from_context().main_menu, move || {
        let overlays = Overlays::from_context();
        let preferences = Preferences::from_context();
        let theme = button("btn", "Theme", move || preferences.cycle_theme())
            .put(icon(Glyph::Theme))
            .put(html("span", "").says(move || t!("menu-theme", name = preferences.theme.get().name())))
            .put(key_cap("D"));
        let presentation = button("btn", "Projector", move || {
            overlays.main_menu.set(false);
            preferences.presentation.update(|on| *on = !*on);
        });
        let logs = button("btn", "Logs", || {
            let _ = window().location().set_hash("/logs");
        });
        let add_scene = button("btn", "AddScene", move || {
            overlays.main_menu.set(false);
            storage::add_current_moment(session);
        });
        let mut items = vec![
            dialog_item_with_shortcut(
                "Files",
                Glyph::Open,
                t!("menu-import-export"),
                "O",
                overlays.main_menu,
                overlays.files,
            ),
            dialog_item_with_shortcut(
                "Text",
                Glyph::Write,
                t!("menu-edit-as-text"),
                "Y",
                overlays.main_menu,
                overlays.editor,
            ),
        ];
        let make_item =
            |action_id, glyph, name, dialog| dialog_item(action_id, glyph, name, overlays.main_menu, dialog);
        items.extend(
            RulesDialogState::from_context()
                .map(|door| make_item("TakeOut", Glyph::Settings, t!("search-disable-rule"), door.0)),
        );
        items.extend(
            SearchDialogState::from_context()
                .map(|door| make_item("Find", Glyph::Search, t!("search-title"), door.open)),
        );
        items.extend([
            logs.put(icon(Glyph::Read)).text(t!("menu-analyze-logs")),
            presentation
                .flag("aria-pressed", move || preferences.presentation.get())
                .put(icon(Glyph::Presentation))
                .text(t!("menu-presentation-mode"))
                .put(key_cap("J")),
            theme,
            dialog_item_with_shortcut(
                "Keys",
                Glyph::Menu,
                t!("menu-keyboard-shortcuts"),
                "?",
                overlays.main_menu,
                overlays.shortcuts,
            ),
        ]);
        for language in languages::alternatives() {
            let name = html("span", "").with("lang", &language.code).text(&language.name);
            let item = button("btn", "Language", move || languages::switch_to(&language, session));
            items.push(item.put(icon(Glyph::None)).put(name));
        }
        if router::current_page() == PageKind::Play {
            items.insert(2, add_scene.put(icon(Glyph::Copy)).text(t!("scenes-add-moment")));
        }
        dropdown(overlays.main_menu, "drop", t!("menu-title"), items)
    })
}

/// A `dialog_item` that also shows its keyboard shortcut.
fn dialog_item_with_shortcut(
    action_id: &str,
    glyph: Glyph,
    name: &str,
    key: &str,
    menu: Fact<bool>,
    dialog: Fact<bool>,
) -> Piece {
    dialog_item(action_id, glyph, name, menu, dialog).with("aria-keyshortcuts", key).put(key_cap(key))
}

/// A menu item that closes `menu` and opens `dialog`.
fn dialog_item(action_id: &str, glyph: Glyph, name: &str, menu: Fact<bool>, dialog: Fact<bool>) -> Piece {
    let open = move || {
        menu.set(false);
        dialog.set(true);
    };
    button("btn", action_id, open).put(icon(glyph)).text(name)
}

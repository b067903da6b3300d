//! The button that opens a menu.

use super::icon::{Glyph, Icon};
use crate::ui::browser::dom;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::Element;

#[component]
pub fn MenuButton(menu: Menu, #[prop(into)] label: Signal<String>, class: &'static str) -> impl IntoView {
    let open = open_menu();
    let is_open = move || open.get() == Some(menu);
    // A second click doesn't cancel a menu whose code is still downloading.
    let toggle = move |_| open.set((!is_open() || dom::query(".menu").is_none()).then_some(menu));
    view! {
        <button
            class=class
            data-menu=menu.id()
            aria-label=move || (menu == Menu::Algorithm).then(|| t!("settings-algorithm-picker", algorithm = label.get()))
            aria-haspopup="true"
            aria-expanded=move || is_open().to_string()
            on:click=toggle
        >
            <span>{label}</span>
            <Icon glyph=Glyph::ChevronDown/>
        </button>
    }
    .into_any()
}

/// A menu that opens from a button.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Menu {
    Tools,
    Main,
    Algorithm,
    Cluster,
    Timeout,
    More,
    Legend,
}

impl Menu {
    /// The `data-menu` attribute of the menu's button.
    pub fn id(self) -> &'static str {
        ["tools", "main", "algorithm", "cluster", "timeout", "more", "legend"][self as usize]
    }

    /// The menu's button, if the page has one.
    pub fn button(self) -> Option<Element> {
        dom::query(&format!("[data-menu={}]", self.id()))
    }
}

/// The page's open menu, which the page provides as context.
pub fn open_menu() -> RwSignal<Option<Menu>> {
    use_context().expect("the page provides its open menu")
}

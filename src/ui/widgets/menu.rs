//! The box that every menu appears in, and its items.

use super::icon::{Glyph, Icon};
use super::key_cap::KeyCap;
use super::menu_button::{Menu, open_menu};
use super::roving_focus::move_roving_focus;
use crate::ui::browser::back_gesture::on_back_gesture;
use crate::ui::browser::dom::{self, focus};
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::media::watch_phone_layout;
use crate::ui::browser::scope::scoped;
use crate::ui::browser::timers::on_next_frame;
use conclave_render::model::Rect;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, FocusEvent, HtmlElement, KeyboardEvent, MouseEvent};

/// The space between a menu and its button, and between a menu and the window's edge.
const GAP_PX: f64 = 6.0;

const TOP_LEVEL_CONTROLS: &str = "summary,:is(button,a):not(.submenu *)";

/// What a menu opens next to, in viewport pixels.
#[derive(Clone, Copy)]
pub enum Anchor {
    Below(Rect),
    /// On whichever side of `area` has room.
    Beside {
        area: Rect,
        prefers_left: bool,
    },
    /// A sheet at the edge of a phone's screen, which `style/sheets.css` places.
    Sheet,
}

/// A menu that closes on a click outside, Escape, Tab or navigation, and after a click on a `.menu-item`.
#[component]
pub fn Popup(
    anchor: Anchor,
    /// The element that gets the focus back.
    opener: Option<Element>,
    label: String,
    #[prop(optional)] class: &'static str,
    /// Without a backdrop, a click outside reaches the page, and the caller has to close the menu.
    #[prop(default = true)]
    has_backdrop: bool,
    /// If false, the menu itself takes the focus, so that Space doesn't choose an item by accident.
    #[prop(default = true)]
    focuses_item: bool,
    on_close: Callback<()>,
    children: Children,
) -> impl IntoView {
    let opener = StoredValue::new_local(opener);
    let close = move || {
        focus(opener.get_value());
        on_close.run(());
    };
    add_window_listener("hashchange", move || on_close.run(()));
    let is_sheet = matches!(anchor, Anchor::Sheet);
    if is_sheet {
        on_back_gesture(close);
    }
    let menu = NodeRef::<html::Div>::new();
    menu.on_load(move |menu| {
        place(&menu, anchor);
        let find = |selector| menu.query_selector(selector).ok().flatten();
        let item = find("[aria-current=true]")
            .or_else(|| find(TOP_LEVEL_CONTROLS))
            .or_else(|| find("input"))
            .filter(|_| focuses_item);
        focus(item.or(Some(menu.into())));
    });
    let on_key = move |event: KeyboardEvent| {
        let has =
            |selector| menu.get_untracked().is_some_and(|menu| matches!(menu.query_selector(selector), Ok(Some(_))));
        let is_in_field =
            dom::target_element(&event).is_some_and(|target| target.matches("select,input").unwrap_or(false));
        match event.key().as_str() {
            "Escape" => {
                event.prevent_default();
                event.stop_propagation();
                close();
            }
            // The focus returns first, so that Tab continues from the opener.
            "Tab" if !has("select,input") => close(),
            _ if is_in_field => {}
            "ArrowDown" if !has(":focus") => {
                event.prevent_default();
                focus(dom::query(".menu .menu-item"));
            }
            _ if has(".submenu[open]") => move_roving_focus(&event, ".submenu[open] .menu-item", false),
            _ => move_roving_focus(&event, TOP_LEVEL_CONTROLS, false),
        }
    };
    let on_click = move |event: MouseEvent| {
        let item = dom::target_element(&event).and_then(|target| target.closest(".menu-item").ok().flatten());
        if item.is_some_and(|item| !item.has_attribute("data-keeps-open")) {
            return close();
        }
        // Opening or leaving a submenu changes the menu's size.
        on_next_frame(move || menu.get_untracked().iter().for_each(|menu| place(menu, anchor)));
    };
    let on_focus_out = move |event: FocusEvent| {
        let next = event.related_target().and_then(|next| next.dyn_into::<Element>().ok());
        // A sheet's button in the header stays in reach, and closes the sheet by itself.
        let is_toggle = |next: &Element| is_sheet && next.matches(".site-header [aria-expanded=true]").unwrap_or(false);
        if next.is_some_and(|next| matches!(next.closest(".menu"), Ok(None)) && !is_toggle(&next)) {
            on_close.run(());
        }
    };
    let content = if is_sheet {
        let sheet = view! {
            <p class="sheet-title" aria-hidden="true">{label.clone()}</p>
            <div class="sheet-body scrolls">{children()}</div>
            <button class="menu-item sheet-close">{t!("stage-close")}</button>
        };
        sheet.into_any()
    } else {
        children()
    };
    view! {
        {has_backdrop.then(|| view! { <div class="menu-backdrop" on:click=move |_| close() on:contextmenu=move |_| close()></div> })}
        <div
            node_ref=menu
            class=format!("menu {class}")
            class:sheet=is_sheet
            role=if is_sheet && has_backdrop { "dialog" } else { "group" }
            aria-label=label
            tabindex="-1"
            on:keydown=on_key
            on:click=scoped(on_click)
            on:focusout=scoped(on_focus_out)
        >
            {content}
        </div>
    }
    .into_any()
}

/// Shows `children` next to the button of `menu` while that menu is open.
#[component]
pub fn ButtonMenu(
    menu: Menu,
    label: &'static str,
    #[prop(optional)] class: &'static str,
    children: ChildrenFn,
) -> impl IntoView {
    let open = open_menu();
    let is_open = Memo::new(move |_| open.get() == Some(menu));
    // An item may have opened another menu.
    let on_close = Callback::new(move |()| open.set(open.get_untracked().filter(|&other| other != menu)));
    let is_phone = watch_phone_layout();
    move || {
        if !is_open.get() {
            return None;
        }
        // On a phone, some menus have no button of their own, and open from More.
        let button = menu.button().or_else(|| Menu::More.button())?;
        let anchor = if is_phone.get() { Anchor::Sheet } else { Anchor::Below(opener_area(menu, &button)) };
        let children = children.clone();
        Some(untrack(
            || view! { <Popup anchor opener=Some(button) label=label.into() class on_close>{children()}</Popup> },
        ))
    }
}

fn opener_area(menu: Menu, button: &Element) -> Rect {
    // The sliders open above the story, which makes room for them.
    let row = button.parent_element().filter(|_| menu == Menu::Timeout);
    let bounds = row.as_ref().unwrap_or(button).get_bounding_client_rect();
    Rect::new(bounds.left(), bounds.top(), bounds.width(), bounds.height())
}

/// Puts the menu in the first place around its anchor that has room, and keeps it inside the window.
fn place(menu: &HtmlElement, anchor: Anchor) {
    let (Anchor::Below(area) | Anchor::Beside { area, .. }) = anchor else { return };
    let bounds = menu.get_bounding_client_rect();
    let size = |length: Result<JsValue, _>| length.ok().and_then(|length| length.as_f64()).unwrap_or_default();
    let max_left = size(window().inner_width()) - bounds.width() - GAP_PX;
    let max_top = size(window().inner_height()) - bounds.height() - GAP_PX;
    let (below, above) = (area.bottom() + GAP_PX, area.y - GAP_PX - bounds.height());
    let places = match anchor {
        Anchor::Below(_) | Anchor::Sheet => vec![(area.x, below), (area.x, above)],
        Anchor::Beside { prefers_left, .. } => {
            let (right, left) = (area.right() + GAP_PX, area.x - GAP_PX - bounds.width());
            let (x, y) = (area.x + (area.w - bounds.width()) / 2.0, area.y + (area.h - bounds.height()) / 2.0);
            let [outer, inner] = if prefers_left { [left, right] } else { [right, left] };
            vec![(outer, y), (inner, y), (x, above), (x, below)]
        }
    };
    let keep_inside = |&(left, top): &(f64, f64)| (left.min(max_left).max(GAP_PX), top.min(max_top).max(GAP_PX));
    let is_clear = |&(left, top): &(f64, f64)| !Rect::new(left, top, bounds.width(), bounds.height()).intersects(area);
    let (left, top) = places.iter().map(keep_inside).find(is_clear).unwrap_or(keep_inside(&places[0]));
    let _ = menu.set_attribute("style", &format!("left:{left:.0}px;top:{top:.0}px;visibility:visible"));
}

/// A menu item that runs `action` and closes the menu.
pub fn item(label: impl Into<String>, shortcut: Option<&'static str>, action: impl Fn() + 'static) -> AnyView {
    render_item(label.into(), shortcut, Some(Box::new(action)))
}

/// A menu item that doesn't apply at the moment.
pub fn disabled_item(label: impl Into<String>) -> AnyView {
    render_item(label.into(), None, None)
}

/// A menu item that opens a dialog.
pub fn dialog_item(label: &'static str, shortcut: Option<&'static str>, open: RwSignal<bool>) -> AnyView {
    item(label, shortcut, move || open.set(true))
}

fn render_item(label: String, shortcut: Option<&'static str>, action: Option<Box<dyn Fn()>>) -> AnyView {
    let is_disabled = action.is_none();
    view! {
        <button
            class="menu-item"
            aria-keyshortcuts=shortcut
            aria-disabled=is_disabled.then_some("true")
            on:click=move |_| action.iter().for_each(|action| action())
        >
            {label}
            {shortcut.map(|key| view! { <KeyCap key/> })}
        </button>
    }
    .into_any()
}

/// Items under a heading.
pub fn section(title: impl Into<String>, items: Vec<AnyView>) -> AnyView {
    let title = title.into();
    view! { <div class="menu-section" role="group" aria-label=title.clone()><p aria-hidden="true">{title.clone()}</p>{items}</div> }
        .into_any()
}

/// An item that replaces the menu's contents with `items`, and then leads back. A single item needs no submenu.
pub fn submenu(title: impl Into<String>, mut items: Vec<AnyView>) -> Option<AnyView> {
    if items.len() <= 1 {
        return items.pop();
    }
    let summary = view! { <summary class="menu-item" data-keeps-open="">{title.into()}<Icon glyph=Glyph::ChevronDown/></summary> };
    Some(view! { <details class="submenu">{summary}{items}</details> }.into_any())
}

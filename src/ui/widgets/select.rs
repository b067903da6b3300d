//! Native `<select>` builders.

use crate::ui::piece::{Piece, html, keep};
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlSelectElement};

pub fn select_option(value: &str, text: &str) -> Piece {
    html("option", "").with("value", value).text(text)
}

/// A `<select>` that calls `on_change` with the selected value.
pub fn select_box(class: &str, action_id: &str, on_change: impl Fn(String) + 'static) -> Piece {
    let list = html("select", class).with("data-act", action_id);
    let select = as_select_element(&list);
    list.on("change", move |_: Event| on_change(select.value()))
}

/// Rebuilds the options of `list` reactively. `get_options` returns the options and the selected value.
pub fn with_dynamic_options(list: Piece, get_options: impl Fn() -> (Vec<Piece>, String) + 'static) -> Piece {
    let (container, select) = (list.clone(), as_select_element(&list));
    keep(move || {
        let (options, selected) = get_options();
        container.clone().markup("").put_all(options);
        select.set_value(&selected);
    });
    list
}

fn as_select_element(list: &Piece) -> HtmlSelectElement {
    list.element().clone().unchecked_into()
}

/// Wraps `control` in a `<label>` with visible text.
pub fn control(class: &str, label: &str, control: Piece) -> Piece {
    html("label", class).put(html("span", "field-name").text(label)).put(control)
}

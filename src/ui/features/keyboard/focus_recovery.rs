//! Moves keyboard focus to the nearest control when the focused element disappears.

use crate::ui::browser::dom;
use crate::ui::browser::listeners::{add_capturing_listener, add_listener};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::session::Session;
use leptos::prelude::*;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event};

/// CSS selector for the controls that can take over lost focus. Excludes input fields, which would open the on-screen
/// keyboard on a phone.
const FOCUSABLE: &str = "button:not([tabindex='-1']),a[href],[tabindex='0']";
/// CSS selector for the ancestors at which the search for a nearby control stops. Focus then goes to the cluster view.
const SEARCH_BOUNDARY: &str = ":has(main),main,.embed,body";

chunk! { keeping:
    /// Moves keyboard focus to a nearby control whenever the focused element disappears. `initial` has the focus now.
    pub fn install_focus_recovery(session: Session, initial: Element) -> () {
        // Record the focused element's ancestors now, because they can't be found after it is removed.
        let path = Rc::new(RefCell::new(ancestors(initial)));
        let last_path = path.clone();
        let recover = Rc::new(move || {
            let is_lost = document().active_element().is_none_or(|element| element.tag_name() == "BODY");
            // If the element is still there, the user moved focus away on purpose.
            let is_gone = last_path.borrow().first().is_some_and(|element| !is_focusable(element));
            if is_lost && is_gone {
                let path = last_path.borrow().clone();
                dom::focus(nearest_focusable(&path));
            }
        });
        add_listener(&document(), "focusin", move |event: Event| {
            if let Some(target) = dom::target_element(&event) {
                *path.borrow_mut() = ancestors(target);
            }
        });
        let recover_next_frame = {
            let recover = recover.clone();
            move || {
                let recover = recover.clone();
                on_next_frame(move || recover());
            }
        };
        for event in ["focusout", "click"] {
            let recover_next_frame = recover_next_frame.clone();
            add_listener(&document(), event, move |_: Event| recover_next_frame());
        }
        // Recover before a key press is handled, so that Tab continues from the right element.
        add_capturing_listener(&document(), "keydown", move |_: Event| recover());
        // Some elements disappear only after the run has changed.
        render_effect(move || {
            session.panel_tick().track();
            recover_next_frame();
        });
    }
}

fn ancestors(element: Element) -> Vec<Element> {
    std::iter::successors(Some(element), |element| element.parent_element()).collect()
}

fn is_focusable(element: &Element) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    let is_visible = style.is_some_and(|style| style.get_property_value("visibility").as_deref() == Ok("visible"));
    is_visible && element.is_connected() && element.get_bounding_client_rect().width() > 0.0
}

fn nearest_focusable(path: &[Element]) -> Option<Element> {
    let containers = path.iter().skip(1).take_while(|ancestor| !ancestor.matches(SEARCH_BOUNDARY).unwrap_or(true));
    let first_focusable = |ancestor: &Element| {
        let candidates = ancestor.query_selector_all(FOCUSABLE).ok()?;
        (0..candidates.length()).filter_map(|index| candidates.get(index)?.dyn_into().ok()).find(is_focusable)
    };
    containers
        .filter(|ancestor| ancestor.is_connected())
        .find_map(first_focusable)
        .or_else(|| dom::query(".stage [data-slot][tabindex='0']"))
}

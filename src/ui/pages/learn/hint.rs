//! A numbered hint, which stays open after a reload or Back.

use super::entry_state;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::{Element, Event};

#[component]
pub fn Hint(number: usize, text: String) -> impl IntoView {
    let name = format!("hint {number}");
    let starts_open = entry_state::load(&name).unwrap_or(false);
    let on_toggle =
        move |event: Event| entry_state::save(&name, &event_target::<Element>(&event).has_attribute("open"));
    view! {
        <details class="hint-box" open=starts_open on:toggle=on_toggle>
            <summary>{t!("learn-hint")}{number}</summary>
            <p>{text}</p>
        </details>
    }
}

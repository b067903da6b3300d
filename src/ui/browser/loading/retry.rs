//! The error that every failed download shows, with a button to try again.

use crate::ui::browser::dom;
use crate::ui::browser::listeners::add_app_listener;
use crate::ui::browser::thread::is_main_thread;
use conclave_render::model::escape_xml;
use conclave_text::t;
use js_sys::{Function, Promise};
use leptos::prelude::*;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event};

const SELECTOR: &str = ".load-error";

thread_local! {
    /// For each download that has failed, the function that passes it the user's answer.
    static WAITING: RefCell<Vec<Function>> = const { RefCell::new(Vec::new()) };
}

/// Shows the error and waits. Returns whether the user chose to retry. One answer applies to all failed downloads.
pub async fn ask() -> bool {
    if !is_main_thread() || show_error().is_none() {
        return false;
    }
    let answer = Promise::new(&mut |resolve, _| WAITING.with_borrow_mut(|waiting| waiting.push(resolve)));
    JsFuture::from(answer).await.is_ok_and(|answer| answer.is_truthy())
}

/// Removes the error and gives up on the downloads that are waiting.
pub fn dismiss() {
    answer(false);
}

fn answer(should_retry: bool) {
    remove_error();
    for resolve in WAITING.take() {
        let _ = resolve.call1(&JsValue::NULL, &should_retry.into());
    }
}

fn remove_error() {
    if let Some(error) = dom::query(SELECTOR) {
        error.remove();
    }
}

fn show_error() -> Option<()> {
    remove_error();
    let error: Element = document().create_element("div").ok()?;
    error.set_class_name(&SELECTOR[1..]);
    let [text, retry, close] = [t!("notice-load-failed"), t!("notice-retry"), t!("stage-close")].map(escape_xml);
    error.set_inner_html(&format!(
        "<p role=alert>{text}</p><button class='btn primary'>{retry}</button><button class=btn>{close}</button>"
    ));
    add_app_listener(&error, "click", |event: Event| {
        if let Some(button) = dom::target_element(&event).filter(|target| target.tag_name() == "BUTTON") {
            answer(button.class_name() != "btn");
        }
    });

    // Everything outside a modal dialog is inert.
    let parent = dom::query("dialog[open]").or_else(|| dom::query("body"))?;
    parent.append_child(&error).ok().map(drop)
}

//! The error that every failed download shows, with buttons to try again and to reload the page.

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
    let mut waiter = None;
    let answer = Promise::new(&mut |resolve, _| waiter = Some(Waiter::new(resolve)));
    JsFuture::from(answer).await.is_ok_and(|answer| answer.is_truthy())
}

/// An entry in `WAITING`. Once every waiting task is cancelled, there is nothing to retry and the error goes away.
struct Waiter(Function);

impl Waiter {
    fn new(resolve: Function) -> Waiter {
        WAITING.with_borrow_mut(|waiting| waiting.push(resolve.clone()));
        Waiter(resolve)
    }
}

impl Drop for Waiter {
    fn drop(&mut self) {
        WAITING.with_borrow_mut(|waiting| waiting.retain(|other| *other != self.0));
        if WAITING.with_borrow(Vec::is_empty) {
            remove_error();
        }
    }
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
    let [text, retry, reload, close] =
        [t!("notice-load-failed"), t!("notice-retry"), t!("notice-reload"), t!("stage-close")].map(escape_xml);
    error.set_inner_html(&format!(
        "<p role=alert>{text}</p><div><button class='btn primary' value=retry>{retry}</button>\
         <button class=btn value=reload>{reload}</button><button class=btn value=close>{close}</button></div>"
    ));
    add_app_listener(&error, "click", |event: Event| {
        match dom::target_element(&event).and_then(|button| button.get_attribute("value")).as_deref() {
            Some("retry") => answer(true),
            Some("reload") => drop(window().location().reload()),
            Some("close") => dismiss(),
            _ => {}
        }
    });

    // Everything outside a modal dialog is inert.
    let parent = dom::query("dialog[open]").or_else(|| dom::query("body"))?;
    parent.append_child(&error).ok().map(drop)
}

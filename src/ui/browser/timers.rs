//! Timers and animation frames that are cancelled when their owner ends.
#![expect(clippy::disallowed_methods, reason = "wraps the unscoped calls")]

use super::scope::{Scope, js_callback};
use gloo_timers::callback::{Interval, Timeout};
use js_sys::Function;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

/// Milliseconds since the page loaded.
pub fn wall_clock_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    (js_sys::Date::now() / 1_000.0) as u64
}

/// A restartable timeout, which belongs to the owner that created it.
#[derive(Clone, Copy)]
pub struct Timer {
    scope: Scope,
    pending: StoredValue<Option<Timeout>, LocalStorage>,
}

impl Default for Timer {
    fn default() -> Timer {
        Timer { scope: Scope::current(), pending: StoredValue::new_local(None) }
    }
}

impl Timer {
    /// Calls `handler` after the delay, in place of any pending call.
    pub fn start(self, delay_ms: u32, handler: impl FnOnce() + 'static) {
        self.start_boxed(delay_ms, Box::new(handler));
    }

    pub fn cancel(self) {
        self.pending.set_value(None);
    }

    pub fn is_pending(self) -> bool {
        self.pending.with_value(Option::is_some)
    }

    fn start_boxed(self, delay_ms: u32, handler: Box<dyn FnOnce()>) {
        self.pending.set_value(Some(Timeout::new(delay_ms, move || {
            self.cancel();
            self.scope.run(handler);
        })));
    }
}

pub fn after_delay(delay_ms: u32, handler: impl FnOnce() + 'static) {
    Timer::default().start(delay_ms, handler);
}

pub fn on_interval(interval_ms: u32, handler: impl Fn() + 'static) {
    let scope = Scope::current();
    StoredValue::new_local(Interval::new(interval_ms, move || scope.run(&handler).unwrap_or_default()));
}

/// Calls `handler` before the next paint, by which time pending changes have reached the DOM.
pub fn on_next_frame(handler: impl FnOnce() + 'static) {
    request_frame(Scope::current(), Box::new(handler));
}

fn request_frame(scope: Scope, handler: Box<dyn FnOnce()>) {
    request_animation_frame(move || scope.run(handler).unwrap_or_default());
}

/// Calls `handler` with the timestamp of every animation frame. To run it only while a condition holds, call this in an
/// effect.
pub fn on_each_frame(handler: impl Fn(f64) + 'static) {
    let callback = StoredValue::new_local(None::<Function>);
    let request = move || {
        if let Some(callback) = callback.get_value() {
            let _ = window().request_animation_frame(&callback);
        }
    };
    callback.set_value(Some(js_callback(move |time_ms: JsValue| {
        handler(time_ms.as_f64().unwrap_or_default());
        request();
    })));
    request();
}

/// Resolves before the next paint.
pub async fn next_frame() {
    let frame = js_sys::Promise::new(&mut |resolve, _| drop(window().request_animation_frame(&resolve)));
    let _ = wasm_bindgen_futures::JsFuture::from(frame).await;
}

/// Resolves at once if `is_waiting` is false, or else in the first frame in which it is.
pub async fn wait_while(is_waiting: Signal<bool>) {
    while is_waiting.get_untracked() {
        next_frame().await;
    }
}

/// Resolves after the delay. With a delay of zero, a long task lets the browser handle input and paint.
pub async fn sleep(delay_ms: u32) {
    gloo_timers::future::TimeoutFuture::new(delay_ms).await;
}

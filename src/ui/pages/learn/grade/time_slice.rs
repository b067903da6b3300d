//! Lets a long computation on the main thread pause regularly, so that the page can repaint and handle input.

use js_sys::{Date, Promise};
use leptos::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// How long a long-running job computes before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 40.0;

/// Runs one job at a time. Starting a job cancels the previous one, and so does leaving the page.
#[derive(Clone, Copy)]
pub struct JobSlot(StoredValue<u32>);

pub struct Job {
    slot: JobSlot,
    id: u32,
    slice_start: f64,
}

impl JobSlot {
    pub fn new() -> JobSlot {
        JobSlot(StoredValue::new(0))
    }

    pub fn cancel(self) {
        self.0.update_value(|id| *id += 1);
    }

    pub fn start(self) -> Job {
        self.cancel();
        Job { slot: self, id: self.0.get_value(), slice_start: Date::now() }
    }
}

impl Job {
    pub fn is_cancelled(&self) -> bool {
        self.slot.0.try_get_value() != Some(self.id)
    }

    /// Whether the job has used up its time slice and should yield to the browser.
    pub fn is_slice_over(&self) -> bool {
        Date::now() - self.slice_start >= SLICE_MS
    }

    /// Hands control to the browser. Returns `None` if the job has been cancelled.
    pub async fn pause(&mut self) -> Option<()> {
        let timeout = Promise::new(&mut |resolve, _| drop(window().set_timeout_with_callback(&resolve)));
        let _ = JsFuture::from(timeout).await;
        self.slice_start = Date::now();
        (!self.is_cancelled()).then_some(())
    }
}

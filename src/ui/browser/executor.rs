//! Runs Leptos's effects, and stops each one when its owner ends.
//!
//! Leptos disposes a removed view's signals at once, but drops its nested effects one level per task. With the default
//! executor, an effect that is due in between still runs, and panics on a disposed signal.

use super::scope::spawn_for_app;
use any_spawner::{CustomExecutor, Executor, PinnedFuture, PinnedLocalFuture};
use leptos::prelude::*;
use std::future::poll_fn;
use std::task::Poll;

/// Call this before mounting the app, which would install the default executor.
pub fn install() {
    Executor::init_custom_executor(OwnedExecutor).expect("no executor is installed yet");
}

struct OwnedExecutor;

impl CustomExecutor for OwnedExecutor {
    fn spawn(&self, task: PinnedFuture<()>) {
        self.spawn_local(task);
    }

    fn spawn_local(&self, mut task: PinnedLocalFuture<()>) {
        // The current owner disposes this value together with its signals.
        let lifetime = StoredValue::new(());
        spawn_for_app(poll_fn(
            move |context| {
                if lifetime.is_disposed() { Poll::Ready(()) } else { task.as_mut().poll(context) }
            },
        ));
    }

    fn poll_local(&self) {}
}

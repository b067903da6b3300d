//! Two additions to Leptos signals and effects.

use leptos::prelude::*;

/// Runs `effect` now, and again whenever a signal that it read changes, until the current owner is disposed.
///
/// Unlike with `Effect::new`, the first run is synchronous, and all callers share one copy of the effect's code, which
/// keeps the initial download small.
pub fn render_effect(effect: impl FnMut() + 'static) {
    fn start(mut effect: Box<dyn FnMut()>) {
        StoredValue::new_local(RenderEffect::new(move |_: Option<()>| effect()));
    }
    start(Box::new(effect));
}

pub trait SetIfChanged<T> {
    /// Like `set`, but notifies subscribers only if the value differs. Does nothing if the signal was disposed.
    fn set_if_changed(&self, value: T);
}

impl<T: PartialEq, S: WithUntracked<Value = T> + Set<Value = T>> SetIfChanged<T> for S {
    fn set_if_changed(&self, value: T) {
        if self.try_with_untracked(|old| *old != value) == Some(true) {
            self.set(value);
        }
    }
}

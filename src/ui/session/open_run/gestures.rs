//! The commands behind gestures on the stage. A page can limit gestures, or repeat them in a second run.

use super::Session;
use crate::ui::browser::scope::on_cleanup_local;
use conclave_engine::sim::Fault;
use conclave_render::picture::Gesture;
use conclave_state::open_run::GestureCheck;
use leptos::prelude::*;
use std::cell::Cell;

#[derive(Default)]
pub(super) struct GestureState {
    check: Cell<Option<StoredValue<Box<GestureCheck>, LocalStorage>>>,
    twin: Cell<Option<Session>>,
    /// The number of gestures and menus that the run is waiting for.
    waits: Cell<u32>,
}

impl Session {
    /// Applies `gesture` to this run and to its twin.
    pub fn apply_gesture(self, gesture: &Gesture) {
        for session in self.with_twin() {
            session.apply_own_gesture(gesture);
        }
    }

    /// Applies `gesture` to this run alone. Returns whether the run changed.
    pub fn apply_own_gesture(self, gesture: &Gesture) -> bool {
        let check = self.state().gestures.check.get().and_then(|check| check.try_read_value());
        self.change(|run| run.apply_gesture(gesture, check.as_deref().map(Box::as_ref)))
    }

    /// Applies an action that the user chose on the stage. If the page suggested it, it is timed like the page's button.
    pub fn apply_stage_action(self, fault: Fault) {
        if self.state().is_guiding.get() {
            self.apply_button_action(fault);
        } else {
            self.apply_gesture(&Gesture::Apply(vec![fault]));
        }
    }

    /// Lets `check` refuse gestures, until the current owner ends.
    pub fn limit_gestures(self, check: Box<GestureCheck>) {
        self.state().gestures.check.set(Some(StoredValue::new_local(check)));
    }

    /// Makes two compared runs twins, so that a gesture on either stage applies to both.
    pub fn pair_with(self, other: Session) {
        self.state().gestures.twin.set(Some(other));
        other.state().gestures.twin.set(Some(self));
    }

    /// This session, followed by its twin if it has one.
    pub fn with_twin(self) -> impl Iterator<Item = Session> {
        std::iter::once(self).chain(self.state().gestures.twin.get())
    }

    /// Stops simulated time until the current owner ends, without changing whether the run is playing.
    pub fn wait(self) {
        for state in self.with_twin().map(Session::state) {
            state.gestures.waits.update(|waits| waits + 1);
            on_cleanup_local(move || state.gestures.waits.update(|waits| waits - 1));
        }
    }

    pub fn is_waiting(self) -> bool {
        self.state().gestures.waits.get() > 0
    }
}

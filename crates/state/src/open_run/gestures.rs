//! Applies a gesture on the stage: all of its actions or none, as one undo step.

use super::OpenRun;
use crate::gesture_plan::plans;
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::sim::{Fault, Initiator};
use conclave_render::picture::Gesture;
use conclave_text::t;

/// Given a run before and after a gesture, gives the reason to refuse the gesture, if there is one.
pub type GestureCheck = dyn Fn(&Recording, &Recording) -> Option<String>;

impl OpenRun {
    /// Applies the first way to carry out `gesture` that passes `check`, or else shows a notice. Returns whether the
    /// run changed.
    pub fn apply_gesture(&mut self, gesture: &Gesture, check: Option<&GestureCheck>) -> bool {
        let mut refusal = None;
        for faults in plans(self.sim(), gesture) {
            match check.and_then(|check| check(&self.continued_with(&[]), &self.continued_with(&faults))) {
                Some(reason) => refusal = refusal.or(Some(reason)),
                None => return self.apply_actions(faults),
            }
        }
        self.show_notice(refusal.unwrap_or_else(|| t!("gesture-no-effect").into()));
        false
    }

    /// The recording after applying `faults` now, which discards any later actions.
    fn continued_with(&self, faults: &[Fault]) -> Recording {
        let mut recording = self.recording().clone();
        let sim = self.sim();
        let played = sim.history().actions.iter().filter(|action| action.initiator == Initiator::User).count();
        recording.actions.truncate(played);
        let at = sim.now();
        let after_steps = sim.steps_this_instant();
        recording.actions.extend(faults.iter().map(|fault| UserAction { at, after_steps, fault: fault.clone() }));
        recording
    }
}

//! Times the pause that the hints suggest, so that the paused leader holds back a write.

use super::Session;
use super::suggestion::is_timed_pause;
use conclave_engine::sim::{Fault, Target};
use conclave_learn::stale_write::advance_to_next_write;
use conclave_text::t;

impl Session {
    /// Applies the action of a clicked button. If it is the leader pause that the app is suggesting, first advances the
    /// run until the leader is about to write to the store.
    pub fn apply_button_action(&self, fault: Fault) {
        let mut paused_before_write = None;
        if let Fault::Pause(Target::Process(node)) = fault
            && is_timed_pause(*self, node)
        {
            self.update_player(|player| paused_before_write = advance_to_next_write(player, node).then_some(node));
        }
        self.apply_action(fault);
        if let Some(node) = paused_before_write {
            self.show_notice(self.with_names(t!("controls-paused-before-write", node)));
        }
    }
}

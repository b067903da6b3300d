//! Applies, undoes and redoes the user's actions.

use super::OpenRun;
use conclave_engine::sim::{Changes, Fault, ProcessId, Target};
use conclave_formats::{ClusterGrowth, Setup};
use conclave_learn::stale_write::advance_to_next_write;
use conclave_text::messages::run_status::run_name;
use conclave_text::{describe_fault, t, with_names};

impl OpenRun {
    pub fn action_count(&self) -> usize {
        self.recording().actions.len()
    }

    /// Applies a user action now. Acting in the past starts a new branch.
    pub fn apply_action(&mut self, fault: Fault) {
        let (words, sim) = (self.words(), self.sim());
        let target = fault.target().and_then(|target| sim.kernel().resolve(target)).map(Target::Process);
        let announcement = t!("announce-user-action", action = describe_fault(&words, sim, &fault, target));
        self.rewind_announcements();
        let outcome = self.player.apply_action(fault);
        if let Some(reason) = outcome.rejection {
            self.refresh(Changes::all());
            return self.show_notice(t!("notice-no-effect", reason = words.name("reason", reason.0)));
        }
        self.is_own_run = true;
        // The user didn't pause the run, so acting on it continues it.
        if self.hold.take().is_some() {
            self.set_playing(true);
        }
        self.refresh(Changes::all());
        self.announce(announcement);
        if outcome.previous_branch.is_some()
            && let Some(previous) = self.player.branches().last()
        {
            self.show_notice(t!("notice-run-branched", name = run_name(&previous.name, previous.number)));
        }
    }

    /// Advances until the leader `node` is about to write to the store, and pauses it there with the write held back.
    pub fn pause_before_write(&mut self, node: ProcessId) {
        let is_about_to_write = advance_to_next_write(&mut self.player, node);
        self.finish_jump();
        self.apply_action(Fault::Pause(Target::Process(node)));
        if is_about_to_write {
            self.show_notice(with_names(self.sim(), t!("controls-paused-before-write", node)));
        }
    }

    /// Adds a node as planned by `grow_cluster`, and tells the user how.
    pub fn add_node(&mut self, growth: ClusterGrowth) {
        match growth {
            ClusterGrowth::Join(action) => self.apply_action(action),
            ClusterGrowth::Extend(player) => {
                let setup = Setup { scenario: player.recording().scenario.clone(), builtin: None };
                let node = ProcessId::Node(setup.scenario.nodes);
                self.replace_run(*player, setup);
                self.show_notice(t!("add-node-joining", node));
            }
            ClusterGrowth::Restart(setup) => {
                let count = setup.scenario.nodes;
                self.start_run(*setup);
                self.show_notice(t!("add-node-restarted", count));
            }
        }
    }

    /// Takes back the latest action, if there is one. Unlike `undo`, this ignores text edits.
    pub fn undo_action(&mut self) {
        if self.player.can_undo() {
            self.player.undo();
            self.finish_jump();
            self.rewind_announcements();
            self.announce(t!("announce-undone").into());
        }
    }

    /// Repeats the action that was undone last, if there is one. Unlike `redo`, this ignores text edits.
    pub fn redo_action(&mut self) {
        if self.player.can_redo() {
            self.player.redo();
            self.finish_jump();
            self.rewind_announcements();
            self.announce(t!("announce-redone").into());
        }
    }
}

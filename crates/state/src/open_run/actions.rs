//! Applies, undoes and redoes the user's actions.

use super::OpenRun;
use conclave_engine::sim::{Changes, Fault, ProcessId, Target};
use conclave_formats::{ClusterGrowth, Setup};
use conclave_learn::stale_write::advance_to_next_write;
use conclave_text::messages::run_status::run_name;
use conclave_text::{describe_fault, describe_refusal, t, with_names};

impl OpenRun {
    pub fn action_count(&self) -> usize {
        self.recording().actions.len()
    }

    /// Applies a user action now. Acting in the past starts a new branch.
    pub fn apply_action(&mut self, fault: Fault) {
        self.apply_actions(vec![fault]);
    }

    /// Applies several actions as one undo step. Returns whether any of them had an effect, or may have one once the
    /// unfinished work is done.
    pub(super) fn apply_actions(&mut self, faults: Vec<Fault>) -> bool {
        if self.work_progress().is_some() {
            self.after_work(|run| {
                run.apply_actions(faults);
            });
            return true;
        }
        let (words, branch) = (self.words(), self.player.branch_number());
        let delivers = faults.iter().any(|fault| matches!(fault, Fault::Deliver(_)));
        let first_event = self.sim().event_count();
        let (mut applied, mut rejection) = (Vec::new(), None);
        self.rewind_announcements();
        for fault in faults {
            let target = fault.target().and_then(|target| self.sim().resolve(target));
            let description = describe_fault(&words, self.sim(), &fault, target.map(Target::Process));
            let recipient = fault.recipient().and_then(|target| self.sim().resolve(target));
            rejection = self.player.apply_action(fault).rejection.map(|reason| (recipient, reason));
            applied.extend(rejection.is_none().then_some(description));
        }
        if applied.is_empty() {
            self.refresh(Changes::all());
            if let Some((target, reason)) = rejection {
                self.show_notice(describe_refusal(&words, self.sim(), target, reason));
            }
            return false;
        }
        self.undo_groups.record(self.now(), self.action_count() - applied.len()..self.action_count());
        if self.is_stepping() {
            self.complete_step(first_event);
        } else if delivers {
            // The message is due now, and arrives even if the run is paused.
            self.player.advance(0);
        }
        self.is_own_run = true;
        // The user didn't pause the run, so acting on it continues it.
        if self.hold.take().is_some() {
            self.set_playing(true);
        }
        self.refresh(Changes::all());
        // The first row of an account has already named the action.
        let accounts = self.sim().accounts();
        let began = accounts.latest_failover().map(|it| it.began).max(accounts.current_stall().map(|it| it.began));
        let answer = self.headline.account.as_ref().filter(|it| it.is_answer()).and_then(|it| it.rows[0].mark);
        let is_answered = answer.is_some_and(|mark| mark.at == self.now());
        if self.is_captioned || !is_answered && began.is_none_or(|began| began.event < first_event) {
            self.announce(t!("announce-user-action", action = applied.join(", ")));
        }
        if self.player.branch_number() != branch
            && let Some(previous) = self.player.branches().last()
        {
            self.show_notice(t!("notice-run-branched", name = run_name(&previous.name, previous.number)));
        }
        true
    }

    /// Advances until the leader `node` is about to write to the store, and pauses it there with the write held back.
    pub fn pause_before_write(&mut self, node: ProcessId) {
        self.after_work(move |run| {
            let is_about_to_write = advance_to_next_write(&mut run.player, node);
            run.finish_jump();
            run.apply_action(Fault::Pause(Target::Process(node)));
            if is_about_to_write {
                run.announce(with_names(run.sim(), t!("controls-paused-before-write", node)));
            }
        });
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
                self.start_own_run(*setup);
                self.show_notice(t!("add-node-restarted", count));
            }
        }
    }

    /// The number of actions that `undo_action` would take back.
    pub fn undo_size(&self) -> usize {
        let (last, count) = (self.recording().actions.last(), self.action_count());
        last.map_or(0, |last| count - self.undo_groups.around(last.at, count - 1).start)
    }

    /// Takes back the latest action or gesture, if there is one. Unlike `undo`, this ignores text edits.
    pub fn undo_action(&mut self) {
        if self.player.can_undo() {
            let kept = self.action_count() - self.undo_size();
            if !self.undo_step() {
                while self.action_count() > kept {
                    self.player.undo();
                }
            }
            self.finish_jump();
            self.rewind_announcements();
            self.announce(t!("announce-undone").into());
        }
    }

    /// Repeats the action that was undone last, if there is one. Unlike `redo`, this ignores text edits.
    pub fn redo_action(&mut self) {
        if let Some(next) = self.player.redo_stack().last() {
            let group = self.undo_groups.around(next.at, self.action_count());
            if self.is_stepping() {
                self.redo_step(group.end);
            }
            while self.action_count() < group.end && self.player.can_redo() {
                self.player.redo();
            }
            self.finish_jump();
            self.rewind_announcements();
            self.announce(t!("announce-redone").into());
        }
    }
}

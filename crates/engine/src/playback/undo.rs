//! Applies user actions to a run, with undo and redo.

use super::checkpoints::Checkpoint;
use super::player::Player;
use super::recording::UserAction;
use crate::sim::{Changes, Fault, Initiator, Reason, Target};

const MAX_REDO: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActionOutcome {
    pub changes: Changes,
    /// The reason that the action was rejected. A rejected action leaves the run unchanged.
    pub rejection: Option<Reason>,
    /// If the user acted after rewinding, the number of the branch in which the rest of the original run was saved.
    pub previous_branch: Option<u32>,
}

/// Whether undo treats two actions as one. This is the case for a forced split vote, which times out several nodes at
/// the same instant, in ID order.
fn is_same_undo_group(previous: &UserAction, next: &UserAction) -> bool {
    match (&previous.fault, &next.fault) {
        (Fault::TimeoutNow(Target::Process(node)), Fault::TimeoutNow(Target::Process(next_node))) => {
            previous.at == next.at && node < next_node
        }
        _ => false,
    }
}

impl Player {
    /// Applies a user action at the playback position. After a rewind, the rest of the original run is saved as a
    /// branch.
    pub fn apply_action(&mut self, fault: Fault) -> ActionOutcome {
        let checkpoint = Checkpoint::capture(self.simulation.as_mut(), &self.scheduler);
        let first_event = self.simulation.event_count();
        let action_count = self.simulation.history().actions.len();
        let steps_now = self.simulation.kernel().steps_this_instant;
        let changes = self.simulation.inject(Initiator::User, &fault);
        if let Some(reason) = self.rejection_since(first_event, &fault) {
            let mut history = std::mem::take(self.simulation.history_mut());
            history.rewind(first_event, action_count, checkpoint.digest);
            self.simulation = checkpoint.simulation;
            *self.simulation.history_mut() = history;
            return ActionOutcome { changes: Changes::default(), rejection: Some(reason), previous_branch: None };
        }
        let previous_branch = (!self.is_live()).then(|| self.branch_here());
        self.discard_future(first_event);
        self.redo_stack.clear();
        self.recording.actions.push(UserAction { at: self.now(), after_steps: steps_now, fault });
        self.finish_action(&changes);
        ActionOutcome { changes, rejection: None, previous_branch }
    }

    pub fn can_undo(&self) -> bool {
        !self.recording.actions.is_empty()
    }

    /// The action that `undo` would revert.
    pub fn last_action(&self) -> Option<&Fault> {
        self.recording.actions.last().map(|action| &action.fault)
    }

    /// Whether recorded user actions are still ahead of the current moment.
    pub fn has_pending_actions(&self) -> bool {
        self.scheduler.next_action < self.recording.actions.len()
    }

    pub fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// The undone actions. The last one is redone first.
    pub fn redo_stack(&self) -> &[UserAction] {
        &self.redo_stack
    }

    /// Restores the redo stack from an earlier player of the same run.
    pub fn restore_redo_stack(&mut self, redo_stack: Vec<UserAction>) {
        self.redo_stack = redo_stack;
        self.redo_stack.truncate(MAX_REDO);
    }

    /// Removes the last user action and everything after it, and rewinds to the moment before it.
    pub fn undo(&mut self) -> Option<Changes> {
        let boundary = self.recording.actions.windows(2).rposition(|pair| !is_same_undo_group(&pair[0], &pair[1]));
        self.undo_after(boundary.map_or(0, |index| index + 1))
    }

    /// Removes all but the first `keep_count` user actions, and rewinds to the moment before the removed ones.
    pub fn undo_after(&mut self, keep_count: usize) -> Option<Changes> {
        let first_undone = self.recording.actions.get(keep_count)?.clone();
        let actions = std::mem::take(&mut self.recording.actions);
        self.replace_actions(&actions, actions[..keep_count].to_vec());
        self.seek_action_position(first_undone.at, first_undone.after_steps);
        self.furthest = self.moment();
        // Reversed, so that the earliest action is redone first.
        self.redo_stack.extend(actions[keep_count..].iter().rev().cloned());
        let excess = self.redo_stack.len().saturating_sub(MAX_REDO);
        self.redo_stack.drain(..excess);
        Some(Changes::all())
    }

    /// Reapplies the most recently undone action.
    pub fn redo(&mut self) -> Option<Changes> {
        let mut changes = self.redo_one()?;
        while let ([.., next], Some(last)) = (&self.redo_stack[..], self.recording.actions.last())
            && is_same_undo_group(last, next)
        {
            changes = self.redo_one()?;
        }
        Some(changes)
    }

    /// Like `redo`, but never reapplies more than one action.
    pub fn redo_one(&mut self) -> Option<Changes> {
        let action = self.redo_stack.pop()?;
        self.seek_action_position(action.at, action.after_steps);
        let first_event = self.simulation.event_count();
        self.discard_future(first_event);
        let changes = self.simulation.inject(Initiator::User, &action.fault);
        self.recording.actions.push(action);
        self.finish_action(&changes);
        Some(Changes::all())
    }

    /// Discards the part of the run after the playback position: its user actions, checkpoints, milestones and timeline
    /// data. `first_event` is the ID of the first simulation event to discard.
    fn discard_future(&mut self, first_event: u64) {
        self.recording.actions.truncate(self.scheduler.next_action);
        self.checkpoints.discard_after(self.scheduler.steps);
        self.truncate_indexes(first_event);
        self.furthest = self.moment();
    }

    fn finish_action(&mut self, changes: &Changes) {
        self.scheduler.record_action(changes, self.simulation.now());
        self.after_step(changes);
    }

    /// Why `fault` had no effect, judging by the events from `first_event` on, or `None` if it took effect. A node that
    /// rejects a command logs only one event.
    fn rejection_since(&self, first_event: u64, fault: &Fault) -> Option<Reason> {
        let history = self.simulation.history();
        let not_applied = self.simulation.current_action().is_none();
        let reason = history.event(first_event).and_then(|event| event.reason);
        let was_declined = (fault.is_admin_command() || fault.changes_members()) && history.end() == first_event + 1;
        if not_applied { reason.or(Some(Reason("nobody_fits"))) } else { reason.filter(|_| was_declined) }
    }

    /// Replaces the recorded actions and rewinds to a checkpoint before the first difference between the two lists.
    pub(super) fn replace_actions(&mut self, old: &[UserAction], new: Vec<UserAction>) {
        let common_prefix = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
        for list in [old, &new] {
            if let Some(action) = list.get(common_prefix) {
                self.checkpoints.discard_since(action, common_prefix);
            }
        }
        self.recording.actions = new;
        let steps = self.scheduler.steps;
        self.restore_checkpoint(|_, checkpoint_steps| checkpoint_steps <= steps);
        self.truncate_indexes(self.simulation.event_count());
    }
}

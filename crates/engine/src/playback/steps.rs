//! Steps: the actions of a user who chooses one event at a time.
//!
//! Steps are ordinary actions. They form a sequence as long as no time passes between them, except during a
//! `Fault::Hold`. A `Fault::Flush` belongs to the step before it.

use super::headless;
use super::player::Player;
use super::recording::{Recording, UserAction};
use super::scheduler::NextStep;
use crate::sim::{DEFAULT_CAPACITY, END_OF_TIME, EventId, EventKind, Fault, Initiator, Micros, Simulation};
use std::ops::Range;

/// A step that has been played.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The position in its sequence, starting at 1.
    pub number: usize,
    pub fault: Fault,
    /// The event of the action, and everything that followed from it.
    pub events: Range<EventId>,
}

impl UserAction {
    pub fn ends_at(&self) -> Micros {
        self.at.saturating_add(if let Fault::Hold(duration) = self.fault { duration } else { 0 })
    }

    pub fn starts_step(&self) -> bool {
        !matches!(self.fault, Fault::Flush(_))
    }
}

fn is_same_sequence(previous: &UserAction, next: &UserAction) -> bool {
    previous.ends_at() == next.at
}

impl Recording {
    /// The indexes of the actions in each sequence that was made step by step. Dropping a single message isn't one.
    pub fn step_sequences(&self) -> impl Iterator<Item = Range<usize>> {
        let mut end = 0;
        self.actions.chunk_by(is_same_sequence).filter_map(move |actions| {
            end += actions.len();
            let is_single_message = matches!(actions, [UserAction { fault: Fault::Deliver(_) | Fault::Drop(_), .. }]);
            let has_choice = actions.iter().any(|action| action.fault.chooses_event());
            (has_choice && !is_single_message).then_some(end - actions.len()..end)
        })
    }

    /// The time at which the last action ends, if it was made step by step.
    pub fn steps_end(&self) -> Option<Micros> {
        self.step_sequences().last().filter(|steps| steps.end == self.actions.len())?;
        self.actions.last().map(UserAction::ends_at)
    }
}

impl Player {
    /// The number of user actions before the playback position.
    pub fn played_actions(&self) -> usize {
        self.scheduler.next_action
    }

    /// The index and the time of the next action that was made step by step.
    pub fn next_step(&self) -> Option<(usize, Micros)> {
        let played = self.played_actions();
        let sequence =
            self.has_pending_actions().then(|| self.recording.step_sequences().find(|it| it.end > played))??;
        let index = sequence.start.max(played);
        Some((index, self.recording.actions[index].at))
    }

    /// Whether the playback position is within a sequence that was made step by step, or at its end.
    pub fn is_among_steps(&self) -> bool {
        self.current_step()
            .is_some_and(|index| self.recording.step_sequences().any(|sequence| sequence.contains(&index)))
    }

    /// The index of the action with which the latest step began, unless time has passed since that step.
    pub fn current_step(&self) -> Option<usize> {
        let played = &self.recording.actions[..self.played_actions()];
        played.last().filter(|last| last.ends_at() >= self.now())?;
        played.iter().rposition(UserAction::starts_step)
    }

    /// Plays the events that follow from the latest action, up to the next step.
    pub fn finish_step(&mut self) {
        let Some(last) = self.played_actions().checked_sub(1) else { return };
        let actions = &self.recording.actions;
        let end = actions[last].ends_at().clamp(self.now(), END_OF_TIME);
        match (last + 1..actions.len())
            .find(|&next| actions[next].starts_step())
            .filter(|&next| actions[next].at <= end)
        {
            Some(next) => self.seek_action(next),
            None => drop(self.advance(end - self.now())),
        }
    }

    /// Plays the step that begins with the action at `index`.
    pub fn play_step(&mut self, index: usize) {
        self.seek_action(index);
        self.step();
        self.finish_step();
    }

    /// Moves to just before the action at `index`.
    pub fn seek_action(&mut self, index: usize) {
        let at = self.recording.actions[index].at;
        if self.played_actions() > index {
            self.restore_checkpoint(|checkpoint, steps| checkpoint.now() < at || steps == 0);
        }
        while let Some((_, next)) = self.scheduler.peek(self.simulation.as_ref(), &self.recording.actions)
            && (next != NextStep::User || self.played_actions() < index)
        {
            self.step();
        }
        self.simulation.advance_to(at.max(self.now()));
    }

    /// The steps that have led to the playback position, as far as the history still has their events.
    pub fn played_steps(&self) -> Vec<Step> {
        let played = &self.recording.actions[..self.played_actions()];
        let sequence = played.chunk_by(is_same_sequence).next_back().filter(|_| self.current_step().is_some());
        let count = sequence.unwrap_or_default().iter().filter(|action| action.starts_step()).count();
        let history = self.sim().history();
        let starts = history.events().rev().filter_map(|event| {
            let EventKind::Action { index } = event.kind else { return None };
            let action = history.actions.get(index as usize)?;
            let is_step = action.initiator == Initiator::User && !matches!(action.fault, Fault::Flush(_));
            is_step.then_some((event.id, &action.fault))
        });
        let mut end = history.end();
        let step = |(number, (start, fault)): (usize, (EventId, &Fault))| Step {
            number,
            fault: fault.clone(),
            events: start..std::mem::replace(&mut end, start),
        };
        let mut steps: Vec<Step> = (1..=count).rev().zip(starts).map(step).collect();
        steps.reverse();
        steps
    }

    /// Applies `fault` to a copy of the run, and plays the copy for up to `duration` or until `should_continue` is false
    /// after a step. The history of the copy starts with the action.
    pub fn try_action(
        &mut self,
        fault: &Fault,
        duration: Micros,
        should_continue: &mut dyn FnMut(&dyn Simulation) -> bool,
    ) -> Box<dyn Simulation> {
        let (mut copy, mut scheduler) = (self.simulation.checkpoint(), self.scheduler.clone());
        copy.enable_history(DEFAULT_CAPACITY);
        copy.history_mut().actions.clone_from(&self.sim().history().actions);
        let changes = copy.inject(Initiator::User, fault);
        scheduler.record_action(&changes, copy.now());
        headless::run(copy.as_mut(), &mut scheduler, &[], self.now().saturating_add(duration), should_continue);
        copy
    }
}

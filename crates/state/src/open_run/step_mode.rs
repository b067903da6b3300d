//! Step by step: time stands still, and each action is one step. `step_commands` has what only the step list needs.

use super::OpenRun;
use conclave_engine::sim::{EventId, Fault, MILLISECOND, Micros, Node, Target};

/// The real time for which playback shows each step.
const STEP_DURATION: Micros = 1_400 * MILLISECOND;
/// A write can start another one. A step includes at most this many rounds.
const MAX_FLUSHES: usize = 8;

#[derive(Default)]
pub(super) struct StepMode {
    pub is_on: bool,
    /// Whether the page lets the user make steps. Other pages only play them back.
    pub is_offered: bool,
    /// The real time until playback moves on from the current step.
    pub time_left: Micros,
}

impl OpenRun {
    pub fn is_stepping(&self) -> bool {
        self.step_mode.is_on
    }

    pub fn offers_steps(&self) -> bool {
        self.step_mode.is_offered
    }

    pub fn offer_steps(&mut self) {
        self.step_mode.is_offered = true;
    }

    /// Takes back `offer_steps`, and stops going step by step.
    pub fn withdraw_steps(&mut self) {
        if self.step_mode.is_offered {
            self.step_mode = StepMode::default();
        }
    }

    /// Starts or stops going step by step. Starting pauses the run.
    pub fn set_stepping(&mut self, is_on: bool) {
        if is_on {
            self.set_playing(false);
            if !self.player.has_pending_actions() {
                // Events that are due at this instant would otherwise become part of the first step.
                self.player.advance(0);
            }
        }
        self.step_mode.is_on = is_on;
        self.finish_jump();
    }

    /// Stops going step by step, and skips any recorded steps, which would turn it on again.
    pub fn leave_steps(&mut self) {
        while self.is_at_steps()
            && let Some((index, _)) = self.player.next_step().filter(|&(_, at)| at <= self.now())
        {
            self.player.play_step(index);
        }
        self.set_stepping(false);
    }

    /// Whether the playback position is among steps or just before them.
    pub(super) fn is_at_steps(&self) -> bool {
        self.player.is_among_steps() || self.player.next_step().is_some_and(|(_, at)| at == self.now())
    }

    /// Call this after a seek to a time. The start of a run is before the steps that were made at time 0.
    pub(super) fn rewind_steps_at_start(&mut self) {
        if self.now() == 0 && self.player.is_among_steps() {
            self.player.seek_action(0);
        }
    }

    /// Plays the rest of the step that began with the event `first`, including the disk writes that it waits for.
    pub(super) fn complete_step(&mut self, first: EventId) {
        self.player.finish_step();
        for _ in 0..MAX_FLUSHES {
            let sim = self.sim();
            let events = sim.history().events().rev().take_while(|event| event.id >= first && event.at == sim.now());
            let is_writing = |node: &Node| node.is_working() && node.disk().busy_until > sim.now();
            let writer = events.map(|event| sim.node(event.process)).find(is_writing).map(Node::id);
            let Some(writer) = writer else { return };
            self.player.apply_action(Fault::Flush(Target::Process(writer)));
            self.player.finish_step();
        }
    }

    /// Spends a frame on steps that were made at the current instant, one after another. Returns false if there are
    /// none, so that time can pass.
    pub(super) fn play_steps(&mut self, wall_time: Micros) -> bool {
        self.step_mode.time_left = self.step_mode.time_left.saturating_sub(wall_time);
        if self.step_mode.is_on && self.step_mode.time_left > 0 {
            return true;
        }
        let next = self.player.next_step().filter(|&(_, at)| at <= self.now());
        if let Some((index, _)) = next {
            self.player.play_step(index);
            if self.step_mode.is_offered && !self.player.has_pending_actions() {
                // What follows the last step is nobody's choice, so it takes another press of Play.
                self.set_playing(false);
            } else {
                self.step_mode.time_left = STEP_DURATION;
            }
        }
        if next.is_some() || self.step_mode.is_on {
            self.step_mode.is_on = next.is_some();
            self.finish_jump();
        }
        next.is_some()
    }

    /// Takes back the step that is on display, and any later ones. Returns false if there is none.
    pub(super) fn undo_step(&mut self) -> bool {
        let Some(index) = self.player.current_step().filter(|_| self.is_stepping()) else { return false };
        let at = self.recording().actions[index].at;
        self.player.undo_after(self.undo_groups.around(at, index).start).is_some()
    }

    /// Repeats the undone actions up to the index `end`, and the disk writes that belong to them.
    pub(super) fn redo_step(&mut self, end: usize) {
        while let Some(next) = self.player.redo_stack().last()
            && (self.action_count() < end || matches!(next.fault, Fault::Flush(_)))
        {
            self.player.redo_one();
        }
        self.player.finish_step();
    }
}

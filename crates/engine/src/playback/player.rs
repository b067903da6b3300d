//! Interactive playback of a recording. The player owns the simulation, and the web app accesses it through the player.

use super::branches::Branches;
use super::checkpoints::{Checkpoint, Checkpoints};
use super::milestones::{Milestone, Milestones};
use super::recording::{Recording, UserAction};
use super::replay_digests::{DigestSample, DigestTrail};
use super::scheduler::{NextStep, Scheduler};
use super::timeline::TimelineIndex;
use crate::scenarios::{Caption, Figure, ScenarioError};
use crate::sim::{Changes, DEFAULT_CAPACITY, END_OF_TIME, EventId, Micros, Simulation};

/// An exact position in a run: the time and the number of scheduler steps executed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Moment {
    pub at: Micros,
    pub steps: u64,
}

impl Moment {
    /// Whether a step that is `due` after `done` others comes before this position. The count only divides the last
    /// instant, so a run that has changed since the position was saved still reaches its time.
    pub(super) fn includes(self, due: Micros, done: u64) -> bool {
        due < self.at || due == self.at && done != self.steps
    }
}

pub struct Player {
    pub(super) simulation: Box<dyn Simulation>,
    pub(super) recording: Recording,
    pub(super) scheduler: Scheduler,
    pub(super) checkpoints: Checkpoints,
    pub(super) milestones: Milestones,
    pub(super) timeline: TimelineIndex,
    /// Whether each step's events are added to `timeline`.
    pub(super) has_timeline: bool,
    pub(super) digest_trail: DigestTrail,
    /// The furthest position that playback has reached on the active branch. Rewinding doesn't change it.
    pub(super) furthest: Moment,
    /// The moment before the last call to `step`, if nothing has run since. `step_back` returns to it.
    pub(super) step_origin: Option<Moment>,
    pub(super) redo_stack: Vec<UserAction>,
    pub(super) branches: Branches,
}

impl Player {
    /// Creates a player at the start of the recording.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(recording: Recording) -> Result<Player, ScenarioError> {
        let mut player = Player::without_timeline(recording)?;
        player.enable_timeline();
        Ok(player)
    }

    /// Creates a player that collects no data for drawing the timeline until `enable_timeline` is called.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn without_timeline(recording: Recording) -> Result<Player, ScenarioError> {
        let mut simulation = recording.scenario.open_with_history(DEFAULT_CAPACITY)?;
        let scheduler = Scheduler::new(&recording);
        let checkpoints = Checkpoints::new(Checkpoint::capture(simulation.as_mut(), &scheduler));
        let mut player = Player {
            simulation,
            recording,
            scheduler,
            checkpoints,
            milestones: Milestones::default(),
            timeline: TimelineIndex::default(),
            has_timeline: false,
            digest_trail: DigestTrail::default(),
            furthest: Moment::default(),
            step_origin: None,
            redo_stack: Vec::new(),
            branches: Branches::default(),
        };
        player.milestones.update(player.simulation.as_ref(), true);
        Ok(player)
    }

    pub fn sim(&self) -> &dyn Simulation {
        self.simulation.as_ref()
    }

    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Replaces the scenario's captions and figure, which never affect the run.
    pub fn set_figure(&mut self, captions: Vec<Caption>, figure: Option<Figure>) {
        (self.recording.scenario.captions, self.recording.scenario.figure) = (captions, figure);
    }

    pub fn now(&self) -> Micros {
        self.simulation.now()
    }

    /// The latest simulated time that playback has reached on the active branch, even if it has since been rewound.
    pub fn furthest_time(&self) -> Micros {
        self.furthest.at
    }

    /// The furthest time and step count that playback has reached on the active branch, even if it has since been
    /// rewound.
    pub fn furthest_moment(&self) -> Moment {
        self.furthest
    }

    /// Whether playback is at the furthest point played so far, so that the next step is not a replay.
    pub fn is_live(&self) -> bool {
        self.moment() >= self.furthest
    }

    /// The notable events played so far, such as elections and faults, in chronological order. Omits denied votes and
    /// commits.
    pub fn milestones(&self) -> &[Milestone] {
        self.milestones.list()
    }

    /// Starts collecting timeline data. Replays the run so far, because the simulation discards delivered messages.
    pub fn enable_timeline(&mut self) {
        if std::mem::replace(&mut self.has_timeline, true) {
            return;
        }
        let (current, step_origin) = (self.moment(), self.step_origin);
        if current.steps == 0 {
            return self.timeline.update(self.simulation.as_ref());
        }
        self.restore_checkpoint(|_, steps| steps == 0);
        self.timeline.update(self.simulation.as_ref());
        self.play_to(current.at, |player| player.scheduler.steps == current.steps);
        self.simulation.advance_to(current.at);
        self.step_origin = step_origin;
    }

    /// The data for drawing the timeline: node roles and messages, as far as the run has been played.
    pub fn timeline(&self) -> &TimelineIndex {
        &self.timeline
    }

    /// Discards the milestones (notable events), history hashes and timeline data recorded from `event` on.
    pub(super) fn truncate_indexes(&mut self, event: EventId) {
        self.milestones.truncate(event);
        self.digest_trail.truncate(event);
        self.timeline.truncate(event);
    }

    /// Hashes of the event history, sampled over the run played so far, for detecting whether a replay diverges.
    pub fn digest_trail(&self) -> &[DigestSample] {
        self.digest_trail.samples()
    }

    pub fn checkpoint_count(&self) -> usize {
        self.checkpoints.count()
    }

    /// Plays forward by `duration` of simulated time.
    pub fn advance(&mut self, duration: Micros) -> Changes {
        let until = self.now().saturating_add(duration).min(END_OF_TIME);
        self.play_to(until, |_| false)
    }

    /// Like `advance`, but stops right after a step for which `should_stop` returns true.
    pub fn advance_until(&mut self, duration: Micros, should_stop: &dyn Fn(&dyn Simulation) -> bool) -> Changes {
        let until = self.now().saturating_add(duration).min(END_OF_TIME);
        self.play_to(until, |player| should_stop(player.sim()))
    }

    /// Executes the next event, script entry or recorded user action.
    pub fn step(&mut self) -> Changes {
        let origin = self.moment();
        let changes = self.step_if_due(END_OF_TIME).unwrap_or_default();
        self.step_origin = (self.scheduler.steps > origin.steps).then_some(origin);
        changes
    }

    /// Whether a script entry or a recorded user action is due at a known time.
    pub fn has_scheduled_action(&self) -> bool {
        self.scheduler.has_scheduled_action(&self.recording.actions)
    }

    pub fn moment(&self) -> Moment {
        Moment { at: self.now(), steps: self.scheduler.steps }
    }

    /// Plays to time `until`, or until `should_stop` returns true after a step.
    pub(super) fn play_to(&mut self, until: Micros, should_stop: impl Fn(&Player) -> bool) -> Changes {
        let mut changes = Changes::default();
        while let Some(step_changes) = self.step_if_due(until) {
            changes.merge(step_changes);
            if should_stop(self) {
                return changes;
            }
        }
        self.wait_until(until);
        changes
    }

    /// Advances the clock. No step may be due before `at`.
    pub(super) fn wait_until(&mut self, at: Micros) {
        self.simulation.advance_to(at);
        self.furthest = self.furthest.max(self.moment());
    }

    pub(super) fn step_if_due(&mut self, until: Micros) -> Option<Changes> {
        let actions = &self.recording.actions;
        let next = self.scheduler.peek(self.simulation.as_ref(), actions).filter(|&(at, _)| at <= until)?;
        Some(self.execute(next))
    }

    /// Executes the step that the scheduler has found to be `next`.
    pub(super) fn execute(&mut self, next: (Micros, NextStep)) -> Changes {
        let changes = self.scheduler.execute(self.simulation.as_mut(), &self.recording.actions, next);
        self.after_step(&changes);
        changes
    }

    pub(super) fn after_step(&mut self, changes: &Changes) {
        self.milestones.update(self.simulation.as_ref(), changes.verdicts);
        if self.has_timeline {
            self.timeline.update(self.simulation.as_ref());
        }
        self.digest_trail.update(self.simulation.as_ref());
        if self.checkpoints.is_due(self.simulation.as_ref(), self.scheduler.steps) {
            self.checkpoints.push(Checkpoint::capture(self.simulation.as_mut(), &self.scheduler));
        }
        self.step_origin = None;
        self.furthest = self.furthest.max(self.moment());
    }
}

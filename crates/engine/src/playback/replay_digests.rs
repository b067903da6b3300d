//! Samples of the history digest along a run. A replay on another machine or engine revision uses them to detect
//! whether and when it diverges.

use super::bounded_seek::{is_overloaded, step_budget};
use super::headless;
use super::recording::Recording;
use super::scheduler::Scheduler;
use crate::sim::{END_OF_TIME, EventId, Micros, Simulation};

/// Version of the engine's behavior, stored in share links. Increment it whenever a fix changes how a recording plays.
pub const ENGINE_REVISION: u32 = 20;

/// Maximum number of history digests (hashes) kept per run. At this limit, every other one is dropped and the sampling
/// interval doubles.
pub const MAX_SAMPLES: usize = 32;

/// Initial number of events between two samples of the history digest (a hash of the events so far).
const INITIAL_INTERVAL: EventId = 16;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DigestSample {
    /// Number of events from the start of the run that are hashed into `digest`.
    pub events: EventId,
    pub digest: u8,
}

#[derive(Clone, Debug)]
pub struct DigestTrail {
    samples: Vec<DigestSample>,
    interval: EventId,
}

impl Default for DigestTrail {
    fn default() -> DigestTrail {
        DigestTrail { samples: Vec::new(), interval: INITIAL_INTERVAL }
    }
}

impl DigestTrail {
    /// The sampled hashes of the event history, in chronological order.
    pub(crate) fn samples(&self) -> &[DigestSample] {
        &self.samples
    }

    /// Samples the hash of the event history if enough events have passed since the last sample. Call this after every
    /// step.
    pub(super) fn update(&mut self, simulation: &dyn Simulation) {
        let events = simulation.event_count();
        if events < self.samples.last().map_or(0, |sample| sample.events) + self.interval {
            return;
        }
        self.samples.push(DigestSample { events, digest: simulation.history().digest() as u8 });
        if self.samples.len() == MAX_SAMPLES {
            self.samples = self.samples.iter().copied().skip(1).step_by(2).collect();
            self.interval *= 2;
        }
    }

    /// Discards the history hashes that were sampled after `event` occurred.
    pub(super) fn truncate(&mut self, event: EventId) {
        self.samples.retain(|sample| sample.events <= event);
    }
}

/// Replays `recording` and returns the simulated time up to which its event history matches the hashes in `samples`.
pub fn matches_until(recording: &Recording, samples: &[DigestSample]) -> Micros {
    let Ok(mut simulation) = recording.scenario.open_with_history(1) else { return 0 };
    let mut scheduler = Scheduler::new(recording);
    let max_steps = step_budget(recording);
    let (mut samples, mut matched_until) = (samples.iter().peekable(), 0);
    headless::run(simulation.as_mut(), &mut scheduler, &recording.actions, END_OF_TIME, |simulation| {
        while let Some(sample) = samples.next_if(|sample| sample.events <= simulation.event_count()) {
            if sample.events < simulation.event_count() || sample.digest != simulation.history().digest() as u8 {
                return false;
            }
            matched_until = simulation.now();
        }
        samples.peek().is_some() && simulation.step_count() < max_steps && !is_overloaded(simulation)
    });
    matched_until
}

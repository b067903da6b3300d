//! The playback position in an observed run, and how playing and stepping move it.

use super::ObservedRun;
use conclave_engine::sim::Micros;

/// Longer gaps between events are compressed to this much wall-clock time.
const MAX_GAP_MS: f64 = 900.0;
/// A longer frame, as after the tab was hidden, counts as this long.
const MAX_FRAME_MS: f64 = 100.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Position {
    pub now: Micros,
    /// The number of events that have happened. Several can share a timestamp, so `now` alone doesn't determine it.
    pub event_count: usize,
}

impl Position {
    /// The position after all events up to `time`, or the end of a shorter run.
    pub fn at(run: &ObservedRun, time: Micros) -> Position {
        let now = time.min(run.length);
        Position { now, event_count: run.events_until(now) }
    }

    /// The position just after the event with this index.
    pub fn after_event(run: &ObservedRun, event: usize) -> Option<Position> {
        Some(Position { now: run.events.get(event)?.at, event_count: event + 1 })
    }

    /// Moves to the next or previous event that isn't routine, or else to that end of the run.
    pub fn step(self, run: &ObservedRun, is_forward: bool) -> Position {
        let is_notable = |&event: &usize| run.events.get(event).is_some_and(|event| !event.is_routine());
        let (event, end) = if is_forward {
            ((self.event_count..run.events.len()).find(is_notable), run.length)
        } else {
            ((0..self.event_count.saturating_sub(1)).rfind(is_notable), 0)
        };
        event.and_then(|event| Position::after_event(run, event)).unwrap_or_else(|| Position::at(run, end))
    }

    /// Plays one frame: in real time, or faster during long gaps between events.
    pub fn advance(self, run: &ObservedRun, frame_ms: f64) -> Position {
        let next = run.events.get(self.event_count).map_or(run.length, |event| event.at);
        let last = self.event_count.checked_sub(1).and_then(|last| run.events.get(last)).map_or(0, |event| event.at);
        let gap_ms = next.saturating_sub(last) as f64 / 1000.0;
        let speedup = (gap_ms / MAX_GAP_MS).max(1.0);
        let elapsed = frame_ms.clamp(0.0, MAX_FRAME_MS) * speedup * 1000.0;
        Position::at(run, self.now + (elapsed as Micros).max(1))
    }
}

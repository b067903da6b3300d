//! Replays a recording to export its full event history, as JSON Lines or as a ShiViz log.

use super::event_lines::{DisabledRulesLine, EventLine};
use super::shiviz::{MAX_SHIVIZ_EVENTS, ShivizWriter};
use conclave_engine::playback::headless::{run_fast, run_to};
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{DEFAULT_CAPACITY, Event, Simulation};
use conclave_formats::syntax::append_json_line;

/// A download from the web app ends after this many events, which is about 200 MB.
pub const MAX_EXPORTED_EVENTS: u64 = 1_000_000;

/// An exported event log, which may have been truncated.
pub struct EventLog {
    pub text: String,
    pub is_complete: bool,
    /// The most events that this kind of log holds.
    pub limit: u64,
}

/// Replays a recording up to `until` and calls `on_event` for each event, until it returns false.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn replay_events(
    recording: &Recording,
    until: Moment,
    on_event: &mut dyn FnMut(&Event, &dyn Simulation) -> bool,
) -> Result<Box<dyn Simulation>, ScenarioError> {
    let (mut next_id, mut capacity) = (0, DEFAULT_CAPACITY);
    loop {
        let mut simulation = recording.scenario.open_with_history(capacity)?;
        let mut scheduler = Scheduler::new(recording);
        let mut has_overflowed = false;
        let mut emit_new_events = |simulation: &dyn Simulation| {
            while let Some(event) = simulation.history().event(next_id) {
                next_id += 1;
                if !on_event(event, simulation) {
                    return false;
                }
            }
            has_overflowed = next_id < simulation.event_count();
            !has_overflowed
        };
        if emit_new_events(simulation.as_ref()) {
            run_to(simulation.as_mut(), &mut scheduler, &recording.actions, until, emit_new_events);
        }
        if !has_overflowed {
            return Ok(simulation);
        }
        // A single step logged more events than the history holds. Replay with a larger one, and continue at `next_id`.
        capacity *= 4;
    }
}

/// Replays a recording up to `until` and returns the simulation, faster than `replay_events`. The history keeps
/// `capacity` events, and the run has neither facts nor a digest (hash of the events) if that is 0.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn replay_to(recording: &Recording, until: Moment, capacity: usize) -> Result<Box<dyn Simulation>, ScenarioError> {
    let mut simulation = recording.scenario.open_with_history(capacity)?;
    let mut scheduler = Scheduler::new(recording);
    match until.steps {
        u64::MAX => run_fast(simulation.as_mut(), &mut scheduler, &recording.actions, until.at),
        _ => run_to(simulation.as_mut(), &mut scheduler, &recording.actions, until, |_| true),
    };
    Ok(simulation)
}

/// Exports one JSON object per event, in the format of `conclave-cli run --events`, up to `MAX_EXPORTED_EVENTS`.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn export_json_lines(recording: &Recording, until: Moment) -> Result<EventLog, ScenarioError> {
    export_json_lines_up_to(recording, until, MAX_EXPORTED_EVENTS)
}

/// Exports one JSON object for each of the first `limit` events.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn export_json_lines_up_to(recording: &Recording, until: Moment, limit: u64) -> Result<EventLog, ScenarioError> {
    let (mut text, mut is_complete) = (Vec::new(), true);
    if let Some(header) = DisabledRulesLine::from_recording(recording) {
        append_json_line(&header, &mut text);
    }
    replay_events(recording, until, &mut |event, simulation| {
        is_complete = event.id < limit;
        if is_complete {
            append_json_line(&EventLine::new(event, simulation, recording.scenario.algorithm), &mut text);
        }
        is_complete
    })?;
    Ok(EventLog { text: String::from_utf8(text).unwrap_or_default(), is_complete, limit })
}

/// Exports the events with vector clocks, in the format that ShiViz reads.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn export_shiviz(recording: &Recording, until: Moment) -> Result<EventLog, ScenarioError> {
    let mut writer = ShivizWriter::new(recording);
    let mut text = ShivizWriter::header();
    let mut is_complete = true;
    replay_events(recording, until, &mut |event, simulation| {
        is_complete = writer.write_event(event, simulation, &mut text);
        is_complete
    })?;
    Ok(EventLog { text, is_complete, limit: MAX_SHIVIZ_EVENTS })
}

//! Selects and replays the time span that an export covers.

use super::error::{ExportError, ReplayError};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, Scheduler, SeekTarget, headless};
use conclave_engine::sim::{DEFAULT_CAPACITY, MILLISECOND, Micros, SECOND, Simulation};
use conclave_text::t;

/// The event limit for an exported time span. The export fails if the span reaches it.
const MAX_EVENTS: usize = 20_000;
/// By default, an export shows the run this long after the first leader is elected.
const DELAY_AFTER_FIRST_LEADER: Micros = 400 * MILLISECOND;
/// How long to simulate while waiting for a first leader. If none is elected, an export shows this time by default.
const LEADER_SEARCH_LIMIT: Micros = 10 * SECOND;
/// The length of an exported time span if the user omits its start or end.
const DEFAULT_LENGTH: Micros = SECOND;

/// An inclusive range of simulated time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimeSpan {
    pub from: Micros,
    pub to: Micros,
}

impl TimeSpan {
    /// Builds the time span to export from optional bounds. `to` defaults to the `current` time, but at least one
    /// second after `from`. `from` defaults to one second before `to`.
    pub fn with_defaults(from: Option<Micros>, to: Option<Micros>, current: Micros) -> TimeSpan {
        let to = to.unwrap_or_else(|| from.map_or(current, |from| current.max(from + DEFAULT_LENGTH)));
        TimeSpan { from: from.unwrap_or_else(|| to.saturating_sub(DEFAULT_LENGTH)), to }
    }
}

/// The time to show if the user specifies none: shortly after the first leader is elected.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn default_time(recording: &Recording) -> Result<Micros, ReplayError> {
    let mut at = None;
    let mut sim = recording.scenario.open().map_err(ReplayError::InvalidScenario)?;
    let mut scheduler = Scheduler::new(recording);
    headless::run(sim.as_mut(), &mut scheduler, &recording.actions, LEADER_SEARCH_LIMIT, |sim| {
        at = sim.kernel().metrics.tenures.first().map(|tenure| tenure.from);
        at.is_none()
    });
    Ok(at.map_or(LEADER_SEARCH_LIMIT, |at| at + DELAY_AFTER_FIRST_LEADER))
}

/// Replays a run up to `position` the way the web app does, so that both show the same state.
///
/// # Errors
/// Fails if the scenario is invalid or the position takes too long to reach.
pub fn replay_until(recording: &Recording, position: SeekTarget) -> Result<Player, ReplayError> {
    let mut player = Player::new(recording.clone()).map_err(ReplayError::InvalidScenario)?;
    if player.seek_bounded(position) { Ok(player) } else { Err(ReplayError::TooFar) }
}

/// Replays `span` and returns the final state. Calls `observe` at the start, after every event and at the end.
///
/// # Errors
/// Fails if the scenario is invalid, the span is empty, or it has too many events.
pub fn replay_span(
    recording: &Recording,
    span: TimeSpan,
    mut observe: impl FnMut(&dyn Simulation),
) -> Result<Box<dyn Simulation>, ExportError> {
    if span.from >= span.to {
        return Err(ExportError::EmptySpan);
    }
    let mut sim = recording.scenario.open_with_history(DEFAULT_CAPACITY).map_err(ReplayError::InvalidScenario)?;
    let mut scheduler = Scheduler::new(recording);
    let actions = &recording.actions;
    headless::run_fast(sim.as_mut(), &mut scheduler, actions, span.from);
    observe(sim.as_ref());
    let mut count = 0;
    headless::run(sim.as_mut(), &mut scheduler, actions, span.to, |sim| {
        count += 1;
        observe(sim);
        count < MAX_EVENTS
    });
    if count >= MAX_EVENTS {
        return Err(ExportError::SpanTooLong { items: t!("picture-limit-events"), count, limit: MAX_EVENTS });
    }
    observe(sim.as_ref());
    Ok(sim)
}

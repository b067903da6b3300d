//! Replays a run up to the position that a file, a link or a URL names.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, Scheduler, SeekTarget, headless, is_overloaded};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND, Simulation};
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;

/// By default, an export shows the run this long after the first leader is elected.
const DELAY_AFTER_FIRST_LEADER: Micros = 400 * MILLISECOND;
/// How long to simulate while waiting for a first leader. If none is elected, an export shows this time by default.
const LEADER_SEARCH_LIMIT: Micros = 10 * SECOND;

/// A run can't be replayed up to the requested position.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ReplayError {
    #[error("{}", describe_scenario_error(.0))]
    InvalidScenario(ScenarioError),
    /// The position is too many simulation steps into the run, or the run never gets there.
    #[error("{}", t!("error-replay-too-far"))]
    TooFar,
    /// The run has too many pending messages or timers to continue.
    #[error("{}", t!("error-replay-overloaded"))]
    Overloaded,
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
        at = sim.facts().tenures().first().map(|tenure| tenure.from);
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
    if player.seek_bounded(position) { Ok(player) } else { Err(limit_error(player.sim())) }
}

/// Replays `recording` up to the time `at`.
///
/// # Errors
/// Fails if the scenario is invalid or the time takes too long to reach.
pub fn player_at(recording: &Recording, at: Micros) -> Result<Player, ReplayError> {
    let mut player = Player::without_timeline(recording.clone()).map_err(ReplayError::InvalidScenario)?;
    if player.seek_bounded(SeekTarget::At(at)) { Ok(player) } else { Err(ReplayError::TooFar) }
}

/// Names the limit that stopped a replay in the state `sim`.
pub fn limit_error(sim: &dyn Simulation) -> ReplayError {
    if is_overloaded(sim) { ReplayError::Overloaded } else { ReplayError::TooFar }
}

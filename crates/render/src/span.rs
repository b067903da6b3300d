//! Selects and replays the time span that an export covers.

use conclave_engine::playback::{Recording, Scheduler, headless, is_overloaded, step_budget};
use conclave_engine::sim::{DEFAULT_CAPACITY, MILLISECOND, Micros, SECOND, Simulation};
use conclave_formats::replay::{ReplayError, limit_error};
use conclave_text::{format_number, t};

/// The most events in an exported time span. All of them must fit in the simulation's history.
const MAX_EVENTS: usize = 32_000;
const _: () = assert!(MAX_EVENTS < DEFAULT_CAPACITY);
/// A replay without a `Player` is faster, so it may take this many times as many steps.
const HEADLESS_BUDGET_FACTOR: u64 = 2;
/// The length of an exported time span if the user omits its start or end.
const DEFAULT_LENGTH: Micros = SECOND;

/// An inclusive range of simulated time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
pub struct TimeSpan {
    pub from: Micros,
    pub to: Micros,
}

impl TimeSpan {
    /// Builds the time span to export from optional bounds. `to` defaults to the `current` time, but at least one
    /// second after `from`. `from` defaults to one second before `to`. At time 0, the default is the first second.
    pub fn with_defaults(from: Option<Micros>, to: Option<Micros>, current: Micros) -> TimeSpan {
        let current = if current == 0 { DEFAULT_LENGTH } else { current };
        let to = to.unwrap_or_else(|| from.map_or(current, |from| current.max(from + DEFAULT_LENGTH)));
        TimeSpan { from: from.unwrap_or_else(|| to.saturating_sub(DEFAULT_LENGTH)), to }
    }

    /// The error for this span if an export has more than `limit` of its `items` once it includes the instant `at`.
    pub(crate) fn too_long(self, items: &'static str, limit: usize, at: Micros) -> ExportError {
        let to = at.saturating_sub(1) / MILLISECOND * MILLISECOND;
        ExportError::SpanTooLong { items, limit, fits: (to > self.from).then_some(TimeSpan { to, ..self }) }
    }
}

/// Replays `span` and returns the final state. Calls `observe` at the start, after every step and at the end.
///
/// # Errors
/// Fails if the scenario is invalid, or the span is empty, starts too late or has too many events.
pub fn replay_span(
    recording: &Recording,
    span: TimeSpan,
    mut observe: impl FnMut(&dyn Simulation),
) -> Result<Box<dyn Simulation>, ExportError> {
    try_replay_span(recording, span, &[], &mut |sim| {
        observe(sim);
        Ok(())
    })
}

/// Like `replay_span`, but stops at the first error that `observe` returns, and also calls it at each of the sorted
/// times in `stops`.
pub(crate) fn try_replay_span(
    recording: &Recording,
    span: TimeSpan,
    stops: &[Micros],
    observe: &mut dyn FnMut(&dyn Simulation) -> Result<(), ExportError>,
) -> Result<Box<dyn Simulation>, ExportError> {
    if span.from >= span.to {
        return Err(ExportError::EmptySpan);
    }
    let mut sim = recording.scenario.open_with_history(DEFAULT_CAPACITY).map_err(ReplayError::InvalidScenario)?;
    let mut scheduler = Scheduler::new(recording);
    let actions = &recording.actions;
    let step_limit = HEADLESS_BUDGET_FACTOR * step_budget(recording);
    let (mut steps, mut earlier_events, mut can_continue) = (0, 0, true);
    headless::run(sim.as_mut(), &mut scheduler, actions, span.from, |sim| {
        steps += 1;
        if sim.now() < span.from {
            earlier_events = sim.event_count();
        }
        can_continue = steps <= step_limit && !is_overloaded(sim);
        can_continue
    });
    if !can_continue {
        return Err(limit_error(sim.as_ref()).into());
    }
    let mut check = |sim: &dyn Simulation| match sim.event_count() - earlier_events > MAX_EVENTS as u64 {
        true => Err(span.too_long(t!("picture-limit-events"), MAX_EVENTS, sim.now())),
        false => observe(sim),
    };
    check(sim.as_ref())?;
    for &stop in stops.iter().filter(|&&stop| stop > span.from && stop < span.to).chain([&span.to]) {
        let mut result = Ok(());
        headless::run(sim.as_mut(), &mut scheduler, actions, stop, |sim| {
            result = check(sim);
            result.is_ok()
        });
        result?;
        check(sim.as_ref())?;
    }
    Ok(sim)
}

/// Why a time span of a run can't be exported as an animation or a diagram.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ExportError {
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error("{}", t!("picture-range-empty"))]
    EmptySpan,
    /// The span has more than `limit` items. `items` names what was counted, such as "messages". `fits` is a shorter
    /// span with the same start that can be exported, if there is one.
    #[error("{}", describe_long_span(items, *limit, *fits))]
    SpanTooLong { items: &'static str, limit: usize, fits: Option<TimeSpan> },
}

fn describe_long_span(items: &str, limit: usize, fits: Option<TimeSpan>) -> String {
    let limit = format_number(limit as u64);
    let Some(span) = fits else { return t!("picture-range-too-dense", items, limit) };
    // The numbers have no separators, so that they can be pasted into an option or a field.
    let [from, to] = [span.from, span.to].map(|at| match at % MILLISECOND {
        0 => format!("{}ms", at / MILLISECOND),
        _ => format!("{at}us"),
    });
    t!("picture-range-too-long", items, limit, from, to)
}

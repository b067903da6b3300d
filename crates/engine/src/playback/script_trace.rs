//! Finds out what comes of each line of a script, so that authors can be warned about those that do nothing.

use super::bounded_seek::is_overloaded;
use super::captions::MAX_WAITING_STEPS;
use super::line_times::Sequence;
use super::recording::{Recording, UserAction};
use super::scheduler::{NextStep, Scheduler};
use crate::scenarios::ScriptLine;
use crate::sim::facts::Transition;
use crate::sim::{END_OF_TIME, EventId, Fault, Micros, ProcessId, Reason, Simulation, Status};

/// Enough history for the events of one action.
const HISTORY_CAPACITY: usize = 4_096;
/// The reasons that a protocol gives for a command or a request that it doesn't support.
const UNSUPPORTED: [&str; 2] = ["nothing_to_do", "keeps_no_log"];

/// Why an action changed nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoEffect {
    Failed(Reason),
    Unsupported,
    /// It resumes a process that has crashed.
    Crashed(ProcessId),
    /// It restarts a process that is only paused.
    Paused(ProcessId),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LineOutcome {
    /// When the action ran or the caption's trigger fired, if it did.
    pub at: Option<Micros>,
    /// The time up to which the line's condition ignores elections and writes.
    pub since: Option<Micros>,
    /// The process that the action hit.
    pub target: Option<ProcessId>,
    pub no_effect: Option<NoEffect>,
    /// The transition that its entry waited for.
    pub transition: Option<Transition>,
}

pub struct ScriptTrace {
    pub lines: Vec<LineOutcome>,
    /// The run at the moment when every line had come, or when the trace gave up waiting.
    pub sim: Box<dyn Simulation>,
    /// Whether an action was still due when the trace reached its step limit.
    pub is_cut_short: bool,
}

impl ScriptTrace {
    /// Traces `Scenario::script_lines` for at most `max_steps`. `None` if the scenario is invalid.
    pub fn of_script(recording: &Recording, max_steps: u64) -> Option<ScriptTrace> {
        trace(recording, recording.scenario.script_lines(), None, max_steps).map(|(trace, _)| trace)
    }

    /// Presses the figure's button at the time `at`. Returns the trace of its captions, and the outcome of its action.
    pub fn of_button(recording: &Recording, at: Micros, max_steps: u64) -> Option<(ScriptTrace, LineOutcome)> {
        let lines = recording.scenario.button()?.captions.iter().map(ScriptLine::Caption).collect();
        trace(&recording.with_press_at(at), lines, Some(at), max_steps)
    }
}

impl Recording {
    /// The run in which the reader presses the figure's button at the time `at`, after all events of that instant.
    pub fn with_press_at(&self, at: Micros) -> Recording {
        let earlier = self.actions.iter().filter(|action| action.at <= at).cloned();
        let press = |fault: &Fault| UserAction { at, after_steps: u32::MAX, fault: fault.clone() };
        let actions = earlier.chain(self.scenario.button_actions().iter().map(press)).collect();
        Recording { scenario: self.scenario.clone(), actions }
    }
}

/// Returns the trace of `lines`, and the outcome of the last user action.
fn trace(
    recording: &Recording,
    lines: Vec<ScriptLine<'_>>,
    pressed_at: Option<Micros>,
    max_steps: u64,
) -> Option<(ScriptTrace, LineOutcome)> {
    let Recording { scenario, actions } = recording;
    let (mut sim, mut scheduler) = (scenario.open_for_captions(HISTORY_CAPACITY).ok()?, Scheduler::new(recording));
    let (mut outcomes, mut press) = (vec![LineOutcome::default(); lines.len()], LineOutcome::default());
    let mut sequence = Sequence::new(lines, pressed_at, scenario.seed);
    let (mut actions_left, mut last_change, mut waiting_steps) = (sequence.actions.len(), 0, 0);
    loop {
        let next = scheduler.peek(sim.as_ref(), actions);
        let awaits_press = pressed_at.is_some() && scheduler.next_action < actions.len();
        if !awaits_press {
            sequence.observe(sim.as_ref(), last_change, next.map_or(END_OF_TIME, |(at, _)| at));
        }
        // Captions are checked against the cluster at their time, and against its first leader.
        let has_passed_captions = || {
            let has_passed = |at: &Micros| next.is_none_or(|(next, _)| next > *at);
            scenario.captions.is_empty() && pressed_at.is_none()
                || !sim.kernel().leadership.tenures.is_empty() && sequence.times.iter().flatten().all(has_passed)
        };
        let is_done = sequence.waiting.is_empty() && actions_left == 0 && !awaits_press && has_passed_captions();
        let is_over_limit =
            waiting_steps > MAX_WAITING_STEPS || scheduler.steps >= max_steps || is_overloaded(sim.as_ref());
        let Some((at, step)) = next.filter(|_| !is_done && !is_over_limit) else { break };
        let first_event = sim.event_count();
        if scheduler.execute(sim.as_mut(), actions, (at, step)).leadership {
            last_change = at;
        }
        waiting_steps = if scheduler.has_scheduled_action(actions) { 0 } else { waiting_steps + 1 };
        match step {
            NextStep::Script(entry) if pressed_at.is_none() => {
                sequence.record_action(entry, sim.as_ref(), first_event);
                outcomes[sequence.actions[entry]] = latest_action(sim.as_ref(), first_event);
                actions_left -= 1;
            }
            NextStep::User => press = latest_action(sim.as_ref(), first_event),
            _ => {}
        }
    }
    for (line, outcome) in outcomes.iter_mut().enumerate() {
        outcome.at = sequence.shown_at(line);
        outcome.transition = sequence.transition_of(line);
        outcome.since = if outcome.at.is_none() { sequence.anchor_time(line) } else { None };
    }
    Some((ScriptTrace { lines: outcomes, sim, is_cut_short: scheduler.has_scheduled_action(actions) }, press))
}

/// The outcome of the action that has just run, and whose events start at `first_event`.
fn latest_action(sim: &dyn Simulation, first_event: EventId) -> LineOutcome {
    let (history, kernel) = (sim.history(), sim.kernel());
    let Some(action) = history.actions.last() else { return LineOutcome::default() };
    let events = || (first_event..sim.event_count()).filter_map(|id| history.event(id));
    let reason = events().find_map(|event| event.reason);
    let has_failed = sim.current_action().is_none();
    // A role such as `leader` resolves only among the processes that the action can affect.
    let intended = |status| {
        let target = action.fault.target()?;
        let process = kernel.resolve_stopped(target, status).filter(|process| *process != ProcessId::Store)?;
        (kernel.statuses[kernel.topology.slot(process)] == status).then_some(process)
    };
    let failure = reason.map(NoEffect::Failed);
    let no_effect = match action.fault {
        Fault::Resume(..) if has_failed => intended(Status::Down).map(NoEffect::Crashed).or(failure),
        Fault::Restart(_) if has_failed => intended(Status::Paused).map(NoEffect::Paused).or(failure),
        _ if has_failed => failure,
        _ => reason.filter(|reason| UNSUPPORTED.contains(&reason.0)).map(|_| NoEffect::Unsupported),
    };
    LineOutcome { at: Some(action.at), target: action.target, no_effect, ..LineOutcome::default() }
}

//! Gives each action with a `wait` its time. A `wait` counts from the entry above it, which may be a caption. Captions
//! never affect a run, so the parser simulates up to that entry and turns the `wait` into an `at`.

use super::script::line_entries;
use super::triggers::WAIT_FIELD;
use crate::document::setting_values::expect_duration;
use crate::document::{ErrorList, Located};
use conclave_engine::playback::{Recording, ScriptTrace, step_budget};
use conclave_engine::scenarios::{Entry, ScriptLine, Trigger};
use conclave_engine::sim::{END_OF_TIME, Micros};
use conclave_text::{format_number, t};

/// The most simulation steps for all the waits of one run.
const MAX_STEPS: u64 = 2_000_000;

/// An action's `wait`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Wait {
    /// The action's position in `Scenario::script`.
    pub action: usize,
    pub delay: Micros,
}

/// Each wait, with its field. Without captions, a `wait` is the same as an `after`, and needs no resolving.
pub fn find_waits<'a>(document: &Located<'a>, recording: &Recording) -> Vec<(Wait, Located<'a>)> {
    let scenario = &recording.scenario;
    let mut waits: Vec<(Wait, Located<'a>)> = Vec::new();
    if scenario.captions.is_empty() {
        return waits;
    }
    let lines = line_entries(document, scenario).into_iter().zip(scenario.script_lines());
    for (action, (entry, _)) in lines.filter(|(_, line)| matches!(line, ScriptLine::Action(_))).enumerate() {
        let Some(input) = entry.child(WAIT_FIELD) else { continue };
        // The actions of one entry come at the same time.
        let is_first = waits.last().is_none_or(|(_, previous)| previous.path != input.path);
        let delay = expect_duration(&input, &mut ErrorList::default()).filter(|_| is_first).unwrap_or(0);
        waits.push((Wait { action, delay }, input));
    }
    waits
}

/// Times the `waits` again, for a `recording` whose settings or seed have changed since it was parsed.
pub fn retime_waits(waits: &[Wait], recording: &mut Recording) {
    for wait in waits {
        let Some(entry) = recording.scenario.script.get_mut(wait.action) else { return };
        entry.trigger = Trigger::After(wait.delay, wait.delay);
    }
    for wait in waits {
        wait.resolve(recording);
    }
}

impl Wait {
    /// Fixes the action's time, and returns the trace of the lines above it. The earlier waits must be resolved.
    /// If the line above never comes, which gets a warning, it counts from the last one that does.
    pub(super) fn resolve(self, recording: &mut Recording) -> Option<ScriptTrace> {
        let mut above = recording.clone();
        above.scenario.script.truncate(self.action);
        above.scenario.captions.retain(|caption| caption.position <= self.action);
        let line_count = self.action + above.scenario.captions.len();
        let below = &recording.scenario.script[self.action + 1..];
        let (trace, from) = loop {
            let mut trace = ScriptTrace::of_script(&above, step_budget(recording))?;
            trace.lines.truncate(line_count);
            let from = trace.lines.iter().rev().find_map(|line| line.at).unwrap_or(0);
            // An action that is listed further down can still come first, and move or cause a line above.
            let has_all_come = trace.lines.iter().all(|line| line.at.is_some());
            let earlier = actions_starting_before(below, if has_all_come { from } else { END_OF_TIME });
            if self.action + earlier.len() <= above.scenario.script.len() {
                break (trace, from);
            }
            above.scenario.script.splice(self.action.., earlier);
        };
        let at = from.saturating_add(self.delay).min(END_OF_TIME);
        recording.scenario.script[self.action].trigger = Trigger::At(at, at);
        Some(trace)
    }
}

/// The entries with a fixed time before `time`, each with the entries that count from it.
fn actions_starting_before(entries: &[Entry], time: Micros) -> Vec<Entry> {
    let chains = entries.chunk_by(|_, next| !matches!(next.trigger, Trigger::At(..)));
    chains.filter(|chain| matches!(chain[0].trigger, Trigger::At(_, at) if at < time)).flatten().cloned().collect()
}

/// Resolves the waits of a valid `recording`, which was parsed from `document` and has its final seed.
pub fn resolve_waits(document: &Located<'_>, recording: &mut Recording, errors: &mut ErrorList) -> Option<()> {
    let mut steps = 0;
    for (wait, input) in find_waits(document, recording) {
        if steps > MAX_STEPS {
            return errors.report(&input, t!("error-wait-too-late", limit = format_number(MAX_STEPS)));
        }
        let Some(trace) = wait.resolve(recording) else { break };
        steps += trace.sim.step_count();
    }
    Some(())
}

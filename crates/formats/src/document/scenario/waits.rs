//! Gives each action with a `wait` its time. A `wait` counts from the entry above it, which may be a caption. Captions
//! never affect a run, so the parser simulates up to that entry and turns the `wait` into an `at`.

use super::script::line_entries;
use super::triggers::WAIT_FIELD;
use crate::document::{ErrorList, Located};
use conclave_engine::playback::{Recording, ScriptTrace, step_budget};
use conclave_engine::scenarios::{Entry, ScriptLine, Trigger};
use conclave_engine::sim::{END_OF_TIME, Micros};
use conclave_text::{format_number, t};

/// The most simulation steps for all the waits of one run.
const MAX_STEPS: u64 = 2_000_000;

/// An action that has a `wait`.
pub struct Wait<'a> {
    input: Located<'a>,
    /// Its position among the script's lines, and among its actions.
    line: usize,
    action: usize,
    delay: Micros,
}

/// Without captions, a `wait` is the same as an `after`, and needs no resolving.
pub fn find_waits<'a>(document: &Located<'a>, recording: &Recording) -> Vec<Wait<'a>> {
    let scenario = &recording.scenario;
    let mut waits = Vec::new();
    if scenario.captions.is_empty() {
        return waits;
    }
    let mut action = 0;
    for (line, (entry, parsed)) in line_entries(document, scenario).iter().zip(scenario.script_lines()).enumerate() {
        let ScriptLine::Action(parsed) = parsed else { continue };
        if let (Some(input), Trigger::After(delay, _)) = (entry.child(WAIT_FIELD), parsed.trigger) {
            waits.push(Wait { input, line, action, delay });
        }
        action += 1;
    }
    waits
}

impl Wait<'_> {
    /// Fixes the action's time, and returns the trace of the lines above it. The earlier waits must be resolved.
    /// If the line above never comes, which gets a warning, it counts from the last one that does.
    pub fn resolve(&self, recording: &mut Recording) -> Option<ScriptTrace> {
        let mut above = recording.clone();
        above.scenario.script.truncate(self.action);
        above.scenario.captions.truncate(self.line - self.action);
        let below = &recording.scenario.script[self.action + 1..];
        let (trace, from) = loop {
            let mut trace = ScriptTrace::of_script(&above, step_budget(recording))?;
            trace.lines.truncate(self.line);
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
    for wait in find_waits(document, recording) {
        if steps > MAX_STEPS {
            return errors.report(&wait.input, t!("error-wait-too-late", limit = format_number(MAX_STEPS)));
        }
        let Some(trace) = wait.resolve(recording) else { break };
        steps += trace.sim.step_count();
    }
    Some(())
}

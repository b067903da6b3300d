//! Warns when a script doesn't tell the story that its author wrote: an action never runs or has no effect, or a caption
//! never appears or contradicts the picture. Each warning names its cause.

mod claims;
mod isr;
mod item_numbers;
mod outcomes;
mod placeholders;
mod schedule;
mod system_claims;
mod unmet_conditions;
mod wording;

pub use placeholders::label_warnings;
pub use schedule::{ShownCaption, StoryPlanner, StorySchedule};

use super::error::{DocumentError, ErrorList, Located, MAX_ERRORS};
use super::fields::expect_list;
use super::scenario::first_leader::process_name;
use super::scenario::script::line_entries;
use super::{aliases, duration_to_string};
use crate::setup::has_only_leader_writes;
use crate::syntax::parser::Json;
use conclave_engine::playback::{LineOutcome, NoEffect, Recording, ScriptTrace, step_budget};
use conclave_engine::scenarios::{Scenario, ScriptLine, Trigger};
use conclave_engine::sim::{Fault, MILLISECOND, Micros, Target};
use conclave_text::{Words, t};

/// The most simulation steps for checking a script without captions, and one of a custom algorithm.
const MAX_STEPS: u64 = 60_000;
const MAX_CUSTOM_STEPS: u64 = 3_000;
/// Finding the action that causes or prevents a caption takes another run, so only this many captions get that explanation.
const MAX_RERUNS: usize = 3;
/// A warning quotes this much of another caption.
const QUOTED_CHARS: usize = 30;

/// Where a script line or a button's caption is written.
#[derive(Clone)]
struct Place {
    line: u32,
    path: String,
}

impl Place {
    fn of(input: &Located<'_>) -> Place {
        Place { line: input.json.line, path: input.path.clone() }
    }

    fn warn(&self, message: String) -> DocumentError {
        DocumentError { path: self.path.clone(), ..DocumentError::at_line(self.line, message) }
    }
}

/// A list of lines, and what came of them.
struct Checker<'a> {
    recording: &'a Recording,
    lines: Vec<ScriptLine<'a>>,
    places: Vec<Place>,
    trace: ScriptTrace,
    /// Where the story ends, if its author says so.
    until: Option<Micros>,
    reruns_left: usize,
}

/// The warnings about the script of a scenario that was parsed from `json`.
pub fn script_warnings(recording: &Recording, json: &Json) -> Vec<DocumentError> {
    script_checker(recording, json).map(Checker::warnings).unwrap_or_default()
}

/// The warnings about what the script's captions say will happen. Unlike the others, they need the story's schedule.
pub fn outcome_warnings(recording: &Recording, json: &Json, plan: StoryPlanner) -> Vec<DocumentError> {
    let check = || {
        recording.scenario.captions.first()?;
        let story = plan(recording, None, recording.scenario.until)?;
        Some(script_checker(recording, json)?.outcome_warnings(&story))
    };
    check().unwrap_or_default()
}

fn script_checker<'a>(recording: &'a Recording, json: &Json) -> Option<Checker<'a>> {
    let scenario = &recording.scenario;
    let (lines, places) = (scenario.script_lines(), script_places(scenario, json));
    // The web app adds such writes for elections that may never happen.
    if lines.is_empty() || lines.len() != places.len() || has_only_leader_writes(scenario) && !scenario.is_narrated() {
        return None;
    }
    let trace = ScriptTrace::of_script(recording, max_steps(recording))?;
    let until = scenario.until.filter(|_| scenario.is_narrated());
    Some(Checker { recording, lines, places, trace, until, reruns_left: MAX_RERUNS })
}

/// The warnings about the figure's button, if the reader presses it where the figure waits.
pub fn button_warnings(recording: &Recording, json: &Json, plan: StoryPlanner) -> Vec<DocumentError> {
    let check = || {
        let (button, input) = (recording.scenario.button()?, Located::root(json).child("figure")?.child("button")?);
        let at = plan(recording, None, recording.scenario.until)?.to;
        let (trace, press) = ScriptTrace::of_button(recording, at, max_steps(recording))?;
        if let Some(message) = no_effect_message(button.actions.last()?, press, &recording.scenario) {
            return Some(vec![Place::of(&input).warn(message)]);
        }
        let listed = input.non_null_child("captions").and_then(|list| expect_list(&list, &mut ErrorList::default()));
        let entries = listed.unwrap_or_else(|| vec![input]);
        let places = entries.iter().map(|entry| Place::of(&entry.child_or_self("caption"))).collect();
        let lines = button.captions.iter().map(ScriptLine::Caption).collect();
        let pressed = recording.with_press_at(at);
        let checker = Checker { recording: &pressed, lines, places, trace, until: None, reruns_left: 0 };
        let outcomes = plan(&pressed, Some(at), None).map(|story| checker.outcome_warnings(&story));
        Some([checker.warnings(), outcomes.unwrap_or_default()].concat())
    };
    check().unwrap_or_default()
}

fn max_steps(recording: &Recording) -> u64 {
    let (scenario, budget) = (&recording.scenario, step_budget(recording));
    if !scenario.captions.is_empty() || scenario.button().is_some() {
        return budget;
    }
    budget.min(if scenario.algorithm.code().is_some() { MAX_CUSTOM_STEPS } else { MAX_STEPS })
}

/// The place of each of `Scenario::script_lines`.
fn script_places(scenario: &Scenario, json: &Json) -> Vec<Place> {
    let place = |(entry, line): (&Located<'_>, ScriptLine<'_>)| match line {
        ScriptLine::Action(_) => Place::of(entry),
        ScriptLine::Caption(_) => Place::of(&entry.child_or_self("caption")),
    };
    line_entries(&Located::root(json), scenario).iter().zip(scenario.script_lines()).map(place).collect()
}

/// A time of the run as an author would write it.
fn format_time(at: Micros) -> String {
    duration_to_string(at / MILLISECOND * MILLISECOND)
}

fn action_name(fault: &Fault) -> &'static str {
    aliases::standard(fault.id())
}

impl Checker<'_> {
    fn warnings(mut self) -> Vec<DocumentError> {
        let mut warnings: Vec<DocumentError> = Vec::new();
        for index in 0..self.lines.len() {
            let message = match (self.lines[index], self.time(index)) {
                (_, None) => self.why_it_never_comes(index),
                (_, Some(at)) if self.until.is_some_and(|until| at > until) => self.after_until(index, at),
                (ScriptLine::Action(entry), Some(at)) => {
                    no_effect_message(&entry.action, self.trace.lines[index], &self.recording.scenario)
                        .or_else(|| self.runs_before_caption(index, at))
                }
                (ScriptLine::Caption(caption), Some(at)) => self
                    .replaced(index, at)
                    .or_else(|| self.overtakes(index, at))
                    .or_else(|| self.false_claim(index, &caption.text, at)),
            };
            warnings.extend(message.map(|message| self.places[index].warn(message)));
            warnings.dedup();
            if warnings.len() >= MAX_ERRORS {
                break;
            }
        }
        warnings
    }

    fn time(&self, index: usize) -> Option<Micros> {
        self.trace.lines[index].at
    }

    fn is_action(&self, index: usize) -> bool {
        matches!(self.lines[index], ScriptLine::Action(_))
    }

    /// An action's name or the start of a caption. A line number would be wrong for a code block in a page.
    fn describe(&self, index: usize) -> String {
        match self.lines[index] {
            ScriptLine::Action(entry) => action_name(&entry.action).to_owned(),
            ScriptLine::Caption(caption) => match caption.text.char_indices().nth(QUOTED_CHARS) {
                Some((end, _)) => format!("{}…", caption.text[..end].trim_end()),
                None => caption.text.clone(),
            },
        }
    }

    fn previous_action(&self, index: usize) -> Option<usize> {
        (0..index).rfind(|&earlier| self.is_action(earlier))
    }

    /// Only the first line after the end gets a warning.
    fn after_until(&self, index: usize, at: Micros) -> Option<String> {
        let until = self.until?;
        let is_first = (0..index).all(|earlier| self.time(earlier).is_none_or(|at| at <= until));
        let last = is_first.then(|| self.trace.lines.iter().filter_map(|line| line.at).max())??;
        let last = format_time(last.next_multiple_of(100 * MILLISECOND));
        Some(t!("error-after-until", time = format_time(at), until = format_time(until), last))
    }

    /// Of several captions at the same instant, only the last appears.
    fn replaced(&self, index: usize, at: Micros) -> Option<String> {
        let later =
            (index + 1..self.lines.len()).find(|&later| !self.is_action(later) && self.time(later) == Some(at))?;
        Some(t!("error-caption-replaced", other = self.describe(later), time = format_time(at)))
    }

    /// A caption with a fixed time may come before the caption above it, which waits for its condition.
    fn overtakes(&self, index: usize, at: Micros) -> Option<String> {
        let above = index.checked_sub(1).filter(|&above| !self.is_action(above))?;
        let other_time = self.time(above).filter(|&time| time > at).map(format_time)?;
        matches!(self.lines[above].trigger(), Trigger::When(_))
            .then(|| t!("error-caption-overtakes", time = format_time(at), other = self.describe(above), other_time))
    }

    /// An action doesn't wait for the captions above it, and may overtake them.
    fn runs_before_caption(&mut self, index: usize, at: Micros) -> Option<String> {
        let between = self.previous_action(index).map_or(0, |previous| previous + 1)..index;
        let (caption_at, caption) = between.filter_map(|caption| Some((self.time(caption)?, caption))).max()?;
        if caption_at <= at {
            return None;
        }
        let (other, time) = (self.describe(caption), format_time(at));
        if let Some(cause) = self.needs_later_action(caption, at) {
            return Some(t!("error-action-before-caption", time, other, caption_time = format_time(caption_at), cause));
        }
        let cause = match self.lines[index].trigger() {
            // An author can't know when a condition comes true, so only that order is a surprise.
            Trigger::At(..) if !matches!(self.lines[caption].trigger(), Trigger::When(_)) => return None,
            Trigger::At(..) => t!("error-cause-at-skips-captions").into(),
            Trigger::After(..) => self.explain_after(index),
            Trigger::When(_) => t!("error-cause-when-skips-captions").into(),
        };
        Some(t!("error-action-before-caption", time, other, caption_time = format_time(caption_at), cause))
    }

    /// Says what the `after` of the action `index` counts from.
    fn explain_after(&self, index: usize) -> String {
        let previous = self.previous_action(index);
        let from = previous.and_then(|previous| self.time(previous)).unwrap_or(0);
        let value = duration_to_string(self.time(index).unwrap_or(from) - from);
        match previous {
            Some(previous) => t!("error-cause-after-counts-from-action", action = self.describe(previous), value),
            None => t!("error-cause-after-counts-from-start", value),
        }
    }
}

fn no_effect_message(fault: &Fault, outcome: LineOutcome, scenario: &Scenario) -> Option<String> {
    let words = Words::for_algorithm(scenario.algorithm.id());
    let cause = match outcome.no_effect? {
        // A failed request is a result of its own, unless a story depends on it.
        _ if fault.is_client_request() && !scenario.is_narrated() => return None,
        // The warning about partitions explains this one.
        NoEffect::Failed(reason) if reason.0 == "all_on_one_side" && is_one_group(fault) => return None,
        NoEffect::Failed(_) if fault.target() == Some(Target::Leader) && outcome.target.is_none() => {
            t!("error-cause-no-leader").into()
        }
        NoEffect::Failed(reason) => words.name("reason", reason.0),
        NoEffect::Unsupported => t!("error-cause-unsupported").into(),
        NoEffect::Crashed(process) => t!("error-cause-crashed", node = process_name(process, scenario)),
        NoEffect::Paused(process) => t!("error-cause-paused", node = process_name(process, scenario)),
    };
    Some(t!("error-action-no-effect", action = action_name(fault), time = format_time(outcome.at?), cause))
}

fn is_one_group(fault: &Fault) -> bool {
    matches!(fault, Fault::Partition(groups) if groups.iter().skip(1).all(Vec::is_empty))
}

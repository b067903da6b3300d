//! Works out when each of an author's captions appears in a recording.
//!
//! A separate simulation watches the run, so captions can't affect the one that is being played.

use super::bounded_seek::{is_overloaded, step_budget};
use super::placeholders::{CaptionValues, Placeholder};
use super::recording::Recording;
use super::scheduler::{NextStep, Scheduler};
use crate::scenarios::{Condition, ScriptLine, Trigger};
use crate::sim::sort_by_key;
use crate::sim::{END_OF_TIME, Fault, Micros, Simulation, StreamKind, process_stream};

/// A caption stops waiting for its condition after this many simulation steps in which no action was scheduled.
pub(super) const MAX_WAITING_STEPS: u64 = 50_000;

/// A caption and the simulated time at which it appears.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cue {
    pub at: Micros,
    /// The text with its placeholders filled in. Empty if the cue clears the caption.
    pub text: String,
    /// Whether the caption has a `when` trigger.
    pub has_condition: bool,
}

/// The captions of one recording. It is out of date once the recording's user actions change.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CaptionTrack {
    cues: Vec<Cue>,
}

impl CaptionTrack {
    /// Simulates as much of `recording` as it takes to time its captions, which is nothing if it has none.
    pub fn resolve(recording: &Recording) -> CaptionTrack {
        CaptionTrack::from_cues(find_cues(recording).unwrap_or_default())
    }

    /// Of several cues at the same time, the last one wins.
    pub fn from_cues(mut cues: Vec<Cue>) -> CaptionTrack {
        cues.reverse();
        sort_by_key(&mut cues, |cue| cue.at);
        cues.dedup_by_key(|cue| cue.at);
        CaptionTrack { cues }
    }

    /// The caption that is shown at this simulated time.
    pub fn at(&self, time: Micros) -> Option<&str> {
        let index = self.cues.partition_point(|cue| cue.at <= time).checked_sub(1)?;
        Some(self.cues[index].text.as_str()).filter(|text| !text.is_empty())
    }

    /// The cues in chronological order. No two have the same time.
    pub fn cues(&self) -> &[Cue] {
        &self.cues
    }

    /// The captions that a diagram of the times `from..=to` lists: the one shown at `from`, and those that follow.
    pub fn within(&self, from: Micros, to: Micros) -> impl Iterator<Item = (Micros, &str)> {
        let later = self.cues.iter().filter(move |cue| cue.at > from && cue.at <= to && !cue.text.is_empty());
        self.at(from).map(|text| (from, text)).into_iter().chain(later.map(|cue| (cue.at, cue.text.as_str())))
    }
}

impl Recording {
    /// The times at which the user performed the action of the figure's button.
    pub fn button_presses(&self) -> Vec<Micros> {
        self.actions.iter().filter(|action| self.is_button_press(&action.fault)).map(|action| action.at).collect()
    }

    fn is_button_press(&self, fault: &Fault) -> bool {
        self.scenario.button_actions().last() == Some(fault)
    }
}

fn find_cues(recording: &Recording) -> Option<Vec<Cue>> {
    let Recording { scenario, actions } = recording;
    let after_press = scenario.button().map_or(&[][..], |button| &button.captions);
    let mut presses_left = if after_press.is_empty() { 0 } else { recording.button_presses().len() };
    if scenario.captions.is_empty() && presses_left == 0 {
        return None;
    }
    let (mut sim, mut scheduler) = (scenario.open().ok()?, Scheduler::new(recording));
    let mut sequence = Sequence::new(scenario.script_lines(), None, scenario.seed);
    let (mut cues, mut last_change, mut waiting_steps) = (Vec::new(), 0, 0);
    loop {
        let next = scheduler.peek(sim.as_ref(), actions);
        sequence.observe(sim.as_ref(), last_change, next.map_or(END_OF_TIME, |(at, _)| at));
        let is_done = sequence.waiting.is_empty()
            && presses_left == 0
            && next.is_none_or(|(at, _)| !sequence.has_placeholder_from(at));
        let is_over_limit = waiting_steps > MAX_WAITING_STEPS
            || scheduler.steps >= step_budget(recording)
            || is_overloaded(sim.as_ref());
        let Some((at, step)) = next.filter(|_| !is_done && !is_over_limit) else { break };
        if scheduler.execute(sim.as_mut(), actions, (at, step)).leadership {
            last_change = at;
        }
        waiting_steps = if scheduler.has_scheduled_action(actions) { 0 } else { waiting_steps + 1 };
        match step {
            NextStep::Script(entry) => sequence.record_action(entry, at),
            NextStep::User
                if presses_left > 0 && recording.is_button_press(&actions[scheduler.next_action - 1].fault) =>
            {
                presses_left -= 1;
                cues.extend(sequence.cues().filter(|cue| cue.at <= at));
                sequence =
                    Sequence::new(after_press.iter().map(ScriptLine::Caption).collect(), Some(at), scenario.seed);
            }
            _ => {}
        }
    }
    cues.extend(sequence.cues());
    for cue in &mut cues {
        cue.text = CaptionValues::at(sim.as_ref(), cue.at).fill(&cue.text);
    }
    Some(cues)
}

/// The lines of the script, or the captions that follow one press of the button.
pub(super) struct Sequence<'a> {
    lines: Vec<ScriptLine<'a>>,
    /// The time of each line, once it is known. A caption's time may lie ahead of the simulation.
    pub(super) times: Vec<Option<Micros>>,
    /// The indexes of the lines that are actions, and of the captions whose time is still unknown.
    pub(super) actions: Vec<usize>,
    pub(super) waiting: Vec<usize>,
    pressed_at: Option<Micros>,
    seed: u64,
}

impl<'a> Sequence<'a> {
    pub(super) fn new(lines: Vec<ScriptLine<'a>>, pressed_at: Option<Micros>, seed: u64) -> Sequence<'a> {
        let (actions, waiting) = (0..lines.len()).partition(|&index| matches!(lines[index], ScriptLine::Action(_)));
        Sequence { times: vec![None; lines.len()], lines, actions, waiting, pressed_at, seed }
    }

    pub(super) fn record_action(&mut self, entry: usize, at: Micros) {
        if let Some(&line) = self.actions.get(entry) {
            self.times[line] = Some(at);
        }
    }

    /// Times the captions that can be timed, given that `sim` stays as it is until `next_step`. A role or a status last
    /// changed at `last_change`.
    pub(super) fn observe(&mut self, sim: &dyn Simulation, last_change: Micros, next_step: Micros) {
        let mut waiting = std::mem::take(&mut self.waiting);
        waiting.retain(|&line| {
            self.times[line] = self.time_of(line, sim, last_change, next_step);
            self.times[line].is_none()
        });
        self.waiting = waiting;
    }

    fn time_of(&self, line: usize, sim: &dyn Simulation, last_change: Micros, next_step: Micros) -> Option<Micros> {
        let start = self.pressed_at.unwrap_or(0);
        let previous = line.checked_sub(1).map_or(Some(start), |previous| self.times[previous]);
        // Script entries number their random streams from 0 up.
        let sample = |low, high| process_stream(self.seed, StreamKind::Script, !(line as u16)).between(low, high);
        match self.lines[line].trigger() {
            Trigger::At(low, high) => Some(start.saturating_add(sample(low, high))),
            Trigger::After(low, high) => Some(previous?.saturating_add(sample(low, high))),
            Trigger::When(Condition::Quiet(duration)) => {
                Some(previous?.max(last_change).saturating_add(duration)).filter(|&due| due < next_step)
            }
            Trigger::When(condition) => {
                let at = previous?.max(sim.now());
                let has_come = at == sim.now() || at < next_step;
                let since = self.anchor_time(line);
                let tenures = sim.facts().tenures();
                let prior_tenures = since.map_or(0, |since| tenures.partition_point(|tenure| tenure.from <= since));
                (has_come && condition.holds_since(sim, prior_tenures, since)).then_some(at)
            }
        }
    }

    /// The time up to which a condition ignores elections and writes: that of the closest earlier line with an `at` or
    /// `when` trigger, or else of the press.
    pub(super) fn anchor_time(&self, line: usize) -> Option<Micros> {
        let anchor = (0..line).rfind(|&earlier| !matches!(self.lines[earlier].trigger(), Trigger::After(..)));
        anchor.map_or(self.pressed_at, |anchor| self.times[anchor])
    }

    /// Whether a caption that appears at `time` or later has a placeholder.
    fn has_placeholder_from(&self, time: Micros) -> bool {
        self.lines.iter().zip(&self.times).any(|(line, &at)| match line {
            ScriptLine::Caption(caption) => at >= Some(time) && Placeholder::find_all(&caption.text).next().is_some(),
            ScriptLine::Action(_) => false,
        })
    }

    fn cues(&self) -> impl Iterator<Item = Cue> {
        self.lines.iter().zip(&self.times).filter_map(|(line, &at)| match line {
            ScriptLine::Caption(caption) => Some(Cue {
                at: at?,
                text: caption.text.clone(),
                has_condition: matches!(caption.trigger, Trigger::When(_)),
            }),
            ScriptLine::Action(_) => None,
        })
    }
}

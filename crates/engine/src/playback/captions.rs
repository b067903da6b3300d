//! Works out when each of an author's captions appears in a recording.
//!
//! A separate simulation watches the run, so captions can't affect the one that is being played.
//!
//! For the same reason, captions are kept apart from `Scenario::script`, and the parser turns an action's `wait` into
//! an `at`.

use super::bounded_seek::{is_overloaded, step_budget};
use super::line_times::Sequence;
use super::placeholders::CaptionValues;
use super::recording::Recording;
use super::scheduler::{NextStep, Scheduler};
use crate::scenarios::{FigureButton, ScriptLine};
use crate::sim::{CompactSort, END_OF_TIME, Fault, Micros};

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
        cues.sort_compactly_by_key(|cue| cue.at);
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

    /// Whether the script or the user sends a write.
    pub fn has_writes(&self) -> bool {
        self.scenario.script.iter().any(|entry| entry.action.is_write())
            || self.actions.iter().any(|action| action.fault.is_write())
    }

    /// The figure's button, unless the run already contains a press.
    pub fn unpressed_button(&self) -> Option<&FigureButton> {
        self.scenario.button().filter(|_| self.button_presses().is_empty())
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
    let (mut sim, mut scheduler) = (scenario.open_for_captions(0).ok()?, Scheduler::new(recording));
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
        let first_event = sim.event_count();
        if scheduler.execute(sim.as_mut(), actions, (at, step)).leadership {
            last_change = at;
        }
        waiting_steps = if scheduler.has_scheduled_action(actions) { 0 } else { waiting_steps + 1 };
        match step {
            NextStep::Script(entry) => sequence.record_action(entry, sim.as_ref(), first_event),
            NextStep::User
                if presses_left > 0 && recording.is_button_press(&actions[scheduler.next_action - 1].fault) =>
            {
                presses_left -= 1;
                cues.extend(sequence.cues().filter(|(cue, _)| cue.at <= at));
                sequence =
                    Sequence::new(after_press.iter().map(ScriptLine::Caption).collect(), Some(at), scenario.seed);
            }
            _ => {}
        }
    }
    cues.extend(sequence.cues());
    let fill = |(cue, transition): (Cue, _)| Cue {
        text: CaptionValues::at(sim.as_ref(), cue.at, transition).fill(&cue.text),
        ..cue
    };
    Some(cues.into_iter().map(fill).collect())
}

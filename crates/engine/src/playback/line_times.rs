//! Watches a run, and works out when each line of its script comes.

use super::captions::Cue;
use super::placeholders::Placeholder;
use crate::scenarios::{Condition, ScriptLine, Trigger};
use crate::sim::facts::Transition;
use crate::sim::journal::Mark;
use crate::sim::{EventId, Micros, Simulation, StreamKind, process_stream};

/// The lines of the script, or the captions that follow one press of the button.
pub(super) struct Sequence<'a> {
    lines: Vec<ScriptLine<'a>>,
    /// The time of each line, once it is known. A caption's time may lie ahead of the simulation.
    pub(super) times: Vec<Option<Micros>>,
    /// The transition that each line has waited for.
    transitions: Vec<Option<Transition>>,
    /// The first event of each action that has run.
    events: Vec<EventId>,
    /// The indexes of the lines that are actions, and of the captions whose time is still unknown.
    pub(super) actions: Vec<usize>,
    pub(super) waiting: Vec<usize>,
    pressed_at: Option<Micros>,
    seed: u64,
}

impl<'a> Sequence<'a> {
    pub(super) fn new(lines: Vec<ScriptLine<'a>>, pressed_at: Option<Micros>, seed: u64) -> Sequence<'a> {
        let (actions, waiting) = (0..lines.len()).partition(|&index| matches!(lines[index], ScriptLine::Action(_)));
        Sequence {
            times: vec![None; lines.len()],
            transitions: vec![None; lines.len()],
            events: vec![0; lines.len()],
            lines,
            actions,
            waiting,
            pressed_at,
            seed,
        }
    }

    pub(super) fn record_action(&mut self, entry: usize, sim: &dyn Simulation, first_event: EventId) {
        if let Some(&line) = self.actions.get(entry) {
            let previous = entry.checked_sub(1).and_then(|previous| self.times[self.actions[previous]]);
            self.times[line] = Some(sim.now());
            self.events[line] = first_event;
            self.transitions[line] = self.find_transition(line, sim, previous.unwrap_or(0));
        }
    }

    /// The transition that has ended the wait of `line`, which began at the time `from`.
    fn find_transition(&self, line: usize, sim: &dyn Simulation, from: Micros) -> Option<Transition> {
        let trigger = self.lines[line].trigger();
        let Trigger::When(Condition::Transition(kind, nodes)) = trigger else { return None };
        // Within that instant, it must follow the actions above, and differ from the one that a like trigger has used.
        let first_event = |earlier: usize| {
            let used = self.transitions[earlier].filter(|_| self.lines[earlier].trigger() == trigger);
            self.events[earlier].max(used.map_or(0, |used| used.mark.event + 1))
        };
        let event = (0..line).filter(|&earlier| self.times[earlier] == Some(from)).map(first_event).max().unwrap_or(0);
        sim.facts().awaited_transition(kind, nodes, Mark { at: from, event })
    }

    fn is_caption(&self, line: usize) -> bool {
        matches!(self.lines[line], ScriptLine::Caption(_))
    }

    /// The time of `line`. One step can bring several transitions, as when a Raft candidate wins the vote and is elected.
    /// The captions of such an instant are a microsecond apart, so that each one is shown.
    pub(super) fn shown_at(&self, line: usize) -> Option<Micros> {
        let at = self.times[line]?;
        let together = || (0..=line).filter(|&other| self.is_caption(other) && self.times[other] == Some(at));
        let is_staggered = self.is_caption(line) && together().any(|other| self.transitions[other].is_some());
        Some(if is_staggered { at + together().count() as Micros - 1 } else { at })
    }

    /// The transition of the entry that `line` belongs to. An entry's caption follows its actions without a delay.
    pub(super) fn transition_of(&self, line: usize) -> Option<Transition> {
        self.transitions[(0..=line).rfind(|&first| self.lines[first].trigger() != Trigger::After(0, 0))?]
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

    fn time_of(&mut self, line: usize, sim: &dyn Simulation, last_change: Micros, next_step: Micros) -> Option<Micros> {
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
            Trigger::When(Condition::Transition(..)) => {
                self.transitions[line] = self.find_transition(line, sim, previous?);
                self.transitions[line].map(|transition| transition.mark.at)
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
    /// `when` trigger, or else of the press. An election can share its instant with a caption's transition.
    pub(super) fn anchor_time(&self, line: usize) -> Option<Micros> {
        let anchor = (0..line).rfind(|&earlier| !matches!(self.lines[earlier].trigger(), Trigger::After(..)));
        let Some(anchor) = anchor else { return self.pressed_at };
        let includes_instant = self.is_caption(anchor) && self.transitions[anchor].is_some();
        self.times[anchor]?.checked_sub(includes_instant.into())
    }

    /// Whether a caption that appears at `time` or later has a placeholder.
    pub(super) fn has_placeholder_from(&self, time: Micros) -> bool {
        self.lines.iter().zip(&self.times).any(|(line, &at)| match line {
            ScriptLine::Caption(caption) => at >= Some(time) && Placeholder::find_all(&caption.text).next().is_some(),
            ScriptLine::Action(_) => false,
        })
    }

    pub(super) fn cues(&self) -> impl Iterator<Item = (Cue, Option<Transition>)> {
        (0..self.lines.len()).filter_map(|line| {
            let ScriptLine::Caption(caption) = self.lines[line] else { return None };
            let has_condition = matches!(caption.trigger, Trigger::When(_));
            Some((
                Cue { at: self.shown_at(line)?, text: caption.text.clone(), has_condition },
                self.transition_of(line),
            ))
        })
    }
}

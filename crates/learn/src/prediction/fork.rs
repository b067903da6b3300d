//! An independent copy of a run that can simulate ahead without affecting the original.

use super::error::PredictionError;
use super::{Choice, Moment, Question};
use conclave_engine::playback::{Recording, Scheduler, headless};
use conclave_engine::sim::{DEFAULT_CAPACITY, Event, EventId, Micros, Simulation};
use conclave_text::{Words, describe_event, why};

/// Maximum length of the causal chain shown after an answer.
const MAX_CAUSES: usize = 6;

pub struct Fork {
    pub sim: Box<dyn Simulation>,
    scheduler: Scheduler,
    pub recording: Recording,
    pub moment: Moment,
    pub words: Words,
}

impl Fork {
    /// Creates an independent copy of the run at `moment` by replaying the recording from the start.
    pub fn at(recording: &Recording, moment: Moment) -> Result<Fork, PredictionError> {
        let mut sim =
            recording.scenario.open_with_history(DEFAULT_CAPACITY).map_err(PredictionError::InvalidScenario)?;
        let mut scheduler = Scheduler::new(recording);
        if sim.event_count() < moment.events {
            let actions = &recording.actions;
            headless::run(sim.as_mut(), &mut scheduler, actions, moment.at, |sim| sim.event_count() < moment.events);
        }
        sim.advance_to(moment.at);
        let words = Words::for_scenario(&recording.scenario);
        Ok(Fork { sim, scheduler, recording: recording.clone(), moment, words })
    }

    /// Simulates this copy of the run until `is_done` holds and returns true. Returns false once `limit` of simulated
    /// time has passed since the moment at which the copy was made.
    pub(crate) fn run_until(&mut self, limit: Micros, mut is_done: impl FnMut(&dyn Simulation) -> bool) -> bool {
        let mut reached = false;
        let until = self.moment.at.saturating_add(limit);
        let actions = &self.recording.actions;
        headless::run(self.sim.as_mut(), &mut self.scheduler, actions, until, |sim| {
            reached = is_done(sim);
            !reached
        });
        reached
    }

    /// The events simulated since the moment at which the question is asked, oldest first.
    pub(crate) fn new_events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        let from = self.moment.events;
        self.sim.history().events().filter(move |event| event.id >= from)
    }

    /// The first event of the simulation step that contains `event`.
    fn step_start(&self, event: EventId) -> EventId {
        let history = self.sim.history();
        let starts_step = |id: &EventId| history.event(*id).is_none_or(|event| event.starts_step);
        (history.first()..=event).rev().find(starts_step).unwrap_or(event)
    }

    /// Builds a multiple-choice prediction question whose answer is `choices[correct]`. Its explanation lists the
    /// causes of `deciding_event`, the event that settled the outcome.
    pub(crate) fn into_question(
        self,
        prompt: String,
        choices: Vec<Choice>,
        correct: usize,
        deciding_event: Option<EventId>,
    ) -> Question {
        let deciding_step = deciding_event.map(|event| self.step_start(event));
        let event = deciding_step.and_then(|id| self.sim.history().event(id));
        let (words, sim) = (&self.words, self.sim.as_ref());
        let event_text = event.map_or_else(String::new, |event| describe_event(words, sim, event).text);
        let causes =
            deciding_event.map_or_else(Vec::new, |id| why::explain(words, sim, why::Question::Event(id)).steps);
        let rule = causes.first().and_then(|step| step.rule);
        let causes = causes.into_iter().take(MAX_CAUSES).map(|step| (step.event, step.text())).collect();
        let resolved_at = self.sim.now();
        Question { prompt, facts: Vec::new(), choices, correct, deciding_step, event_text, rule, causes, resolved_at }
    }
}

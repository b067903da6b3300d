//! A step-by-step report of a counterexample that the search found.

use super::event_log::replay_to;
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::scenarios::{Scenario, ScenarioError};
use conclave_engine::sim::{DEFAULT_CAPACITY, Micros, Verdict};
use conclave_text::headline::{Headline, headline};
use conclave_text::messages::search;
use conclave_text::{EventLine, Topic, Words, describe_event, t};

pub struct CounterexampleReport {
    pub recording: Recording,
    /// The events that lead to the outcome: actions, leadership changes and responses to clients.
    pub steps: Vec<EventLine>,
    /// A headline that describes the cluster's state at the end of the counterexample.
    pub outcome: Headline,
}

impl CounterexampleReport {
    /// Replays `scenario` up to `at`, when `goal` is reached. An untitled scenario gets a title and description.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(scenario: Scenario, at: Micros, goal: &str) -> Result<CounterexampleReport, ScenarioError> {
        let mut recording = Recording::new(scenario);
        let words = Words::for_algorithm(recording.scenario.algorithm.id());
        let simulation = replay_to(&recording, Moment { at, steps: u64::MAX }, DEFAULT_CAPACITY)?;
        let lines = simulation.history().events().map(|event| describe_event(&words, simulation.as_ref(), event));
        let is_relevant = |topic: Topic| matches!(topic, Topic::Actions | Topic::Leadership | Topic::Clients);
        let relevant: Vec<EventLine> = lines.filter(|line| !line.routine && is_relevant(line.topic)).collect();
        let steps = relevant.chunk_by(are_similar).map(merge_similar).collect();
        let outcome = headline(&words, simulation.as_ref());
        if recording.scenario.title.is_empty() {
            let violated = simulation.invariants().iter().find(|status| matches!(status.verdict, Verdict::Violated(_)));
            let violated = violated.map(|status| status.invariant.id);
            recording.scenario.title =
                search::counterexample_title(&words, goal, violated, &recording.disabled_rules());
            recording.scenario.description = format!("{}. {}", outcome.title, outcome.details);
        }
        Ok(CounterexampleReport { recording, steps, outcome })
    }
}

/// Whether two client events can share a report line: they are simultaneous and differ only in their numbers.
fn are_similar(previous: &EventLine, next: &EventLine) -> bool {
    let without_digits = |line: &EventLine| line.text.replace(|c: char| c.is_ascii_digit(), "");
    previous.topic == Topic::Clients
        && (previous.at, previous.topic) == (next.at, next.topic)
        && without_digits(previous) == without_digits(next)
}

fn merge_similar(similar: &[EventLine]) -> EventLine {
    let first = similar[0].clone();
    match similar.len() {
        1 => first,
        count => EventLine { text: t!("search-similar-events", event = first.text, count = count - 1), ..first },
    }
}

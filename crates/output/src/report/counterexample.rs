//! A step-by-step report of a counterexample, for the web app and the command line.

use super::event_log::{replay_events, replay_to};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Moment;
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::search::{Goal, reported_violation};
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{
    DEFAULT_CAPACITY, Event, EventKind, MILLISECOND, Micros, Note, ProcessId, Response, Simulation,
};
use conclave_formats::DEFAULT_RUN_DURATION;
use conclave_formats::counterexample::{Consequence, Counterexample, Harm, HarmView, RuleStep};
use conclave_formats::document::format_scenario_json;
use conclave_text::headline::{describe_violation, headline};
use conclave_text::messages::search;
use conclave_text::{EventLine, Topic, Words, describe_event, message_kind, t, with_names};
use std::collections::{BTreeMap, BTreeSet};

/// A replay starts this many network delays before the cause, to show the request and the reply that lead to it.
const LEAD_IN_MESSAGES: u64 = 3;

#[derive(Clone, Debug)]
pub struct CounterexampleReport {
    pub recording: Recording,
    /// What goes wrong, such as "Two leaders in one term".
    pub title: String,
    /// The name of the violated property. `None` if the run only reaches some other search goal.
    pub property: Option<String>,
    /// The events up to `end`, such as faults, votes and commits. Includes the trigger of `rule_step`, and the outcome
    /// if its consequence comes later.
    pub steps: Vec<EventLine>,
    /// Where a disabled rule would have applied. `None` if the outcome doesn't depend on a disabled rule.
    pub rule_step: Option<RuleStep>,
    /// The simulated time of the consequence, or else of the outcome.
    pub end: Micros,
    /// A description of the violation, or of the cluster's state when the run reaches its goal.
    pub outcome: String,
    /// The visible damage that a violation leads to.
    pub consequence: Option<Consequence>,
    pub view: HarmView,
    /// The URL fragment of a side-by-side replay with the rules enabled, if any rule is disabled.
    pub comparison_url: Option<String>,
}

impl CounterexampleReport {
    /// Replays the counterexample up to its visible harm. `goal` is the search goal as the user wrote it, and becomes the
    /// title if no property is violated. An untitled scenario gets a title and a description.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(counterexample: &Counterexample, goal: &str) -> Result<CounterexampleReport, ScenarioError> {
        let Counterexample { harm, end: outcome_at, .. } = *counterexample;
        let mut recording = Recording::new(counterexample.scenario.clone());
        let words = Words::for_algorithm(recording.scenario.algorithm.id());
        let rule_step = counterexample.rule_step(&words);
        let consequence = counterexample.consequence();
        let end = consequence.as_ref().map_or(outcome_at, |consequence| consequence.at);
        let mut steps = list_steps(&words, &recording, end, rule_step.as_ref())?;
        let simulation = replay_to(&recording, Moment { at: outcome_at, steps: u64::MAX }, DEFAULT_CAPACITY)?;
        let sim = simulation.as_ref();
        let violated = reported_violation(sim).map(|(status, _)| status);
        let violated_id = violated.map(|status| status.invariant.id);
        let property = violated_id.map(|id| words.name("property", id));
        let (title, property, outcome) = match (harm, violated) {
            (Harm::Symptom(symptom), _) => {
                let (title, property) = symptom.title_and_property();
                (title.into(), Some(property.into()), symptom.describe(sim))
            }
            (Harm::Goal(Goal::Violation | Goal::Property { .. }), Some(status)) => {
                (words.name("harm", status.invariant.id), property, describe_violation(&words, sim, status))
            }
            _ => (search::goal_label(goal), property, None),
        };
        let outcome = outcome.unwrap_or_else(|| {
            let headline = headline(&words, sim);
            format!("{}. {}", headline.title, headline.details)
        });
        if outcome_at < end {
            let (event, text) = (sim.event_count().saturating_sub(1), outcome.clone());
            let line = EventLine { event, at: outcome_at, topic: Topic::Leadership, routine: false, text };
            steps.insert(steps.partition_point(|step| step.at <= outcome_at), line);
        }
        if recording.scenario.title.is_empty() {
            recording.scenario.title = search::counterexample_title(&words, &title, &recording.disabled_rules());
            recording.scenario.description.clone_from(&outcome);
        }
        let rule_applies_at = rule_step.as_ref().map_or(0, |step| step.trigger.at);
        let comparison_url = counterexample.comparison_url(rule_applies_at, end).filter(|_| counterexample.rules != 0);
        let view = match (harm.view(violated_id), &consequence) {
            (HarmView::Votes, Some(consequence)) if consequence.damage.is_about_data() => HarmView::Logs,
            (view, _) => view,
        };
        Ok(CounterexampleReport {
            recording,
            title,
            property,
            steps,
            rule_step,
            end,
            outcome,
            consequence,
            view,
            comparison_url,
        })
    }

    /// When a replay starts: a few messages before the disabled rule would have applied, or else before the first fault.
    pub fn cause_time(&self) -> Micros {
        let first_fault = || self.steps.iter().find(|step| step.topic == Topic::Actions);
        let cause = self.rule_step.as_ref().map(|step| &step.trigger).or_else(first_fault);
        let lead_in = (LEAD_IN_MESSAGES * self.recording.scenario.network.latency.1).max(MILLISECOND);
        cause.map_or(0, |cause| cause.at.min(self.end).saturating_sub(lead_in))
    }

    /// Whether `step` reports the outcome rather than an event that leads to it or follows from it.
    pub fn is_outcome(&self, step: &EventLine) -> bool {
        step.text == self.outcome
    }

    /// What has gone wrong at time `end`: the outcome, unless it is an earlier step, and its consequence.
    pub fn conclusion(&self) -> String {
        match &self.consequence {
            None => self.outcome.clone(),
            Some(consequence) if self.steps.iter().any(|step| self.is_outcome(step)) => consequence.description.clone(),
            Some(consequence) => format!("{} {}", self.outcome, consequence.description),
        }
    }

    /// The counterexample as a scenario file. If the outcome comes after the default duration, the file says when.
    pub fn to_scenario_file(&self) -> String {
        let mut recording = self.recording.clone();
        recording.scenario.until = Some(self.end).filter(|&end| end > DEFAULT_RUN_DURATION);
        format_scenario_json(&recording)
    }

    /// The lines that explain `step` if it is the one at which a disabled rule would have applied, and otherwise none.
    pub fn rule_notes(&self, step: &EventLine) -> Vec<String> {
        let Some(found) =
            self.rule_step.as_ref().filter(|found| found.trigger.event == step.event && !self.is_outcome(step))
        else {
            return Vec::new();
        };
        let words = Words::for_algorithm(self.recording.scenario.algorithm.id());
        let join = |group: &str, separator: &str| {
            found.rules.iter().map(|id| words.name(group, id)).collect::<Vec<_>>().join(separator)
        };
        let without = [Some(join("without", " ")), found.without_rule.clone()];
        let without = without.into_iter().flatten().collect::<Vec<_>>().join(" ");
        let mut notes = vec![
            t!("counterexample-rule-applies", count = found.rules.len(), rules = join("switch", "; ")),
            t!("counterexample-without-rule", events = without),
        ];
        notes.extend(found.with_rule.as_ref().map(|events| t!("counterexample-with-rule", events)));
        notes
    }

    /// A sentence that says whether enabling the disabled rules prevents the counterexample's outcome under the same
    /// faults. `None` if no rule is disabled.
    pub fn verdict(&self) -> Option<&'static str> {
        let verdict =
            if self.rule_step.is_some() { t!("counterexample-prevented") } else { t!("counterexample-not-prevented") };
        self.comparison_url.is_some().then_some(verdict)
    }
}

/// Replays `recording` up to `end` and describes the events that matter to the outcome.
fn list_steps(
    words: &Words,
    recording: &Recording,
    end: Micros,
    rule_step: Option<&RuleStep>,
) -> Result<Vec<EventLine>, ScenarioError> {
    let is_rule_step = |line: &EventLine| rule_step.is_some_and(|step| step.trigger.event == line.event);
    let (mut lines, mut seen_notes) = (Vec::new(), BTreeSet::new());
    let mut votes = VoteTracker::default();
    replay_events(recording, Moment { at: end, steps: u64::MAX }, &mut |event, sim| {
        let line = describe_event(words, sim, event);
        if let Some(candidate) = votes.forgotten_in(sim, event) {
            let text = with_names(sim, t!("counterexample-vote-forgotten", node = event.process, candidate));
            lines.push((EventLine { text, ..line }, event.kind));
            return true;
        }
        let is_relevant = match event.kind {
            // The line for the action or the role change already says this.
            EventKind::ClientRequest { .. } | EventKind::Started { .. } => false,
            EventKind::Note(Note::StartedLeading { .. }) => false,
            // Each node reports a commit when it learns of it, so keep only the first report.
            EventKind::Note(note) => seen_notes.insert(note),
            EventKind::Sent { .. } => is_binding_vote(sim, event),
            _ => !line.routine && matches!(line.topic, Topic::Actions | Topic::Leadership | Topic::Clients),
        };
        if is_relevant || is_rule_step(&line) {
            lines.push((line, event.kind));
        }
        true
    })?;
    let can_merge = |(a, a_kind): &(EventLine, EventKind), (b, b_kind): &(EventLine, EventKind)| {
        a.at == b.at
            && a.topic == Topic::Clients
            && are_similar(*a_kind, *b_kind)
            && !is_rule_step(a)
            && !is_rule_step(b)
    };
    Ok(lines.chunk_by(can_merge).map(merge_similar).collect())
}

/// Each Raft server's vote as of its latest event. No event reports that a crash has erased a vote.
#[derive(Default)]
struct VoteTracker(BTreeMap<ProcessId, Option<ProcessId>>);

impl VoteTracker {
    /// If `event` restarts a server without the vote that it had cast, returns the candidate that it had voted for.
    fn forgotten_in(&mut self, sim: &dyn Simulation, event: &Event) -> Option<ProcessId> {
        let node = event.process;
        if !node.is_node() || !sim.topology().contains(node) || !sim.node(node).is_up() {
            return None;
        }
        let vote = sim.inspect(node).vote.filter(|vote| vote.binding).map(|vote| vote.candidate);
        match event.kind {
            EventKind::Started { .. } => self.0.insert(node, vote)?.filter(|_| vote.is_none()),
            EventKind::Sent { .. } | EventKind::Delivered { .. } => self.0.insert(node, vote).and(None),
            _ => None,
        }
    }
}

/// Whether `event` sends a vote or a promise that counts toward a candidate's quorum.
fn is_binding_vote(sim: &dyn Simulation, event: &Event) -> bool {
    let EventKind::Sent { message, .. } = event.kind else { return false };
    message_kind(sim, message.kind).is_some_and(|kind| {
        let is_denied = kind.fields.iter().zip(message.values).any(|(&field, value)| field == "granted" && value == 0);
        kind.has_purpose(Purpose::DurableVote) && !is_denied
    })
}

/// Whether two client events have the same outcome, so that they can share a report line.
fn are_similar(previous: EventKind, next: EventKind) -> bool {
    match (previous, next) {
        (EventKind::Note(a), EventKind::Note(b)) => a.id() == b.id(),
        (EventKind::WriteLost { is_leader: a, .. }, EventKind::WriteLost { is_leader: b, .. }) => a == b,
        (EventKind::ClientResponse { response: a, .. }, EventKind::ClientResponse { response: b, .. }) => {
            a == b || matches!((a, b), (Response::Written { .. }, Response::Written { .. }))
        }
        _ => false,
    }
}

fn merge_similar(similar: &[(EventLine, EventKind)]) -> EventLine {
    let first = similar[0].0.clone();
    match similar.len() {
        1 => first,
        count => EventLine { text: t!("search-similar-events", event = first.text, count = count - 1), ..first },
    }
}

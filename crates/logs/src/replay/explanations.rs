//! Answers "Why?" questions with the chain of causes that the logs show.

use super::member_state::{MemberState, apply_event};
use super::observed_run::{ObservedKind, ObservedRun};
use conclave_text::t;
use conclave_text::why::{Explanation, Question, Step, describe_checks};

/// The most events in the cause chain of a "Why?" explanation. Longer chains are truncated.
const MAX_STEPS: usize = 100;

impl ObservedRun {
    /// Answers a "Why?" question as of the first `event_count` events. A question about the current state is answered
    /// with the causes of the last leader change.
    pub fn explain(&self, question: Question, event_count: usize) -> Explanation {
        match question {
            Question::Event(event) => {
                let event = usize::try_from(event).ok().filter(|&event| event < self.events.len());
                let description = event.map_or(String::new(), |event| self.describe_event(&self.events[event]));
                Explanation::from_steps(t!("why-question-event", event = description), self.cause_steps(event))
            }
            Question::Invariant(index) => self.explain_invariant(index),
            _ => {
                let at = event_count.checked_sub(1).and_then(|last| self.events.get(last)).map_or(0, |last| last.at);
                let title = self.headline(&self.member_states(event_count), at).title;
                let steps = self.cause_steps(self.last_leader_change(event_count));
                Explanation::from_steps(t!("why-question-event", event = title), steps)
            }
        }
    }

    /// The steps of a "Why?" explanation: the event at index `event`, then its chain of causes, ending with the
    /// diagnosis if it covers one of those events, or else with a note that the logs show nothing earlier.
    fn cause_steps(&self, event: Option<usize>) -> Vec<Step> {
        let events = event.map_or_else(Vec::new, |event| self.cause_chain(event));
        let statements = self.diagnosis_of(&events).unwrap_or_else(|| vec![t!("logs-why-unknown").into()]);
        let last = Step { event: None, at: None, statements, rule: None };
        let is_complete = events.len() <= MAX_STEPS;
        let steps = events.into_iter().take(MAX_STEPS).map(|event| self.event_step(event));
        steps.chain(is_complete.then_some(last)).collect()
    }

    /// The text of the diagnosis, if it names a cause and its incident happened at the time of one of `events`.
    fn diagnosis_of(&self, events: &[usize]) -> Option<Vec<String>> {
        let diagnosis = self.diagnosis.as_ref().filter(|diagnosis| diagnosis.cause != "unknown")?;
        let at = self.causes.iter().find(|(_, text)| *text == diagnosis.text)?.0?;
        let is_incident = |&event: &usize| {
            let event = &self.events[event];
            event.at == at && !matches!(event.kind, ObservedKind::BecameLeader { already: true, .. })
        };
        let (lead, details) = diagnosis.split_lead();
        let parts = [lead, details.trim_start()].into_iter().filter(|part| !part.is_empty());
        events.iter().any(is_incident).then(|| parts.map(String::from).collect())
    }

    fn event_step(&self, event: usize) -> Step {
        let observed = &self.events[event];
        Step {
            event: Some(event as u64),
            at: Some(observed.at),
            statements: vec![self.describe_event(observed)],
            rule: None,
        }
    }

    /// The index of the last of the first `event_count` events that changed the set of leaders.
    fn last_leader_change(&self, event_count: usize) -> Option<usize> {
        let mut members = vec![MemberState::default(); self.members.len()];
        let (mut tenure_count, mut last) = (0, None);
        for (index, event) in self.events.iter().take(event_count).enumerate() {
            let was_leader = members.get(event.node).is_some_and(MemberState::is_leader);
            apply_event(&mut members, event, &mut tenure_count, self.has_sentinels());
            if members.get(event.node).is_some_and(MemberState::is_leader) != was_leader {
                last = Some(index);
            }
        }
        last
    }

    fn explain_invariant(&self, index: usize) -> Explanation {
        let Some(invariant) = self.check_invariants().into_iter().nth(index) else {
            return Explanation::from_steps(t!("why-question-unknown-property").into(), Vec::new());
        };
        if invariant.violation.is_none() {
            let steps =
                vec![Step { event: None, at: None, statements: vec![describe_checks(invariant.checks)], rule: None }];
            return Explanation::from_steps(t!("why-question-property-holds", property = invariant.text), steps);
        }
        let steps = invariant.violating_events.into_iter().rev().map(|event| self.event_step(event)).collect();
        Explanation::from_steps(t!("why-question-property-violated", property = invariant.text), steps)
    }
}

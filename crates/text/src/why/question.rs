//! The questions that a user can ask about a run, a node, an event or an invariant, and `explain`, which answers them.

use super::decision::chosen_value;
use super::explainer::{Explainer, Explanation};
use crate::event_text::describe_event;
use crate::formatting::format_number;
use crate::headline::reports_election;
use crate::lookup::Words;
use crate::names::{Names, with_names};
use crate::{store_writes, t};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventId, EventKind, ProcessId, Simulation, Verdict, check_linearizability, is_store_rejection,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// Asks why the run is in the state that its headline (the one-line status summary) describes.
    Headline,
    /// Asks why the event with this ID happened. To ask about a message, use its send event.
    Event(EventId),
    /// Asks why the cluster has no leader.
    NoLeader,
    /// Asks why single-decree Paxos chose its value, or has not chosen one yet.
    Decision,
    /// Asks why the data in the store that leaders write to is corrupted.
    Corruption,
    /// Asks why several nodes act as leader at the same time.
    MultipleLeaders,
    /// Asks why the given node is not the leader.
    NotLeader(ProcessId),
    /// Asks why the given node is, or still acts as, the leader.
    Leader(ProcessId),
    /// Asks why the given node started its last election.
    StartedElection(ProcessId),
    /// Asks about the last request that the given node rejected: why did it refuse?
    Rejected(ProcessId),
    /// Asks why the store last rejected (fenced off) a write from the given node.
    Fenced(ProcessId),
    /// Asks why the given node's log entry at the given index is not committed, as far as that node knows.
    NotCommitted(ProcessId, u64),
    /// Asks why the invariant at this index of `sim.invariants()` holds, was violated or is not guaranteed.
    Invariant(usize),
}

/// Answers a question from the run's history and current state.
pub fn explain(words: &Words, sim: &dyn Simulation, question: Question) -> Explanation {
    let question = if question == Question::Headline { headline_question(words, sim) } else { question };
    let mut explainer = Explainer::new(words, sim);
    match question {
        Question::Headline => {}
        Question::Event(event) => explainer.explain_event(event),
        Question::Corruption => explainer.explain_corruption(),
        Question::Decision => explainer.explain_decision(),
        Question::NoLeader => explainer.explain_no_leader(),
        Question::MultipleLeaders => explainer.explain_multiple_leaders(),
        Question::NotLeader(node) => explainer.explain_not_leader(node),
        Question::Leader(node) => explainer.explain_leader(node),
        Question::StartedElection(node) => match explainer.candidacy_start(node, EventId::MAX) {
            Some(candidacy) => explainer.explain_candidacy(candidacy),
            None => explainer.add_note(t!("why-history-no-election", node)),
        },
        Question::Rejected(node) => match explainer.last_rejection(node) {
            Some(rejection) => explainer.explain_rejection(rejection),
            None => explainer.add_note(t!("why-history-no-rejection", node)),
        },
        Question::Fenced(node) => match explainer.last_fenced_write(node) {
            Some(fenced) => explainer.explain_event(fenced.id),
            None => explainer.add_note(t!("why-history-no-store-rejection", node)),
        },
        Question::NotCommitted(node, index) => explainer.explain_commit_status(node, index),
        Question::Invariant(index) => explainer.explain_invariant(index),
    }
    let summary = explainer.summarize(question);
    let (question, names) = (question_text(words, sim, question), Names::from_sim(sim));
    for step in &mut explainer.steps {
        step.text = names.apply(std::mem::take(&mut step.text));
    }
    Explanation {
        question,
        summary: summary.into_iter().map(|sentence| names.apply(sentence)).collect(),
        steps: explainer.steps,
    }
}

/// Phrases a question for display.
pub fn question_text(words: &Words, sim: &dyn Simulation, question: Question) -> String {
    let text = match question {
        Question::Headline => return question_text(words, sim, headline_question(words, sim)),
        Question::Event(id) => match sim.history().event(id) {
            Some(event) => event_question_text(words, sim, event),
            None => t!("why-question-generic").into(),
        },
        Question::Corruption => t!("why-question-store-corrupted").into(),
        // The value is the user's text, in which no name may be replaced.
        Question::Decision => match chosen_value(sim) {
            Some((_, value)) => return t!("why-question-value-chosen", value),
            None => t!("why-question-no-value").into(),
        },
        Question::NoLeader => t!("why-question-no-leader").into(),
        Question::MultipleLeaders => t!("why-question-multiple-leaders").into(),
        Question::NotLeader(node) => {
            let is_candidate = sim.node(node).role() == Role::Candidate;
            if is_candidate { t!("why-question-not-leader-yet", node) } else { t!("why-question-not-leader", node) }
        }
        Question::Leader(node) if sim.facts().has_later_rival(node) => t!("why-question-stale-leader", node),
        Question::Leader(node) => t!("why-question-leader", node),
        Question::StartedElection(node) => t!("why-question-started-election", node),
        Question::Rejected(node) => t!("why-question-last-rejection", node),
        Question::Fenced(node) => t!("why-question-store-rejected", node),
        Question::NotCommitted(node, index) => match Explainer::new(words, sim).node_aware_of_commit(node, index) {
            Some(_) => t!("why-question-commit-unknown", node, index = format_number(index)),
            None => t!("why-question-not-committed", index = format_number(index)),
        },
        Question::Invariant(index) => match sim.invariants().get(index) {
            Some(invariant) => {
                let name = words.name("property", invariant.invariant.id);
                match invariant.verdict {
                    Verdict::Holds => t!("why-question-property-holds", property = name),
                    Verdict::Violated(_) => t!("why-question-property-violated", property = name),
                    _ => t!("why-question-property-not-guaranteed", property = name),
                }
            }
            None => t!("why-question-unknown-property").into(),
        },
    };
    with_names(sim, text)
}

fn event_question_text(words: &Words, sim: &dyn Simulation, event: &Event) -> String {
    let explainer = Explainer::new(words, sim);
    match event.kind {
        EventKind::RoleChanged(role_state) if role_state.role == Role::Leader => {
            t!("why-question-became-leader", node = event.process)
        }
        EventKind::RoleChanged(role_state) if role_state.role == Role::Candidate && sim.elects_leader() => {
            t!("why-question-started-election", node = event.process)
        }
        EventKind::Sent { message, .. } | EventKind::Delivered { message } if is_store_rejection(message.kind) => {
            t!("why-question-write-rejected", node = message.to)
        }
        EventKind::Sent { message, .. } | EventKind::Delivered { message } if explainer.is_rejection(&message) => {
            t!("why-question-rejection", node = message.from, sender = message.to)
        }
        EventKind::Delivered { message } if explainer.is_rejected_request(event) => {
            t!("why-question-rejection", node = event.process, sender = message.from)
        }
        _ => t!("why-question-event", event = describe_event(words, sim, event).text),
    }
}

/// The most relevant question about the current state of a run.
pub fn run_question(sim: &dyn Simulation) -> Question {
    if let Some(index) = sim.invariants().iter().position(|status| matches!(status.verdict, Verdict::Violated(_))) {
        return Question::Invariant(index);
    }
    if store_writes::recent_corruption(sim).is_some() {
        return Question::Corruption;
    }
    let leaders: Vec<ProcessId> = sim.facts().claimed_leaders().nodes().collect();
    match leaders.as_slice() {
        [] if !sim.elects_leader() => Question::Decision,
        [] => Question::NoLeader,
        [one] => Question::Leader(*one),
        _ => Question::MultipleLeaders,
    }
}

/// The question that "Why?" answers for the current headline. With one leader and no other problem, it asks about a
/// lost write or stale read if there is one.
fn headline_question(words: &Words, sim: &dyn Simulation) -> Question {
    let general = run_question(sim);
    let clients = sim.clients();
    let is_loss = |event: &Event| matches!(event.kind, EventKind::WriteLost { .. });
    let lost = || sim.history().events().rfind(|event| is_loss(event)).filter(|_| clients.write_counts().lost > 0);
    let stale =
        || check_linearizability(clients).stale_reads.first().and_then(|stale| clients.request(stale.read)?.completed);
    let fenced = store_writes::recent_fenced_write(sim).filter(|write| sim.history().event(write.event).is_some());
    match general {
        Question::Leader(_) | Question::MultipleLeaders if let Some(write) = fenced => Question::Fenced(write.writer),
        Question::Leader(_) if reports_election(words, sim) => {
            Explainer::new(words, sim).front_runner().map_or(general, Question::NotLeader)
        }
        Question::Leader(_) => {
            let event_id = lost().map(|event| event.id).or_else(|| stale().map(|(_, event)| event));
            event_id.filter(|&event| sim.history().event(event).is_some()).map_or(general, Question::Event)
        }
        _ => general,
    }
}

/// The questions that apply to a node, most relevant first.
pub fn node_questions(words: &Words, sim: &dyn Simulation, node: ProcessId) -> Vec<Question> {
    if !node.is_node() {
        return Vec::new();
    }
    let explainer = Explainer::new(words, sim);
    if !sim.elects_leader() {
        let rejection = explainer.last_rejection(node).map(|_| Question::Rejected(node));
        return [Question::Decision].into_iter().chain(rejection).collect();
    }
    let mut questions =
        vec![if explainer.is_leader(node) { Question::Leader(node) } else { Question::NotLeader(node) }];
    let inspection = sim.inspect(node);
    let uncommitted = inspection.log.iter().rposition(|cell| !cell.settled && cell.prefix == ' ');
    let commits_by_quorum = sim.has_node_quorums() && !sim.node(node).is_down();
    if let Some(uncommitted) = uncommitted.filter(|_| commits_by_quorum) {
        questions.push(Question::NotCommitted(node, inspection.log_start + uncommitted as u64));
    }
    if sim.node(node).role() != Role::Candidate && explainer.candidacy_start(node, EventId::MAX).is_some() {
        questions.push(Question::StartedElection(node));
    }
    if explainer.last_rejection(node).is_some() {
        questions.push(Question::Rejected(node));
    }
    if explainer.last_fenced_write(node).is_some() {
        questions.push(Question::Fenced(node));
    }
    questions
}

//! The questions that a user can ask about a run, a node, an event or an invariant, and `explain`, which answers them.

use super::decision::chosen_value;
use super::explainer::{Explainer, Explanation};
use super::failover::{sections, stall_sections};
use crate::event_text::describe_event;
use crate::formatting::format_number;
use crate::lookup::Words;
use crate::names::{Names, with_names};
use crate::{store_writes, t};
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::{
    Event, EventId, EventKind, Micros, ProcessId, Simulation, Verdict, check_linearizability, is_store_rejection,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// Asks why the run is in the state that its headline (the one-line status summary) describes.
    Headline,
    /// Asks why the event with this ID happened. To ask about a message, use its send event.
    Event(EventId),
    /// Asks for the account of the latest failover, or of the current stall.
    Failover,
    /// Asks why single-decree Paxos chose its value, or has not chosen one yet.
    Decision,
    /// Asks why the data in the store that leaders write to is corrupted.
    Corruption,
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
    let question = if question == Question::Headline { headline_question(sim) } else { question };
    let mut explainer = Explainer::new(words, sim);
    match question {
        Question::Headline | Question::Failover | Question::Leader(_) => {}
        Question::Event(event) => explainer.explain_event(event),
        Question::Corruption => explainer.explain_corruption(),
        Question::Decision => explainer.explain_decision(),
        Question::NotLeader(node) => explainer.explain_not_leader(node),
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
    let summary = explainer.summarize();
    let mut sections = match sim.accounts().latest_stall().filter(|_| question == Question::Failover) {
        Some(stall) => stall_sections(words, sim, stall),
        None => find_failover(sim, question).map(|failover| sections(words, sim, failover)).unwrap_or_default(),
    };
    let (question, names) = (question_text(words, sim, question), Names::from_sim(sim));
    for section in &mut sections {
        section.text = names.apply(std::mem::take(&mut section.text));
    }
    for step in sections.iter_mut().flat_map(|section| &mut section.steps).chain(&mut explainer.steps) {
        for text in &mut step.statements {
            *text = names.apply(std::mem::take(text));
        }
    }
    Explanation {
        question,
        summary: summary.into_iter().map(|sentence| names.apply(sentence)).collect(),
        steps: explainer.steps,
        sections,
    }
}

/// The failover whose account answers `question`.
fn find_failover(sim: &dyn Simulation, question: Question) -> Option<&Failover> {
    let answers = |failover: &&Failover| match question {
        Question::Failover => true,
        Question::Leader(node) => failover.winner() == Some(node) || failover.previous == Some(node),
        Question::Corruption => failover.previous.is_some() && sim.accounts().cost(failover).corruption.is_some(),
        Question::Event(id) => sim.history().event(id).is_some_and(|event| {
            let is_win = matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Leader);
            is_win && failover.win.as_ref().is_some_and(|win| Some(win.mark.event) == event.cause)
        }),
        _ => false,
    };
    sim.accounts()
        .failovers()
        .iter()
        .map(AsRef::as_ref)
        .filter(|failover| !failover.is_stall)
        .rfind(answers)
        .or(sim.accounts().latest_failover().filter(|_| matches!(question, Question::Leader(_))))
}

/// Phrases a question for display.
pub fn question_text(words: &Words, sim: &dyn Simulation, question: Question) -> String {
    let text = match question {
        Question::Headline => return question_text(words, sim, headline_question(sim)),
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
        Question::Failover if let Some(stall) = sim.accounts().latest_stall() => {
            t!("why-question-stall", past = stall.end.is_some())
        }
        Question::Failover => match sim.accounts().latest_failover().and_then(Failover::winner) {
            _ if sim.accounts().latest_failover().is_some_and(|it| sim.accounts().cost(it).loses_writes()) => {
                t!("why-question-lost-writes").into()
            }
            Some(_) if let Some(write) = store_writes::recent_fenced_write(sim) => {
                return question_text(words, sim, Question::Fenced(write.writer));
            }
            _ if sim.facts().has_split_brain() => t!("why-question-multiple-leaders").into(),
            Some(node) => t!("why-question-leader", node),
            None => t!("why-question-no-leader", has_claim = sim.leader().is_some()),
        },
        Question::NotLeader(node) => {
            let is_candidate = sim.node(node).role() == Role::Candidate;
            if is_candidate { t!("why-question-not-leader-yet", node) } else { t!("why-question-not-leader", node) }
        }
        Question::Leader(node) if sim.node(node).standing() == Standing::ReplacedLeader => {
            t!("why-question-stale-leader", node)
        }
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
    if sim.elects_leader() { Question::Failover } else { Question::Decision }
}

/// The question behind the current headline.
fn headline_question(sim: &dyn Simulation) -> Question {
    let general = run_question(sim);
    let clients = sim.clients();
    let stale_read =
        || check_linearizability(clients).stale_reads.first().and_then(|stale| clients.request(stale.read)?.completed);
    let is_news = |&(at, event): &(Micros, EventId)| {
        sim.history().event(event).is_some() && sim.accounts().latest_failover().is_none_or(|it| it.began.at <= at)
    };
    match general {
        Question::Failover if let Some((_, event)) = stale_read().filter(is_news) => Question::Event(event),
        Question::Failover if let Some(rival) = sim.accounts().challenger() => Question::StartedElection(rival.node),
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

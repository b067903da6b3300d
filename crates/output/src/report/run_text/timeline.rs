//! Lists the actions, elections, write outages, client responses and harmful store writes of a run.

use super::election_lines::ElectionLines;
use super::lines::Lines;
use super::protocol_lines::ProtocolLines;
use super::recap::Recap;
use super::single_decree::Acceptances;
use super::write_lines::WriteLines;
use crate::report::replay_events;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventId, EventKind, Job, LedgerEntry, Micros, Note, ProcessId, Simulation, WriteOutcome,
};
use conclave_text::messages::captions::quote;
use conclave_text::messages::store_writes::{describe_corruption, describe_outcome};
use conclave_text::{Names, Topic, Words, describe_action, describe_event, format_node_set, with_names};
use std::collections::VecDeque;

#[derive(Default)]
pub(super) struct Timeline {
    pub recap: Recap,
    lines: Lines,
    /// The captions that are not listed yet, with their times.
    captions: VecDeque<(Micros, String)>,
    elections: ElectionLines,
    protocol: ProtocolLines,
    /// `None` unless the run is of single-decree Paxos.
    acceptances: Option<Acceptances>,
    /// The latest action, which is held back until the next event shows what came of it.
    action: Option<PendingAction>,
    writes: WriteLines,
    ledger_entries_seen: u64,
    /// The writer in the last line about a store write, and whether that write was rejected. Repeats are skipped.
    last_store_line: Option<(ProcessId, bool)>,
}

struct PendingAction {
    event: EventId,
    at: Micros,
    /// The action's name in a scenario file, such as `partition`.
    /// The line for an action that the simulator refused.
    refusal: Option<String>,
    is_request: bool,
    target: ProcessId,
    text: String,
    /// Why the target ignored the action, if it gave a reason.
    ignored_because: Option<String>,
}

impl Timeline {
    /// Lists the events between the times `from` and `until`. Also returns the final simulation.
    pub fn replay(
        recording: &Recording,
        from: Micros,
        until: Moment,
    ) -> Result<(Timeline, Box<dyn Simulation>), ScenarioError> {
        let words = Words::for_algorithm(recording.scenario.algorithm.id());
        let start = recording.scenario.open()?;
        let mut timeline = Timeline {
            lines: Lines::new(from, Names::from_sim(start.as_ref())),
            captions: CaptionTrack::resolve(recording)
                .within(0, until.at)
                .map(|(at, text)| (at, quote(text)))
                .collect(),
            acceptances: (!start.elects_leader()).then(Acceptances::default),
            elections: ElectionLines::new(&words),
            ..Timeline::default()
        };
        let simulation = replay_events(recording, until, &mut |event, simulation| {
            timeline.record(&words, simulation, event);
            timeline.record_acceptances(simulation, event);
            timeline.record_elections(&words, simulation, event);
            // All events of a step see the same state.
            if event.id + 1 == simulation.event_count() {
                timeline.writes.record(simulation, event.at);
            }
            true
        })?;
        if let Some(action) = timeline.action.take() {
            timeline.push_action(&action, false);
        }
        Ok((timeline, simulation))
    }

    fn record(&mut self, words: &Words, simulation: &dyn Simulation, event: &Event) {
        if let Some(action) = self.action.take() {
            let is_result = event.cause == Some(action.event) && !event.starts_step;
            match event.kind {
                // The request's own line says the same.
                EventKind::ClientRequest { .. } if is_result => {}
                EventKind::ActionFailed if is_result => return self.push_action(&action, false),
                _ => self.push_action(&action, is_result),
            }
        }
        self.writes.push_before(event.at, &mut self.lines);
        self.push_captions_before(event.at);
        let store = simulation.store();
        if std::mem::replace(&mut self.ledger_entries_seen, store.entry_count) < store.entry_count {
            store.ledger.back().inspect(|entry| self.record_write(store.job, entry));
        }
        if let Some(text) = self.protocol.describe_note(words, simulation, event) {
            self.push_event(event, &text);
        }
        if matches!(
            event.kind,
            EventKind::Sent { .. } | EventKind::Delivered { .. } | EventKind::TimerFired { .. } | EventKind::Note(_)
        ) {
            return;
        }
        let line = describe_event(words, simulation, event);
        let is_campaign = |role| {
            role == Role::Candidate && self.acceptances.is_none() && simulation.facts().step_down_in(event).is_none()
        };
        match event.kind {
            _ if line.routine || matches!(line.topic, Topic::Messages | Topic::Internal) => {}
            EventKind::Action { index } => {
                let action = simulation.history().actions.get(index as usize);
                let (name, is_request) =
                    action.map_or(("", false), |one| (one.fault.id(), one.fault.is_client_request()));
                let ignored_because = event.reason.map(|reason| match reason.0 {
                    "nothing_to_do" => "the target doesn't support it or has nothing to do".to_owned(),
                    id => words.name("reason", id),
                });
                let target =
                    if event.process == ProcessId::Store { String::new() } else { format!(" on {}", event.process) };
                let refusal = event.reason.filter(|_| simulation.current_action().is_none()).map(|reason| {
                    let reason = words.name("reason", reason.0);
                    with_names(simulation, format!("The \"{name}\" action had no effect{target}: {reason}."))
                });
                self.action = Some(PendingAction {
                    event: event.id,
                    at: event.at,
                    refusal,
                    is_request,
                    target: action
                        .filter(|one| one.fault.changes_members())
                        .and_then(|one| simulation.resolve(one.fault.recipient()?))
                        .unwrap_or(event.process),
                    text: simulation
                        .current_action()
                        .map_or(line.text, |it| describe_action(words, simulation, &it.action)),
                    ignored_because,
                });
            }
            EventKind::RoleChanged(state) if is_campaign(state.role) => {}
            EventKind::RoleChanged(state) if state.role == Role::Leader => {
                self.record_leader(simulation, event, line.text)
            }
            _ => self.push_event(event, &line.text),
        }
    }

    fn push_event(&mut self, event: &Event, text: &str) {
        let kind = match event.kind {
            EventKind::WriteLost { .. } => "lost",
            EventKind::WriteRecovered { .. } => "recovered",
            EventKind::Note(Note::Charged { .. }) => "charged",
            EventKind::Note(Note::ChargeDeduplicated { .. }) => "deduplicated",
            EventKind::Note(Note::ClaimRejected { .. }) => "rejected",
            _ => return self.lines.push(event.at, text),
        };
        self.lines.push_folded(event.at, text, (kind, event.process));
    }

    fn push_action(&mut self, action: &PendingAction, has_result: bool) {
        if let Some(refusal) = &action.refusal {
            return self.lines.push(action.at, refusal);
        }
        if let Some(reason) = action.ignored_because.as_ref().filter(|_| !has_result) {
            return self
                .lines
                .push(action.at, &format!("{} The action had no effect on {}: {reason}.", action.text, action.target));
        }
        self.lines.push(action.at, &action.text);
        if !action.is_request {
            self.recap.record_action(action.at, &action.text);
        }
    }

    fn record_leader(&mut self, simulation: &dyn Simulation, event: &Event, mut line: String) {
        let node = event.process;
        let recent =
            simulation.facts().elections().all().rev().take_while(|one| one.decided_at.is_none_or(|at| at == event.at));
        if let Some(winner) = recent.filter_map(|election| election.winner).find(|winner| winner.node == node) {
            if winner.votes.len() > 1 && winner.members.is_majority(winner.votes) {
                line += &format!(" Its quorum is {}.", format_node_set(winner.votes));
            }
            if winner.kept_session {
                line += " It has kept its session.";
            }
        }
        self.lines.push(event.at, &line);
    }

    fn record_elections(&mut self, words: &Words, simulation: &dyn Simulation, event: &Event) {
        let ends_step = simulation.history().event(event.id + 1).is_none_or(|next| next.starts_step);
        if ends_step && let Some(text) = self.protocol.describe_step(simulation, event) {
            self.lines.push(event.at, &text);
        }
        if self.acceptances.is_none() && self.lines.lists(event.at) {
            self.elections.record_event(simulation, event, &mut self.lines);
            if ends_step {
                self.elections.record_step(words, simulation, event, &mut self.lines);
            }
        }
    }

    fn record_acceptances(&mut self, simulation: &dyn Simulation, event: &Event) {
        // The simulation is already past the whole step. Acceptances follow its role changes, and precede its responses.
        let is_response = |next: &Event| matches!(next.kind, EventKind::ClientResponse { .. });
        let is_due = || simulation.history().event(event.id + 1).is_none_or(is_response);
        let Some(acceptances) = self.acceptances.as_mut().filter(|_| is_due()) else { return };
        for line in acceptances.describe_changes(simulation) {
            self.lines.push(event.at, &line);
        }
    }

    fn record_write(&mut self, job: Job, entry: &LedgerEntry) {
        let is_rejected = entry.outcome == WriteOutcome::Rejected;
        let rejection = || format!("{}'s write to the store is {}.", entry.writer, describe_outcome(entry));
        let Some(text) = is_rejected.then(rejection).or_else(|| describe_corruption(job, entry)) else { return };
        if self.last_store_line.replace((entry.writer, is_rejected)) != Some((entry.writer, is_rejected)) {
            self.lines.push(entry.at, &text);
        }
    }

    fn push_captions_before(&mut self, time: Micros) {
        let due = self.captions.partition_point(|&(at, _)| at < time);
        self.captions.drain(..due).for_each(|(at, text)| self.lines.push_caption(at, text));
    }

    pub fn finish(mut self) -> String {
        self.writes.push_before(Micros::MAX, &mut self.lines);
        self.push_captions_before(Micros::MAX);
        self.lines.finish()
    }
}

//! Builds a sequence diagram of the messages and notable events in a time span.

use super::arrows::message_color;
use super::selection::Selection;
use super::sequence_svg::{SequenceOptions, add_title, render_sequence};
use super::svg_document::{ExportContext, render_document};
use crate::model::RivalColors;
use crate::picture::Font;
use crate::span::{ExportError, TimeSpan, replay_span};
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{Event, EventId, EventKind, LedgerEntry, Micros, ProcessId, Simulation, WriteOutcome};
use conclave_text::messages::captions::{omitted_heartbeats, participant, time_range};
use conclave_text::messages::store_writes::describe_verdict;
use conclave_text::{Topic, describe_event, format_instant, format_number, t, with_names};
use std::collections::BTreeMap;

/// The most rows in one sequence diagram. Exporting a span that needs more fails.
const MAX_ROWS: usize = 240;
/// The widest name that fits above a lifeline.
const MAX_NAME_PX: f64 = 120.0;

#[derive(Clone, PartialEq, Debug)]
pub struct SequenceRow {
    pub at: Micros,
    pub kind: RowKind,
}

#[derive(Clone, PartialEq, Debug)]
pub enum RowKind {
    /// A sequence diagram row in which a message is sent. `message` indexes the diagram's `arrows`.
    Sent { message: usize },
    /// A sequence diagram row in which a message is delivered or lost. `message` indexes the diagram's `arrows`.
    Ended { message: usize },
    /// A sequence diagram row with a note on an event at `process`, or on a cluster-wide event if it is `None`.
    Note { process: Option<ProcessId>, text: String, leader_term: Option<Term> },
    /// A row with one of the author's captions.
    Caption(String),
}

/// A message's arrow in a sequence diagram. `sent` and `ended` (delivered or lost) are times, or `None` if they fall
/// outside the exported time span.
#[derive(Clone, PartialEq, Debug)]
pub struct Arrow {
    pub from: ProcessId,
    pub to: ProcessId,
    pub label: String,
    /// The term that has the arrow's color.
    pub term: Option<Term>,
    pub sent: Option<Micros>,
    pub ended: Option<Micros>,
    pub lost: bool,
}

/// The contents of a sequence diagram, independent of the output format.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SequenceDiagram {
    pub participants: Vec<ProcessId>,
    pub arrows: Vec<Arrow>,
    pub rows: Vec<SequenceRow>,
    /// The number of heartbeats left out. Their responses are left out too.
    pub omitted_heartbeats: usize,
    /// The number of routine messages left out because they repeat an earlier one.
    pub folded_messages: usize,
    /// The diagram's alt text.
    pub description: String,
}

impl SequenceDiagram {
    /// Replays `span` and collects its events.
    ///
    /// # Errors
    /// Fails if `replay_span` fails or the diagram would have too many rows.
    pub(crate) fn from_recording(
        recording: &Recording,
        span: TimeSpan,
        context: &ExportContext,
    ) -> Result<Self, ExportError> {
        // The store forgets old writes, so collect the notable ones as they happen.
        let mut verdicts: Vec<LedgerEntry> = Vec::new();
        let collect_verdict = |sim: &dyn Simulation| {
            let is_notable =
                |write: &&LedgerEntry| write.outcome > WriteOutcome::Duplicate && verdicts.last() != Some(*write);
            let write = sim.store().ledger.back().filter(is_notable).copied();
            verdicts.extend(write);
        };
        let end = match replay_span(recording, span, collect_verdict) {
            // The span that the error suggests must be within the row limit too.
            Err(error @ ExportError::SpanTooLong { fits: Some(shorter), .. }) => {
                return Self::from_recording(recording, shorter, context).and(Err(error));
            }
            result => result?,
        };
        let mut diagram = SequenceDiagram::default();
        let events: Vec<&Event> = end.history().events().filter(|it| (span.from..=span.to).contains(&it.at)).collect();
        let selection = Selection::new(&context.words, end.as_ref(), &events, &verdicts);
        let colors = RivalColors::from_sim(end.as_ref());
        let mut message_rows = diagram.add_arrows(&selection, end.as_ref(), context, &colors);
        let caption_row = |(at, text): (Micros, &str)| SequenceRow { at, kind: RowKind::Caption(text.into()) };
        let mut captions = context.captions.within(span.from, span.to).map(caption_row).peekable();
        diagram.rows.extend(captions.next_if(|row| row.at == span.from));
        for event in events {
            std::iter::from_fn(|| captions.next_if(|row| row.at < event.at)).for_each(|row| diagram.add_caption(row));
            match message_rows.remove(&event.id) {
                Some(kind) => diagram.rows.push(SequenceRow { at: event.at, kind }),
                None => diagram.add_note(event, end.as_ref(), context, &colors),
            }
            if let Ok(index) = verdicts.binary_search_by_key(&event.id, |write| write.event) {
                diagram.add_verdict(&verdicts[index], end.as_ref());
            }
            if diagram.rows.len() > MAX_ROWS {
                return Err(span.too_long(t!("picture-limit-rows"), MAX_ROWS, event.at));
            }
        }
        captions.for_each(|row| diagram.add_caption(row));
        diagram.description = context.description(end.as_ref());
        diagram.participants = diagram.find_participants(end.as_ref());
        Ok(diagram)
    }

    /// One sentence for each kind of message that the diagram leaves out.
    pub(super) fn omissions(&self) -> Vec<String> {
        let count = format_number(self.folded_messages as u64);
        let folded = (self.folded_messages > 0).then(|| t!("picture-repeats-omitted", count));
        Some(omitted_heartbeats(self.omitted_heartbeats))
            .filter(|text| !text.is_empty())
            .into_iter()
            .chain(folded)
            .collect()
    }

    /// Adds a caption before the messages that are sent at its instant, so that it doesn't cover their arrows.
    fn add_caption(&mut self, caption: SequenceRow) {
        let is_sent_now = |row: &&SequenceRow| row.at == caption.at && matches!(row.kind, RowKind::Sent { .. });
        let index = self.rows.len() - self.rows.iter().rev().take_while(is_sent_now).count();
        self.rows.insert(index, caption);
    }

    /// Adds a note about a write that the store rejected, or that corrupted it.
    fn add_verdict(&mut self, write: &LedgerEntry, sim: &dyn Simulation) {
        if let Some(text) = describe_verdict(sim.workload().job, write) {
            let (process, text) = (Some(ProcessId::Store), with_names(sim, text));
            self.rows.push(SequenceRow { at: write.at, kind: RowKind::Note { process, text, leader_term: None } });
        }
    }

    /// The display name of each participant.
    pub(super) fn participant_names(&self, scenario: &Scenario) -> Vec<String> {
        let name =
            |&process: &ProcessId| scenario.labels.name(process, scenario.topology()).unwrap_or(participant(process));
        self.participants.iter().map(name).collect()
    }

    /// All nodes, plus the servers and the store if they appear in an arrow or a note.
    fn find_participants(&self, sim: &dyn Simulation) -> Vec<ProcessId> {
        let topology = sim.topology();
        let all = topology.nodes().chain((1..=topology.servers).map(ProcessId::Server)).chain([ProcessId::Store]);
        let is_involved = |process: &ProcessId| {
            let mut kinds = self.rows.iter().map(|row| &row.kind);
            self.arrows.iter().any(|arrow| arrow.from == *process || arrow.to == *process)
                || kinds.any(|kind| matches!(kind, RowKind::Note { process: Some(at), .. } if at == process))
        };
        all.filter(|process| process.is_node() || is_involved(process)).collect()
    }

    /// Returns the row for each event in which an arrow starts or ends.
    fn add_arrows(
        &mut self,
        selection: &Selection,
        sim: &dyn Simulation,
        context: &ExportContext,
        colors: &RivalColors,
    ) -> BTreeMap<EventId, RowKind> {
        self.omitted_heartbeats = selection.omitted_heartbeats;
        self.folded_messages = selection.folded_messages;
        let mut rows = BTreeMap::new();
        for (message, selected) in selection.messages.iter().enumerate() {
            rows.extend(selected.sent.map(|event| (event.id, RowKind::Sent { message })));
            rows.extend(selected.ended.map(|event| (event.id, RowKind::Ended { message })));
            self.arrows.push(Arrow {
                from: selected.message.from,
                to: selected.message.to,
                label: selected.label(&context.words, sim),
                term: message_color(colors, sim, &selected.message),
                sent: selected.sent.map(|event| event.at),
                ended: selected.ended.map(|event| event.at),
                lost: selected.loss.is_some(),
            });
        }
        rows
    }

    fn add_note(&mut self, event: &Event, sim: &dyn Simulation, context: &ExportContext, colors: &RivalColors) {
        let line = describe_event(&context.words, sim, event);
        let at = event.at;
        match event.kind {
            EventKind::Sent { .. }
            | EventKind::Delivered { .. }
            | EventKind::Queued { .. }
            | EventKind::Lost { .. } => {}
            // The arrows and notes that follow show what the user chose.
            EventKind::Action { index } if sim.history().actions[index as usize].fault.chooses_event() => {}
            // The action that triggered this request already has a note.
            EventKind::ClientRequest { .. } if is_caused_by_action(event, sim) => {}
            _ if !line.routine && matches!(line.topic, Topic::Actions | Topic::Leadership | Topic::Clients) => {
                let leader_term = match event.kind {
                    EventKind::RoleChanged(role_state) if role_state.role == Role::Leader => {
                        colors.of(event.process, role_state.term)
                    }
                    _ => None,
                };
                let is_cluster_wide =
                    matches!(event.kind, EventKind::Action { .. }) && event.process == ProcessId::Store;
                let process = (!is_cluster_wide).then_some(event.process);
                let note = SequenceRow { at, kind: RowKind::Note { process, text: line.text, leader_term } };
                // A role change causes the messages sent at the same instant, so list it before them.
                let is_role_change = matches!(event.kind, EventKind::RoleChanged(_));
                let sent_now = |row: &&SequenceRow| {
                    row.at == at
                        && matches!(row.kind, RowKind::Sent { message } | RowKind::Ended { message }
                            if self.arrows[message].from == event.process && self.arrows[message].sent == Some(at))
                };
                let before = if is_role_change { self.rows.iter().rev().take_while(sent_now).count() } else { 0 };
                self.rows.insert(self.rows.len() - before, note);
            }
            _ => {}
        }
    }
}

fn is_caused_by_action(event: &Event, sim: &dyn Simulation) -> bool {
    let cause = event.cause.and_then(|cause| sim.history().event(cause));
    cause.is_some_and(|cause| matches!(cause.kind, EventKind::Action { .. }))
}

/// Renders `span` as an SVG sequence diagram.
///
/// # Errors
/// Fails if `SequenceDiagram::from_recording` fails.
pub fn export_sequence(recording: &Recording, span: TimeSpan, context: &ExportContext) -> Result<String, ExportError> {
    let diagram = SequenceDiagram::from_recording(recording, span, context)?;
    let shorten = |name: String| Font::bold(16.0).shorten_name(&name, MAX_NAME_PX);
    let names = diagram.participant_names(&recording.scenario).into_iter().map(shorten).collect();
    // From 10 s on, the times need more room.
    let left_margin = 76.0 + 10.0 * format_instant(span.to).len().saturating_sub("9,999".len()) as f64;
    let options = SequenceOptions { left_margin, names, format_time: &format_instant, unit: " ms" };
    let (size, body) = add_title(render_sequence(&diagram, &options), &recording.scenario.title);
    Ok(render_document(context, size, &time_range(span.from, span.to), &diagram.description, "", &body))
}

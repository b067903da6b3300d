//! Exports the votes and role changes in a time range as a sequence diagram, in SVG or Mermaid.

use super::observed_run::{ObservedEvent, ObservedKind, ObservedRun};
use super::scene::{MAX_DRAWN_MEMBERS as MEMBERS, process_id};
use super::timeline::TimeRange;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_render::Theme;
use conclave_render::export::{
    Arrow, DocumentInfo, MermaidOptions, RowKind, SequenceDiagram, SequenceOptions, SequenceRow, Stylesheets,
    format_mermaid, render_document_with, render_sequence,
};
use conclave_render::model::truncate_start;
use conclave_text::t;

const MAX_EVENTS: usize = 240;

impl ObservedRun {
    pub fn export_sequence_diagram(&self, window: TimeRange, sheets: &Stylesheets, theme: Theme) -> String {
        let diagram = self.build_diagram(window);
        let names =
            (0..self.members.len().min(MEMBERS)).map(|member| truncate_start(self.short_name(member), 14)).collect();
        let format_time = |at| self.format_time(at);
        let options = SequenceOptions { left_margin: 110.0, names, format_time: &format_time, unit: "" };
        let (size, body) = render_sequence(&diagram, &options);
        let signature = t!("logs-image-credit", cluster = self.describe_cluster());
        let until = diagram.rows.last().map_or(window.from, |last| last.at);
        let time_label = t!("logs-time-range", from = self.format_time(window.from), until = self.format_time(until));
        render_document_with(&DocumentInfo { signature, link: "", sheets, theme }, size, &time_label, "", "", &body)
    }

    /// Formats the events in `window` as a sequence diagram in Mermaid syntax, which GitHub and many wikis render.
    pub fn export_mermaid(&self, window: TimeRange) -> String {
        let title = t!("logs-image-credit", cluster = self.describe_cluster());
        let format_time = |at| self.format_time(at);
        let names: Vec<String> = (0..self.members.len()).map(|member| self.name(member).into()).collect();
        let options = MermaidOptions { title: &title, names: &names, format_time: &format_time, link: "" };
        format_mermaid(&self.build_diagram(window), &options)
    }

    fn build_diagram(&self, window: TimeRange) -> SequenceDiagram {
        let processes = (0..self.members.len().min(MEMBERS)).map(process_id).collect();
        let mut diagram = SequenceDiagram { participants: processes, ..SequenceDiagram::default() };
        let span = self.events.partition_point(|event| event.at < window.from)..self.events_until(window.until());
        let notable = || self.events[span.clone()].iter().filter(|event| event.node < MEMBERS && !event.is_routine());
        notable().take(MAX_EVENTS).for_each(|event| self.push_event(event, &mut diagram));
        if let (Some(last), omitted @ 1..) = (diagram.rows.last(), notable().count().saturating_sub(MAX_EVENTS)) {
            let kind =
                RowKind::Note { process: None, text: t!("logs-and-more", count = omitted as u64), leader_term: None };
            diagram.rows.push(SequenceRow { at: last.at, kind });
        }
        diagram
    }

    fn push_event(&self, event: &ObservedEvent, diagram: &mut SequenceDiagram) {
        let (at, text) = (event.at, self.describe_event(event));
        let peer = event.peer.filter(|&peer| peer != event.node && peer < MEMBERS);
        if let (ObservedKind::Voted { .. } | ObservedKind::RefusedVote(_), Some(peer)) = (event.kind, peer) {
            let message = diagram.arrows.len();
            let lost = matches!(event.kind, ObservedKind::RefusedVote(_));
            let (from, to) = (process_id(event.node), process_id(peer));
            diagram.arrows.push(Arrow { from, to, label: text, term: None, sent: Some(at), ended: Some(at), lost });
            diagram.rows.push(SequenceRow { at, kind: RowKind::Sent { message } });
            diagram.rows.push(SequenceRow { at, kind: RowKind::Ended { message } });
        } else {
            let leader_term = matches!(event.kind, ObservedKind::BecameLeader { .. }).then_some(event.term).flatten();
            let kind =
                RowKind::Note { process: Some(process_id(event.node)), text, leader_term: leader_term.map(Term::new) };
            diagram.rows.push(SequenceRow { at, kind });
        }
    }
}

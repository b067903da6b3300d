//! Adapts an observed run to the event list and the explanation panel. Its events are all known in advance and never
//! change.

use super::state::LogViewer;
use crate::ui::features::event_log::event_provider::{EventFilter, EventPage, EventProvider, PAGE_SIZE};
use conclave_engine::sim::{EventId, Micros};
use conclave_logs::replay::{ObservedEvent, ObservedRun};
use conclave_text::messages::log_page;
use conclave_text::why::{Explanation, Question};
use conclave_text::{Topic, t};
use leptos::prelude::*;

impl EventProvider for LogViewer {
    /// The topics that log events can be filtered by, with their labels. Routine events have a separate filter.
    fn topics(self) -> Vec<(Topic, &'static str)> {
        vec![
            (Topic::Actions, t!("logs-filter-members")),
            (Topic::Leadership, t!("panel-filter-leadership")),
            (Topic::Messages, t!("logs-filter-votes")),
        ]
    }

    fn routine_label() -> &'static str {
        t!("logs-filter-routine")
    }

    /// Lists matching events in time order. If there are too many, lists a page around the current time.
    fn filtered_events(self, filter: RwSignal<EventFilter>) -> Memo<EventPage> {
        let matching = Memo::new(move |_| {
            self.incident()
                .map_or_else(Vec::new, |incident| filter.with(|filter| matching_events(&incident.run, filter)))
        });
        // The position of the latest matching event that has already happened.
        let last = Memo::new(move |_| {
            let events = self.past_event_count();
            matching.with(|matching| matching.partition_point(|&event| event < events).checked_sub(1))
        });
        let first = Memo::new(move |_| {
            let (count, half_pages) = (matching.with(Vec::len), last.get().unwrap_or(0) / (PAGE_SIZE / 2));
            (half_pages * PAGE_SIZE / 2).saturating_sub(PAGE_SIZE / 4).min(count.saturating_sub(PAGE_SIZE))
        });
        Memo::new(move |_| {
            let Some(incident) = self.incident() else { return EventPage::default() };
            matching.with(|matching| {
                let visible = matching.iter().skip(first.get()).take(PAGE_SIZE);
                let caption = match matching.len() {
                    0 => t!("panel-log-no-matches").into(),
                    count if count > PAGE_SIZE => log_page::nearby_events(count as u64),
                    count => log_page::all_events(count as u64),
                };
                EventPage {
                    lines: visible.filter_map(|&event| incident.run.event_line(event)).collect(),
                    caption,
                    has_older: false,
                    current: last.get().and_then(|last| Some(*matching.get(last)? as u64)),
                }
            })
        })
    }

    fn event_count(self) -> EventId {
        self.past_event_count() as u64
    }

    fn format_time(self, at: Option<Micros>) -> String {
        let incident = self.incident_untracked();
        at.zip(incident).map_or_else(String::new, |(at, incident)| incident.run.format_time(at))
    }

    fn go_to_event(self, event: EventId) {
        LogViewer::go_to_event(self, event as usize);
    }

    fn open_question(self) -> Option<Question> {
        self.question()
    }

    fn set_question(self, question: Option<Question>) {
        self.ask(question);
    }

    fn explain(self, question: Question) -> Explanation {
        let incident = self.incident_untracked();
        incident
            .map(|incident| incident.run.explain(question, self.position_untracked().event_count))
            .unwrap_or_default()
    }
}

fn matching_events(run: &ObservedRun, filter: &EventFilter) -> Vec<usize> {
    let is_match =
        |event: &ObservedEvent| filter.matches(event.topic(), event.is_routine(), || run.describe_event(event));
    let events = run.events.iter().enumerate();
    events.filter(|(_, event)| is_match(event)).map(|(index, _)| index).collect()
}

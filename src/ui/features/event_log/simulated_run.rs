//! Implements `EventProvider` for a simulated run.

use super::event_provider::{EventFilter, EventPage, EventProvider};
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use conclave_engine::sim::{EventId, Micros};
use conclave_text::headline::Severity;
use conclave_text::messages::panels;
use conclave_text::why::{Explanation, Question, explain, explain_answer};
use conclave_text::{EventLine, Topic, describe_event, format_instant, t};
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct SimulatedRun {
    session: Session,
    overlays: Overlays,
}

impl SimulatedRun {
    /// Wraps `session` for display in the panels. Takes the dialog and menu state from the reactive context.
    pub fn new(session: Session) -> SimulatedRun {
        SimulatedRun { session, overlays: Overlays::from_context() }
    }
}

impl EventProvider for SimulatedRun {
    fn topics(self) -> Vec<(Topic, &'static str)> {
        vec![
            (Topic::Actions, t!("panel-filter-actions")),
            (Topic::Leadership, self.session.words().find("filter.ballots").unwrap_or(t!("panel-filter-leadership"))),
            (Topic::Clients, t!("panel-filter-clients")),
            (Topic::Messages, t!("menu-messages")),
            (Topic::Internal, t!("panel-filter-timers")),
        ]
    }

    fn routine_label() -> &'static str {
        t!("panel-filter-routine")
    }

    /// Lists the events that match `filter`, newest first, up to the filter's limit.
    fn filtered_events(self, filter: RwSignal<EventFilter>) -> Memo<EventPage> {
        Memo::new(move |_| {
            let (filter, words) = (filter.get(), self.session.words());
            self.session.with_sim_tracked(|sim| {
                let all_lines = sim.history().events().rev().map(|event| describe_event(&words, sim, event));
                let matching = all_lines.filter(|line| filter.matches(line.topic, line.routine, || line.text.clone()));
                let mut lines: Vec<EventLine> = matching.take(filter.limit + 1).collect();
                let has_older = lines.len() > filter.limit;
                lines.truncate(filter.limit);
                let caption = match lines.len() {
                    // After a long quiet period, the history retains only routine events.
                    0 if filter.is_default() && sim.history().events().next().is_some() => {
                        t!("panel-log-only-routine").into()
                    }
                    0 => t!("panel-log-no-matches").into(),
                    count if has_older => panels::recent_events_caption(count as u64),
                    count => panels::all_events_caption(count as u64),
                };
                EventPage { lines, caption, has_older, current: None }
            })
        })
    }

    fn event_count(self) -> EventId {
        self.session.with_sim_tracked(|sim| sim.event_count())
    }

    fn format_time(self, at: Option<Micros>) -> String {
        at.map_or_else(|| t!("panel-now").into(), format_instant)
    }

    fn go_to_event(self, event: EventId) {
        self.session.go_to_event(event);
    }

    fn open_question(self) -> Option<Question> {
        self.overlays.question.get()
    }

    fn set_question(self, question: Option<Question>) {
        self.overlays.event_log.set_if_changed(false);
        self.overlays.question.set(question);
    }

    fn explain(self, question: Question) -> Explanation {
        let words = self.session.words();
        let headline = self.session.headline().get_untracked();
        let answer = headline.account.filter(|it| it.is_answer() && headline.severity < Severity::Corruption);
        self.session.with_sim(|sim| match answer.filter(|_| question == Question::Headline && sim.elects_leader()) {
            Some(account) => explain_answer(&words, sim, &account),
            None => explain(&words, sim, question),
        })
    }
}

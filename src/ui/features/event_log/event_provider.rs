//! The interface through which the event log, the "Why?" panel and the safety property panel read a run.

use conclave_engine::sim::{EventId, Micros};
use conclave_text::why::{Explanation, Question};
use conclave_text::{EventLine, Topic};
use leptos::prelude::*;

/// A run that the panels can display: either a simulation or a real cluster's logs.
pub trait EventProvider: Copy + Send + Sync + 'static {
    /// The topics that events can be filtered by, with their labels.
    fn topics(self) -> Vec<(Topic, &'static str)>;
    /// Label of the toggle for routine events, such as heartbeats.
    fn routine_label() -> &'static str;

    /// The events that match `filter`, updated reactively.
    fn filtered_events(self, filter: RwSignal<EventFilter>) -> Memo<EventPage>;

    /// Number of events up to the current playback position.
    fn event_count(self) -> EventId;

    /// Formats an event's timestamp. `None` stands for a step of an explanation that has no event.
    fn format_time(self, at: Option<Micros>) -> String;

    fn go_to_event(self, event: EventId);

    /// The "Why?" question whose explanation is currently open, if any.
    fn open_question(self) -> Option<Question>;

    fn set_question(self, question: Option<Question>);

    /// Explains `question` as of the current time. The explanation says so where the cause is unknown.
    fn explain(self, question: Question) -> Explanation;
}

/// Number of lines that the event log loads at a time.
pub const PAGE_SIZE: usize = 200;

/// The event log's filter settings.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventFilter {
    pub hidden_topics: Vec<Topic>,
    pub show_routine: bool,
    pub text: String,
    pub limit: usize,
}

impl Default for EventFilter {
    fn default() -> EventFilter {
        EventFilter { hidden_topics: Vec::new(), show_routine: false, text: String::new(), limit: PAGE_SIZE }
    }
}

impl EventFilter {
    /// Whether an event passes the filter. Calls `text` only if there is a search string.
    pub fn matches(&self, topic: Topic, is_routine: bool, text: impl FnOnce() -> String) -> bool {
        (self.show_routine || !is_routine)
            && !self.hidden_topics.contains(&topic)
            && (self.text.is_empty() || text().to_ascii_lowercase().contains(&self.text.to_ascii_lowercase()))
    }

    /// Whether the filter is at its default, which hides only routine events such as heartbeats. The number of lines
    /// loaded (`limit`) is ignored.
    pub fn is_default(&self) -> bool {
        *self == EventFilter { limit: self.limit, ..EventFilter::default() }
    }
}

/// The events that the event log currently displays.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct EventPage {
    pub lines: Vec<EventLine>,
    /// The event log's caption, which says how many events are listed and in what order.
    pub caption: String,
    pub has_older: bool,
    /// The event at the playback position, which is kept scrolled into view.
    pub current: Option<EventId>,
}

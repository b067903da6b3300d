//! The state of the Logs page: the loaded incident and the playback position.

use crate::ui::browser::storage::Area;
use crate::ui::features::event_log::event_provider::EventFilter;
use crate::ui::features::log_import::reading::append_entries;
use crate::ui::features::log_import::saved_trace::{TRACE_KEY, save_trace};
use crate::ui::features::log_import::worker_client::{ParseUpdate, parse_logs};
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use conclave_engine::playback::timeline::Lanes;
use conclave_engine::sim::Micros;
use conclave_logs::replay::{MemberState, ObservedRun, TimeRange};
use conclave_text::t;
use conclave_text::why::Question;
use js_sys::Array;
use leptos::prelude::*;
use std::sync::Arc;
use std::time::Duration;

#[derive(Clone, PartialEq, Default)]
pub enum LoadState {
    #[default]
    Empty,
    /// The logs are being parsed. Holds a description of the input and the fraction parsed so far (0 to 1).
    Parsing(String, f64),
    /// The logs couldn't be analyzed. Holds the error message.
    Failed(String),
    Loaded(Arc<Incident>),
}

#[derive(PartialEq)]
pub struct Incident {
    pub run: ObservedRun,
    pub lanes: Lanes,
    /// The events parsed from the logs, serialized as JSON Lines.
    pub trace: String,
}

#[derive(Clone, Copy)]
pub struct LogViewer {
    pub state: RwSignal<LoadState>,
    pub now: RwSignal<Micros>,
    /// Number of events up to the playback position. Several can share a timestamp, so `now` alone doesn't determine
    /// it.
    pub event_count: RwSignal<usize>,
    pub playing: RwSignal<bool>,
    pub window: RwSignal<TimeRange>,
    pub tab: RwSignal<Option<Tab>>,
    pub filter: RwSignal<EventFilter>,
    /// The "Why?" question whose explanation is open, if any.
    pub question: RwSignal<Option<Question>>,
    /// The files behind the current report, for switching to another group or adding more logs.
    input: StoredValue<Option<LogInput>, LocalStorage>,
}

#[derive(Clone)]
struct LogInput {
    /// File names and byte arrays, alternating.
    entries: Array,
    description: String,
    /// The group that the user chose, if any.
    group: Option<String>,
    /// The report on these files, while the user chooses more logs to add to it.
    suspended: Option<Arc<Incident>>,
}

impl LogViewer {
    /// Creates the state and restores the saved trace, unless the page is embedded.
    pub fn new(is_embedded: bool, overlays: Overlays) -> LogViewer {
        let viewer = LogViewer {
            state: RwSignal::new(LoadState::Empty),
            now: RwSignal::new(0),
            event_count: RwSignal::new(0),
            playing: RwSignal::new(false),
            window: RwSignal::new(TimeRange::default()),
            tab: overlays.panels.tab,
            filter: RwSignal::new(EventFilter::default()),
            question: overlays.question,
            input: StoredValue::new_local(None),
        };
        if !is_embedded && let Some(text) = Area::Session.get(TRACE_KEY) {
            match text.starts_with('{') {
                true => viewer.load_trace(text),
                // Another page failed to parse dropped logs and left its error message here.
                false => {
                    viewer.clear();
                    viewer.set_error(&text);
                }
            }
        }
        viewer
    }

    /// Starts parsing logs. `entries` alternates file names and byte arrays, and `description` names the input while it
    /// is being parsed.
    pub fn parse(self, entries: Array, description: String) {
        let (entries, group) = match self.input.get_value().filter(|input| input.suspended.is_some()) {
            Some(earlier) => (append_entries(&earlier.entries, &entries), earlier.group),
            None => (entries, None),
        };
        self.parse_input(LogInput { entries, description, group, suspended: None });
    }

    /// Shows the import form. The next logs are analyzed together with the current ones.
    pub fn start_adding(self) {
        self.playing.set(false);
        self.input
            .set_value(self.input.get_value().map(|input| LogInput { suspended: self.incident_untracked(), ..input }));
        self.state.set(LoadState::Empty);
    }

    pub fn is_adding(self) -> bool {
        self.input.get_value().is_some_and(|input| input.suspended.is_some())
    }

    pub fn cancel_adding(self) {
        let mut input = self.input.get_value();
        if let Some(incident) = input.as_mut().and_then(|input| input.suspended.take()) {
            self.input.set_value(input);
            self.state.set(LoadState::Loaded(incident));
        }
    }

    /// Parses the current files again to report on another group in them.
    pub fn select_group(self, group: String) {
        if let Some(input) = self.input.get_value() {
            self.parse_input(LogInput { group: Some(group), ..input });
        }
    }

    /// Whether the files are still available for `select_group` and `start_adding`. They don't survive a reload.
    pub fn has_input(self) -> bool {
        self.input.with_value(Option::is_some)
    }

    pub fn has_chosen_group(self) -> bool {
        self.input.with_value(|input| input.as_ref().is_some_and(|input| input.group.is_some()))
    }

    fn parse_input(self, input: LogInput) {
        self.playing.set(false);
        self.state.set(LoadState::Parsing(input.description.clone(), 0.0));
        parse_logs(input.entries.clone(), input.group.clone(), move |update| match update {
            ParseUpdate::Progress(progress) => self.state.update(|state| {
                if let LoadState::Parsing(_, current) = state {
                    *current = progress;
                }
            }),
            ParseUpdate::Done(Ok(text)) => {
                self.load_trace(text);
                self.input.set_value(Some(input.clone()));
                // Render first, and save to storage afterward.
                request_animation_frame(move || {
                    let save = move || {
                        if let Some(incident) = self.incident_untracked() {
                            save_trace(&incident.trace);
                        }
                    };
                    set_timeout(save, Duration::ZERO);
                });
            }
            ParseUpdate::Done(Err(message)) => self.state.set(LoadState::Failed(message.0)),
        });
    }

    pub fn set_error(self, message: &str) {
        self.state.set(LoadState::Failed(message.into()));
    }

    pub fn clear(self) {
        self.playing.set(false);
        Area::Session.remove(TRACE_KEY);
        self.input.set_value(None);
        self.state.set(LoadState::Empty);
    }

    pub fn load_trace(self, text: String) {
        let Some(run) = ObservedRun::parse(&text) else { return self.set_error(t!("logs-error-parser-stopped")) };
        self.window.set(run.initial_range());
        let lanes = run.lanes();
        let start = run.initial_time();
        self.now.set(start);
        self.event_count.set(run.events_until(start));
        self.tab.set(Some(Tab::Report));
        self.filter.set(EventFilter::default());
        self.question.set(None);
        self.state.set(LoadState::Loaded(Arc::new(Incident { run, lanes, trace: text })));
    }

    pub fn incident(self) -> Option<Arc<Incident>> {
        self.state.with(|state| match state {
            LoadState::Loaded(incident) => Some(Arc::clone(incident)),
            _ => None,
        })
    }

    pub fn incident_untracked(self) -> Option<Arc<Incident>> {
        untrack(|| self.incident())
    }

    pub fn member_states(self) -> Vec<MemberState> {
        self.incident().map_or_else(Vec::new, |incident| incident.run.member_states(self.event_count.get()))
    }

    pub fn seek(self, at: Micros) {
        let Some(incident) = self.incident_untracked() else { return };
        let at = at.min(incident.run.length);
        self.now.set(at);
        let events = incident.run.events_until(at);
        if self.event_count.get_untracked() != events {
            self.event_count.set(events);
        }
        self.scroll_to(at);
    }

    /// Seeks to just after the log event with this index and pauses playback.
    pub fn go_to_event(self, event: usize) {
        let Some(incident) = self.incident_untracked() else { return };
        let Some(log_event) = incident.run.events.get(event) else { return };
        self.playing.set(false);
        self.now.set(log_event.at);
        self.event_count.set(event + 1);
        self.scroll_to(log_event.at);
    }

    /// Moves to the next or previous log event, skipping routine ones.
    pub fn step(self, forward: bool) {
        let Some(incident) = self.incident_untracked() else { return };
        let run = &incident.run;
        let current = self.event_count.get_untracked();
        let is_notable = |&event: &usize| run.events.get(event).is_some_and(|event| !event.is_routine());
        let to = match forward {
            true => (current..run.events.len()).find(is_notable),
            false => (0..current.saturating_sub(1)).rev().find(is_notable),
        };
        match to {
            Some(event) => self.go_to_event(event),
            None => {
                self.playing.set(false);
                self.seek(if forward { run.length } else { 0 });
            }
        }
    }

    /// Scrolls the timeline if `at` is out of view.
    fn scroll_to(self, at: Micros) {
        let Some(incident) = self.incident_untracked() else { return };
        let window = self.window.get_untracked();
        if at < window.from || at > window.until() {
            self.window.set(TimeRange::around(at, window.length, incident.run.length));
        }
    }

    /// Zooms the timeline around the current time, scaling the visible span by `halves / 2`: 1 halves it and 4 doubles
    /// it.
    pub fn zoom(self, halves: Micros) {
        let Some(incident) = self.incident_untracked() else { return };
        let length = self.window.get_untracked().length / 2 * halves;
        self.window.set(TimeRange::around(self.now.get_untracked(), length, incident.run.length));
    }
}

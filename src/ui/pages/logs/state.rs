//! The state of the Logs page: the loaded incident and the playback position.

use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::{LatestTask, spawn_for_app};
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::browser::timers::{next_frame, sleep};
use crate::ui::features::event_log::event_provider::EventFilter;
use crate::ui::features::log_import::reading::append_entries;
use crate::ui::features::log_import::saved_trace::{TRACE_KEY, save_trace};
use crate::ui::features::log_import::worker_client::LogParser;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::{OpenPanels, Tab};
use conclave_engine::playback::timeline::Lanes;
use conclave_engine::sim::Micros;
use conclave_logs::replay::{MemberState, ObservedRun, Position, TimeRange};
use conclave_text::t;
use conclave_text::why::Question;
use js_sys::Array;
use leptos::prelude::*;
use std::rc::Rc;
use std::sync::Arc;

const PASTED_TEXT_KEY: &str = storage_key!("pasted-logs");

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
    state: RwSignal<LoadState>,
    now: RwSignal<Micros>,
    event_count: RwSignal<usize>,
    playing: RwSignal<bool>,
    window: RwSignal<TimeRange>,
    panels: OpenPanels,
    filter: RwSignal<EventFilter>,
    /// The "Why?" question whose explanation is open, if any.
    question: RwSignal<Option<Question>>,
    /// The files behind the current report, for switching to another group or adding more logs.
    input: StoredValue<Option<LogInput>, LocalStorage>,
    parser: LogParser,
    /// Reads and parses the latest input.
    import: LatestTask,
}

/// Logs that have been read and are ready to parse.
pub struct RawLogs {
    /// File names and byte arrays, alternating.
    pub entries: Array,
    /// Names the input while it is being parsed.
    pub description: String,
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
            panels: overlays.panels,
            filter: RwSignal::new(EventFilter::default()),
            question: overlays.question,
            input: StoredValue::new_local(None),
            parser: LogParser::default(),
            import: LatestTask::default(),
        };
        if !is_embedded && let Some(text) = Area::Session.get(TRACE_KEY) {
            if text.starts_with('{') {
                viewer.load_trace(text);
            } else {
                // Another page failed to parse dropped logs and left its error message here.
                viewer.clear();
                viewer.set_error(&text);
            }
        }
        viewer
    }

    /// Keeps the text of the paste box until an analysis succeeds, so that an error or a reload doesn't lose it.
    pub fn keep_pasted_text(self, text: &str) {
        if !Area::Session.set(PASTED_TEXT_KEY, text) {
            Area::Session.remove(PASTED_TEXT_KEY);
        }
    }

    pub fn pasted_text(self) -> String {
        Area::Session.get(PASTED_TEXT_KEY).unwrap_or_default()
    }

    /// Loads the parser ahead of the next import.
    pub fn prepare_import(self) {
        self.parser.warm_up();
    }

    /// Waits for `logs` to be read and parses them, in place of any import that is still running.
    pub fn import(self, logs: impl Future<Output = Result<RawLogs, ErrorMessage>> + 'static) {
        self.import.start(async move {
            let RawLogs { entries, description } = match logs.await {
                Ok(logs) => logs,
                Err(message) => return self.set_error(&message.0),
            };
            let (entries, group) = match self.input.get_value().filter(|input| input.suspended.is_some()) {
                Some(earlier) => (append_entries(&earlier.entries, &entries), earlier.group),
                None => (entries, None),
            };
            self.parse(LogInput { entries, description, group, suspended: None }).await;
        });
    }

    fn cancel_import(self) {
        self.import.cancel();
        self.parser.stop();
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
            self.cancel_import();
            self.input.set_value(input);
            self.state.set(LoadState::Loaded(incident));
        }
    }

    /// Parses the current files again to report on another group in them.
    pub fn select_group(self, group: String) {
        if let Some(input) = self.input.get_value() {
            self.import.start(self.parse(LogInput { group: Some(group), ..input }));
        }
    }

    /// Whether the files are still available for `select_group` and `start_adding`. They don't survive a reload.
    pub fn has_input(self) -> bool {
        self.input.with_value(Option::is_some)
    }

    pub fn has_chosen_group(self) -> bool {
        self.input.with_value(|input| input.as_ref().is_some_and(|input| input.group.is_some()))
    }

    async fn parse(self, input: LogInput) {
        self.playing.set(false);
        self.state.set(LoadState::Parsing(input.description.clone(), 0.0));
        let description = input.description.clone();
        let on_progress = Rc::new(move |fraction| self.state.set(LoadState::Parsing(description.clone(), fraction)));
        match self.parser.parse(input.entries.clone(), input.group.clone(), on_progress).await {
            Ok(trace) => self.load_trace(trace),
            Err(message) => return self.set_error(&message.0),
        }
        self.input.set_value(Some(input));
        let Some(incident) = self.incident_untracked() else { return };
        Area::Session.remove(PASTED_TEXT_KEY);
        // Render first, and save to storage afterward.
        spawn_for_app(async move {
            next_frame().await;
            sleep(0).await;
            save_trace(&incident.trace);
        });
    }

    fn set_error(self, message: &str) {
        self.cancel_import();
        self.state.set(LoadState::Failed(message.into()));
    }

    pub fn clear(self) {
        self.cancel_import();
        self.playing.set(false);
        Area::Session.remove(TRACE_KEY);
        self.input.set_value(None);
        self.state.set(LoadState::Empty);
    }

    pub fn load_trace(self, text: String) {
        self.cancel_import();
        let Some(run) = ObservedRun::parse(&text) else { return self.set_error(t!("logs-error-parser-stopped")) };
        self.window.set(run.initial_range());
        let lanes = run.lanes();
        let start = run.opening_time();
        self.now.set(start);
        self.event_count.set(run.events_until(start));
        self.panels.open_tab(Tab::Report);
        self.filter.set(EventFilter::default());
        self.question.set(None);
        self.state.set(LoadState::Loaded(Arc::new(Incident { run, lanes, trace: text })));
    }

    pub fn with_state<R>(self, read: impl FnOnce(&LoadState) -> R) -> R {
        self.state.with(read)
    }

    /// Why the last import failed, or an empty string.
    pub fn error(self) -> String {
        self.state.with(|state| if let LoadState::Failed(message) = state { message.clone() } else { String::new() })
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

    /// The values of the event list's filter form, which outlast a change of tab.
    pub fn filter_form(self) -> RwSignal<EventFilter> {
        self.filter
    }

    pub fn question(self) -> Option<Question> {
        self.question.get()
    }

    pub fn ask(self, question: Option<Question>) {
        self.question.set(question);
    }

    pub fn now(self) -> Micros {
        self.now.get()
    }

    pub fn past_event_count(self) -> usize {
        self.event_count.get()
    }

    pub fn position_untracked(self) -> Position {
        Position { now: self.now.get_untracked(), event_count: self.event_count.get_untracked() }
    }

    /// The period that the timeline shows.
    pub fn window(self) -> TimeRange {
        self.window.get()
    }

    pub fn is_playing(self) -> bool {
        self.playing.get()
    }

    pub fn play(self) {
        self.playing.set(true);
    }

    pub fn pause(self) {
        self.playing.set(false);
    }

    pub fn toggle_playback(self) {
        self.playing.update(|is_playing| *is_playing = !*is_playing);
    }

    pub fn is_at_end(self) -> bool {
        self.incident_untracked().is_none_or(|incident| self.now.get_untracked() >= incident.run.length)
    }

    /// Plays one frame, and pauses at the end of the incident.
    pub fn advance(self, frame_ms: f64) {
        self.move_to(|run| Some(self.position_untracked().advance(run, frame_ms)));
        if self.is_at_end() {
            self.pause();
        }
    }

    pub fn seek(self, at: Micros) {
        self.move_to(|run| Some(Position::at(run, at)));
    }

    /// Seeks to just after the log event with this index and pauses playback.
    pub fn go_to_event(self, event: usize) {
        self.pause();
        self.move_to(|run| Position::after_event(run, event));
    }

    /// Moves to the next or previous log event, skipping routine ones.
    pub fn step(self, is_forward: bool) {
        self.pause();
        self.move_to(|run| Some(self.position_untracked().step(run, is_forward)));
    }

    /// Moves the playback position, and scrolls the timeline if that puts it out of view.
    fn move_to(self, target: impl FnOnce(&ObservedRun) -> Option<Position>) {
        let Some(incident) = self.incident_untracked() else { return };
        let Some(Position { now, event_count }) = target(&incident.run) else { return };
        self.now.set(now);
        self.event_count.set_if_changed(event_count);
        let window = self.window.get_untracked();
        if now < window.from || now > window.until() {
            self.window.set(TimeRange::around(now, window.length, incident.run.length));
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

//! The state of the Logs page: the loaded incident and the playback position.

use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::LatestTask;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::browser::timers::sleep;
use crate::ui::features::event_log::event_provider::EventFilter;
use crate::ui::features::log_import::handover;
use crate::ui::features::log_import::reading::append_entries;
use crate::ui::features::log_import::saved_trace::{load_traces, save_traces};
use crate::ui::features::log_import::worker_client::LogParser;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::{OpenPanels, Tab};
use crate::ui::widgets::alert_bar::Alerts;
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
    /// An embedded page stores nothing, and tells its host about errors.
    is_embedded: bool,
    alerts: Alerts,
    /// The open report, even while the progress bar or the form for more logs hides it.
    report: StoredValue<Option<Arc<Incident>>>,
    /// The trace of the report that the user last closed or replaced.
    previous_trace: RwSignal<Option<String>>,
    is_adding: StoredValue<bool>,
    pasted_text: StoredValue<String>,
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
    /// Whether the logs are the text of the paste box.
    pub is_from_box: bool,
}

#[derive(Clone)]
struct LogInput {
    /// File names and byte arrays, alternating.
    entries: Array,
    description: String,
    /// The group that the user chose, if any.
    group: Option<String>,
}

impl LogViewer {
    /// Creates the state and restores the saved trace, unless the page is embedded.
    pub fn new(is_embedded: bool, overlays: Overlays, alerts: Alerts) -> LogViewer {
        let viewer = LogViewer {
            state: RwSignal::new(LoadState::Empty),
            is_embedded,
            alerts,
            report: StoredValue::new(None),
            previous_trace: RwSignal::new(None),
            is_adding: StoredValue::new(false),
            pasted_text: StoredValue::new(Area::Session.get(PASTED_TEXT_KEY).unwrap_or_default()),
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
        if !is_embedded {
            viewer.restore();
        }
        viewer
    }

    fn restore(self) {
        let [open, previous] = load_traces();
        self.previous_trace.set(previous);
        if let Some(trace) = open {
            self.load_trace(trace);
        }
        match handover::take_pending() {
            Some(Ok(trace)) => self.replace_report(trace),
            Some(Err(message)) => self.set_error(&message.0),
            None => {}
        }
    }

    /// Keeps the text of the paste box until it has been analyzed, so that an error or a reload doesn't lose it.
    pub fn keep_pasted_text(self, text: String) {
        if text.is_empty() {
            Area::Session.remove(PASTED_TEXT_KEY);
        } else if !Area::Session.set(PASTED_TEXT_KEY, &text) {
            Area::Session.remove(PASTED_TEXT_KEY);
            self.alerts.page.set_if_changed(vec![t!("logs-text-not-saved").into()]);
        }
        self.pasted_text.set_value(text);
    }

    pub fn pasted_text(self) -> String {
        self.pasted_text.get_value()
    }

    /// Loads the parser ahead of the next import.
    pub fn prepare_import(self) {
        self.parser.warm_up();
    }

    /// Waits for `logs` to be read and parses them, in place of any import that is still running.
    pub fn import(self, logs: impl Future<Output = Result<RawLogs, ErrorMessage>> + 'static) {
        self.import.start(async move {
            let RawLogs { entries, description, is_from_box } = match logs.await {
                Ok(logs) => logs,
                Err(message) => return self.set_error(&message.0),
            };
            let earlier = self.input.get_value().filter(|_| self.is_adding());
            let input = match earlier {
                Some(earlier) => {
                    LogInput { entries: append_entries(&earlier.entries, &entries), description, ..earlier }
                }
                None => LogInput { entries, description, group: None },
            };
            let Some(trace) = self.parse(&input).await else { return };
            // Reading a large trace and showing it each take a while.
            let run = ObservedRun::parse(&trace);
            sleep(0).await;
            if is_from_box {
                self.keep_pasted_text(String::new());
            }
            self.set_report_aside();
            self.show_report(trace, run);
            self.save();
            self.input.set_value(Some(input));
        });
    }

    fn cancel_import(self) {
        self.import.cancel();
        self.parser.stop();
    }

    /// Shows the import form. The next logs are analyzed together with the current ones.
    pub fn start_adding(self) {
        self.playing.set(false);
        self.is_adding.set_value(true);
        self.state.set(LoadState::Empty);
    }

    pub fn is_adding(self) -> bool {
        self.is_adding.get_value()
    }

    pub fn cancel_adding(self) {
        self.cancel_import();
        self.is_adding.set_value(false);
        self.state.set(self.report.get_value().map_or(LoadState::Empty, LoadState::Loaded));
    }

    /// Parses the current files again to report on another group in them.
    pub fn select_group(self, group: String) {
        let Some(input) = self.input.get_value() else { return };
        let input = LogInput { group: Some(group), ..input };
        self.import.start(async move {
            let Some(trace) = self.parse(&input).await else { return };
            self.load_trace(trace);
            self.input.set_value(Some(input));
            self.save();
        });
    }

    /// Whether the files are still available for `select_group` and `start_adding`. They don't survive a reload.
    pub fn has_input(self) -> bool {
        self.input.with_value(Option::is_some)
    }

    pub fn has_chosen_group(self) -> bool {
        self.input.with_value(|input| input.as_ref().is_some_and(|input| input.group.is_some()))
    }

    /// Returns the trace of `input`, or shows why it has none.
    async fn parse(self, input: &LogInput) -> Option<String> {
        self.playing.set(false);
        self.alerts.page.set(Vec::new());
        self.state.set(LoadState::Parsing(input.description.clone(), 0.0));
        let description = input.description.clone();
        let on_progress = Rc::new(move |fraction| self.state.set(LoadState::Parsing(description.clone(), fraction)));
        let outcome = self.parser.parse(input.entries.clone(), input.group.clone(), on_progress).await;
        outcome.inspect_err(|message| self.set_error(&message.0)).ok()
    }

    /// Shows an error above the open report, or else in the import form.
    fn set_error(self, message: &str) {
        self.cancel_import();
        match self.report.get_value().filter(|_| !self.is_embedded && !self.is_adding()) {
            Some(report) => {
                self.alerts.page.set(vec![message.into()]);
                self.state.set(LoadState::Loaded(report));
            }
            None => self.state.set(LoadState::Failed(message.into())),
        }
    }

    /// Closes the report, which `reopen_previous` undoes.
    pub fn close_report(self) {
        self.cancel_import();
        self.playing.set(false);
        self.set_report_aside();
        self.state.set(LoadState::Empty);
        self.save();
    }

    fn replace_report(self, trace: String) {
        self.set_report_aside();
        self.load_trace(trace);
        self.save();
    }

    fn set_report_aside(self) {
        self.alerts.page.set(Vec::new());
        self.input.set_value(None);
        let report = self.report.write_value().take();
        if let Some(report) = report {
            self.previous_trace.set(Some(report.trace.clone()));
        }
    }

    pub fn has_previous(self) -> bool {
        self.previous_trace.with(Option::is_some)
    }

    /// Swaps the open report, if there is one, with the previous one.
    pub fn reopen_previous(self) {
        let trace = self.previous_trace.write().take();
        if let Some(trace) = trace {
            self.replace_report(trace);
        }
    }

    fn save(self) {
        if self.is_embedded {
            return;
        }
        let report = self.report.get_value();
        let trace = report.as_ref().map(|report| report.trace.as_str());
        if !save_traces(trace, self.previous_trace.read_untracked().as_deref()) {
            self.alerts.page.set(vec![t!("logs-report-not-saved").into()]);
        }
    }

    pub fn load_trace(self, text: String) {
        let run = ObservedRun::parse(&text);
        self.show_report(text, run);
    }

    fn show_report(self, text: String, run: Option<ObservedRun>) {
        self.cancel_import();
        let Some(run) = run else { return self.set_error(t!("logs-error-parser-stopped")) };
        self.window.set(run.initial_range());
        let lanes = run.lanes();
        let start = run.opening_time();
        self.now.set(start);
        self.event_count.set(run.events_until(start));
        self.panels.open_tab(Tab::Report);
        self.filter.set(EventFilter::default());
        self.question.set(None);
        let report = Arc::new(Incident { run, lanes, trace: text });
        self.is_adding.set_value(false);
        self.report.set_value(Some(Arc::clone(&report)));
        self.state.set(LoadState::Loaded(report));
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

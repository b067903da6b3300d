//! Open/closed state of the search and rules dialogs, shared through context.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::search::turning_point::Likelihood;
use conclave_formats::link::ShareLink;
use conclave_output::report::CounterexampleReport;
use leptos::prelude::*;

/// Whether the dialog for disabling rules is open.
#[derive(Clone, Copy, Default)]
pub struct RulesDialogState(pub RwSignal<bool>);

impl RulesDialogState {
    pub fn provide() -> RulesDialogState {
        let state = Self::default();
        provide_context(state);
        state
    }

    /// Gets the state from the reactive context. Returns `None` on pages where rules can't be disabled, such as
    /// Compare.
    pub fn from_context() -> Option<RulesDialogState> {
        use_context()
    }
}

/// State of the search dialog and its result. Provided only on pages whose run can be replaced.
#[derive(Clone, Copy, Default)]
pub struct SearchDialogState {
    pub open: RwSignal<bool>,
    /// Whether the counterexample search starts as soon as the dialog opens.
    auto_start: StoredValue<bool>,
    /// Whether the next counterexample plays from its cause as soon as its panel opens.
    auto_play: StoredValue<bool>,
    result: RwSignal<Option<SearchResult>>,
}

impl SearchDialogState {
    pub fn provide() -> SearchDialogState {
        let state = Self::default();
        provide_context(state);
        state
    }

    pub fn from_context() -> Option<SearchDialogState> {
        use_context()
    }

    /// Opens the dialog with the search already running.
    pub fn open_and_start(self) {
        self.auto_start.set_value(true);
        self.open.set(true);
    }

    pub(super) fn take_auto_start(self) -> bool {
        std::mem::take(&mut self.auto_start.write_value())
    }

    pub fn has_result(self) -> bool {
        self.result.with(Option::is_some)
    }

    pub(super) fn result(self) -> Option<SearchResult> {
        self.result.get()
    }

    pub(super) fn show_result(self, result: SearchResult, auto_play: bool) {
        self.auto_play.set_value(auto_play);
        self.result.set(Some(result));
    }

    pub(super) fn take_auto_play(self) -> bool {
        std::mem::take(&mut self.auto_play.write_value())
    }

    pub fn close_result(self) {
        self.result.set(None);
    }
}

/// A counterexample with a step-by-step explanation.
#[derive(Clone, Debug)]
pub struct SearchResult {
    pub report: CounterexampleReport,
    /// How likely the outcome is over the course of the run. Empty for a built-in example.
    pub likelihoods: Vec<Likelihood>,
}

impl SearchResult {
    /// Whether `scenario` is this counterexample's. Ignores the title and description, which are generated text that
    /// depends on the language and the version.
    pub fn is_run_of(&self, scenario: &Scenario) -> bool {
        let encode = |scenario: &Scenario| {
            let untitled = Scenario { title: String::new(), description: String::new(), ..scenario.clone() };
            ShareLink::from_recording(Recording::new(untitled), 0).encode()
        };
        encode(scenario) == encode(&self.report.recording.scenario)
    }
}

//! Open/closed state of the search and rules dialogs, shared through context.

use conclave_engine::search::turning_point::Likelihood;
use conclave_engine::sim::Micros;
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
    pub auto_start: RwSignal<bool>,
    pub counterexample: RwSignal<Option<Counterexample>>,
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
}

/// A run that the search found, with a step-by-step explanation.
#[derive(Clone, Debug)]
pub struct Counterexample {
    pub title: String,
    pub steps: Vec<CounterexampleStep>,
    /// The simulated time at which the run meets the searched-for condition, such as a safety violation.
    pub end: Micros,
    pub conclusion: String,
    pub likelihoods: Vec<Likelihood>,
}

#[derive(Clone, Debug)]
pub struct CounterexampleStep {
    pub event: u64,
    pub at: Micros,
    pub text: String,
}
